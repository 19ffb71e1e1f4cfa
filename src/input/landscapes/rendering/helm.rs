//! Collects the files of a Helm chart and its dependencies.

use std::fs;

use serde_json::Value;

use crate::base::model::constraint::Constraint;
use crate::base::model::version::Version;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::input::repository::{FileTree, join_path, split_path};

pub(crate) const CHART_FILE: &str = "Chart.yaml";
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
    pub problem: Option<RenderError>,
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
        RenderInput { path, destination }: &RenderInput,
        pending: &mut Vec<RenderInput>,
    ) -> Result<(), RenderError> {
        let join = |directory: &str, path: &str| {
            join_path(directory, path)
                .ok_or_else(|| RenderError::OutsideRepository(path.to_owned()))
        };
        let files = tree.files_in(path);
        if files.is_empty() {
            return Err(RenderError::Missing(path.clone()));
        }
        for file in files {
            self.inputs.push(RenderInput {
                path: file.to_owned(),
                destination: join(destination, file[path.len()..].trim_start_matches('/'))?,
            });
        }
        // Charts with `apiVersion: v1` list their dependencies separately.
        let [manifest, lock] = if tree.contains(&join(path, "requirements.yaml")?) {
            ["requirements.yaml", "requirements.lock"]
        } else {
            [CHART_FILE, "Chart.lock"]
        };
        let lock = join(path, lock)?;
        let charts = join(path, "charts")?;
        let locked = read_dependencies(tree, &lock);
        for [name, range, repository] in read_dependencies(tree, &join(path, manifest)?) {
            let tracked = tree.files_in(&charts).into_iter().map(|file| split_path(file).1);
            let local = repository.strip_prefix("file://");
            if newest_archive(tracked, &name, &range).is_some()
                || tree.has_files_in(&join(&charts, &name)?)
            {
                continue;
            }
            if let Some(local) = local {
                pending.push(RenderInput {
                    path: join(path, local)?,
                    destination: join(destination, &format!("charts/{name}"))?,
                });
                continue;
            }
            let mut versions =
                locked.iter().filter(|entry| entry[0] == name).map(|entry| &entry[1]);
            let version = match versions.find(|version| is_in_range(version, &range)) {
                Some(version) => version,
                None if tree.contains(&lock) && !repository.is_empty() => {
                    return Err(RenderError::StaleLock(lock, format!("{name} {range}")));
                }
                None => &range,
            };
            let entries = fs::read_dir(tree.root.join(&charts)).into_iter().flatten().flatten();
            let on_disk: Vec<String> =
                entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
            match newest_archive(on_disk.iter().map(String::as_str), &name, version) {
                Some(archive) => self.inputs.push(RenderInput {
                    path: join(&charts, archive)?,
                    destination: join(destination, &format!("charts/{archive}"))?,
                }),
                None => self.missing_dependencies.push(format!("{name} {version}")),
            }
        }
        Ok(())
    }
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

fn read_metadata(tree: &FileTree, path: &str) -> Value {
    let documents = parse_documents(&tree.read_lossy(path));
    documents.into_iter().next().unwrap_or_default()
}

/// Returns the name, version and repository of each dependency in `Chart.yaml` or `Chart.lock`.
fn read_dependencies(tree: &FileTree, path: &str) -> Vec<[String; 3]> {
    let read = |entry: &Value| {
        ["name", "version", "repository"].map(|key| match &entry[key] {
            Value::Number(number) => number.to_string(),
            value => value.as_str().unwrap_or_default().to_owned(),
        })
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

/// Returns whether a JSON Schema refers only to its own parts and to a standard dialect.
pub(crate) fn is_self_contained_schema(text: &str) -> bool {
    const DIALECTS: [&str; 5] =
        ["draft-04", "draft-06", "draft-07", "draft/2019-09", "draft/2020-12"];
    let Ok(schema) = serde_json::from_str::<Value>(text) else {
        return false;
    };
    let mut pending = vec![&schema];
    let mut has_reference = false;
    let mut has_base = false;
    while let Some(value) = pending.pop() {
        pending.extend(value.as_array().into_iter().flatten());
        for (key, value) in value.as_object().into_iter().flatten() {
            match (key.as_str(), value.as_str()) {
                ("$ref" | "$dynamicRef" | "$recursiveRef", Some(target)) => {
                    has_reference = true;
                    if !target.starts_with('#') {
                        return false;
                    }
                }
                // A reference is resolved against the closest of these.
                ("$id" | "id", Some(_)) => has_base = true,
                ("$schema", Some(url)) => {
                    let rest = url.strip_prefix("http://").or(url.strip_prefix("https://"));
                    let dialect = rest.and_then(|rest| {
                        rest.trim_end_matches('#')
                            .strip_prefix("json-schema.org/")?
                            .strip_suffix("/schema")
                    });
                    if !dialect.is_some_and(|dialect| DIALECTS.contains(&dialect)) {
                        return false;
                    }
                }
                _ => pending.push(value),
            }
        }
    }
    !(has_reference && has_base)
}
