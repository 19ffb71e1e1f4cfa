//! Simulates the version updates of Shoot maintenance (`docs/gardener/maintenance.md`). These are
//! pure functions of the Shoot, its profile and the reference time, and produce no findings or
//! output.

#![expect(clippy::disallowed_methods, reason = "this is the planner")]

mod choose;
mod cluster;
mod dead_ends;
mod deprecated_targets;
mod excluded_targets;
mod image;
mod kubernetes;
mod missed_releases;
mod plan_cache;
mod sweep;
mod target_removal;
mod timeline;
mod upgrade_paths;

use std::collections::BTreeMap;

use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::normalised;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::pool::{Detach, TextPool};
use cpcap_base::{impl_detach, impl_detach_for_enum};

use crate::capability::WorkerRequirements;
use crate::matching::{self, IndexedMachineType, Matcher};

pub use dead_ends::{DeadEndVersion, StuckOn, Transition};
pub use deprecated_targets::{AffectedPoolFilter, DeprecatedTarget, DeprecatedTargetReason};
pub use excluded_targets::ExcludedTargets;
pub(crate) use image::ImageStep;
pub use image::{CandidateExclusion, ImageFilter, ImagesFault, InPlaceFault};
pub use kubernetes::KubernetesStep;
pub use plan_cache::PlanCache;
pub use target_removal::TargetRemoval;
pub use timeline::{SimulatedWindow, just_after};
pub use upgrade_paths::UpgradePath;

/// The default container runtime interface of a worker pool.
pub(crate) const DEFAULT_CRI: &str = "containerd";

/// The defaulted Shoot fields that are relevant to maintenance.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cluster<'t> {
    /// The Kubernetes version of the control plane.
    pub kubernetes: &'t str,
    /// The Shoot's automatic update settings.
    pub auto_update: AutoUpdate,
    pub pools: Vec<MaintainedPool<'t>>,
}

/// The components for which automatic updates are enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AutoUpdate {
    pub kubernetes: bool,
    pub images: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MaintainedPool<'t> {
    pub name: &'t str,
    pub machine_type: &'t str,
    pub architecture: &'t str,
    /// The machine image. Always set in a stored Shoot.
    pub image: Option<PoolImage<'t>>,
    pub cri: &'t str,
    pub container_runtimes: Vec<&'t str>,
    /// Whether its machines are updated in place.
    pub in_place: bool,
    pub kubernetes: Option<&'t str>,
    /// The pool's image requirements (worker capabilities preview).
    pub demand: WorkerRequirements,
}

/// The image of a pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PoolImage<'t> {
    pub name: &'t str,
    pub version: &'t str,
}

/// The outcome of a maintenance window for a version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<'t> {
    Stays(NoUpdateReason),
    Moves(VersionUpdate<'t>),
    /// An update is required, but there is no upgrade path.
    Fails {
        cause: UpdateCause<'t>,
        fault: UpdateFailure,
    },
}

