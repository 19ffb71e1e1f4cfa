use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::names;

rule!(
    "provider/missing-artifact",
    Provider,
    Error,
    ProviderFault,
    "An image version or flavor in `providerConfig` does not have exactly one image reference."
);

pub(super) fn reference(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    field: &str,
) -> FindingBuilder {
    let message = format!(
        "{} has no image reference: `{field}` is missing or empty{}",
        subject(&names::enclosing_entries(view, &fault.field)),
        names::field_name_note(&fault.field, &[field])
    );
    report(view, fault, message, &[]).help(format!("set `{field}`"))
}

pub(super) fn no_format(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let fields = view.provided.provider.fields.references;
    let message = format!(
        "{} has no image reference in `providerConfig`: it has neither flavors nor {}{}",
        names::version(key),
        if fields.is_empty() {
            messages::quoted_list(["regions"])
        } else {
            messages::quoted_list(fields.iter().copied())
        },
        names::field_name_note(&fault.field, fields)
    );
    report(view, fault, message, fields)
        .help("add `capabilityFlavors`, one entry for each provider image")
}

pub(super) fn not_one(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    fields: &[&str],
    count: usize,
) -> FindingBuilder {
    let (has, help, missing) = if count == 0 {
        (
            "has no image reference".to_owned(),
            "set one of them",
            fields,
        )
    } else {
        let has = format!("has {count} image references");
        (has, "keep one of them", &[][..])
    };
    let message = format!(
        "{} {has}: exactly one of {} must be set{}",
        subject(&names::enclosing_entries(view, &fault.field)),
        messages::quoted_list(fields.iter().copied()),
        names::field_name_note(&fault.field, fields)
    );
    report(view, fault, message, missing).help(help)
}

/// Describes the entry that needs an image reference.
fn subject(at: &names::EnclosingEntries<'_>) -> String {
    match (&at.flavor, at.name()) {
        (Some(flavor), Some(name)) => format!(
            "flavor {} of {name}",
            names::capabilities(&flavor.capabilities)
        ),
        (_, Some(name)) => name,
        (_, None) => "an entry".to_owned(),
    }
}

/// `missing` lists the fields that might be present under a misspelled key.
fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    message: String,
    missing: &[&str],
) -> FindingBuilder {
    let report = names::report(view, fault, message);
    // Flavors are used only if capabilities are defined.
    let report = if names::has_flavors(view, fault) && view.parent.is_none() {
        report.needs("spec.machineCapabilities")
    } else {
        report
    };
    let regions = (!missing.is_empty()).then_some("regions");
    missing
        .iter()
        .copied()
        .chain(regions)
        .fold(report, |report, field| {
            report.needs(names::sibling_path(&fault.field, field))
        })
}
