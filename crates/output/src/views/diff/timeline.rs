//! Describes the timeline: as a table, as a clause of the first line, and as JSON.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::forecast::format_value_changes;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::impact::{ReleaseEffect, ReleaseEffectKind};
use cpcap_compare::verdict::{
    EventKind, EventTime, ReleaseScope, ShootId, ShootNodes, Timeline, TimelineEvent,
};
use cpcap_gardener::nodes::{NodeRange, NodeTiming};
use schemars::JsonSchema;
use serde::Serialize;

/// With more landscapes than this, one column lists them all.
const MAX_LANDSCAPE_COLUMNS: usize = 4;
/// More versions than this are shown as a range.
const MAX_LISTED_VERSIONS: usize = 2;

/// The timeline as text. The last columns count Shoots.
#[derive(Clone, Debug, Default)]
pub struct TimelineTable {
    pub shoot_columns: Vec<String>,
    pub rows: Vec<TimelineRow>,
}

#[derive(Clone, Debug)]
pub struct TimelineRow {
    pub when: String,
    pub what: String,
    /// Whether the node plan lacks it or its date.
    is_later: bool,
    /// Each change of flavor, with the number of its pools.
    pub flavors: Vec<String>,
    /// The nodes that an update drains, such as `3–9`. May be empty.
    pub node_count: String,
    /// The same as a clause, such as `replaces 3–9 nodes`.
    pub nodes: Option<String>,
    /// One cell for each of the last columns.
    pub shoots: Vec<String>,
    /// The same as the lines of one cell.
    pub shoots_by_landscape: Vec<String>,
    /// Every Shoot, for the formats that can collapse a list.
    pub names: Vec<String>,
}

impl TimelineRow {
    /// What happens, and then what that means for the nodes.
    pub(crate) fn lines(&self) -> Vec<String> {
        std::iter::once(&self.what).chain(&self.flavors).chain(&self.nodes).cloned().collect()
    }
}

impl TimelineTable {
    /// `landscapes` are all that were checked. Those that nothing happens in get no column.
    pub(crate) fn new(timeline: &Timeline, landscapes: &[String]) -> Self {
        let events = timeline.events();
        let count_in = |event: &TimelineEvent<'_>, landscape: &str| {
            let shoots = event.scope.shoots.keys();
            shoots.filter(|shoot| shoot.landscape.as_deref() == Some(landscape)).count()
        };
        let is_affected = |name: &&String| events.iter().any(|event| count_in(event, name) > 0);
        let affected: Vec<&String> = landscapes.iter().filter(is_affected).collect();
        let list_counts = |event: &TimelineEvent<'_>| -> Vec<String> {
            if affected.len() < 2 {
                return vec![match event.scope.shoots.keys().collect::<Vec<_>>()[..] {
                    [shoot] => shoot.name.clone(),
                    ref shoots => shoots.len().to_string(),
                }];
            }
            let counts = affected.iter().map(|name| (name, count_in(event, name)));
            let counts = counts.filter(|(_, count)| *count > 0);
            counts.map(|(name, count)| format!("{count} in {name}")).collect()
        };
        let count_shoots = |event: &TimelineEvent<'_>| -> Vec<String> {
            match affected.len() {
                2..=MAX_LANDSCAPE_COLUMNS => {
                    let counts = affected.iter().map(|name| count_in(event, name).to_string());
                    counts.collect()
                }
                _ => vec![list_counts(event).join(", ")],
            }
        };
        let shoot_columns = match affected[..] {
            [name] if landscapes.len() > 1 => vec![format!("Shoots in {name}")],
            _ if (2..=MAX_LANDSCAPE_COLUMNS).contains(&affected.len()) => {
                affected.iter().copied().cloned().collect()
            }
            _ => vec!["Shoots".to_owned()],
        };
        let name_shoot = |shoot: &ShootId| match &shoot.landscape {
            Some(landscape) if landscapes.len() > 1 => format!("{} in {landscape}", shoot.name),
            _ => shoot.name.clone(),
        };
        let rows = events.iter().map(|event| TimelineRow {
            when: describe_time(event.time),
            what: describe_event(*event),
            is_later: event.update().is_some()
                || matches!(event.time, EventTime::Scheduled(_) | EventTime::After(_)),
            flavors: describe_flavors(*event),
            node_count: count_drained(*event),
            nodes: if event.update().is_some() { describe_drained(event.nodes()) } else { None },
            shoots: count_shoots(event),
            shoots_by_landscape: list_counts(event),
            names: event.scope.shoots.keys().map(name_shoot).collect(),
        });
        Self { rows: rows.collect(), shoot_columns }
    }

    /// Whether each row is one of the `steps` of the node plan, in one Shoot.
    pub(super) fn repeats_steps(&self, steps: usize) -> bool {
        self.rows.len() == steps
            && self.rows.iter().all(|row| !row.is_later && row.names.len() == 1)
    }

    pub(super) fn counts_nodes(&self) -> bool {
        self.rows.iter().any(|row| !row.node_count.is_empty())
    }

    pub(crate) fn header(&self) -> impl Iterator<Item = &str> {
        let shoots = self.shoot_columns.iter().map(String::as_str);
        ["When", "What happens"].into_iter().chain(shoots)
    }
}

