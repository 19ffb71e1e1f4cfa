//! Decided by [`cpcap_gardener::provider::regional::require_regions`].

use cpcap_base::message::Message;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/missing-region",
    summary: "A NamespacedCloudProfile adds an image version whose flavors or architectures cover \
     different regions.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: Nothing,
    check: ProviderError,
}

/// Returns `None` if some provider images are undecodable.
pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::UnmappedRegion { of: key, ref regions, ref flavor } = context.error.what
    else {
        return None;
    };
    if !context.index().is_decoded(key) {
        return None;
    }
    let subject = if context.view.vocabulary.is_empty() {
        let architecture = flavor
            .first()
            .and_then(|capability| capability.values.first())
            .map_or("", |value| value.value);
        format!("architecture {}", messages::quoted(architecture))
    } else {
        names::describe_flavor(context.view, flavor)
    };
    let region = regions.first.first()?;
    let several = regions.count() > 1;
    let names = messages::quoted_list_with_rest(&regions.first, regions.more);
    let message = Message::new(format!(
        "{subject} of {} has no provider image in region{} {names}",
        names::describe_version(key),
        if several { "s" } else { "" }
    ))
    .explain(format!(
        "All flavors of a version must cover the same regions, or {} rejects the profile",
        context.extension()
    ));
    let help = if several {
        "add the missing provider images for these regions to `providerConfig`, or remove the \
         regions from the other flavors"
            .to_owned()
    } else {
        format!(
            "add the missing provider image for {} to `providerConfig`, or remove the region from \
             the other flavors",
            messages::quoted(region)
        )
    };
    let mut report = context.report(message).help(help);
    // The API server reports each region separately.
    if !several {
        report = report.value(region);
    }
    let entries = context.index().entries(key);
    let legacy = entries.iter().flat_map(|entry| entry.regions.iter());
    let flavors = entries.iter().flat_map(|entry| entry.flavors.iter());
    let mut mappings = legacy.chain(flavors.flat_map(|flavor| flavor.regions.iter()));
    let other = mappings.find(|mapping| *mapping.name == *region);
    let span = other.map(|mapping| mapping.name.span);
    Some(report.maybe_also(span, "another flavor is available in this region"))
}
