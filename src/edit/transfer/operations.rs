//! Removes a list item by removing the operation of a JSON patch that adds it.

use super::changes::{Change, Operation, Step, identity_node};
use super::origins::{Origin, SourceDocument};
use crate::analysis::embedded::string_field;
use crate::base::finding::Edit;
use crate::base::yaml::{NodeId, Tree};

/// Lists the edits that remove an operation which adds the item that `change` deletes.
pub(super) fn list_removals(
    change: &Change<'_>,
    documents: &[SourceDocument<'_>],
) -> Vec<(Origin, Edit)> {
    let (Operation::Delete((name, _)), Some((Step::Key(list), _))) =
        (&change.operation, change.ancestors.last())
    else {
        return Vec::new();
    };
    let mut removals = Vec::new();
    for (position, document) in documents.iter().enumerate() {
        let tree = document.tree();
        let Some(root) = tree.root() else { continue };
        for &node in tree
            .items(root)
            .iter()
            .filter(|node| find_addition(tree, **node) == Some((*list, *name)))
        {
            // Kustomize rejects an empty file.
            let edit = if tree.items(root).len() == 1 {
                Some(Edit::new(document.to_file_span(tree.span(root)), "[]"))
            } else {
                document
                    .layout()
                    .item_removal_span(root, node)
                    .map(|span| Edit::deletion(document.to_file_span(span)))
            };
            removals
                .extend(edit.map(|edit| (Origin { document: position, node, score: 1.0 }, edit)));
        }
    }
    removals
}

/// Returns the key of the list that an operation adds to, and the name of the item.
fn find_addition<'t>(tree: &'t Tree<'t>, operation: NodeId) -> Option<(&'t str, &'t str)> {
    if string_field(tree, operation, "op")? != "add" {
        return None;
    }
    let list = string_field(tree, operation, "path")?.rsplit('/').nth(1)?;
    let name = identity_node(tree, tree.get(operation, "value")?.value)?;
    Some((list, tree.key(name)))
}
