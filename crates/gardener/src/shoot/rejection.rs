//! Reduces the errors of every admission stage to one type without source locations, so that
//! rejections can be compared between revisions and shared between Shoots.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::path::{FieldPath, element};
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::secrets::{Secrecy, ValueContext};

use crate::provider::lookup::NoArtifact;
use crate::provider::shoots::{ShootWebhookErrorKind, ShootWebhookErrors, ShootWebhookRequest};
use crate::shoot::admission::{self, AdmissionContext};
use crate::shoot::catalog::ProfileCatalog;
use crate::shoot::decision::AdmissionDecision;
use crate::shoot::error::{
    ImageCause, MachineTypeCause, ShootError, ShootErrorReason, ShootErrors,
};
use crate::shoot::unmanaged::ImagePolicy;
use crate::shoot::validation::{MAINTENANCE_OPERATION, ValidationPhase, Violation, ViolationKind};
use crate::shoot::webhook::WebhookProfile;

/// An image name and version.
pub type ImageVersion<'a> = (&'a str, &'a str);

/// One reason for which the API server or a webhook rejects a Shoot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection<'a> {
    /// The index of the worker pool.
    pub pool: Option<usize>,
    pub cause: RejectionCause<'a>,
}

/// A machine type or a volume type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TypeName<'a> {
    Machine(&'a str),
    Volume(&'a str),
}

/// What a Shoot is rejected for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RejectionCause<'a> {
    UnknownKubernetesVersion(&'a str),
    UnknownImage(ImageVersion<'a>),
    UnknownType(TypeName<'a>),
    UnknownRegion(&'a str),
    UnknownZone(&'a str),
    UnknownRestriction(&'a str),
    /// A version has expired or is not available yet. The image is empty for Kubernetes.
    InactiveVersion(ImageVersion<'a>),
    UnusableType(TypeName<'a>),
    UnavailableInZone(TypeName<'a>, &'a str),
    /// The volume is below the `minSize` of this type.
    VolumeTooSmall(TypeName<'a>),
    /// The kubelet reserves all the `cpu` or `memory` of a machine type.
    ReservedResources(&'a str, &'static str),
    /// A machine type and an image version differ in capabilities or architecture.
    Incompatible(&'a str, ImageVersion<'a>),
    /// An image version does not support this kubelet version.
    KubeletConstraint(ImageVersion<'a>, &'a str),
    /// An image version lacks this CRI or container runtime.
    UnsupportedRuntime(ImageVersion<'a>, &'a str),
    UnsupportedInPlaceUpdate(ImageVersion<'a>),
    NoArtifact(ImageVersion<'a>, NoArtifact),
    /// A kind of value, such as a floating pool, and one that `providerConfig` does not allow.
    DisallowedValue(&'static str, &'a str),
    ZonePinning,
    ProviderType,
    NodeLimit,
    /// The Shoot's status, such as a pending in-place update, does not allow the change yet.
    ShootState(String),
    /// An annotation requests an operation that cannot run. A scheduled one waits for maintenance.
    Operation {
        is_scheduled: bool,
        message: String,
    },
    /// Any other error. The validator supplies a message for fields that the profile does not list.
    Invalid(FieldPath, Option<String>),
}

impl RejectionCause<'_> {
    /// Whether two revisions have the same problem, although its details may have moved or changed.
    pub fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::NoArtifact(image, _), Self::NoArtifact(other, _)) => image == other,
            (Self::Invalid(path, _), Self::Invalid(other, _)) => path.pattern() == other.pattern(),
            _ => self == other,
        }
    }
}

impl<'a> AdmissionDecision<'a> {
    /// Lists the reasons for rejecting the request. It is admitted if there are none.
    pub fn rejections(&self) -> Vec<Rejection<'a>> {
        let errors = self.admitted.faults().chain(&self.extension_errors);
        let mut rejections = convert_errors(errors, &self.admitted.shoot);
        rejections.extend(self.validation.violations.iter().filter_map(convert_violation));
        rejections
    }
}

/// Lists what a stored Shoot uses although the profile no longer offers it to new Shoots and pools.
/// Expired versions are left to maintenance.
pub fn find_unavailable_entries<'a>(
    shoot: &Shoot<'a>,
    catalog: &ProfileCatalog<'a>,
) -> Vec<Rejection<'a>> {
    let context = AdmissionContext { catalog, old: None, images: ImagePolicy::Managed };
    let mut errors = ShootErrors::default();
    if admission::validate(shoot, context, &mut errors).is_err() {
        admission::validate_pools(shoot, context, &mut errors);
    }
    let mut rejections = convert_errors(errors.into_all().iter(), shoot);
    rejections.retain(|rejection| !matches!(rejection.cause, RejectionCause::InactiveVersion(_)));
    rejections
}

/// Lists the values of a stored Shoot that the provider's webhook would reject in a new one, such as
/// a floating pool. It compares these with `providerConfig` only when they change.
pub fn find_disallowed_values<'a>(
    shoot: &Shoot<'a>,
    profile: WebhookProfile<'_, 'a>,
) -> Vec<Rejection<'a>> {
    if shoot.workers.is_empty() {
        return Vec::new();
    }
    let Some(check) = profile.provider.shoots else {
        return Vec::new();
    };
    let request = ShootWebhookRequest {
        shoot,
        old: None,
        profile: profile.profile,
        is_merged: profile.is_merged,
        part: profile.part,
    };
    let mut errors = ShootWebhookErrors::default();
    check(&request, &mut errors);
    let errors = errors.into_found().into_iter();
    // Errors of other types also reject an unrelated update.
    errors
        .filter(|error| error.error == Some(ErrorType::NotSupported) && !error.value.is_empty())
        .filter_map(|error| match error.what {
            ShootWebhookErrorKind::NotAllowed { what, .. } => Some(Rejection {
                pool: None,
                cause: RejectionCause::DisallowedValue(what, error.value),
            }),
            _ => None,
        })
        .collect()
}

fn convert_errors<'e, 'a: 'e>(
    errors: impl Iterator<Item = &'e ShootError<'a>>,
    shoot: &Shoot<'a>,
) -> Vec<Rejection<'a>> {
    let mut rejections = Vec::new();
    for error in errors {
        let pool = error.worker;
        let worker = pool.and_then(|index| shoot.workers.get(index));
        rejections.extend(
            list_causes(error, worker, *shoot.region)
                .into_iter()
                .map(|cause| Rejection { pool, cause }),
        );
    }
    rejections.dedup();
    rejections
}

