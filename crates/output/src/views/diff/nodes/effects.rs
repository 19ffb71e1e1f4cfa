//! Describes what happens to the nodes of a pool, and when.

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cron::Recurrence;
use cpcap_base::revisions::Revisions;
use cpcap_compare::plan::{
    DeletionOutcome, NodeTotals, PlannedPool, RemovedPoolName, ShootEvent, ShootPlan,
};
use cpcap_gardener::nodes::{DeletionObstacle, NodeAction, NodeRange, NodeTiming, PoolChange};

use crate::views::diff::EntryMarker;
use crate::views::diff::siblings::collect_distinct;

const MAX_NAMED_SHOOTS: usize = 3;

/// The clauses for the headline, such as `hibernates garden-shop/web`, most important first.
pub(crate) fn describe_totals(totals: &NodeTotals) -> Vec<String> {
    let mut clauses = describe_hibernations(totals);
    clauses.extend(describe_removed_pools(&totals.removed_pools));
    if !totals.tainted.is_empty() {
        let shoots = list_shoot_names(&Vec::from_iter(totals.tainted.iter().cloned()));
        clauses.push(format!("adds a taint that can evict pods in {shoots}"));
    }
    clauses
}

/// The clauses that count drained nodes, such as `replaces 3–9 nodes`.
pub(crate) fn describe_node_counts(totals: &NodeTotals) -> Vec<String> {
    let removes = match totals.removed.minimum {
        0 => "may remove",
        _ => "removes",
    };
    let condition =
        if totals.follows_maintenance() { " unless maintenance already has" } else { "" };
    let counts = [
        ("replaces", totals.replaced, condition.to_owned()),
        ("updates", totals.updated_in_place, format!(" in place{condition}")),
        (removes, totals.removed, String::new()),
    ];
    let counts = counts
        .into_iter()
        .filter(|(_, nodes, _)| nodes.maximum > 0)
        .map(|(verb, nodes, suffix)| format!("{verb} {}{suffix}", nodes.describe()));
    let mut clauses: Vec<_> = counts.collect();
    if totals.unknown_pools > 0 {
        let pools = pluralize(totals.unknown_pools, "pool");
        clauses.push(format!("may replace the nodes of {pools}"));
    }
    clauses
}

fn describe_hibernations(totals: &NodeTotals) -> Vec<String> {
    let mut clauses = Vec::new();
    if !totals.hibernated.is_empty() {
        clauses.push(format!("hibernates {}", list_shoot_names(&totals.hibernated)));
    }
    if let [first, others @ ..] = totals.scheduled.as_slice() {
        let scheduled = || totals.scheduled.iter();
        let names: Vec<_> = scheduled().map(|item| item.shoot.clone()).collect();
        let is_uniform = others.iter().all(|item| item.recurrence == first.recurrence);
        let recurrence = if is_uniform { first.recurrence } else { Recurrence::Other };
        let wake = if scheduled().any(|item| item.wakes) { "" } else { " with no wake-up" };
        let shoots = list_shoot_names(&names);
        let recurrence = describe_recurrence(recurrence);
        clauses.push(format!("hibernates {shoots} {recurrence}{wake}"));
    }
    clauses
}

pub(super) fn describe_recurrence(recurrence: Recurrence) -> &'static str {
    match recurrence {
        Recurrence::Nightly => "every night",
        Recurrence::Daily => "every day",
        Recurrence::Weekdays => "every weekday",
        Recurrence::Weekly => "every week",
        Recurrence::Other => "on a schedule",
    }
}

/// The names of a few Shoots, or else their number. Namesakes in several landscapes are counted.
pub(crate) fn list_shoot_names(names: &[String]) -> String {
    let count = pluralize(names.len(), "Shoot");
    match collect_distinct(names.iter()).as_slice() {
        distinct if distinct.is_empty() || distinct.len() > MAX_NAMED_SHOOTS => count,
        [name] if names.len() > 1 => format!("{count} named {name}"),
        distinct if distinct.len() < names.len() => count,
        distinct => join_with_and(distinct),
    }
}

/// `removes pool batch of garden-shop/web`, and the same for the pools that are scaled to zero.
pub(super) fn describe_removed_pools(pools: &[RemovedPoolName]) -> Vec<String> {
    let clauses = [(false, "removes", ""), (true, "scales", " to zero")].into_iter().filter_map(
        |(is_scaled, verb, suffix)| {
            let selected = || pools.iter().filter(|pool| pool.is_scaled_to_zero == is_scaled);
            let first = selected().next()?;
            let names = if selected().all(|pool| pool.pool == first.pool) {
                format!("pool {}", first.pool)
            } else {
                pluralize(selected().count(), "pool")
            };
            let mut shoots: Vec<_> = selected().map(|pool| pool.shoot.clone()).collect();
            shoots.dedup();
            Some(format!("{verb} {names} of {}{suffix}", list_shoot_names(&shoots)))
        },
    );
    clauses.collect()
}

