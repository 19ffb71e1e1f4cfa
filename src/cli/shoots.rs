//! Warnings and exit codes shared by `resolve` and `maintain`.

use std::collections::HashSet;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::source::Sources;
use crate::gardener::shoot::ShootError;
use crate::host::{Exit, Io};
use crate::input::input_errors;

/// Prints the decoding errors of `profiles` and their parents, once per object.
pub(super) fn print_profile_decoding_errors(
    profiles: &[&EffectiveProfile<'_>],
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let mut reported = HashSet::new();
    for item in
        profiles.iter().flat_map(|profile| std::iter::once(profile.item).chain(profile.parent))
    {
        if reported.insert((item.file, item.document.index, item.object.prefix.clone())) {
            input_errors::print_decoding_error(item, sources, io);
        }
    }
}

/// Warns about a Shoot field that the API server cannot default.
pub(super) fn warn_about_defaulting_error(
    item: &DecodedObject<'_>,
    error: &ShootError<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let place = sources.get(item.file).place_of(error.span.start);
    let problem = "the API server cannot default this field, so it is used as written";
    io.complain(&format!("{place}: {}: {problem}; run `cpcap lint` for details", error.path));
}

/// Returns the exit code. An incomplete result takes precedence over findings.
pub(super) fn exit_code(is_complete: bool, has_findings: bool) -> Exit {
    if is_complete { Exit::from_findings(has_findings) } else { Exit::Failure }
}