impl<'p> Detach<'p> for Outcome<'_> {
    type Detached = Outcome<'p>;

    fn detach(self, pool: &'p TextPool) -> Outcome<'p> {
        match self {
            Self::Stays(reason) => Outcome::Stays(reason),
            Self::Moves(update) => Outcome::Moves(update.detach(pool)),
            Self::Fails { cause, fault } => Outcome::Fails { cause: cause.detach(pool), fault },
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoUpdateReason {
    /// No update is required, and automatic updates are disabled.
    NotAsked,
    /// No newer eligible version exists.
    UpToDate,
    /// The pool has no version of its own.
    Nothing,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionUpdate<'t> {
    pub to: &'t str,
    /// The target's current classification. `None` if a pool is capped at a control plane version
    /// that is missing from the profile.
    pub state: Option<CurrentClassification<'t>>,
    /// The target's index in the Kubernetes versions or in `Matcher::versions`.
    pub index: Option<usize>,
    pub cause: UpdateCause<'t>,
    pub how: UpdateMethod,
}

impl_detach!(VersionUpdate { to, state, cause; index, how });

/// The reason for an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UpdateCause<'t> {
    /// The update is forced because the current version is not found.
    Missing(Absence<'t>),
    /// The update is forced because the current version has expired.
    Expired,
    Automatic,
}

impl_detach_for_enum!(UpdateCause { Missing; Expired, Automatic });

/// Why maintenance does not find the current version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Absence<'t> {
    /// The version is not in the profile.
    Unlisted,
    /// The image name differs in case. Contains the profile's spelling.
    OtherCase(&'t str),
    /// The version is in the profile, but this filter excludes it.
    Filtered(ImageFilter<'t>),
}

impl_detach_for_enum!(Absence { OtherCase, Filtered; Unlisted });

/// How the target version was selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateMethod {
    /// An automatic update within the given scope.
    Automatic(UpdateScope),
    /// A forced update to the best version of the next available minor or major.
    Forced(ForcedUpdateScope),
    /// Capped at the control plane version, which a worker pool may not exceed.
    Capped,
}

/// The scope of an automatic update.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UpdateScope {
    /// Patch versions of the same minor.
    Minor,
    /// Any version of the same major.
    Major,
    Everything,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForcedUpdateScope {
    /// The next minor of the same major.
    Minor,
    Major,
}

/// The `updateStrategy` of a machine image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// `patch`
    Patch,
    /// `minor`
    Minor,
    /// `major`, or any unrecognized value.
    Major,
}

/// Why a forced update fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UpdateFailure {
    /// The `patch` strategy requires a higher minor of the same major, but none exists.
    NoHigherMinor,
    /// The `minor` strategy requires a higher major, but none exists.
    NoHigherMajor,
    /// The `major` strategy has no fallback for forced updates.
    CannotForce,
    /// There is no Kubernetes version of the next minor.
    NoNextMinor,
    /// The current version cannot be parsed.
    NotAVersion,
}

/// Why a version that passes the filters is ineligible for an automatic update.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CandidateSkipReason {
    /// Equal to the current version.
    Current,
    /// Lower than the current version.
    Lower,
    Preview,
    Expired,
    /// Outside the scope of the update strategy.
    Beyond(UpdateScope),
}

/// The plan of a maintenance window.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MaintenancePlan<'t> {
    /// The image update of each pool. If the lookup fails for one pool, no image is updated.
    pub images: Result<Vec<ImageStep<'t>>, ImagesFault>,
    /// The control plane's Kubernetes version.
    pub kubernetes: KubernetesStep<'t>,
    /// The worker pools' own Kubernetes versions.
    pub workers_kubernetes: Vec<KubernetesStep<'t>>,
}

/// A profile indexed for maintenance planning.
#[derive(Debug)]
pub struct Maintenance<'m, 'a, 't> {
    matcher: &'m Matcher<'a, 't>,
    /// The parsed form of each image version in the matcher, or `None` if it is invalid.
    numbers: Vec<Option<Version<'t>>>,
    /// The normalised minimum version for in-place updates to each image version, if valid.
    minimums: Vec<Option<Version<'static>>>,
    /// The normalised form of each Kubernetes version, or `None` if it is invalid.
    kubernetes: Vec<Option<Version<'static>>>,
    /// The parsed `spec.kubernetes.versions`, in profile order.
    kubernetes_numbers: Vec<Option<Version<'t>>>,
    /// Maps each normalised Kubernetes version to the index of its first occurrence.
    kubernetes_by_number: BTreeMap<Version<'static>, usize>,
    /// The kubelet constraint of each image version.
    constraints: Vec<KubeletConstraint>,
    /// Whether the versions in use count as expired.
    forces_updates: bool,
}

/// The kubelet version constraint of an image version.
#[derive(Debug)]
enum KubeletConstraint {
    Any,
    Constraint(Constraint),
    /// An invalid constraint, which no version satisfies.
    Unreadable,
}

impl ForcedUpdateScope {
    /// The version component that a forced update must not skip.
    fn component(self, version: &Version<'_>) -> u64 {
        match self {
            Self::Minor => version.minor,
            Self::Major => version.major,
        }
    }
}

impl Strategy {
    /// Parses an `updateStrategy` value.
    #[must_use]
    pub fn of(word: Option<&str>) -> Self {
        match word {
            Some("patch") => Self::Patch,
            Some("minor") => Self::Minor,
            _ => Self::Major,
        }
    }

    /// Returns the scopes that an automatic update tries, in order.
    fn automatic_scopes(self) -> impl Iterator<Item = UpdateScope> {
        let wider = match self {
            Self::Patch => None,
            Self::Minor | Self::Major => Some(self.reach()),
        };
        std::iter::once(UpdateScope::Minor).chain(wider)
    }

