//! Names what the user has supplied and the command has not read, with the way to have it read.

use std::path::{Path, PathBuf};

use super::{InputRequest, LoadedInputs};
use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::base::source::Source;
use crate::host::Io;
use crate::host::unread_stdin::has_unread_input;
use crate::input::landscapes::{CHART_FILE, contains_gardener_objects};
use crate::linter::rules::yaml::unrendered_template::CHART_HELP;

/// Marks the files that are templates of a chart, so that findings advise its rendering.
pub(super) fn mark_chart_templates(loaded: &mut LoadedInputs<'_>) {
    for input in &loaded.primary {
        let source = loaded.sources.get(input.file);
        if is_chart_template(Path::new(source.path())) && source.text().contains("{{") {
            let mut source = source.clone();
            source.is_chart_template = true;
            loaded.sources.reuse(input.file, source);
        }
    }
}

pub(super) fn is_chart_template(file: &Path) -> bool {
    file.ancestors().any(|directory| {
        directory.ends_with("templates") && directory.with_file_name(CHART_FILE).is_file()
    })
}

/// Call this after the command, when a pipe has had the most time to fill.
pub(super) fn report_unread_input(
    loaded: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) {
    if loaded.reader.config().is_none() && !loaded.reader.renders() {
        let note =
            describe_chart(loaded, request).or_else(|| describe_kustomization(loaded, request, io));
        if let Some(note) = note {
            drop(io.stdout.flush());
            io.complain(&format!("note: {note}"));
        }
    }
    if request.paths.is_empty() && !request.names_stdin() && has_unread_input(io.stderr_terminal) {
        drop(io.stdout.flush());
        io.complain("warning: standard input was not read; pass `-` as the path to read it");
    }
}

fn list_sources<'l>(loaded: &'l LoadedInputs<'_>) -> impl Iterator<Item = &'l Source> {
    loaded.primary.iter().map(|input| loaded.sources.get(input.file))
}

/// `lint` has a finding for such a template.
fn describe_chart(loaded: &LoadedInputs<'_>, request: &InputRequest<'_>) -> Option<String> {
    if request.validates_files {
        return None;
    }
    let template = list_sources(loaded)
        .find(|source| source.is_chart_template && contains_gardener_objects(source.text()))?;
    Some(format!("{} is a template of a Helm chart; {CHART_HELP}", template.name()))
}

/// Describes a kustomization that has objects only when it is rendered, or that patches them.
fn describe_kustomization(
    loaded: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> Option<String> {
    const HELP: &str = "pass --render, or run `cpcap init` to set up its rendering";
    let mut patches = list_sources(loaded).filter(|source| source.is_patch_of().is_some());
    if let Some(patch) = patches.find(|source| contains_gardener_objects(source.text())) {
        return Some(format!("{} is a Kustomize patch, and was not applied; {HELP}", patch.name()));
    }
    let current = [PathBuf::new()];
    let directories = if request.paths.is_empty() { &current[..] } else { request.paths };
    let mut files = directories
        .iter()
        .flat_map(|directory| KUSTOMIZATION_FILE_NAMES.iter().map(|name| directory.join(name)));
    let file = files.find(|file| io.cwd.join(file).is_file())?;
    let has_objects = list_sources(loaded).any(|source| contains_gardener_objects(source.text()));
    (!has_objects).then(|| format!("{} was not rendered; {HELP}", file.display()))
}
