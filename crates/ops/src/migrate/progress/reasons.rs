//! Says where the values come from that neither the profile nor an option states.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::messages::image_version;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::hardware::{
    Authority, CapabilityMeaning, ImageDescription, ImageEvidence, ImageIndex,
};

use super::{ListedFlavor, MigratedProfile, list_flavors};
use crate::migrate::flavor_values::list_references;
use crate::migrate::image_options::find_image_assignment;

/// What a migration reads a value from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ValueReason {
    MachineType(Authority),
    Image(ImageEvidence),
}

impl MigratedProfile<'_> {
    /// Lists the machine types and image versions that got an inferred value, by its reason.
    pub(super) fn list_reasons(
        &self,
        index: &ImageIndex,
        meaning: &CapabilityMeaning,
    ) -> Vec<(ValueReason, Vec<String>)> {
        let Some(original) = self.original else { return Vec::new() };
        let mut reasons = self.explain_machine_types(original, &meaning.capability);
        let stated = list_flavors(original)
            .filter(|flavor| !declared_values(flavor.capabilities, &meaning.capability).is_empty());
        let stated: HashSet<_> = stated.map(|flavor| flavor.build).collect();
        for flavor in list_flavors(self.own).filter(|flavor| !stated.contains(&flavor.build)) {
            if let Some(evidence) = self.explain_flavor(&flavor, index, meaning) {
                let name = image_version(flavor.build.image, flavor.build.version);
                reasons.push((ValueReason::Image(evidence), name));
            }
        }
        let mut groups = group_by_key(reasons);
        for (_, names) in &mut groups {
            names.dedup();
        }
        groups
    }

    fn explain_machine_types(
        &self,
        original: &CloudProfile<'_>,
        capability: &str,
    ) -> Vec<(ValueReason, String)> {
        let mut reasons = Vec::new();
        for (before, after) in original.machine_types.iter().zip(self.own.machine_types.iter()) {
            let old =
                declared_values(&before.capabilities, capability).iter().map(|value| value.value);
            let new =
                declared_values(&after.capabilities, capability).iter().map(|value| value.value);
            if old.ne(new)
                && self.options.find_explicit(capability, *after.name).is_none()
                && let Some(actual) = self.hardware.look_up(*after.name).capability(capability)
            {
                reasons
                    .push((ValueReason::MachineType(actual.authority), (*after.name).to_owned()));
            }
        }
        reasons
    }

    fn explain_flavor(
        &self,
        flavor: &ListedFlavor<'_>,
        index: &ImageIndex,
        meaning: &CapabilityMeaning,
    ) -> Option<ImageEvidence> {
        let build = flavor.build;
        let values = declared_values(flavor.capabilities, &meaning.capability);
        let is_written = |other: &[String]| values.iter().map(|value| value.value).eq(other);
        let assignment = find_image_assignment(self.images, &meaning.capability, build);
        if values.is_empty() || assignment.is_some_and(|assignment| is_written(&assignment.values))
        {
            return None;
        }
        let provided = self.references.get(&(build.image, build.version));
        provided.into_iter().flatten().chain([&Vec::new()]).find_map(|references| {
            let facts = index.list_facts(&ImageDescription {
                image: build.image,
                version: build.version,
                architecture: build.architecture,
                references: references.clone(),
                capabilities: Vec::new(),
                config: self.config,
            });
            let fact = facts.into_iter().find(|fact| fact.property == meaning.property)?;
            is_written(&meaning.list_values(&fact.values)).then_some(fact.evidence)
        })
    }
}

/// The references of each flavor in `providerConfig`, by image and version.
pub(super) type FlavorReferences<'p> = HashMap<(&'p str, &'p str), Vec<Vec<&'p str>>>;

pub(super) fn collect_references<'p>(extension: &ProfileExtension<'p>) -> FlavorReferences<'p> {
    let mut references = FlavorReferences::new();
    for (_, image, entry) in extension.part.iter().flat_map(|part| part.config.entries()) {
        let flavors = references.entry((*image.name, *entry.version)).or_default();
        flavors.extend(entry.flavors.iter().map(list_references));
    }
    references
}
