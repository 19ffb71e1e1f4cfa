//! Reads the files that the command line names together with their landscapes.

use super::arguments::{are_values_files, may_have_objects};
use super::{InputRequest, LoadedInputs};
use crate::analysis::probes::probe_inputs;
use crate::base::source::FileId;
use crate::host::{CliError, CliResult, Io};
use crate::input::baseline::{configured_path, list_accepted_files};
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
    let final_form = list_files_in_final_form(plain, request, io);
    let files = NamedFiles {
        sources: &plain.sources,
        primary: &plain.primary,
        context: &plain.context,
        final_form: &final_form,
        resolves_shoots: plain.old.is_empty() && is_about_shoots,
        needs_users: request.needs_shoots && !is_about_shoots,
        must_render: are_values_files(plain),
    };
    let Some(mut selection) = load_named_files(files, &plain.reader, io)? else { return Ok(None) };
    if request.rules.is_some() {
        probe_inputs(&mut selection.sources);
    }
    // The command would otherwise pass, or answer for the exports.
    let has_objects =
        selection.selected.iter().any(|file| may_have_objects(selection.sources.get(*file).text()));
    let has_mistakes =
        selection.sources.probes.as_ref().is_some_and(|probes| !probes.mistakes.is_empty());
    if files.must_render
        && !has_objects
        && !has_mistakes
        && let Some(first) = plain.primary.first()
    {
        let name = plain.sources.get(first.file).name();
        return Err(CliError::input(format!(
            "{name} feeds no CloudProfile, NamespacedCloudProfile or Shoot"
        )));
    }
    let mut shared =
        LoadedInputs { sources: selection.sources, is_from_named_files: true, ..plain.clone() };
    shared.primary.retain(|input| !selection.replaced.contains(&input.file));
    shared.context.retain(|input| !selection.replaced.contains(&input.file));
    let landscapes = selection
        .landscapes
        .iter()
        .map(|manifests| shared.with_landscape(manifests, &selection.selected, request));
    Ok(Some(landscapes.collect()))
}

/// Lists the files that are validated with their overlays. A baseline or `--old` can refer to a file
/// as it is written, which the rendered objects would not match.
fn list_files_in_final_form(
    plain: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> Vec<FileId> {
    let Some(rules) = request.rules else { return Vec::new() };
    if !request.validates_files || !plain.old.is_empty() || !plain.reader.lists_rendered_sources() {
        return Vec::new();
    }
    let mut files: Vec<FileId> = plain.primary.iter().map(|input| input.file).collect();
    if let Some(path) = configured_path(rules, plain.reader.config(), &io.cwd) {
        let limit = request.options.max_file_size;
        let accepted = list_accepted_files(&path, &plain.primary, limit, &plain.sources, &io.cwd);
        files.retain(|file| !accepted.contains(file));
    }
    files
}
