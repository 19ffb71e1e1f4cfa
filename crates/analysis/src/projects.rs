//! Finds the project of a Shoot, and the people to notify about it.

use std::collections::HashMap;

use cpcap_base::model::object::GROUP;
use cpcap_base::yaml::{NodeId, Tree};

use crate::embedded::string_field;
use crate::landscape::{DecodedObject, ParsedFile};

const CREATED_BY: &str = "gardener.cloud/created-by";
const NAMESPACE_PREFIX: &str = "garden-";

/// Who is responsible for a Shoot.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ownership {
    /// The name of the Project. If that is not in the input, it is derived from the namespace.
    pub project: String,
    /// The Project's `spec.owner`.
    pub owner: Option<String>,
    /// The Shoot's `gardener.cloud/created-by` annotation.
    pub created_by: Option<String>,
}

/// The Projects in the input, by namespace.
#[derive(Clone, Debug, Default)]
pub struct Projects(HashMap<String, Ownership>);

impl Projects {
    /// Of several Projects with the same namespace, the first one counts.
    pub fn new<'f>(files: impl IntoIterator<Item = &'f ParsedFile<'f>>) -> Self {
        let mut projects = Self::default();
        for document in files.into_iter().flat_map(|file| &file.documents) {
            let tree = &document.tree;
            let Some(root) = tree.root() else { continue };
            match tree.get(root, "items") {
                Some(items) => {
                    for item in tree.items(items.value) {
                        projects.add(tree, *item, root);
                    }
                }
                None => projects.add(tree, root, root),
            }
        }
        projects
    }

    /// The items of a `ProjectList` may omit their type, so it is also looked up in `root`.
    fn add(&mut self, tree: &Tree<'_>, node: NodeId, root: NodeId) {
        let type_field = |name| string_field(tree, node, name).or(string_field(tree, root, name));
        let is_project = matches!(type_field("kind"), Some("Project" | "ProjectList"))
            && type_field("apiVersion").is_some_and(|version| version.starts_with(GROUP));
        if !is_project {
            return;
        }
        let Some(name) = string_at(tree, node, &["metadata", "name"]) else {
            return;
        };
        let namespace = string_at(tree, node, &["spec", "namespace"])
            .unwrap_or_else(|| format!("{NAMESPACE_PREFIX}{name}"));
        self.0.entry(namespace).or_insert_with(|| Ownership {
            project: name,
            owner: string_at(tree, node, &["spec", "owner", "name"]),
            created_by: None,
        });
    }

    pub fn ownership(&self, shoot: &DecodedObject<'_>) -> Ownership {
        let namespace = *shoot.object.meta.namespace;
        let project = self.0.get(namespace).cloned().unwrap_or_else(|| Ownership {
            project: namespace.trim_prefix(NAMESPACE_PREFIX).to_owned(),
            ..Ownership::default()
        });
        let annotation = ["metadata", "annotations", CREATED_BY];
        Ownership {
            created_by: string_at(&shoot.document.tree, shoot.object.node, &annotation),
            ..project
        }
    }
}

/// Returns the non-empty string at a path of keys.
fn string_at(tree: &Tree<'_>, node: NodeId, path: &[&str]) -> Option<String> {
    let (last, parents) = path.split_last()?;
    let map = tree.follow(node, parents)?;
    let text = string_field(tree, map, last)?;
    (!text.is_empty()).then(|| text.to_owned())
}
