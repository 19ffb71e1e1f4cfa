use std::collections::BTreeMap;

use crate::base::model::path::Path;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/image-name-in-other-case",
    Design,
    Warning,
    Admission(check),
    "A NamespacedCloudProfile adds an image whose name differs only in case from another image's \
     name."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let images = family.parent.profile.machine_images.iter();
    let mut known: BTreeMap<String, _> = images
        .map(|image| (image.name.to_lowercase(), image.name))
        .collect();
    let exact = |name: &str| {
        family
            .parent
            .profile
            .machine_images
            .iter()
            .any(|image| *image.name == name)
    };
    let spec = Path::new("spec");
    let list = spec.field("machineImages");
    for (index, image) in view.own.child.spec.machine_images.iter().enumerate() {
        let other = *known.entry(image.name.to_lowercase()).or_insert(image.name);
        if *other == *image.name || exact(*image.name) {
            continue;
        }
        let message = format!(
            "image {} is added as a separate image instead of extending {}, because names are \
             case-sensitive",
            messages::quoted(*image.name),
            messages::quoted(*other)
        );
        reporter.report(
            FindingBuilder::new(image.name.span, list.index(index).field("name"), message)
                .value(*image.name)
                .also(other.span, "the other image")
                .help(format!(
                    "write {} to extend that image, or use a clearly different name",
                    messages::quoted(*other)
                )),
        );
    }
}
