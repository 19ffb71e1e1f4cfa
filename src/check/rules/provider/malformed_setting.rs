use crate::base::model::cursor::Spanned;
use crate::check::rules::{FindingBuilder, ProviderConfigView, edit, messages};
use crate::gardener::provider::fault::{ValueFormat, WebhookError};

use super::names;

rule!(
    "provider/malformed-setting",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` value has an invalid format.",
    Part
);

/// Reports a value with an invalid format.
pub(super) fn form(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    form: ValueFormat,
    value: &str,
) -> FindingBuilder {
    let (form, help) = describe_format(form);
    let message = format!(
        "{} must be {form}, but is {}",
        setting(view, fault),
        messages::quoted(value)
    );
    names::report(view, fault, message).value(value).help(help)
}

pub(super) fn negative(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    value: i64,
) -> FindingBuilder {
    let message = format!(
        "{} must not be negative, but is {value}",
        setting(view, fault)
    );
    names::report(view, fault, message)
        .value(value)
        .help("write 0 or a larger number")
}

pub(super) fn not_positive(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    value: i64,
) -> FindingBuilder {
    let message = format!(
        "{} must be greater than 0, but is {value}",
        setting(view, fault)
    );
    names::report(view, fault, message)
        .value(value)
        .help("write 1 or a larger number")
}

pub(super) fn too_many(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    list: &str,
    limit: usize,
    count: usize,
) -> FindingBuilder {
    let message = format!(
        "`{list}`{} has {count} entries, but the limit is {limit}",
        names::enclosing_entries(view, &fault.field).owner_suffix()
    );
    names::report(view, fault, message)
        .value(count)
        .help(format!("keep {limit} of them"))
}

pub(super) fn too_long(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    limit: usize,
) -> FindingBuilder {
    let message = format!("{} has more than {limit} characters", setting(view, fault));
    names::report(view, fault, message).help("shorten it")
}

/// `what` is a noun that describes the value.
pub(super) fn report_unsupported(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    what: &str,
    value: &str,
    known: &[&str],
) -> FindingBuilder {
    let near = messages::closest_match(value, known.iter().copied());
    let message = format!(
        "{1} does not know the {what} {0}{2}",
        messages::quoted(value),
        names::extension(view),
        names::enclosing_entries(view, &fault.field).owner_suffix()
    );
    let report = names::report(view, fault, message)
        .value(value)
        .help(format!(
            "{}allowed: {}",
            messages::did_you_mean(near),
            messages::quoted_list(known.iter().copied())
        ));
    let old = Spanned::new(value, fault.span);
    edit::replace_by(report, view.item.text, old, near)
}

/// The setting, as the subject of a sentence.
fn setting(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> String {
    let owner = names::enclosing_entries(view, &fault.field).owner_suffix();
    format!("`{}`{owner}", fault.field.last_name())
}

/// Returns the description of a format, and its help.
fn describe_format(form: ValueFormat) -> (&'static str, &'static str) {
    match form {
        ValueFormat::Urn => (
            "a marketplace image `publisher:offer:sku:version`",
            "write four non-empty parts separated by three colons",
        ),
        ValueFormat::CommunityGallery => (
            "an image `/CommunityGalleries/<gallery>/Images/<image>/Versions/<version>`",
            "use this format, starting with the slash",
        ),
        ValueFormat::SharedGallery => (
            "an image `/SharedGalleries/<gallery>/Images/<image>/Versions/<version>`",
            "use this format, starting with the slash",
        ),
        ValueFormat::Certificate => (
            "a PEM certificate",
            "write the block from `-----BEGIN CERTIFICATE-----` to `-----END CERTIFICATE-----`",
        ),
        ValueFormat::Ip => (
            "an IP address",
            "write an address such as `10.0.0.10`, without port or prefix length",
        ),
        ValueFormat::Uuid => (
            "a UUID",
            "write an id such as `9b1d8e6a-2f3c-4d5e-8f90-123456789abc`",
        ),
        ValueFormat::ClassText => (
            "text without braces, brackets and line breaks",
            "write a plain name: it becomes part of a configuration file",
        ),
        ValueFormat::Cidr => (
            "a network in CIDR notation",
            "write address and prefix length, such as `10.0.0.0/16`",
        ),
        ValueFormat::Url => (
            "a URL",
            "write it with its scheme, such as `https://registry.example`",
        ),
        ValueFormat::HttpUrl => ("an HTTP or HTTPS URL", "begin it with `https://`"),
        ValueFormat::RegistryHost => (
            "the host of a container registry",
            "write host and port alone, without scheme and path, such as `registry.example:5000`",
        ),
        ValueFormat::NamePrefix => (
            "a name prefix",
            "write lower-case letters, digits and `-`, starting and ending with a letter or digit",
        ),
        ValueFormat::DnsLabel => (
            "a DNS label",
            "write at most 63 lower-case letters, digits and `-`, starting and ending with a \
             letter or digit",
        ),
    }
}