fn describe_time(time: EventTime) -> String {
    String::from(match time {
        EventTime::Planned(NodeTiming::Immediate) => "immediately",
        EventTime::Planned(NodeTiming::NextApply) => "next apply",
        EventTime::Planned(NodeTiming::NextReconciliation) => "next reconciliation",
        EventTime::Planned(NodeTiming::MaintenanceWindow) => "next window",
        EventTime::Scheduled(None) => "on a schedule",
        EventTime::Scheduled(Some(first)) => return format!("from {}", first.date()),
        EventTime::OnceConfirmed => "once confirmed",
        EventTime::After(date) => return format!("after {}", date.date()),
    })
}

fn describe_event(event: TimelineEvent<'_>) -> String {
    let nodes = event.nodes();
    let replaced = nodes.replaced.describe();
    let in_place = nodes.updated_in_place.describe();
    let update = match event.kind {
        EventKind::Update(update) => update,
        EventKind::DeleteShoot => return format!("deletes the cluster, with {replaced}"),
        EventKind::Hibernate => return format!("hibernates, which removes {replaced}"),
        EventKind::RemoveNodes => return format!("removes {replaced}"),
        EventKind::ReplaceNodes => return format!("replaces {replaced}"),
        EventKind::UpdateNodesInPlace => return format!("updates {in_place} in place"),
        EventKind::RestartKubelet => return "restarts kubelet".to_owned(),
        EventKind::MayReplaceNodes => return format!("may replace {replaced}"),
    };
    let from = match &sort_versions(event)[..] {
        versions @ [first, .., last] if versions.len() > MAX_LISTED_VERSIONS => {
            format!("{first}–{last}")
        }
        versions => versions.join(", "),
    };
    let trigger = if update.is_forced { "forced" } else { "automatic" };
    let from = format_version((&update.image, &from));
    format!("{from} → {} ({trigger})", update.to)
}

fn describe_flavors(event: TimelineEvent<'_>) -> Vec<String> {
    let counts =
        event.scope.flavors.iter().map(|(change, pools)| (&change.transition, pools.len()));
    group_by_key(counts)
        .into_iter()
        .map(|(values, counts)| format!("{values} in {}", pluralize(counts.iter().sum(), "pool")))
        .collect()
}

fn count_drained(event: TimelineEvent<'_>) -> String {
    let nodes = event.nodes();
    let counts = [(nodes.replaced, ""), (nodes.updated_in_place, " in place")]
        .into_iter()
        .filter(|(nodes, _)| event.update().is_some() && nodes.maximum > 0);
    let counts: Vec<String> = counts.map(|(nodes, suffix)| format!("{nodes}{suffix}")).collect();
    counts.join(", ")
}

fn describe_drained(nodes: ShootNodes) -> Option<String> {
    let clauses =
        [("replaces", nodes.replaced, ""), ("updates", nodes.updated_in_place, " in place")];
    let clauses = clauses.into_iter().filter(|(_, nodes, _)| nodes.maximum > 0);
    let clauses: Vec<String> = clauses
        .map(|(verb, nodes, suffix)| format!("{verb} {}{suffix}", nodes.describe()))
        .collect();
    (!clauses.is_empty()).then(|| join_with_and(&clauses))
}

fn sort_versions(event: TimelineEvent<'_>) -> Vec<&str> {
    let mut versions: Vec<&str> = event.scope.from.iter().map(String::as_str).collect();
    versions.stable_sort_by(|first, second| compare_naturally(first, second));
    versions
}

