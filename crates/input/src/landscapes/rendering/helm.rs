//! Collects the files of a Helm chart and its dependencies.

use std::collections::BTreeSet;
use std::fs;

use cpcap_base::model::version::Version;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{is_documentation, string_at};
use crate::landscapes::files::hunks::contains_word;
use crate::landscapes::rendering::archives::is_archive;
use crate::landscapes::rendering::dependency_build::{BuildEntry, DependencyBuild};
use crate::landscapes::rendering::helmignore::{HelmIgnore, IGNORE_FILE};
use crate::landscapes::rendering::render_input::RenderInput;
use crate::landscapes::rendering::requirements::{
    CHART_FILE, Dependency, Requirements, is_in_range, read_metadata, verify_archive_name,
};
use crate::landscapes::rendering::resolve_path;
use crate::repository::{FileTree, join_path, split_path};

const MAX_LOCAL_DEPENDENCIES: usize = 256;

/// The files of a chart and of its dependencies.
#[derive(Default)]
pub(crate) struct ChartFiles {
    pub inputs: Vec<RenderInput>,
    /// The builds that package the local dependencies, the innermost first.
    pub builds: Vec<DependencyBuild>,
    /// Whether git lacks the archive of a remote dependency of the chart itself.
    pub needs_download: bool,
    /// The same for a remote dependency of a local one.
    needs_nested_download: bool,
    /// The name and version of each dependency for which no archive was found.
    pub missing_dependencies: Vec<String>,
    /// The destinations of the inputs that Helm must not see.
    pub ignored: BTreeSet<String>,
    pub problem: Option<RenderError>,
}

impl ChartFiles {
    /// A `file://` dependency comes from the same revision. Other dependencies are usually ignored
    /// by git, so their archives come from the work tree if it has a suitable version.
    pub(crate) fn collect(tree: &FileTree, chart: &str) -> Self {
        Self::collect_at(tree, RenderInput::in_place(chart))
    }

    /// Like [`Self::collect`], for a chart that the renderer expects in another directory.
    pub(super) fn collect_at(tree: &FileTree, chart: RenderInput) -> Self {
        let mut files = Self::default();
        let mut pending = vec![chart];
        for count in 0..MAX_LOCAL_DEPENDENCIES {
            let Some(chart) = pending.pop() else {
                return files;
            };
            if let Err(problem) = files.add_chart(tree, &chart, count > 0, &mut pending) {
                files.problem.get_or_insert(problem);
            }
        }
        files.problem = Some(RenderError::TooManyDependencies);
        files
    }

    /// Whether a local dependency needs a build of its own before the chart's.
    pub(crate) fn needs_nested_build(&self) -> bool {
        self.builds.len() > 1 || self.needs_nested_download
    }

    fn add_chart(
        &mut self,
        tree: &FileTree,
        chart: &RenderInput,
        is_nested: bool,
        pending: &mut Vec<RenderInput>,
    ) -> Result<(), RenderError> {
        let requirements = Requirements::read(tree, &chart.path)?;
        let charts = resolve_path(&chart.path, "charts")?;
        let mut files = tree.files_in(&chart.path);
        // A leftover archive is in no commit, and would hide the edits to its source.
        files.retain(|file| {
            let (directory, name) = split_path(file);
            let is_built = |entry: &Dependency| entry.is_local() && is_archive_of(name, entry);
            !(directory == charts
                && tree.is_untracked(file)
                && requirements.wanted.iter().any(is_built))
        });
        let rules = self.add_files(tree, chart, &files)?;
        let mut build = DependencyBuild {
            chart: chart.path.clone(),
            destination: resolve_path(&chart.destination, "charts")?,
            sources: Vec::new(),
            entries: Vec::new(),
            lock: requirements.lock.clone(),
            own_files: None,
            allows_missing_versions: true,
            ignores_archives: rules.ignores("charts/a.tgz"),
            outdated_archives: Vec::new(),
            undeclared_archives: Vec::new(),
        };
        let paths = files.iter().map(|file| split_path(file));
        let archives = paths.filter(|(directory, _)| *directory == charts).map(|(_, name)| name);
        let is_tracked = |archive: &str| !tree.is_untracked(&format!("{charts}/{archive}"));
        for dependency in &requirements.wanted {
            let name = &dependency.name;
            let archive = newest_archive(archives.clone(), name, &dependency.version);
            let is_unpacked = tree.has_files_in(&resolve_path(&charts, name)?);
            let is_download =
                !dependency.is_local() && !is_unpacked && !archive.is_some_and(is_tracked);
            self.needs_download |= is_download && chart.path == chart.destination;
            self.needs_nested_download |= is_download && is_nested;
            if archive.is_some() || is_unpacked {
                continue;
            }
            let version = requirements.select_version(tree, dependency).unwrap_or_else(|problem| {
                self.problem.get_or_insert(problem);
                &dependency.version
            });
            if dependency.is_local() {
                add_entry(&mut build, dependency, version)?;
            } else if let Some(archive) = find_downloaded(tree, &charts, name, version) {
                self.inputs.push(RenderInput {
                    path: format!("{charts}/{archive}"),
                    destination: format!("{}/{archive}", build.destination),
                });
            } else {
                self.missing_dependencies.push(format!("{name} {version}"));
            }
        }
        if build.sources.is_empty() {
            return Ok(());
        }
        for archive in archives.filter(|file| is_archive(file) && is_tracked(file)) {
            let is_used = |entry: &Dependency| {
                newest_archive(std::iter::once(archive), &entry.name, &entry.version).is_some()
            };
            if requirements.wanted.iter().any(is_used) {
                continue;
            }
            if build.entries.iter().any(|entry| is_archive_of(archive, &entry.declared)) {
                build.outdated_archives.push(archive.to_owned());
            } else {
                build.undeclared_archives.push(archive.to_owned());
            }
        }
        if build.entries.len() == requirements.wanted.len() {
            build.own_files = requirements.read_local_files(tree);
        }
        pending.extend_from_slice(&build.sources);
        self.add_build(tree, chart, build)
    }

