use std::collections::HashMap;

use cpcap_base::message::Message;

use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages, walk};

rule! {
    name: "namespaced/image-name-in-other-case",
    summary: "A NamespacedCloudProfile adds an image whose name differs only in case from another image's \
     name.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let inherited = || family.parent.profile.machine_images.iter();
    let mut known: HashMap<String, _> =
        inherited().map(|image| (image.name.to_lowercase(), image.name)).collect();
    walk::machine_images(&view.own.child.spec, |path, image| {
        let other = *known.entry(image.name.to_lowercase()).or_insert(image.name);
        if *other == *image.name || inherited().any(|parent| *parent.name == *image.name) {
            return;
        }
        let message = Message::new(format!(
            "image {} is added as a separate image instead of extending {}",
            messages::quoted(*image.name),
            messages::quoted(*other)
        ))
        .append(", because names are case-sensitive");
        reporter.report(
            FindingBuilder::new(image.name.span, path.field("name"), message)
                .value(*image.name)
                .also(other.span, "the other image")
                .help(format!(
                    "write {} to extend that image, or use a clearly different name",
                    messages::quoted(*other)
                )),
        );
    });
}
