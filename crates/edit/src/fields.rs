//! Finds and removes a field or a list item of an object by its path.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Edit;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeId;
use serde_json::json;

use super::insert::replace_field;
use super::remove::{remove_entry, remove_item_at};

/// Finds the map that holds a field. Declines aliases, whose other uses an edit would change too.
pub fn find_owner(path: &FieldPath, item: &DecodedObject<'_>) -> Option<NodeId> {
    let tree = &item.document.tree;
    path.parent()?.steps().iter().try_fold(item.object.node, |node, step| {
        step.node(tree, node).filter(|child| tree.target(*child) == *child)
    })
}

/// Removes a field together with the sections that would become empty.
pub fn remove_field(path: &FieldPath, item: &DecodedObject<'_>) -> Option<Edit> {
    let tree = &item.document.tree;
    let map = find_owner(path, item)?;
    if tree.entries(map).nth(1).is_some() {
        return remove_entry(tree, item.text, map, tree.get(map, path.last_name())?.key);
    }
    let section =
        path.parent().filter(|section| !section.is_element() && !is_pool_kubelet(section))?;
    remove_field(&section, item)
}

/// A pool without `kubelet` would inherit the cluster-wide settings.
fn is_pool_kubelet(section: &FieldPath) -> bool {
    section.last_name() == "kubelet" && section.after(["spec", "provider"]).is_some()
}

/// Removes one of several fields or list items that are all `removed`. If they leave nothing of a
/// section, each of them gets the edit that removes it.
pub fn remove_among(
    path: &FieldPath,
    removed: &[&FieldPath],
    item: &DecodedObject<'_>,
) -> Option<Edit> {
    let tree = &item.document.tree;
    match path
        .parent()
        .filter(|section| !section.is_element() && is_emptied(section, removed, item))
    {
        Some(section) if is_pool_kubelet(&section) => {
            let entry = (section.last_name(), json!({}));
            replace_field(tree, item.text, find_owner(&section, item)?, section.last_name(), entry)
        }
        Some(section) => remove_among(&section, removed, item),
        None if path.is_element() => remove_enclosing_item(path, item),
        None => remove_field(path, item),
    }
}

fn is_emptied(path: &FieldPath, removed: &[&FieldPath], item: &DecodedObject<'_>) -> bool {
    if removed.contains(&path) {
        return true;
    }
    let tree = &item.document.tree;
    let has_removed = removed.iter().any(|field| field.below(path).is_some());
    let Some(node) = path.find_node(tree, item.object.node).filter(|_| has_removed) else {
        return false;
    };
    let fields = tree.entries(node).map(|entry| path.clone().field(tree.key(entry.key)));
    let items = (0..tree.items(node).len()).map(|index| path.clone().index(index));
    fields.chain(items).all(|child| is_emptied(&child, removed, item))
}

/// Removes the innermost list item on `path`, or the list if it has no other item.
pub fn remove_enclosing_item(path: &FieldPath, item: &DecodedObject<'_>) -> Option<Edit> {
    let Some(index) = path.steps().last()?.position() else {
        return remove_enclosing_item(&path.parent()?, item);
    };
    let tree = &item.document.tree;
    let items = tree.items(find_owner(path, item)?);
    if items.len() == 1 {
        return remove_field(&path.parent()?, item);
    }
    remove_item_at(item, items, index)
}