    fn add_build(
        &mut self,
        tree: &FileTree,
        chart: &RenderInput,
        build: DependencyBuild,
    ) -> Result<(), RenderError> {
        if build.ignores_archives {
            self.ignored.insert(resolve_path(&chart.destination, IGNORE_FILE)?);
        }
        for archive in &build.outdated_archives {
            self.ignored.insert(resolve_path(&build.destination, archive)?);
        }
        build.sources.iter().try_for_each(|source| verify_archive_name(tree, &source.path))?;
        self.builds.insert(0, build);
        Ok(())
    }

    /// Returns the rules of the chart's `.helmignore`.
    fn add_files(
        &mut self,
        tree: &FileTree,
        chart: &RenderInput,
        files: &[&str],
    ) -> Result<HelmIgnore, RenderError> {
        if files.is_empty() {
            return Err(RenderError::for_missing_path(tree, &chart.path));
        }
        let rules = HelmIgnore::parse(&tree.read_lossy(&resolve_path(&chart.path, IGNORE_FILE)?));
        for file in files {
            let name = file[chart.path.len()..].trim_start_matches('/');
            let destination = resolve_path(&chart.destination, name)?;
            if name != IGNORE_FILE && rules.ignores(name) {
                self.ignored.insert(destination.clone());
            }
            self.inputs.push(RenderInput { path: (*file).to_owned(), destination });
        }
        Ok(rules)
    }
}

fn add_entry(
    build: &mut DependencyBuild,
    dependency: &Dependency,
    version: &str,
) -> Result<(), RenderError> {
    let path = dependency.resolve_directory(&build.chart)?;
    build.entries.push(BuildEntry {
        declared: dependency.clone(),
        source: path.clone(),
        version: version.to_owned(),
    });
    // Aliases can install one chart twice, or two charts of one name.
    if build.sources.iter().all(|other| other.path != path) {
        let mut destination = resolve_path(&build.destination, &dependency.name)?;
        if build.sources.iter().any(|other| other.destination == destination) {
            destination += &format!("-{}", build.sources.len());
        }
        build.sources.push(RenderInput { path, destination });
    }
    Ok(())
}

/// Whether `file` is the name of an archive of `dependency`, of any version.
fn is_archive_of(file: &str, dependency: &Dependency) -> bool {
    newest_archive(std::iter::once(file), &dependency.name, "").is_some()
}

/// Returns the name of a suitable archive in the work tree, even if git ignores it.
fn find_downloaded(tree: &FileTree, directory: &str, name: &str, range: &str) -> Option<String> {
    let entries = fs::read_dir(tree.root.join(directory)).into_iter().flatten().flatten();
    let files: Vec<String> =
        entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    newest_archive(files.iter().map(String::as_str), name, range).map(str::to_owned)
}

/// Whether the output of the chart with `inputs` can depend on its file `name`. Apart from the files
/// that Helm itself interprets, only `.Files` gives access to one.
pub(crate) fn may_read_file(tree: &FileTree, inputs: &[RenderInput], name: &str) -> bool {
    let file = split_path(name).1;
    let is_interpreted = name.split('/').any(|part| part == "templates")
        || is_archive(file)
        || ["Chart.", "values.", "requirements.", IGNORE_FILE]
            .iter()
            .any(|start| file.starts_with(start));
    let may_use_files = |input: &RenderInput| {
        is_archive(&input.path)
            || !is_documentation(&input.path)
                && contains_word(&tree.read_lossy(&input.path), "Files")
    };
    is_interpreted || !is_documentation(name) && inputs.iter().any(may_use_files)
}

/// Returns the file `NAME-VERSION.tgz` with the highest version in `range`.
fn newest_archive<'f>(
    files: impl Iterator<Item = &'f str>,
    name: &str,
    range: &str,
) -> Option<&'f str> {
    let archives = files.filter_map(|file| {
        let version = file.strip_prefix(name)?.strip_circumfix('-', ".tgz")?;
        is_in_range(version, range).then_some((Version::parse(version)?, file))
    });
    archives.max_by(|a, b| a.0.cmp_precedence(&b.0)).map(|(_, file)| file)
}

/// Returns the newest Kubernetes 1.x release near the bounds of a chart's `kubeVersion` that meets it.
pub(crate) fn supported_kube_version(tree: &FileTree, chart: &str) -> Option<String> {
    let metadata = read_metadata(tree, &join_path(chart, CHART_FILE)?);
    let range = string_at(&metadata, "/kubeVersion");
    let bounds = range.split(|character: char| !character.is_ascii_digit() && character != '.');
    let mut candidates = Vec::new();
    for Version { minor, patch, .. } in bounds.filter_map(Version::parse) {
        candidates.extend([
            (minor.saturating_sub(1), 0),
            (minor, patch),
            (minor.saturating_add(1), 0),
        ]);
    }
    candidates.sort_unstable();
    let mut versions = candidates.iter().map(|(minor, patch)| format!("1.{minor}.{patch}"));
    versions.rfind(|version| is_in_range(version, range))
}
