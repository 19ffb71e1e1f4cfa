//! Shoot defaulting and admission: the default values, and each worker pool's version, flavor and
//! image reference.

mod flavors;
mod shoots;
mod write;

pub use shoots::{ResolvedFleet, resolve, resolve_fleet, resolve_single_shoot};
use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::ProfileName;
use cpcap_analysis::resolution::prepared::{PreparedProfile, UnresolvedShoot};
use cpcap_base::codes;
use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::impl_detach;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::time::Time;
use cpcap_base::yaml::AnnotationStep;
use cpcap_gardener::capability::{SelectionOutcome, WorkerRequirements};
use cpcap_gardener::provider::lookup::MissingArtifact;
use cpcap_gardener::shoot::{AdmittedShoot, DefaultSource, DefaultedField, PoolSkipReason};
use schemars::JsonSchema;
use serde::Serialize;

use crate::maintain::{DocumentLocation, find_pool_reference};

pub use flavors::PoolFlavor;

/// A Shoot after defaulting.
#[derive(Debug)]
#[non_exhaustive]
pub struct ResolvedShoot<'v> {
    /// The decoded object.
    pub item: &'v DecodedObject<'v>,
    /// Set if the result is incomplete because part of the profile is unreadable.
    pub unread: Option<UnresolvedShoot<'v>>,
    /// Its namespace.
    pub namespace: &'v str,
    /// Its name.
    pub name: &'v str,
    /// Its location.
    pub place: DocumentLocation<'v>,
    /// Its profile.
    pub profile: ProfileName<'v>,
    /// The location of its profile.
    pub profile_place: DocumentLocation<'v>,
    /// The time at which version classifications are evaluated.
    pub now: Time,
    /// The Kubernetes version of the control plane.
    pub kubernetes: ResolvedValue<'v>,
    /// Its worker pools, in source order.
    pub pools: Vec<ResolvedPool<'v>>,
    /// The defaults that the API server sets.
    pub filled: Vec<DefaultedField<'v>>,
    /// Whether the API server admits the Shoot.
    pub admitted: AdmissionResult,
    /// The admission errors.
    pub refusals: Vec<ShootRejection>,
    #[doc(hidden)]
    pub region: &'v str,
    /// The values that the stored Shoot supplies in place of a default.
    retained: Vec<DefaultedField<'v>>,
    /// Indices into `refusals`, by pool.
    by_pool: BTreeMap<Option<usize>, Vec<usize>>,
    /// One entry per pool.
    flavors: Vec<PoolFlavor>,
}

/// A value and, if it is a default, the rule that selected it.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonValue")]
pub struct ResolvedValue<'v> {
    /// The value.
    pub value: &'v str,
    /// The defaulting rule. Omitted if the Shoot specifies the value.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = DefaultSource::CODES))]
    pub rule: Option<DefaultSource>,
}

impl_detach!(ResolvedValue { value; rule });

/// The defaulting rules that applied, by pool index and field.
struct AppliedDefaults(BTreeMap<(Option<usize>, String), DefaultSource>);

impl AppliedDefaults {
    fn new(filled: &[DefaultedField<'_>]) -> Self {
        let rules = filled
            .iter()
            .map(|default| ((default.worker, format_relative_path(default)), default.rule));
        Self(rules.collect())
    }

    /// Attaches the defaulting rule to a value. `field` is relative to the pool, or to `spec`.
    fn annotate<'v>(&self, pool: Option<usize>, field: &str, value: &'v str) -> ResolvedValue<'v> {
        let rule = self.0.get(&(pool, field.to_owned())).copied();
        ResolvedValue { value, rule }
    }
}

/// The path of the Kubernetes version of a Shoot or a worker pool.
const KUBERNETES: &str = "kubernetes.version";

