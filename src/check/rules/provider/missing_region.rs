use crate::base::model::cloudprofile::Capabilities;
use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::{ImageVersionName, TruncatedNames, WebhookError};

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/missing-region",
    Provider,
    Error,
    ProviderFault,
    "A NamespacedCloudProfile adds an image version whose flavors or architectures cover different regions."
);

/// Returns `None` if some provider images are undecodable.
pub(super) fn report(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
    regions: &TruncatedNames<'_>,
    flavor: &Capabilities<'_>,
) -> Option<FindingBuilder> {
    if !compared.is_decoded(key) {
        return None;
    }
    let subject = if view.vocabulary.is_empty() {
        let architecture = flavor
            .first()
            .and_then(|capability| capability.values.first())
            .map_or("", |value| value.value);
        format!("architecture {}", messages::quoted(architecture))
    } else {
        names::flavor(flavor)
    };
    let region = regions.first.first()?;
    let several = regions.count() > 1;
    let names = messages::quoted_list_with_rest(&regions.first, regions.more);
    let message = format!(
        "{subject} of {} has no provider image in region{} {names}. All variants of a version \
         must cover the same regions, or {} rejects the profile",
        names::version(key),
        if several { "s" } else { "" },
        names::extension(view)
    );
    let help = if several {
        "add the missing provider images for these regions to `providerConfig`, or remove the \
         regions \
         from the other variants"
            .to_owned()
    } else {
        format!(
            "add the missing provider image for {} to `providerConfig`, or remove the region from \
             the \
             other variants",
            messages::quoted(region)
        )
    };
    let report = names::report(view, fault, message).help(help);
    // The API server reports each region separately.
    let report = if several {
        report
    } else {
        report.value(region)
    };
    let entries = compared.entries(key);
    let in_flavors = entries.iter().flat_map(|entry| {
        entry
            .flavors
            .iter()
            .flat_map(|flavor| flavor.regions.iter())
    });
    let mut regions = entries
        .iter()
        .flat_map(|entry| entry.regions.iter())
        .chain(in_flavors);
    let other = regions.find(|mapping| *mapping.name == *region);
    Some(match other {
        Some(mapping) => report.also(
            mapping.name.span,
            "another variant is available in this region",
        ),
        None => report,
    })
}