/// Returns the name of a single Shoot, or else their number.
fn name_shoots<'s>(shoots: impl IntoIterator<Item = &'s ShootId>) -> String {
    let shoots: BTreeSet<&ShootId> = shoots.into_iter().collect();
    match shoots.first() {
        Some(shoot) if shoots.len() == 1 => shoot.name.clone(),
        _ => pluralize(shoots.len(), "Shoot"),
    }
}

/// Lists the effects of the released versions, most important first.
pub(crate) fn list_release_effects(
    timeline: &Timeline,
) -> impl Iterator<Item = (&ReleaseEffect, &ReleaseScope)> {
    let effects = &timeline.releases.0;
    // The clause about the pools that get another flavor stands for their machine types.
    let is_repeated = |effect: &ReleaseEffect| {
        matches!(effect.kind, ReleaseEffectKind::MovedFlavor { .. })
            && effects.keys().any(|other| {
                matches!(other.kind, ReleaseEffectKind::OtherFlavor(_))
                    && other.entry() == effect.entry()
            })
    };
    effects.iter().filter(move |(effect, _)| !is_repeated(effect))
}

/// Words what the next window does and, unless that drains nodes, the first later update that
/// disturbs a Shoot. The most informative wording comes first.
pub(crate) fn describe_updates(timeline: &Timeline) -> Option<Vec<String>> {
    let mut updates = timeline.events();
    updates.retain(|event| event.update().is_some());
    let later = || updates.iter().filter(|event| event.time != EventTime::NEXT_WINDOW);
    let first = later().find(|event| event.is_disturbing()).or_else(|| later().next());
    let mut clauses = Vec::new();
    let mut drained = None;
    for time in [Some(EventTime::NEXT_WINDOW), first.map(|event| event.time)] {
        let mut events: Vec<_> =
            updates.iter().copied().filter(|event| Some(event.time) == time).collect();
        let Some(time) = events.first().map(|event| event.time) else {
            continue;
        };
        let drains = |event: &TimelineEvent<'_>| event.nodes().is_drained();
        let is_forced =
            |event: &TimelineEvent<'_>| event.update().is_some_and(|update| update.is_forced);
        if events.iter().any(drains) {
            events.retain(drains);
        } else if events.iter().any(is_forced) {
            events.retain(is_forced);
        }
        let verb = if events.iter().all(is_forced) { "forces an upgrade of" } else { "updates" };
        let shoots = name_shoots(events.iter().flat_map(|event| event.scope.shoots.keys()));
        let when = match time {
            EventTime::Planned(_) => "in the next window".to_owned(),
            later => describe_time(later),
        };
        clauses.push(format!("{verb} {shoots} {when}"));
        drained = describe_drained(ShootNodes::drained_by(&events));
        if drained.is_some() {
            break;
        }
    }
    let effect = drained.map(|nodes| format!(", which {nodes}")).unwrap_or_default();
    // Of two updates, only the later one can drain nodes.
    let wordings = [&join_with_and(&clauses), clauses.last()?];
    Some(wordings.map(|updates| format!("maintenance {updates}{effect}")).to_vec())
}

/// Names the Shoots in which kubelet restarts.
pub(crate) fn describe_restarts(timeline: &Timeline) -> Option<String> {
    let mut events = timeline.events();
    events.retain(|event| *event.kind == EventKind::RestartKubelet);
    let shoots = name_shoots(events.iter().flat_map(|event| event.scope.shoots.keys()));
    (!events.is_empty()).then(|| format!("kubelet restarts in {shoots}, and no node is drained"))
}

/// Something that the change causes in running Shoots.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "TimelineEvent")]
pub(crate) struct EventJson {
    /// When it happens.
    #[schemars(extend("enum" = ["immediate", "nextApply", "nextReconciliation", "nextWindow", "scheduled", "onceConfirmed", "afterDate"]))]
    when: &'static str,
    /// For `afterDate`, the lifecycle date after which the first maintenance window does it. For
    /// `scheduled`, the first time.
    #[serde(skip_serializing_if = "Option::is_none")]
    date: Option<String>,
    /// What happens.
    #[schemars(extend("enum" = ["deleteShoot", "hibernate", "removeNodes", "replaceNodes", "updateNodesInPlace", "mayReplaceNodes", "update", "restartKubelet"]))]
    action: &'static str,
    /// For `update`, the versions.
    #[serde(skip_serializing_if = "Option::is_none")]
    update: Option<UpdateJson>,
    /// The nodes that are replaced or removed.
    nodes: NodeRange,
    /// The nodes that are drained and updated in place.
    nodes_in_place: NodeRange,
    /// The Shoots, by landscape.
    landscapes: Vec<LandscapeShootsJson>,
}

