//! What all NamespacedCloudProfiles of one parent have in common. The first one that needs a fact
//! computes it for the others.

use std::sync::{Arc, OnceLock};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::merge::MergeBase;

use crate::landscape::DecodedObject;

#[derive(Debug)]
pub struct InheritedEntries<'a> {
    parent: &'a DecodedObject<'a>,
    pub base: MergeBase<'a>,
    boot_index: OnceLock<BootIndex>,
    machine_type_names: OnceLock<Arc<[String]>>,
    is_valid: OnceLock<bool>,
}

impl<'a> InheritedEntries<'a> {
    /// `stored` is the spec of `parent` as the API server stores it.
    pub(super) fn new(parent: &'a DecodedObject<'a>, stored: CloudProfile<'a>) -> Self {
        Self {
            parent,
            base: MergeBase::new(stored),
            boot_index: OnceLock::new(),
            machine_type_names: OnceLock::new(),
            is_valid: OnceLock::new(),
        }
    }

    pub(super) fn boot_index(&self) -> &BootIndex {
        self.boot_index.get_or_init(|| {
            let profile = self.base.alone();
            BootIndex::new(&Matcher::new(profile), &self.parent.hardware(profile))
        })
    }

    pub(super) fn machine_type_names(&self) -> Arc<[String]> {
        let names = self.base.alone().machine_types.iter().map(|entry| (*entry.name).to_owned());
        Arc::clone(self.machine_type_names.get_or_init(|| names.collect()))
    }

    /// Whether the merged spec of an empty project is valid. `validate` decides that once.
    pub fn is_valid(&self, validate: impl FnOnce(&CloudProfile<'a>) -> bool) -> bool {
        *self.is_valid.get_or_init(|| validate(self.base.alone()))
    }
}
