use cpcap_base::message::Message;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/flavor-without-architecture",
    summary: "A `providerConfig` flavor omits the architecture, which the extension needs to create \
     machines.",
    since: "0.1.0",
    origin: Selection,
    severity: Error,
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // With several architectures the webhook itself rejects such flavors.
    let [single] = view.vocabulary.architectures() else {
        return;
    };
    if !view.provided.provider.lookup.needs_architecture {
        return;
    }
    for (position, image, version) in view.entries() {
        for (index, flavor) in version.flavors.iter().enumerate() {
            if !declared_values(&flavor.capabilities, ARCHITECTURE).is_empty() {
                continue;
            }
            let message = Message::new(format!(
                "a flavor of version {} of image {} has no architecture",
                messages::quoted(*version.version),
                messages::quoted(*image.name)
            ))
            .append(format!(
                ": the webhooks accept this, but the {} extension then fails to create machines",
                view.title()
            ));
            let path =
                entry_path(position).field("capabilityFlavors").index(index).field("capabilities");
            let report = FindingBuilder::new(flavor.capabilities.span, path, message)
                .help(format!(
                    "add `architecture: [{}]` to the flavor's `capabilities`",
                    single.value
                ))
                .also(
                    single.span,
                    "the profile has only this architecture, but the extension does not use it as \
                     a default",
                );
            reporter.report(report);
        }
    }
}
