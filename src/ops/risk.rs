//! Classifies impacts by the harm that they do to existing Shoots.
//!
//! The `diff` report orders its entries by this classification, and the `check` policy decides by it.

use std::collections::HashSet;

use crate::analysis::impact::harm::{earlier_expiration, upgrade_path_lost_at};
use crate::analysis::impact::{
    AffectedPool, ArtifactReplacement, Impact, ImpactCause, ImpactDetail, ImpactEntryKind,
    ImpactKind, RejectionScope,
};
use crate::analysis::messages::codes::codes;
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::source::Place;
use crate::ops::diff::ChangedObject;

/// A way in which a change harms an existing Shoot, most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum RiskKind {
    /// The API server or a provider webhook rejects every later update of the Shoot.
    UpdatesBlocked,
    /// A machine type, volume type, region, zone, version or profile in use becomes unavailable.
    Unavailable,
    /// The image version that a pool runs, or will be updated to, has no artifact in its region.
    NoArtifact,
    /// Maintenance fails in the next window.
    MaintenanceFails,
    /// A version in use expires, and there is no version to upgrade to.
    NoUpgradePath,
    /// Maintenance forces an upgrade that it did not force before, or forces it earlier.
    ForcedUpgrade,
    /// A pool gets a different flavor of the same image version.
    FlavorChanged,
    /// A pool gets a different artifact, such as an AMI, for the same image version.
    ArtifactChanged,
}

impl RiskKind {
    /// All kinds, most severe first.
    pub const ALL: &'static [Self] = &[
        Self::UpdatesBlocked,
        Self::Unavailable,
        Self::NoArtifact,
        Self::MaintenanceFails,
        Self::NoUpgradePath,
        Self::ForcedUpgrade,
        Self::FlavorChanged,
        Self::ArtifactChanged,
    ];
}

codes!(RiskKind {
    Self::UpdatesBlocked => "updatesBlocked",
    Self::Unavailable => "unavailable",
    Self::NoArtifact => "noArtifact",
    Self::MaintenanceFails => "maintenanceFails",
    Self::NoUpgradePath => "noUpgradePath",
    Self::ForcedUpgrade => "forcedUpgrade",
    Self::FlavorChanged => "flavorChanged",
    Self::ArtifactChanged => "artifactChanged",
});

/// The harm that an impact does to the Shoots in [`Impact::pools`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Risk {
    /// The kind of harm.
    pub kind: RiskKind,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
}

impl Risk {
    /// Returns whether the harm occurs at or before `deadline`.
    #[must_use]
    pub fn occurs_by(self, deadline: Time) -> bool {
        self.date.is_none_or(|date| date <= deadline)
    }

    fn after(kind: RiskKind, date: Time) -> Self {
        let date = (date > Time::MIN).then_some(date);
        Self { kind, date }
    }
}

impl<'a> ChangedObject<'a> {
    /// Pairs each impact with its risk. An impact that harms no Shoot in the input has none.
    #[must_use]
    pub fn classify_impacts(&self) -> Vec<(&Impact<'a>, Option<Risk>)> {
        let classifier = RiskClassifier::new(self);
        let impacts = self.impacts.iter();
        impacts
            .map(|impact| (impact, classifier.classify(impact)))
            .collect()
    }
}

/// Identifies a worker pool. The name is empty for a control plane.
type PoolId<'a> = (Place, &'a str);

/// A pool with an image name and a version that it runs. The image is empty for Kubernetes.
type RunningVersion<'a> = (PoolId<'a>, &'a str, &'a str);

fn pool_id<'a>(pool: &AffectedPool<'a>) -> PoolId<'a> {
    (pool.at, pool.pool)
}

