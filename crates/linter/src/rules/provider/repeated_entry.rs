use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use cpcap_base::message::Message;
use cpcap_base::short_strings::strings_equal;
use cpcap_base::source::Span;
use cpcap_gardener::provider::config::{ArchitectureAt, RegionMapping};
use cpcap_gardener::provider::lookup::EntrySelection;

use crate::rules::provider::region_mapping::MappingPosition;
use crate::rules::provider::{entry_path, image_path, lost_in_merge};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/repeated-entry",
    summary: "`providerConfig` lists an image, version or region twice.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
}

/// Region lists up to this length are checked pairwise, which avoids allocating.
const MAX_PAIRWISE: usize = 32;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    if view.config().is_none() {
        return;
    }
    // Other providers either reject duplicates or consistently use the first.
    if !view.provided.provider.lookup.is_by_flavor() {
        return;
    }
    let fields = &view.provided.provider.fields;
    let (used_versions, used_image) = match view.provided.provider.lookup.entries {
        EntrySelection::Merged => (
            "worker pools use the flavors of all entries",
            "worker pools use the first with matching flavors",
        ),
        EntrySelection::First | EntrySelection::FirstInAFormat => {
            ("worker pools use the first", "worker pools use the first that lists their version")
        }
    };
    let lost = lost_in_merge::list_dropped_versions(view);
    let mut images: BTreeMap<&str, Span> = BTreeMap::new();
    for (image_index, image) in view.images().iter().enumerate() {
        let is_lost = lost.iter().any(|(name, _)| *name == *image.name);
        if let Some(first) = record_first(&mut images, *image.name, image.name.span)
            && !is_lost
        {
            let message = Message::new(format!(
                "`providerConfig` has image {} twice",
                messages::quoted(*image.name)
            ))
            .append(format!(
                ": the webhook compares the profile with the last entry, and {used_image}"
            ));
            let report = FindingBuilder::new(image.name.span, image_path(image_index), message)
                .value(*image.name);
            reporter.report(
                report.also(first, "first listed here").help("put all versions under one entry"),
            );
        }
        let mut versions: BTreeMap<(&str, &str, Option<bool>), Span> = BTreeMap::new();
        for (index, version) in image.versions.iter().enumerate() {
            // The legacy format legitimately has one entry per architecture.
            let is_per_architecture =
                fields.architecture == ArchitectureAt::Version && version.flavors.is_empty();
            let key = (
                *version.version,
                if is_per_architecture { version.architecture() } else { "" },
                version.accelerated_networking.value,
            );
            if !version.version.is_empty()
                && let Some(first) = record_first(&mut versions, key, version.version.span)
                && !lost.contains(&(*image.name, *version.version))
            {
                let webhook = match (fields.architecture, version.flavors.is_empty()) {
                    (ArchitectureAt::Version, true) => "the webhook validates all entries",
                    (ArchitectureAt::Version, false) => {
                        "the webhook validates the first entry that has flavors"
                    }
                    _ => "the webhook validates the last entry",
                };
                let message = Message::new(format!(
                    "`providerConfig` has version {} of image {} twice",
                    messages::quoted(*version.version),
                    messages::quoted(*image.name)
                ))
                .append(format!(": {webhook}, and {used_versions}"));
                let report = FindingBuilder::new(
                    version.version.span,
                    entry_path((image_index, index)),
                    message,
                )
                .value(*version.version);
                reporter.report(
                    report
                        .also(first, "first listed here")
                        .help("keep one entry, and merge the flavors or regions into it"),
                );
            }
            for (flavor, list) in version.region_lists() {
                check_regions((image_index, index), flavor, list, reporter);
            }
        }
    }
}

/// Reports duplicate regions in one list. `entry` holds the image and version indices.
fn check_regions(
    entry: (usize, usize),
    flavor: Option<usize>,
    regions: &[RegionMapping<'_>],
    reporter: &mut Reporter<'_>,
) {
    let names_differ = || {
        regions.iter().enumerate().all(|(index, region)| {
            let before = &regions[..index];
            !before.iter().any(|other| strings_equal(*other.name, *region.name))
        })
    };
    if regions.len() <= MAX_PAIRWISE && names_differ() {
        return;
    }
    let mut first_mappings = BTreeMap::new();
    for (index, region) in regions.iter().enumerate() {
        let key = (*region.name, region.architecture());
        let Some(first) = record_first(&mut first_mappings, key, region) else {
            continue;
        };
        if region.name.is_empty() {
            continue;
        }
        let first_image = if *first.reference == *region.reference {
            "the same provider image".to_owned()
        } else {
            format!("a different provider image, {}", messages::quoted(*first.reference))
        };
        let message = Message::new(format!(
            "region {} has two entries for architecture {}, and only the last entry is used",
            messages::quoted(*region.name),
            messages::quoted(region.architecture())
        ))
        .explain(format!("The first entry has {first_image}"));
        let path = MappingPosition { flavor, index }.to_path(entry_path(entry));
        let report = FindingBuilder::new(region.name.span, path.field("name"), message)
            .value(*region.name)
            .also(first.name.span, "first listed here")
            .help("keep only one entry for each region and architecture");
        reporter.report(report);
    }
}

/// Records a value for a new key, or returns the first value of a duplicate.
fn record_first<K: Ord, V: Copy>(first_values: &mut BTreeMap<K, V>, key: K, value: V) -> Option<V> {
    match first_values.entry(key) {
        Entry::Occupied(entry) => Some(*entry.get()),
        Entry::Vacant(entry) => {
            entry.insert(value);
            None
        }
    }
}
