//! Describes the risks of the node plan.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::join_with_and;
use cpcap_base::source::Place;
use cpcap_compare::plan::{
    EndangeredShoot, NodeRisk, NodeTotals, PlannedPool, RemovedPoolName, ShootPlan,
};
use cpcap_compare::verdict::{AssessedNodeRisk, Category};
use cpcap_gardener::nodes::{DeletionObstacle, HibernationKind, NodeRange};

use super::causes::describe_cause;
use super::effects::{
    describe_node_counts, describe_removed_pools, describe_totals, list_shoot_names,
};
use super::{NodeEntry, describe_fleet};
use crate::views::diff::context::ReportContext;
use crate::views::diff::messages::object_name;
use crate::views::diff::risks::describe_acceptance;
use crate::views::diff::{DetailLabel, EntryMarker, ReportEntry};

pub(in crate::views::diff) fn describe_risk<'a>(
    context: ReportContext<'_>,
    category: Category,
    assessed: &AssessedNodeRisk<'a>,
) -> NodeEntry<'a> {
    let mut described = describe_effect(context, category, assessed);
    let entry = &mut described.entry;
    let kind = assessed.risk.kind();
    entry.section = category;
    entry.marker = EntryMarker::Warning;
    entry.add_detail(DetailLabel::Risk, Some(kind.code().to_owned()));
    entry.add_detail(DetailLabel::Accepted, describe_acceptance(context, kind, &assessed.decision));
    described
}

/// Names the edit that causes a risk, for the first line of a report.
pub(in crate::views::diff) fn summarize_cause(risk: &NodeRisk<'_>) -> String {
    match risk {
        NodeRisk::RenamedShoot { created, .. } => {
            format!(
                "the rename to {} replaces it with an empty one",
                created.item.object.qualified()
            )
        }
        NodeRisk::Handover(shoots) => {
            let unit = shoots[0].former_unit;
            format!("{} {} no longer deploys the manifest", unit.kind, unit.name)
        }
        NodeRisk::RenamedPool { deleted, created } => {
            format!("pool {} is renamed to {}", deleted.change.name, created.change.name)
        }
        NodeRisk::ShrinkingZone(pool) => {
            format!("pool {} gets more zones without enough nodes for them", pool.change.name)
        }
        NodeRisk::ProfileRollout(pools) | NodeRisk::Replacement(pools) => {
            let change = pools[0].change;
            describe_cause(change.action_causes().next().unwrap_or(&change.causes[0]), pools[0])
        }
        NodeRisk::ImageRollback(rollback, _) => format!(
            "the manifest has {} {}, but maintenance has updated it to {}",
            rollback.image, rollback.written, rollback.running
        ),
        NodeRisk::RejectedDeletion(obstacle, _) => explain_obstacle(*obstacle).0.to_owned(),
        NodeRisk::RemovedShoots(_) => "the manifest is removed".to_owned(),
        NodeRisk::RemovedPools(pools) => {
            format!("pool {} no longer has any nodes", pools[0].removal.name)
        }
        NodeRisk::Hibernation(_) => "`spec.hibernation` changes".to_owned(),
    }
}

fn locate_entry<'a>(
    context: ReportContext<'_>,
    category: Category,
    object: &'a DecodedObject<'a>,
    place: Place,
    anchor: &str,
    text: String,
) -> NodeEntry<'a> {
    NodeEntry {
        entry: ReportEntry {
            location: context.location(Some(place)),
            ..ReportEntry::new(category, object_name(object), text)
        },
        object,
        place,
        anchor: anchor.to_owned(),
    }
}

