//! Decided by:
//!
//! - the callers of [`cpcap_gardener::provider::fault::WebhookErrors::require_unique`]
//! - [`cpcap_gardener::provider::metal::validate_controller_versions`]
//! - [`cpcap_gardener::provider::openstack::constraints::validate_classes`]

use cpcap_base::source::Span;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/repeated-setting",
    summary: "`providerConfig` has a duplicate setting.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    Some(match context.error.what {
        WebhookErrorKind::Repeated { value, first } => {
            report_duplicate(context, value, Some(first))
        }
        WebhookErrorKind::RepeatedVersion(value) => report_duplicate(context, value, None),
        WebhookErrorKind::SeveralDefaults { of, first } => {
            report_several_defaults(context, of, first)
        }
        _ => return None,
    })
}

fn report_duplicate(
    context: &ErrorContext<'_, '_>,
    value: &str,
    first: Option<Span>,
) -> FindingBuilder {
    let message = format!(
        "duplicate entry for {}: {} requires unique entries",
        messages::quoted(value),
        context.extension()
    );
    // Some error paths end at the list rather than at a field.
    let renamed = match context.error.field.last_name() {
        name @ ("name" | "region" | "version") => format!(", or change its `{name}`"),
        _ => String::new(),
    };
    let report = context
        .report(message)
        .value(value)
        .help(format!("remove one of the two entries{renamed}"));
    report.maybe_also(first, "first listed here")
}

fn report_several_defaults(
    context: &ErrorContext<'_, '_>,
    purpose: &str,
    first: Span,
) -> FindingBuilder {
    let message = format!(
        "several load balancer classes are marked as {purpose} by purpose or name: {} allows \
         only one",
        context.extension()
    );
    context
        .report(message)
        .help(format!("keep one {purpose} class"))
        .also(first, "first marked here")
}
