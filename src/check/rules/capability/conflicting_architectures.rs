use std::collections::BTreeSet;

use crate::base::finding::ErrorType;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};
use crate::gardener::capability::{ARCHITECTURE, declared_values};

rule!(
    "capability/conflicting-architectures",
    Static,
    Error,
    Spec(check),
    "An image version's `architectures` lists an architecture that none of its flavors has."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::image_versions(view, |path, image, version| {
        if view.vocabulary.lacks_flavors(version) {
            return;
        }
        let mut named: BTreeSet<&str> = BTreeSet::new();
        for flavor in version.capability_flavors.iter() {
            named.extend(
                declared_values(&flavor.capabilities, ARCHITECTURE)
                    .iter()
                    .map(|value| value.value),
            );
        }
        if let ([single], true) = (view.vocabulary.architectures(), named.is_empty()) {
            named.insert(single.value);
        }
        let Some(stray) = version
            .architectures
            .iter()
            .find(|value| !named.contains(value.value))
        else {
            return;
        };
        let listed: Vec<&str> = version
            .architectures
            .iter()
            .map(|value| value.value)
            .collect();
        let by_flavors: Vec<&str> = named.iter().copied().collect();
        let message = format!(
            "`architectures` lists {}, but version {} of image {} has no flavor with that \
             architecture. API server message: architecture field values set ({}) conflict with \
             the capability architectures ({})",
            messages::quoted(stray.value),
            messages::quoted(*version.version()),
            messages::quoted(image),
            listed.join(","),
            by_flavors.join(","),
        );
        let flavors = if version.capability_flavors.is_empty() {
            view.profile.machine_capabilities.span
        } else {
            version.capability_flavors.span
        };
        reporter.report(
            FindingBuilder::new(stray.span, path.field("architectures"), message)
                .error(ErrorType::Invalid)
                .value(listed.join(", "))
                .also(flavors, "the version's architectures come from here")
                .help(
                    "remove the legacy `architectures` field, which the API server derives from \
                     the flavors, or add the missing flavor",
                ),
        );
    });
}
