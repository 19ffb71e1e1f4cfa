//! Decided by:
//!
//! - [`cpcap_gardener::provider::gcp::validate_entry`]
//! - [`cpcap_gardener::provider::mapping::validate_regions`]
//! - [`cpcap_gardener::provider::local::forbid_image`]
//! - [`cpcap_gardener::provider::azure::validate_entry`]
//! - [`cpcap_gardener::provider::regional::RegionalProvider::validate_entry`]

use cpcap_gardener::provider::config::ProviderVersion;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/both-formats",
    summary: "An image version in `providerConfig` has both legacy fields and `capabilityFlavors`.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

/// Legacy fields that errors report under their real name.
const CORRECTLY_NAMED: &[&str] = &["architecture", "acceleratedNetworking"];

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let (WebhookErrorKind::BothFormats(key)
    | WebhookErrorKind::ArtifactOutsideFlavors(key)
    | WebhookErrorKind::ArchitectureOutsideCapabilities(key)) = context.error.what
    else {
        return None;
    };
    let version = names::describe_version(key);
    let (fields, note) = describe_legacy_fields(context);
    let flavors = context.entries().version.map(|entry| &entry.flavors);
    let (message, help, flavors) = match context.error.what {
        WebhookErrorKind::BothFormats(_) => (
            format!(
                "{version} has both {fields} and `capabilityFlavors`: a version must use either \
                 the legacy fields or flavors{note}"
            ),
            format!("move {fields} into a flavor"),
            flavors,
        ),
        WebhookErrorKind::ArtifactOutsideFlavors(_) => (
            format!(
                "{version} sets its provider image in {fields}, but the profile defines \
                 capabilities: {} reads provider images only from flavors{note}",
                context.extension()
            ),
            format!(
                "write `capabilityFlavors: [{{capabilities: {{…}}, {}: …}}]`, with an entry for \
                 each provider image",
                context.error.field.last_name()
            ),
            flavors.filter(|flavors| !flavors.is_empty()),
        ),
        _ => (
            format!(
                "a flavor of {version} sets {fields}, but its architecture belongs in \
                 `capabilities`{note}"
            ),
            format!("remove {fields}, and use `capabilities.architecture`"),
            None,
        ),
    };
    let report = context.report(message).help(help);
    Some(report.maybe_also(flavors.map(|list| list.span), "the flavors are listed here"))
}

/// Returns the legacy fields that an error refers to, and a message suffix if its path uses a
/// different field name.
fn describe_legacy_fields(context: &ErrorContext<'_, '_>) -> (String, String) {
    let version = context.entries().version;
    let fields = version.map(legacy_fields).unwrap_or_default();
    let note = if fields.is_empty() {
        String::new()
    } else {
        context.field_name_note(&[fields.as_slice(), CORRECTLY_NAMED].concat())
    };
    let path = &context.error.field;
    // Some paths end at the version.
    if note.is_empty() && !path.is_element() {
        (messages::quoted(path.last_name()), note)
    } else {
        (messages::quoted_list(fields), note)
    }
}

/// The legacy image fields of a version: `regions`, or its own reference fields even if they are
/// empty.
fn legacy_fields(version: &ProviderVersion<'_>) -> Vec<&'static str> {
    if version.regions.is_empty() {
        version.references.iter().map(|reference| reference.field).collect()
    } else {
        vec!["regions"]
    }
}
