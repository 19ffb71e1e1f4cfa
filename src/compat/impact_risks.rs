//! The released `risk` of an impact. It is derived for JSON and the library, and decides nothing.

use std::collections::HashSet;

use crate::base::config::risk::RiskKind;
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::source::Place;
use crate::compare::impact::{
    AffectedPool, ArtifactReplacement, Change, ChangeValue, Impact, ImpactCause, ImpactDetail,
    ImpactEntryKind, ImpactKind, RejectionScope, Risk,
};
use crate::compare::plan::{ChangedObject, ComparedObject};
use crate::compare::verdict::Assessment;

impl<'a> ChangedObject<'a> {
    /// Pairs each impact with its risk. An impact that harms no Shoot in the input has none.
    #[must_use]
    pub fn classify_impacts(&self) -> Vec<(&Impact<'a>, Option<Risk>)> {
        let changes: Vec<_> = self.impacts.iter().cloned().map(Change::from).collect();
        let risks = label_changes(self, &changes);
        self.impacts.iter().zip(risks).collect()
    }
}

impl Assessment<'_> {
    /// Returns, for each object, the label of each impact that has a part in a reported risk.
    pub(crate) fn impact_risks(&self) -> Vec<Vec<Option<Risk>>> {
        let is_reported = |object: ComparedObject<'_>, change: &Change<'_>, label: &Risk| {
            let mut risks = change.pools.iter().flat_map(|pool| self.risks.of_shoot(object, pool));
            // The removal of a whole profile is an error, and has no forecast.
            change.entry.is_none() && change.images.is_empty()
                || risks.any(|risk| risk.kind <= label.kind && change.involves(&risk.entries))
        };
        let objects = self.comparison.objects().map(|object| {
            let changes = &object.details.changes;
            let labels = changes.iter().zip(label_changes(&object, changes));
            labels
                .map(|(change, label)| label.filter(|label| is_reported(object, change, label)))
                .collect()
        });
        objects.collect()
    }
}

/// Returns the harm that each change of an object suggests.
pub(super) fn label_changes(
    object: &ChangedObject<'_>,
    changes: &[Change<'_>],
) -> Vec<Option<Risk>> {
    let classifier = RiskClassifier::new(changes, object.item.object.kind == ObjectKind::Shoot);
    changes.iter().map(|change| classifier.classify(change)).collect()
}

/// Identifies a worker pool. The name is empty for a control plane.
type PoolId<'a> = (Place, &'a str);

/// A pool with an image name and a version that it runs. The image is empty for Kubernetes.
type RunningVersion<'a> = (PoolId<'a>, &'a str, &'a str);

fn pool_id<'a>(pool: &AffectedPool<'a>) -> PoolId<'a> {
    (pool.at, pool.pool)
}

fn running_versions<'a>(change: &'a Change<'a>) -> impl Iterator<Item = RunningVersion<'a>> {
    change.entry.iter().flat_map(move |entry| {
        change.pools.iter().map(move |pool| (pool_id(pool), entry.of, &*entry.name))
    })
}

/// Holds what the impacts of one object imply for each other.
struct RiskClassifier<'a> {
    /// Versions that the change expires immediately, removes or makes unusable for a pool.
    withdrawn: HashSet<RunningVersion<'a>>,
    /// Pools whose image version is no longer compatible with their machine type.
    incompatible: HashSet<PoolId<'a>>,
    /// Versions for which an impact describes the next maintenance window.
    maintained: HashSet<RunningVersion<'a>>,
    /// Pools whose own manifest selects a different machine type, image or architecture.
    reconfigured: HashSet<PoolId<'a>>,
}

