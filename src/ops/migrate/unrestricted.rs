//! Finds the image versions that claim every value of a capability after a migration.

use std::collections::BTreeSet;

use crate::analysis::messages::{self, quoted};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::gardener::capability::{ARCHITECTURE, declared_values};

/// Returns advice for each capability that some flavors restrict and other versions omit.
pub(super) fn describe_unrestricted_versions(effective: &EffectiveProfile<'_>) -> Vec<String> {
    let profile = &effective.profile;
    // The migration derives these values from legacy fields.
    let reserved =
        effective.catalog().map(|catalog| catalog.provider().lookup.vocabulary).unwrap_or_default();
    let mut advice = Vec::new();
    for definition in profile.machine_capabilities.iter() {
        let name = *definition.name;
        if name == ARCHITECTURE || reserved.iter().any(|(other, _)| *other == name) {
            continue;
        }
        let mut is_restricted = false;
        let mut unrestricted = BTreeSet::new();
        for image in profile.machine_images.iter() {
            for version in image.versions.iter() {
                let counts: Vec<usize> = version
                    .capability_flavors
                    .iter()
                    .map(|flavor| declared_values(&flavor.capabilities, name).len())
                    .collect();
                is_restricted |=
                    counts.iter().any(|count| (1..definition.values.len()).contains(count));
                if (counts.is_empty() || counts.contains(&0)) && !version.at().is_elsewhere() {
                    unrestricted
                        .insert(quoted(&messages::image_version(*image.name, *version.version())));
                }
            }
        }
        if is_restricted && !unrestricted.is_empty() {
            advice.push(format!(
                "{} is not set on every flavor of {}. Such a flavor claims {}, so a machine type \
                 may get an image that it cannot boot; set the value that each image supports",
                quoted(name),
                messages::join_with_and(&Vec::from_iter(unrestricted)),
                messages::quoted_list(definition.values.iter().map(|value| value.value))
            ));
        }
    }
    advice
}
