//! What a change does to running Shoots, and when: the node plan and the forecasts as one list.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cpcap_analysis::forecast::FlavorChange;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Place;
use cpcap_gardener::nodes::{
    CauseKind, HibernationKind, NodeAction, NodeCause, NodeRange, NodeTiming, PoolChange,
};

use super::releases::ReleaseTotals;
use crate::impact::{AffectedPool, ReleaseEffect, ReleaseEffectKind, ShootUpdate};
use crate::plan::{DeletionOutcome, NodePlan, ShootEvent, ShootPlan};

/// The events of one or more landscapes.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    events: BTreeMap<(EventTime, EventKind), EventScope>,
    /// What sets the updates apart from routine ones, except for the risks to known pools.
    pub releases: ReleaseTotals,
}

/// When something happens, earliest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventTime {
    Planned(NodeTiming),
    /// Repeatedly, by a hibernation schedule. Holds the first time if that is known.
    Scheduled(Option<Time>),
    /// Once someone confirms the deletion of a Shoot.
    OnceConfirmed,
    /// In the first maintenance window after a lifecycle date.
    After(Time),
}

impl EventTime {
    pub const NEXT_WINDOW: Self = Self::Planned(NodeTiming::MaintenanceWindow);
}

/// What happens, most disruptive first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventKind {
    DeleteShoot,
    Hibernate,
    RemoveNodes,
    ReplaceNodes,
    UpdateNodesInPlace,
    /// The provider may replace the nodes.
    MayReplaceNodes,
    Update(VersionUpdate),
    RestartKubelet,
}

/// An update by maintenance.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionUpdate {
    /// Empty for Kubernetes.
    pub image: String,
    pub to: String,
    pub is_forced: bool,
    pub drains_nodes: bool,
}

/// The Shoots that an event reaches.
#[derive(Clone, Debug, Default)]
pub struct EventScope {
    /// The versions that an update starts from.
    pub from: BTreeSet<String>,
    pub shoots: BTreeMap<ShootId, ShootNodes>,
    /// The names of the pools that an update moves to another flavor.
    pub flavors: BTreeMap<Arc<FlavorChange>, Vec<(ShootId, String)>>,
}

/// Identifies a Shoot across landscapes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ShootId {
    pub landscape: Option<String>,
    /// `namespace/name`
    pub name: String,
    /// Distinguishes Shoots of the same name if no landscapes are configured.
    place: Place,
}

/// The nodes of one Shoot that an event drains.
#[derive(Clone, Copy, Debug, Default)]
pub struct ShootNodes {
    /// The nodes that are replaced or removed.
    pub replaced: NodeRange,
    pub updated_in_place: NodeRange,
}

/// One row of the timeline.
#[derive(Clone, Copy, Debug)]
pub struct TimelineEvent<'t> {
    pub time: EventTime,
    pub kind: &'t EventKind,
    pub scope: &'t EventScope,
}

impl ShootId {
    pub(super) fn new(landscape: Option<&str>, shoot: &AffectedPool<'_>) -> Self {
        Self {
            landscape: landscape.map(str::to_owned),
            name: qualified_name(shoot.namespace, shoot.shoot),
            place: shoot.at,
        }
    }
}

impl ShootNodes {
    fn add(&mut self, nodes: NodeRange, is_in_place: bool) {
        if is_in_place {
            self.updated_in_place += nodes;
        } else {
            self.replaced += nodes;
        }
    }

