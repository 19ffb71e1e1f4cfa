//! Describes why an update of a stored Shoot is rejected. The text names neither the Shoot nor its
//! pool, so that it applies to every Shoot with the same cause.

use cpcap_gardener::shoot::{ImageVersion, RejectionCause, TypeName};

use crate::messages::artifacts::describe_lookup_failure;

/// Returns a clause, such as `machine type m5.large is not in the profile`.
pub fn describe_rejection(cause: &RejectionCause<'_>) -> String {
    let missing = |entry: String| format!("{entry} is not in the profile");
    match cause {
        RejectionCause::UnknownKubernetesVersion(version) => missing(format_version(("", version))),
        RejectionCause::UnknownImage(image) => missing(format_version(*image)),
        RejectionCause::UnknownType(name) => missing(format_type(*name)),
        RejectionCause::UnknownRegion(name) => missing(format!("region {name}")),
        RejectionCause::UnknownZone(name) => missing(format!("zone {name}")),
        RejectionCause::UnknownRestriction(name) => {
            format!("the region does not offer access restriction {name}")
        }
        RejectionCause::InactiveVersion(version) => {
            format!("{} is not available", format_version(*version))
        }
        RejectionCause::UnusableType(name) => format!("{} is not usable", format_type(*name)),
        RejectionCause::UnavailableInZone(name, zone) => {
            format!("{} is unavailable in zone {zone}", format_type(*name))
        }
        RejectionCause::VolumeTooSmall(name) => {
            format!("the volume is below the `minSize` of {}", format_type(*name))
        }
        RejectionCause::ReservedResources(machine_type, resource) => {
            format!("`kubeReserved` uses all the {resource} of machine type {machine_type}")
        }
        RejectionCause::Incompatible(machine_type, image) => {
            format!("machine type {machine_type} is incompatible with {}", format_version(*image))
        }
        RejectionCause::KubeletConstraint(image, kubelet) => format!(
            "{} does not support kubelet {kubelet} (see `kubeletVersionConstraint`)",
            format_version(*image)
        ),
        RejectionCause::UnsupportedRuntime(image, runtime) => {
            format!("{} does not support {runtime}", format_version(*image))
        }
        RejectionCause::UnsupportedInPlaceUpdate(image) => {
            format!("{} does not support in-place updates", format_version(*image))
        }
        RejectionCause::NoArtifact(image, why) => format!(
            "{} has no provider image: {}",
            format_version(*image),
            describe_lookup_failure(why)
        ),
        RejectionCause::DisallowedValue(noun, value) => {
            format!("the profile does not allow the {noun} {value}")
        }
        RejectionCause::ZonePinning => {
            "the profile does not allow pinning control plane zones".to_owned()
        }
        RejectionCause::ProviderType => "the profile has a different provider type".to_owned(),
        RejectionCause::NodeLimit => {
            "the minimum sizes of the pools exceed `maxNodesTotal`".to_owned()
        }
        RejectionCause::ShootState(message)
        | RejectionCause::Operation { message, .. }
        | RejectionCause::Invalid(_, Some(message)) => message.clone(),
        RejectionCause::Invalid(path, None) => format!("`{path}` is invalid"),
    }
}

/// Returns `gardenlinux 1877.2.0`, or `Kubernetes 1.34.1` if the image is empty.
pub fn format_version((image, version): ImageVersion<'_>) -> String {
    let name = if image.is_empty() { "Kubernetes" } else { image };
    format!("{name} {version}")
}

fn format_type(name: TypeName<'_>) -> String {
    match name {
        TypeName::Machine(name) => format!("machine type {name}"),
        TypeName::Volume(name) => format!("volume type {name}"),
    }
}