fn describe_effect<'a>(
    context: ReportContext<'_>,
    category: Category,
    assessed: &AssessedNodeRisk<'a>,
) -> NodeEntry<'a> {
    let locate = |object: &'a DecodedObject<'a>, place: Place, anchor: &str, text: String| {
        locate_entry(context, category, object, place, anchor, text)
    };
    // An entry about any number of Shoots lists them, instead of having one as its heading.
    let summarize = |first: &'a ShootPlan<'a>, place: Place, anchor: &str, text: String| {
        let mut described = locate(first.item, place, anchor, text);
        let entry = &mut described.entry;
        entry.object.clear();
        // The text names a single Shoot or pool, except for these risks.
        if assessed.pools.len() > 1
            || matches!(assessed.risk, NodeRisk::Replacement(_) | NodeRisk::ImageRollback(..))
        {
            entry.add_affected(&assessed.pools, context.sources, context.expand);
        }
        described
    };
    let name_all = |shoots: &[&ShootPlan<'_>]| {
        let names = shoots.iter().map(|shoot| shoot.item.object.qualified());
        list_shoot_names(&names.collect::<Vec<_>>())
    };
    let needs_approval = |effect: String| format!("the change {effect}, which needs approval");
    match &assessed.risk {
        NodeRisk::ProfileRollout(pools) => {
            describe_fleet(context, pools, pools[0].shoot.changed_profile)
        }
        NodeRisk::Hibernation(group)
            if matches!(group[0].change.kind, HibernationKind::Moved { .. }) =>
        {
            let shoots: Vec<_> = group.iter().map(|planned| planned.shoot).collect();
            let text = needs_approval(format!("hibernates {} at other hours", name_all(&shoots)));
            summarize(shoots[0], group[0].change.place, "schedules", text)
        }
        NodeRisk::Hibernation(group) => {
            let mut totals = NodeTotals::default();
            for planned in group {
                totals.add_hibernation(*planned);
            }
            let text = needs_approval(join_with_and(&describe_totals(&totals)));
            let anchor = if totals.hibernated.is_empty() { "schedules" } else { "" };
            summarize(group[0].shoot, group[0].change.place, anchor, text)
        }
        NodeRisk::Replacement(pools) => {
            let totals =
                NodeTotals { removed: NodeRange::default(), ..pools.iter().copied().collect() };
            let text = needs_approval(join_with_and(&describe_node_counts(&totals)));
            summarize(pools[0].shoot, pools[0].change.causes[0].place, "", text)
        }
        NodeRisk::RemovedShoots(shoots) => {
            let text = needs_approval(format!("deletes {}", name_all(shoots)));
            summarize(shoots[0], shoots[0].place, "", text)
        }
        NodeRisk::RemovedPools(pools) => {
            let names = pools.iter().map(|pool| RemovedPoolName::new(pool.shoot, pool.removal));
            let effects = describe_removed_pools(&names.collect::<Vec<_>>());
            let text = needs_approval(join_with_and(&effects));
            let first = pools[0];
            summarize(first.shoot, first.removal.place, &first.removal.name, text)
        }
        NodeRisk::RejectedDeletion(obstacle, shoots) => {
            let (reason, help) = explain_obstacle(*obstacle);
            let text =
                format!("the API server rejects the deletion of {}: {reason}", name_all(shoots));
            let mut described = summarize(shoots[0], shoots[0].place, "", text);
            described.entry.add_detail(DetailLabel::Help, Some(help.to_owned()));
            described
        }
        NodeRisk::ImageRollback(rollback, pools) => {
            let image = &rollback.image;
            let running = &rollback.running;
            let written = &rollback.written;
            let text = format!(
                "the manifest is behind maintenance, and rolls {image} back from {running} to {written}"
            );
            let PlannedPool { shoot, change } = pools[0];
            let cause = change.causes.iter().find(|cause| cause.field == "machine.image.version");
            let place = cause.map_or(change.place, |cause| cause.place);
            let mut described = summarize(shoot, place, &change.name, text);
            let help = format!("set the version to {running}");
            described.entry.add_detail(DetailLabel::Help, Some(help));
            described
        }
        NodeRisk::Handover(shoots) => {
            let text = describe_handover(shoots);
            let mut described = locate(shoots[0].item, shoots[0].place, "", text);
            let entry = &mut described.entry;
            entry.object.clear();
            if shoots.len() > 1 {
                entry.add_affected(&assessed.pools, context.sources, context.expand);
            }
            entry.add_detail(DetailLabel::Help, Some(HANDOVER_HELP.to_owned()));
            described
        }
        NodeRisk::RenamedShoot { deleted, created } => {
            let name = created.item.object.qualified();
            let text =
                format!("renaming it to {name} deletes the cluster and creates an empty one");
            locate(deleted.item, created.place, "", text)
        }
        NodeRisk::RenamedPool { deleted, created } => {
            let old_name = &deleted.change.name;
            let new_name = &created.change.name;
            let text = format!(
                "replacing pool {old_name} with {new_name} is not a rolling update: the old nodes \
                 are drained together, regardless of `maxUnavailable`"
            );
            locate(deleted.shoot.item, created.change.place, old_name, text)
        }
        NodeRisk::ShrinkingZone(PlannedPool { shoot, change }) => {
            let text = format!(
                "adding zones to pool {} removes running nodes, although its bounds are not lowered",
                change.name
            );
            let cause = change.size_causes().next();
            let place = cause.map_or(change.place, |cause| cause.place);
            locate(shoot.item, place, &change.name, text)
        }
    }
}

const HANDOVER_HELP: &str = "in an earlier change, remove the annotation \
    `confirmation.gardener.cloud/deletion`, or turn off pruning and deletion in the deployer";

fn describe_handover(shoots: &[&EndangeredShoot<'_>]) -> String {
    let names = shoots.iter().map(|shoot| shoot.item.object.qualified());
    let names = list_shoot_names(&names.collect::<Vec<_>>());
    let former = shoots[0].former_unit;
    match shoots[0].new_unit {
        Some(unit) => format!("{former} deletes {names}, unless {unit} takes over first"),
        None => {
            format!("{former} deletes {names}, although the manifest is still in the repository")
        }
    }
}

/// Returns the reason, and what to do about it.
fn explain_obstacle(obstacle: DeletionObstacle) -> (&'static str, &'static str) {
    match obstacle {
        DeletionObstacle::NoConfirmation => (
            "it lacks the annotation that confirms a deletion",
            "first add the annotation `confirmation.gardener.cloud/deletion: \"true\"`, and remove \
             the manifest in a later change",
        ),
        DeletionObstacle::Migration => (
            "the control plane is migrating to another Seed",
            "remove the manifest once the migration has succeeded",
        ),
    }
}
