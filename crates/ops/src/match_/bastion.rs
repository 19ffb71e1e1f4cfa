//! Looks up the provider images of a bastion.

use cpcap_gardener::matching::BastionSelection;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::lookup::InRegions;

use super::mapped::MappedResult;

/// A bastion whose machine type and image version are determined.
pub struct ResolvedBastion<'t> {
    /// An index into `Matcher::machines`.
    pub machine: usize,
    /// An index into `Matcher::versions`.
    pub index: usize,
    pub image: &'t str,
    /// The normalized version that the extension looks up.
    pub version: String,
    /// The artifacts by region.
    pub artifacts: Vec<InRegions<'t, 't>>,
}

impl<'t> MappedResult<'t> {
    /// Returns `None` if no machine type or version could be selected.
    pub fn resolve_bastion(&self, bastion: &BastionSelection<'_>) -> Option<ResolvedBastion<'t>> {
        let machine = bastion.machine?.index;
        let index = bastion.version?.index;
        let image = *self.matcher.versions()[index].image.name;
        let version = bastion.version_text(self.matcher)?;
        // The normalized version need not be in the profile, so the flavor map cannot answer.
        let artifacts = self.decoded_artifacts().map_or_else(Vec::new, |lookup| {
            let machine = &self.matcher.machines()[machine];
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            let machine_type = machine.machine_type;
            lookup.catalog.by_region(image, &version, machine_type, architecture, lookup.regions)
        });
        Some(ResolvedBastion { machine, index, image, version, artifacts })
    }
}
