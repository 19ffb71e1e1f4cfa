//! Reduces rendered objects to the parts in which a difference shows that an edit has an effect.

use std::collections::HashSet;

use cpcap_analysis::probes::outcome::parse_objects;
use cpcap_analysis::probes::volatility::VolatileFields;
use serde_json::Value;

use crate::landscapes::deployers::{
    Definition, DeployerKind, ObjectReference, ObjectStore, remove_field,
};
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::scanning::inventory::SourceInventory;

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
        self.find_value_object(object).is_some_and(|name| object["metadata"]["name"] != name)
    }

    /// Returns the name under which a deployer reads an object. Generators append a hash to it.
    fn find_value_object(&self, object: &Value) -> Option<String> {
        let kind = string_at(object, "/kind");
        let name = string_at(object, "/metadata/name");
        let stem = name.rsplit_once('-').map_or("", |(stem, _)| stem);
        let mut names = [name, stem].into_iter().map(str::to_owned);
        names.find(|name| self.value_objects.contains(&(kind.to_owned(), name.clone())))
    }

    /// Returns a value that is equal for manifests with the same objects.
    pub(crate) fn summarize<'t>(&self, texts: impl IntoIterator<Item = &'t str>) -> Vec<String> {
        let objects = texts.into_iter().flat_map(|text| self.read(text));
        let mut summary: Vec<String> = objects.map(|object| object.to_string()).collect();
        summary.sort_unstable();
        summary
    }

    fn reduce(&self, object: &mut Value) {
        self.volatile.erase(object);
        if let Some(name) = self.find_value_object(object) {
            object["metadata"]["name"] = name.into();
            for pointer in VALUE_OBJECT_INPUTS {
                remove_field(object, pointer);
            }
        } else if let Some(kind) = DeployerKind::from_object(object)
            && self.deployers.contains(&(kind, string_at(object, "/metadata/name").to_owned()))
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
