//! Locates the flavor that lacks a region, and the misspelled entry that was meant for the region.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::{is_location_typo, near_miss};
use cpcap_gardener::capability::CapabilityRow;
use cpcap_gardener::matching::IndexedImageVersion;
use cpcap_gardener::provider::config::{ProviderFlavor, ProviderVersion, RegionMapping};

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, messages};

/// Lists the entries for a version in the object's own `providerConfig`, each with its path.
fn list_entries<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, '_>,
) -> Vec<(FieldPath, &'a ProviderVersion<'a>)> {
    view.entries()
        .filter(|(_, image, entry)| {
            *image.name == *version.image.name && *entry.version == *version.version.version()
        })
        .map(|(position, _, entry)| (entry_path(position), entry))
        .collect()
}

/// Finds a flavor of a version in the object's own `providerConfig`, and returns it with its path.
pub(super) fn find_flavor<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, '_>,
    row: &CapabilityRow<'a>,
) -> Option<(FieldPath, &'a ProviderFlavor<'a>)> {
    list_entries(view, version).into_iter().find_map(|(path, entry)| {
        let index = entry
            .flavors
            .iter()
            .position(|flavor| view.matcher.encode_flavor(version, &flavor.capabilities) == *row)?;
        Some((path.field("capabilityFlavors").index(index), &entry.flavors[index]))
    })
}

/// Returns the region that a `mapping` with an unknown name was probably meant for: a similar one
/// that its `list` lacks.
pub(super) fn find_intended_region<'a>(
    view: &ProviderConfigView<'a>,
    list: &[RegionMapping<'_>],
    mapping: &RegionMapping<'_>,
) -> Option<&'a str> {
    let name = *mapping.name;
    let is_similar =
        |region: &str| is_location_typo(name, region) || near_miss(name, [region]).is_some();
    let is_listed = |region: &str| {
        list.iter()
            .any(|other| *other.name == region && other.architecture() == mapping.architecture())
    };
    let missing: Vec<&str> =
        view.region_names().filter(|region| is_similar(region) && !is_listed(region)).collect();
    let obvious = missing.iter().copied().find(|region| is_location_typo(name, region));
    if obvious.is_some() {
        return obvious;
    }
    let near = near_miss(name, missing)?;
    // A name that is used several times is more likely a region that the profile does not offer.
    let mappings = view.entries().flat_map(|(_, _, entry)| entry.mappings());
    let is_unique = mappings.filter(|other| *other.name == name).nth(1).is_none();
    is_unique.then_some(near)
}

/// Labels the entry of a version that was meant for the region, if a finding is about only one.
pub(super) fn label_misspelling(
    report: FindingBuilder,
    view: &ProviderConfigView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    regions: &[&str],
) -> FindingBuilder {
    let [region] = regions else {
        return report;
    };
    match find_misspelling(view, version, region) {
        Some(name) => {
            let intended = messages::quoted(region);
            let help =
                format!("correct {} to {intended} in `providerConfig`", messages::quoted(*name));
            report.also(name.span, format!("this probably means {intended}")).help(help)
        }
        None => report,
    }
}

fn find_misspelling<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, '_>,
    region: &str,
) -> Option<Spanned<&'a str>> {
    list_entries(view, version).into_iter().flat_map(|(_, entry)| entry.region_lists()).find_map(
        |(_, list)| {
            list.iter()
                .filter(|mapping| near_miss(*mapping.name, [region]).is_some())
                .filter(|mapping| view.find_region(*mapping.name).is_none())
                .find(|mapping| find_intended_region(view, list, mapping) == Some(region))
                .map(|mapping| mapping.name)
        },
    )
}
