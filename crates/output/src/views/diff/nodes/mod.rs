//! The entries and findings of the node plan.

mod causes;
mod effects;
mod hibernation;
mod json;
mod risks;

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::Finding;
use cpcap_base::source::Place;
use cpcap_compare::plan::{NodeStep, PlannedPool, ShootPlan, count_shoots};
use cpcap_compare::verdict::{AssessedItem, AssessedNodeRisk, Category, EditKey};
use cpcap_gardener::nodes::{CauseKind, NodeAction, NodeCause};

use super::affected::AffectedShoot;
use super::context::{ReportContext, object_finding};
use super::entry::EntrySubject;
use super::messages::object_name;
use super::{DetailLabel, EntryDetail, EntryMarker, ReportEntry, ReportFinding};

use causes::describe_cause;
use effects::{
    describe_action, describe_resize, describe_shortfall, describe_timing, shoot_heading,
};
pub(crate) use effects::{describe_node_counts, describe_totals, list_shoot_names};
pub(super) use json::{JsonPoolPlan, pool_plans};
pub(super) use risks::{describe_risk, summarize_cause};

/// The number of causes that an entry lists, unless lists are expanded.
const MAX_CAUSES: usize = 3;

/// An entry, with what its finding needs in addition.
pub(super) struct NodeEntry<'a> {
    pub entry: ReportEntry,
    object: &'a DecodedObject<'a>,
    /// The edit that causes it.
    place: Place,
    /// Identifies it in fingerprints, which must not change when a message is reworded.
    anchor: String,
}

pub(super) fn step_finding(context: ReportContext<'_>, step: &NodeStep<'_>) -> ReportFinding {
    let mut described = describe_step(context, step);
    let entry = &mut described.entry;
    if !entry.object.is_empty() {
        entry.text = format!("{}: {}", entry.object, entry.text);
    }
    let drains_nodes = matches!(entry.marker, EntryMarker::Rollout | EntryMarker::Removed);
    let finding = described.into_finding("check/nodes");
    ReportFinding { drains_nodes, ..ReportFinding::new(Category::Nodes, false, finding) }
}

pub(super) fn risk_finding(
    context: ReportContext<'_>,
    item: &AssessedItem<'_>,
    risk: &AssessedNodeRisk<'_>,
) -> ReportFinding {
    let kind = risk.risk.kind();
    let mut finding = describe_risk(context, item.category, risk).into_finding("check/risk");
    finding.anchor = format!("{} {}", kind.code(), finding.anchor);
    ReportFinding::for_risk(item, kind, &risk.pools, finding)
}

impl NodeEntry<'_> {
    fn into_finding(self, code: &'static str) -> Finding {
        let message = self.entry.message();
        Finding {
            anchor: self.anchor,
            ..object_finding(code, self.object, Some(self.place), message)
        }
    }
}

pub(super) fn describe_step<'a>(context: ReportContext<'_>, step: &NodeStep<'a>) -> NodeEntry<'a> {
    match *step {
        NodeStep::Action(pool) => {
            let action = describe_action(pool.change, pool.change.nodes);
            let mut described = describe_pool(context, pool, action, pool.change.action_causes());
            described.entry.add_detail(DetailLabel::Note, explain_action(pool));
            described.entry.add_detail(DetailLabel::Surge, describe_shortfall(&[pool]));
            described
        }
        NodeStep::Resize(pool) => {
            let resize = describe_resize(pool.change);
            let mut described = describe_pool(context, pool, resize, pool.change.size_causes());
            described.anchor += " size";
            let timing = pool.change.size_causes().map(|cause| cause.timing).min();
            let timing = describe_timing(pool.shoot, timing.unwrap_or(pool.change.timing), "its");
            let text = format!("in each Shoot ({timing}), {}", described.entry.text);
            described.entry = allow_merging(
                context,
                described.entry,
                pool.shoot,
                EditKey::for_resize(pool.change),
                text,
            );
            described
        }
        NodeStep::FleetAction(ref pools) => describe_fleet(context, pools, None),
        NodeStep::ProfileAction(ref pools) => {
            describe_fleet(context, pools, pools[0].shoot.changed_profile)
        }
        NodeStep::Hibernation(ref group) => hibernation::describe_hibernation(context, group),
        NodeStep::Hibernated(shoot) => NodeEntry {
            entry: allow_merging(
                context,
                ReportEntry::new(
                    Category::Nodes,
                    format!("{} (hibernated)", object_name(shoot.item)),
                    "has no nodes; waking creates them from the new manifest",
                ),
                shoot,
                EditKey::for_hibernated_shoot(),
                "are hibernated; waking creates their nodes from the new manifests".to_owned(),
            ),
            object: shoot.item,
            place: shoot.place,
            anchor: String::new(),
        },
    }
}

