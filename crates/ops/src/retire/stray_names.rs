//! Finds the name of an entry in a part of a Shoot that is not read, because of a typo.
//!
//! Once the typo is corrected, the Shoot may use the entry, so its removal is not known to be safe.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::yaml::NodeId;

/// Returns an unknown field, or a repeated key, whose dropped value has the string `name`.
pub(super) fn find_stray_name(shoot: &DecodedObject<'_>, name: &str) -> Option<FieldPath> {
    let unknown = shoot.shape.iter().find(|problem| {
        matches!(problem.kind, ShapeKind::UnknownField { .. })
            && has_string(shoot, problem.node, name)
    });
    if let Some(problem) = unknown {
        return Some(problem.field.clone());
    }
    if shoot.document.problems.is_empty() {
        return None;
    }
    find_overwritten(shoot, shoot.object.node, &Path::ROOT, name)
}

fn has_string(shoot: &DecodedObject<'_>, node: NodeId, name: &str) -> bool {
    let tree = &shoot.document.tree;
    *shoot.cursor().item(node).string() == name
        || tree.items(node).iter().any(|item| has_string(shoot, *item, name))
        || tree.entries(node).any(|entry| has_string(shoot, entry.value, name))
}

fn find_overwritten(
    shoot: &DecodedObject<'_>,
    node: NodeId,
    path: &Path<'_>,
    name: &str,
) -> Option<FieldPath> {
    let tree = &shoot.document.tree;
    for entry in tree.replaced(node) {
        if has_string(shoot, entry.value, name) {
            return Some(path.field(tree.key(entry.key)).into());
        }
    }
    let mut items = tree.items(node).iter().enumerate();
    items
        .find_map(|(index, item)| find_overwritten(shoot, *item, &path.index(index), name))
        .or_else(|| {
            tree.entries(node).find_map(|entry| {
                find_overwritten(shoot, entry.value, &path.field(tree.key(entry.key)), name)
            })
        })
}
