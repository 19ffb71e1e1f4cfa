use std::collections::{HashMap, HashSet};

use crate::check::rules::provider::entry_path;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::lookup::architectures::list_uses;

rule!(
    "provider/shared-artifact",
    Design,
    Warning,
    Provided(check),
    "The same provider image is used for different architectures."
);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let (fields, vocabulary) = (&view.provided.provider.fields, view.vocabulary);
    let versions = || view.entries().map(|(_, _, version)| version);
    // Duplicates are rare, so look for one with a small set before building the full map.
    let mappings = versions().map(|version| version.mappings().count());
    let mut seen = HashSet::with_capacity(mappings.sum());
    let mut uses = versions().flat_map(|version| list_uses(fields, vocabulary, version));
    if uses.all(|usage| seen.insert(*usage.artifact)) {
        return;
    }
    let mut first_uses = HashMap::new();
    for (position, _, version) in view.entries() {
        for usage in list_uses(fields, vocabulary, version) {
            let artifact = usage.artifact;
            let first = *first_uses.entry((usage.field, *artifact)).or_insert(usage);
            if first.architecture == usage.architecture {
                continue;
            }
            let other = messages::quoted(first.architecture);
            let message = format!(
                "provider image {} is used for both {} and {other}, but can boot on only one \
                 architecture",
                messages::quoted(*artifact),
                messages::quoted(usage.architecture)
            );
            let label = format!("the same image is used for {other} machines here");
            let report = FindingBuilder::new(artifact.span, entry_path(position), message)
                .value(*artifact)
                .also(first.artifact.span, label)
                .help("use the image built for each architecture");
            reporter.report(report);
        }
    }
}
