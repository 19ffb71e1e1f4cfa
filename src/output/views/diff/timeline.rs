//! Describes the timeline: as a table, as a clause of the first line, and as JSON.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::messages::rejections::format_version;
use crate::analysis::messages::{group_by_key, join_with_and, pluralize};
use crate::base::model::natural::compare_naturally;
use crate::base::sort::StableSort as _;
use crate::gardener::nodes::{NodeRange, NodeTiming};
use crate::ops::assessment::{EventKind, EventTime, ShootId, Timeline, TimelineEvent};

/// With more landscapes than this, one column lists them all.
const MAX_LANDSCAPE_COLUMNS: usize = 4;
/// More versions than this are shown as a range.
const MAX_LISTED_VERSIONS: usize = 2;

/// The timeline as text. The last columns count Shoots.
#[derive(Clone, Debug, Default)]
pub(crate) struct TimelineTable {
    pub shoot_columns: Vec<String>,
    pub rows: Vec<TimelineRow>,
}

#[derive(Clone, Debug)]
pub(crate) struct TimelineRow {
    pub when: String,
    /// What happens, and then what that means for the nodes.
    pub lines: Vec<String>,
    /// One cell for each of the last columns.
    pub shoots: Vec<String>,
    /// The same as the lines of one cell.
    pub shoots_by_landscape: Vec<String>,
    /// Every Shoot, for the formats that can collapse a list.
    pub names: Vec<String>,
}

impl TimelineTable {
    /// `landscapes` are all that were checked. Those that nothing happens in get no column.
    pub(crate) fn new(timeline: &Timeline, landscapes: &[String]) -> Self {
        let events = timeline.events();
        let count_in = |event: &TimelineEvent<'_>, landscape: &str| {
            let shoots = event.scope.shoots.keys();
            shoots
                .filter(|shoot| shoot.landscape.as_deref() == Some(landscape))
                .count()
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
            counts
                .map(|(name, count)| format!("{count} in {name}"))
                .collect()
        };
        let count_shoots = |event: &TimelineEvent<'_>| -> Vec<String> {
            match affected.len() {
                2..=MAX_LANDSCAPE_COLUMNS => {
                    let counts = affected
                        .iter()
                        .map(|name| count_in(event, name).to_string());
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
            lines: describe_event(*event),
            shoots: count_shoots(event),
            shoots_by_landscape: list_counts(event),
            names: event.scope.shoots.keys().map(name_shoot).collect(),
        });
        Self {
            rows: rows.collect(),
            shoot_columns,
        }
    }

    /// Says what the numbers are if the column headings do not.
    pub(crate) fn heading(&self) -> &'static str {
        match self.shoot_columns.len() {
            0 | 1 => "Timeline",
            _ => "Timeline, with the number of Shoots in each landscape",
        }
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

fn describe_event(event: TimelineEvent<'_>) -> Vec<String> {
    let nodes = event.nodes();
    let (replaced, in_place) = (nodes.replaced.describe(), nodes.updated_in_place.describe());
    let update = match event.kind {
        EventKind::Update(update) => update,
        EventKind::DeleteShoot => return vec![format!("deletes the cluster, with {replaced}")],
        EventKind::Hibernate => return vec![format!("hibernates, which removes {replaced}")],
        EventKind::RemoveNodes => return vec![format!("removes {replaced}")],
        EventKind::ReplaceNodes => return vec![format!("replaces {replaced}")],
        EventKind::UpdateNodesInPlace => return vec![format!("updates {in_place} in place")],
        EventKind::RestartKubelet => return vec!["restarts kubelet".to_owned()],
        EventKind::MayReplaceNodes => return vec![format!("may replace {replaced}")],
    };
    let from = match &sort_versions(event)[..] {
        versions @ [first, .., last] if versions.len() > MAX_LISTED_VERSIONS => {
            format!("{first}–{last}")
        }
        versions => versions.join(", "),
    };
    let trigger = if update.is_forced {
        "forced"
    } else {
        "automatic"
    };
    let from = format_version((&update.image, &from));
    let mut lines = vec![format!("{from} → {} ({trigger})", update.to)];
    let mut effects = Vec::new();
    effects.extend((nodes.replaced.maximum > 0).then(|| format!("replaces {replaced}")));
    effects.extend(
        (nodes.updated_in_place.maximum > 0).then(|| format!("updates {in_place} in place")),
    );
    let shoots = event.scope.shoots.values();
    let hibernated = shoots.filter(|shoot| shoot.is_hibernated).count();
    if update.drains_nodes && hibernated > 0 {
        effects.push(format!("{} hibernated", pluralize(hibernated, "Shoot")));
    }
    lines.extend((!effects.is_empty()).then(|| effects.join("; ")));
    lines
}

fn sort_versions(event: TimelineEvent<'_>) -> Vec<&str> {
    let mut versions: Vec<&str> = event.scope.from.iter().map(String::as_str).collect();
    versions.stable_sort_by(|first, second| compare_naturally(first, second));
    versions
}

/// Returns the name of a single Shoot, or else their number.
pub(crate) fn name_shoots<'s>(shoots: impl IntoIterator<Item = &'s ShootId>) -> String {
    let shoots: BTreeSet<&ShootId> = shoots.into_iter().collect();
    match shoots.first() {
        Some(shoot) if shoots.len() == 1 => shoot.name.clone(),
        _ => pluralize(shoots.len(), "Shoot"),
    }
}

/// Returns what maintenance does first, and the first later update unless that matters less.
pub(crate) fn describe_maintenance(timeline: &Timeline) -> Option<String> {
    let updates = timeline.events().into_iter();
    let updates = updates.filter(|event| event.update().is_some());
    let mut clauses = Vec::new();
    for (time, events) in &group_by_key(updates.map(|event| (event.time, event))) {
        let when = match time {
            EventTime::Planned(_) => "in the next window".to_owned(),
            later => describe_time(*later),
        };
        let shoots = || events.iter().flat_map(|event| &event.scope.shoots);
        let drained = shoots().filter(|(_, nodes)| nodes.is_drained());
        let drained: Vec<_> = drained.map(|(shoot, _)| shoot).collect();
        let forced = events.iter();
        let forced = forced.filter(|event| event.update().is_some_and(|update| update.is_forced));
        let forced: Vec<_> = forced.flat_map(|event| event.scope.shoots.keys()).collect();
        if !drained.is_empty() && (forced.is_empty() || *time == EventTime::NEXT_WINDOW) {
            let is_replaced = shoots().all(|(_, nodes)| nodes.updated_in_place.maximum == 0);
            let verb = if is_replaced { "replaces" } else { "drains" };
            clauses.push(format!(
                "{verb} the nodes of {} {when}",
                name_shoots(drained)
            ));
            break;
        }
        clauses.push(match forced.is_empty() {
            true => format!("updates {} {when}", name_shoots(shoots().map(|(id, _)| id))),
            false => format!("forces an upgrade of {} {when}", name_shoots(forced)),
        });
        if *time != EventTime::NEXT_WINDOW {
            break;
        }
    }
    (!clauses.is_empty()).then(|| format!("maintenance {}", join_with_and(&clauses)))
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
                from: sort_versions(event)
                    .into_iter()
                    .map(str::to_owned)
                    .collect(),
                to: update.to.clone(),
                forced: update.is_forced,
            }),
            nodes: event.nodes().replaced,
            nodes_in_place: event.nodes().updated_in_place,
            landscapes: landscapes
                .map(|(name, shoots)| LandscapeShootsJson { name, shoots })
                .collect(),
        }
    }
}
