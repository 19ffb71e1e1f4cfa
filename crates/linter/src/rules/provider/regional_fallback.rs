use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::message::Message;
use cpcap_base::short_strings::strings_equal;
use cpcap_gardener::flavor_map::RegionalResult;
use cpcap_gardener::image_selection::Fallback;
use cpcap_gardener::matching::{IndexedImageVersion, MachineClassId};
use cpcap_gardener::provider::config::ProviderVersion;

use crate::rules::provider::{COMPARISONS, names, region_gaps};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/regional-fallback",
    summary: "A flavor has no provider image in a region, so machines there get a less preferred flavor.",
    since: "1.0.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
}

const NAMED: usize = 3;

/// The regions and machine classes that use a fallback.
#[derive(Default)]
struct FallbackUsers<'a> {
    regions: BTreeSet<&'a str>,
    classes: Vec<MachineClassId>,
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let uneven: HashSet<(&str, &str)> = view
        .entries()
        .filter(|(_, _, entry)| !has_equal_regions(entry))
        .map(|(_, image, entry)| (*image.name, *entry.version))
        .collect();
    // In a NamespacedCloudProfile, `provider/missing-region` reports an error instead.
    let is_rejected = view.parent.is_some() && !view.faults.is_empty();
    if uneven.is_empty() || view.undecodable.is_some() || is_rejected {
        return;
    }
    let catalog = view.artifacts.catalog(view.whole);
    let map = view.flavor_map(&catalog);
    let classes = view.matcher.list_usable_classes();
    let mut comparisons = 0;
    for (index, version) in view.matcher.versions().iter().enumerate() {
        let image = *version.image.name;
        let name = *version.version.version();
        let is_active = version.version.expirable.classification_at(view.settings.now).is_active();
        if !is_active || !uneven.contains(&(image, name)) {
            continue;
        }
        comparisons += map.regions().len() * (classes.len() + catalog.mappings(image, name));
        if comparisons > COMPARISONS {
            return;
        }
        let mut fallbacks: BTreeMap<Fallback, FallbackUsers<'_>> = BTreeMap::new();
        for class in &classes {
            for (result, regions) in map.list_regional_results(class.id, index) {
                if let RegionalResult::Fallback(fallback) = result {
                    let users = fallbacks.entry(fallback).or_default();
                    users.regions.extend(regions);
                    users.classes.push(class.id);
                }
            }
        }
        for (fallback, users) in fallbacks {
            if let Some(report) = report(view, version, fallback, &users) {
                reporter.report(report);
            }
        }
    }
}

/// Whether all flavors list the same regions in the same order, as they usually do.
fn has_equal_regions(entry: &ProviderVersion<'_>) -> bool {
    entry.flavors.windows(2).all(|pair| {
        let first = &pair[0].regions;
        let second = &pair[1].regions;
        first.len() == second.len()
            && first
                .iter()
                .zip(second.iter())
                .all(|(region, other)| strings_equal(*region.name, *other.name))
    })
}

/// Returns `None` if `providerConfig` lacks the whole flavor, which another rule reports.
fn report<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, 'a>,
    fallback: Fallback,
    users: &FallbackUsers<'_>,
) -> Option<FindingBuilder> {
    let (path, flavor) =
        region_gaps::find_flavor(view, version, &version.flavors[fallback.preferred])?;
    let name = |index: usize| messages::quoted(view.matcher.flavor_name(version, index));
    let machines = view.matcher.list_usable_members(&users.classes);
    let machines = machines.iter().map(|machine| *machine.machine_type.name);
    let regions = Vec::from_iter(users.regions.iter().copied());
    let message = Message::new(format!(
        "flavor {} of {} has no provider image in {}",
        name(fallback.preferred),
        messages::image_version(*version.image.name, *version.version.version()),
        names::describe_names("region", regions.iter().copied(), NAMED)
    ))
    .explain(format!(
        "There, the less preferred flavor {} is used for {}",
        name(fallback.used),
        names::describe_names("machine type", machines, NAMED)
    ));
    let report = FindingBuilder::new(flavor.regions.span, path.field("regions"), message)
        .help("add the missing provider image to this list");
    Some(region_gaps::label_misspelling(report, view, version, &regions))
}
