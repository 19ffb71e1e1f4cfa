//! Reduces rendered objects to the parts in which a difference shows that an edit has an effect.

use std::collections::HashSet;

use serde_json::Value;

use crate::base::yaml;
use crate::input::landscapes::deployers::{
    Definition, DeployerKind, ObjectReference, ObjectStore, remove_field,
};
use crate::input::landscapes::files::content::{parse_documents, string_at};
use crate::input::landscapes::scanning::inventory::SourceInventory;

const VALUE_OBJECT_INPUTS: [&str; 3] = ["/data", "/stringData", "/binaryData"];

#[derive(Clone, Default)]
pub(crate) struct ObjectFilter {
    /// The deployer objects that lead to Gardener objects, by kind and name.
    deployers: HashSet<(DeployerKind, String)>,
    /// The ConfigMaps and Secrets that those read, by kind and name.
    value_objects: HashSet<(String, String)>,
    volatile: Vec<VolatileField>,
}

/// A field that differs between two renders of the same input, such as a generated password.
#[derive(Clone, PartialEq)]
struct VolatileField {
    kind: String,
    pointer: String,
}

impl ObjectFilter {
    pub(crate) fn new(inventory: &SourceInventory) -> Self {
        let mut filter = Self::default();
        for deployer in &inventory.deployers {
            let key = (deployer.kind, deployer.name.clone());
            filter.deployers.insert(key);
            filter.value_objects.extend(list_value_objects(deployer));
        }
        filter
    }

    /// Keeps the inputs of a deployer whose output is not compared.
    pub(crate) fn keep_inputs(&mut self, deployer: &Definition) {
        self.deployers.remove(&(deployer.kind, deployer.name.clone()));
        for key in list_value_objects(deployer) {
            self.value_objects.remove(&key);
        }
    }

    /// Returns whether the text of a rendered object can differ between two renders.
    pub(crate) fn is_volatile(&self, text: &str) -> bool {
        let has_field =
            |object: &Value| self.volatile.iter().any(|field| object["kind"] == field.kind);
        !self.volatile.is_empty() && parse_documents(text).iter().any(has_field)
    }

    /// Ignores the fields in which two renders of the same input differ.
    pub(crate) fn ignore_differences(&mut self, first: &str, second: &str) {
        for (first, second) in parse_documents(first).iter().zip(parse_documents(second)) {
            let mut pointers = Vec::new();
            find_differences(first, &second, "", &mut pointers);
            for pointer in pointers {
                let kind = string_at(first, "/kind").to_owned();
                let field = VolatileField { kind, pointer };
                if !self.volatile.contains(&field) {
                    self.volatile.push(field);
                }
            }
        }
    }

    /// Parses manifests. A document that is not valid YAML becomes a string.
    pub(crate) fn read(&self, text: &str) -> Vec<Value> {
        let mut objects = Vec::new();
        for document in yaml::read(text) {
            if !document.readable() {
                objects.push(text.get(document.span.range()).into());
            } else if let Some(root) = document.tree.root() {
                let mut object = document.tree.to_json(root);
                self.reduce(&mut object);
                objects.extend(Some(object).filter(|object| !object.is_null()));
            }
        }
        objects
    }

    /// Returns a value that is equal for manifests with the same objects.
    pub(crate) fn summarize<'t>(&self, texts: impl IntoIterator<Item = &'t str>) -> Vec<String> {
        let objects = texts.into_iter().flat_map(|text| self.read(text));
        let mut summary: Vec<String> = objects.map(|object| object.to_string()).collect();
        summary.sort_unstable();
        summary
    }

    fn reduce(&self, object: &mut Value) {
        let kind = string_at(object, "/kind").to_owned();
        let name = string_at(object, "/metadata/name").to_owned();
        for field in self.volatile.iter().filter(|field| field.kind == kind) {
            remove_field(object, &field.pointer);
        }
        if matches!(kind.as_str(), "ConfigMap" | "Secret") {
            // Generators append a hash of the data to the name.
            let stem = name.rsplit_once('-').map_or("", |(stem, _)| stem);
            if let Some(name) = [name.as_str(), stem]
                .into_iter()
                .find(|name| self.value_objects.contains(&(kind.clone(), (*name).to_owned())))
            {
                object["metadata"]["name"] = name.into();
                for pointer in VALUE_OBJECT_INPUTS {
                    remove_field(object, pointer);
                }
            }
        } else if let Some(kind) = DeployerKind::from_object(object)
            && self.deployers.contains(&(kind, name))
        {
            kind.deployer().remove_render_inputs(object);
        }
    }
}

fn list_value_objects(deployer: &Definition) -> impl Iterator<Item = (String, String)> + use<> {
    let references =
        deployer.kind.deployer().list_references(&deployer.object, &ObjectStore::default());
    references
        .into_iter()
        .filter(ObjectReference::is_value_object)
        .map(|reference| (reference.kind, reference.name))
}

fn find_differences(first: &Value, second: &Value, pointer: &str, found: &mut Vec<String>) {
    match first {
        _ if first == second => {}
        Value::Object(entries) => {
            for (key, value) in entries {
                let escaped = key.replace('~', "~0").replace('/', "~1");
                find_differences(value, &second[key], &format!("{pointer}/{escaped}"), found);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                find_differences(item, &second[index], &format!("{pointer}/{index}"), found);
            }
        }
        _ => found.push(pointer.to_owned()),
    }
}
