//! Decided by:
//!
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::entries`]
//! - [`cpcap_gardener::provider::azure::validate_machine_types`]

use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/already-in-parent",
    summary: "A NamespacedCloudProfile has a `providerConfig` entry for an inherited version or machine \
     type.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let (message, help, span) = match context.error.what {
        WebhookErrorKind::InParent(key) => (
            format!(
                "the parent {} already defines {}: a NamespacedCloudProfile can map only the \
                 versions it adds",
                names::quote_parent(context.view),
                names::describe_version(key),
            ),
            "remove this `providerConfig` entry. You do not need one to override the version's \
             expiration date",
            context.index().parent(key).map(|entry| entry.version().span),
        ),
        WebhookErrorKind::MachineTypeInParent(name) => (
            format!(
                "the parent {} has machine type {}",
                names::quote_parent(context.view),
                messages::quoted(name)
            ),
            "remove the entry: only added machine types can be configured here",
            context.view.parent.and_then(|parent| {
                Some(
                    parent
                        .profile
                        .machine_types
                        .iter()
                        .find(|entry| *entry.name == name)?
                        .name
                        .span,
                )
            }),
        ),
        _ => return None,
    };
    let report = context.report(message).help(help);
    Some(report.maybe_also(span, "the parent defines it here"))
}
