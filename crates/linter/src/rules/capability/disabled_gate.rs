use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "capability/disabled-gate",
    summary: "`spec.machineCapabilities` is set, but the feature gate `CloudProfileCapabilities` of \
     gardener-apiserver is off.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let definitions = &view.profile.machine_capabilities;
    if definitions.is_empty() || view.settings.gates.capabilities {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            definitions.span,
            paths::MACHINE_CAPABILITIES,
            Message::new(
                "machineCapabilities are not allowed with disabled CloudProfileCapabilities \
                 feature gate",
            )
            .explain("The API server supports capabilities only if the gate is enabled")
            .summarize(
                "it has capabilities, but the feature gate CloudProfileCapabilities is disabled",
            ),
        )
        .error(ErrorType::Forbidden)
        .help(
            "enable the gate on gardener-apiserver (the default since Gardener 1.146), and tell \
             cpcap with `--feature-gate CloudProfileCapabilities=true` or `--gardener-version`. \
             Without the gate, remove `machineCapabilities`, and replace `capabilityFlavors` with \
             `architectures` and `capabilities` with `architecture`",
        ),
    );
}
