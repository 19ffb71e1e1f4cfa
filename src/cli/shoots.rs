//! Warnings and exit codes shared by `resolve` and `maintain`.

use std::collections::BTreeSet;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::source::Sources;
use crate::cli::{Exit, Io, input_errors};
use crate::gardener::shoot::ShootError;

/// Prints the decoding errors of `profiles` and their parents, once per object.
pub(super) fn print_profile_decoding_errors(
    profiles: &[&EffectiveProfile<'_>],
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let mut reported = BTreeSet::new();
    for item in profiles
        .iter()
        .flat_map(|usable| std::iter::once(usable.item).chain(usable.parent))
    {
        if reported.insert((item.file, item.document.index, item.object.prefix.clone())) {
            input_errors::print_decoding_error(item, sources, io);
        }
    }
}

/// Warns about a Shoot field that the API server cannot default.
pub(super) fn warn_about_defaulting_error(
    item: &DecodedObject<'_>,
    fault: &ShootError<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let place = sources.get(item.file).place_of(fault.span.start);
    let problem = "the API server cannot default this field, so it is used as written";
    io.complain(&format!(
        "{place}: {}: {problem}; run `cpcap lint` for details",
        fault.path
    ));
}

/// Returns the exit code. An incomplete result takes precedence over findings.
pub(super) fn exit_code(is_complete: bool, has_findings: bool) -> Exit {
    match (is_complete, has_findings) {
        (false, _) => Exit::Failure,
        (true, true) => Exit::Findings,
        (true, false) => Exit::Success,
    }
}
