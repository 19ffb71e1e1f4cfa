//! Compares the keys and the location of a file that no source lists with those of a chart's values.

use cpcap_base::yaml::{self, YamlDocument};
use serde_json::{Map, Value};

use crate::landscapes::files::content::has_gardener_values;
use crate::landscapes::scanning::charts::Chart;
use crate::repository::{is_hidden, is_manifest_name, is_within, join_path, split_path};

/// Workflows and the settings of other tools have these keys too.
const COMMON_KEYS: [&str; 4] = ["name", "version", "env", "image"];

/// A file that Helm would accept as values, and that is no Kubernetes object.
#[derive(Clone)]
pub(crate) struct ValuesFile {
    pub path: String,
    entries: Map<String, Value>,
    /// Whether it is next to a file of the same format that is known to have values.
    is_beside_values: bool,
    /// Whether such a file is in a sibling of its directory, as those of landscapes often are.
    is_near_values: bool,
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
                Value::Object(map) if !is_kubernetes_object(&map) => entries.extend(map),
                _ => return None,
            }
        }
        (!entries.is_empty()).then(|| Self {
            path: path.to_owned(),
            entries,
            is_beside_values: false,
            is_near_values: false,
        })
    }

    /// Compares its location with that of the `known` values files. The root of a repository also has
    /// the settings of other tools.
    pub(crate) fn locate_among<'p>(mut self, known: impl Iterator<Item = &'p str>) -> Self {
        let directory = split_path(&self.path).0;
        let parent = split_path(directory).0;
        let extension = self.path.rsplit('.').next();
        if directory.is_empty() || is_hidden(&self.path) {
            return self;
        }
        for other in known.filter(|other| other.rsplit('.').next() == extension) {
            let other_directory = split_path(other).0;
            self.is_beside_values |= other_directory == directory;
            self.is_near_values |= !parent.is_empty() && split_path(other_directory).0 == parent;
        }
        self
    }

    /// Whether there is strong evidence that the file was written for `chart`.
    ///
    /// It is beside a listed values file, has a key such as `machineImages`, or the chart knows
    /// more than two thirds of its keys. Half are enough in a sibling of a listed file's directory.
    /// Many unrelated files have `COMMON_KEYS`, so those are weak evidence on their own.
    pub(super) fn belongs_to(&self, chart: &Chart) -> bool {
        let is_test = join_path(&chart.directory, "tests")
            .is_some_and(|directory| is_within(&self.path, &directory));
        if is_test || !is_manifest_name(&self.path) {
            return false;
        }
        if self.is_beside_values
            || has_gardener_values(&Value::Object(self.entries.clone()).to_string())
        {
            return true;
        }
        let ranges_over_values = !self.shares_key(chart);
        let known = self.entries.iter().filter(|(key, value)| {
            has_expected_shape(chart, key, value)
                || ranges_over_values && has_mostly_named_keys(chart, value)
        });
        let known: Vec<&str> = known.map(|(key, _)| key.as_str()).collect();
        let specific = known.iter().filter(|key| !COMMON_KEYS.contains(key)).count();
        let is_named_values = self.path.contains("values");
        if is_hidden(&self.path) && !is_named_values {
            return false;
        }
        match self.entries.len() - known.len() {
            0 => specific > 0 || is_named_values || !self.path.ends_with(".json"),
            unknown if self.is_near_values => known.len() >= unknown,
            unknown => specific > 0 && known.len() > 2 * unknown,
        }
    }

    /// Returns only the keys that differ in the `other` revision.
    pub(super) fn select_edits(&self, other: &Self, chart: &Chart) -> Map<String, Value> {
        let mut entries = self.select_entries(chart);
        entries.retain(|key, value| other.entries.get(key) != Some(value));
        entries
    }

    /// Whether `chart` names one of its keys. This selects the files that are worth a render.
    pub(crate) fn shares_key(&self, chart: &Chart) -> bool {
        self.select_entries(chart).iter().any(|(key, value)| is_named(chart, key, value))
    }

    pub(crate) fn shares_all_keys(&self, chart: &Chart) -> bool {
        self.entries.iter().all(|(key, value)| is_named(chart, key, value))
    }

    /// Leaves out the common keys and the values of another shape, unless the file may have nothing
    /// but values for `chart`. A file such as `version.yaml`, which is named after its key, has not.
    pub(super) fn select_entries(&self, chart: &Chart) -> Map<String, Value> {
        let stem = split_path(&self.path).1.split('.').next().unwrap_or_default();
        let is_whole = self.is_beside_values
            || self.path.contains("values")
            || !is_hidden(&self.path)
                && !self.entries.contains_key(stem)
                && self.shares_all_keys(chart);
        let mut entries = self.entries.clone();
        let is_mostly_foreign = !has_mostly_named_keys(chart, &Value::Object(entries.clone()));
        entries.retain(|key, value| {
            let is_homonym = is_mostly_foreign && contradicts_default(chart, key, value);
            is_whole || !(COMMON_KEYS.contains(&key.as_str()) || is_homonym)
        });
        entries
    }
}

fn is_kubernetes_object(entries: &Map<String, Value>) -> bool {
    let has = |key: &str| entries.contains_key(key);
    has("apiVersion") && has("kind") && (has("metadata") || has("spec") || has("items"))
}

pub(super) fn is_named(chart: &Chart, key: &str, value: &Value) -> bool {
    match value {
        Value::Object(entries) if key == "global" => entries.keys().any(|key| chart.names_key(key)),
        _ => chart.names_key(key),
    }
}

fn has_expected_shape(chart: &Chart, key: &str, value: &Value) -> bool {
    is_named(chart, key, value) && !contradicts_default(chart, key, value)
}

/// Whether a value is of another type than the chart's default, such as a list instead of a map.
fn contradicts_default(chart: &Chart, key: &str, value: &Value) -> bool {
    let default = &chart.defaults()[key];
    !default.is_null()
        && !value.is_null()
        && (default.is_object() != value.is_object() || default.is_array() != value.is_array())
}

fn has_mostly_named_keys(chart: &Chart, value: &Value) -> bool {
    value.as_object().is_some_and(|entries| {
        2 * entries.keys().filter(|key| chart.names_key(key)).count() > entries.len()
    })
}

/// Whether `chart` names a key in the maps among `values`, as one that ranges over its values does.
pub(super) fn shares_inner_key(chart: &Chart, values: &Map<String, Value>) -> bool {
    let mut keys = values.values().filter_map(Value::as_object).flat_map(Map::keys);
    keys.any(|key| chart.names_key(key))
}
