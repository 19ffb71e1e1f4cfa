//! Finds the name of the project that owns a namespace.

use std::collections::HashMap;

use crate::analysis::landscape::{Landscape, ParsedFile};
use crate::analysis::neighbors::object::{InputObject, PROJECT, SHOOT, list_objects, literal};

const PROJECT_LABEL: &str = "project.gardener.cloud/name";

/// The names of the projects that the input shows, by namespace.
#[derive(Debug, Default)]
pub(crate) struct ProjectNames<'a>(HashMap<&'a str, &'a str>);

impl<'a> ProjectNames<'a> {
    pub(crate) fn new(landscapes: &[&'a Landscape<'a>]) -> Self {
        let files = landscapes.iter().flat_map(|landscape| landscape.files());
        Self::from_files(files.copied())
    }

    /// If a namespace has several names, the shortest is kept: it rejects the fewest Shoots.
    pub(crate) fn from_files(files: impl Iterator<Item = &'a ParsedFile<'a>>) -> Self {
        let mut names = HashMap::new();
        for (namespace, name) in files.flat_map(list_objects).filter_map(read_project) {
            let kept = names.entry(namespace).or_insert(name);
            if name.len() < kept.len() {
                *kept = name;
            }
        }
        Self(names)
    }

    pub(crate) fn find(&self, namespace: &str) -> Option<&'a str> {
        self.0.get(namespace).copied()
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
pub(crate) fn read_project_name(shoot: InputObject<'_>) -> Option<&str> {
    let id = shoot.get("status.technicalID").string().value;
    let rest = id.strip_prefix("shoot--")?.strip_suffix(shoot.name)?;
    rest.strip_suffix("--").filter(|name| !name.is_empty())
}
