//! Collects the files of a Helm chart and its dependencies.

use std::collections::HashSet;
use std::fs;

use serde_json::Value;

use crate::analysis::embedded::MANAGED_PROFILE;
use crate::base::model::constraint::Constraint;
use crate::base::model::object::GROUP;
use crate::base::model::version::Version;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::content::{
    first_word, has_gardener_name, has_gardener_values, list_at, names_gardener_kind,
    parse_documents, string_at, top_level_value,
};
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
    /// The dependencies that come from a chart repository.
    remote_dependencies: Vec<String>,
    /// One of them for which no archive was found.
    pub missing_dependency: Option<String>,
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
            if local.is_none() {
                self.remote_dependencies.push(name.clone());
            }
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
                None => self.missing_dependency = Some(format!("{name} {version}")),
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

/// A chart that may produce Gardener objects.
pub(crate) struct GardenerChart {
    pub file: String,
    pub inputs: Vec<String>,
    /// The values that its Gardener templates and helpers read, as `KEY` or `global.KEY`.
    value_keys: HashSet<String>,
    /// The top-level values that any of its templates read.
    all_value_keys: HashSet<String>,
    /// Whether a template can read any file of the chart.
    pub reads_files: bool,
}

impl GardenerChart {
    pub(crate) fn scan(tree: &FileTree, file: &str) -> Option<Self> {
        let files = ChartFiles::collect(tree, split_path(file).0);
        let mut chart = Self {
            file: file.to_owned(),
            inputs: files.inputs.into_iter().map(|input| input.path).collect(),
            value_keys: HashSet::new(),
            all_value_keys: HashSet::new(),
            reads_files: false,
        };
        let mut has_kind = false;
        let mut has_group = false;
        let mut is_suggestive =
            files.remote_dependencies.iter().any(|name| has_gardener_name(name));
        let is_code = |path: &&String| !path.ends_with(".md") && !path.ends_with(".tgz");
        for path in chart.inputs.iter().filter(is_code) {
            let text = tree.read_lossy(path);
            let has_objects =
                names_gardener_kind(&text) && !text.contains("kind: CustomResourceDefinition");
            has_kind |= has_objects;
            has_group |= text.contains(GROUP) || text.contains(MANAGED_PROFILE);
            is_suggestive |= !files.remote_dependencies.is_empty() && has_gardener_values(&text);
            chart.reads_files |= text.contains(".Files");
            let keys = text.split(".Values.").skip(1).map(first_word);
            chart.all_value_keys.extend(keys.map(str::to_owned));
            if has_objects || path.ends_with(".tpl") {
                let keys =
                    text.split(".Values.").skip(1).map(|rest| match rest.strip_prefix("global.") {
                        Some(rest) => format!("global.{}", first_word(rest)),
                        None => first_word(rest).to_owned(),
                    });
                chart.value_keys.extend(keys);
            }
        }
        // The values of a dependency are nested under its name.
        let dependencies = read_dependencies(tree, file).into_iter().map(|[name, ..]| name);
        let subcharts = chart.inputs.iter().filter(|path| *path != file);
        let subcharts = subcharts.filter_map(|path| path.strip_suffix("/Chart.yaml"));
        let names = dependencies.chain(subcharts.map(|path| split_path(path).1.to_owned()));
        chart.value_keys.extend(names.collect::<Vec<_>>());
        (has_kind && has_group || is_suggestive).then_some(chart)
    }

    pub(crate) fn directory(&self) -> &str {
        split_path(&self.file).0
    }

    /// Returns whether a file that nothing refers to looks like values for this chart.
    pub(crate) fn reads_values(&self, path: &str, text: &str) -> bool {
        if top_level_value(text, "apiVersion").is_some() {
            return false;
        }
        // Workflows and the settings of other tools have these keys too.
        let is_common = |key: &str| {
            matches!(key, "name" | "version" | "env" | "image") && !path.contains("values")
        };
        let mut parent = "";
        let mut has_common_key = false;
        let has_own_key = text.lines().any(|line| {
            let key = line.trim_start().split(':').next().unwrap_or_default().trim_matches('"');
            if line.starts_with([' ', '#']) || line.is_empty() {
                return parent == "global" && self.value_keys.contains(&format!("global.{key}"));
            }
            parent = key;
            has_common_key |= self.value_keys.contains(key);
            let is_inline_global = |value_key: &String| {
                value_key.strip_prefix("global.").is_some_and(|name| line.contains(name))
            };
            !is_common(key) && self.value_keys.contains(key)
                || key == "global" && self.value_keys.iter().any(is_inline_global)
        });
        has_own_key || has_common_key && self.reads_all_keys(path, text)
    }

    /// A file such as `version.yaml`, which is named after its key, is not taken for values.
    fn reads_all_keys(&self, path: &str, text: &str) -> bool {
        let stem = split_path(path).1.split('.').next().unwrap_or_default();
        let is_read = |key: &String| key != stem && self.all_value_keys.contains(key);
        match &parse_documents(text)[..] {
            [Value::Object(entries)] => !path.starts_with('.') && entries.keys().all(is_read),
            _ => false,
        }
    }
}
