//! Merges the renders of one release with different stand-ins for its encrypted values.
//!
//! A field that differs becomes a placeholder. Its object starts with a comment, which changes
//! whenever the ciphertext or one of the renders does.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use cpcap_analysis::probes::outcome::parse_objects;
use cpcap_base::yaml;
use serde_json::{Map, Value};

use crate::landscapes::files::ciphertext::{ValueType, digest, has_ciphertext};
use crate::landscapes::files::content::{contains_gardener_objects, string_at};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::rendered::split_documents;

const COMMENT: &str = "# Depends on encrypted values: ";

/// Whether a rendered Gardener object differs between the stand-ins, or may do so.
pub(crate) fn depends_on_ciphertext(document: &str) -> bool {
    document.starts_with(COMMENT)
}

pub(super) struct TrialOutputs<'t> {
    /// There is at least one.
    pub outputs: &'t [String],
    /// Whether a template compares an encrypted value, which may then select any field.
    pub is_compared: bool,
    /// Whether the chart has accepted two stand-ins for each value, and compares none.
    pub is_conclusive: bool,
    pub ciphertext_digest: String,
}

/// A Gardener object or a deployer's object in one render.
struct Document {
    text: String,
    object: Value,
}

impl Document {
    fn identify(&self) -> [&str; 3] {
        ["/kind", "/metadata/namespace", "/metadata/name"]
            .map(|pointer| string_at(&self.object, pointer))
    }
}

impl TrialOutputs<'_> {
    /// `repeat_first` renders the first output again, which shows the fields that are random.
    pub(super) fn merge(&self, repeat_first: &dyn Fn() -> Option<String>) -> String {
        let renders: Vec<Vec<Document>> =
            self.outputs.iter().map(|output| list_documents(output)).collect();
        let groups = group_by_object(&renders);
        if groups.iter().all(|versions| self.is_constant(versions)) {
            return self.outputs[0].clone();
        }
        let repeated = LazyCell::new(|| list_documents(&repeat_first().unwrap_or_default()));
        let mut texts: Vec<String> =
            split_documents(&self.outputs[0]).filter(|text| !is_relevant(text)).collect();
        for versions in groups {
            let first = versions[0];
            if self.is_constant(&versions) {
                texts.push(first.text.clone());
                continue;
            }
            let again = repeated.iter().find(|other| other.identify() == first.identify());
            texts.push(self.merge_versions(&versions, again.unwrap_or(first)));
        }
        texts.join("---\n")
    }

    fn is_always_rendered(&self, versions: &[&Document]) -> bool {
        self.is_conclusive && versions.len() == self.outputs.len()
    }

    fn is_constant(&self, versions: &[&Document]) -> bool {
        self.is_always_rendered(versions)
            && versions.iter().all(|other| other.object == versions[0].object)
    }

    fn merge_versions(&self, versions: &[&Document], repeated: &Document) -> String {
        let first = versions[0];
        let objects: Vec<&Value> = versions.iter().map(|version| &version.object).collect();
        let mut merged = self.merge_values(&objects, &repeated.object);
        if self.is_always_rendered(versions)
            && merged == first.object
            && !has_ciphertext(&first.text)
        {
            return first.text.clone();
        }
        let is_gardener = contains_gardener_objects(&first.text);
        // One render does not show which of its fields have a stand-in.
        if is_gardener
            && (versions.len() == 1 || self.is_compared)
            && let Some(spec) = merged.get_mut("spec")
        {
            *spec = self.create_placeholder(&objects);
        }
        let mut text = String::new();
        if is_gardener {
            text = format!("{COMMENT}{}\n", digest(&(&self.ciphertext_digest, &objects)));
        }
        text.extend(first.text.split_inclusive('\n').take_while(|line| line.starts_with('#')));
        text + &yaml::write(&merged).unwrap_or_else(|_| format!("{merged}\n"))
    }

    /// `repeated` is the first of the `versions` in a second render.
    fn merge_values(&self, versions: &[&Value], repeated: &Value) -> Value {
        let first = versions[0];
        if versions.iter().all(|other| *other == first) {
            return first.clone();
        }
        if versions.iter().all(|other| other.is_object()) {
            let maps = versions.iter().filter_map(|version| version.as_object());
            let keys: BTreeSet<&String> = maps.flat_map(Map::keys).collect();
            let mut merged = Map::new();
            for key in keys {
                let entries: Vec<&Value> = versions.iter().map(|version| &version[key]).collect();
                merged.insert(key.clone(), self.merge_values(&entries, &repeated[key]));
            }
            return merged.into();
        }
        if let Value::Array(items) = first
            && versions.iter().all(|other| other.as_array().map(Vec::len) == Some(items.len()))
        {
            let mut merged = Vec::new();
            for index in 0..items.len() {
                let items: Vec<&Value> = versions.iter().map(|version| &version[index]).collect();
                merged.push(self.merge_values(&items, &repeated[index]));
            }
            return merged.into();
        }
        let is_random = !first.is_array() && !first.is_object() && first != repeated;
        let has_placeholder =
            first.as_str().is_some_and(|text| has_ciphertext(text) || text.contains("${"));
        if is_random || has_placeholder {
            return first.clone();
        }
        self.create_placeholder(versions)
    }

    /// It keeps the type of the field, because a deployer may pass it to another chart.
    fn create_placeholder(&self, versions: &[&Value]) -> Value {
        let value_type = match versions[0] {
            Value::Bool(_) => ValueType::Boolean,
            Value::Number(_) => ValueType::Number,
            Value::String(_) => ValueType::Text,
            _ => ValueType::Any,
        };
        value_type.create_placeholder(&(&self.ciphertext_digest, versions)).into()
    }
}

fn is_relevant(text: &str) -> bool {
    contains_gardener_objects(text) || Mentions::read_groups(text).has_deployer_group
}

fn list_documents(output: &str) -> Vec<Document> {
    let mut documents = Vec::new();
    for text in split_documents(output).filter(|text| is_relevant(text)) {
        let object = parse_objects(&text).pop().unwrap_or_default();
        documents.push(Document { text, object });
    }
    documents
}

/// Lists the versions of each object. A name can depend on a stand-in, so renders with the same
/// sequence of kinds are paired by position.
fn group_by_object(renders: &[Vec<Document>]) -> Vec<Vec<&Document>> {
    let first = &renders[0];
    let mut groups: Vec<Vec<&Document>> = first.iter().map(|document| vec![document]).collect();
    for render in &renders[1..] {
        let has_same_kinds = render.len() == first.len()
            && render
                .iter()
                .zip(first)
                .all(|(one, other)| one.object["kind"] == other.object["kind"]);
        for (index, document) in render.iter().enumerate() {
            let position = if has_same_kinds {
                Some(index)
            } else {
                groups.iter().position(|group| group[0].identify() == document.identify())
            };
            match position {
                Some(position) => groups[position].push(document),
                None => groups.push(vec![document]),
            }
        }
    }
    groups
}
