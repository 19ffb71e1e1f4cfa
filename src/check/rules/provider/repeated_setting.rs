use crate::base::source::Span;
use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::provider::fault::Fault;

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
    view: &ProvidedView<'_>,
    fault: &Fault<'_>,
    value: &str,
    first: Option<Span>,
) -> Report {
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
    view: &ProvidedView<'_>,
    fault: &Fault<'_>,
    purpose: &str,
    first: Span,
) -> Report {
    let message = format!(
        "several load balancer classes are marked as {purpose} by purpose or name: {} allows only one",
        names::extension(view)
    );
    names::report(view, fault, message)
        .help(format!("keep one {purpose} class"))
        .also(first, "the first one")
}