/// Lets the Shoots whose steps have the same `key` share an entry with `text`.
fn allow_merging(
    context: ReportContext<'_>,
    entry: ReportEntry,
    shoot: &ShootPlan<'_>,
    key: EditKey,
    text: String,
) -> ReportEntry {
    ReportEntry {
        edits: vec![key],
        subject: Some(EntrySubject::new(shoot.item.subject())),
        affected: AffectedShoot::list(&[shoot.affected()], context.sources),
        merged_text: Some(text),
        ..entry
    }
}

fn describe_pool<'a>(
    context: ReportContext<'_>,
    pool: PlannedPool<'a>,
    (marker, predicate): (EntryMarker, String),
    causes: impl Iterator<Item = &'a NodeCause>,
) -> NodeEntry<'a> {
    let causes: Vec<_> = causes.collect();
    let timing = causes.iter().map(|cause| cause.timing).min();
    let heading = shoot_heading(pool.shoot, timing.unwrap_or(pool.change.timing));
    let text = format!("pool {}: {predicate}", pool.change.name);
    NodeEntry {
        // The name of a deleted pool is only in the old revision, which cannot be annotated.
        place: match causes.first() {
            Some(cause) if pool.change.action != NodeAction::Delete => cause.place,
            _ => pool.shoot.place,
        },
        entry: ReportEntry {
            marker,
            details: list_causes(context, causes.into_iter().map(|cause| (cause, pool))),
            ..ReportEntry::new(Category::Nodes, heading, text)
        },
        object: pool.shoot.item,
        anchor: pool.change.name.clone(),
    }
}

/// Describes one action in several pools. There is at least one.
fn describe_fleet<'a>(
    context: ReportContext<'_>,
    pools: &[PlannedPool<'a>],
    profile: Option<&'a DecodedObject<'a>>,
) -> NodeEntry<'a> {
    let first = pools[0];
    let nodes = pools.iter().map(|pool| pool.change.nodes).sum();
    let (marker, predicate) = describe_action(first.change, nodes);
    let shoots = count_shoots(pools);
    let owner = if shoots == 1 { "its" } else { "their" };
    let timing = describe_timing(first.shoot, first.change.timing, owner);
    let pool_count = pluralize(pools.len(), "pool");
    let shoot_count = pluralize(shoots, "Shoot");
    let text = format!("{pool_count} of {shoot_count} ({timing}): {predicate}");
    let causes = pools.iter().flat_map(|pool| {
        let causes = pool.change.action_causes();
        causes.map(move |cause| (cause, *pool))
    });
    let heading = profile.map(object_name).unwrap_or_default();
    let mut entry = ReportEntry {
        marker,
        details: list_causes(context, causes),
        ..ReportEntry::new(Category::Nodes, heading, text)
    };
    entry.add_detail(DetailLabel::Note, explain_action(first));
    entry.add_detail(DetailLabel::Surge, describe_shortfall(pools));
    let affected: Vec<_> = pools.iter().map(|pool| pool.affected_pool()).collect();
    entry.add_affected(&affected, context.sources, context.expand);
    let cause = &first.change.causes[0];
    NodeEntry {
        entry,
        object: profile.unwrap_or(first.shoot.item),
        place: cause.place,
        anchor: cause.field.clone(),
    }
}

/// Lists each distinct cause once, at its first location.
fn list_causes<'a>(
    context: ReportContext<'_>,
    causes: impl Iterator<Item = (&'a NodeCause, PlannedPool<'a>)>,
) -> Vec<EntryDetail> {
    let mut seen = HashSet::new();
    let causes: Vec<_> =
        causes.filter(|(cause, _)| seen.insert((&cause.field, &cause.kind))).collect();
    let shown = match causes.len() {
        count if context.expand || count <= MAX_CAUSES + 1 => count,
        _ => MAX_CAUSES,
    };
    let describe = |(cause, pool): &(&NodeCause, PlannedPool<'_>)| EntryDetail {
        label: Some(DetailLabel::Cause),
        text: describe_cause(cause, *pool),
        location: context.location(Some(cause.place)),
        restates_edit: matches!(
            cause.kind,
            CauseKind::Added
                | CauseKind::Removed
                | CauseKind::Modified
                | CauseKind::Value { .. }
                | CauseKind::WithShoot
        ),
    };
    let mut lines: Vec<EntryDetail> = causes[..shown].iter().map(describe).collect();
    if shown < causes.len() {
        let omitted = causes.len() - shown;
        lines.push(format!("and {omitted} more causes (use --expand)").into());
    }
    lines
}

fn explain_action(pool: PlannedPool<'_>) -> Option<String> {
    let mut causes = pool.change.action_causes();
    let depends_on_provider = pool.change.action == NodeAction::Unknown
        && causes.any(|cause| cause.kind != CauseKind::UnresolvedVersion);
    let provider = pool.shoot.provider();
    depends_on_provider
        .then(|| format!("it is unknown whether provider `{provider}` replaces nodes for this"))
}
