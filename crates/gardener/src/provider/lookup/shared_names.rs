//! Finds the versions that have the same provider image. What one says about it holds for all.

use crate::provider::config::{ImageReference, ProviderImages};

/// Lists the names and capability values of the other versions that have one of the global `references`.
pub(crate) fn list_shared_names<'t>(
    config: &ProviderImages<'t>,
    name: (&str, &str),
    references: &[&str],
) -> Vec<&'t str> {
    let mut names = Vec::new();
    for &reference in references.iter().filter(|reference| !reference.is_empty()) {
        let has_reference =
            |list: &[ImageReference<'_>]| list.iter().any(|other| *other.value == reference);
        for (image, entry) in config.find_referencing(&[reference].into()) {
            if (*image.name, *entry.version) == name {
                continue;
            }
            if has_reference(&entry.references) {
                names.extend([*image.name, *entry.version]);
            }
            for flavor in entry.flavors.iter().filter(|flavor| has_reference(&flavor.references)) {
                names.extend([*image.name, *entry.version]);
                let single =
                    flavor.capabilities.iter().filter(|capability| capability.values.len() == 1);
                names.extend(single.map(|capability| capability.values[0].value));
            }
        }
    }
    names
}
