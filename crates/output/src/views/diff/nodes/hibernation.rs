//! Describes a hibernation, or a change of its schedule.

use cpcap_analysis::messages::pluralize;
use cpcap_compare::plan::PlannedHibernation;
use cpcap_compare::verdict::Category;
use cpcap_gardener::nodes::{Hibernation, HibernationKind, NodeRange, WakeUp};

use super::NodeEntry;
use super::effects::describe_recurrence;
use crate::views::diff::context::ReportContext;
use crate::views::diff::messages::object_name;
use crate::views::diff::{DetailLabel, EntryMarker, ReportEntry};

/// Describes the same hibernation of one or more Shoots.
pub(super) fn describe_hibernation<'a>(
    context: ReportContext<'_>,
    group: &[PlannedHibernation<'a>],
) -> NodeEntry<'a> {
    let PlannedHibernation { shoot, change } = group[0];
    let nodes: NodeRange = group.iter().map(|item| item.change.nodes).sum();
    let removal = match nodes.maximum {
        0 => "stops the control plane".to_owned(),
        _ => format!("removes {}", nodes.describe()),
    };
    let text = match change.kind {
        HibernationKind::Now if nodes.maximum == 0 => format!("hibernates immediately: {removal}"),
        HibernationKind::Now => {
            format!("hibernates immediately: {removal}, ignoring PodDisruptionBudgets")
        }
        HibernationKind::Scheduled { first, recurrence } => {
            let first = first.map(|time| format!(", first at {time}"));
            let recurrence = describe_recurrence(recurrence);
            let first = first.unwrap_or_default();
            format!("hibernates {recurrence}: {removal}{first}")
        }
        HibernationKind::Moved { minutes } => {
            format!("the hibernation hours move by up to {}", pluralize(minutes, "minute"))
        }
        HibernationKind::LessOften => {
            "the hibernation schedule changes, and adds no downtime".to_owned()
        }
        HibernationKind::Unscheduled => "no longer hibernates on a schedule".to_owned(),
    };
    let mut entry = match group.len() {
        1 => ReportEntry::new(Category::Nodes, object_name(shoot.item), text),
        count => {
            ReportEntry::new(Category::Nodes, "", format!("{}: {text}", pluralize(count, "Shoot")))
        }
    };
    entry.location = context.location(Some(change.place));
    if matches!(change.kind, HibernationKind::Now | HibernationKind::Scheduled { .. }) {
        entry.marker = EntryMarker::Removed;
    }
    entry.add_detail(DetailLabel::Wakes, describe_wake_up(change));
    let is_misleading = matches!(change.kind, HibernationKind::Scheduled { .. })
        && group.iter().any(|item| item.change.is_marked_disabled);
    let note = "`enabled: false` does not turn the schedules off";
    entry.add_detail(DetailLabel::Note, is_misleading.then(|| note.to_owned()));
    if group.len() > 1 {
        let affected: Vec<_> = group.iter().map(|item| item.shoot.affected()).collect();
        entry.add_affected(&affected, context.sources, context.expand);
    }
    let anchor = match change.kind {
        HibernationKind::Now => "hibernation",
        _ => "hibernation schedules",
    };
    NodeEntry { entry, object: shoot.item, place: change.place, anchor: anchor.to_owned() }
}

fn describe_wake_up(change: &Hibernation) -> Option<String> {
    Some(match (change.kind, change.wake) {
        (HibernationKind::Scheduled { .. }, WakeUp::Never) => {
            "never, because no schedule has an `end`".to_owned()
        }
        (HibernationKind::Now | HibernationKind::Scheduled { .. }, WakeUp::Scheduled(time)) => {
            time.map_or_else(|| "by schedule".to_owned(), |time| format!("at {time}, by schedule"))
        }
        (HibernationKind::Unscheduled, WakeUp::Never) => {
            "only by hand, if it is hibernated when the change is applied".to_owned()
        }
        _ => return None,
    })
}
