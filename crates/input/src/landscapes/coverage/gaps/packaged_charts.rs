//! Decides whether a chart that no landscape renders is accounted for by an archive that one does.

use std::collections::HashSet;

use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_host::paths::is_finder_metadata;
use serde_json::Value;

use crate::landscapes::files::content::{contains_gardener_objects, parse_documents};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::archives::{is_archive, list_members};
use crate::landscapes::rendering::helm::ChartFiles;
use crate::landscapes::rendering::requirements::{CHART_FILE, list_local_dependencies};
use crate::landscapes::scanning::charts::{Chart, ChartIndex};
use crate::repository::FileTree;

pub(super) const REBUILD_HELP: &str = "run `helm dependency update`, and commit the new archive";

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

/// Returns the changed inputs of `chart` that no landscape renders.
pub(super) fn list_unrendered_edits<'c>(
    loader: &ManifestLoader<'_>,
    chart: &'c Chart,
) -> Vec<&'c String> {
    let mut changed: Vec<&String> = chart.inputs.iter().collect();
    changed.retain(|path| {
        !path.ends_with(".md")
            && !is_finder_metadata(path)
            && loader.is_unrendered(path)
            && loader.is_changed(path)
    });
    changed
}

/// Notes the edits to the `file://` dependencies of `chart` that its archives lack, at any depth. A
/// library chart makes no objects, so it is not examined on its own.
pub(super) fn note_stale_dependencies(
    loader: &mut ManifestLoader<'_>,
    charts: &ChartIndex,
    chart: &Chart,
) {
    let tree = loader.head;
    let mut pending = vec![chart];
    let mut visited = HashSet::from([chart.directory.clone()]);
    while let Some(owner) = pending.pop() {
        for directory in list_local_dependencies(tree, &owner.directory) {
            let Some(source) = charts.get(&directory) else { continue };
            if !visited.insert(directory.clone()) {
                continue;
            }
            pending.push(source);
            let changed = list_unrendered_edits(loader, source);
            if !changed.is_empty()
                && let Packaging::Stale { archive, file } =
                    compare_with_archives(loader, tree, source, &changed, &owner.inputs)
                && !loader.cache.unchecked.contains_key(&file)
            {
                let problem = describe_stale_archive(loader, &archive);
                loader.note_unreached(&file, 1, UNRENDERED_EDIT, &problem, REBUILD_HELP);
            }
        }
    }
}

/// Returns the predicate of a sentence about an edited file.
pub(super) fn describe_stale_archive(loader: &ManifestLoader<'_>, archive: &str) -> String {
    format!("is edited, but Helm installs the archive {}", loader.display_name(archive))
}

/// `changed` are the changed inputs of `chart`. Its archives are sought among the `installed` files.
pub(super) fn compare_with_archives<'p>(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    chart: &Chart,
    changed: &[&String],
    installed: impl IntoIterator<Item = &'p String>,
) -> Packaging {
    let metadata = read_metadata(&tree.read_lossy(&chart.file));
    let archives: Vec<(&String, Value)> = installed
        .into_iter()
        .filter(|path| is_archive(path))
        .filter_map(|path| Some((path, read_packaged_metadata(tree, path)?)))
        .filter(|(_, packaged)| packaged["name"] == metadata["name"])
        .collect();
    let mut namesakes =
        archives.iter().filter(|(_, packaged)| packaged["version"] == metadata["version"]);
    // What the base deploys does not depend on whether its archive was current.
    let is_compared = loader.base.is_some() && std::ptr::eq(tree, loader.head);
    let edit = if is_compared { find_edit(loader, chart, changed) } else { None };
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

/// Returns whether the Gardener and deployer objects in two outputs are the same, in any order.
fn have_same_objects(first: &str, second: &str) -> bool {
    let list = |output: &str| {
        let mut objects: Vec<String> =
            parse_documents(output).iter().map(Value::to_string).collect();
        objects.retain(|object| {
            contains_gardener_objects(object) || Mentions::read_groups(object).has_group()
        });
        objects.sort_unstable();
        objects
    };
    list(first) == list(second)
}
