//! Records the defaults that the API server persists, so that a later apply retains them.

use cpcap_base::model::canonical::capabilities_to_json;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::yaml::AnnotationStep;
use serde_json::{Value as Json, json};

use crate::apply::overlay::FieldOverlay;
use crate::effective;
use crate::merge::{DroppedVersions, version_list};
use crate::shoot::{DefaultedValue, ProfileCatalog, list_defaulted_fields};

/// Records the architectures, flavors and capabilities that are derived for a CloudProfile.
///
/// Its other defaults are constants, so it makes no difference whether they are retained.
/// `had_capabilities` says whether the previously stored profile had `machineCapabilities`.
pub fn add_profile_defaults(
    overlay: &mut FieldOverlay,
    request: &CloudProfile<'_>,
    had_capabilities: bool,
) {
    let mut stored = request.clone();
    effective::default(&mut stored);
    effective::canonicalise(&mut stored, had_capabilities);
    let mut record = |entry: &FieldPath,
                      name,
                      [was_empty, is_empty]: [bool; 2],
                      value: &dyn Fn() -> Json| {
        match (was_empty, is_empty) {
            (true, false) => overlay.set(entry.clone().field(name), value()),
            (false, true) => overlay.remove(entry.clone().field(name)),
            _ => {}
        }
    };
    let images = request.machine_images.iter().zip(stored.machine_images.iter());
    for (image, (sent, stored)) in images.enumerate() {
        for (index, (sent, stored)) in sent.versions.iter().zip(stored.versions.iter()).enumerate()
        {
            let entry = version_list(Some(image)).index(index);
            let empty = [sent, stored].map(|version| version.architectures.is_empty());
            record(&entry, "architectures", empty, &|| strings_to_json(&stored.architectures));
            let empty = [sent, stored].map(|version| version.capability_flavors.is_empty());
            record(&entry, "capabilityFlavors", empty, &|| {
                stored
                    .capability_flavors
                    .iter()
                    .map(|flavor| capabilities_to_json(&flavor.capabilities))
                    .collect()
            });
        }
    }
    let machine_types = request.machine_types.iter().zip(stored.machine_types.iter());
    for (index, (sent, stored)) in machine_types.enumerate() {
        let entry = FieldPath::from("spec.machineTypes").index(index);
        let empty = [sent, stored].map(|machine_type| machine_type.architecture.is_none());
        record(&entry, "architecture", empty, &|| stored.architecture.value.into());
        let empty = [sent, stored].map(|machine_type| machine_type.capabilities.is_empty());
        record(&entry, "capabilities", empty, &|| capabilities_to_json(&stored.capabilities));
    }
}

fn strings_to_json(values: &[Spanned<&str>]) -> Json {
    values.iter().map(|value| value.value).collect()
}

/// Records the inactive versions and empty images that the API server does not store.
pub fn remove_dropped_versions(overlay: &mut FieldOverlay, dropped: &DroppedVersions) {
    for (image, index) in dropped.positions() {
        overlay.remove(version_list(image).index(index));
    }
    for &image in &dropped.images {
        overlay.remove(FieldPath::from("spec.machineImages").index(image));
    }
}

/// Records the differences between a Shoot as it was sent and as it is stored.
pub fn add_shoot_defaults<'a>(
    overlay: &mut FieldOverlay,
    request: &Shoot<'a>,
    stored: &Shoot<'a>,
    profile: &ProfileCatalog<'a>,
) {
    for default in list_defaulted_fields(request, stored, profile) {
        let path = default.path.iter().fold(FieldPath::ROOT, |path, step| match step {
            AnnotationStep::Key(name) => path.field(name),
            AnnotationStep::Item(index) => path.index(*index),
        });
        let value = match default.value {
            DefaultedValue::Text(text) => text.into(),
            DefaultedValue::Bool(flag) => flag.into(),
            DefaultedValue::Int(number) => number.into(),
        };
        overlay.set(path, value);
    }
    if let (None, Some(reference)) = (request.cloud_profile, stored.cloud_profile) {
        let reference = json!({"kind": *reference.kind, "name": *reference.name});
        overlay.set("spec.cloudProfile".into(), reference);
    }
    match *stored.cloud_profile_name {
        name if name == *request.cloud_profile_name => {}
        Some(name) => overlay.set("spec.cloudProfileName".into(), name.into()),
        None => overlay.remove("spec.cloudProfileName".into()),
    }
}
