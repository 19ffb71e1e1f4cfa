//! Prints read and decoding errors for the commands that do not report findings.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::pairing::AmbiguousPairing;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::ProfileObjects;
use cpcap_analysis::resolution::effective_profile::SHOOT_RELEVANT_FIELDS;
use cpcap_analysis::{Snapshot, Uncertainty, messages};
use cpcap_base::advice::Advice;
use cpcap_base::config::Settings;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Sources};
use cpcap_host::Io;
use cpcap_linter::lint::{DecodingCheck, UnreadableUser, describe_uncertainty};

use crate::inputs::UnreadablePath;

/// The number of errors printed per file. `cpcap lint` shows them all.
const MAX_ERRORS_PER_FILE: usize = 3;

/// Prints the paths that could not be read.
pub fn print_failures(failures: &[UnreadablePath], io: &mut Io<'_>) {
    for failure in failures {
        io.complain(&failure.to_string());
    }
}

pub(crate) fn lint_hint(file_name: &str) -> String {
    let lint = Advice::new("lint").path(file_name);
    format!("run {lint} for details")
}

/// Prints unparsable documents and missing separators. Returns whether a separator is missing.
pub fn print_syntax_problems(
    files: &[&ParsedFile<'_>],
    sources: &Sources,
    io: &mut Io<'_>,
) -> bool {
    let mut misses_separator = false;
    for problem in files.iter().flat_map(|file| file.syntax_problems()) {
        misses_separator |= matches!(problem, Uncertainty::MissingSeparator { .. });
        io.complain(&describe_uncertainty(&problem, sources));
    }
    misses_separator
}

/// The files with an unparsable document or a missing separator.
pub fn files_with_syntax_problems(landscapes: &[&Landscape<'_>]) -> Vec<FileId> {
    let files = landscapes.iter().flat_map(|landscape| landscape.files());
    files.filter(|file| !file.syntax_problems().is_empty()).map(|file| file.file).collect()
}

/// Reports that the input has no NamespacedCloudProfile, and what it has instead.
pub fn print_missing_namespaced_profile(landscape: &Landscape<'_>, io: &mut Io<'_>) {
    let mut others = Vec::new();
    for kind in [ObjectKind::CloudProfile, ObjectKind::Shoot] {
        let count = landscape.items.iter().filter(|item| item.object.kind == kind).count();
        if count > 0 {
            others.push(messages::pluralize(count, kind.as_str()));
        }
    }
    let instead = if others.is_empty() {
        String::new()
    } else {
        format!(", only {}", messages::join_with_and(&others))
    };
    io.complain(&format!("the input has no NamespacedCloudProfile{instead}"));
}

/// Prints the objects that may use an entry that an update removes.
pub fn print_unreadable_users(users: &[UnreadableUser], sources: &Sources, io: &mut Io<'_>) {
    for user in users {
        io.complain(&format!(
            "{}: the update of {} may affect this object: {}",
            sources.place_of(user.place),
            user.profile,
            user.what,
        ));
    }
}

/// Prints the objects that match several stored objects. Returns whether there are any.
pub fn print_ambiguous_pairings(
    groups: &[AmbiguousPairing],
    sources: &Sources,
    io: &mut Io<'_>,
) -> bool {
    for group in groups {
        io.complain(&messages::describe_ambiguous_pairing(group, sources).text);
    }
    !groups.is_empty()
}

/// Prints an object's first decoding error, if it has any.
pub fn print_decoding_error(item: &DecodedObject<'_>, sources: &Sources, io: &mut Io<'_>) {
    let Some((first, rest)) = item.shape.split_first() else {
        return;
    };
    let source = sources.get(item.file);
    let name = source.name();
    let more = if rest.is_empty() { String::new() } else { format!(" (and {} more)", rest.len()) };
    io.complain(&format!(
        "{}: {}: the API server cannot decode this field{more}",
        source.place_of(first.span.start),
        first.field
    ));
    io.complain(&format!("{name}: using only the readable fields; {}", lint_hint(name)));
}

/// Explains why a profile cannot be shown as a table, if `errors` do not account for a value that
/// is unreadable in it or its parent.
pub fn explain_unusable(
    profile: ProfileObjects<'_>,
    errors: &ProfileErrors,
    sources: &Sources,
) -> Option<String> {
    if errors.is_complete {
        return None;
    }
    let (item, path) = profile.find_unreadable(SHOOT_RELEVANT_FIELDS)?;
    Some(describe_uncertainty(&Uncertainty::UnreadableField(item, path), sources))
}

/// Prints the first syntax and decoding errors of each file in `only` (default: all files), and
/// returns the files that have any. `has_result` says whether the command continues without them.
pub fn print_decoding_errors(
    (snapshot, stored): (&Snapshot<'_>, &Landscape<'_>),
    settings: &Settings,
    only: Option<&[FileId]>,
    has_result: bool,
    io: &mut Io<'_>,
) -> BTreeSet<FileId> {
    let sources = snapshot.sources;
    let landscapes = [snapshot.input, snapshot.context, stored];
    let check = DecodingCheck {
        files: &landscapes.map(Landscape::files).concat(),
        landscapes: &landscapes,
        parents: snapshot.parents(),
        settings,
    };
    let findings = check.faults(sources, |file| only.is_none_or(|only| only.contains(&file)));
    for errors in findings.chunk_by(|a, b| a.place.file == b.place.file) {
        for error in errors.iter().take(MAX_ERRORS_PER_FILE) {
            let words: Vec<&str> = error.message.split_whitespace().collect();
            io.complain(&format!(
                "{}: {}{}",
                sources.place_of(error.place),
                error.lead(),
                words.join(" ")
            ));
        }
        let more = match errors.len().saturating_sub(MAX_ERRORS_PER_FILE) {
            0 => String::new(),
            count => format!("{}; ", messages::pluralize(count, "more error")),
        };
        let partial = if has_result { "using only the readable fields; " } else { "" };
        let name = sources.get(errors[0].place.file).name();
        io.complain(&format!("{name}: {more}{partial}{}", lint_hint(name)));
    }
    findings.iter().map(|finding| finding.place.file).collect()
}
