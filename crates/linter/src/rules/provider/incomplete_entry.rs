//! Decided by:
//!
//! - [`cpcap_gardener::provider::metal::read_required_list`]
//! - [`cpcap_gardener::provider::metal::validate_mirror`]
//! - the callers of [`cpcap_gardener::provider::fault::WebhookErrors::add_missing`]

use cpcap_gardener::provider::fault::{MissingProviderField, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/incomplete-entry",
    summary: "A `providerConfig` entry lacks a required field, such as its name, version or regions.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    match context.error.what {
        WebhookErrorKind::Missing(field) => report_missing(context, field),
        WebhookErrorKind::Empty(name) => {
            let message = format!(
                "`{name}`{} is missing or empty: {} requires a value",
                context.owner_suffix(),
                context.extension()
            );
            let help = format!("set `{name}`, or remove the enclosing setting");
            Some(context.report(message).help(help))
        }
        _ => None,
    }
}

fn report_missing(
    context: &ErrorContext<'_, '_>,
    field: MissingProviderField<'_>,
) -> Option<FindingBuilder> {
    let entries = context.entries();
    let extension = context.extension();
    let owner = context.owner_suffix();
    Some(match field {
        MissingProviderField::Config | MissingProviderField::Reference(_) => return None,
        MissingProviderField::Images => {
            let message = "`providerConfig` maps no machine image";
            context.report(message).help(
                "list every image of `spec.machineImages` here, each version with its provider \
                 images",
            )
        }
        MissingProviderField::Name(noun) => {
            // An unnamed image cannot be mentioned by name.
            let owner =
                if entries.version.is_some() { owner.as_str() } else { " of `providerConfig`" };
            let message = format!("a {noun}{owner} has no name");
            context.report(message).help("add `name`; it must match exactly")
        }
        MissingProviderField::Versions(image) => {
            let message =
                format!("image {} has no versions in `providerConfig`", messages::quoted(image));
            let report = context.report(message);
            report.help("list its versions in `versions`, or remove the image")
        }
        MissingProviderField::Version => {
            let image = match entries.image {
                Some(image) => format!("image {}", messages::quoted(*image.name)),
                None => "an image".to_owned(),
            };
            let report = context.report(format!("an entry of {image} has no `version`"));
            report.help("add `version`, spelled exactly as in `spec.machineImages`")
        }
        MissingProviderField::Regions(key) => {
            let message = format!(
                "{}{} has no provider image in any region: `regions` is missing or empty",
                if entries.flavor.is_some() { "a flavor of " } else { "" },
                names::describe_version(key)
            );
            let report = context.report_legacy_field(message);
            report.help("add `regions`, with the `name` of each region and its provider image for this version")
        }
        MissingProviderField::OneOf(fields) => {
            let fields = messages::quoted_list(fields.iter().copied());
            let message = format!("none of {fields} is set{owner}: {extension} needs one");
            context.report(message).help("set one of them")
        }
        MissingProviderField::Filled(name) => {
            let message = format!(
                "`{name}` is empty{owner}: {extension} requires a value if the field is set{}",
                context.field_name_note(&[name])
            );
            let report = context.report(message);
            report.help(format!("set `{name}`, or remove it"))
        }
        MissingProviderField::Value(mut name) => {
            // Some errors carry a description instead of a field name.
            if name.contains(' ') {
                name = context.error.field.last_name();
            }
            let message =
                format!("`{name}` is missing or empty{owner}{}", context.field_name_note(&[name]));
            context.report(message).help(format!("set `{name}`"))
        }
    })
}
