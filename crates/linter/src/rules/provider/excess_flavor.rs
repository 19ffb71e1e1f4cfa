//! Decided by:
//!
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::excess_architecture`]
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::excess_flavors`]

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_gardener::provider::fault::{ImageVersionName, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/excess-flavor",
    summary: "A NamespacedCloudProfile's `providerConfig` maps a flavor or architecture that \
     `spec.machineImages` does not list.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    Some(match context.error.what {
        WebhookErrorKind::ExcessFlavor { of, flavor: ref capabilities } => {
            report_flavor(context, of, capabilities)
        }
        WebhookErrorKind::ExcessArchitecture { of, architecture: name, region } => {
            report_architecture(context, of, name, region)
        }
        _ => return None,
    })
}

fn report_flavor<'a>(
    context: &ErrorContext<'_, 'a>,
    key: ImageVersionName<'a>,
    flavor: &Capabilities<'a>,
) -> FindingBuilder {
    let message = format!(
        "`providerConfig` has {} for {}, which `spec.machineImages` does not list: {} rejects \
         the {}",
        names::describe_flavor(context.view, flavor),
        names::describe_version(key),
        context.extension(),
        names::object_kind(context.view)
    );
    let report = context
        .report(message)
        .help("add an identical flavor to `spec.machineImages`, or remove this flavor");
    match context.index().find_closest_listed(key, flavor) {
        Some((nearest, difference)) => {
            report.also(nearest.at, format!("closest match: {difference}"))
        }
        None => report,
    }
}

fn report_architecture<'a>(
    context: &ErrorContext<'_, 'a>,
    key: ImageVersionName<'a>,
    architecture: &str,
    region: Option<&str>,
) -> FindingBuilder {
    let name = messages::quoted(architecture);
    let region_suffix = region
        .map_or_else(String::new, |region| format!(" in region {}", messages::quoted(region)));
    let message = format!(
        "`providerConfig` has a provider image with architecture {name} for {}{region_suffix}",
        names::describe_version(key)
    );
    let core = context.index().core(key);
    let report = |message: Message| context.report(message).value(architecture);
    let Some(version) = core else {
        return report(Message::new(format!(
            "{message}, but `spec.machineImages` does not list this version"
        )))
        .help("add the version to `spec.machineImages`, or remove the entry");
    };
    // `architectures` defaults to `amd64` only in CloudProfiles.
    if context.view.vocabulary.is_empty() && version.architectures.is_empty() {
        return report(
            Message::new(format!(
                "{message}, but `spec.machineImages` lists no architectures for that version"
            ))
            .explain("In a NamespacedCloudProfile, `architectures` has no default"),
        )
        .also(version.version().span, "this version does not set `architectures`")
        .help(format!(
            "set `architectures: [{architecture}]` on the version in `spec.machineImages`"
        ));
    }
    let (span, list) = if context.view.vocabulary.is_empty() {
        (version.architectures.span, "its `architectures`")
    } else {
        (version.capability_flavors.span, "the flavors of the version")
    };
    report(Message::new(format!("{message}, which {list} do not include")).append(format!(
        ": {} rejects the {}",
        context.extension(),
        names::object_kind(context.view)
    )))
    .also(span, "listed here")
    .help(format!(
        "add {name} to `spec.machineImages`, or remove the provider image (its `architecture` \
         defaults to `amd64`)"
    ))
}
