//! Finds the Project that owns a namespace.

use std::collections::BTreeMap;

use crate::analysis::landscape::{Landscape, OtherDocument, OtherKind};
use crate::base::model::cursor::Cursor;
use crate::base::model::object::API_VERSION;
use crate::base::yaml::template;

/// The names of the Projects in the input, by their `spec.namespace`.
#[derive(Debug, Default)]
pub(crate) struct ProjectNames<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> ProjectNames<'a> {
    /// If several Projects claim a namespace, the shortest name is kept: it rejects the fewest Shoots.
    pub(crate) fn new(landscapes: &[&'a Landscape<'a>]) -> Self {
        let mut names = BTreeMap::new();
        let documents = landscapes.iter().flat_map(|landscape| &landscape.others);
        let projects = documents.filter_map(find_projects).flatten();
        for (namespace, name) in projects.filter_map(read_project) {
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

/// Returns the Projects in a document, which may be a ProjectList.
fn find_projects<'a>(other: &OtherDocument<'a>) -> Option<Vec<Cursor<'a>>> {
    let OtherKind::Foreign(object) = &other.what else {
        return None;
    };
    if object.api_version.value != Some(API_VERSION) {
        return None;
    }
    let tree = &other.document.tree;
    let mut steps = object.prefix.steps().iter();
    let node = steps.try_fold(tree.root()?, |node, step| step.node(tree, node))?;
    let root = Cursor::new(tree, other.text, node);
    match object.kind? {
        "Project" => Some(vec![root]),
        "ProjectList" => Some(root.field("items").list(|item| item).value),
        _ => None,
    }
}

/// Returns the namespace and name of a Project, if both are known.
fn read_project(project: Cursor<'_>) -> Option<(&str, &str)> {
    let name = *project.field("metadata").field("name").string();
    let namespace = *project.field("spec").field("namespace").string();
    let is_known = !name.is_empty() && !namespace.is_empty() && template(name).is_none();
    is_known.then_some((namespace, name))
}
