//! Points from a version such as `2.1.0-gen2` to the command that makes it a flavor.

use cpcap_base::advice::{Advice, Call};
use cpcap_base::model::version::Version;
use cpcap_gardener::capability::traits::{FAMILIAR, words};
use cpcap_gardener::provider::is_built_in;

use super::advise_for_profile;
use crate::landscape::DecodedObject;

pub fn describe_migration(call: &Call, profile: &DecodedObject<'_>) -> String {
    format!(
        "{} turns such variants into flavors of one version, so that Gardener selects the image for \
         each machine type",
        advise_migration(call, profile)
    )
}

fn advise_migration(call: &Call, profile: &DecodedObject<'_>) -> Advice {
    advise_for_profile(call, "migrate", profile).flag("suggested").flag("diff")
}

/// Whether `migrate` knows a capability for the suffix of a version.
pub fn is_hardware_variant(version: &str) -> bool {
    version.contains('-')
        && Version::parse(version).is_some_and(|parsed| {
            words(parsed.pre).any(|word| {
                FAMILIAR
                    .iter()
                    .flat_map(|capability| capability.words)
                    .any(|(known, _)| *known == word)
            })
        })
}

/// Returns `None` unless a profile has such a variant, and at most the capabilities that `migrate` defines
/// without `--suggested`.
pub fn suggest_migration(call: &Call, item: &DecodedObject<'_>) -> Option<String> {
    let profile = item.body.profile().filter(|_| !item.source.is_stored())?;
    let mut definitions = profile.machine_capabilities.iter();
    if !definitions.all(|definition| is_built_in(*definition.name)) {
        return None;
    }
    profile.machine_images.iter().find_map(|image| {
        let mut versions = image.versions.iter().map(|entry| *entry.version());
        let version = versions.find(|version| is_hardware_variant(version))?;
        Some(format!(
            "{} turns a variant such as {} {version} into a flavor",
            advise_migration(call, item),
            *image.name
        ))
    })
}
