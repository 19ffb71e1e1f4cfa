//! Says that an answer uses other flavors than those in the manifest.

use std::collections::HashMap;

use cpcap_base::advice::Advice;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_gardener::capability::{BitLayout, Vocabulary};

use super::{describe_object, image_version, join_truncated};
use crate::resolution::effective_profile::EffectiveProfile;
use crate::resolution::replaced_flavors::has_replaced_flavors;

/// Describes those of the `versions` of a profile whose written flavors are replaced. Each version
/// comes with the name of its image.
pub fn describe_replaced_flavors<'v, 't: 'v>(
    profile: &EffectiveProfile<'t>,
    versions: impl Iterator<Item = (&'t str, &'v MachineImageVersion<'t>)>,
) -> Option<String> {
    let manifest = profile.parent.unwrap_or(profile.item).body.profile()?;
    let mut written = HashMap::new();
    for image in manifest.machine_images.iter() {
        for version in
            image.versions.iter().filter(|version| !version.capability_flavors.is_empty())
        {
            written.insert((*image.name, *version.version()), version);
        }
    }
    let layout = BitLayout::new(&Vocabulary::new(&profile.profile.machine_capabilities));
    let mut replaced = Vec::new();
    for (image, version) in versions {
        if let Some(before) = written.get(&(image, *version.version()))
            && has_replaced_flavors(&layout, before, version)
        {
            replaced.push(image_version(image, *version.version()));
        }
    }
    (!replaced.is_empty()).then(|| {
        format!(
            "in {}, the provider's webhook replaces the flavors of {} with those from \
             `providerConfig`, and the answer uses these; {} shows the difference",
            describe_object(profile.item),
            join_truncated(&replaced, 3, 3),
            Advice::lint_source(profile.item.source)
        )
    })
}
