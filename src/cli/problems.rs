//! Reports what a command could not determine, and decides whether that fails the command.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, Landscape, parse_files};
use cpcap_analysis::messages::advise_for_profile;
use cpcap_analysis::messages::{describe_object, pluralize};
use cpcap_analysis::profile_errors::{AnswerKind, ProfileError, UnknownAnswer};
use cpcap_analysis::uses::required_fields;
use cpcap_analysis::{Manifests, Snapshot, Uncertainty};
use cpcap_base::advice::Call;
use cpcap_base::config::{Preview, Settings};
use cpcap_base::source::{FileId, Sources};
use cpcap_host::{CliResult, Exit, Io};
use cpcap_input::runner::{self, InputRequest, LoadedInputs};
use cpcap_linter::lint::{ValidatedProfiles, describe_uncertainty, validate_profiles};
use cpcap_output::views::unknown::describe_unknown;

/// The commands that report uncertainty on stderr. `lint` reports it as findings, and `diff` as
/// part of its verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AnalysisCommand {
    Add,
    Maintain,
    Match,
    Migrate,
    Render,
    Report,
    Resolve,
    Retire,
    Table,
    Uses,
    Verbs,
}

impl AnalysisCommand {
    /// `resolve` and `report` validate manifests. The others ask what is running.
    fn shoot_form(self) -> ShootForm {
        match self {
            Self::Report | Self::Resolve => ShootForm::Manifest,
            _ => ShootForm::Stored,
        }
    }

    /// Whether an uncertainty sets the exit code to 2. Otherwise it is only a warning. A command
    /// that is left with nothing to show or edit fails regardless.
    fn fails_on(self, uncertainty: &Uncertainty<'_>) -> bool {
        use AnalysisCommand::{
            Add, Maintain, Match, Migrate, Render, Resolve, Retire, Table, Uses, Verbs,
        };
        let failing: &[Self] = match uncertainty {
            // The output of these commands is applied to a cluster, so it must be complete.
            Uncertainty::UnreadableDocument(_) => &[Add, Migrate, Render, Retire, Verbs],
            // `report` takes its exit code from the lint findings.
            Uncertainty::MissingSeparator { .. } => return self != Self::Report,
            Uncertainty::DuplicateObject(_) => &[Maintain, Match, Resolve, Table, Uses],
            Uncertainty::AmbiguousProfile(_) => &[Maintain, Match, Render, Resolve, Table, Uses],
            Uncertainty::MissingProfile(_) => &[Maintain, Match, Render, Resolve],
            Uncertainty::UnreadableField(..) => &[Maintain, Match, Resolve],
            Uncertainty::UnknownKind(_)
            | Uncertainty::PartialVersion(_)
            | Uncertainty::NoShoots(_) => &[],
        };
        failing.contains(&self)
    }
}

/// Collects a command's uncertainties, so that each is printed once, after the regular output.
pub(super) struct ProblemReporter<'a> {
    command: AnalysisCommand,
    sources: &'a Sources,
    /// The problems with the files themselves. A command may remove those that are irrelevant to it.
    pub input: Vec<Uncertainty<'static>>,
    /// If set, problems in other files do not fail the command.
    pub required_files: Option<Vec<FileId>>,
    /// The files whose syntax errors the command has already printed in detail.
    pub explained_files: BTreeSet<FileId>,
    messages: Vec<String>,
    /// The last line, which counts the errors in the profiles.
    error_count: Option<String>,
    failed: bool,
}

impl ProblemReporter<'_> {
    /// Records an uncertainty that affects the command's result.
    pub(crate) fn report(&mut self, uncertainty: &Uncertainty<'_>) {
        self.failed |= self.command.fails_on(uncertainty);
        self.warn(uncertainty);
    }

    /// Records an uncertainty without affecting the exit code.
    pub(crate) fn warn(&mut self, uncertainty: &Uncertainty<'_>) {
        self.messages.push(describe_uncertainty(uncertainty, self.sources));
    }

    /// Validates the profiles that the command answers from, and records how many errors they have.
    pub(crate) fn validate<'a>(
        &mut self,
        snapshot: &Snapshot<'a>,
        profiles: impl IntoIterator<Item = &'a DecodedObject<'a>>,
        settings: &Settings,
    ) -> ValidatedProfiles<'a> {
        let validated = validate_profiles(snapshot, profiles, settings);
        self.error_count = count_errors(&validated, self.sources, &settings.call);
        validated
    }

    /// Records the unknown answers that the regular output does not show.
    pub(crate) fn warn_about_unknown(&mut self, answers: &[UnknownAnswer]) {
        self.messages.extend(describe_unknown(answers));
    }

    /// Records a profile that has no answer at all, which fails the command.
    pub(crate) fn reject_profile(&mut self, profile: &DecodedObject<'_>, error: &ProfileError) {
        self.failed = true;
        let name = profile.object.qualified();
        self.warn_about_unknown(&[UnknownAnswer::new(AnswerKind::Profile, Some(&name), error)]);
    }

    /// Records the objects without a valid profile reference, which may use any profile.
    pub(crate) fn report_invalid_references(&mut self, snapshot: &Snapshot<'_>) {
        for object in snapshot.objects().iter().filter(|object| object.document.readable()) {
            if let Some(path) = required_fields::invalid_reference(object) {
                self.report(&Uncertainty::UnreadableField(object, path));
            }
        }
    }

    /// Adds the problems of the objects from `--old`. Context files then cannot fail the command.
    pub(crate) fn add_old_objects(&mut self, old: &Landscape<'_>, loaded: &LoadedInputs<'_>) {
        self.input.append(&mut old.input_problems());
        let inputs = loaded.primary.iter().chain(&loaded.old);
        self.required_files = Some(inputs.map(|input| input.file).collect());
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.input.is_empty() && self.messages.is_empty()
    }

    /// Prints everything and returns whether the command fails.
    fn finish(mut self, io: &mut Io<'_>) -> bool {
        let mut causes = Vec::new();
        for problem in &self.input {
            let Some(place) = problem.place() else {
                continue;
            };
            let is_required =
                self.required_files.as_ref().is_none_or(|files| files.contains(&place.file));
            self.failed |= is_required && self.command.fails_on(problem);
            let is_syntax = matches!(
                problem,
                Uncertainty::UnreadableDocument(_) | Uncertainty::MissingSeparator { .. }
            );
            if !(is_syntax && self.explained_files.contains(&place.file)) {
                causes.push(describe_uncertainty(problem, self.sources));
            }
        }
        // If this fails, the final flush fails too and reports it.
        drop(io.stdout.flush());
        let mut printed = HashSet::new();
        for message in causes.iter().chain(&self.messages).chain(&self.error_count) {
            if printed.insert(message) {
                io.complain(message);
            }
        }
        self.failed
    }
}

