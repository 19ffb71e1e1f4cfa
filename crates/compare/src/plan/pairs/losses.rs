//! Reports a loss for the parent if it has the loss too, and otherwise once for all projects that have it.

use std::collections::HashSet;

use cpcap_base::grouping::group_by_key;

use crate::impact::ProfileLoss;

/// Keeps the losses of a child that its `parent` does not have.
pub(super) fn remove_inherited(losses: &mut Vec<ProfileLoss<'_>>, parent: &[ProfileLoss<'_>]) {
    losses.retain_mut(|child| {
        let same = parent.iter().filter(|other| other.loss == child.loss);
        let known: HashSet<&str> = same.flat_map(|other| &other.machine_types).copied().collect();
        child.machine_types.retain(|name| !known.contains(name));
        !child.machine_types.is_empty()
    });
}

/// Unites the equal losses of several projects.
pub(super) fn merge_project_losses(losses: Vec<ProfileLoss<'_>>) -> Vec<ProfileLoss<'_>> {
    let groups = group_by_key(
        losses.into_iter().map(|profile_loss| (profile_loss.loss.clone(), profile_loss)),
    );
    let merged = groups.into_iter().filter_map(|(_, group)| {
        let mut merged = group.into_iter().reduce(|mut merged, other| {
            merged.machine_types.extend(other.machine_types);
            merged.projects.extend(other.projects);
            merged
        })?;
        let mut seen = HashSet::new();
        merged.machine_types.retain(|name| seen.insert(*name));
        Some(merged)
    });
    merged.collect()
}