    /// The total of the updates in one window, which drains a pool once for both its Kubernetes
    /// version and its image.
    pub fn drained_by(events: &[TimelineEvent<'_>]) -> Self {
        let mut shoots: BTreeMap<&ShootId, (Self, Self)> = BTreeMap::new();
        for event in events {
            let is_image = event.update().is_some_and(|update| !update.image.is_empty());
            for (shoot, nodes) in &event.scope.shoots {
                let (kubernetes, images) = shoots.entry(shoot).or_default();
                if is_image { images } else { kubernetes }.add_all(*nodes);
            }
        }
        let size =
            |nodes: &Self| nodes.replaced.maximum.saturating_add(nodes.updated_in_place.maximum);
        let mut total = Self::default();
        for (kubernetes, images) in shoots.into_values() {
            total.add_all(std::cmp::max_by_key(kubernetes, images, size));
        }
        total
    }

    fn add_all(&mut self, other: Self) {
        self.replaced += other.replaced;
        self.updated_in_place += other.updated_in_place;
    }

    pub fn is_drained(self) -> bool {
        self.replaced.maximum > 0 || self.updated_in_place.maximum > 0
    }
}

impl TimelineEvent<'_> {
    pub fn update(&self) -> Option<&VersionUpdate> {
        match self.kind {
            EventKind::Update(update) => Some(update),
            _ => None,
        }
    }

    /// The sum over all Shoots.
    pub fn nodes(self) -> ShootNodes {
        let mut total = ShootNodes::default();
        for nodes in self.scope.shoots.values() {
            total.add_all(*nodes);
        }
        total
    }

    /// Workloads keep running while kubelet restarts, and an automatic update is what the Shoot's
    /// owner asked for.
    pub fn is_disturbing(self) -> bool {
        match self.kind {
            EventKind::RestartKubelet => false,
            EventKind::Update(update) => update.is_forced || self.nodes().is_drained(),
            _ => true,
        }
    }
}

impl Timeline {
    pub(super) fn add_updates(&mut self, landscape: Option<&str>, updates: &[&ShootUpdate<'_>]) {
        for located in updates {
            let update = &located.update;
            let (image, from) = update.from;
            let time = update.date.map_or(EventTime::NEXT_WINDOW, EventTime::After);
            let kind = EventKind::Update(VersionUpdate {
                image: image.to_owned(),
                to: update.to.to_owned(),
                is_forced: update.is_forced,
                drains_nodes: update.drains_nodes(),
            });
            let scope = self.events.entry((time, kind)).or_default();
            scope.from.insert(from.to_owned());
            let shoot = ShootId::new(landscape, &located.shoot);
            if let Some(change) = &update.flavor {
                let pools = scope.flavors.entry(Arc::clone(change)).or_default();
                pools.push((shoot.clone(), located.shoot.pool.to_owned()));
                if change.risk().is_none() {
                    let effect = ReleaseEffect::new(
                        ReleaseEffectKind::for_flavor(change),
                        (image, update.to),
                    );
                    let reached = self.releases.add(landscape, effect, &[located.shoot]);
                    reached.omitted_by_machines.extend(change.omitted_by_machine.iter().cloned());
                }
            }
            if let Some(version) = update.unavailable {
                let effect = ReleaseEffect::new(ReleaseEffectKind::Unavailable, (image, version));
                self.releases.add(landscape, effect, &[located.shoot]);
            }
            let nodes = scope.shoots.entry(shoot).or_default();
            for pool in &located.drained {
                nodes.add(pool.nodes, pool.is_in_place);
            }
        }
    }

    pub(super) fn add_node_plan(&mut self, landscape: Option<&str>, plan: &NodePlan<'_>) {
        for shoot in &plan.shoots {
            let id = ShootId::new(landscape, &shoot.affected());
            for (time, kind, nodes) in list_planned_events(shoot) {
                let is_in_place = kind == EventKind::UpdateNodesInPlace;
                let scope = self.events.entry((time, kind)).or_default();
                scope.shoots.entry(id.clone()).or_default().add(nodes, is_in_place);
            }
        }
    }

    /// Adds the events of another landscape.
    pub(super) fn merge(&mut self, other: &Self) {
        for (key, added) in &other.events {
            let scope = self.events.entry(key.clone()).or_default();
            scope.from.extend(added.from.iter().cloned());
            scope.shoots.extend(added.shoots.clone());
            for (change, pools) in &added.flavors {
                scope.flavors.entry(Arc::clone(change)).or_default().extend_from_slice(pools);
            }
        }
        self.releases.merge(other.releases.clone());
    }

    /// Ordered by time, and then by the number of Shoots.
    pub fn events(&self) -> Vec<TimelineEvent<'_>> {
        let mut events: Vec<_> = self
            .events
            .iter()
            .map(|((time, kind), scope)| TimelineEvent { time: *time, kind, scope })
            .collect();
        events.stable_sort_by_key(|event| (event.time, Reverse(event.scope.shoots.len())));
        events
    }

