//! What a report needs to know about a profile besides its changes.

use std::sync::Arc;

use crate::analysis::messages::machine_types::MachineTypeList;
use crate::analysis::resolution::effective_profile::EffectiveProfile;

/// Describes an effective profile without keeping it in memory.
#[derive(Clone, Debug)]
pub(crate) struct ProfileOutline {
    pub machine_types: Arc<[String]>,
    /// Whether the provider is supported, and its `providerConfig` is readable.
    pub are_images_known: bool,
}

impl ProfileOutline {
    pub(super) fn new(effective: &EffectiveProfile<'_>) -> Self {
        let machine_types = effective.profile.machine_types.iter();
        Self {
            machine_types: machine_types.map(|entry| (*entry.name).to_owned()).collect(),
            are_images_known: effective.artifacts.is_some()
                && effective.has_readable_provider_config(),
        }
    }

    /// Abbreviates `names` with patterns that match no other machine type of the profile.
    pub(crate) fn list_machine_types<'n>(
        &'n self,
        names: impl IntoIterator<Item = &'n str>,
    ) -> MachineTypeList {
        MachineTypeList::among(self.machine_types.iter().map(String::as_str), names)
    }
}
