//! Reads the files that the command line names together with their landscapes.

use cpcap_analysis::messages::suggestion::suggest_landscapes;
use cpcap_analysis::probes::probe_inputs;
use cpcap_host::{CliError, CliResult, Io};

use super::arguments::{are_values_files, may_have_objects};
use super::stored::find_unscoped_flag;
use super::{InputRequest, LoadedInputs};
use crate::landscapes::{
    LandscapeManifests, NamedFiles, NamedSelection, PathRole, load_named_files,
};

/// Returns the landscapes that use the files of `plain`, or `None` if those are read as they are.
pub(super) fn add_own_landscapes<'a>(
    plain: &mut LoadedInputs<'a>,
    role: PathRole,
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) -> CliResult<Option<Vec<LoadedInputs<'a>>>> {
    if plain.reader.landscapes().is_empty()
        || plain.stdin.is_some()
        || role == PathRole::UnlistedDirectories && plain.context.is_empty()
    {
        return Ok(None);
    }
    let is_about_shoots = request.validates_files || request.profiles_are_context;
    let files = NamedFiles {
        sources: &plain.sources,
        primary: &plain.primary,
        context: &plain.context,
        role,
        is_compared: !plain.old.is_empty(),
        are_validated: request.validates_files && request.rules.is_some(),
        resolves_shoots: is_about_shoots,
        needs_users: role == PathRole::NewRevision || request.needs_shoots && !is_about_shoots,
        must_render: role == PathRole::Arguments && are_values_files(plain),
    };
    let must_render = files.must_render;
    let mut selection = load_named_files(files, &plain.reader, io)?;
    plain.has_render_messages |= selection.has_messages;
    select_named_landscape(&mut selection, request);
    if selection.landscapes.is_empty() {
        plain.context.retain(|input| !selection.replaced.contains(&input.file));
        return Ok(None);
    }
    if selection.landscapes.len() > 1
        && !must_render
        && let Some(obstacle) = find_obstacle(plain, role, request)
    {
        let names: Vec<&str> =
            selection.landscapes.iter().filter_map(LandscapeManifests::name).collect();
        plain.reader.report_unrendered(&format!(
            "the files were read without their landscapes, because {obstacle} applies to only one; {}",
            suggest_landscapes(&names)
        ));
        plain.has_render_messages = true;
        return Ok(None);
    }
    if request.rules.is_some() && role != PathRole::OldRevision {
        probe_inputs(&mut selection.sources);
    }
    // The command would otherwise pass, or answer for the exports.
    let has_objects =
        selection.selected.iter().any(|file| may_have_objects(selection.sources.get(*file).text()));
    let has_mistakes = selection
        .sources
        .probes
        .as_ref()
        .is_some_and(|probes| probes.list_confirmed().next().is_some());
    if must_render
        && !has_objects
        && !has_mistakes
        && let Some(first) = plain.primary.first()
    {
        let name = plain.sources.get(first.file).name();
        return Err(CliError::input(format!(
            "{name} is an input of no CloudProfile, NamespacedCloudProfile or Shoot"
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

/// The two sides of a comparison can be in different landscapes, so `--landscape` only chooses among several.
fn select_named_landscape(selection: &mut NamedSelection, request: &InputRequest<'_>) {
    let name = request.options.landscapes.landscape.as_deref();
    if name.is_some() && selection.landscapes.iter().any(|landscape| landscape.name() == name) {
        selection.landscapes.retain(|landscape| landscape.name() == name);
    }
}

/// Returns the part of the call that cannot be used with several landscapes.
fn find_obstacle(
    plain: &LoadedInputs<'_>,
    role: PathRole,
    request: &InputRequest<'_>,
) -> Option<&'static str> {
    if role.is_revision() || !request.old.is_empty() {
        Some("a comparison")
    } else if request.needs_one_landscape {
        Some("this output")
    } else {
        find_unscoped_flag(&plain.reader)
    }
}
