//! The entries and findings of the node plan.

mod causes;
mod effects;
mod json;

use std::collections::HashSet;
use std::sync::Arc;

use super::context::ReportContext;
use super::risks::describe_acceptance;
use super::{ReportEntry, ReportFinding};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::model::object::qualified_name;
use crate::base::source::Place;
use crate::gardener::nodes::{CauseKind, NodeAction, NodeCause, NodeRange};
use crate::ops::assessment::{AssessedItem, AssessedNodeRisk, Category};
use crate::ops::diff::{NodeRisk, NodeStep, NodeTotals, PlannedPool, count_shoots};

use causes::describe_cause;
pub(super) use effects::describe_totals;
use effects::{describe_action, describe_resize, describe_timing, shoot_heading};
pub(super) use json::{JsonPoolPlan, pool_plans};

/// The number of causes that an entry lists, unless lists are expanded.
const MAX_CAUSES: usize = 3;

/// An entry, with what its finding needs in addition.
struct NodeEntry<'a> {
    entry: ReportEntry,
    object: &'a DecodedObject<'a>,
    /// The edit that causes it.
    place: Place,
    /// Identifies it in fingerprints, which must not change when a message is reworded.
    anchor: String,
}

pub(super) fn step_entry(context: ReportContext<'_>, step: &NodeStep<'_>) -> ReportEntry {
    describe_step(context, step).entry
}

pub(super) fn step_finding(context: ReportContext<'_>, step: &NodeStep<'_>) -> Finding {
    let mut described = describe_step(context, step);
    let entry = &mut described.entry;
    if !entry.object.is_empty() {
        entry.text = format!("{}: {}", entry.object, entry.text);
    }
    described.into_finding("check/nodes")
}

pub(super) fn risk_entry(
    context: ReportContext<'_>,
    category: Category,
    risk: &AssessedNodeRisk<'_>,
) -> ReportEntry {
    describe_risk(context, category, risk).entry
}

pub(super) fn risk_finding(
    context: ReportContext<'_>,
    item: &AssessedItem<'_>,
    risk: &AssessedNodeRisk<'_>,
) -> ReportFinding {
    let kind = risk.risk.kind();
    let mut finding = describe_risk(context, item.category, risk).into_finding("check/risk");
    finding.anchor = format!("{} {}", kind.code(), finding.anchor);
    finding.help = (item.category == Category::Risk).then(|| kind.advice().to_owned());
    let shoots = risk.pools.chunk_by(|a, b| a.at == b.at);
    ReportFinding {
        risk: Some(kind),
        shoots: shoots
            .map(|pools| qualified_name(pools[0].namespace, pools[0].shoot))
            .collect(),
        ..ReportFinding::new(item.category, item.fails, finding)
    }
}

impl NodeEntry<'_> {
    fn into_finding(self, code: &'static str) -> Finding {
        let mut parts = vec![self.entry.text];
        parts.extend(self.entry.details);
        let message = parts.join("; ");
        Finding {
            subject: Arc::clone(self.object.subject()),
            anchor: self.anchor,
            ..Finding::without_rule(code, Severity::Error, Origin::Change, self.place, message)
        }
    }
}

fn describe_step<'a>(context: ReportContext<'_>, step: &NodeStep<'a>) -> NodeEntry<'a> {
    match *step {
        NodeStep::Action(pool) => {
            let action = describe_action(pool.change, pool.change.nodes);
            let mut described = describe_pool(context, pool, action, pool.change.action_causes());
            described.entry.add_detail("note", explain_action(pool));
            described
        }
        NodeStep::Resize(pool) => {
            let resize = describe_resize(pool.change);
            let mut described = describe_pool(context, pool, resize, pool.change.size_causes());
            described.anchor += " size";
            described
        }
        NodeStep::FleetAction(ref pools) => describe_fleet(context, pools, None),
        NodeStep::ProfileAction(ref pools) => {
            describe_fleet(context, pools, pools[0].shoot.changed_profile)
        }
        NodeStep::Hibernated(shoot) => NodeEntry {
            entry: ReportEntry::new(
                Category::Nodes,
                format!("{} (hibernated)", title(shoot.item)),
                "has no nodes; waking creates them from the new manifest",
            ),
            object: shoot.item,
            place: shoot.place,
            anchor: String::new(),
        },
    }
}

