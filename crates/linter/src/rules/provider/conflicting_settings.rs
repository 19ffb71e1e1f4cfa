//! Decided by:
//!
//! - [`cpcap_gardener::provider::openstack::constraints::validate_class`]
//! - [`cpcap_gardener::provider::openstack::settings::validate_storage_classes`]

use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/conflicting-settings",
    summary: "`providerConfig` has mutually exclusive settings.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::Exclusive { fields } = context.error.what else {
        return None;
    };
    let message = format!(
        "{} are mutually exclusive: {} accepts only one of them",
        messages::quoted_list(fields.iter().copied()),
        context.extension()
    );
    Some(context.report(message).help("keep one, and remove the rest"))
}