/// A worker pool after defaulting.
#[derive(Debug)]
pub struct ResolvedPool<'v> {
    /// Its name.
    pub name: &'v str,
    /// Its Kubernetes version: its own, or the control plane's.
    pub kubernetes: ResolvedValue<'v>,
    /// Whether the pool specifies its own Kubernetes version.
    pub own_kubernetes: bool,
    /// Its machine type.
    pub machine_type: &'v str,
    /// The architecture of its machines.
    pub architecture: ResolvedValue<'v>,
    /// The name of its image.
    pub image: ResolvedValue<'v>,
    /// The version of its image.
    pub version: ResolvedValue<'v>,
    /// The image version's current classification, if the profile defines the version.
    pub classification: Option<CurrentClassification<'v>>,
    /// The preferred flavor, if the image version has flavors. [`ResolvedShoot::used_flavor`] also takes
    /// the region into account.
    pub flavor: Option<&'v SelectionOutcome>,
    /// The provider's image reference or the lookup error. `None` if it cannot be determined.
    pub artifact: Option<Result<String, MissingArtifact>>,
    /// Whether the API server admits the pool.
    pub admitted: AdmissionResult,
}

/// Whether the API server admits a Shoot or worker pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdmissionResult {
    /// It passed validation.
    Yes,
    /// It is rejected.
    No,
    /// The result cannot be determined.
    Unknown(UnknownAdmission),
}

codes!(AdmissionResult { Self::Yes => "yes", Self::No => "no", Self::Unknown(_) => "unknown" });

/// Why the admission result cannot be determined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownAdmission {
    /// Validation stopped before reaching the worker pools.
    Unjudged(PoolSkipReason),
    /// An error was found but not reported, because it is suppressed or depends on an unreadable
    /// field.
    Unsaid,
    /// The result is unknown for some worker pools.
    Pools,
    /// Part of the profile is unreadable.
    Unread,
    /// The file defines the Shoot or its profile several times, and any definition may take effect.
    Copies,
}

impl AdmissionResult {
    /// The result for one pool, ignoring errors elsewhere in the Shoot.
    fn for_pool(index: usize, admitted: &AdmittedShoot<'_>, rejections: &[ShootRejection]) -> Self {
        if rejections.iter().any(|rejection| rejection.pool == Some(index)) {
            Self::No
        } else if admitted.faults().any(|problem| problem.worker == Some(index)) {
            Self::Unknown(UnknownAdmission::Unsaid)
        } else {
            admitted
                .unjudged
                .map_or(Self::Yes, |reason| Self::Unknown(UnknownAdmission::Unjudged(reason)))
        }
    }