/// Says which zones of the replaced `pools` have no surge node, and how to give them one.
pub(super) fn describe_shortfall(pools: &[PlannedPool<'_>]) -> Option<String> {
    let shortfalls = || pools.iter().filter_map(|pool| pool.change.surge_shortfall.as_ref());
    let first = shortfalls().next()?;
    let surge = shortfalls().map(|shortfall| shortfall.sufficient_surge).max()?;
    let zones = if shortfalls().all(|shortfall| shortfall.zones == first.zones) {
        let noun = if first.zones.len() == 1 { "zone" } else { "zones" };
        format!("{noun} {}", join_with_and(&first.zones))
    } else {
        "some zones".to_owned()
    };
    let owner = match pools.len() {
        1 => String::new(),
        _ => format!(" of {}", pluralize(shortfalls().count(), "pool")),
    };
    Some(format!(
        "in {zones}{owner}, a node stops before its replacement exists; set `maxSurge: {surge}` to avoid that"
    ))
}

/// `owner` is `its` or `their`.
pub(super) fn describe_timing(shoot: &ShootPlan<'_>, timing: NodeTiming, owner: &str) -> String {
    match shoot.event {
        ShootEvent::Deleted(DeletionOutcome::Rejected(DeletionObstacle::Migration)) => {
            return "once the control plane has migrated".to_owned();
        }
        ShootEvent::Deleted(DeletionOutcome::Rejected(_) | DeletionOutcome::Unconfirmed) => {
            return "once the annotation `confirmation.gardener.cloud/deletion` allows it"
                .to_owned();
        }
        _ => {}
    }
    match timing {
        NodeTiming::Immediate => "immediately".to_owned(),
        NodeTiming::NextApply => format!("at {owner} next apply"),
        NodeTiming::NextReconciliation => format!("at {owner} next reconciliation"),
        NodeTiming::MaintenanceWindow => format!("in {owner} next maintenance window"),
    }
}

pub(super) fn shoot_heading(shoot: &ShootPlan<'_>, timing: NodeTiming) -> String {
    let timing = describe_timing(shoot, timing, "its");
    format!("Shoot {} ({timing})", shoot.item.object.qualified())
}

/// The marker and the predicate for an action on `nodes`.
pub(super) fn describe_action(change: &PoolChange, nodes: NodeRange) -> (EntryMarker, String) {
    let marker = match change.action {
        NodeAction::Create => EntryMarker::Added,
        NodeAction::Delete => EntryMarker::Removed,
        NodeAction::Roll | NodeAction::InPlace => EntryMarker::Rollout,
        NodeAction::Unknown => EntryMarker::Unknown,
        NodeAction::None => EntryMarker::Changed,
    };
    let count = nodes.describe();
    let predicate = match change.action {
        NodeAction::Create => format!("creates {count}"),
        NodeAction::Delete if nodes.maximum > 1 => format!("removes {count}, all drained together"),
        NodeAction::Delete => format!("removes {count}"),
        NodeAction::Roll => format!("replaces {count}"),
        NodeAction::InPlace if change.is_manual => {
            format!("drains and updates {count} in place, each once you label it")
        }
        NodeAction::InPlace => format!("drains and updates {count} in place"),
        NodeAction::Unknown => format!("may replace {count}"),
        NodeAction::None if change.evicts_pods => {
            format!(
                "restarts kubelet, and adds a `NoExecute` taint to {count}, which evicts pods that do not tolerate it"
            )
        }
        NodeAction::None => "restarts kubelet".to_owned(),
    };
    (marker, predicate)
}

pub(super) fn describe_resize(change: &PoolChange) -> (EntryMarker, String) {
    let Revisions { old: before, new: after } = change.sizes();
    let removed = change.removed_nodes();
    if removed.maximum == 0 {
        let added: u64 = change
            .zones
            .iter()
            .map(|zone| {
                let minimum = zone.after.unwrap_or_default().minimum;
                minimum.saturating_sub(zone.before.unwrap_or_default().maximum)
            })
            .fold(0, u64::saturating_add);
        let text = match added {
            0 if before == after => format!("spreads {} over more zones", after.describe()),
            0 => format!("changes its size ({before} → {after})"),
            _ => {
                let added = NodeRange::exactly(added).describe();
                format!("adds at least {added} ({before} → {after})")
            }
        };
        return if added > 0 || after.minimum > before.minimum {
            (EntryMarker::Added, text)
        } else {
            (EntryMarker::Changed, text)
        };
    }
    let amount = match removed.minimum {
        _ if after.maximum == 0 => {
            return (EntryMarker::Removed, format!("removes {}", before.describe()));
        }
        0 => format!("may remove {}", removed.describe()),
        least => format!("removes at least {}", NodeRange::exactly(least).describe()),
    };
    let shrinking = change.zones.iter().filter(|zone| zone.removed_nodes().maximum > 0);
    let zones_by_size = group_by_key(shrinking.map(|zone| {
        let before = zone.before.unwrap_or_default();
        let after = zone.after.unwrap_or_default();
        (format!("from {before} to {after}"), zone.name.as_str())
    }));
    let clauses: Vec<String> = zones_by_size
        .iter()
        .map(|(sizes, names)| match names[..] {
            [""] => format!("it shrinks {sizes}"),
            [name] => format!("zone {name} shrinks {sizes}"),
            _ => format!("zones {} each shrink {sizes}", join_with_and(names)),
        })
        .collect();
    (EntryMarker::Removed, format!("{amount} ({})", clauses.join("; ")))
}
