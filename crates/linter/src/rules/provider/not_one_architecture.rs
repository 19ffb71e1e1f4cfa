//! Decided by [`cpcap_gardener::provider::mapping::validate_flavor`].

use cpcap_base::message::Message;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/not-one-architecture",
    summary: "A `providerConfig` flavor does not have exactly one architecture.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

/// Returns `None` for a flavor that the webhook copies into `spec.machineImages`.
pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::NotOneArchitecture { count } = context.error.what else {
        return None;
    };
    if context.index().is_copied(context.entries().flavor) {
        return None;
    }
    let problem = match count {
        0 => "has no architecture".to_owned(),
        count => format!("has {count} architectures"),
    };
    let architectures = context.view.vocabulary.architectures();
    let architectures = messages::quoted_list(architectures.iter().map(|value| value.value));
    let message =
        Message::new(format!("a flavor{} {problem}", context.owner_suffix())).explain(format!(
            "Each flavor represents one provider image, so it must have exactly one of \
             {architectures}"
        ));
    let help = if count == 0 {
        "add the provider image's `architecture` to the flavor's `capabilities`"
    } else {
        "write one flavor for each architecture, otherwise identical, each with its own provider \
         image"
    };
    let report = context.report(message).help(help);
    let definition = context.view.vocabulary.get(ARCHITECTURE);
    let span = definition.map(|definition| definition.name.span);
    Some(report.maybe_also(span, "`architecture` is defined here"))
}