impl<'a> RiskClassifier<'a> {
    fn new(changes: &'a [Change<'a>], is_shoot: bool) -> Self {
        let mut classifier = Self {
            withdrawn: HashSet::new(),
            incompatible: HashSet::new(),
            maintained: HashSet::new(),
            reconfigured: HashSet::new(),
        };
        for change in changes.iter().filter(|change| !change.pools.is_empty()) {
            let pools = change.pools.iter().map(pool_id);
            match (change.kind(), change.list()) {
                (ImpactKind::Impossible, None) => classifier.incompatible.extend(pools),
                (ImpactKind::Impossible | ImpactKind::Removed, _) => {
                    classifier.withdrawn.extend(running_versions(change));
                }
                (ImpactKind::Classification, _)
                    if change.earlier_expiration() == Some(Time::MIN) =>
                {
                    classifier.withdrawn.extend(running_versions(change));
                }
                (ImpactKind::Maintenance, _) if change.after.is_some() => {
                    classifier.maintained.extend(running_versions(change));
                }
                (
                    ImpactKind::Changed,
                    Some(
                        ImpactEntryKind::MachineType
                        | ImpactEntryKind::ImageVersion
                        | ImpactEntryKind::Architecture,
                    ),
                ) if is_shoot => {
                    classifier.reconfigured.extend(pools);
                }
                _ => {}
            }
        }
        classifier
    }

    fn classify(&self, change: &'a Change<'a>) -> Option<Risk> {
        let first_pool = pool_id(change.pools.first()?);
        let kind = match &change.what {
            ImpactDetail::Impossible { refusal, .. } => match refusal {
                // The Shoot's own update is rejected, so the running Shoot is unaffected.
                Some(RejectionScope::Change) => return None,
                Some(RejectionScope::EveryUpdate | RejectionScope::Webhook) => {
                    RiskKind::UpdatesBlocked
                }
                _ => RiskKind::Unavailable,
            },
            ImpactDetail::NoArtifact(missing, _) if missing.webhook.is_some() => {
                RiskKind::UpdatesBlocked
            }
            ImpactDetail::NoArtifact(..) | ImpactDetail::Maintenance(Some(_)) => {
                RiskKind::NoArtifact
            }
            ImpactDetail::Removed if change.list() == Some(ImpactEntryKind::WorkerPool) => {
                return None;
            }
            ImpactDetail::Removed | ImpactDetail::Incompatible => RiskKind::Unavailable,
            ImpactDetail::Changed if disables_entry(change) => RiskKind::Unavailable,
            ImpactDetail::Flavor | ImpactDetail::Artifact(_)
                if self.reconfigured.contains(&first_pool) =>
            {
                return None;
            }
            ImpactDetail::Flavor => RiskKind::FlavorChanged,
            ImpactDetail::Artifact(moves) if replaces_artifact(moves, &change.pools) => {
                RiskKind::ArtifactChanged
            }
            ImpactDetail::Maintenance(None) if change.fails() => RiskKind::MaintenanceFails,
            ImpactDetail::Maintenance(None) if self.is_forced(change) => RiskKind::ForcedUpgrade,
            ImpactDetail::Stuck(_) => {
                return change
                    .upgrade_path_lost_at()
                    .map(|date| Risk::after(RiskKind::NoUpgradePath, date));
            }
            ImpactDetail::Classification => return self.forced_by_expiration(change),
            ImpactDetail::Artifact(_)
            | ImpactDetail::Maintenance(None)
            | ImpactDetail::Changed
            | ImpactDetail::Default
            | ImpactDetail::Format
            | ImpactDetail::Vocabulary
            | ImpactDetail::Compatible
            | ImpactDetail::Added => return None,
        };
        Some(Risk { kind, date: None })
    }

    fn is_forced(&self, maintenance: &'a Change<'a>) -> bool {
        maintenance.after.is_some()
            && running_versions(maintenance).any(|running| {
                self.withdrawn.contains(&running) || self.incompatible.contains(&running.0)
            })
    }

    fn forced_by_expiration(&self, change: &'a Change<'a>) -> Option<Risk> {
        let date = change.earlier_expiration()?;
        // A maintenance impact is more specific, because it has the target version.
        let covered = date == Time::MIN
            && running_versions(change).all(|running| self.maintained.contains(&running));
        (!covered).then(|| Risk::after(RiskKind::ForcedUpgrade, date))
    }
}

/// Returns whether a type becomes unusable or a setting is turned off.
fn disables_entry(change: &Change<'_>) -> bool {
    change.causes.contains(&ImpactCause::NotUsable)
        || change.list() == Some(ImpactEntryKind::Setting)
            && change.after == Some(ChangeValue::Enabled(false))
}

/// Returns whether a pool had an artifact before. Adding a missing one does no harm.
fn replaces_artifact(moves: &[ArtifactReplacement<'_>], pools: &[AffectedPool<'_>]) -> bool {
    let regions: HashSet<&str> = pools.iter().map(|pool| pool.region).collect();
    moves.iter().any(|moved| {
        moved.before.is_some() && (moved.region.is_empty() || regions.contains(moved.region))
    })
}
