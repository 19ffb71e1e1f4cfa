//! Collects the files of a Helm chart and its dependencies.

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use crate::base::model::constraint::Constraint;
use crate::base::model::version::Version;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::content::{
    is_documentation, list_at, parse_documents, string_at,
};
use crate::input::landscapes::files::hunks::contains_word;
use crate::input::landscapes::rendering::archives::is_archive;
use crate::input::landscapes::rendering::helmignore::{HelmIgnore, IGNORE_FILE};
use crate::input::landscapes::rendering::resolve_path;
use crate::input::repository::{FileTree, join_path, split_path};

pub(crate) const CHART_FILE: &str = "Chart.yaml";
pub(super) const LOCAL_SCHEME: &str = "file://";
const MAX_LOCAL_DEPENDENCIES: usize = 256;

/// A file that a renderer reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RenderInput {
    /// The path in the repository.
    pub path: String,
    /// The path at which the renderer expects it.
    pub destination: String,
}

impl RenderInput {
    pub(crate) fn in_place(path: &str) -> Self {
        Self { path: path.to_owned(), destination: path.to_owned() }
    }
}

/// The files of a chart as `helm dependency build` would arrange them, without downloading.
#[derive(Default)]
pub(crate) struct ChartFiles {
    pub inputs: Vec<RenderInput>,
    /// The name and version of each dependency for which no archive was found.
    pub missing_dependencies: Vec<String>,
    /// The destinations of the inputs that Helm must not see.
    pub ignored: BTreeSet<String>,
    pub problem: Option<RenderError>,
}

/// An entry of `dependencies` in `Chart.yaml` or `Chart.lock`.
struct Dependency {
    name: String,
    /// A version or a range.
    version: String,
    repository: String,
}

/// The dependencies of one chart.
struct Requirements {
    manifest: String,
    lock: String,
    wanted: Vec<Dependency>,
    locked: Vec<Dependency>,
}

impl Requirements {
    fn read(tree: &FileTree, chart: &str) -> Result<Self, RenderError> {
        let mut manifest = resolve_path(chart, "requirements.yaml")?;
        let mut lock = resolve_path(chart, "requirements.lock")?;
        // Only charts with `apiVersion: v1` list their dependencies separately.
        if !tree.contains(&manifest) {
            manifest = resolve_path(chart, CHART_FILE)?;
            lock = resolve_path(chart, "Chart.lock")?;
        }
        let wanted = read_dependencies(tree, &manifest);
        let locked = read_dependencies(tree, &lock);
        Ok(Self { manifest, lock, wanted, locked })
    }

    /// Returns the locked version of a remote dependency or, without a lock file, its range.
    fn select_version<'r>(
        &'r self,
        tree: &FileTree,
        dependency: &'r Dependency,
    ) -> Result<&'r str, RenderError> {
        let Dependency { name, version: range, repository } = dependency;
        match self
            .locked
            .iter()
            .find(|entry| entry.name == *name && is_in_range(&entry.version, range))
        {
            Some(entry) => Ok(&entry.version),
            None if tree.contains(&self.lock) && !repository.is_empty() => {
                Err(RenderError::StaleLock(self.lock.clone(), format!("{name} {range}")))
            }
            None => Ok(range),
        }
    }

    /// Fails unless the chart in `directory` has the version that is pinned and locked.
    fn verify_local(
        &self,
        tree: &FileTree,
        dependency: &Dependency,
        directory: &str,
    ) -> Result<(), RenderError> {
        let file = resolve_path(directory, CHART_FILE)?;
        let version = read_scalar(&read_metadata(tree, &file)["version"]);
        let Dependency { name, version: range, repository } = dependency;
        // Helm explains a chart that has no version.
        if version.is_empty() {
            return Ok(());
        }
        if !is_in_range(&version, range) {
            return Err(RenderError::UnmetDependency {
                manifest: self.manifest.clone(),
                dependency: format!("{name} {range}"),
                file,
                version,
            });
        }
        let is_locked = self.locked.iter().any(|entry| {
            entry.name == *name
                && entry.repository == *repository
                && is_in_range(&version, &entry.version)
        });
        if !is_locked && tree.contains(&self.lock) && !tree.is_untracked(&self.lock) {
            return Err(RenderError::StaleLock(self.lock.clone(), format!("{name} {version}")));
        }
        Ok(())
    }

    /// Whether `helm dependency build` makes an archive called `file` from a local dependency.
    fn is_built_locally(&self, file: &str) -> bool {
        self.wanted.iter().any(|dependency| {
            dependency.repository.starts_with(LOCAL_SCHEME)
                && newest_archive(std::iter::once(file), &dependency.name, "").is_some()
        })
    }
}

impl ChartFiles {
    /// A `file://` dependency comes from the same revision. Other dependencies are usually ignored
    /// by git, so their archives come from the work tree if it has a suitable version.
    pub(crate) fn collect(tree: &FileTree, chart: &str) -> Self {
        let mut files = Self::default();
        let mut pending = vec![RenderInput::in_place(chart)];
        for _ in 0..MAX_LOCAL_DEPENDENCIES {
            let Some(chart) = pending.pop() else {
                return files;
            };
            if let Err(problem) = files.add_chart(tree, &chart, &mut pending) {
                files.problem.get_or_insert(problem);
            }
        }
        files.problem = Some(RenderError::TooManyDependencies);
        files
    }

