//! Builds image lookup candidates from `providerConfig` entries in either format.

use std::borrow::Cow;
use std::collections::BTreeMap;

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::short_strings::strings_equal;
use cpcap_base::source::Span;

use crate::capability::RowCache;
use crate::provider::config::{ImageReference, ProviderVersion, RegionMapping};

/// A candidate flavor in an image lookup.
#[derive(Clone, Debug)]
pub struct FlavorCandidate<'a, 't> {
    pub capabilities: Cow<'a, Capabilities<'t>>,
    /// The global image references.
    pub references: &'a [ImageReference<'t>],
    /// The regional mapping, which takes precedence over global references.
    pub region: Option<&'a RegionMapping<'t>>,
    /// Azure's `skipMarketplaceAgreement`.
    pub skip_marketplace_agreement: Option<bool>,
    /// The index in `capabilityFlavors`, or `None` in the legacy format.
    pub flavor: Option<usize>,
    pub at: Span,
}

impl<'a, 't> FlavorCandidate<'a, 't> {
    /// Returns the candidate's row ID.
    pub fn number(&self, rows: &mut RowCache<'_, 'a, 't>) -> usize {
        match &self.capabilities {
            Cow::Borrowed(map) => rows.number(map),
            Cow::Owned(map) => rows.add(map),
        }
    }
}

/// Converts an entry's flavors to candidates for a region. If `includes_global` is true, flavors
/// with no mapping for the region are included.
pub(crate) fn flavors<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: Option<&str>,
    includes_global: bool,
    candidates: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    for (index, flavor) in entry.flavors.iter().enumerate() {
        let mapping = region.and_then(|region| find_last_mapping(&flavor.regions, region));
        if region.is_none() || mapping.is_some() || includes_global && flavor.has_reference() {
            candidates.push(FlavorCandidate {
                capabilities: Cow::Borrowed(&flavor.capabilities.value),
                references: &flavor.references,
                region: mapping,
                skip_marketplace_agreement: flavor.skip_marketplace_agreement.value,
                flavor: Some(index),
                at: flavor.at,
            });
        }
    }
}

/// Converts a legacy entry to a single candidate.
pub(crate) fn legacy_format<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    capabilities: Capabilities<'t>,
    region: Option<&'a RegionMapping<'t>>,
) -> FlavorCandidate<'a, 't> {
    FlavorCandidate {
        capabilities: Cow::Owned(capabilities),
        references: &entry.references,
        region,
        skip_marketplace_agreement: entry.skip_marketplace_agreement.value,
        flavor: None,
        at: region.map_or(entry.at, |region| region.at),
    }
}

/// Collects a region's legacy mappings, keeping the last one per architecture.
pub(crate) fn by_architecture<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
) -> BTreeMap<&'t str, &'a RegionMapping<'t>> {
    entry
        .regions
        .iter()
        .filter(|mapping| strings_equal(*mapping.name, region))
        .map(|mapping| (mapping.architecture(), mapping))
        .collect()
}

/// The last mapping of a region.
fn find_last_mapping<'a, 't>(
    regions: &'a [RegionMapping<'t>],
    region: &str,
) -> Option<&'a RegionMapping<'t>> {
    regions.iter().rev().find(|mapping| strings_equal(*mapping.name, region))
}
