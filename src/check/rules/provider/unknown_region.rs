use std::collections::{BTreeMap, BTreeSet};

use crate::base::finding::Severity;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::FieldPath;
use crate::base::model::spelling::is_place_slip;
use crate::base::short_strings::strings_equal;
use crate::base::source::Span;
use crate::check::rules::provider::{entry_path, region_mapping, region_setting};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, edit, messages};

rule!(
    "provider/unknown-region",
    Design,
    Warning,
    Provided(check),
    "`providerConfig` has an image or setting for a region that the profile does not list."
);

/// Maximum number of regions listed.
const NAMED: usize = 5;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    let known: BTreeSet<&str> = view
        .whole
        .regions
        .iter()
        .map(|region| *region.name)
        .collect();
    if known.is_empty() {
        return;
    }
    // Each region name with its first location and count.
    let mut found: Vec<(&str, RegionOccurrences)> = Vec::new();
    let mut positions: BTreeMap<&str, usize> = BTreeMap::new();
    // Fast path: lists usually repeat the same regions in the same order.
    let mut next = 0;
    for (at, image) in part.config.images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            for (place, mapping) in region_mapping::all(version) {
                let name = *mapping.name;
                let expected = found
                    .get(next)
                    .filter(|(known, _)| strings_equal(known, name));
                let position = match expected {
                    Some(_) => next,
                    None => *positions.entry(name).or_insert_with(|| {
                        let occurrences = RegionOccurrences {
                            span: mapping.name.span,
                            path: place.below(entry_path(at, index)).field("name"),
                            count: 0,
                        };
                        found.push((name, occurrences));
                        found.len() - 1
                    }),
                };
                if let Some((_, occurrences)) = found.get_mut(position) {
                    occurrences.count += 1;
                }
                next = (position + 1) % found.len();
            }
        }
    }
    let mapped: BTreeMap<&str, RegionOccurrences> = found.into_iter().collect();
    misspelt_settings(view, reporter);
    let names: BTreeSet<&str> = mapped.keys().copied().collect();
    let mut foreign = Vec::new();
    for (name, found) in mapped
        .into_iter()
        .filter(|(name, _)| !name.is_empty() && !known.contains(name))
    {
        match intended_region(name, &known, &names) {
            Some(near) => reporter.report(misspelt_mapping(view, name, near, &found)),
            None => foreign.push((name, found)),
        }
    }
    // Images are often listed for all of a cloud's regions, so one note is enough.
    foreign.sort_by_key(|(_, found)| found.span);
    if let Some((name, first)) = foreign.first() {
        let entries: usize = foreign.iter().map(|(_, found)| found.count).sum();
        let names = messages::quoted_short_list(foreign.iter().map(|(name, _)| *name), NAMED);
        let (plural, verb) = if foreign.len() == 1 {
            ("", "is")
        } else {
            ("s", "are")
        };
        let message = format!(
            "region{plural} {names} {verb} not in `spec.regions`: no worker pool can use {}",
            if entries == 1 {
                "this provider image".to_owned()
            } else {
                format!(
                    "the {entries} provider images for {}",
                    if foreign.len() == 1 { "it" } else { "them" }
                )
            }
        );
        let report = FindingBuilder::new(first.span, &first.path, message)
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
    let same = known
        .iter()
        .find(|region| region.eq_ignore_ascii_case(name))
        .copied();
    same.or_else(|| {
        messages::closest_match(
            name,
            known
                .iter()
                .copied()
                .filter(|region| !mapped.contains(region)),
        )
    })
}

/// Maps the misspelled regions in a settings list to the intended ones.
pub(super) fn misspelt<'a>(
    view: &ProviderConfigView<'a>,
    list: &region_setting::RegionalSettings<'a>,
) -> BTreeMap<&'a str, &'a str> {
    let known: BTreeSet<&str> = view
        .whole
        .regions
        .iter()
        .map(|region| *region.name)
        .collect();
    let named: BTreeSet<&str> = list
        .entries
        .iter()
        .map(|(_, region)| region.value)
        .collect();
    let unknown = named.iter().copied().filter(|name| !known.contains(name));
    unknown
        .filter_map(|name| {
            Some((
                name,
                intended_region(name, &known, &named).filter(|near| is_place_slip(name, near))?,
            ))
        })
        .collect()
}

/// Reports only definite typos, because a settings list may cover all of a cloud's regions.
fn misspelt_settings(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    for list in region_setting::lists(view) {
        let typos = misspelt(view, &list);
        for (index, region) in &list.entries {
            let name = region.value;
            let Some(near) = typos.get(name).copied() else {
                continue;
            };
            let why = if near.eq_ignore_ascii_case(name) {
                "differs from the profile's only in case"
            } else {
                "is not in `spec.regions`"
            };
            let message = format!(
                "region {} of `{}` {why}: the extension compares names exactly, so the entry \
                 matches no region of the profile",
                messages::quoted(name),
                list.name
            );
            let report = FindingBuilder::new(
                region.span,
                list.path.clone().index(*index).field("region"),
                message,
            )
            .value(name)
            .help(format!(
                "{}correct the name, remove the entry, or add the region to the profile",
                messages::did_you_mean(Some(near))
            ));
            let report = edit::write_instead(report, view.item.text, *region, Some(near));
            reporter.report(label_region(view, report, near));
        }
    }
}

/// Labels the intended region.
fn label_region(
    view: &ProviderConfigView<'_>,
    report: FindingBuilder,
    near: &str,
) -> FindingBuilder {
    match view
        .whole
        .regions
        .iter()
        .find(|region| *region.name == near)
    {
        Some(region) => report.also(region.name.span, "the profile uses this spelling"),
        None => report,
    }
}

/// The first location of a region name, and its number of occurrences.
struct RegionOccurrences {
    span: Span,
    path: FieldPath,
    count: usize,
}

fn misspelt_mapping(
    view: &ProviderConfigView<'_>,
    name: &str,
    near: &str,
    found: &RegionOccurrences,
) -> FindingBuilder {
    let more = if found.count > 1 {
        format!(" (used {} times in `providerConfig`)", found.count)
    } else {
        String::new()
    };
    let message = if near.eq_ignore_ascii_case(name) {
        format!(
            "region {}{more} differs from the profile's {} only in case: the extension compares \
             names exactly and does not find this provider image",
            messages::quoted(name),
            messages::quoted(near)
        )
    } else {
        format!(
            "region {}{more} is not in `spec.regions`: no worker pool can use this provider image",
            messages::quoted(name)
        )
    };
    let report = FindingBuilder::new(found.span, &found.path, message)
        .value(name)
        .help(format!(
            "{}correct the name, remove the entry, or add the region to the profile",
            messages::did_you_mean(Some(near))
        ));
    let report = if found.count == 1 {
        let name = Spanned::new(name, found.span);
        edit::write_instead(report, view.item.text, name, Some(near))
    } else {
        report
    };
    label_region(view, report, near)
}
