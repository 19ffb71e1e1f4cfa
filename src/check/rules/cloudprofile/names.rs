//! The required names in a profile, and which of them have a restricted syntax.

use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::check::rules::{ProfileView, ValidatedPart, walk};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RequiredName {
    MachineImage,
    MachineType,
    VolumeType,
    VolumeClass,
    Region,
    Zone,
}

impl RequiredName {
    /// The description used in messages.
    pub(super) fn description(self) -> &'static str {
        match self {
            Self::MachineImage => "machine image name",
            Self::MachineType => "machine type name",
            Self::VolumeType => "volume type name",
            Self::VolumeClass => "volume class",
            Self::Region => "region name",
            Self::Zone => "zone name",
        }
    }

    /// The consequence of a missing name.
    pub(super) fn consequence(self) -> &'static str {
        match self {
            Self::MachineImage => "no worker pool could choose the image",
            Self::MachineType => "no worker pool could choose the machine type",
            Self::VolumeType => "no worker pool could choose the volume type",
            Self::VolumeClass => "the kind of storage is unknown",
            Self::Region => "no cluster could be created in the region",
            Self::Zone => "no worker pool could use the zone",
        }
    }

    /// The field that holds it.
    pub(super) fn field(self) -> &'static str {
        if self == Self::VolumeClass {
            "class"
        } else {
            "name"
        }
    }

    /// Whether it must be an unprefixed qualified name.
    pub(super) fn is_restricted(self) -> bool {
        !matches!(self, Self::Region | Self::Zone)
    }
}

/// Visits every name that the API server validates.
pub(super) fn visit<'a>(
    view: &ProfileView<'a>,
    mut see: impl FnMut(RequiredName, Spanned<&'a str>, &Path<'_>),
) {
    walk::images(view, |path, image| {
        see(RequiredName::MachineImage, image.name, &path.field("name"));
    });
    walk::machine_types(view, |path, machine_type| {
        see(
            RequiredName::MachineType,
            machine_type.name,
            &path.field("name"),
        );
    });
    let mut validated = 0;
    walk::validated_volume_types(view, |path, volume_type| {
        see(
            RequiredName::VolumeType,
            volume_type.name,
            &path.field("name"),
        );
        see(
            RequiredName::VolumeClass,
            volume_type.class,
            &path.field("class"),
        );
        validated += 1;
    });
    let spec = view.spec();
    // The name of the first repeated volume type is the last value that the API server checks.
    if let Some(repeated) = view
        .profile
        .volume_types
        .get(validated)
        .filter(|_| view.part.has_all_lists())
    {
        see(
            RequiredName::VolumeType,
            repeated.name,
            &spec.field("volumeTypes").index(validated).field("name"),
        );
    }
    if !matches!(view.part, ValidatedPart::CloudProfile) {
        return;
    }
    let list = spec.field("regions");
    for (index, region) in view.profile.regions.iter().enumerate() {
        let path = list.index(index);
        see(RequiredName::Region, region.name, &path.field("name"));
        let zones = path.field("zones");
        for (index, zone) in region.zones.iter().enumerate() {
            see(
                RequiredName::Zone,
                zone.name,
                &zones.index(index).field("name"),
            );
        }
    }
}
