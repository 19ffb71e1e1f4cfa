use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/flavors-without-vocabulary",
    summary: "An image version has `capabilityFlavors`, but the CloudProfile has no \
     `spec.machineCapabilities`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.vocabulary.is_empty() {
        return;
    }
    walk::additional_image_versions(view, |path, image, version| {
        let flavors = &version.capability_flavors;
        if flavors.is_empty() {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                flavors.span,
                path.field("capabilityFlavors"),
                Message::new(format!(
                    "version {} of image {} has {}, but `spec.machineCapabilities` is not defined",
                    messages::quoted(*version.version()),
                    messages::quoted(image),
                    messages::pluralize(flavors.len(), "flavor")
                ))
                .explain(
                    "API server message: must not provide capabilities without global definition",
                )
                .summarize(format!(
                    "{} has flavors, but `machineCapabilities` is not defined",
                    messages::image_version(image, *version.version())
                )),
            )
            .error(ErrorType::Forbidden)
            .needs("spec.machineCapabilities")
            .help(
                "define `architecture` and every other capability in `spec.machineCapabilities`, \
                 or replace `capabilityFlavors` with the legacy `architectures` field",
            ),
        );
    });
}
