//! Fields that a duplicate key overwrites. kubectl sends only the last value; the overwritten
//! fields should not also be reported as missing.

use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::yaml::{NodeId, NodeValue, ProblemKind, Tree, YamlDocument};

/// The fields that appear only in an overwritten value.
#[must_use]
pub fn overwritten_fields(document: &YamlDocument<'_>, object: NodeId) -> Vec<FieldPath> {
    let mut fields = Vec::new();
    if document
        .problems
        .iter()
        .any(|problem| matches!(problem.kind, ProblemKind::DuplicateKey { .. }))
    {
        find_overwritten_fields(&document.tree, object, &Path::ROOT, &mut fields);
    }
    fields
}

/// Aliases are skipped because their value is checked at the anchor.
fn is_alias(tree: &Tree<'_>, node: NodeId) -> bool {
    tree.target(node) != node
}

fn find_overwritten_fields(
    tree: &Tree<'_>,
    node: NodeId,
    path: &Path<'_>,
    fields: &mut Vec<FieldPath>,
) {
    if is_alias(tree, node) {
        return;
    }
    for (index, item) in tree.items(node).iter().enumerate() {
        find_overwritten_fields(tree, *item, &path.index(index), fields);
    }
    for overwritten in tree.replaced(node) {
        if let Some(kept) = tree.get(node, tree.key(overwritten.key)) {
            collect_missing_fields(
                tree,
                overwritten.value,
                kept.value,
                &path.field(tree.key(overwritten.key)),
                fields,
            );
        }
    }
    for entry in tree.entries(node) {
        find_overwritten_fields(tree, entry.value, &path.field(tree.key(entry.key)), fields);
    }
}

/// Collects the fields that an overwritten value has and its replacement lacks.
fn collect_missing_fields(
    tree: &Tree<'_>,
    overwritten: NodeId,
    kept: NodeId,
    path: &Path<'_>,
    fields: &mut Vec<FieldPath>,
) {
    let is_empty = tree.value(kept) == NodeValue::Null
        || tree.value(kept) == NodeValue::Sequence && tree.items(kept).is_empty();
    match tree.value(overwritten) {
        NodeValue::Mapping if !is_alias(tree, overwritten) => {
            for entry in tree.entries(overwritten) {
                let path = path.field(tree.key(entry.key));
                match tree.get(kept, tree.key(entry.key)) {
                    Some(kept) => {
                        collect_missing_fields(tree, entry.value, kept.value, &path, fields);
                    }
                    None => fields.push(path.into()),
                }
            }
        }
        NodeValue::Null => {}
        _ if is_empty => fields.push(path.into()),
        _ => {}
    }
}