/// An update by maintenance.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TimelineUpdate")]
struct UpdateJson {
    /// The machine image, or null for Kubernetes.
    image: Option<String>,
    /// The versions that the Shoots run before it.
    from: Vec<String>,
    /// The version that they run after it.
    to: String,
    /// Whether it happens regardless of `maintenance.autoUpdate`.
    forced: bool,
    /// The worker pools that get another flavor.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    flavors: Vec<PoolFlavorJson>,
}

/// A worker pool that an update moves to another flavor.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TimelineFlavor")]
struct PoolFlavorJson {
    /// The name of the landscape, or null if none are configured.
    landscape: Option<String>,
    /// The Shoot as `namespace/name`.
    shoot: String,
    /// The name of the worker pool.
    pool: String,
    /// The capabilities that the new flavor states.
    flavor: BTreeMap<String, Vec<String>>,
    /// The difference in words.
    description: String,
}

impl PoolFlavorJson {
    fn list(event: TimelineEvent<'_>) -> Vec<Self> {
        let mut list = Vec::new();
        for (change, pools) in &event.scope.flavors {
            list.extend(pools.iter().map(|(shoot, pool)| Self {
                landscape: shoot.landscape.clone(),
                shoot: shoot.name.clone(),
                pool: pool.clone(),
                flavor: change.flavor.iter().cloned().collect(),
                description: format_value_changes(&change.values),
            }));
        }
        list
    }
}

/// The Shoots of one landscape.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TimelineShoots")]
struct LandscapeShootsJson {
    /// The name of the landscape, or null if none are configured.
    name: Option<String>,
    /// Each Shoot as `namespace/name`.
    shoots: Vec<String>,
}

impl EventJson {
    pub(crate) fn list(timeline: &Timeline) -> Vec<Self> {
        timeline.events().into_iter().map(Self::new).collect()
    }

    fn new(event: TimelineEvent<'_>) -> Self {
        let shoots = event.scope.shoots.keys();
        let shoots = shoots.map(|shoot| (shoot.landscape.clone(), shoot.name.clone()));
        let landscapes = group_by_key(shoots).into_iter();
        let (when, date) = match event.time {
            EventTime::Planned(NodeTiming::Immediate) => ("immediate", None),
            EventTime::Planned(NodeTiming::NextApply) => ("nextApply", None),
            EventTime::Planned(NodeTiming::NextReconciliation) => ("nextReconciliation", None),
            EventTime::Planned(NodeTiming::MaintenanceWindow) => ("nextWindow", None),
            EventTime::Scheduled(first) => ("scheduled", first.map(|time| time.to_string())),
            EventTime::OnceConfirmed => ("onceConfirmed", None),
            EventTime::After(date) => ("afterDate", Some(date.to_string())),
        };
        Self {
            when,
            date,
            action: match event.kind {
                EventKind::DeleteShoot => "deleteShoot",
                EventKind::Hibernate => "hibernate",
                EventKind::RemoveNodes => "removeNodes",
                EventKind::ReplaceNodes => "replaceNodes",
                EventKind::UpdateNodesInPlace => "updateNodesInPlace",
                EventKind::MayReplaceNodes => "mayReplaceNodes",
                EventKind::Update(_) => "update",
                EventKind::RestartKubelet => "restartKubelet",
            },
            update: event.update().map(|update| UpdateJson {
                image: Some(update.image.clone()).filter(|image| !image.is_empty()),
                from: sort_versions(event).into_iter().map(str::to_owned).collect(),
                to: update.to.clone(),
                forced: update.is_forced,
                flavors: PoolFlavorJson::list(event),
            }),
            nodes: event.nodes().replaced,
            nodes_in_place: event.nodes().updated_in_place,
            landscapes: landscapes
                .map(|(name, shoots)| LandscapeShootsJson { name, shoots })
                .collect(),
        }
    }
}
