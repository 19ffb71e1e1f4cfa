//! Lets Helm verify the versions of the dependencies that are unpacked in `charts/`.

use super::dependency_build::{BuildEntry, DependencyBuild, Files};
use super::render_input::RenderInput;
use super::requirements::{
    CHART_FILE, Dependency, Requirements, read_metadata, verify_archive_name,
};
use crate::repository::{FileTree, join_path, split_path};

/// Returns a build of all local dependencies of `chart`, if one of them is unpacked. Each consists
/// only of its `Chart.yaml`.
pub(super) fn plan_verification(tree: &FileTree, chart: &str) -> Option<(DependencyBuild, Files)> {
    let requirements = Requirements::read(tree, chart).ok()?;
    let charts = join_path(chart, "charts")?;
    let mut entries = Vec::new();
    let mut sources = Vec::new();
    let mut files = Files::new();
    let mut has_unpacked = false;
    for dependency in &requirements.wanted {
        let Dependency { version: range, repository, .. } = dependency;
        let unpacked = find_unpacked(tree, &charts, dependency);
        // Helm looks for a dependency without a repository in `charts/`.
        let source =
            if repository.is_empty() { unpacked.clone() } else { dependency.locate(chart) };
        let Some(source) = source.filter(|source| source != chart) else { continue };
        verify_archive_name(tree, &source).ok()?;
        has_unpacked |= unpacked.is_some();
        let destination = format!("dependency-{}", sources.len());
        let metadata = tree.read_lossy(&join_path(&source, CHART_FILE)?);
        files.insert(join_path(&destination, CHART_FILE)?, metadata.into_bytes());
        sources.push(RenderInput { path: source.clone(), destination });
        let version = requirements.select_version(tree, dependency).unwrap_or(range).to_owned();
        entries.push(BuildEntry { declared: dependency.clone(), source, version });
    }
    let lists_all = entries.len() == requirements.wanted.len();
    let build = DependencyBuild {
        chart: chart.to_owned(),
        destination: charts,
        sources,
        entries,
        lock: requirements.lock.clone(),
        own_files: if lists_all { requirements.read_local_files(tree) } else { None },
        allows_missing_versions: false,
        ignores_archives: false,
        outdated_archives: Vec::new(),
        undeclared_archives: Vec::new(),
    };
    has_unpacked.then_some((build, files))
}

/// A render finds a subchart by the name in its `Chart.yaml`, whatever its directory is called.
fn find_unpacked(tree: &FileTree, charts: &str, dependency: &Dependency) -> Option<String> {
    if !dependency.has_plain_name() {
        return None;
    }
    let expected = join_path(charts, &dependency.name)?;
    if tree.has_files_in(&expected) {
        return Some(expected);
    }
    tree.files_in(charts).into_iter().find_map(|file| {
        let (directory, name) = split_path(file);
        let is_match = name == CHART_FILE
            && split_path(directory).0 == charts
            && read_metadata(tree, file)["name"] == dependency.name;
        is_match.then(|| directory.to_owned())
    })
}
