use std::collections::HashMap;

use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "design/image-names-in-other-case",
    summary: "Two machine images have names that differ by case only.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let mut known = HashMap::new();
    walk::machine_images(view.written, |path, image| {
        let other = *known.entry(image.name.to_lowercase()).or_insert(image.name);
        if *other == *image.name {
            return;
        }
        let message = Message::new(format!(
            "images {} and {} differ only in case",
            messages::quoted(*other),
            messages::quoted(*image.name)
        ))
        .append(": Gardener treats them as separate images, and they are easy to confuse");
        reporter.report(
            FindingBuilder::new(image.name.span, path.field("name"), message)
                .value(*image.name)
                .also(other.span, "the other image")
                .help(
                    "list all versions under one name, and switch Shoots to that name before you \
                     remove the other image",
                ),
        );
    });
}
