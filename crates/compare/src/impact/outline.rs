//! What a report needs to know about a profile besides its changes.

use std::sync::Arc;

use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;

/// Describes an effective profile without keeping it in memory.
#[derive(Clone, Debug)]
pub struct ProfileOutline {
    /// The names that the projects of one parent share, and the others.
    machine_types: (Arc<[String]>, Arc<[String]>),
    /// Whether the provider is supported, and its `providerConfig` is readable.
    pub are_images_known: bool,
}

impl ProfileOutline {
    pub(super) fn new(effective: &EffectiveProfile<'_>) -> Self {
        Self {
            machine_types: effective.copy_machine_type_names(),
            are_images_known: effective.artifacts.is_some()
                && effective.has_readable_provider_config(),
        }
    }

    pub(crate) fn machine_types(&self) -> impl Iterator<Item = &str> + Clone {
        let (inherited, own) = &self.machine_types;
        inherited.iter().chain(own.iter()).map(String::as_str)
    }

    /// Abbreviates `names` with patterns that match no other machine type of the profile.
    pub fn list_machine_types<'n>(
        &'n self,
        names: impl IntoIterator<Item = &'n str>,
    ) -> MachineTypeList {
        MachineTypeList::among(self.machine_types(), names)
    }
}
