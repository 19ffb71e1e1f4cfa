//! Decided by [`cpcap_gardener::provider::mapping::MappedVersion::forbid_flavors`].

use cpcap_base::message::Message;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::FindingBuilder;

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/flavors-without-vocabulary",
    summary: "`providerConfig` has flavors, but the profile defines no capabilities.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::FlavorsWithoutVocabulary(key) = context.error.what else {
        return None;
    };
    let legacy = match context.view.provided.provider.fields.in_region {
        Some(_) => "`regions`",
        None => "the provider image",
    };
    let report = |definer: &str| {
        context.report(
            Message::new(format!(
                "{} has `capabilityFlavors` in `providerConfig`, but {definer} defines no \
                 capabilities",
                names::describe_version(key)
            ))
            .append(", so no flavor can be selected"),
        )
    };
    Some(match context.view.parent {
        Some(_) => report(&format!("the parent {}", names::quote_parent(context.view))).help(
            format!("write {legacy} directly on the version: the parent is in the legacy format"),
        ),
        None => report("`spec.machineCapabilities`")
            .help(format!(
                "define `architecture` and every other capability in `spec.machineCapabilities`, \
                 or write {legacy} directly on the version"
            ))
            .needs("spec.machineCapabilities"),
    })
}
