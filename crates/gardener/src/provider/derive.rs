//! Models the mutating webhooks, which overwrite the flavors in `spec.machineImages` with those
//! from `providerConfig` (`docs/gardener/providers/README.md#generated-flavors`).

use std::collections::{BTreeMap, HashMap};

use cpcap_base::model::cloudprofile::{CloudProfile, Flavor as CoreFlavor};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

use crate::merge::architecture_flavor;
use crate::provider::config::{ProviderFlavor, ProviderImages, ProviderVersion};

/// Derives a version's flavors from its entries in source order. `None` leaves the version
/// unchanged.
pub(crate) type DeriveFlavors = for<'t> fn(&[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>>;

/// Overwrites the flavors of every version listed in `providerConfig`. For duplicate images or
/// versions, only the first is updated. The profile must define capabilities.
pub(crate) fn overwrite_flavors<'t>(
    core: &mut CloudProfile<'t>,
    config: &ProviderImages<'t>,
    derive: DeriveFlavors,
) {
    let mut images: HashMap<&str, usize> = HashMap::new();
    for (index, image) in core.machine_images.iter().enumerate() {
        images.entry(*image.name).or_insert(index);
    }
    let mut positions: HashMap<(usize, &str), usize> = HashMap::new();
    for (image_index, image) in core.machine_images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            let key = (image_index, *version.version());
            positions.entry(key).or_insert(index);
        }
    }
    for image in config.images.iter() {
        let Some(&image_index) = images.get(*image.name) else {
            continue;
        };
        let versions = core.machine_images.value[image_index].versions.value.to_mut();
        for (version, entries) in image.group_by_version() {
            if let Some(&index) = positions.get(&(image_index, version))
                && let Some(flavors) = derive(&entries)
            {
                versions[index].capability_flavors.value = flavors;
            }
        }
    }
}

/// Copies provider flavors unchanged.
pub(crate) fn copy_flavors<'t>(flavors: &[ProviderFlavor<'t>]) -> Vec<CoreFlavor<'t>> {
    let core = |flavor: &ProviderFlavor<'t>| CoreFlavor {
        at: flavor.at,
        span: Span::default(),
        capabilities: flavor.capabilities.value.clone(),
    };
    flavors.iter().map(core).collect()
}

/// Builds one flavor per architecture, sorted, each with the span of its first occurrence.
pub(crate) fn flavors_per_architecture<'t>(
    architectures: impl Iterator<Item = Spanned<&'t str>>,
) -> Vec<CoreFlavor<'t>> {
    let mut first: BTreeMap<&'t str, Span> = BTreeMap::new();
    for architecture in architectures {
        first.entry(architecture.value).or_insert(architecture.span);
    }
    let flavor = |(value, span)| architecture_flavor(Spanned::new(value, span), span);
    first.into_iter().map(flavor).collect()
}
