//! Finds the name of the project that owns a namespace, and the Quotas of its bindings.

use std::collections::HashMap;

use cpcap_base::model::object::is_of_group;
use cpcap_gardener::shoot::validation::BindingQuota;

use crate::landscape::{Landscape, ParsedFile};
use crate::neighbors::bindings::BoundObject;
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
    /// The Quotas of each binding, by kind, namespace and name.
    quotas: HashMap<[&'a str; 3], Vec<BoundObject<'a>>>,
    /// The `clusterLifetimeDays` of each Quota, by namespace and name.
    lifetimes: HashMap<[&'a str; 2], Option<i64>>,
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
                let quotas = object.read_quotas().unwrap_or_default();
                let key = [object.kind, object.namespace, object.name];
                // Bindings of one name may belong to different gardens.
                facts
                    .quotas
                    .entry(key)
                    .and_modify(|kept| kept.retain(|quota| quotas.contains(quota)))
                    .or_insert(quotas);
            }
            if object.kind == "Quota" && is_of_group(*object.get("apiVersion").string()) {
                let days = *object.get("spec.clusterLifetimeDays").integer();
                // Of several definitions, the most generous rejects the fewest Shoots.
                let kept = facts.lifetimes.entry([object.namespace, object.name]).or_insert(days);
                *kept = kept.zip(days).map(|(kept, days)| kept.max(days));
            }
        }
        facts
    }

    pub fn find(&self, namespace: &str) -> Option<&'a str> {
        self.names.get(namespace).copied()
    }

    /// Returns the Quota of a Shoot's binding that allows the shortest lifetime, or else the first.
    pub fn find_quota(&self, shoot: InputObject<'a>) -> Option<BindingQuota<'a>> {
        let references = [ShootReference::SECRET_BINDING, ShootReference::CREDENTIALS_BINDING];
        let quotas =
            references.iter().filter(|_| !self.quotas.is_empty()).find_map(|reference| {
                let name = literal(shoot.get(reference.path))?;
                self.quotas.get(&[reference.kinds.first()?, shoot.namespace, name])
            })?;
        let quotas = quotas.iter().map(|quota| BindingQuota {
            name: quota.name,
            lifetime_days: self.lifetimes.get(&[quota.namespace, quota.name]).copied().flatten(),
        });
        quotas.min_by_key(|quota| quota.lifetime_days.unwrap_or(i64::MAX))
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