    /// Returns the scope of a forced update and the error to report if it contains no target.
    /// Returns `Err` if the strategy has no such scope.
    fn forced_scope(self) -> Result<(ForcedUpdateScope, UpdateFailure), UpdateFailure> {
        match self {
            Self::Patch => Ok((ForcedUpdateScope::Minor, UpdateFailure::NoHigherMinor)),
            Self::Minor => Ok((ForcedUpdateScope::Major, UpdateFailure::NoHigherMajor)),
            Self::Major => Err(UpdateFailure::CannotForce),
        }
    }

    /// Returns the widest scope of an automatic update.
    pub(crate) fn reach(self) -> UpdateScope {
        match self {
            Self::Patch => UpdateScope::Minor,
            Self::Minor => UpdateScope::Major,
            Self::Major => UpdateScope::Everything,
        }
    }

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Patch => "patch",
            Self::Minor => "minor",
            Self::Major => "major",
        }
    }
}

impl UpdateCause<'_> {
    /// Whether the update is forced regardless of the Shoot's settings.
    #[must_use]
    pub fn forces(&self) -> bool {
        *self != Self::Automatic
    }
}

impl<'t> Outcome<'t> {
    /// Returns the update, if any.
    #[must_use]
    pub fn moves(&self) -> Option<&VersionUpdate<'t>> {
        match self {
            Self::Moves(to) => Some(to),
            Self::Stays(_) | Self::Fails { .. } => None,
        }
    }

    /// Returns the reason for the update, or `None` if no update is attempted.
    #[must_use]
    pub fn cause(&self) -> Option<&UpdateCause<'t>> {
        match self {
            Self::Moves(VersionUpdate { cause, .. }) | Self::Fails { cause, .. } => Some(cause),
            Self::Stays(_) => None,
        }
    }

    /// Whether a required update has no upgrade path.
    #[must_use]
    pub fn fails(&self) -> bool {
        matches!(self, Self::Fails { .. })
    }
}

impl<'m, 'a, 't> Maintenance<'m, 'a, 't> {
    #[must_use]
    pub fn new(matcher: &'m Matcher<'a, 't>) -> Self {
        let numbers = matcher
            .versions()
            .iter()
            .map(|version| Version::parse(version.version.version().value))
            .collect();
        let minimum = |version: &matching::IndexedImageVersion<'a, 't>| {
            let updates = version.version.in_place_updates.as_ref()?;
            normalised::number(updates.min_version_for_update.value?)
        };
        let minimums = matcher.versions().iter().map(minimum).collect();
        let listed = matcher.profile().kubernetes_versions.iter();
        let listed = listed.map(|entry| *entry.version);
        let kubernetes: Vec<_> = listed.clone().map(normalised::number).collect();
        let mut kubernetes_by_number = BTreeMap::new();
        for (index, number) in kubernetes.iter().enumerate() {
            if let Some(number) = number {
                kubernetes_by_number.entry(*number).or_insert(index);
            }
        }
        let constraint = |text: &str| {
            Constraint::parse(text)
                .map_or(KubeletConstraint::Unreadable, KubeletConstraint::Constraint)
        };
        let constraints = matcher
            .versions()
            .iter()
            .map(|version| {
                version
                    .version
                    .kubelet_version_constraint
                    .map_or(KubeletConstraint::Any, constraint)
            })
            .collect();
        Self {
            matcher,
            numbers,
            minimums,
            kubernetes,
            kubernetes_numbers: listed.map(Version::parse).collect(),
            kubernetes_by_number,
            constraints,
            forces_updates: false,
        }
    }

