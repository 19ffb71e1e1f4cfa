//! Decided by:
//!
//! - the callers of [`cpcap_gardener::provider::fault::WebhookErrors::add_missing`]
//! - [`cpcap_gardener::provider::azure::validate_entry`]
//! - [`cpcap_gardener::provider::gcp::validate_entry`]
//! - [`cpcap_gardener::provider::azure::validate_references`]

use cpcap_gardener::provider::fault::{MissingProviderField, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/missing-artifact",
    summary: "An image version or flavor in `providerConfig` does not have exactly one image reference.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: Nothing,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    // `missing` lists the fields that might be present under a misspelled key.
    let (message, help, missing) = match context.error.what {
        WebhookErrorKind::Missing(MissingProviderField::Reference(field)) => {
            let message = format!(
                "{} has no image reference: `{field}` is missing or empty{}",
                describe_entry(context),
                context.field_name_note(&[field])
            );
            (message, format!("set `{field}`"), &[][..])
        }
        WebhookErrorKind::NoFormat(key) => {
            let fields = context.view.provided.provider.fields.references;
            let message = format!(
                "{} has no image reference in `providerConfig`: it has neither flavors nor {}{}",
                names::describe_version(key),
                if fields.is_empty() {
                    messages::quoted("regions")
                } else {
                    messages::quoted_list(fields.iter().copied())
                },
                context.field_name_note(fields)
            );
            let help = "add `capabilityFlavors`, one entry for each provider image";
            (message, help.to_owned(), fields)
        }
        WebhookErrorKind::NotOneReference { fields, count } => {
            let (references, help, missing) = match count {
                0 => ("no image reference".to_owned(), "set one of them", fields),
                _ => (format!("{count} image references"), "keep one of them", &[][..]),
            };
            let message = format!(
                "{} has {references}: exactly one of {} must be set{}",
                describe_entry(context),
                messages::quoted_list(fields.iter().copied()),
                context.field_name_note(fields)
            );
            (message, help.to_owned(), missing)
        }
        _ => return None,
    };
    let mut report = context.report_legacy_field(message).help(help);
    let regions = (!missing.is_empty()).then_some("regions");
    for field in missing.iter().copied().chain(regions) {
        report = report.needs(names::sibling_path(&context.error.field, field));
    }
    Some(report)
}

/// Describes the entry that needs an image reference.
fn describe_entry(context: &ErrorContext<'_, '_>) -> String {
    let entries = context.entries();
    match (entries.flavor, entries.name()) {
        (Some(flavor), Some(name)) => {
            format!("{} of {name}", names::describe_flavor(context.view, &flavor.capabilities))
        }
        (_, Some(name)) => name,
        (_, None) => "an entry".to_owned(),
    }
}
