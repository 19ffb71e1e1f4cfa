use std::collections::BTreeSet;

use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/conflicting-architectures",
    summary: "An image version's `architectures` lists an architecture that none of its flavors has.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::image_versions(view, |path, image, version| {
        if view.vocabulary.lacks_flavors(version) {
            return;
        }
        let mut supported: BTreeSet<&str> = version
            .capability_flavors
            .iter()
            .flat_map(|flavor| declared_values(&flavor.capabilities, ARCHITECTURE))
            .map(|value| value.value)
            .collect();
        if supported.is_empty()
            && let [single] = view.vocabulary.architectures()
        {
            supported.insert(single.value);
        }
        let Some(conflicting) =
            version.architectures.iter().find(|value| !supported.contains(value.value))
        else {
            return;
        };
        let listed: Vec<&str> = version.architectures.iter().map(|value| value.value).collect();
        let by_flavors: Vec<&str> = supported.iter().copied().collect();
        let message = Message::new(format!(
            "`architectures` lists {}, but version {} of image {} has no flavor with that \
             architecture",
            messages::quoted(conflicting.value),
            messages::quoted(*version.version()),
            messages::quoted(image)
        ))
        .explain(format!(
            "API server message: architecture field values set ({}) conflict with the capability \
             architectures ({})",
            listed.join(","),
            by_flavors.join(",")
        ))
        .summarize(format!(
            "{} lists {}, but has no such flavor",
            messages::image_version(image, *version.version()),
            messages::quoted(conflicting.value)
        ));
        let flavors = if version.capability_flavors.is_empty() {
            view.profile.machine_capabilities.span
        } else {
            version.capability_flavors.span
        };
        reporter.report(
            FindingBuilder::new(conflicting.span, path.field("architectures"), message)
                .error(ErrorType::Invalid)
                .value(listed.join(", "))
                .also(flavors, "the version's architectures come from here")
                .help(
                    "add the missing flavor. If the version has no image for that architecture, \
                     remove the legacy `architectures` field, which the API server derives from \
                     the flavors",
                ),
        );
    });
}