pub(super) fn describe_missing_profile(call: &Call) -> String {
    let lint = call.advise("lint").flag("verbose");
    format!("the input has no CloudProfile; {lint} lists skipped documents")
}

fn count_errors(
    validated: &ValidatedProfiles<'_>,
    sources: &Sources,
    call: &Call,
) -> Option<String> {
    // An example has a note of its own.
    let rejected = validated.rejected.iter().filter(|item| !item.source.is_converted());
    let first = *rejected.clone().next()?;
    let (place, rule) = validated.first_error_of(first)?;
    let name = describe_object(first);
    let errors: Vec<_> = rejected.map(|item| validated.errors_of(item)).collect();
    let count: usize = errors.iter().map(|errors| errors.count).sum();
    let subject = match errors.len() {
        1 => format!("{name} has"),
        profiles => format!("{name} and {} have", pluralize(profiles - 1, "other profile")),
    };
    // `lint` validates a stored profile only if it is named.
    let is_named = errors.len() == 1 || first.source.is_stored();
    let lint = if is_named { advise_for_profile(call, "lint", first) } else { call.advise("lint") };
    Some(format!(
        "{subject} {}{} at {} ({rule}); run {lint} for details",
        pluralize(count, "error"),
        if count > 1 { ", the first" } else { "" },
        sources.place_of(place),
    ))
}

/// Loads the inputs, and calls [`with_snapshot`] for each landscape.
pub(super) fn run_analysis(
    (command, preview): (AnalysisCommand, Preview),
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
    mut body: impl FnMut(
        &LoadedInputs<'_>,
        &Snapshot<'_>,
        &mut ProblemReporter<'_>,
        &mut Io<'_>,
    ) -> CliResult,
) -> CliResult {
    runner::run(request, io, |loaded, io| {
        with_snapshot(command, loaded, preview, io, |snapshot, problems, io| {
            body(loaded, snapshot, problems, io)
        })
    })
}

/// Runs `body` on a snapshot of the loaded files, then reports what could not be determined.
pub(super) fn with_snapshot(
    command: AnalysisCommand,
    loaded: &LoadedInputs<'_>,
    preview: Preview,
    io: &mut Io<'_>,
    body: impl FnOnce(&Snapshot<'_>, &mut ProblemReporter<'_>, &mut Io<'_>) -> CliResult,
) -> CliResult {
    with_selected_snapshot((command, preview), loaded, |_| true, io, body)
}

/// Like [`with_snapshot`], after `narrow` has removed objects. If it returns `false`, nothing of
/// interest is left and `body` is skipped.
pub(super) fn with_selected_snapshot(
    (command, preview): (AnalysisCommand, Preview),
    loaded: &LoadedInputs<'_>,
    narrow: impl FnOnce(&mut Manifests<'_>) -> bool,
    io: &mut Io<'_>,
    body: impl FnOnce(&Snapshot<'_>, &mut ProblemReporter<'_>, &mut Io<'_>) -> CliResult,
) -> CliResult {
    let sources = &loaded.sources;
    let input = parse_files(sources, &loaded.primary);
    let context = parse_files(sources, &loaded.context);
    let mut manifests =
        Manifests::with_preview(&input, &context, preview).with_shoot_form(command.shoot_form());
    let has_selection = narrow(&mut manifests);
    let snapshot = manifests.snapshot(sources, &loaded.settings.provider_rules);
    let mut problems = ProblemReporter {
        command,
        sources,
        input: snapshot.input_problems(),
        required_files: None,
        explained_files: BTreeSet::new(),
        messages: Vec::new(),
        error_count: None,
        failed: false,
    };
    let result = if has_selection { body(&snapshot, &mut problems, io) } else { Ok(Exit::Success) };
    let failed = problems.finish(io);
    result.map(|exit| if failed { Exit::Failure } else { exit })
}

/// Reports the input problems of a command that edits files, and returns whether they fail it.
pub(super) fn check_before_editing(
    command: AnalysisCommand,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> bool {
    check_and_read(command, loaded, io, |_| {})
}

/// Like [`check_before_editing`], and passes the decoded input to `read`.
pub(super) fn check_and_read(
    command: AnalysisCommand,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
    read: impl FnOnce(&Snapshot<'_>),
) -> bool {
    let exit = with_snapshot(command, loaded, Preview::default(), io, |snapshot, problems, _| {
        problems.report_invalid_references(snapshot);
        read(snapshot);
        Ok(Exit::Success)
    });
    !matches!(exit, Ok(Exit::Success))
}
