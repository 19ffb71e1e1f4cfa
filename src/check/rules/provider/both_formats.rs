use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::config::ProviderVersion;
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::names;

rule!(
    "provider/both-formats",
    Provider,
    Error,
    ProviderFault,
    "An image version in `providerConfig` has both legacy fields and `capabilityFlavors`.",
    Part
);

/// Legacy fields that errors report under their real name.
const ALSO: &[&str] = &["architecture", "acceleratedNetworking"];

pub(super) fn both(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let LegacyFields { fields, misnomer } = legacy(view, fault);
    let message = format!(
        "{} has both {fields} and `capabilityFlavors`: a version must use either the legacy fields \
         or flavors{misnomer}",
        names::version(key)
    );
    let help = format!("move {fields} into a flavor");
    let report = names::report(view, fault, message).help(help);
    with_flavors(report, names::enclosing_entries(view, &fault.field).version)
}

pub(super) fn artifact(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let LegacyFields { fields, misnomer } = legacy(view, fault);
    let message = format!(
        "{} sets its provider image in {fields}, but the profile defines capabilities: {} reads \
         provider images only from flavors{misnomer}",
        names::version(key),
        names::extension(view)
    );
    let help = format!(
        "write `capabilityFlavors: [{{capabilities: {{…}}, {}: …}}]`, with an entry for each \
         provider image",
        fault.field.last_name()
    );
    let version = names::enclosing_entries(view, &fault.field).version;
    with_flavors(
        names::report(view, fault, message).help(help),
        version.filter(|version| !version.flavors.is_empty()),
    )
}

pub(super) fn architecture(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let LegacyFields { fields, misnomer } = legacy(view, fault);
    let message = format!(
        "a flavor of {} sets {fields}, but its architecture belongs in `capabilities`{misnomer}",
        names::version(key)
    );
    let help = format!("remove {fields}, and use `capabilities.architecture`");
    names::report(view, fault, message).help(help)
}

fn with_flavors(report: FindingBuilder, version: Option<&ProviderVersion<'_>>) -> FindingBuilder {
    match version {
        Some(version) => report.also(version.flavors.span, "the flavors are listed here"),
        None => report,
    }
}

/// The legacy fields that an error refers to.
struct LegacyFields {
    fields: String,
    /// A message suffix, if the error path uses a different field name.
    misnomer: String,
}

fn legacy(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> LegacyFields {
    let version = names::enclosing_entries(view, &fault.field).version;
    let legacy = version.map(legacy_fields).unwrap_or_default();
    let misnomer = if legacy.is_empty() {
        String::new()
    } else {
        names::field_name_note(&fault.field, &[legacy.as_slice(), ALSO].concat())
    };
    // Some paths end at the version.
    let is_real = misnomer.is_empty() && !fault.field.is_element();
    let fields = if is_real {
        messages::quoted_list([fault.field.last_name()])
    } else {
        messages::quoted_list(legacy)
    };
    LegacyFields { fields, misnomer }
}

/// The legacy image fields of a version: `regions`, or its own reference fields even if they are
/// empty.
fn legacy_fields(version: &ProviderVersion<'_>) -> Vec<&'static str> {
    if version.regions.is_empty() {
        version
            .references
            .iter()
            .map(|reference| reference.field)
            .collect()
    } else {
        vec!["regions"]
    }
}