fn running_versions<'a>(impact: &'a Impact<'a>) -> impl Iterator<Item = RunningVersion<'a>> {
    impact.entry.iter().flat_map(move |entry| {
        let pools = impact.pools.iter();
        pools.map(move |pool| (pool_id(pool), entry.of, &*entry.name))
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
    fn new(object: &'a ChangedObject<'a>) -> Self {
        let mut classifier = Self {
            withdrawn: HashSet::new(),
            incompatible: HashSet::new(),
            maintained: HashSet::new(),
            reconfigured: HashSet::new(),
        };
        for impact in object
            .impacts
            .iter()
            .filter(|impact| !impact.pools.is_empty())
        {
            let pools = impact.pools.iter().map(pool_id);
            match (impact.kind(), impact.list()) {
                (ImpactKind::Impossible, None) => classifier.incompatible.extend(pools),
                (ImpactKind::Impossible | ImpactKind::Removed, _) => {
                    classifier.withdrawn.extend(running_versions(impact));
                }
                (ImpactKind::Classification, _)
                    if earlier_expiration(impact) == Some(Time::MIN) =>
                {
                    classifier.withdrawn.extend(running_versions(impact));
                }
                (ImpactKind::Maintenance, _) if impact.after.is_some() => {
                    classifier.maintained.extend(running_versions(impact));
                }
                (
                    ImpactKind::Changed,
                    Some(
                        ImpactEntryKind::MachineType
                        | ImpactEntryKind::ImageVersion
                        | ImpactEntryKind::Architecture,
                    ),
                ) if object.item.object.kind == ObjectKind::Shoot => {
                    classifier.reconfigured.extend(pools);
                }
                _ => {}
            }
        }
        classifier
    }

    fn classify(&self, impact: &'a Impact<'a>) -> Option<Risk> {
        let first_pool = pool_id(impact.pools.first()?);
        let kind = match &impact.what {
            ImpactDetail::Impossible { refusal, .. } => match refusal {
                // The Shoot's own update is rejected, so the running Shoot is unaffected.
                Some(RejectionScope::Change) => return None,
                Some(RejectionScope::EveryUpdate) => RiskKind::UpdatesBlocked,
                _ => RiskKind::Unavailable,
            },
            ImpactDetail::NoArtifact(missing, _) if missing.webhook.is_some() => {
                RiskKind::UpdatesBlocked
            }
            ImpactDetail::NoArtifact(..) | ImpactDetail::Maintenance(Some(_)) => {
                RiskKind::NoArtifact
            }
            ImpactDetail::Removed if impact.list() == Some(ImpactEntryKind::WorkerPool) => {
                return None;
            }
            ImpactDetail::Removed | ImpactDetail::Incompatible => RiskKind::Unavailable,
            ImpactDetail::Changed if disables_entry(impact) => RiskKind::Unavailable,
            ImpactDetail::Flavor | ImpactDetail::Artifact(_)
                if self.reconfigured.contains(&first_pool) =>
            {
                return None;
            }
            ImpactDetail::Flavor => RiskKind::FlavorChanged,
            ImpactDetail::Artifact(moves) if replaces_artifact(moves, &impact.pools) => {
                RiskKind::ArtifactChanged
            }
            ImpactDetail::Maintenance(None) if impact.after.as_deref() == Some("fails") => {
                RiskKind::MaintenanceFails
            }
            ImpactDetail::Maintenance(None) if self.is_forced(impact) => RiskKind::ForcedUpgrade,
            ImpactDetail::Stuck(_) => {
                return upgrade_path_lost_at(impact)
                    .map(|date| Risk::after(RiskKind::NoUpgradePath, date));
            }
            ImpactDetail::Classification => return self.forced_by_expiration(impact),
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

    fn is_forced(&self, maintenance: &'a Impact<'a>) -> bool {
        maintenance.after.is_some()
            && running_versions(maintenance).any(|running| {
                self.withdrawn.contains(&running) || self.incompatible.contains(&running.0)
            })
    }

    fn forced_by_expiration(&self, impact: &'a Impact<'a>) -> Option<Risk> {
        let date = earlier_expiration(impact)?;
        // A maintenance impact is more specific, because it has the target version.
        let covered = date == Time::MIN
            && running_versions(impact).all(|running| self.maintained.contains(&running));
        (!covered).then(|| Risk::after(RiskKind::ForcedUpgrade, date))
    }
}

/// Returns whether a type becomes unusable or a setting is turned off.
fn disables_entry(impact: &Impact<'_>) -> bool {
    impact.causes.contains(&ImpactCause::NotUsable)
        || impact.list() == Some(ImpactEntryKind::Setting)
            && impact.after.as_deref() == Some("false")
}

/// Returns whether a pool had an artifact before. Adding a missing one does no harm.
fn replaces_artifact(moves: &[ArtifactReplacement<'_>], pools: &[AffectedPool<'_>]) -> bool {
    let regions: HashSet<&str> = pools.iter().map(|pool| pool.region).collect();
    moves.iter().any(|moved| {
        moved.before.is_some() && (moved.region.is_empty() || regions.contains(moved.region))
    })
}
