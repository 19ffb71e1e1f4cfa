use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_base::finding::Severity;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::is_location_typo;
use cpcap_base::short_strings::strings_equal;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::provider::config::RegionMapping;

use crate::rules::provider::{entry_path, region_gaps, region_mapping, region_setting};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, edit, messages};

use super::names::{describe_names, is_or_are};

rule! {
    name: "provider/unknown-region",
    summary: "`providerConfig` has an image or setting for a region that the profile does not list.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Remark,
    check: Provided(check),
}

/// Maximum number of regions listed.
const NAMED: usize = 5;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let known: BTreeSet<&str> = view.region_names().collect();
    if known.is_empty() || view.config().is_none() {
        return;
    }
    // Each region name with its first location and count.
    let mut regions: Vec<(&str, RegionOccurrences<'_>)> = Vec::new();
    let mut positions: HashMap<&str, usize> = HashMap::new();
    // Fast path: lists usually repeat the same regions in the same order.
    let mut next = 0;
    for (entry, _, version) in view.entries() {
        for (place, mapping) in region_mapping::list_mappings(version) {
            let name = *mapping.name;
            let expected = regions.get(next).filter(|(known, _)| strings_equal(known, name));
            let position = match expected {
                Some(_) => next,
                None => *positions.entry(name).or_insert_with(|| {
                    let occurrences = RegionOccurrences {
                        mapping,
                        list: match place.flavor {
                            Some(flavor) => &version.flavors[flavor].regions,
                            None => &version.regions,
                        },
                        path: place.to_path(entry_path(entry)).field("name"),
                        count: 0,
                    };
                    regions.push((name, occurrences));
                    regions.len() - 1
                }),
            };
            regions[position].1.count += 1;
            next = (position + 1) % regions.len();
        }
    }
    let mapped: BTreeMap<&str, RegionOccurrences<'_>> = regions.into_iter().collect();
    check_settings(view, reporter);
    let names: BTreeSet<&str> = mapped.keys().copied().collect();
    let mut foreign = Vec::new();
    for (name, occurrences) in
        mapped.into_iter().filter(|(name, _)| !name.is_empty() && !known.contains(name))
    {
        let intended = intended_region(name, &known, &names).or_else(|| {
            region_gaps::find_intended_region(view, occurrences.list, occurrences.mapping)
        });
        match intended {
            Some(near) => reporter.report(report_typo(view, name, near, &occurrences)),
            None => foreign.push((name, occurrences)),
        }
    }
    // Images are often listed for all of a cloud's regions, so one note is enough.
    foreign.stable_sort_by_key(|(_, occurrences)| occurrences.mapping.name.span);
    if let Some((name, first)) = foreign.first() {
        let entries: usize = foreign.iter().map(|(_, occurrences)| occurrences.count).sum();
        let images = match (entries, foreign.len()) {
            (1, _) => "this provider image".to_owned(),
            (_, 1) => format!("the {entries} provider images for it"),
            _ => format!("the {entries} provider images for them"),
        };
        let message = format!(
            "{} {} not in `spec.regions`: no worker pool can use {images}",
            describe_names("region", foreign.iter().map(|(name, _)| *name), NAMED),
            is_or_are(foreign.len())
        );
        let report = FindingBuilder::new(first.mapping.name.span, &first.path, message)
            .value(name)
            .severity(Severity::Note);
        reporter.report(
            report
                .help("remove the entries if they are not needed")
                .also(view.whole.regions.span, "the regions of the profile"),
        );
    }
}

/// Suggests the intended region. Region names are similar, so only those without an entry are
/// candidates.
fn intended_region<'n>(
    name: &str,
    known: &BTreeSet<&'n str>,
    mapped: &BTreeSet<&str>,
) -> Option<&'n str> {
    let mut regions = known.iter().copied();
    let unmapped = regions.clone().filter(|region| !mapped.contains(region));
    let same = regions.find(|region| region.eq_ignore_ascii_case(name));
    same.or_else(|| messages::unique_closest_match(name, unmapped))
}

/// Maps the misspelled regions in a settings list to the intended ones.
pub(super) fn find_typos<'a>(
    view: &ProviderConfigView<'a>,
    list: &region_setting::RegionalSettings<'a>,
) -> BTreeMap<&'a str, &'a str> {
    let known: BTreeSet<&str> = view.region_names().collect();
    let named: BTreeSet<&str> = list.entries.iter().map(|(_, name)| name.value).collect();
    let typos = named.difference(&known).filter_map(|&name| {
        let near = intended_region(name, &known, &named)?;
        is_location_typo(name, near).then_some((name, near))
    });
    typos.collect()
}

/// Reports only definite typos, because a settings list may cover all of a cloud's regions.
fn check_settings(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    for list in region_setting::find_lists(view) {
        let typos = find_typos(view, &list);
        for (index, region) in &list.entries {
            let name = region.value;
            let Some(near) = typos.get(name).copied() else {
                continue;
            };
            let problem = if near.eq_ignore_ascii_case(name) {
                "differs from the profile's only in case"
            } else {
                "is not in `spec.regions`"
            };
            let message = format!(
                "region {} of `{}` {problem}: the extension compares names exactly, so the entry \
                 matches no region of the profile",
                messages::quoted(name),
                list.name
            );
            let path = list.path.clone().index(*index).field("region");
            let report = FindingBuilder::new(region.span, path, message).value(name);
            let report = edit::propose_reference(report, view.item.text, *region, Some(near));
            reporter.report(suggest_region(view, report, near));
        }
    }
}

/// Adds the help for a typo, and labels the intended region.
fn suggest_region(
    view: &ProviderConfigView<'_>,
    report: FindingBuilder,
    near: &str,
) -> FindingBuilder {
    let help = format!(
        "`spec.regions` has {}; correct whichever name is misspelled, remove the entry, or add the \
         region to the profile",
        messages::quoted(near)
    );
    report.help(help).maybe_also(view.find_region(near), "the profile uses this spelling")
}

/// The first location of a region name, and its number of occurrences.
struct RegionOccurrences<'a> {
    mapping: &'a RegionMapping<'a>,
    /// The list that contains `mapping`.
    list: &'a [RegionMapping<'a>],
    path: FieldPath,
    count: usize,
}

fn report_typo(
    view: &ProviderConfigView<'_>,
    name: &str,
    near: &str,
    occurrences: &RegionOccurrences<'_>,
) -> FindingBuilder {
    let count_suffix = if occurrences.count > 1 {
        format!(" (used {} times in `providerConfig`)", occurrences.count)
    } else {
        String::new()
    };
    let message = if near.eq_ignore_ascii_case(name) {
        format!(
            "region {}{count_suffix} differs from the profile's {} only in case: the \
             extension compares names exactly and does not find this provider image",
            messages::quoted(name),
            messages::quoted(near)
        )
    } else {
        format!(
            "region {}{count_suffix} is not in `spec.regions`: no worker pool can use this \
             provider image",
            messages::quoted(name)
        )
    };
    let report =
        FindingBuilder::new(occurrences.mapping.name.span, &occurrences.path, message).value(name);
    // A fix would correct only the first occurrence.
    let replacement = (occurrences.count == 1).then_some(near);
    let name = Spanned::new(name, occurrences.mapping.name.span);
    let report = edit::propose_reference(report, view.item.text, name, replacement);
    suggest_region(view, report, near)
}