    /// Whether an update starts from a version. `image` is empty for Kubernetes.
    pub fn updates_from(&self, image: &str, version: &str) -> bool {
        self.events.iter().any(|((_, kind), scope)| {
            matches!(kind, EventKind::Update(update) if update.image == image)
                && scope.from.contains(version)
        })
    }

    /// Whether an event drains nodes, or is an upgrade that the Shoot's owner did not ask for.
    pub(crate) fn has_disturbing_event(&self) -> bool {
        let mut events = self.events().into_iter();
        events.any(|event| event.is_disturbing() && *event.kind != EventKind::MayReplaceNodes)
    }

    /// Whether maintenance drains nodes or forces an upgrade.
    pub fn has_disturbing_update(&self) -> bool {
        self.events().into_iter().any(|event| event.update().is_some() && event.is_disturbing())
    }
}

/// Returns what the node plan does to a Shoot, with the nodes that each event drains.
fn list_planned_events(shoot: &ShootPlan<'_>) -> Vec<(EventTime, EventKind, NodeRange)> {
    if let ShootEvent::Deleted(outcome) = shoot.event {
        let time = match outcome {
            DeletionOutcome::Confirmed => EventTime::Planned(NodeTiming::Immediate),
            DeletionOutcome::Unconfirmed => EventTime::OnceConfirmed,
            DeletionOutcome::Rejected(_) => return Vec::new(),
        };
        let nodes = shoot.pools.iter().map(PoolChange::removed_nodes).sum();
        return vec![(time, EventKind::DeleteShoot, nodes)];
    }
    let mut events = Vec::new();
    for hibernation in &shoot.hibernations {
        let time = match hibernation.kind {
            HibernationKind::Now => EventTime::Planned(NodeTiming::Immediate),
            HibernationKind::Scheduled { first, .. } => EventTime::Scheduled(first),
            HibernationKind::Moved { .. }
            | HibernationKind::LessOften
            | HibernationKind::Unscheduled => continue,
        };
        events.push((time, EventKind::Hibernate, hibernation.nodes));
    }
    for pool in &shoot.pools {
        let find_time = |causes: Vec<&NodeCause>| {
            let timing = causes.iter().map(|cause| cause.timing).min();
            EventTime::Planned(timing.unwrap_or(pool.timing))
        };
        let removed = pool.removed_nodes();
        let hibernates = pool.causes.iter().any(|cause| cause.kind == CauseKind::Hibernates);
        if removed.maximum > 0 && !hibernates {
            let time = find_time(pool.size_causes().collect());
            events.push((time, EventKind::RemoveNodes, removed));
        }
        let (kind, nodes) = match pool.action {
            _ if pool.nodes.maximum == 0 => continue,
            NodeAction::Roll => (EventKind::ReplaceNodes, pool.nodes),
            NodeAction::InPlace => (EventKind::UpdateNodesInPlace, pool.nodes),
            NodeAction::Unknown => (EventKind::MayReplaceNodes, pool.nodes),
            NodeAction::None if pool.restarts_kubelet => {
                (EventKind::RestartKubelet, NodeRange::default())
            }
            NodeAction::Create | NodeAction::Delete | NodeAction::None => continue,
        };
        events.push((find_time(pool.action_causes().collect()), kind, nodes));
    }
    events
}
