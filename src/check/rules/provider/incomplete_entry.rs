use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::names;

rule!(
    "provider/incomplete-entry",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` entry lacks a required field, such as its name, version or regions."
);

pub(super) fn images(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> FindingBuilder {
    let message = format!(
        "`providerConfig` maps no machine image: {} needs at least one so that worker pools find \
         a provider image",
        names::extension(view)
    );
    names::report(view, fault, message).help(
        "list every image of `spec.machineImages` here, each version with its provider images",
    )
}

/// `what` is the kind of entry that lacks a name.
pub(super) fn name(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    what: &str,
) -> FindingBuilder {
    let at = names::enclosing_entries(view, &fault.field);
    // An unnamed image cannot be mentioned by name.
    let within = if at.version.is_some() {
        at.owner_suffix()
    } else {
        " of `providerConfig`".to_owned()
    };
    let message = format!("a {what}{within} has no name: `name` is missing or empty");
    names::report(view, fault, message).help("add `name`; it must match exactly")
}

pub(super) fn versions(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    image: &str,
) -> FindingBuilder {
    let message = format!(
        "image {} has no versions in `providerConfig`, so it maps to nothing",
        messages::quoted(image)
    );
    names::report(view, fault, message).help("list its versions in `versions`, or remove the image")
}

pub(super) fn version(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> FindingBuilder {
    let image = match names::enclosing_entries(view, &fault.field).image {
        Some(image) => format!("image {}", messages::quoted(*image.name)),
        None => "an image".to_owned(),
    };
    let message = format!("an entry of {image} has no `version`");
    names::report(view, fault, message)
        .help("add `version`, spelled exactly as in `spec.machineImages`")
}

pub(super) fn regions(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let holder = match names::enclosing_entries(view, &fault.field).flavor {
        Some(_) => "a flavor of ",
        None => "",
    };
    let message = format!(
        "{holder}{} has no provider image in any region: `regions` is missing or empty",
        names::version(key)
    );
    let report = names::report(view, fault, message)
        .help("list each region with its provider image in `regions`");
    // With capability definitions, the regions of the flavors would be used.
    if names::has_flavors(view, fault) && view.parent.is_none() {
        report.needs("spec.machineCapabilities")
    } else {
        report
    }
}

pub(super) fn one_of(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    fields: &[&str],
) -> FindingBuilder {
    let message = format!(
        "none of {} is set{}: {} needs one",
        messages::quoted_list(fields.iter().copied()),
        names::enclosing_entries(view, &fault.field).owner_suffix(),
        names::extension(view)
    );
    names::report(view, fault, message).help("set one of them")
}

/// Reports an optional field that is set but empty.
pub(super) fn filled(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    name: &str,
) -> FindingBuilder {
    let message = format!(
        "`{name}` is empty{}: {} requires a value if the field is set{}",
        names::enclosing_entries(view, &fault.field).owner_suffix(),
        names::extension(view),
        names::field_name_note(&fault.field, &[name])
    );
    names::report(view, fault, message).help(format!("set `{name}`, or remove it"))
}

pub(super) fn value(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    name: &str,
) -> FindingBuilder {
    // Some errors carry a description instead of a field name.
    let name = if name.contains(' ') {
        fault.field.last_name()
    } else {
        name
    };
    let message = format!(
        "`{name}` is missing or empty{}: {} requires it{}",
        names::enclosing_entries(view, &fault.field).owner_suffix(),
        names::extension(view),
        names::field_name_note(&fault.field, &[name])
    );
    names::report(view, fault, message).help(format!("set `{name}`"))
}

/// Reports a field that its enclosing setting requires.
pub(super) fn empty(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    name: &str,
) -> FindingBuilder {
    let message = format!(
        "`{name}`{} is missing or empty: {} requires a value",
        names::enclosing_entries(view, &fault.field).owner_suffix(),
        names::extension(view)
    );
    names::report(view, fault, message)
        .help(format!("set `{name}`, or remove the enclosing setting"))
}
