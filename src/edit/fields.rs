//! Finds and removes a field or a list item of an object by its path.

use super::remove::{remove_entry, remove_item_at};
use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Edit;
use crate::base::model::path::FieldPath;
use crate::base::yaml::NodeId;

/// Finds the map that holds a field. Declines aliases, whose other uses an edit would change too.
pub(crate) fn find_owner(path: &FieldPath, item: &DecodedObject<'_>) -> Option<NodeId> {
    let tree = &item.document.tree;
    path.parent()?.steps().iter().try_fold(item.object.node, |node, step| {
        step.node(tree, node).filter(|child| tree.target(*child) == *child)
    })
}

/// Removes a field together with the sections that would become empty.
pub(crate) fn remove_field(path: &FieldPath, item: &DecodedObject<'_>) -> Option<Edit> {
    let tree = &item.document.tree;
    let map = find_owner(path, item)?;
    if tree.entries(map).nth(1).is_some() {
        return remove_entry(tree, item.text, map, tree.get(map, path.last_name())?.key);
    }
    // A pool without `kubelet` would inherit the cluster-wide settings.
    let is_pool_kubelet = |section: &FieldPath| {
        section.last_name() == "kubelet" && section.after(["spec", "provider"]).is_some()
    };
    let section =
        path.parent().filter(|section| !section.is_element() && !is_pool_kubelet(section))?;
    remove_field(&section, item)
}

/// Removes the innermost list item on `path`, or the list if it has no other item.
pub(crate) fn remove_enclosing_item(path: &FieldPath, item: &DecodedObject<'_>) -> Option<Edit> {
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
