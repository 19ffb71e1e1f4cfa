use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet};

use crate::base::source::Span;
use crate::check::rules::provider::entry_path;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::lookup::architectures::{ArchitectureUse, list_uses};

rule!(
    "provider/shared-artifact",
    Design,
    Warning,
    Provided(check),
    "The same provider image is used for different architectures."
);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    let (fields, vocabulary) = (&view.provided.provider.fields, view.vocabulary);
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
    let mut references = versions.flat_map(|version| list_uses(fields, vocabulary, version));
    if references.all(|reference| seen.insert(*reference.artifact)) {
        return;
    }
    let mut known: HashMap<(&str, &str), (&str, Span)> = HashMap::new();
    for (at, image) in part.config.images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            for reference in list_uses(fields, vocabulary, version) {
                let ArchitectureUse {
                    field,
                    artifact,
                    architecture,
                } = reference;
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
