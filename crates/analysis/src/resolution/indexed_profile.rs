//! A profile with everything that its flavor map borrows.

use cpcap_gardener::flavor_map::FlavorMap;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::lookup::Catalog;

use super::effective_profile::EffectiveProfile;

pub struct IndexedProfile<'a> {
    pub profile: &'a EffectiveProfile<'a>,
    pub matcher: Matcher<'a, 'a>,
    pub catalog: Option<Catalog<'a, 'a>>,
    pub boot_index: BootIndex,
}

impl<'a> IndexedProfile<'a> {
    pub fn new(profile: &'a EffectiveProfile<'a>) -> Self {
        let matcher = Matcher::new(&profile.profile);
        let boot_index = profile.index_hardware(&matcher);
        Self { profile, matcher, catalog: profile.decoded_catalog(), boot_index }
    }

    pub fn build_map(&self, regions: Vec<&'a str>) -> FlavorMap<'_, 'a> {
        let evidence = self.profile.evidence(self.catalog.as_ref(), &self.boot_index);
        FlavorMap::new(&self.matcher, evidence, regions)
    }
}