    fn add_chart(
        &mut self,
        tree: &FileTree,
        chart: &RenderInput,
        pending: &mut Vec<RenderInput>,
    ) -> Result<(), RenderError> {
        let requirements = Requirements::read(tree, &chart.path)?;
        let charts = resolve_path(&chart.path, "charts")?;
        let destination = resolve_path(&chart.destination, "charts")?;
        let mut files = tree.files_in(&chart.path);
        // A leftover archive is in no commit, and would hide the edits to its source.
        files.retain(|file| {
            let (directory, name) = split_path(file);
            !(directory == charts && tree.is_untracked(file) && requirements.is_built_locally(name))
        });
        self.add_files(tree, chart, &files)?;
        let mut local: Vec<RenderInput> = Vec::new();
        for dependency in &requirements.wanted {
            let name = &dependency.name;
            let paths = files.iter().map(|file| split_path(file));
            let archives =
                paths.filter(|(directory, _)| *directory == charts).map(|(_, name)| name);
            if newest_archive(archives, name, &dependency.version).is_some()
                || tree.has_files_in(&resolve_path(&charts, name)?)
            {
                continue;
            }
            let result = if let Some(path) = dependency.repository.strip_prefix(LOCAL_SCHEME) {
                let path = resolve_path(&chart.path, path)?;
                // Aliases can install one chart twice, or two charts of one name.
                if local.iter().all(|other| other.path != path) {
                    let mut destination = resolve_path(&destination, name)?;
                    if local.iter().any(|other| other.destination == destination) {
                        destination += &format!("-{}", local.len());
                    }
                    local.push(RenderInput { path: path.clone(), destination });
                }
                requirements.verify_local(tree, dependency, &path)
            } else {
                requirements.select_version(tree, dependency).map(|version| {
                    match find_downloaded(tree, &charts, name, version) {
                        Some(archive) => self.inputs.push(RenderInput {
                            path: format!("{charts}/{archive}"),
                            destination: format!("{destination}/{archive}"),
                        }),
                        None => self.missing_dependencies.push(format!("{name} {version}")),
                    }
                })
            };
            self.problem = self.problem.take().or(result.err());
        }
        if !local.is_empty() {
            // Helm packages a dependency with its own rules, and does not apply these to it.
            self.ignored.insert(resolve_path(&chart.destination, IGNORE_FILE)?);
        }
        pending.append(&mut local);
        Ok(())
    }

    fn add_files(
        &mut self,
        tree: &FileTree,
        chart: &RenderInput,
        files: &[&str],
    ) -> Result<(), RenderError> {
        if files.is_empty() {
            return Err(RenderError::for_missing_path(tree, &chart.path));
        }
        let ignore_file = resolve_path(&chart.path, IGNORE_FILE)?;
        let rules = HelmIgnore::parse(&tree.read_lossy(&ignore_file));
        for file in files {
            let name = file[chart.path.len()..].trim_start_matches('/');
            let destination = resolve_path(&chart.destination, name)?;
            if name != IGNORE_FILE && rules.as_ref().is_ok_and(|rules| rules.ignores(name)) {
                self.ignored.insert(destination.clone());
            }
            self.inputs.push(RenderInput { path: (*file).to_owned(), destination });
        }
        if let Err(pattern) = rules {
            self.problem.get_or_insert(RenderError::InvalidIgnoreRule(ignore_file, pattern));
        }
        Ok(())
    }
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

fn is_in_range(version: &str, range: &str) -> bool {
    let parsed = Version::parse(version).zip(Constraint::parse(range).ok());
    range.is_empty()
        || version == range
        || parsed.is_some_and(|(version, range)| range.check(&version))
}

/// Returns the file `NAME-VERSION.tgz` with the highest version in `range`.
fn newest_archive<'f>(
    files: impl Iterator<Item = &'f str>,
    name: &str,
    range: &str,
) -> Option<&'f str> {
    let archives = files.filter_map(|file| {
        let version = file.strip_prefix(name)?.strip_prefix('-')?.strip_suffix(".tgz")?;
        is_in_range(version, range).then_some((Version::parse(version)?, file))
    });
    archives.max_by(|a, b| a.0.cmp_precedence(&b.0)).map(|(_, file)| file)
}

pub(super) fn read_metadata(tree: &FileTree, path: &str) -> Value {
    let documents = parse_documents(&tree.read_lossy(path));
    documents.into_iter().next().unwrap_or_default()
}

fn read_scalar(value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        value => value.as_str().unwrap_or_default().to_owned(),
    }
}

fn read_dependencies(tree: &FileTree, path: &str) -> Vec<Dependency> {
    let read = |entry: &Value| Dependency {
        name: read_scalar(&entry["name"]),
        version: read_scalar(&entry["version"]),
        repository: read_scalar(&entry["repository"]),
    };
    list_at(&read_metadata(tree, path), "/dependencies").iter().map(read).collect()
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
