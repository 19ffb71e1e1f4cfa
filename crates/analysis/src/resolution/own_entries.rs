//! The rows and columns of the flavor map in which a NamespacedCloudProfile can differ from its parent.

use std::collections::HashSet;

use cpcap_gardener::provider::config::ArchitectureAt;

use super::effective_profile::EffectiveProfile;

impl<'a> EffectiveProfile<'a> {
    /// Returns the image versions that a child adds, reschedules or maps to provider images. Returns
    /// `None` if any version can differ, and for a CloudProfile.
    #[doc(hidden)]
    pub fn list_own_versions(&self) -> Option<HashSet<(&'a str, &'a str)>> {
        let written =
            self.parent.and(self.item.body.profile()).filter(|child| child.regions.is_empty())?;
        let mut own = HashSet::new();
        for image in written.machine_images.iter() {
            own.extend(image.versions.iter().map(|entry| (*image.name, *entry.version())));
        }
        let has_config = self.item.cursor().field("spec").field("providerConfig").is_set();
        if has_config && let Some(artifacts) = &self.artifacts {
            // Such an extension keeps only one of the legacy entries of a version.
            if artifacts.provider.fields.architecture == ArchitectureAt::Version {
                return None;
            }
            let entries =
                artifacts.config.entries().filter(|(_, _, entry)| !entry.at.is_elsewhere());
            own.extend(entries.map(|(_, image, entry)| (*image.name, *entry.version)));
        }
        Some(own)
    }

    /// Whether this is a child in which every machine type runs what it runs in the parent.
    #[doc(hidden)]
    pub fn inherits_all_pairs(&self) -> bool {
        self.item.body.profile().is_some_and(|child| child.machine_types.is_empty())
            && self.list_own_versions().is_some_and(|versions| versions.is_empty())
    }
}
