//! The fields that strict decoding rejects. They are tracked to avoid reporting follow-up errors.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use cpcap_base::model::path::{FieldPath, Path, PathStep};
use cpcap_base::model::shape::ShapeProblem;
use cpcap_gardener::merge::{DroppedVersions, version_list};

/// A set of field paths, relative to the object's root.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RejectedFields(BTreeSet<FieldPath>);

impl RejectedFields {
    /// The empty set.
    pub(crate) const NOTHING: Self = Self(BTreeSet::new());

    pub(super) fn from_problems<'p>(problems: impl IntoIterator<Item = &'p ShapeProblem>) -> Self {
        let paths = problems.into_iter().map(|problem| problem.field.clone());
        Self(paths.collect())
    }

    /// The paths, in order.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &FieldPath> {
        self.0.iter()
    }

    /// Whether the set is empty.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns a copy with additional paths.
    #[must_use]
    pub fn and(&self, paths: impl Iterator<Item = FieldPath>) -> Self {
        Self(self.0.iter().cloned().chain(paths).collect())
    }

    /// Whether exactly this field is rejected. If so, it is present but unreadable.
    #[must_use]
    pub fn has(&self, path: &Path<'_>) -> bool {
        !self.0.is_empty() && self.0.contains(&FieldPath::from(path))
    }

    /// Whether this field or a descendant is rejected.
    #[must_use]
    pub fn touches(&self, path: &Path<'_>) -> bool {
        !self.0.is_empty() && self.has_below(FieldPath::from(path).steps())
    }

    /// Whether the field at `steps` or a descendant is rejected.
    pub(crate) fn has_below(&self, steps: &[PathStep]) -> bool {
        let from_here = (Bound::Included(steps), Bound::Unbounded);
        let mut from_here = self.0.range::<[PathStep], _>(from_here);
        from_here.next().is_some_and(|next| next.steps().starts_with(steps))
    }

    /// Whether the field at `steps` or an ancestor is rejected.
    #[must_use]
    pub fn covers(&self, steps: &[PathStep]) -> bool {
        !self.0.is_empty() && (1..=steps.len()).any(|count| self.0.contains(&steps[..count]))
    }

    /// Adjusts list indices for the versions that the API server drops on create.
    #[must_use]
    pub fn without(&self, dropped: &DroppedVersions) -> Self {
        let mut removed: BTreeMap<FieldPath, Vec<usize>> = BTreeMap::new();
        for (image, index) in dropped.positions() {
            removed.entry(version_list(image)).or_default().push(index);
        }
        let moved = self.0.iter().filter_map(|path| reindex_path(path, &removed));
        Self(moved.collect())
    }
}

/// Reindexes a path, given the sorted indices removed from each list. `None` if its entry was
/// removed.
fn reindex_path(path: &FieldPath, removed: &BTreeMap<FieldPath, Vec<usize>>) -> Option<FieldPath> {
    let in_list = removed
        .iter()
        .find_map(|(list, removed)| Some((list, removed, path.below(list)?.split_first()?)));
    let Some((list, removed, (PathStep::Index(index), rest))) = in_list else {
        return Some(path.clone());
    };
    let before = removed.partition_point(|position| position < index);
    let is_kept = removed.get(before) != Some(index);
    is_kept.then(|| list.clone().index(index - before).join(&FieldPath::of(rest)))
}

#[cfg(test)]
mod tests {
    use crate::landscape::printed_paths::parse_printed_path;

    use super::*;

    fn rejected(fields: &[&str]) -> RejectedFields {
        RejectedFields(fields.iter().map(|field| parse_printed_path(field)).collect())
    }

    #[test]
    fn paths_touch_and_cover() {
        let paths = rejected(&["spec.a[1].b", "spec.c"]);
        let spec = Path::new("spec");
        let list = spec.field("a");
        assert!(
            paths.touches(&list.index(1))
                && !paths.touches(&list.index(10))
                && !paths.touches(&list.index(1).field("b").field("c"))
        );
        assert!(paths.has(&spec.field("c")) && !paths.has(&list));
        assert!(
            paths.covers(parse_printed_path("spec.a[1].b[0].c").steps())
                && paths.covers(parse_printed_path("spec.c").steps())
                && !paths.covers(parse_printed_path("spec.cd").steps())
                && !paths.covers(parse_printed_path("spec.a[1]").steps())
        );
    }

    #[test]
    fn paths_are_reindexed_after_dropped_versions() {
        let paths = rejected(&[
            "spec.kubernetes.versions[0].version",
            "spec.kubernetes.versions[2].version",
            "spec.machineImages[1].versions",
            "spec.machineImages[1].versions[4].cri[0].name",
            "spec.machineImages[2].versions[4]",
            "spec.regions[3].name",
        ]);
        let dropped = DroppedVersions {
            kubernetes: vec![0, 1],
            versions: vec![(1, 1), (1, 3), (1, 5)],
            images: Vec::new(),
        };
        let moved = rejected(&[
            "spec.kubernetes.versions[0].version",
            "spec.machineImages[1].versions",
            "spec.machineImages[1].versions[2].cri[0].name",
            "spec.machineImages[2].versions[4]",
            "spec.regions[3].name",
        ]);
        assert_eq!(paths.without(&dropped), moved);
    }
}
