//! A profile with everything that its flavor map borrows.

use super::effective_profile::EffectiveProfile;
use crate::gardener::flavor_map::FlavorMap;
use crate::gardener::hardware::BootIndex;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::lookup::Catalog;

pub(crate) struct IndexedProfile<'a> {
    pub profile: &'a EffectiveProfile<'a>,
    pub matcher: Matcher<'a, 'a>,
    pub catalog: Option<Catalog<'a, 'a>>,
    pub boot_index: BootIndex,
}

impl<'a> IndexedProfile<'a> {
    pub(crate) fn new(profile: &'a EffectiveProfile<'a>) -> Self {
        let matcher = Matcher::new(&profile.profile);
        let boot_index = profile.index_hardware(&matcher);
        Self { profile, matcher, catalog: profile.decoded_catalog(), boot_index }
    }

    pub(crate) fn build_map(&self, regions: Vec<&'a str>) -> FlavorMap<'_, 'a> {
        let evidence = self.profile.evidence(self.catalog.as_ref(), &self.boot_index);
        FlavorMap::new(&self.matcher, evidence, regions)
    }
}
