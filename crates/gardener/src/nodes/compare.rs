//! Compares two states of a Shoot, pool by pool.

use std::collections::{HashMap, HashSet};

use cpcap_base::model::shoot::UpdateStrategy;
use cpcap_base::pairing::number_repeats;
use cpcap_base::sort::StableSort as _;

use super::causes::{CauseCollector, kubernetes_effect};
use super::change::{
    CauseKind, NodeAction, NodeCause, NodeEffect, NodeTiming, PoolChange, ZoneChange,
};
use super::operations::RequestedOperations;
use super::range::NodeRange;
use super::state::{PoolState, PoolView, ShootState};
use super::triggers::PoolPair;
use crate::apply::field_at;
use crate::provider;

/// What may differ between two states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonScope {
    Everything,
    /// The manifest is unchanged, so only the profile and the versions resolved from it can differ.
    Profile,
}

impl NodeAction {
    fn for_effect(effect: NodeEffect, pool: &PoolState<'_>) -> Self {
        match effect {
            NodeEffect::Update if pool.is_in_place() && pool.may_ignore_strategy => Self::Unknown,
            NodeEffect::Update if pool.is_in_place() => Self::InPlace,
            NodeEffect::Replace | NodeEffect::Update => Self::Roll,
            NodeEffect::Unknown => Self::Unknown,
            NodeEffect::Existence | NodeEffect::RestartKubelet | NodeEffect::Resize => Self::None,
        }
    }

    /// The action for a pool whose image version changes.
    pub fn for_image_update(pool: &PoolState<'_>) -> Self {
        Self::for_effect(NodeEffect::Update, pool)
    }

    /// The action for a pool whose Kubernetes version changes.
    pub fn for_kubernetes_update(before: &str, after: &str, pool: &PoolState<'_>) -> Self {
        Self::for_effect(kubernetes_effect(before, after), pool)
    }
}

/// Returns the affected pools: those of `new` in order, then the deleted ones.
pub fn compare_pools<'a>(
    old: &ShootState<'a>,
    new: &ShootState<'a>,
    scope: ComparisonScope,
) -> Vec<PoolChange> {
    let hibernated = [old.is_hibernated(), new.is_hibernated()];
    let operations = RequestedOperations::new(old, new);
    let is_confined = new.spec("maintenance.confineSpecUpdateRollout").boolean();
    let timing = match *is_confined {
        Some(true) if hibernated[0] == hibernated[1] && !operations.reconciles => {
            NodeTiming::MaintenanceWindow
        }
        _ if scope == ComparisonScope::Profile => NodeTiming::NextApply,
        _ => NodeTiming::Immediate,
    };
    let old_pools = list_pools(old);
    let new_pools = list_pools(new);
    let mut remaining: HashMap<&str, PoolView<'_, 'a>> =
        old_pools.iter().map(|pool| (pool.state.name, *pool)).collect();
    let mut changes = Vec::new();
    for pool in new_pools {
        changes.extend(match (remaining.remove(pool.state.name), hibernated) {
            (None, [_, true]) | (_, [true, true]) => None,
            (None, _) => Some(change_whole_pool(pool, NodeAction::Create, timing)),
            (Some(before), [false, false]) => update_pool(before, pool, scope, timing, &operations),
            (Some(before), _) => Some(toggle_hibernation(before, pool)),
        });
    }
    let deleted = old_pools
        .into_iter()
        .filter(|pool| !hibernated[0] && remaining.contains_key(pool.state.name));
    changes.extend(deleted.map(|pool| change_whole_pool(pool, NodeAction::Delete, timing)));
    changes
}

/// The changes for a new Shoot.
pub fn create_pools(shoot: &ShootState<'_>) -> Vec<PoolChange> {
    change_whole_shoot(shoot, NodeAction::Create)
}

/// The changes for a deleted Shoot.
pub fn delete_pools(shoot: &ShootState<'_>) -> Vec<PoolChange> {
    change_whole_shoot(shoot, NodeAction::Delete)
}

fn change_whole_shoot(shoot: &ShootState<'_>, action: NodeAction) -> Vec<PoolChange> {
    if shoot.is_hibernated() {
        return Vec::new();
    }
    list_pools(shoot)
        .into_iter()
        .map(|pool| {
            let mut change = change_whole_pool(pool, action, NodeTiming::Immediate);
            for cause in &mut change.causes {
                cause.kind = CauseKind::WithShoot;
                cause.field = "metadata.name".to_owned();
                cause.place = shoot.place(field_at(shoot.object, "metadata.name"));
            }
            change
        })
        .collect()
}

/// Like the API server, keeps the first of several pools with the same name.
fn list_pools<'s, 'a>(shoot: &'s ShootState<'a>) -> Vec<PoolView<'s, 'a>> {
    let mut names = HashSet::new();
    let pools = shoot.pools.iter().zip(shoot.workers());
    pools
        .filter(|(state, _)| names.insert(state.name))
        .map(|(state, worker)| PoolView { shoot, state, worker })
        .collect()
}

type ZoneSizes<'s, 'a> = &'s [(&'a str, NodeRange)];

/// A pool can list a zone twice, and then has two machine deployments in it.
fn compare_zones(before: ZoneSizes<'_, '_>, after: ZoneSizes<'_, '_>) -> Vec<ZoneChange> {
    let before = number_repeats(before.iter().copied());
    let after = number_repeats(after.iter().copied());
    let mut sizes: HashMap<_, NodeRange> = after.iter().copied().collect();
    let mut zones: Vec<ZoneChange> = before
        .iter()
        .map(|(zone, size)| ZoneChange {
            name: zone.0.to_owned(),
            before: Some(*size),
            after: sizes.remove(zone),
        })
        .collect();
    zones.extend(after.iter().filter_map(|(zone, _)| {
        Some(ZoneChange { name: zone.0.to_owned(), before: None, after: Some(sizes.remove(zone)?) })
    }));
    zones
}

