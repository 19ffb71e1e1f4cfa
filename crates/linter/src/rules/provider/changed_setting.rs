//! Decided by [`cpcap_gardener::provider::metal::validate_update`].

use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/changed-setting",
    summary: "An update makes a forbidden change to the network isolation of a metal-stack profile.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    role: Update,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    Some(match context.error.what {
        WebhookErrorKind::IsolationRemoved { partition } => {
            let message = format!(
                "the update removes the network isolation of partition {}, which clusters there \
                 may need",
                messages::quoted(partition)
            );
            let report = context.report(message).value(partition);
            report.help("restore the partition's `networkIsolation`")
        }
        WebhookErrorKind::CountChanged { list, old, new } => {
            let message = format!(
                "`{list}` changes from {old} to {new} entries, but its length is immutable"
            );
            let report = context.report(message).value(new);
            report.help("keep the live number of entries")
        }
        WebhookErrorKind::Changed { old, new } => {
            let message = format!(
                "this value must not change, but the update sets {} instead of the live {}",
                messages::quoted(new),
                messages::quoted(old)
            );
            let report = context.report(message).value(new);
            report.help(format!("keep {}", messages::quoted(old)))
        }
        _ => return None,
    })
}
