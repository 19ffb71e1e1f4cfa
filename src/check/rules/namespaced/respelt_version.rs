use std::collections::BTreeMap;

use crate::base::model::cloudprofile::MachineImageVersion;
use crate::base::model::path::Path;
use crate::base::model::version::Version;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/respelt-version",
    Design,
    Warning,
    Admission(check),
    "An image version equals a version in the parent CloudProfile, but is spelled differently."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    let parents: BTreeMap<&str, _> = family
        .parent
        .profile
        .machine_images
        .iter()
        .map(|image| (*image.name, image))
        .collect();
    for (index, image) in family.new.uniform.machine_images.iter().enumerate() {
        let Some(parent) = parents.get(*image.name) else {
            continue;
        };
        let spelt: BTreeMap<&str, _> = parent
            .versions
            .iter()
            .map(|version| (*version.version(), version.version()))
            .collect();
        let values: BTreeMap<Version<'_>, _> = parent
            .versions
            .iter()
            .filter_map(|version| {
                Some((Version::parse(version.version().value)?, version.version()))
            })
            .collect();
        let image_path = images.index(index);
        let list = image_path.field("versions");
        for (index, version) in image
            .versions
            .iter()
            .map(MachineImageVersion::version)
            .enumerate()
        {
            let same = Version::parse(version.value).and_then(|value| values.get(&value));
            let Some(theirs) = same.filter(|_| !spelt.contains_key(*version)) else {
                continue;
            };
            let message = format!(
                "version {} of image {} equals the parent's {} but is spelled differently. The \
                 entry adds a separate version instead of overriding the parent's version",
                messages::quoted(*version),
                messages::quoted(*image.name),
                messages::quoted(**theirs)
            );
            reporter.report(
                FindingBuilder::new(version.span, list.index(index).field("version"), message)
                    .value(*version)
                    .also(theirs.span, "the parent's spelling")
                    .help(format!(
                        "write {} to override the parent's version, or use another version number",
                        messages::quoted(**theirs)
                    )),
            );
        }
    }
}
