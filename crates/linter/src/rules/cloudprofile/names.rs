//! The required names in a profile, and which of them have a restricted syntax.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::rules::{ProfileView, ValidatedPart, paths, walk};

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

    /// The field that holds it.
    pub(super) fn field(self) -> &'static str {
        if self == Self::VolumeClass { "class" } else { "name" }
    }

    /// Whether it must be an unprefixed qualified name.
    pub(super) fn is_restricted(self) -> bool {
        !matches!(self, Self::Region | Self::Zone)
    }
}

/// Visits every name that the API server validates.
pub(super) fn visit_names<'a>(
    view: &ProfileView<'a>,
    mut visit_name: impl FnMut(RequiredName, Spanned<&'a str>, &Path<'_>),
) {
    let mut visit_entry = |kind: RequiredName, name: Spanned<&'a str>, entry: &Path<'_>| {
        visit_name(kind, name, &entry.field(kind.field()));
    };
    walk::machine_images(view, |path, image| {
        visit_entry(RequiredName::MachineImage, image.name, path);
    });
    walk::machine_types(view, |path, machine_type| {
        visit_entry(RequiredName::MachineType, machine_type.name, path);
    });
    let mut validated = 0;
    walk::validated_volume_types(view, |path, volume_type| {
        visit_entry(RequiredName::VolumeType, volume_type.name, path);
        visit_entry(RequiredName::VolumeClass, volume_type.class, path);
        validated += 1;
    });
    // The name of the first repeated volume type is the last value that the API server checks.
    if view.part.has_all_lists()
        && let Some(repeated) = view.profile.volume_types.get(validated)
    {
        let spec = view.spec();
        let list = spec.field("volumeTypes");
        visit_entry(RequiredName::VolumeType, repeated.name, &list.index(validated));
    }
    if !matches!(view.part, ValidatedPart::CloudProfile) {
        return;
    }
    for (index, region) in view.profile.regions.iter().enumerate() {
        let path = paths::REGIONS.index(index);
        visit_entry(RequiredName::Region, region.name, &path);
        let zones = path.field("zones");
        for (index, zone) in region.zones.iter().enumerate() {
            visit_entry(RequiredName::Zone, zone.name, &zones.index(index));
        }
    }
}
