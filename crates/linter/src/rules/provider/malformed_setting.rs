//! Decided by:
//!
//! - the callers of [`cpcap_gardener::provider::fault::WebhookErrors::add_malformed`]
//! - [`cpcap_gardener::provider::azure::validate_domain_counts`]
//! - each use of [`cpcap_gardener::provider::fault::WebhookErrorKind::NotAllowed`]
//! - [`cpcap_gardener::provider::metal::validate_controller_versions`]
//! - [`cpcap_gardener::provider::vsphere::validate_region`]
//! - [`cpcap_gardener::provider::openstack::constraints::validate_class_text`]
//! - [`cpcap_gardener::provider::metal::validate_isolation`]

use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::provider::fault::{ValueFormat, WebhookErrorKind};

use crate::rules::{FindingBuilder, edit, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/malformed-setting",
    summary: "A `providerConfig` value has an invalid format.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let setting = || {
        let name = context.error.field.last_name();
        format!("`{name}`{}", context.owner_suffix())
    };
    Some(match context.error.what {
        WebhookErrorKind::Malformed { what, value } => {
            let (format, help) = describe_format(what);
            let actual = messages::quoted(value);
            let message = format!("{} must be {format}, but is {actual}", setting());
            context.report(message).value(value).help(help)
        }
        WebhookErrorKind::Negative(value) => {
            let message = format!("{} must not be negative, but is {value}", setting());
            let report = context.report(message).value(value);
            report.help("write 0 or a larger number")
        }
        WebhookErrorKind::NotPositive(value) => {
            let message = format!("{} must be greater than 0, but is {value}", setting());
            let report = context.report(message).value(value);
            report.help("write 1 or a larger number")
        }
        WebhookErrorKind::TooMany { list, limit, count } => {
            let owner = context.owner_suffix();
            let message = format!("`{list}`{owner} has {count} entries, but the limit is {limit}");
            let report = context.report(message).value(count);
            report.help(format!("keep {limit} of them"))
        }
        WebhookErrorKind::TooLong { limit } => {
            let message = format!("{} has more than {limit} characters", setting());
            context.report(message).help("shorten it")
        }
        WebhookErrorKind::NotAllowed { what, value, allowed: known }
        | WebhookErrorKind::NotKnown { what, value, known } => {
            report_unsupported(context, what, value, known)
        }
        _ => return None,
    })
}

/// `noun` describes the value.
fn report_unsupported(
    context: &ErrorContext<'_, '_>,
    noun: &str,
    value: &str,
    known: &[&str],
) -> FindingBuilder {
    let near = messages::unique_closest_match(value, known.iter().copied());
    let message = format!(
        "{} does not know the {noun} {}{}",
        context.extension(),
        messages::quoted(value),
        context.owner_suffix()
    );
    let report = context.report(message).value(value).help(format!(
        "{}allowed: {}",
        messages::did_you_mean(near),
        messages::quoted_list(known.iter().copied())
    ));
    let old = Spanned::new(value, context.error.span);
    edit::add_value_fix(report, context.view.item.text, old, near)
}

/// Returns the description of a format, and its help.
fn describe_format(format: ValueFormat) -> (&'static str, &'static str) {
    match format {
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
        ValueFormat::Ip => {
            ("an IP address", "write an address such as `10.0.0.10`, without port or prefix length")
        }
        ValueFormat::Uuid => {
            ("a UUID", "write an id such as `9b1d8e6a-2f3c-4d5e-8f90-123456789abc`")
        }
        ValueFormat::ClassText => (
            "text without braces, brackets and line breaks",
            "write a plain name: it becomes part of a configuration file",
        ),
        ValueFormat::Cidr => {
            ("a network in CIDR notation", "write address and prefix length, such as `10.0.0.0/16`")
        }
        ValueFormat::Url => {
            ("a URL", "write it with its scheme, such as `https://registry.example`")
        }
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