fn change_without_action(
    pool: PoolView<'_, '_>,
    zones: Vec<ZoneChange>,
    timing: NodeTiming,
) -> PoolChange {
    PoolChange {
        name: pool.state.name.to_owned(),
        place: pool.shoot.place(pool.worker.field("name")),
        action: NodeAction::None,
        restarts_kubelet: false,
        evicts_pods: false,
        is_manual: false,
        nodes: pool.state.size,
        zones,
        surge_shortfall: None,
        causes: Vec::new(),
        timing,
    }
}

fn change_whole_pool(pool: PoolView<'_, '_>, action: NodeAction, timing: NodeTiming) -> PoolChange {
    let (zones, kind) = match action {
        NodeAction::Create => (compare_zones(&[], &pool.state.zones), CauseKind::Added),
        _ => (compare_zones(&pool.state.zones, &[]), CauseKind::Removed),
    };
    let mut change = change_without_action(pool, zones, timing);
    change.action = action;
    change.causes.push(NodeCause {
        effect: NodeEffect::Existence,
        kind,
        field: format!("spec.provider.workers[{}]", pool.state.name),
        place: change.place,
        is_in_profile: false,
        timing,
    });
    change
}

/// A hibernated pool has no nodes, so no other edit matters.
fn toggle_hibernation(old: PoolView<'_, '_>, new: PoolView<'_, '_>) -> PoolChange {
    let mut zones = compare_zones(&old.state.zones, &new.state.zones);
    let hibernates = new.shoot.is_hibernated();
    for zone in &mut zones {
        let size = if hibernates { &mut zone.after } else { &mut zone.before };
        *size = size.map(|_| NodeRange::default());
    }
    let mut change = change_without_action(new, zones, NodeTiming::Immediate);
    change.causes.push(NodeCause {
        effect: NodeEffect::Resize,
        kind: if hibernates { CauseKind::Hibernates } else { CauseKind::Wakes },
        field: "spec.hibernation.enabled".to_owned(),
        place: new.shoot.place(new.shoot.spec("hibernation.enabled")),
        is_in_profile: false,
        timing: NodeTiming::Immediate,
    });
    change
}

/// The key and value of each `NoExecute` taint. A toleration can depend on both.
fn list_evicting_taints<'a>(pool: PoolView<'_, 'a>) -> HashSet<(&'a str, &'a str)> {
    let taints = pool.worker.field("taints").list(|taint| taint).value;
    taints
        .into_iter()
        .filter(|taint| *taint.field("effect").string() == "NoExecute")
        .map(|taint| (*taint.field("key").string(), *taint.field("value").string()))
        .collect()
}

fn update_pool<'a>(
    old: PoolView<'_, 'a>,
    new: PoolView<'_, 'a>,
    scope: ComparisonScope,
    timing: NodeTiming,
    operations: &RequestedOperations<'_>,
) -> Option<PoolChange> {
    let mut collector = CauseCollector {
        pair: PoolPair {
            old,
            new,
            rules: provider::find(*new.shoot.spec("provider.type").string())
                .map(|provider| &provider.nodes),
            minor: new.state.kubernetes_minor().unwrap_or(u64::MAX),
        },
        timing,
        causes: operations.causes_for(new.state),
    };
    collector.compare_versions();
    collector.compare_profiles();
    let mut kept_zone = None;
    if scope == ComparisonScope::Everything {
        collector.compare_triggers();
        collector.compare_sizes();
        kept_zone = collector.compare_subnets();
    }
    let mut causes = collector.causes;
    causes.stable_sort_by_key(|cause| cause.effect);
    let action = NodeAction::for_effect(causes.first()?.effect, new.state);
    let affected = old.state.zones.iter().filter(|(zone, _)| Some(*zone) != kept_zone);
    // Only the zones that have old nodes are rolled.
    let surge_shortfall = (action == NodeAction::Roll).then(|| {
        let mut shortfall = new.state.surge_shortfall()?;
        let rolled = affected.clone().filter(|(_, size)| size.maximum > 0);
        let rolled: HashSet<&str> = rolled.map(|(zone, _)| *zone).collect();
        shortfall.zones.retain(|zone| rolled.contains(zone.as_str()));
        (!shortfall.zones.is_empty()).then_some(shortfall)
    });
    let mut change = PoolChange {
        action,
        surge_shortfall: surge_shortfall.flatten(),
        is_manual: action == NodeAction::InPlace
            && new.state.strategy == UpdateStrategy::ManualInPlace,
        nodes: match action {
            NodeAction::Roll => affected.map(|(_, size)| *size).sum(),
            _ => old.state.size,
        },
        causes,
        ..change_without_action(new, compare_zones(&old.state.zones, &new.state.zones), timing)
    };
    let mut effects = change.causes.iter().map(|cause| cause.effect);
    change.restarts_kubelet =
        !change.updates_nodes() && effects.any(|effect| effect == NodeEffect::RestartKubelet);
    change.evicts_pods = change.restarts_kubelet
        && old.state.size.maximum > 0
        && !list_evicting_taints(new).is_subset(&list_evicting_taints(old));
    let earliest = change.action_causes().map(|cause| cause.timing).min();
    change.timing = earliest.unwrap_or(timing);
    Some(change)
}
