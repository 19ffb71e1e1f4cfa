use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet};

use crate::base::model::cursor::Spanned;
use crate::base::source::Span;
use crate::check::rules::provider::entry_path;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::capability::{ARCHITECTURE, declared_values};
use crate::gardener::provider::config::{
    ArchitectureAt, ImageReference, ProviderFlavor, ProviderVersion, RegionMapping,
};

rule!(
    "provider/shared-artifact",
    Design,
    Warning,
    Provided(check),
    "The same provider image is used for different architectures."
);

/// The field name, value and architecture of an image reference.
type ArchitectureReference<'t> = (&'static str, Spanned<&'t str>, &'t str);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    let versions = part
        .config
        .images
        .iter()
        .flat_map(|image| image.versions.iter());
    // Duplicates are rare, so look for one with a small set before building the full map.
    let mut seen = HashSet::with_capacity(
        versions
            .clone()
            .map(|version| version.mappings().count())
            .sum(),
    );
    let mut references = versions.flat_map(|version| image_references(view, version));
    if references.all(|(_, artifact, _)| seen.insert(*artifact)) {
        return;
    }
    let mut known: HashMap<(&str, &str), (&str, Span)> = HashMap::new();
    for (at, image) in part.config.images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            for (field, artifact, architecture) in image_references(view, version) {
                let first = match known.entry((field, *artifact)) {
                    Entry::Vacant(free) => {
                        free.insert((architecture, artifact.span));
                        continue;
                    }
                    Entry::Occupied(first) => *first.get(),
                };
                if first.0 == architecture {
                    continue;
                }
                let message = format!(
                    "provider image {} is used for both {} and {}, but can boot on only one architecture",
                    messages::quoted(*artifact),
                    messages::quoted(architecture),
                    messages::quoted(first.0),
                );
                reporter.report(
                    FindingBuilder::new(artifact.span, entry_path(at, index), message)
                        .value(*artifact)
                        .also(
                            first.1,
                            format!(
                                "the same image is used for {} machines here",
                                messages::quoted(first.0)
                            ),
                        )
                        .help("use the image built for each architecture"),
                );
            }
        }
    }
}

/// Returns the version's image references that have a single architecture.
fn image_references<'t>(
    view: &ProviderConfigView<'t>,
    version: &ProviderVersion<'t>,
) -> Vec<ArchitectureReference<'t>> {
    let fields = &view.provided.provider.fields;
    let mut all = Vec::new();
    let mut add =
        |references: &[ImageReference<'t>],
         regions: &[RegionMapping<'t>],
         architecture_for: &dyn Fn(Option<&RegionMapping<'t>>) -> Option<&'t str>| {
            let version_references = references
                .iter()
                .filter_map(|named| Some((named.field, named.value, architecture_for(None)?)));
            let region_references = regions.iter().filter_map(|region| {
                Some((
                    fields.in_region?,
                    region.reference,
                    architecture_for(Some(region))?,
                ))
            });
            all.extend(version_references.chain(region_references));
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
        let only = architecture(view, flavor);
        add(&flavor.references, &flavor.regions, &|_| only);
    }
    all.retain(|(field, artifact, _)| {
        fields.of_one_architecture.contains(field) && !artifact.is_empty()
    });
    all
}

/// The only architecture of a flavor.
fn architecture<'t>(view: &ProviderConfigView<'t>, flavor: &ProviderFlavor<'t>) -> Option<&'t str> {
    let values = view
        .vocabulary
        .defaulted(&flavor.capabilities, ARCHITECTURE)
        .unwrap_or_else(|| declared_values(&flavor.capabilities, ARCHITECTURE));
    match values {
        [only] => Some(only.value),
        _ => None,
    }
}
