//! Decided by:
//!
//! - [`cpcap_gardener::provider::mapping::CoreVersion::report_unmapped_architecture`]
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::missing_flavor`]
//! - [`cpcap_gardener::provider::mapping::CoreVersion::flavors`]

use std::collections::BTreeSet;

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_gardener::provider::config::{ArchitectureAt, RegionMapping};
use cpcap_gardener::provider::fault::{ImageVersionName, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/unmapped-flavor",
    summary: "A flavor or an architecture of an image version has no provider image in `providerConfig`.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: Nothing,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    // A matching entry could be in an undecodable part.
    let is_certain = |key| context.index().are_flavors_decoded(key);
    match context.error.what {
        WebhookErrorKind::UnmappedFlavor { of, flavor: ref capabilities } if is_certain(of) => {
            Some(report_flavor(context, of, capabilities))
        }
        WebhookErrorKind::UnmappedArchitecture { of, architecture: name } if is_certain(of) => {
            Some(report_architecture(context, of, name))
        }
        _ => None,
    }
}

fn report_flavor<'a>(
    context: &ErrorContext<'_, 'a>,
    key: ImageVersionName<'a>,
    flavor: &Capabilities<'a>,
) -> FindingBuilder {
    let lists_flavors =
        context.index().core(key).is_some_and(|version| !version.capability_flavors.is_empty());
    let implied =
        if lists_flavors { "" } else { " (implied because the version lists no flavors)" };
    let message = Message::new(format!(
        "{} of {} has no exact match in `providerConfig`{implied}",
        names::describe_flavor(context.view, flavor),
        names::describe_version(key)
    ));
    let report = context.report(message);
    let entries = context.index().entries(key);
    let add = "`providerConfig` needs a flavor with exactly the same capability values and an \
     image reference";
    if !context.index().spend_explanation() {
        return report.help(add);
    }
    match context.index().find_closest_mapped(key, flavor) {
        Some((nearest, difference)) if difference.is_empty() => {
            report.also(nearest.at, "this flavor matches, but its entry is ignored").help(format!(
                "{} uses only one of a version's duplicate entries: put all flavors in a single \
                 entry",
                context.extension()
            ))
        }
        Some((nearest, difference)) => report
            .also(nearest.at, format!("closest match: {difference}"))
            .help(format!("{add}. Add such a flavor, or correct the closest match")),
        None => match entries.last() {
            Some(entry) => report
                .also(entry.version.span, "this entry has no flavors")
                .help(format!("{add}. Add such a flavor to the version's entry")),
            None => report.help(format!("{add}. Add such a flavor")),
        },
    }
}

fn report_architecture(
    context: &ErrorContext<'_, '_>,
    key: ImageVersionName<'_>,
    architecture: &str,
) -> FindingBuilder {
    let message = Message::new(format!(
        "`providerConfig` has no provider image of {} for architecture {}",
        names::describe_version(key),
        messages::quoted(architecture)
    ))
    .summarize(format!(
        "`providerConfig` has no {architecture} image of {}",
        messages::image_version(key.image, key.version)
    ));
    let report = context.report(message).value(architecture);
    let entries = context.index().entries(key);
    let fields = &context.view.provided.provider.fields;
    let mapped: BTreeSet<&str> = match fields.architecture {
        ArchitectureAt::Nowhere => BTreeSet::new(),
        ArchitectureAt::Version => entries
            .iter()
            .filter(|entry| entry.flavors.is_empty())
            .map(|entry| entry.architecture())
            .collect(),
        ArchitectureAt::Region => entries
            .iter()
            .flat_map(|entry| entry.regions.iter())
            .map(RegionMapping::architecture)
            .collect(),
    };
    let known = if mapped.is_empty() {
        String::new()
    } else {
        format!(". The version has provider images for {}", messages::quoted_list(mapped))
    };
    let add = match fields.architecture {
        ArchitectureAt::Nowhere => {
            "add a flavor for the architecture (provider images outside flavors are for \
             `amd64`)"
                .to_owned()
        }
        _ => format!(
            "add a provider image with `architecture: {architecture}` (the default is `amd64`)"
        ),
    };
    let report = report
        .help(format!("{add}, or do not list the architecture in `spec.machineImages`{known}"));
    let span = entries.last().map(|entry| entry.version.span);
    report.maybe_also(span, "the version is mapped here")
}
