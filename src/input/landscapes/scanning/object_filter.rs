//! Reduces rendered objects to the parts in which a difference shows that an edit has an effect.

use std::collections::HashSet;

use serde_json::Value;

use crate::analysis::probes::outcome::parse_objects;
use crate::analysis::probes::volatility::VolatileFields;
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
    pub volatile: VolatileFields,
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
        !self.volatile.is_empty()
            && parse_documents(text).iter().any(|object| self.volatile.affects(object))
    }

    /// Parses manifests. A document that is not valid YAML becomes a string.
    pub(crate) fn read(&self, text: &str) -> Vec<Value> {
        let mut objects = parse_objects(text);
        objects.iter_mut().for_each(|object| self.reduce(object));
        objects
    }

    /// Whether a manifest is a generated ConfigMap or Secret of a deployer, whose name changes with its data.
    pub(crate) fn is_generated_input(&self, text: &str) -> bool {
        let [object] = &parse_objects(text)[..] else { return false };
        let kind = string_at(object, "/kind").to_owned();
        let stem = string_at(object, "/metadata/name").rsplit_once('-');
        stem.is_some_and(|(stem, _)| self.value_objects.contains(&(kind, stem.to_owned())))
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
        self.volatile.erase(object);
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
