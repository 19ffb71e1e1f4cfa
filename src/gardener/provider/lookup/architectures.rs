//! The architecture that a provider image is used or named for. An image boots on only one.

use crate::base::model::cursor::Spanned;
use crate::gardener::capability::{ARCHITECTURE, Vocabulary, declared_values, traits};
use crate::gardener::provider::config::{
    ArchitectureAt, ImageReference, ProviderFieldNames, ProviderFlavor, ProviderVersion,
    RegionMapping,
};

/// An image reference that `providerConfig` maps to a single architecture.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ArchitectureUse<'t> {
    pub field: &'static str,
    pub artifact: Spanned<&'t str>,
    pub architecture: &'t str,
}

/// Lists a version's image references that have a single architecture.
pub(crate) fn list_uses<'t>(
    fields: &ProviderFieldNames,
    vocabulary: &Vocabulary<'t>,
    version: &ProviderVersion<'t>,
) -> Vec<ArchitectureUse<'t>> {
    let mut uses = Vec::new();
    let mut add =
        |references: &[ImageReference<'t>],
         regions: &[RegionMapping<'t>],
         architecture_in: &dyn Fn(Option<&RegionMapping<'t>>) -> Option<&'t str>| {
            let global =
                (references.iter()).map(|reference| (Some(reference.field), reference.value, None));
            let regional =
                (regions.iter()).map(|region| (fields.in_region, region.reference, Some(region)));
            for (field, artifact, region) in global.chain(regional) {
                if let Some((field, architecture)) = field.zip(architecture_in(region))
                    && fields.of_one_architecture.contains(&field)
                    && !artifact.is_empty()
                {
                    uses.push(ArchitectureUse {
                        field,
                        artifact,
                        architecture,
                    });
                }
            }
        };
    add(
        &version.references,
        &version.regions,
        &|region| match (fields.architecture, region) {
            (ArchitectureAt::Version, _) => Some(version.architecture()),
            (ArchitectureAt::Region, Some(region)) => Some(region.architecture()),
            (ArchitectureAt::Region, None) | (ArchitectureAt::Nowhere, _) => None,
        },
    );
    for flavor in version.flavors.iter() {
        let only = find_only_architecture(vocabulary, flavor);
        add(&flavor.references, &flavor.regions, &|_| only);
    }
    uses
}

fn find_only_architecture<'t>(
    vocabulary: &Vocabulary<'t>,
    flavor: &ProviderFlavor<'t>,
) -> Option<&'t str> {
    let values = vocabulary
        .defaulted(&flavor.capabilities, ARCHITECTURE)
        .unwrap_or_else(|| declared_values(&flavor.capabilities, ARCHITECTURE));
    match values {
        [only] => Some(only.value),
        _ => None,
    }
}

/// Returns the architecture in a reference such as `gardenlinux-arm64-1877`, if it names only one.
pub(crate) fn find_named_architecture(reference: &str) -> Option<&'static str> {
    let mut architectures = traits::words(reference).filter_map(|word| match word.as_str() {
        "amd64" | "x86" | "x64" => Some("amd64"),
        "arm64" | "aarch64" => Some("arm64"),
        _ => None,
    });
    let first = architectures.next()?;
    architectures.all(|other| other == first).then_some(first)
}