    fn for_shoot(
        pools: &[ResolvedPool<'_>],
        admitted: &AdmittedShoot<'_>,
        rejections: &[ShootRejection],
    ) -> Self {
        if !rejections.is_empty() {
            Self::No
        } else if admitted.faults().next().is_some() {
            Self::Unknown(UnknownAdmission::Unsaid)
        } else if pools.iter().any(|pool| pool.admitted != Self::Yes) {
            Self::Unknown(UnknownAdmission::Pools)
        } else {
            Self::Yes
        }
    }
}

/// An admission error of a Shoot.
#[derive(Clone, Debug)]
pub struct ShootRejection {
    /// The index of the affected worker pool, if any.
    pub pool: Option<usize>,
    /// The name of the lint rule.
    pub rule: &'static str,
    /// The path as the API server prints it.
    pub field: FieldPath,
    /// The API server's error type.
    pub error_type: Option<ErrorType>,
    /// The error message.
    pub message: String,
}

impl ShootRejection {
    /// Converts a finding. `prefix` is the object's path within a `List`.
    fn new(finding: &Finding, prefix: &FieldPath) -> Self {
        let path = FieldPath::of(finding.field.below(prefix).unwrap_or_default());
        let pool =
            path.after(["spec", "provider", "workers"]).and_then(|below| below.first()?.position());
        Self {
            pool,
            rule: finding.rule,
            field: finding.field.clone(),
            error_type: finding.error_type,
            message: finding.display_message().split_whitespace().collect::<Vec<_>>().join(" "),
        }
    }
}

impl<'v> ResolvedPool<'v> {
    /// Resolves all pools of a defaulted Shoot.
    fn resolve_all(
        stored: &Shoot<'v>,
        profile: &PreparedProfile<'v>,
        admitted: &AdmittedShoot<'_>,
        rejections: &[ShootRejection],
        rules: &AppliedDefaults,
    ) -> Vec<Self> {
        let catalog = &profile.offer;
        let knows_region = admitted.knows_region();
        let pool = |(position, worker): (usize, &Worker<'v>)| {
            let (image, version) = worker
                .image
                .map_or(("", ""), |image| (*image.name, image.version.unwrap_or_default()));
            let pool_kubernetes = worker.kubernetes_version();
            let index = catalog.version(image, version);
            let machine = catalog.machine(*worker.machine_type);
            let flavor = machine.zip(index).and_then(|(machine, version)| {
                let machine = catalog.machine_at(machine);
                let version = catalog.version_at(version);
                let requirements = WorkerRequirements::of(worker, *stored.provider.provider_type);
                let matcher = catalog.matcher;
                let has_flavors = !matcher.vocabulary().is_empty() && !version.flavors.is_empty();
                has_flavors.then(|| &matcher.answer_for(machine, version, requirements).selected)
            });
            let pool_value = |field, value| rules.annotate(Some(position), field, value);
            Self {
                name: *worker.name,
                kubernetes: pool_kubernetes.map_or_else(
                    || rules.annotate(None, KUBERNETES, *stored.kubernetes_version),
                    |kubernetes| pool_value(KUBERNETES, *kubernetes),
                ),
                own_kubernetes: pool_kubernetes.is_some(),
                machine_type: *worker.machine_type,
                architecture: pool_value(
                    "machine.architecture",
                    worker.architecture.unwrap_or_default(),
                ),
                image: pool_value("machine.image.name", image),
                version: pool_value("machine.image.version", version),
                classification: index.map(|index| catalog.matcher.current(index, catalog.now)),
                flavor,
                artifact: match index {
                    Some(index) if knows_region => {
                        find_pool_reference(profile, stored, worker, index)
                    }
                    _ => None,
                },
                admitted: AdmissionResult::for_pool(position, admitted, rejections),
            }
        };
        stored.workers.iter().enumerate().map(pool).collect()
    }
}

impl<'v> ResolvedShoot<'v> {
    /// Returns the flavor that the pool at this index gets in the Shoot's region. It differs from
    /// [`ResolvedPool::flavor`] if the preferred flavor has no artifact there.
    #[must_use]
    #[doc(hidden)]
    pub fn used_flavor(&self, pool: usize) -> Option<SelectionOutcome> {
        match self.pool_flavor(pool).and_then(|flavor| flavor.fallback) {
            Some(fallback) => Some(SelectionOutcome::One(fallback.used)),
            None => self.pools.get(pool)?.flavor.cloned(),
        }
    }

    #[doc(hidden)]
    pub fn pool_flavor(&self, pool: usize) -> Option<&PoolFlavor> {
        self.flavors.get(pool)
    }

    /// The errors of one pool or, for `None`, those outside any pool.
    #[doc(hidden)]
    pub fn rejections(&self, pool: Option<usize>) -> impl Iterator<Item = &ShootRejection> {
        self.by_pool.get(&pool).into_iter().flatten().filter_map(|index| self.refusals.get(*index))
    }
}

/// The path of a defaulted field, relative to its pool or to `spec`.
fn format_relative_path(filled: &DefaultedField<'_>) -> String {
    let skipped = if filled.worker.is_some() { 4 } else { 1 };
    let name = |step: &AnnotationStep| match step {
        AnnotationStep::Key(name) => name.clone(),
        AnnotationStep::Item(index) => index.to_string(),
    };
    filled.path.iter().skip(skipped).map(name).collect::<Vec<_>>().join(".")
}
