//! Reads the dependencies that a Helm chart declares and locks.

use std::collections::BTreeMap;

use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::version::Version;
use cpcap_base::yaml;
use serde_json::Value;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{list_at, parse_documents};
use crate::landscapes::rendering::resolve_path;
use crate::repository::{FileTree, join_path};

pub(crate) const CHART_FILE: &str = "Chart.yaml";
pub(super) const LOCAL_SCHEME: &str = "file://";
/// The files from which Helm learns where to fetch a dependency.
pub(crate) const DEPENDENCY_FILES: [&str; 4] =
    [CHART_FILE, "Chart.lock", "requirements.yaml", "requirements.lock"];
/// The keys that decide what a build reads and writes.
const LOCATING_KEYS: [&str; 4] = ["dependencies", "repository", "name", "version"];

/// An entry of `dependencies` in `Chart.yaml` or `Chart.lock`.
#[derive(Clone, Debug, Hash)]
pub(super) struct Dependency {
    pub name: String,
    /// A version or a range.
    pub version: String,
    pub repository: String,
}

impl Dependency {
    pub(super) fn is_local(&self) -> bool {
        self.repository.starts_with(LOCAL_SCHEME)
    }

    /// Whether `charts/NAME` is a directory in `charts/`.
    pub(super) fn has_plain_name(&self) -> bool {
        !self.name.contains(['/', '\\', ':']) && !self.name.starts_with('.')
    }

    /// Whether Helm reads it from the repository. Without a `repository`, it looks in `charts/`.
    fn is_in_repository(&self, chart: &str) -> bool {
        self.repository.is_empty() && self.has_plain_name() || self.locate(chart).is_some()
    }

    /// Returns the directory of a `file://` dependency of `chart`, if it is in the repository.
    pub(super) fn locate(&self, chart: &str) -> Option<String> {
        let path = self.repository.strip_prefix(LOCAL_SCHEME)?;
        if path.contains(['\\', ':']) {
            return None;
        }
        self.resolve_directory(chart).ok()
    }

    /// Like [`Self::locate`], for a dependency that is known to be local.
    pub(super) fn resolve_directory(&self, chart: &str) -> Result<String, RenderError> {
        resolve_path(chart, self.repository.strip_prefix(LOCAL_SCHEME).unwrap_or_default())
    }
}

/// The dependencies of one chart.
pub(crate) struct Requirements {
    chart: String,
    pub manifest: String,
    pub lock: String,
    pub(super) wanted: Vec<Dependency>,
    locked: Vec<Dependency>,
}

impl Requirements {
    pub(crate) fn read(tree: &FileTree, chart: &str) -> Result<Self, RenderError> {
        let mut manifest = resolve_path(chart, "requirements.yaml")?;
        let mut lock = resolve_path(chart, "requirements.lock")?;
        // Only charts with `apiVersion: v1` list their dependencies separately.
        if !tree.contains(&manifest) {
            manifest = resolve_path(chart, CHART_FILE)?;
            lock = resolve_path(chart, "Chart.lock")?;
        }
        let wanted = read_dependencies(tree, &manifest);
        let locked = read_dependencies(tree, &lock);
        Ok(Self { chart: chart.to_owned(), manifest, lock, wanted, locked })
    }

    /// Returns the locked version of a dependency or, without a lock file, its range.
    pub(super) fn select_version<'r>(
        &'r self,
        tree: &FileTree,
        dependency: &'r Dependency,
    ) -> Result<&'r str, RenderError> {
        let Dependency { name, version: range, repository } = dependency;
        // A lock file that an earlier build has left behind is in no commit.
        if dependency.is_local() && tree.is_untracked(&self.lock) {
            return Ok(range);
        }
        // A lock file has the URL of a remote repository, even if the chart uses its name.
        let is_match = |entry: &&Dependency| {
            entry.name == *name
                && is_in_range(&entry.version, range)
                && (!dependency.is_local() || entry.repository == *repository)
        };
        match self.locked.iter().find(is_match) {
            Some(entry) => Ok(&entry.version),
            None if tree.contains(&self.lock) && !repository.is_empty() => {
                Err(RenderError::StaleLock(self.lock.clone(), format!("{name} {range}")))
            }
            None => Ok(range),
        }
    }

    /// Returns the texts of the [`DEPENDENCY_FILES`] by name, unless they can make Helm download a
    /// chart or read one outside the repository.
    pub(super) fn read_local_files(&self, tree: &FileTree) -> Option<BTreeMap<String, String>> {
        let mut files = BTreeMap::new();
        for name in DEPENDENCY_FILES {
            let path = join_path(&self.chart, name)?;
            if !tree.contains(&path) || name.ends_with(".lock") && tree.is_untracked(&path) {
                continue;
            }
            let dependencies = read_dependencies(tree, &path);
            if !is_unambiguous(tree, &path)
                || dependencies.iter().any(|entry| !entry.is_in_repository(&self.chart))
            {
                return None;
            }
            files.insert(name.to_owned(), tree.read_lossy(&path));
        }
        Some(files)
    }

    /// Whether the revisions differ in any field of the declared dependencies.
    pub(crate) fn are_edited(&self, base: &FileTree, head: &FileTree) -> bool {
        let read = |tree: &FileTree| read_metadata(tree, &self.manifest)["dependencies"].clone();
        read(base) != read(head)
    }
}

/// Returns the directories of the `file://` dependencies of a chart.
pub(crate) fn list_local_dependencies(tree: &FileTree, chart: &str) -> Vec<String> {
    let wanted =
        Requirements::read(tree, chart).into_iter().flat_map(|requirements| requirements.wanted);
    wanted.filter_map(|dependency| dependency.locate(chart)).collect()
}

/// Fails if the name of the chart's archive would be a path. Old releases of Helm write it there.
pub(super) fn verify_archive_name(tree: &FileTree, chart: &str) -> Result<(), RenderError> {
    let metadata = read_metadata(tree, &resolve_path(chart, CHART_FILE)?);
    for (key, value) in metadata.as_object().into_iter().flatten() {
        if let Some(part) = value.as_str()
            && matches!(&*key.to_uppercase(), "NAME" | "VERSION")
            && part.contains(['/', '\\'])
        {
            return Err(RenderError::OutsideRepository(part.to_owned()));
        }
    }
    Ok(())
}

/// Returns whether Helm reads a file as cpcap does. Helm ignores the case of keys.
fn is_unambiguous(tree: &FileTree, file: &str) -> bool {
    let is_plain = |value: &Value| {
        value.as_object().into_iter().flatten().all(|(key, _)| {
            let is_variant = |known: &&str| known != key && known.eq_ignore_ascii_case(key);
            key.is_ascii() && !LOCATING_KEYS.iter().any(is_variant)
        })
    };
    let metadata = read_metadata(tree, file);
    matches!(&yaml::read(&tree.read_lossy(file))[..], [document] if document.problems.is_empty())
        && is_plain(&metadata)
        && list_at(&metadata, "/dependencies").iter().all(is_plain)
}

pub(super) fn is_in_range(version: &str, range: &str) -> bool {
    let parsed = Version::parse(version).zip(Constraint::parse(range).ok());
    range.is_empty()
        || version == range
        || parsed.is_some_and(|(version, range)| range.check(&version))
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