fn describe_risk<'a>(
    context: ReportContext<'_>,
    category: Category,
    assessed: &AssessedNodeRisk<'a>,
) -> NodeEntry<'a> {
    let located = |object: &'a DecodedObject<'a>, place, anchor: &str, text: String| NodeEntry {
        entry: ReportEntry {
            location: context.location(Some(place)),
            ..ReportEntry::new(category, title(object), text)
        },
        object,
        place,
        anchor: anchor.to_owned(),
    };
    let mut described = match &assessed.risk {
        NodeRisk::ProfileRollout(pools) => {
            describe_fleet(context, pools, pools[0].shoot.changed_profile)
        }
        NodeRisk::Replacement(pools) => {
            let totals = NodeTotals {
                removed: NodeRange::default(),
                ..pools.iter().copied().collect()
            };
            let effects = join_with_and(&describe_totals(totals));
            let text = format!("the change {effects}, which needs approval");
            let mut described = located(
                pools[0].shoot.item,
                pools[0].change.causes[0].place,
                "",
                text,
            );
            described.entry.object.clear();
            described
                .entry
                .add_affected(&assessed.pools, context.sources, context.expand);
            described
        }
        NodeRisk::RenamedShoot([old, new]) => {
            let name = new.item.object.qualified();
            let text =
                format!("renaming it to {name} deletes the cluster and creates an empty one");
            located(old.item, new.place, "", text)
        }
        NodeRisk::RenamedPool(old, new) => {
            let (old_name, new_name) = (&old.change.name, &new.change.name);
            let text = format!(
                "renaming pool {old_name} to {new_name} is not a rolling update: the old nodes are \
                 drained together, regardless of `maxUnavailable`"
            );
            located(old.shoot.item, new.change.place, old_name, text)
        }
        NodeRisk::ShrinkingZone(PlannedPool { shoot, change }) => {
            let text = format!(
                "adding zones to pool {} removes running nodes, although its bounds are not lowered",
                change.name
            );
            let place = change.size_causes().next().map(|cause| cause.place);
            located(
                shoot.item,
                place.unwrap_or(change.place),
                &change.name,
                text,
            )
        }
    };
    let (entry, kind) = (&mut described.entry, assessed.risk.kind());
    (entry.section, entry.symbol) = (category, "!");
    entry.add_detail("risk", Some(kind.code().to_owned()));
    entry.add_detail(
        "accepted",
        describe_acceptance(context, kind, &assessed.decision),
    );
    described
}

fn title(object: &DecodedObject<'_>) -> String {
    format!(
        "{} {}",
        object.object.kind.as_str(),
        object.object.qualified()
    )
}

fn describe_pool<'a>(
    context: ReportContext<'_>,
    pool: PlannedPool<'a>,
    (symbol, predicate): (&'static str, String),
    causes: impl Iterator<Item = &'a NodeCause>,
) -> NodeEntry<'a> {
    let causes: Vec<_> = causes.collect();
    let timing = causes.iter().map(|cause| cause.timing).min();
    let heading = shoot_heading(pool.shoot, timing.unwrap_or(pool.change.timing));
    let text = format!("pool {}: {predicate}", pool.change.name);
    NodeEntry {
        // The name of a deleted pool is only in the old revision, which cannot be annotated.
        place: (causes
            .first()
            .filter(|_| pool.change.action != NodeAction::Delete))
        .map_or(pool.shoot.place, |cause| cause.place),
        entry: ReportEntry {
            symbol,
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
    let (symbol, predicate) = describe_action(first.change, nodes);
    let shoots = count_shoots(pools);
    let timing = describe_timing(
        first.shoot,
        first.change.timing,
        if shoots == 1 { "its" } else { "their" },
    );
    let (pool_count, shoot_count) = (pluralize(pools.len(), "pool"), pluralize(shoots, "Shoot"));
    let text = format!("{pool_count} of {shoot_count} ({timing}): {predicate}");
    let causes = pools.iter().flat_map(|pool| {
        let causes = pool.change.action_causes();
        causes.map(move |cause| (cause, *pool))
    });
    let mut entry = ReportEntry {
        symbol,
        details: list_causes(context, causes),
        ..ReportEntry::new(
            Category::Nodes,
            profile.map(title).unwrap_or_default(),
            text,
        )
    };
    entry.add_detail("note", explain_action(first));
    let affected: Vec<_> = pools.iter().map(|pool| pool.affected()).collect();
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
) -> Vec<String> {
    let mut seen = HashSet::new();
    let causes: Vec<_> = causes
        .filter(|(cause, _)| seen.insert((&cause.field, &cause.kind)))
        .collect();
    let shown = match causes.len() {
        count if context.expand || count <= MAX_CAUSES + 1 => count,
        _ => MAX_CAUSES,
    };
    let describe = |(cause, pool): &(&NodeCause, PlannedPool<'_>)| {
        let location = context.sources.place_of(cause.place);
        format!("cause: {} ({location})", describe_cause(cause, *pool))
    };
    let mut lines: Vec<String> = causes[..shown].iter().map(describe).collect();
    if shown < causes.len() {
        lines.push(format!(
            "and {} more causes (use --expand)",
            causes.len() - shown
        ));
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
