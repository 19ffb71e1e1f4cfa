//! Describes how a profile change alters the next maintenance window of its Shoots.

use cpcap_analysis::forecast::{Component, Harm, NextUpdate, UpdateChange};
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::maintenance::Cluster;

use super::causes::ProfileComparison;
use super::merging::ChangeMerger;
use super::profile_entries::{find_version, version_entry};
use super::risk::PoolRegression;
use super::{
    AffectedPool, ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind,
};

/// A different update of one worker pool, or of a control plane.
pub(super) struct PoolUpdate<'a> {
    change: UpdateChange<'a>,
    affected: AffectedPool<'a>,
    /// Set for an image update.
    machine_type: Option<&'a str>,
}

impl<'a> PoolUpdate<'a> {
    pub(super) fn new(
        change: UpdateChange<'a>,
        cluster: &Cluster<'a>,
        shoot: AffectedPool<'a>,
    ) -> Self {
        let pool = change.component.pool();
        let pool = pool.and_then(|index| cluster.pools.get(index));
        let is_image = matches!(change.component, Component::Image(_));
        Self {
            change,
            affected: AffectedPool { pool: pool.map_or("", |pool| pool.name), ..shoot },
            machine_type: if is_image { pool.map(|pool| pool.machine_type) } else { None },
        }
    }

    /// An update to a missing provider image is listed even if it happens in a later window.
    pub(super) fn from_later_window(located: &PoolRegression<'a>) -> Option<Self> {
        let Harm::NoArtifact(update, missing) = &located.regression.harm else {
            return None;
        };
        let is_next = located.regression.date.is_none()
            && update.component.find_version(&located.cluster) == Some(update.from);
        let change = UpdateChange {
            component: update.component,
            from: update.from,
            old: None,
            new: Some(NextUpdate::ToMissingImage(update.to?, missing.clone())),
            conflict: None,
        };
        (!is_next && !located.is_edited)
            .then(|| Self::new(change, &located.cluster, located.affected))
    }
}

/// Returns a change with the old and the new result, but without causes and pools.
pub(super) fn describe_update<'a>(update: &UpdateChange<'a>) -> Impact<'a> {
    let missing = update.new.as_ref().and_then(NextUpdate::missing);
    let mut change = Impact::new(ImpactDetail::Maintenance(missing.cloned()), Vec::new());
    change.entry = Some(version_entry(update.from));
    change.before = update.old.as_ref().map(describe_result);
    change.after = update.new.as_ref().map(describe_result);
    change
}

fn describe_result(update: &NextUpdate<'_>) -> ChangeValue {
    let target = |version: &str| ChangeValue::Target(version.to_owned());
    update.target().map_or(ChangeValue::Fails, target)
}

/// Adds one change for the pools that have the same old and new result.
pub(super) fn add_update_changes<'a>(
    comparison: ProfileComparison<'_, 'a>,
    updates: &[PoolUpdate<'a>],
    merger: &mut ChangeMerger<'a>,
) {
    let keyed = updates.iter().map(|update| {
        let UpdateChange { old, new, .. } = &update.change;
        let missing = new.as_ref().and_then(NextUpdate::missing);
        let key = (
            (update.change.from, update.change.conflict),
            (old.as_ref().map(NextUpdate::target), new.as_ref().map(NextUpdate::target)),
            missing.map(|missing| missing.why.code()),
            update.machine_type,
        );
        (key, update)
    });
    for (_, group) in group_by_key(keyed) {
        let mut change = explain_update(comparison, group[0]);
        change.pools = group.iter().map(|update| update.affected).collect();
        if change.missing().is_some() {
            change.regions = change.pools.iter().map(|pool| pool.region).collect();
        }
        merger.add(change);
    }
}

fn explain_update<'a>(
    comparison: ProfileComparison<'_, 'a>,
    update: &PoolUpdate<'a>,
) -> Impact<'a> {
    let machine_type = update.machine_type;
    let update = &update.change;
    let (image, from) = update.from;
    let mut change = describe_update(update);
    let targets = update.old.iter().chain(&update.new);
    let versions = std::iter::once(from).chain(targets.filter_map(NextUpdate::target));
    change.causes = if update.conflict.is_some() {
        vec![ImpactCause::KubeletConstraint]
    } else if image.is_empty() {
        comparison.kubernetes_causes(&versions.collect::<Vec<_>>())
    } else if change.before == change.after {
        vec![ImpactCause::ChangedProviderPart]
    } else {
        let versions: Vec<_> = versions.map(|version| (image, version)).collect();
        comparison.maintenance_causes(image, machine_type, &versions)
    };
    if image.is_empty() {
        change.images.extend(update.conflict);
    }
    // A missing machine type breaks maintenance, regardless of the image version.
    if let Some(name) = machine_type
        && comparison.old.has_machine_type(name)
        && !comparison.new.has_machine_type(name)
    {
        change.entry = Some(ImpactEntry::new(ImpactEntryKind::MachineType, name));
        change.machine_types.push(name);
        change.images.push(update.from);
    }
    if let Some(NextUpdate::ToMissingImage(target, _)) = update.new {
        change.new = find_version(comparison.new, &version_entry((image, target)));
    }
    change
}
