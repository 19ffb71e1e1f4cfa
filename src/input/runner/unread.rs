//! Names what the user has supplied and the command has not read, with the way to have it read.

use std::path::{Path, PathBuf};

use serde_json::Value;

use super::{InputRequest, LoadedInputs};
use crate::analysis::landscape::kustomize::{KUSTOMIZATION_FILE_NAMES, is_kustomization};
use crate::base::model::object::ObjectKind;
use crate::base::source::Source;
use crate::host::Io;
use crate::host::unread_stdin::has_unread_input;
use crate::input::landscapes::{CHART_FILE, contains_gardener_objects, parse_documents};
use crate::linter::rules::yaml::unrendered_template::CHART_HELP;

/// Marks the files that are templates of a chart, so that findings advise its rendering.
pub(super) fn mark_chart_templates(loaded: &mut LoadedInputs<'_>) {
    let targets = list_linked_templates(loaded);
    let is_linked = |path: &Path| {
        !targets.is_empty()
            && path
                .canonicalize()
                .is_ok_and(|path| targets.iter().any(|target| path.starts_with(target)))
    };
    for input in &loaded.primary {
        let source = loaded.sources.get(input.file);
        let path = Path::new(source.path());
        if (is_chart_template(path) || is_linked(path)) && source.text().contains("{{") {
            let mut source = source.clone();
            source.is_chart_template = true;
            loaded.sources.reuse(input.file, source);
        }
    }
}

/// Lists the files and directories to which the charts in the input link their templates.
fn list_linked_templates(loaded: &LoadedInputs<'_>) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for chart in list_sources(loaded).filter(|source| source.path().ends_with(CHART_FILE)) {
        let directory = Path::new(chart.path()).with_file_name("templates");
        paths
            .extend(directory.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()));
        paths.push(directory);
    }
    paths
        .iter()
        .filter(|path| path.is_symlink())
        .filter_map(|path| path.canonicalize().ok())
        .collect()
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
    if let Some(patch) = patches.find(|source| {
        contains_gardener_objects(source.text()) || !source.was_searched() && is_json_patch(source)
    }) {
        return Some(format!("{} is a Kustomize patch, and was not applied; {HELP}", patch.name()));
    }
    if let Some(overlay) = list_sources(loaded).find(|source| targets_gardener_objects(source)) {
        return Some(format!("the patches of {} were not applied; {HELP}", overlay.name()));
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

fn is_json_patch(patch: &Source) -> bool {
    parse_documents(patch.text()).iter().any(Value::is_array)
}

/// Whether a file is a kustomization with a patch whose `target` is a profile or a Shoot.
fn targets_gardener_objects(source: &Source) -> bool {
    if !is_kustomization(source.path()) {
        return false;
    }
    let documents = parse_documents(source.text());
    let lists =
        documents.iter().flat_map(|document| [&document["patches"], &document["patchesJson6902"]]);
    let mut patches = lists.filter_map(Value::as_array).flatten();
    patches.any(|patch| patch["target"]["kind"].as_str().and_then(ObjectKind::from_name).is_some())
}
