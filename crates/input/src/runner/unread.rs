//! Names what the user has supplied and the command has not read, with the way to have it read.

use std::path::{Path, PathBuf};

use cpcap_base::source::Source;
use cpcap_host::Io;
use cpcap_host::unread_stdin::has_unread_input;
use cpcap_linter::rules::yaml::unrendered_template::CHART_HELP;

use super::{InputRequest, LoadedInputs};
use crate::landscapes::{CHART_FILE, contains_gardener_objects};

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
    landscapes: &[LoadedInputs<'_>],
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) {
    if let Some(note) = describe_chart(&landscapes[0], request) {
        drop(io.stdout.flush());
        io.complain(&format!("note: {note}"));
    }
    if request.paths.is_empty() && !request.names_stdin() && has_unread_input(io.stderr_terminal) {
        drop(io.stdout.flush());
        io.complain("warning: standard input was not read; pass `-` as the path to read it");
    }
}

fn list_sources<'l>(loaded: &'l LoadedInputs<'_>) -> impl Iterator<Item = &'l Source> {
    loaded.primary.iter().map(|input| loaded.sources.get(input.file))
}

/// `lint` has a finding for such a template, and a search reports its chart.
fn describe_chart(loaded: &LoadedInputs<'_>, request: &InputRequest<'_>) -> Option<String> {
    if request.validates_files || loaded.reader.config().is_some() || loaded.reader.renders() {
        return None;
    }
    let template = list_sources(loaded)
        .filter(|source| source.search_root().is_none())
        .find(|source| source.is_chart_template && contains_gardener_objects(source.text()))?;
    Some(format!("{} is a template of a Helm chart; {CHART_HELP}", template.name()))
}
