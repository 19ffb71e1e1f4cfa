use std::collections::{BTreeMap, BTreeSet};

use crate::base::source::Span;
use crate::check::rules::provider::{COMPARISONS, entry_path};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::capability::{BitLayout, RowCache, Vocabulary};
use crate::gardener::provider::fault::WebhookErrorKind;
use crate::gardener::provider::lookup::FlavorCandidate;

rule!(
    "provider/ambiguous-artifacts",
    Selection,
    Error,
    Provided(check),
    "Several provider images of one version match the same machine types."
);

/// Maximum number of further pairs shown.
const MORE: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    let catalog = view.artifacts.catalog(view.whole);
    if catalog.is_direct() || !catalog.is_by_flavor() {
        return;
    }
    // `selection/ambiguous-flavors` already reports flavors that the webhook copies into
    // `spec.machineImages`.
    let core: BTreeSet<Span> = view
        .core
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter())
        .flat_map(|version| version.capability_flavors.iter().map(|flavor| flavor.at))
        .collect();
    // Entries that the parent already has are rejected, so they are never selected.
    let in_parent: BTreeSet<(&str, &str)> = view
        .faults
        .iter()
        .filter_map(|fault| match fault.what {
            WebhookErrorKind::InParent(key) => Some((key.image, key.version)),
            _ => None,
        })
        .collect();
    let layout = BitLayout::new(catalog.vocabulary());
    let mut left = COMPARISONS;
    let mut done: BTreeSet<(&str, &str)> = BTreeSet::new();
    for (at, image) in part.config.images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            let key = (*image.name, *version.version);
            if in_parent.contains(&key) || !done.insert(key) {
                continue;
            }
            let mut rows = RowCache::new(&layout);
            if catalog.all_differ(key.0, key.1, &mut rows) {
                continue;
            }
            let mut found: BTreeMap<(Span, Span), Vec<&str>> = BTreeMap::new();
            for region in regions(view, catalog.is_regional()) {
                left = left.saturating_sub(
                    version.regions.len()
                        + version
                            .flavors
                            .iter()
                            .map(|f| f.regions.len() + 1)
                            .sum::<usize>(),
                );
                if left == 0 {
                    return;
                }
                let Ok(candidates) = catalog.candidates(*image.name, *version.version, region)
                else {
                    continue;
                };
                for pair in equal(&candidates, &mut rows)
                    .into_iter()
                    .filter(|(a, b)| !(core.contains(a) && core.contains(b)))
                {
                    found.entry(pair).or_default().push(region);
                }
            }
            let Some((&(first, second), _)) = found.first_key_value() else {
                continue;
            };
            let several = found.len() > 1;
            let regions: BTreeSet<&str> = found.values().flatten().copied().collect();
            let place = if catalog.is_regional() {
                format!(
                    " in region{} {}",
                    if regions.len() == 1 { "" } else { "s" },
                    messages::quoted_short_list(regions, 3)
                )
            } else {
                String::new()
            };
            let effect = match view.provided.provider.lookup.judges_shoots {
                true => {
                    "Its webhook accepts the profile but rejects every Shoot that uses the version"
                }
                false => "Shoots that use the version are admitted, but machine creation fails",
            };
            let message = format!(
                "version {} of image {} has {} provider images for the same machine types{place}. \
                 The {} extension cannot choose between the images. {effect}",
                messages::quoted(*version.version),
                messages::quoted(*image.name),
                if several { "several" } else { "two" },
                view.title()
            );
            let mut report = FindingBuilder::new(second, entry_path(at, index), message).also(
                first,
                "this provider image has the same capabilities after defaulting",
            );
            for (_, other) in found.keys().skip(1).take(MORE) {
                report = report.also(*other, "this provider image matches equally well");
            }
            reporter.report(report.help(unregistered(catalog.vocabulary(), view)));
        }
    }
}

fn unregistered(vocabulary: &Vocabulary<'_>, view: &ProviderConfigView<'_>) -> String {
    let general = "add the capability that distinguishes the provider images, or keep only one \
                   image";
    let provider = view.provided.provider;
    match provider
        .lookup
        .vocabulary
        .iter()
        .find(|(name, _)| vocabulary.get(name).is_none())
    {
        Some((name, values)) if !view.vocabulary.is_empty() => {
            format!(
                "{general}. If the images differ in `{name}`, define that capability in \
                 `spec.machineCapabilities` \
                 with {}",
                messages::quoted_list(values.iter().copied())
            )
        }
        _ => general.to_owned(),
    }
}

fn regions<'a>(view: &ProviderConfigView<'a>, regional: bool) -> Vec<&'a str> {
    if regional {
        view.whole
            .regions
            .iter()
            .map(|region| *region.name)
            .collect()
    } else {
        vec![""]
    }
}

/// Pairs each duplicate candidate with the first that has the same values.
fn equal<'a, 't>(
    candidates: &[FlavorCandidate<'a, 't>],
    rows: &mut RowCache<'_, 'a, 't>,
) -> Vec<(Span, Span)> {
    let mut first: Vec<(usize, Span)> = Vec::new();
    let mut pairs = Vec::new();
    for candidate in candidates {
        let row = candidate.number(rows);
        match first.iter().find(|(known, _)| *known == row) {
            None => first.push((row, candidate.at)),
            Some((_, at)) => pairs.push((*at, candidate.at)),
        }
    }
    pairs
}
