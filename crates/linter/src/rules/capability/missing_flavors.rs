use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, messages, walk};

rule! {
    name: "capability/missing-flavors",
    summary: "An image version has no flavors, although the profile defines several architectures.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(definition) = view.vocabulary.get(ARCHITECTURE) else {
        return;
    };
    walk::image_versions(view, |path, image, version| {
        if !view.vocabulary.lacks_flavors(version) {
            return;
        }
        let mut help = if version.architectures.is_empty() {
            let architectures =
                messages::quoted_list(definition.values.iter().map(|value| value.value));
            format!(
                "add `capabilityFlavors` with one entry per provider image, such as `- \
                 architecture: [amd64]`; defined architectures: {architectures}"
            )
        } else {
            let flavors: Vec<String> = version
                .architectures
                .iter()
                .map(|value| format!("{{architecture: [{}]}}", value.value))
                .collect();
            format!("replace `architectures` with `capabilityFlavors: [{}]`", flavors.join(", "))
        };
        if view.old.is_none() && matches!(view.part, ValidatedPart::CloudProfile) {
            help.push_str(
                ". The API server creates the flavors automatically when you add \
                 `machineCapabilities` to an existing profile. To validate that update, pass the \
                 live profile with `--old`",
            );
        }
        reporter.report(
            FindingBuilder::new(
                version.capability_flavors.span,
                path.field("capabilityFlavors"),
                Message::new(
                    "must provide at least one image flavor when multiple architectures are \
                     defined in spec.machineCapabilities",
                )
                .explain(format!(
                    "Version {} of image {} has no flavors",
                    messages::quoted(*version.version()),
                    messages::quoted(image)
                ))
                .summarize(format!(
                    "{} has no flavor, and needs one",
                    messages::image_version(image, *version.version())
                )),
            )
            .error(ErrorType::Required)
            .also(definition.values_at, "several architectures are defined here")
            .help(help),
        );
    });
}
