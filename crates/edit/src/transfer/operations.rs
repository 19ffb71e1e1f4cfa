//! Finds the operations of JSON patches that add a list item, or that depend on its position.

use cpcap_analysis::embedded::string_field;
use cpcap_base::finding::Edit;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::FileId;
use cpcap_base::yaml::{NodeId, Tree};

use super::changes::{Change, Operation, Step, identify_items, identity_node};
use super::documents::SourceDocument;
use super::origins::Origin;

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
                Some(Edit::new(tree.span(root), "[]"))
            } else {
                document.layout().item_removal_span(root, node).map(Edit::deletion)
            };
            removals.extend(edit.map(|edit| (Origin { document: position, node }, edit)));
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

/// Returns the position of a `path` with the index of a list item that `change` moves.
pub(super) fn find_shifted(
    change: &Change<'_>,
    documents: &[SourceDocument<'_>],
) -> Option<(FileId, u32)> {
    let (_, list) = change.ancestors.last()?;
    let first_moved = match change.operation {
        Operation::Insert { index, .. } => index,
        Operation::Delete(deleted) => {
            identify_items(change.current, *list).iter().find(|(name, _)| *name == deleted)?.1
        }
        _ => return None,
    };
    let first = change.current.span(*change.current.items(*list).first()?);
    let steps = FieldPath::at(change.current, first.start);
    let pointer =
        FieldPath::of(steps.steps().get(..change.ancestors.len() - 1)?).to_pointer() + "/";
    for document in documents {
        let tree = document.tree();
        for operation in tree.root().map_or(&[][..], |root| tree.items(root)) {
            let Some(path) = tree.get(*operation, "path") else { continue };
            let rest = tree.key(path.value).strip_prefix(&pointer);
            let index = rest.and_then(|rest| rest.split('/').next()?.parse::<usize>().ok());
            if index.is_some_and(|index| index >= first_moved) {
                return Some((document.file, document.to_file_span(tree.span(path.value)).start));
            }
        }
    }
    None
}
