//! Maps errors to the profile sections that they depend on, so that a Shoot can still be checked
//! against a partly unreadable profile.

use cpcap_base::model::shoot::Shoot;

use crate::shoot::error::ShootErrorReason;

const CAPABILITIES: &str = "spec.machineCapabilities";
const IMAGES: &str = "spec.machineImages";
const KUBERNETES: &str = "spec.kubernetes";
const MACHINES: &str = "spec.machineTypes";
const REGIONS: &str = "spec.regions";
const VOLUMES: &str = "spec.volumeTypes";

/// The sections that determine a pool's default image.
pub const IMAGE_SECTIONS: &[&str] = &[IMAGES, MACHINES, CAPABILITIES];

/// Reverts the defaults that came from unreadable sections. `is_read` tests a list of profile
/// paths.
pub fn revert_unreliable_defaults<'a>(
    stored: &mut Shoot<'a>,
    written: &Shoot<'a>,
    is_read: impl Fn(&[&'static str]) -> bool,
) {
    let kubernetes = is_read(&[KUBERNETES]);
    let architecture = is_read(&[MACHINES, CAPABILITIES]);
    let image = is_read(IMAGE_SECTIONS);
    if !kubernetes {
        stored.kubernetes_version = written.kubernetes_version;
    }
    for (worker, written) in stored.workers.value.iter_mut().zip(written.workers.iter()) {
        if !kubernetes {
            worker.kubernetes = written.kubernetes.clone();
        }
        if !architecture {
            worker.architecture = written.architecture;
        }
        if !image {
            worker.image = written.image;
        }
    }
}

impl ShootErrorReason<'_> {
    /// The profile sections that this error depends on. `None` if it needs no profile, or all of
    /// it.
    pub(crate) fn parts(&self) -> Option<&'static [&'static str]> {
        Some(match self {
            Self::NoKubernetesVersion { .. }
            | Self::KubernetesVersion { .. }
            | Self::UnreadableControlPlane => &[KUBERNETES],
            // The image may have been defaulted.
            Self::NoImage(_)
            | Self::UnknownImage { .. }
            | Self::UnfitImage { .. }
            | Self::IncompatibleImage { .. }
            | Self::UnsupportedCri { .. }
            | Self::UnsupportedRuntime { .. } => IMAGE_SECTIONS,
            Self::KubeletConstraint { .. } => &[IMAGES, MACHINES, CAPABILITIES, KUBERNETES],
            Self::UnknownRegion(_)
            | Self::RestrictionsWithoutRegion
            | Self::UnknownRestriction(_)
            | Self::UnknownZone { .. } => &[REGIONS],
            Self::ZonePinning(_) => &["spec.controlPlane"],
            Self::ProviderType { .. } => &["spec.type"],
            Self::NodeLimit { .. } => &["spec.limits"],
            Self::UnknownMachineType(_) | Self::LostMachineType | Self::UnfitMachineType(_) => {
                &[MACHINES, REGIONS, CAPABILITIES]
            }
            Self::UnknownVolumeType(_) | Self::UnfitVolumeType { .. } => &[VOLUMES, REGIONS],
            Self::VolumeTooSmall { .. } => &[VOLUMES, MACHINES],
            Self::Reserved { .. } => &[MACHINES],
            Self::InternalConfig | Self::RepeatedZone(_) => &[],
            Self::Reference(_)
            | Self::NoProfile
            | Self::Missing(_)
            | Self::RetiredProfileName
            | Self::UnknownArchitecture(_)
            | Self::UnreadableVersion
            | Self::Skew { .. }
            | Self::Immutable { .. }
            | Self::WorkersComeOrGo { .. }
            | Self::KubernetesStep { .. }
            | Self::ImageStep { .. }
            | Self::ImageStepUnreadable { .. }
            | Self::Move(_)
            | Self::NoArtifact { .. }
            | Self::Webhook(_) => return None,
        })
    }
}
