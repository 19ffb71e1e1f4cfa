//! Compares a chart with what `helm dependency build` makes of it.

use serde_json::Value;

use super::archives::{is_archive, list_members};
use super::helm::{CHART_FILE, LOCAL_SCHEME, read_metadata};
use super::helmignore::{HelmIgnore, IGNORE_FILE};
use crate::input::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::input::repository::{FileTree, join_path};

/// A reason why Helm may not install what cpcap renders.
#[derive(PartialEq, Eq)]
pub(crate) struct BuildProblem {
    pub file: String,
    pub problem: &'static str,
    pub help: &'static str,
}

/// Returns a problem that `chart` has in `head`, and not in `base`.
pub(crate) fn find_new_problem(
    base: &FileTree,
    head: &FileTree,
    chart: &str,
) -> Option<BuildProblem> {
    let file = join_path(chart, CHART_FILE)?;
    let lock = join_path(chart, "Chart.lock")?;
    if base.contains(&lock)
        && base.is_unchanged(head, &lock)
        && list_dependencies(base, chart) != list_dependencies(head, chart)
    {
        return Some(BuildProblem {
            file,
            problem: "has other dependencies, but the same lock file, which `helm dependency build` rejects",
            help: "run `helm dependency update`, and commit Chart.lock",
        });
    }
    find_problem(head, chart).filter(|problem| find_problem(base, chart).as_ref() != Some(problem))
}

fn find_problem(tree: &FileTree, chart: &str) -> Option<BuildProblem> {
    let dependencies = list_unbuilt_dependencies(tree, chart);
    if dependencies.is_empty() {
        return None;
    }
    let file = join_path(chart, IGNORE_FILE)?;
    if HelmIgnore::parse(&tree.read_lossy(&file)).is_ok_and(|rules| rules.ignores("charts/a.tgz")) {
        return Some(BuildProblem {
            file,
            problem: "hides the archives that `helm dependency build` creates",
            help: "remove the pattern that matches `charts/*.tgz`",
        });
    }
    let nested =
        dependencies.iter().find(|chart| !list_unbuilt_dependencies(tree, chart).is_empty())?;
    Some(BuildProblem {
        file: join_path(nested, CHART_FILE)?,
        problem: "has a `file://` dependency that building the parent chart leaves out",
        help: "make sure that the deployment runs `helm dependency build` for this chart first",
    })
}

fn list_dependencies(tree: &FileTree, chart: &str) -> Vec<Value> {
    let file = join_path(chart, CHART_FILE).unwrap_or_default();
    list_at(&read_metadata(tree, &file), "/dependencies").to_vec()
}

/// Returns the directories of the `file://` dependencies, unless git tracks files in `charts/`.
fn list_unbuilt_dependencies(tree: &FileTree, chart: &str) -> Vec<String> {
    let charts = join_path(chart, "charts").unwrap_or_default();
    if !tree.files_in(&charts).iter().all(|file| tree.is_untracked(file)) {
        return Vec::new();
    }
    let locate = |entry: &Value| {
        join_path(chart, string_at(entry, "/repository").strip_prefix(LOCAL_SCHEME)?)
    };
    list_dependencies(tree, chart).iter().filter_map(locate).collect()
}

/// Returns whether `archive` has exactly the files of the chart in `directory`.
pub(crate) fn is_package_of(tree: &FileTree, archive: &str, directory: &str) -> bool {
    if !is_archive(archive) {
        return false;
    }
    let rules =
        HelmIgnore::parse(&tree.read_lossy(&join_path(directory, IGNORE_FILE).unwrap_or_default()));
    let files = tree.files_in(directory).into_iter();
    let files = files.map(|file| (file, file[directory.len()..].trim_start_matches('/')));
    let files: Vec<_> =
        files.filter(|(_, name)| !rules.as_ref().is_ok_and(|rules| rules.ignores(name))).collect();
    let members = list_members(tree, archive);
    let is_packaged = |(file, name): &(&str, &str)| {
        members.iter().find(|member| member.path == *name).is_some_and(|member| {
            // Helm reformats the metadata.
            *name == CHART_FILE
                && parse_documents(&String::from_utf8_lossy(&member.contents))
                    == [read_metadata(tree, file)]
                || tree.read(file).is_ok_and(|contents| contents == member.contents)
        })
    };
    members.len() == files.len() && files.iter().all(is_packaged)
}
