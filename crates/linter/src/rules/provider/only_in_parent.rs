//! Decided by:
//!
//! - [`cpcap_gardener::provider::openstack::allow_only_images`]
//! - [`cpcap_gardener::provider::azure::forbid_parent_fields`]

use cpcap_base::message::Message;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/only-in-parent",
    summary: "A NamespacedCloudProfile's `providerConfig` has a setting that is allowed only in a \
     CloudProfile.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let (fields, help) = match &context.error.what {
        WebhookErrorKind::OnlyInParent { field } => {
            (messages::quoted(field), "remove the field from the NamespacedCloudProfile".to_owned())
        }
        WebhookErrorKind::OnlyImages { fields, allowed } => {
            let allowed = messages::quoted_list(["machineImages"].iter().chain(*allowed).copied());
            let help = format!("remove everything but {allowed} here");
            (messages::quoted_list(fields.iter().copied()), help)
        }
        _ => return None,
    };
    let message = Message::new(format!(
        "{} reads {fields} only from the parent {}",
        context.extension(),
        names::quote_parent(context.view)
    ))
    .append(": a NamespacedCloudProfile must not override the parent's settings");
    let report = context.report(message).help(help);
    let is_one_field = matches!(context.error.what, WebhookErrorKind::OnlyInParent { .. });
    Some(if is_one_field { report.removable() } else { report })
}