fn convert_violation<'a>(violation: &Violation) -> Option<Rejection<'a>> {
    let is_warning = matches!(violation.phase, ValidationPhase::Warning | ValidationPhase::Upgrade);
    let path = &violation.manifest_path;
    let message = violation.message.clone();
    let is_secret = |value| ValueContext::for_path(path).classify(value) == Secrecy::Secret;
    let cause = match violation.kind {
        _ if is_warning => return None,
        ViolationKind::Deprecated => return None,
        ViolationKind::BlockedUpdate => RejectionCause::ShootState(message),
        ViolationKind::Operation => RejectionCause::Operation {
            is_scheduled: path.last_name() == MAINTENANCE_OPERATION,
            message,
        },
        // The message may quote the value.
        _ if violation.value.as_deref().is_some_and(is_secret) => {
            RejectionCause::Invalid(path.clone(), None)
        }
        _ => RejectionCause::Invalid(path.clone(), Some(message)),
    };
    let below_provider = path.after(["spec", "provider"]);
    let pool = below_provider.and_then(|steps| Some(element(steps, "workers")?.0));
    Some(Rejection { pool, cause })
}

/// Returns nothing for a problem that the server accepts.
fn list_causes<'a>(
    error: &ShootError<'a>,
    worker: Option<&Worker<'a>>,
    region: &'a str,
) -> Vec<RejectionCause<'a>> {
    use {RejectionCause as Cause, ShootErrorReason as Reason};

    let value = error.value;
    let machine_name = worker.map_or("", |worker| *worker.machine_type);
    let machine_type = TypeName::Machine(machine_name);
    let image = worker
        .and_then(|worker| worker.image)
        .map_or(("", ""), |image| (*image.name, image.version.unwrap_or_default()));
    let in_zones = |name, zones: &[(&'a str, _)]| -> Vec<_> {
        zones.iter().map(|(zone, _)| Cause::UnavailableInZone(name, zone)).collect()
    };
    vec![match &error.reason {
        Reason::NoArtifact { refused: false, .. } => return Vec::new(),
        Reason::UnknownMachineType(_)
        | Reason::LostMachineType
        | Reason::NoArtifact { why: NoArtifact::UnknownMachineType, .. } => {
            Cause::UnknownType(machine_type)
        }
        Reason::NoArtifact { why, .. } => Cause::NoArtifact(image, why.clone()),
        Reason::KubernetesVersion { state: None, .. } => Cause::UnknownKubernetesVersion(value),
        Reason::KubernetesVersion { .. } => Cause::InactiveVersion(("", value)),
        Reason::UnknownImage { .. } | Reason::Webhook(ShootWebhookErrorKind::LostImage { .. }) => {
            Cause::UnknownImage(image)
        }
        Reason::UnknownRegion(_)
        | Reason::RestrictionsWithoutRegion
        | Reason::UnknownZone { known_region: false, .. } => Cause::UnknownRegion(region),
        Reason::UnknownZone { .. } => Cause::UnknownZone(value),
        Reason::UnknownRestriction(_) => Cause::UnknownRestriction(value),
        Reason::UnknownVolumeType(_) => Cause::UnknownType(TypeName::Volume(value)),
        Reason::UnfitMachineType(causes) => {
            let convert = |cause: &MachineTypeCause<'a>| match cause {
                MachineTypeCause::Architecture { .. } => {
                    vec![Cause::Incompatible(machine_name, image)]
                }
                MachineTypeCause::Unusable(_) => vec![Cause::UnusableType(machine_type)],
                MachineTypeCause::Zones(zones) => in_zones(machine_type, zones),
            };
            return causes.iter().flat_map(convert).collect();
        }
        Reason::UnfitVolumeType { unusable, zones } => {
            let mut causes = in_zones(TypeName::Volume(value), zones);
            causes.extend(unusable.map(|_| Cause::UnusableType(TypeName::Volume(value))));
            return causes;
        }
        Reason::UnfitImage { causes, .. } => {
            let convert = |cause: &ImageCause<'a>| match cause {
                ImageCause::Inactive(_) => Cause::InactiveVersion(image),
                ImageCause::Architecture { .. } => Cause::Incompatible(machine_name, image),
                ImageCause::InPlace | ImageCause::MinVersion { .. } => {
                    Cause::UnsupportedInPlaceUpdate(image)
                }
            };
            return causes.iter().map(convert).collect();
        }
        Reason::VolumeTooSmall { by_machine_type: true, .. } => Cause::VolumeTooSmall(machine_type),
        Reason::VolumeTooSmall { .. } => {
            let name = worker.and_then(Worker::volume_type);
            Cause::VolumeTooSmall(TypeName::Volume(name.map_or("", |name| *name)))
        }
        Reason::Reserved { what, .. } => Cause::ReservedResources(machine_name, what),
        Reason::IncompatibleImage { .. } => Cause::Incompatible(machine_name, image),
        Reason::KubeletConstraint { kubelet, .. } => Cause::KubeletConstraint(image, kubelet),
        Reason::UnsupportedCri { .. } | Reason::UnsupportedRuntime { .. } => {
            Cause::UnsupportedRuntime(image, value)
        }
        Reason::ZonePinning(_) => Cause::ZonePinning,
        // Static validation reports a missing type.
        Reason::ProviderType { .. } if value.is_empty() => return Vec::new(),
        Reason::ProviderType { .. } => Cause::ProviderType,
        Reason::NodeLimit { .. } => Cause::NodeLimit,
        Reason::Webhook(ShootWebhookErrorKind::NotAllowed { what, .. }) => {
            let message = format!("the profile does not allow the {what} `{value}`");
            Cause::Invalid(error.path.clone(), Some(message))
        }
        Reason::Skew { control_plane, .. } => {
            let message = format!(
                "a pool on Kubernetes {value} cannot run under control plane {control_plane}"
            );
            Cause::Invalid(error.path.clone(), Some(message))
        }
        _ => Cause::Invalid(error.path.clone(), None),
    }]
}
