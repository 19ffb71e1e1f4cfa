//! Decides whether a chart that no landscape renders is accounted for by an archive that one does.

use serde_json::Value;

use crate::input::landscapes::files::content::parse_documents;
use crate::input::landscapes::loading::loader::ManifestLoader;
use crate::input::landscapes::rendering::archives::{is_archive, list_members};
use crate::input::landscapes::rendering::dependency_build::have_same_objects;
use crate::input::landscapes::rendering::helm::{CHART_FILE, ChartFiles};
use crate::input::landscapes::scanning::charts::Chart;
use crate::input::repository::FileTree;

pub(super) enum Packaging {
    /// No rendered archive stands for the chart.
    Unpackaged,
    Current,
    /// The `archive` lacks the edits to the chart, the first of which is in `file`.
    Stale {
        archive: String,
        file: String,
    },
}

/// `changed` are the changed inputs of `chart`.
pub(super) fn compare_with_archives(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    chart: &Chart,
    changed: &[&String],
) -> Packaging {
    let metadata = read_metadata(&tree.read_lossy(&chart.file));
    let rendered = loader.cache.rendered_paths.iter().filter(|path| is_archive(path));
    let archives: Vec<(&String, Value)> = rendered
        .filter_map(|path| Some((path, read_packaged_metadata(tree, path)?)))
        .filter(|(_, packaged)| packaged["name"] == metadata["name"])
        .collect();
    let mut namesakes =
        archives.iter().filter(|(_, packaged)| packaged["version"] == metadata["version"]);
    // What the base deploys does not depend on whether its archive was current.
    let is_compared = loader.base.is_some() && std::ptr::eq(tree, loader.head);
    let edit = is_compared.then(|| find_edit(loader, chart, changed)).flatten();
    let is_current = |archive: &str| {
        edit.is_none() || loader.is_changed(archive) && renders_like(loader, archive, chart)
    };
    if namesakes.any(|(archive, _)| is_current(archive)) {
        return Packaging::Current;
    }
    match archives.first().zip(edit) {
        Some(((archive, _), file)) => Packaging::Stale { archive: (*archive).clone(), file },
        None => Packaging::Unpackaged,
    }
}

fn read_metadata(text: &str) -> Value {
    parse_documents(text).into_iter().next().unwrap_or_default()
}

fn read_packaged_metadata(tree: &FileTree, archive: &str) -> Option<Value> {
    let member =
        list_members(tree, archive).into_iter().find(|member| member.path == CHART_FILE)?;
    Some(read_metadata(&String::from_utf8_lossy(&member.contents)))
}

/// Returns an edited or deleted file of the chart that Helm packages.
fn find_edit(loader: &ManifestLoader<'_>, chart: &Chart, changed: &[&String]) -> Option<String> {
    let is_packaged = |files: &ChartFiles, path: &str| {
        let mut inputs = files.inputs.iter();
        inputs.any(|input| input.path == path && !files.ignored.contains(&input.destination))
    };
    let new = ChartFiles::collect(loader.head, &chart.directory);
    let old = ChartFiles::collect(loader.base?, &chart.directory);
    let edited = changed.iter().copied().filter(|path| is_packaged(&new, path));
    let previous = old.inputs.iter().map(|input| &input.path);
    let deleted = previous.filter(|path| {
        !loader.head.contains(path) && !path.ends_with(".md") && is_packaged(&old, path)
    });
    edited.chain(deleted).find(|path| loader.has_changed_data(path)).cloned()
}

/// Returns whether the sampled releases of `archive` have the same objects with `chart` in its place.
fn renders_like(loader: &ManifestLoader<'_>, archive: &str, chart: &Chart) -> bool {
    let samples = loader.cache.samples.iter().filter(|((is_head, _), _)| *is_head);
    samples
        .flat_map(|(_, samples)| samples)
        .filter(|sample| sample.job.inputs.iter().any(|input| input.path == archive))
        .all(|sample| {
            let mut job = sample.job.with_archive_source(loader.head, archive, &chart.directory);
            let answer = loader.renderer().map(|renderer| renderer.run(&mut job, loader.head));
            answer.is_some_and(|answer| {
                answer.as_deref().is_ok_and(|output| have_same_objects(output, &sample.output))
            })
        })
}
