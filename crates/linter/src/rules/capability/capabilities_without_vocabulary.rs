use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/capabilities-without-vocabulary",
    summary: "A machine type has `capabilities`, but the CloudProfile has no `spec.machineCapabilities`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.vocabulary.is_empty() || !view.part.is_whole() {
        return;
    }
    walk::machine_types(view, |path, machine_type| {
        let capabilities = &machine_type.capabilities;
        if capabilities.is_empty() {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                capabilities.span,
                path.field("capabilities"),
                Message::new(format!(
                    "machine type {} sets {}, but `spec.machineCapabilities` is not defined",
                    messages::quoted(*machine_type.name),
                    messages::quoted_list(capabilities.iter().map(|capability| *capability.name))
                ))
                .explain(
                    "API server message: must not provide capabilities without global definition",
                ),
            )
            .error(ErrorType::Forbidden)
            .needs("spec.machineCapabilities")
            .help(
                "define `architecture` and every other capability in `spec.machineCapabilities`, \
                 or replace `capabilities` with the legacy `architecture` field",
            ),
        );
    });
}
