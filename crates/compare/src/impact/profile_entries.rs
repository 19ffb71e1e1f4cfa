//! Names and locates the profile entries that a forecast refers to.

use cpcap_base::source::Place;
use cpcap_gardener::shoot::{ImageVersion, RejectionCause, TypeName};

use super::properties::{PROVIDER_TYPE, ZONE_PINNING};
use super::{ImpactCause, ImpactEntry, ImpactEntryKind, ProfileRevision};

/// The image is empty for Kubernetes.
pub(super) fn version_entry((image, version): ImageVersion<'_>) -> ImpactEntry<'_> {
    let list = match image {
        "" => ImpactEntryKind::KubernetesVersion,
        _ => ImpactEntryKind::ImageVersion,
    };
    ImpactEntry::nested(list, image, version)
}

/// Locates a Kubernetes or image version in a profile.
pub(super) fn find_version(
    profile: &ProfileRevision<'_>,
    entry: &ImpactEntry<'_>,
) -> Option<Place> {
    let catalog = &profile.offer;
    profile.place(match entry.list {
        ImpactEntryKind::KubernetesVersion => catalog.kubernetes(&entry.name)?.version.span,
        ImpactEntryKind::ImageVersion => {
            let index = catalog.version(entry.of, &entry.name)?;
            profile.image_version(index).version().span
        }
        // A value that `providerConfig` no longer allows has no line of its own.
        ImpactEntryKind::Setting if !entry.of.is_empty() => {
            profile.usable.terms()?.part?.field("constraints").at()
        }
        _ => return None,
    })
}

/// Returns the profile entry that a rejection refers to, and the kind of edit that causes it.
pub(super) fn find_rejected_entry<'a>(
    cause: &RejectionCause<'a>,
    region: &'a str,
) -> Option<(ImpactEntry<'a>, ImpactCause)> {
    use {ImpactCause as Edit, ImpactEntryKind as Kind, RejectionCause as Cause};

    let type_entry = |name| match name {
        TypeName::Machine(name) => ImpactEntry::new(Kind::MachineType, name),
        TypeName::Volume(name) => ImpactEntry::new(Kind::VolumeType, name),
    };
    let in_region = |kind, name: &'a str| ImpactEntry::nested(kind, region, name);
    Some(match *cause {
        Cause::UnknownKubernetesVersion(version) => {
            (version_entry(("", version)), Edit::ChangedLists)
        }
        Cause::UnknownImage(image) => (version_entry(image), Edit::ChangedLists),
        Cause::UnknownType(name) => (type_entry(name), Edit::ChangedLists),
        Cause::UnknownRegion(name) => (ImpactEntry::new(Kind::Region, name), Edit::ChangedLists),
        Cause::UnknownZone(zone) => (in_region(Kind::Zone, zone), Edit::RemovedZone),
        Cause::UnknownRestriction(name) => {
            (in_region(Kind::AccessRestriction, name), Edit::ChangedLists)
        }
        Cause::InactiveVersion(version) => (version_entry(version), Edit::ChangedDates),
        Cause::UnusableType(name) => (type_entry(name), Edit::NotUsable),
        Cause::UnavailableInZone(_, zone) => (in_region(Kind::Zone, zone), Edit::UnavailableInZone),
        Cause::VolumeTooSmall(name) => (type_entry(name), Edit::MinimumVolumeSize),
        Cause::ReservedResources(name, _) => {
            (type_entry(TypeName::Machine(name)), Edit::ReservedResources)
        }
        Cause::Incompatible(_, image) => (version_entry(image), Edit::ChangedFlavors),
        Cause::KubeletConstraint(image, _) => (version_entry(image), Edit::KubeletConstraint),
        Cause::UnsupportedRuntime(image, _) | Cause::UnsupportedInPlaceUpdate(image) => {
            (version_entry(image), Edit::ChangedConditions)
        }
        Cause::NoArtifact(image, _) => (version_entry(image), Edit::ChangedProviderPart),
        Cause::DisallowedValue(noun, value) => {
            (ImpactEntry::nested(Kind::Setting, noun, value), Edit::ChangedProviderPart)
        }
        Cause::ZonePinning => (ImpactEntry::new(Kind::Setting, ZONE_PINNING), Edit::ChangedEntry),
        Cause::ProviderType => (ImpactEntry::new(Kind::Setting, PROVIDER_TYPE), Edit::ChangedEntry),
        Cause::NodeLimit | Cause::ShootState(_) | Cause::Operation { .. } | Cause::Invalid(..) => {
            return None;
        }
    })
}
