use std::collections::BTreeMap;

use crate::base::short_strings::strings_equal;
use crate::base::source::Span;
use crate::check::rules::provider::lost_in_merge;
use crate::check::rules::provider::region_mapping::MappingPosition;
use crate::check::rules::provider::{entry_path, image_path};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::config::{ArchitectureAt, RegionMapping};
use crate::gardener::provider::lookup::{EntrySelection, LookupStrategy};

rule!(
    "provider/repeated-entry",
    Design,
    Warning,
    Provided(check),
    "`providerConfig` lists an image, version or region twice."
);

/// Region lists up to this length are checked pairwise, which avoids allocating.
const FEW: usize = 32;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    // Other providers either reject duplicates or consistently use the first.
    if !matches!(view.provided.provider.lookup.way, LookupStrategy::Flavors) {
        return;
    }
    let fields = &view.provided.provider.fields;
    let counts = match view.provided.provider.lookup.entries {
        EntrySelection::Merged => "worker pools use the flavors of all entries",
        EntrySelection::First | EntrySelection::FirstInAFormat => "worker pools use the first",
    };
    let image_counts = match view.provided.provider.lookup.entries {
        EntrySelection::Merged => "worker pools use the first with matching flavors",
        EntrySelection::First | EntrySelection::FirstInAFormat => {
            "worker pools use the first that lists their version"
        }
    };
    let lost = lost_in_merge::versions(view);
    let mut images: BTreeMap<&str, Span> = BTreeMap::new();
    for (at, image) in part.config.images.iter().enumerate() {
        let whole = lost.iter().any(|(name, _)| *name == *image.name);
        if let Some(first) = seen(&mut images, *image.name, image.name.span).filter(|_| !whole) {
            let message = format!(
                "`providerConfig` has image {} twice: the webhook compares the profile with the \
                 last entry, and {image_counts}",
                messages::quoted(*image.name)
            );
            let report =
                FindingBuilder::new(image.name.span, image_path(at), message).value(*image.name);
            reporter.report(
                report
                    .also(first, "first listed here")
                    .help("put all versions under one entry"),
            );
        }
        let mut versions: BTreeMap<(&str, &str, Option<bool>), Span> = BTreeMap::new();
        for (index, version) in image.versions.iter().enumerate() {
            // The legacy format legitimately has one entry per architecture.
            let several =
                fields.architecture == ArchitectureAt::Version && version.flavors.is_empty();
            let key = (
                *version.version,
                if several { version.architecture() } else { "" },
                version.accelerated_networking.value,
            );
            let first = if version.version.is_empty() {
                None
            } else {
                seen(&mut versions, key, version.version.span)
            };
            if let Some(first) = first.filter(|_| !lost.contains(&(*image.name, *version.version)))
            {
                let webhook = match (fields.architecture, version.flavors.is_empty()) {
                    (ArchitectureAt::Version, true) => "the webhook validates all entries",
                    (ArchitectureAt::Version, false) => {
                        "the webhook validates the first entry that has flavors"
                    }
                    _ => "the webhook validates the last entry",
                };
                let message = format!(
                    "`providerConfig` has version {} of image {} twice: {webhook}, and {counts}",
                    messages::quoted(*version.version),
                    messages::quoted(*image.name)
                );
                let report =
                    FindingBuilder::new(version.version.span, entry_path(at, index), message)
                        .value(*version.version);
                reporter.report(
                    report
                        .also(first, "first listed here")
                        .help("keep one entry, and merge the flavors or regions into it"),
                );
            }
            for (flavor, list) in version.region_lists() {
                repeated((at, index), flavor, list, reporter);
            }
        }
    }
}

/// Reports duplicate regions in one list. `entry` holds the image and version indices.
fn repeated(
    entry: (usize, usize),
    flavor: Option<usize>,
    regions: &[RegionMapping<'_>],
    reporter: &mut Reporter<'_>,
) {
    let names_differ = || {
        regions.iter().enumerate().all(|(at, region)| {
            let before = &regions[..at];
            !before
                .iter()
                .any(|other| strings_equal(*other.name, *region.name))
        })
    };
    if regions.len() <= FEW && names_differ() {
        return;
    }
    let mut names: BTreeMap<(&str, &str), (Span, &str)> = BTreeMap::new();
    for (index, region) in regions
        .iter()
        .enumerate()
        .filter(|(_, region)| !region.name.is_empty())
    {
        let here = (region.name.span, *region.reference);
        match names.entry((*region.name, region.architecture())) {
            std::collections::btree_map::Entry::Vacant(vacant) => _ = vacant.insert(here),
            std::collections::btree_map::Entry::Occupied(known) => {
                let (first, artifact) = *known.get();
                let what = if artifact == here.1 {
                    "the same provider image".to_owned()
                } else {
                    format!("a different provider image, {}", messages::quoted(artifact))
                };
                let message = format!(
                    "region {} has two entries for architecture {}, and only the last entry is \
                     used. The first entry has {what}",
                    messages::quoted(*region.name),
                    messages::quoted(region.architecture())
                );
                let report = FindingBuilder::new(
                    region.name.span,
                    MappingPosition { flavor, index }
                        .below(entry_path(entry.0, entry.1))
                        .field("name"),
                    message,
                )
                .value(*region.name);
                reporter.report(
                    report
                        .also(first, "first listed here")
                        .help("keep only one entry for each region and architecture"),
                );
            }
        }
    }
}

/// Records a key, and returns its earlier span if it is a duplicate.
fn seen<K: Ord>(known: &mut BTreeMap<K, Span>, key: K, span: Span) -> Option<Span> {
    match known.entry(key) {
        std::collections::btree_map::Entry::Occupied(entry) => Some(*entry.get()),
        std::collections::btree_map::Entry::Vacant(entry) => {
            entry.insert(span);
            None
        }
    }
}
