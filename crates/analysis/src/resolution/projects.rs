//! Finds the name of the project that owns a namespace, and the Quotas of its bindings.

use std::collections::HashMap;

use crate::landscape::{Landscape, ParsedFile};
use crate::neighbors::object::{
    CREDENTIALS_BINDING, InputObject, PROJECT, SECRET_BINDING, SHOOT, list_objects, literal,
};
use crate::neighbors::references::ShootReference;

const PROJECT_LABEL: &str = "project.gardener.cloud/name";

/// What the input shows about projects.
#[derive(Debug, Default)]
pub struct ProjectFacts<'a> {
    /// By namespace.
    names: HashMap<&'a str, &'a str>,
    /// The first Quota of each binding, by kind, namespace and name.
    quotas: HashMap<[&'a str; 3], Option<&'a str>>,
}

impl<'a> ProjectFacts<'a> {
    pub fn new(landscapes: &[&'a Landscape<'a>]) -> Self {
        let files = landscapes.iter().flat_map(|landscape| landscape.files());
        Self::from_files(files.copied())
    }

    /// If a namespace has several names, the shortest is kept: it rejects the fewest Shoots.
    pub fn from_files(files: impl Iterator<Item = &'a ParsedFile<'a>>) -> Self {
        let mut facts = Self::default();
        for object in files.flat_map(list_objects) {
            if let Some((namespace, name)) = read_project(object) {
                let kept = facts.names.entry(namespace).or_insert(name);
                if name.len() < kept.len() {
                    *kept = name;
                }
            }
            if object.is_neighbor && [CREDENTIALS_BINDING, SECRET_BINDING].contains(&object.kind) {
                let quota = object.read_quotas().and_then(|quotas| Some(quotas.first()?.name));
                let kept = facts
                    .quotas
                    .entry([object.kind, object.namespace, object.name])
                    .or_insert(quota);
                // Bindings of one name may belong to different gardens.
                *kept = kept.and(quota);
            }
        }
        facts
    }

    pub fn find(&self, namespace: &str) -> Option<&'a str> {
        self.names.get(namespace).copied()
    }

    /// Returns the name of a Quota that the binding of a Shoot lists.
    pub fn find_quota(&self, shoot: InputObject<'a>) -> Option<&'a str> {
        let references = [ShootReference::SECRET_BINDING, ShootReference::CREDENTIALS_BINDING];
        references.iter().filter(|_| !self.quotas.is_empty()).find_map(|reference| {
            let name = literal(shoot.get(reference.path))?;
            *self.quotas.get(&[reference.kinds.first()?, shoot.namespace, name])?
        })
    }
}

/// Returns a namespace and the name of its project, if an object shows both.
fn read_project(object: InputObject<'_>) -> Option<(&str, &str)> {
    let (namespace, name) = match object.kind {
        PROJECT if object.is_neighbor => {
            (literal(object.get("spec.namespace"))?, literal(object.get("metadata.name"))?)
        }
        "Namespace" => {
            let label = object.get("metadata.labels").field(PROJECT_LABEL);
            (object.name, literal(label)?)
        }
        // A manifest may have been copied from another project, together with its status.
        SHOOT if object.is_neighbor && object.source.is_stored() => {
            (object.namespace, read_project_name(object)?)
        }
        _ => return None,
    };
    (!namespace.is_empty()).then_some((namespace, name))
}

/// Reads the project's name from the technical ID of a Shoot, `shoot--PROJECT--NAME`.
pub fn read_project_name(shoot: InputObject<'_>) -> Option<&str> {
    let id = shoot.get("status.technicalID").string().value;
    let rest = id.strip_circumfix("shoot--", shoot.name)?;
    rest.strip_suffix("--").filter(|name| !name.is_empty())
}
