//! Describes the non-image `providerConfig` settings that lint rules inspect.

use cpcap_base::finding::Severity;
use cpcap_base::model::path::FieldPath;

#[derive(Debug)]
pub struct ProviderSettings {
    /// The lists with an entry for each region.
    pub of_regions: &'static [OfRegions],
    /// The path, relative to `providerConfig`, of a list whose `name` fields may be patterns.
    pub patterns: Option<&'static [&'static str]>,
    /// Maps a webhook error path to the actual manifest fields. Returns an empty list if the path
    /// is already correct.
    pub in_text: fn(&FieldPath) -> Vec<FieldPath>,
}

/// A list with an entry for each region.
#[derive(Debug)]
pub struct OfRegions {
    pub name: &'static str,
    /// The fallback field for unlisted regions.
    pub otherwise: Option<&'static str>,
    /// The consequence for Shoots in an unlisted region.
    pub lack: &'static str,
    pub severity: Severity,
}

impl ProviderSettings {
    /// The value for providers without such settings.
    pub(crate) const NONE: Self = Self { of_regions: &[], patterns: None, in_text: |_| Vec::new() };
}
