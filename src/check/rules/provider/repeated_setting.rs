use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/repeated-setting",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` has a duplicate setting.",
    Part
);

pub(super) fn repeated(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    value: &str,
    first: Option<Span>,
) -> FindingBuilder {
    let message = format!(
        "duplicate entry for {}: {} requires unique entries",
        messages::quoted(value),
        names::extension(view)
    );
    // Some error paths end at the list rather than at a field.
    let renamed = match fault.field.last_name() {
        name @ ("name" | "region" | "version") => format!(", or change its `{name}`"),
        _ => String::new(),
    };
    let report = names::report(view, fault, message)
        .value(value)
        .help(format!("remove one of the two entries{renamed}"));
    match first {
        Some(first) => report.also(first, "first listed here"),
        None => report,
    }
}

pub(super) fn several_defaults(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    purpose: &str,
    first: Span,
) -> FindingBuilder {
    let message = format!(
        "several load balancer classes are marked as {purpose} by purpose or name: {} allows only one",
        names::extension(view)
    );
    names::report(view, fault, message)
        .help(format!("keep one {purpose} class"))
        .also(first, "first marked here")
}
