//! Describes what happens to the nodes of a pool, and when.

use crate::analysis::messages::{join_with_and, pluralize};
use crate::gardener::nodes::{NodeAction, NodeRange, NodeTiming, PoolChange};
use crate::ops::diff::{NodeTotals, ShootEvent, ShootPlan};
use crate::output::views::diff::EntryMarker;

/// The clauses for the headline, such as `replaces 3–9 nodes`.
pub(in crate::output::views::diff) fn describe_totals(totals: NodeTotals) -> Vec<String> {
    let removes = match totals.removed.minimum {
        0 => "may remove",
        _ => "removes",
    };
    let clauses = [
        ("replaces", totals.replaced, ""),
        ("updates", totals.updated_in_place, " in place"),
        (removes, totals.removed, ""),
    ];
    let mut clauses: Vec<String> = clauses
        .into_iter()
        .filter(|(_, nodes, _)| nodes.maximum > 0)
        .map(|(verb, nodes, suffix)| format!("{verb} {}{suffix}", nodes.describe()))
        .collect();
    if totals.unknown_pools > 0 {
        let pools = pluralize(totals.unknown_pools, "pool");
        clauses.push(format!("may replace the nodes of {pools}"));
    }
    clauses
}

/// `owner` is `its` or `their`.
pub(super) fn describe_timing(shoot: &ShootPlan<'_>, timing: NodeTiming, owner: &str) -> String {
    if let ShootEvent::Deleted { is_confirmed } = shoot.event
        && !is_confirmed
    {
        return "once the annotation `confirmation.gardener.cloud/deletion` allows it".to_owned();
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
        NodeAction::None => "restarts kubelet".to_owned(),
    };
    (marker, predicate)
}

pub(super) fn describe_resize(change: &PoolChange) -> (EntryMarker, String) {
    let [before, after] = change.sizes();
    let removed = change.removed_nodes();
    if removed.maximum == 0 {
        let added: u64 = (change.zones.iter())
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
        return match added > 0 || after.minimum > before.minimum {
            true => (EntryMarker::Added, text),
            false => (EntryMarker::Changed, text),
        };
    }
    let amount = match removed.minimum {
        _ if after.maximum == 0 => {
            return (
                EntryMarker::Removed,
                format!("removes {}", before.describe()),
            );
        }
        0 => format!("may remove {}", removed.describe()),
        least => format!("removes at least {}", NodeRange::exactly(least).describe()),
    };
    let zones = change.zones.iter();
    let zones: Vec<String> = zones
        .filter(|zone| zone.removed_nodes().maximum > 0)
        .map(|zone| {
            let [before, after] = [zone.before, zone.after].map(Option::unwrap_or_default);
            match zone.name.as_str() {
                "" => format!("({before} → {after})"),
                name => format!("in {name} ({before} → {after})"),
            }
        })
        .collect();
    let zones = join_with_and(&zones);
    (EntryMarker::Removed, format!("{amount} {zones}"))
}
