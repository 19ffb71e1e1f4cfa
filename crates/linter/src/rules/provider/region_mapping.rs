//! Iterates over a version's region mappings in both formats. Paths are built only for findings.

use cpcap_base::model::path::FieldPath;
use cpcap_gardener::provider::config::{ProviderVersion, RegionMapping};

/// The position of a region mapping within its version.
#[derive(Clone, Copy, Debug)]
pub(super) struct MappingPosition {
    /// The flavor index, or `None` in the legacy format.
    pub(super) flavor: Option<usize>,
    /// The position in the list.
    pub(super) index: usize,
}

impl MappingPosition {
    /// The mapping's path, given that of its version.
    pub(super) fn to_path(self, version: FieldPath) -> FieldPath {
        let owner = match self.flavor {
            Some(flavor) => version.field("capabilityFlavors").index(flavor),
            None => version,
        };
        owner.field("regions").index(self.index)
    }
}

/// All region mappings of a version.
pub(super) fn list_mappings<'v, 't>(
    version: &'v ProviderVersion<'t>,
) -> impl Iterator<Item = (MappingPosition, &'v RegionMapping<'t>)> {
    version.region_lists().flat_map(|(flavor, list)| {
        list.iter()
            .enumerate()
            .map(move |(index, mapping)| (MappingPosition { flavor, index }, mapping))
    })
}
