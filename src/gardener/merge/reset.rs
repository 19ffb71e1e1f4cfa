//! Undoes a merge, so that the next child can be merged into the same copy of the parent. Only the
//! entries that the previous child touched are copied again.

use crate::base::model::cloudprofile::{CloudProfile, MachineImage};
use crate::base::source::Span;
use crate::base::yaml::NodeId;

/// Makes `list` equal to `parent`. `reuse` does so for one entry, or returns false to have it copied.
pub(crate) fn reset_list<T: Clone>(
    list: &mut Vec<T>,
    parent: &[T],
    reuse: impl Fn(&mut T, &T) -> bool,
) {
    list.truncate(parent.len());
    for (entry, original) in list.iter_mut().zip(parent) {
        if !reuse(entry, original) {
            *entry = original.clone();
        }
    }
    list.extend_from_slice(&parent[list.len()..]);
}

/// Whether the merged entry that was read from `node`, at `span`, is the parent's `original`.
pub(crate) fn is_inherited(span: Span, node: Option<NodeId>, original: Option<NodeId>) -> bool {
    span.is_elsewhere() && node.is_some() && node == original
}

/// Removes a child from `merged`. The architectures that the merge has defaulted stay, because
/// every merge defaults them alike.
pub(crate) fn reset_to_parent<'t>(merged: &mut CloudProfile<'t>, parent: &CloudProfile<'t>) {
    merged.kubernetes_versions.clone_from(&parent.kubernetes_versions);
    merged.volume_types.clone_from(&parent.volume_types);
    merged.max_nodes_total = parent.max_nodes_total;
    reset_list(&mut merged.machine_types.value, &parent.machine_types, |entry, original| {
        is_inherited(entry.at, entry.node, original.node)
    });
    reset_list(&mut merged.machine_images.value, &parent.machine_images, reset_image);
}

fn reset_image<'t>(image: &mut MachineImage<'t>, parent: &MachineImage<'t>) -> bool {
    if (image.at, image.name.span) != (parent.at, parent.name.span) {
        return false;
    }
    image.update_strategy = parent.update_strategy;
    reset_list(&mut image.versions.value, &parent.versions, |entry, original| {
        let is_same = is_inherited(entry.at(), entry.expirable.node, original.expirable.node);
        entry.expirable.clone_from(&original.expirable);
        is_same
    });
    true
}
