//! The common part of the commands about Shoots: messages about the files, and the exit code.

use std::collections::BTreeSet;

use crate::analysis::landscape::Item;
use crate::analysis::resolution::usable::Usable;
use crate::base::source::Sources;
use crate::cli::{Exit, Io, input_errors};
use crate::gardener::shoot::Fault;

/// Says of profiles and their parents what strict decoding refuses; of each once.
pub(super) fn complain_of_shapes(profiles: &[&Usable<'_>], sources: &Sources, io: &mut Io<'_>) {
    let mut said = BTreeSet::new();
    for item in profiles
        .iter()
        .flat_map(|usable| std::iter::once(usable.item).chain(usable.parent))
    {
        if said.insert((item.file, item.document.index, item.object.prefix.clone())) {
            input_errors::of_shape(item, sources, io);
        }
    }
}

/// Says what the server cannot fill in.
pub(super) fn complain_of_fault(
    item: &Item<'_>,
    fault: &Fault<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let place = sources.get(item.file).place_of(fault.span.start);
    let what = "the server cannot fill this in, so the answer uses the value as it is";
    io.complain(&format!(
        "{place}: {}: {what}; `cpcap lint` says why",
        fault.path
    ));
}

/// `whole`: everything that was asked about was answered.
pub(super) fn exit(whole: bool, fails: bool) -> Exit {
    match (whole, fails) {
        (false, _) => Exit::Failure,
        (true, true) => Exit::Findings,
        (true, false) => Exit::Success,
    }
}
