//! Finds the entries that may have lost a field to a stray dash or a wrong indentation.
//!
//! The error is reported where the field ends up. The entry that lost it is valid, but means
//! something else: without `capabilities`, a machine type supports everything.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema;
use cpcap_base::yaml::{NodeId, Tree};

/// The fields of `spec` that hold entries.
const SECTIONS: [&str; 7] = [
    "kubernetes",
    "machineCapabilities",
    "machineImages",
    "machineTypes",
    "providerConfig",
    "regions",
    "volumeTypes",
];

fn list_keys<'t>(tree: &'t Tree<'t>, node: NodeId) -> Vec<&'t str> {
    tree.entries(node).map(|entry| tree.key(entry.key)).collect()
}

/// If `path` leads through an entry without a name, returns its fields within the adjacent entries
/// that it may be a part of.
pub fn list_split_fields(object: Cursor<'_>, path: &FieldPath) -> Vec<FieldPath> {
    let tree = object.tree();
    let mut fields = Vec::new();
    for (depth, step) in path.steps().iter().enumerate() {
        let Some(position) = step.position() else { continue };
        let list = FieldPath::of(&path.steps()[..depth]);
        let Some(node) = object.node().and_then(|root| list.find_node(tree, root)) else { break };
        let items = tree.items(node);
        let Some(keys) = items.get(position).map(|item| list_keys(tree, *item)) else { break };
        let name = if list.last_name() == "versions" { "version" } else { "name" };
        if keys.contains(&name) {
            continue;
        }
        for adjacent in position.checked_sub(1).into_iter().chain([position + 1]) {
            let adjacent_keys =
                items.get(adjacent).map(|item| list_keys(tree, *item)).unwrap_or_default();
            if adjacent_keys.contains(&name) && !keys.iter().any(|key| adjacent_keys.contains(key))
            {
                fields.extend(keys.iter().map(|key| list.clone().index(adjacent).field(key)));
            }
        }
    }
    fields
}

/// If `path` is an unknown field, returns where it, or a section within it, may belong instead.
pub fn list_displaced_fields(
    object: Cursor<'_>,
    kind: ObjectKind,
    path: &FieldPath,
) -> Vec<FieldPath> {
    let tree = object.tree();
    let find = |path: &FieldPath| path.find_node(tree, object.node()?);
    let has_field = |owner: &FieldPath, name: &str| {
        let names: Vec<&str> = owner.steps().iter().filter_map(PathStep::name).collect();
        let owner = schema::root(kind.as_str()).and_then(|root| root.at(&names));
        owner.map(|owner| owner.field(name).is_some())
    };
    let name = path.last_name();
    let Some(owner) = path.parent().filter(|owner| has_field(owner, name) == Some(false)) else {
        return Vec::new();
    };
    let mut fields = Vec::new();
    let siblings = find(&owner).map(|node| list_keys(tree, node)).unwrap_or_default();
    if let Some(previous) = siblings.iter().take_while(|key| **key != name).last() {
        // With too little indentation, a field leaves one of the maps that end just above it.
        let mut above = owner.clone().field(previous);
        while let Some(node) = find(&above) {
            let keys = list_keys(tree, node);
            if let Some(last) = tree.items(node).len().checked_sub(1) {
                above = above.index(last);
                continue;
            }
            if has_field(&above, name) == Some(true) && !keys.contains(&name) {
                fields.push(above.clone().field(name));
            }
            let Some(last) = keys.last() else { break };
            above = above.field(last);
        }
    }
    // It also takes along whatever follows it.
    let spec = object.field("spec");
    let absent = SECTIONS.into_iter().filter(|section| !spec.field(section).is_set());
    let is_inside = |section: &&str| {
        *section == name || find(path).is_some_and(|node| has_key(tree, node, section))
    };
    fields.extend(absent.filter(is_inside).map(|section| FieldPath::from("spec").field(section)));
    fields
}

/// Looks only at the map itself, or at the maps of a list.
fn has_key(tree: &Tree<'_>, node: NodeId, key: &str) -> bool {
    let mut maps = tree.items(node).iter().copied().chain([node]);
    maps.any(|map| tree.get(map, key).is_some())
}
