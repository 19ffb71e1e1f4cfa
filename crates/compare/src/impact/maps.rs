//! The flavor maps of one comparison. Each is built when it is first needed, and keeps what it computes.

use std::cell::OnceCell;

use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::{FlavorMap, MapEvidence, list_regions};
use cpcap_gardener::provider::lookup::Catalog;

use super::ProfileRevision;

#[derive(Default)]
pub(super) struct ComparedMaps<'c, 'a> {
    revisions: OnceCell<Revisions<FlavorMap<'c, 'a>>>,
    first_provider_images: OnceCell<Revisions<FlavorMap<'c, 'a>>>,
    new: OnceCell<FlavorMap<'c, 'a>>,
}

impl<'c, 'a> ComparedMaps<'c, 'a> {
    /// The maps for the regions that both revisions have. Provider images count only if both have them.
    pub(super) fn for_revisions(
        &self,
        profiles: Revisions<&'c ProfileRevision<'a>>,
    ) -> Revisions<&FlavorMap<'c, 'a>> {
        let has_images = has_provider_config(profiles.old);
        let build = || profiles.map(|profile| build_map(profile, profiles, has_images));
        self.revisions.get_or_init(build).as_ref()
    }

    /// Like [`Self::for_revisions`], but with the provider images of a first `providerConfig`.
    pub(super) fn for_provider_images(
        &self,
        profiles: Revisions<&'c ProfileRevision<'a>>,
    ) -> Revisions<&FlavorMap<'c, 'a>> {
        if has_provider_config(profiles.old) {
            return self.for_revisions(profiles);
        }
        let build = || profiles.map(|profile| build_map(profile, profiles, true));
        self.first_provider_images.get_or_init(build).as_ref()
    }

    /// The map of the new revision on its own, in which one version is compared with another.
    pub(super) fn for_new(&self, new: &'c ProfileRevision<'a>) -> &FlavorMap<'c, 'a> {
        self.new.get_or_init(|| build_map(new, Revisions::both(new), has_provider_config(new)))
    }
}

fn has_provider_config(profile: &ProfileRevision<'_>) -> bool {
    profile.usable.artifacts.as_ref().is_some_and(|config| config.is_there)
}

/// Builds the map of `profile`, which is one of the `compared` revisions.
fn build_map<'c, 'a>(
    profile: &'c ProfileRevision<'a>,
    compared: Revisions<&'c ProfileRevision<'a>>,
    has_images: bool,
) -> FlavorMap<'c, 'a> {
    let mut catalog = None;
    let mut regions = vec![""];
    if has_images && let Some(catalogs) = compared.map(|side| side.catalog.as_ref()).transpose() {
        catalog = profile.catalog.as_ref();
        if catalogs.into_iter().any(Catalog::is_regional) {
            regions = list_regions(compared.new.matcher);
            regions.retain(|name| compared.old.offer.region(name).is_some());
        }
    }
    let boot_index = profile.offer.boot_index(|| profile.usable.index_hardware(profile.matcher));
    let evidence =
        MapEvidence { boot_index: Some(boot_index), ..MapEvidence::for_selection(catalog) };
    FlavorMap::new(profile.matcher, evidence, regions)
}
