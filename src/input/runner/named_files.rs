//! Reads the files that the command line names together with their landscapes.

use super::arguments::are_values_files;
use super::{InputRequest, LoadedInputs};
use crate::analysis::probes::probe_inputs;
use crate::host::{CliResult, Io};
use crate::input::landscapes::{NamedFiles, load_named_files};

/// Returns the landscapes that use the files of `plain`, or `None` if those are read as they are.
pub(super) fn add_own_landscapes<'a>(
    plain: &LoadedInputs<'a>,
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) -> CliResult<Option<Vec<LoadedInputs<'a>>>> {
    if plain.reader.landscapes().is_empty() || plain.stdin.is_some() {
        return Ok(None);
    }
    let is_about_shoots = request.validates_files || request.profiles_are_context;
    let files = NamedFiles {
        sources: &plain.sources,
        primary: &plain.primary,
        context: &plain.context,
        resolves_shoots: plain.old.is_empty() && is_about_shoots,
        needs_users: request.needs_shoots && !is_about_shoots,
        must_render: are_values_files(plain),
    };
    let Some(mut selection) = load_named_files(files, &plain.reader, io)? else { return Ok(None) };
    if request.rules.is_some() {
        probe_inputs(&mut selection.sources);
    }
    let mut shared = LoadedInputs { sources: selection.sources, ..plain.clone() };
    shared.primary.retain(|input| !selection.replaced.contains(&input.file));
    shared.context.retain(|input| !selection.replaced.contains(&input.file));
    let landscapes = selection
        .landscapes
        .iter()
        .map(|manifests| shared.with_landscape(manifests, &selection.selected, request));
    Ok(Some(landscapes.collect()))
}