    #[must_use]
    pub fn matcher(&self) -> &'m Matcher<'a, 't> {
        self.matcher
    }

    /// Returns the first machine type with the given name.
    #[must_use]
    pub fn machine(&self, name: &str) -> Option<&'m IndexedMachineType<'a, 't>> {
        self.matcher.find_machine(name).map(|index| &self.matcher.machines()[index])
    }

    /// Plans the image updates of all worker pools for a maintenance window at `now`.
    ///
    /// # Errors
    /// Fails if a pool's machine type or image is unknown, which blocks all image updates.
    pub fn images(
        &self,
        cluster: &Cluster<'t>,
        now: Time,
    ) -> Result<Vec<ImageStep<'t>>, ImagesFault> {
        cluster
            .pools
            .iter()
            .enumerate()
            .map(|(index, pool)| self.plan_image(index, pool, cluster, now))
            .collect()
    }

    /// Plans a maintenance window at `now`.
    #[must_use]
    pub fn plan(&self, cluster: &Cluster<'t>, now: Time) -> MaintenancePlan<'t> {
        let kubernetes =
            self.plan_kubernetes(cluster.kubernetes, cluster.auto_update.kubernetes, now);
        self.plan_pools(cluster, kubernetes, now)
    }

    /// Plans another window at the same time. `cluster` is the result of the `previous` plan, whose
    /// steps stay valid for everything that it left alone.
    pub fn plan_again(
        &self,
        cluster: &Cluster<'t>,
        previous: &MaintenancePlan<'t>,
        now: Time,
    ) -> MaintenancePlan<'t> {
        if previous.updates_kubernetes() {
            return self.plan(cluster, now);
        }
        let mut plan = previous.clone();
        for (index, step) in plan.images.iter_mut().flatten().enumerate() {
            if step.outcome.moves().is_some()
                && let Ok(next) = self.plan_image(index, &cluster.pools[index], cluster, now)
            {
                *step = next;
            }
        }
        plan
    }

    /// Completes a plan whose control plane update is known.
    fn plan_pools(
        &self,
        cluster: &Cluster<'t>,
        kubernetes: KubernetesStep<'t>,
        now: Time,
    ) -> MaintenancePlan<'t> {
        // Images are planned against the kubelet versions from before the upgrade.
        let images = self.images(cluster, now);
        let control_plane = kubernetes.outcome.moves().map_or(cluster.kubernetes, |to| to.to);
        let worker = |pool: &MaintainedPool<'t>| {
            self.plan_worker_kubernetes(
                pool.kubernetes,
                control_plane,
                cluster.auto_update.kubernetes,
                now,
            )
        };
        let workers_kubernetes = cluster.pools.iter().map(worker).collect();
        MaintenancePlan { images, kubernetes, workers_kubernetes }
    }
}

impl<'t> MaintenancePlan<'t> {
    /// Iterates over the outcomes of all versions.
    pub fn outcomes(&self) -> impl Iterator<Item = &Outcome<'t>> {
        let images = self.images.iter().flatten().map(|step| &step.outcome);
        let workers = self.workers_kubernetes.iter().map(|step| &step.outcome);
        images.chain(std::iter::once(&self.kubernetes.outcome)).chain(workers)
    }

    #[must_use]
    pub fn moves(&self) -> bool {
        self.outcomes().any(|outcome| outcome.moves().is_some())
    }

    #[must_use]
    pub fn fails(&self) -> bool {
        self.images.is_err() || self.outcomes().any(Outcome::fails)
    }

    /// Whether the control plane or a pool gets another Kubernetes version.
    pub fn updates_kubernetes(&self) -> bool {
        self.workers_kubernetes
            .iter()
            .chain([&self.kubernetes])
            .any(|step| step.outcome.moves().is_some())
    }

    /// Whether every version has the same outcome.
    #[must_use]
    pub fn is_equivalent(&self, other: &Self) -> bool {
        self.images.as_ref().err() == other.images.as_ref().err()
            && self.outcomes().eq(other.outcomes())
    }
}

impl<'t> Cluster<'t> {
    /// Returns the Shoot with the plan applied.
    #[must_use]
    pub fn after(&self, plan: &MaintenancePlan<'t>) -> Self {
        let mut after = self.clone();
        let to = |outcome: &Outcome<'t>| outcome.moves().map(|to| to.to);
        if let Some(to) = to(&plan.kubernetes.outcome) {
            after.kubernetes = to;
        }
        for (pool, step) in after.pools.iter_mut().zip(plan.images.iter().flatten()) {
            if let (Some(image), Some(to)) = (&mut pool.image, to(&step.outcome)) {
                image.version = to;
            }
        }
        for (pool, step) in after.pools.iter_mut().zip(&plan.workers_kubernetes) {
            pool.kubernetes = to(&step.outcome).or(pool.kubernetes);
        }
        after
    }
}
