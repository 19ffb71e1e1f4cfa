//! Finds the bulky fields of a stored object that no check reads.

use std::ops::Range;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{NodeId, YamlDocument};
use cpcap_gardener::apply::LAST_APPLIED;

/// The fields that matter only if a manifest is applied to the object, or not at all.
pub(super) const UNUSED_FIELDS: &[&[&str]] = &[
    &["metadata", "annotations", LAST_APPLIED],
    &["metadata", "finalizers"],
    &["metadata", "generation"],
    &["metadata", "managedFields"],
    &["metadata", "resourceVersion"],
    &["status", "advertisedAddresses"],
    &["status", "cloudProfileSpec"],
    &["status", "clusterIdentity"],
    &["status", "conditions"],
    &["status", "constraints"],
    &["status", "gardener"],
    &["status", "lastMaintenance"],
    &["status", "lastOperation", "description"],
    &["status", "lastOperation", "lastUpdateTime"],
    &["status", "lastOperation", "progress"],
    &["status", "observedGeneration"],
    &["status", "uid"],
];
/// Unused too, unless a rotation is in progress.
pub(super) const ROTATION: &[&str] = &["status", "credentials", "rotation"];

fn is_rotating(shoot: Cursor<'_>) -> bool {
    let rotation = ROTATION.iter().copied().fold(shoot, Cursor::field);
    let phases = rotation.map(|_, credential| *credential.field("phase").string());
    phases.iter().any(|phase| !matches!(*phase, "" | "Completed"))
}

/// Returns the ranges of the [`UNUSED_FIELDS`] that can be removed from `text`, in order.
pub(super) fn find_unused_fields(
    document: &YamlDocument<'_>,
    text: &str,
    root: NodeId,
) -> Vec<Range<usize>> {
    let tree = &document.tree;
    // An alias could refer to a removed value.
    if !document.json && text.contains(" &") {
        return Vec::new();
    }
    let find = |path: &[&str]| {
        let (name, parents) = path.split_last()?;
        let map = tree.follow(root, parents)?;
        let entry = tree.get(map, name)?;
        let key = tree.span(entry.key).range();
        let value = tree.span(entry.value).range();
        let rest = text.get(value.end..)?;
        if document.json {
            let next = rest.trim_start().strip_prefix(',');
            return Some(key.start..text.len() - next.map_or(rest, str::trim_start).len());
        }
        // In YAML, only whole lines of a block mapping are removed.
        let before = text[..key.start].trim_end_matches(' ');
        let is_block = before.ends_with('\n') && !tree.raw(map, text).starts_with('{');
        let end = value.end + text.get(value.end - 1..)?.find('\n')?;
        (is_block && value.end >= key.end).then_some(before.len()..end)
    };
    let mut ranges: Vec<_> = UNUSED_FIELDS.iter().filter_map(|path| find(path)).collect();
    if !is_rotating(Cursor::new(tree, text, root)) {
        ranges.extend(find(ROTATION));
    }
    ranges.stable_sort_by_key(|range| range.start);
    ranges
}
