//! The errors of a Shoot that depend on its profile, or on the defaults from that.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::source::Span;

use crate::matching::DefaultFault;
use crate::provider::lookup::NoArtifact;
use crate::provider::shoots;

/// A validation error, with its location and cause.
#[derive(Clone, Debug)]
pub struct ShootError<'a> {
    /// The path, as the API server prints it.
    pub path: FieldPath,
    /// The location in the manifest.
    pub span: Span,
    /// `None` for a warning, or for a rejection without a field error.
    pub error: Option<ErrorType>,
    pub value: &'a str,
    /// The index of the worker pool.
    pub worker: Option<usize>,
    pub reason: ShootErrorReason<'a>,
}

/// The cause of an error, grouped by the stage that finds it.
#[derive(Clone, Debug)]
pub enum ShootErrorReason<'a> {
    // The mutator.
    /// The profile reference is invalid.
    Reference(ProfileReferenceError),
    /// The Kubernetes version cannot be defaulted.
    NoKubernetesVersion {
        /// Whether the value is not a valid version prefix.
        malformed: bool,
    },
    /// The machine image cannot be defaulted.
    NoImage(DefaultFault),

    // Static validation.
    /// There is no profile reference. `cloudProfileName` counts as one even where it is forbidden.
    NoProfile,
    Missing(MissingShootField),
    /// `cloudProfileName` is set on Kubernetes 1.34 or later.
    RetiredProfileName,
    /// Two Kubernetes versions cannot be compared because one does not parse.
    UnreadableVersion,
    /// A pool's Kubernetes version is newer than the control plane, or too old for it.
    Skew {
        control_plane: &'a str,
        at: Span,
        /// Whether the pool is newer.
        above: bool,
    },

    // Updates.
    /// An immutable field changed.
    Immutable {
        name: &'static str,
        old: String,
        why: ImmutabilityReason,
        /// The location of the old value.
        old_at: Span,
    },
    /// The Shoot switches to or from workerless.
    WorkersComeOrGo {
        /// Whether the new object has workers.
        now: bool,
        /// The mutator fails before static validation.
        mutator: bool,
    },
    /// A Kubernetes version is downgraded, or skips a minor version.
    KubernetesStep {
        old: &'a str,
        down: bool,
        /// The pool inherits the version of the control plane.
        follows: bool,
    },
    /// The image of an in-place pool is downgraded.
    ImageStep {
        old: &'a str,
    },
    /// The image versions of an in-place pool cannot be compared.
    ImageStepUnreadable {
        old: Option<&'a str>,
    },

    // Admission.
    /// The Shoot cannot switch to the new profile.
    Move(ProfileSwitchError<'a>),
    /// A Kubernetes version is unknown or inactive.
    KubernetesVersion {
        /// Its classification and location, if the profile lists it.
        state: Option<(CurrentClassification<'a>, Span)>,
        /// The acceptable versions.
        supported: Vec<&'a str>,
        /// The acceptable versions that are classified as preview.
        preview: Vec<&'a str>,
        /// Whether inactive versions are acceptable too.
        any: bool,
    },
    /// The Kubernetes version of the control plane does not parse.
    UnreadableControlPlane,
    /// The region is not in the profile.
    UnknownRegion(Vec<&'a str>),
    /// Access restrictions cannot be checked because the region is unknown. This is reported in
    /// addition to `UnknownRegion`.
    RestrictionsWithoutRegion,
    /// The region does not have the access restriction.
    UnknownRestriction(Vec<&'a str>),
    /// The profile does not allow pinning control plane zones.
    ZonePinning(Span),
    /// The provider type differs from that of the profile.
    ProviderType {
        profile: &'a str,
        at: Span,
    },
    /// A `providerConfig` uses the internal API version.
    InternalConfig,
    /// The pools' minimum sizes add up to more than `maxNodesTotal`.
    NodeLimit {
        /// The sum of the minimums.
        minimum: i64,
        limit: i64,
        /// The location of the limit in the profile.
        at: Span,
    },
    /// The architecture is none of these.
    UnknownArchitecture(&'static [&'static str]),
    /// The profile lacks the machine type.
    UnknownMachineType(Vec<&'a str>),
    /// The machine type of an unchanged pool was removed from a profile with capabilities, which
    /// causes an internal error.
    LostMachineType,
    /// The machine type cannot be used by the pool.
    UnfitMachineType(Vec<MachineTypeCause<'a>>),
    /// The profile lacks the image version.
    UnknownImage {
        image: &'a str,
        /// Whether the profile has the image.
        known: bool,
        /// The usable versions of the image.
        supported: Vec<&'a str>,
    },
    /// The image version cannot be used by the pool.
    UnfitImage {
        /// The index of the image version in the matcher.
        version: usize,
        causes: Vec<ImageCause<'a>>,
    },
    /// The capabilities of the machine type and the image version are incompatible.
    IncompatibleImage {
        /// The index of the machine type in the matcher.
        machine: usize,
        /// The index of the image version in the matcher.
        version: usize,
    },
    /// The image version does not have the container runtime interface.
    UnsupportedCri {
        /// The index of the image version in the matcher.
        version: usize,
    },
    /// The image version does not have the container runtime.
    UnsupportedRuntime {
        /// The index of the image version in the matcher.
        version: usize,
        cri: &'a str,
    },
    /// The Kubernetes version does not meet the image's constraint.
    KubeletConstraint {
        /// The index of the image version in the matcher.
        version: usize,
        kubelet: &'a str,
        at: Span,
    },
    /// The profile lacks the volume type.
    UnknownVolumeType(Vec<&'a str>),
    /// The volume type cannot be used by the pool.
    UnfitVolumeType {
        /// The location of `usable: false`.
        unusable: Option<Span>,
        /// The zones in which it is unavailable, with their locations in the profile.
        zones: Vec<(&'a str, Span)>,
    },
    /// The volume is below the minimum size.
    VolumeTooSmall {
        least: String,
        /// The location of the limit in the profile.
        at: Span,
        /// Whether the minimum comes from the machine type rather than the volume type.
        by_machine_type: bool,
    },
    /// The kubelet reserves the whole machine.
    Reserved {
        /// `cpu` or `memory`.
        what: &'static str,
        reserved: Option<String>,
        /// The capacity of the machine type.
        machine: String,
        /// The location of the limit in the profile.
        at: Span,
    },
    /// The region does not have the zone.
    UnknownZone {
        /// Whether the profile has the region.
        known_region: bool,
        zones: Vec<&'a str>,
    },
    RepeatedZone(Span),

    // The provider.
    /// The provider has no image reference for a pool.
    NoArtifact {
        why: NoArtifact,
        /// Whether the provider's webhook rejects the Shoot for this.
        refused: bool,
    },
    /// The provider's webhook rejects a value because of the profile's constraints.
    Webhook(shoots::ShootWebhookErrorKind<'a>),
}

/// Why a profile reference is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProfileReferenceError {
    /// Both `cloudProfile` and `cloudProfileName`, on create.
    Both,
    /// The kind is neither CloudProfile nor NamespacedCloudProfile.
    Kind,
    NoName,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingShootField {
    /// `kubernetes.version`
    KubernetesVersion,
    /// `machine.image`
    Image,
    /// `machine.image.name`
    ImageName,
    /// `machine.image.version`
    ImageVersion,
}

/// Why a field is immutable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImmutabilityReason {
    /// The field can never change.
    Always,
    /// A pool cannot switch between rolling and in-place updates.
    Strategy,
    /// The change would require new nodes, but the pool is updated in place.
    InPlace,
}

/// Why a Shoot cannot switch profiles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProfileSwitchError<'a> {
    /// The profiles are not based on the same CloudProfile.
    Family {
        /// The kind of the old profile.
        kind: &'a str,
        old: &'a str,
    },
    /// The old NamespacedCloudProfile is not in the input, so its parent is unknown.
    UnknownFamily { old: &'a str },
    /// The new profile lacks an image version that a pool has.
    Image { pool: &'a str, image: &'a str, version: &'a str },
    /// The new profile lacks the machine type of a pool.
    MachineType { pool: &'a str, machine_type: &'a str },
    /// The new profile lacks the volume type of a pool.
    VolumeType { pool: &'a str, volume_type: &'a str },
}

/// Why a pool cannot use a machine type.
#[derive(Clone, Debug)]
pub enum MachineTypeCause<'a> {
    /// Its architecture differs from the pool's, or cannot be determined.
    Architecture {
        pool: &'a str,
        machine_type: Option<&'a str>,
        /// The location of the machine type's architecture.
        at: Span,
    },
    /// It has `usable: false` at this location.
    Unusable(Span),
    /// The zones in which it is unavailable, with their locations in the profile.
    Zones(Vec<(&'a str, Span)>),
}

/// Why a pool cannot use an image version.
#[derive(Clone, Debug)]
pub enum ImageCause<'a> {
    Inactive(CurrentClassification<'a>),
    /// It does not support the pool's architecture.
    Architecture {
        pool: &'a str,
    },
    /// It does not support in-place updates.
    InPlace,
    /// The current version does not meet `minVersionForUpdate`.
    MinVersion {
        /// The pool's current version.
        current: Option<&'a str>,
        /// The value of `minVersionForUpdate`.
        least: Option<&'a str>,
    },
}

#[derive(Debug, Default)]
pub(super) struct ShootErrors<'a> {
    pub(super) list: Vec<ShootError<'a>>,
    /// Errors that the API server does not reach because it returns early.
    pub(super) deferred: Vec<ShootError<'a>>,
    /// The index of the pool being validated.
    pub(super) worker: Option<usize>,
}

impl<'a> ShootErrors<'a> {
    /// Records a field error, or without an error type, a warning or a plain rejection.
    pub(super) fn record(
        &mut self,
        error: Option<ErrorType>,
        path: &Path<'_>,
        value: Spanned<&'a str>,
        reason: ShootErrorReason<'a>,
    ) {
        self.list.push(ShootError {
            path: path.into(),
            span: value.span,
            error,
            value: value.value,
            worker: self.worker,
            reason,
        });
    }

    pub(super) fn add(
        &mut self,
        error: ErrorType,
        path: &Path<'_>,
        value: Spanned<&'a str>,
        reason: ShootErrorReason<'a>,
    ) {
        self.record(Some(error), path, value, reason);
    }

    /// Runs checks that the API server does not reach, and defers their errors.
    pub(super) fn defer(&mut self, validate: impl FnOnce(&mut Self)) {
        let mut deferred = Self { worker: self.worker, ..Self::default() };
        validate(&mut deferred);
        self.deferred.append(&mut deferred.list);
    }

    /// All errors, with the deferred ones last.
    pub(super) fn into_all(self) -> Vec<ShootError<'a>> {
        let mut errors = self.list;
        errors.extend(self.deferred);
        errors
    }

    /// Records an error without a value.
    pub(super) fn add_at(
        &mut self,
        error: ErrorType,
        path: &Path<'_>,
        span: Span,
        reason: ShootErrorReason<'a>,
    ) {
        self.add(error, path, Spanned::new("", span), reason);
    }

    /// Records a rejection that has no field error. `path` tells the user where to look.
    pub(super) fn reject(&mut self, path: &Path<'_>, span: Span, reason: ShootErrorReason<'a>) {
        self.record(None, path, Spanned::new("", span), reason);
    }

    pub(super) fn add_missing(&mut self, path: &Path<'_>, span: Span, field: MissingShootField) {
        let reason = ShootErrorReason::Missing(field);
        self.add_at(ErrorType::Required, path, span, reason);
    }

    /// Reports an empty value as missing.
    pub(super) fn require(
        &mut self,
        path: &Path<'_>,
        value: Spanned<&str>,
        field: MissingShootField,
    ) {
        if value.is_empty() {
            self.add_missing(path, value.span, field);
        }
    }
}

/// Why the worker pools were not validated against the profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PoolSkipReason {
    /// The profile is not known.
    Profile,
    /// The mutator rejects the Shoot.
    Mutator,
    /// The Shoot cannot switch to the profile.
    Move,
    /// The profile has a different provider type.
    ProviderType,
    /// The control plane version is invalid.
    KubernetesVersion,
}
