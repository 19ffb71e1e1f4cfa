//! Finds out whether a file that no source lists has values for a chart, by rendering it with them.

use std::cell::Cell;
use std::rc::Rc;

use serde_json::{Map, Value};

use crate::base::yaml::{self, YamlDocument};
use crate::input::landscapes::deployers::DeployerKind;
use crate::input::landscapes::files::content::{
    contains_gardener_objects, has_gardener_values, parse_documents,
};
use crate::input::landscapes::files::value_lines::change_value;
use crate::input::landscapes::rendering::queries::RenderQueries;
use crate::input::landscapes::rendering::render::RenderJob;
use crate::input::landscapes::scanning::charts::Chart;
use crate::input::repository::{FileTree, is_hidden, split_path};

/// Workflows and the settings of other tools have these keys too.
const COMMON_KEYS: [&str; 4] = ["name", "version", "env", "image"];
/// Limits the renders of one search. After that, a shared key is enough.
const MAX_RENDERS: usize = 200;

/// A file that Helm would accept as values, and that is no Kubernetes object.
#[derive(Clone)]
pub(crate) struct ValuesFile {
    pub path: String,
    entries: Map<String, Value>,
    /// Whether it is next to a file of the same format that is known to have values.
    is_beside_values: bool,
}

impl ValuesFile {
    pub(crate) fn parse(path: &str, text: &str) -> Option<Self> {
        let documents = yaml::read(text);
        if !documents.iter().all(YamlDocument::readable) {
            return None;
        }
        let mut entries = Map::new();
        for document in documents.iter().filter_map(YamlDocument::to_json) {
            match document {
                Value::Null => {}
                Value::Object(own) if !is_kubernetes_object(&own) => entries.extend(own),
                _ => return None,
            }
        }
        (!entries.is_empty()).then(|| Self {
            path: path.to_owned(),
            entries,
            is_beside_values: false,
        })
    }

    /// Compares its location with that of the `known` values files. The root of a repository also has
    /// the settings of other tools.
    pub(crate) fn locate_among<'p>(mut self, mut known: impl Iterator<Item = &'p str>) -> Self {
        fn locate(path: &str) -> (&str, Option<&str>) {
            (split_path(path).0, path.rsplit('.').next())
        }
        self.is_beside_values = self.path.contains('/')
            && !is_hidden(&self.path)
            && known.any(|other| locate(other) == locate(&self.path));
        self
    }

    /// Returns only the keys that differ in the `other` revision, if the file seems to belong to
    /// something else than `chart`. An edit to the rest of such a file is none to the chart.
    pub(crate) fn select_edits(&self, other: &Self, chart: &Chart) -> Option<Self> {
        let named = self.entries.iter().filter(|(key, value)| is_named(chart, key, value));
        if self.path.contains("values") || 2 * named.count() > self.entries.len() {
            return None;
        }
        let mut entries = self.select_entries(chart);
        entries.retain(|key, value| other.entries.get(key) != Some(value));
        Some(Self { path: self.path.clone(), entries, ..*self })
    }

    /// Whether `chart` names one of its keys. This selects the files that are worth a render.
    pub(crate) fn shares_key(&self, chart: &Chart) -> bool {
        self.select_entries(chart).iter().any(|(key, value)| is_named(chart, key, value))
    }

    pub(crate) fn shares_all_keys(&self, chart: &Chart) -> bool {
        self.entries.iter().all(|(key, value)| is_named(chart, key, value))
    }

    /// Leaves out the common keys, unless the file has nothing but values for `chart`. A file such
    /// as `version.yaml`, which is named after its key, has not.
    fn select_entries(&self, chart: &Chart) -> Map<String, Value> {
        let stem = split_path(&self.path).1.split('.').next().unwrap_or_default();
        let is_whole = self.is_beside_values
            || self.path.contains("values")
            || !is_hidden(&self.path)
                && !self.entries.contains_key(stem)
                && self.shares_all_keys(chart);
        let mut entries = self.entries.clone();
        entries.retain(|key, _| is_whole || !COMMON_KEYS.contains(&key.as_str()));
        entries
    }
}

fn is_kubernetes_object(entries: &Map<String, Value>) -> bool {
    let has = |key: &str| entries.contains_key(key);
    has("apiVersion") && has("kind") && (has("metadata") || has("spec") || has("items"))
}

fn is_named(chart: &Chart, key: &str, value: &Value) -> bool {
    match value {
        Value::Object(entries) if key == "global" => entries.keys().any(|key| chart.names_key(key)),
        _ => chart.names_key(key),
    }
}

/// Whether `chart` names a key in the maps among `values`, as one that ranges over its values does.
fn shares_inner_key(chart: &Chart, values: &Map<String, Value>) -> bool {
    let mut keys = values.values().filter_map(Value::as_object).flat_map(Map::keys);
    keys.any(|key| chart.names_key(key))
}

/// A release that has been rendered.
pub(crate) struct SampleRelease {
    pub job: RenderJob,
    pub output: Rc<str>,
}

/// Tries files with charts.
pub(crate) struct ValuesTrials<'t> {
    tree: &'t FileTree,
    renderer: Option<RenderQueries<'t>>,
    renders: Cell<usize>,
}

impl<'t> ValuesTrials<'t> {
    pub(crate) fn new(tree: &'t FileTree, renderer: Option<RenderQueries<'t>>) -> Self {
        Self { tree, renderer, renders: Cell::new(0) }
    }

    /// Returns whether the keys of `file` affect the Gardener or deployer objects of `chart`, in
    /// one of the `samples` or else with its defaults. If there are none, a shared key decides.
    pub(crate) fn is_read_by(
        &self,
        file: &ValuesFile,
        chart: &Chart,
        samples: &[SampleRelease],
    ) -> bool {
        let entries = file.select_entries(chart);
        let shares_key = file.shares_key(chart);
        let has_inner_key = shares_inner_key(chart, &entries);
        let values = Value::Object(entries);
        let is_likely = shares_key || has_gardener_values(&values.to_string());
        if !is_likely && !has_inner_key {
            return false;
        }
        let Some(renderer) = self.renderer.filter(|_| self.renders.get() < MAX_RENDERS) else {
            return shares_key;
        };
        let render = |job: &RenderJob, values: Option<&Value>| {
            let mut job = job.duplicate();
            job.skip_validation();
            if let Some(values) = values {
                self.renders.set(self.renders.get() + 1);
                job.add_values(values.to_string());
            }
            renderer.run(&mut job, self.tree).as_deref().ok().map(list_objects)
        };
        let defaults = chart.create_job(self.tree, Vec::new());
        let mut releases: Vec<_> =
            samples.iter().map(|sample| (&sample.job, list_objects(&sample.output))).collect();
        if releases.is_empty() && defaults.problem.is_none() {
            releases.push((&defaults, render(&defaults, None).unwrap_or_default()));
        }
        if shares_key && releases.iter().all(|(_, objects)| objects.is_empty()) {
            return true;
        }
        releases.iter().any(|(job, before)| {
            let after = render(job, Some(&values));
            if after.as_ref().is_some_and(|after| after.len() > before.len()) {
                return true;
            }
            // The file may repeat the values that the release has anyway.
            let differs = |after: Option<Vec<Value>>| after.as_ref() != Some(before);
            is_likely
                && !before.is_empty()
                && (differs(after) || differs(render(job, Some(&change_value(&values)))))
        })
    }
}

fn list_objects(output: &str) -> Vec<Value> {
    let mut objects = parse_documents(output);
    objects.retain(|object| {
        DeployerKind::from_object(object).is_some()
            || contains_gardener_objects(&object.to_string())
    });
    objects
}
