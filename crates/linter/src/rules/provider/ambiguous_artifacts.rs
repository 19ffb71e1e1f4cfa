use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_gardener::capability::{BitLayout, RowCache, Vocabulary};
use cpcap_gardener::provider::fault::WebhookErrorKind;
use cpcap_gardener::provider::lookup::FlavorCandidate;

use crate::rules::provider::{COMPARISONS, entry_path};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

use super::names;

rule! {
    name: "provider/ambiguous-artifacts",
    summary: "Several provider images of one version match the same machine types.",
    since: "0.1.0",
    origin: Selection,
    severity: Error,
    check: Provided(check),
}

/// Maximum number of further pairs shown.
const MAX_FURTHER_PAIRS: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    if view.config().is_none() {
        return;
    }
    let catalog = view.artifacts.catalog(view.whole);
    if catalog.is_direct() || !catalog.is_by_flavor() {
        return;
    }
    // `selection/ambiguous-flavors` already reports flavors that the webhook copies into
    // `spec.machineImages`.
    let copied = view.flavor_spans();
    // Entries that the parent already has are rejected, so they are never selected.
    let in_parent = view.faults.iter().filter_map(|error| match error.what {
        WebhookErrorKind::InParent(key) => Some(key.key()),
        _ => None,
    });
    let mut skipped: HashSet<(&str, &str)> = in_parent.collect();
    let layout = BitLayout::new(catalog.vocabulary());
    let mut budget = COMPARISONS;
    for (position, image, version) in view.entries() {
        let image = *image.name;
        let name = *version.version;
        let mut rows = RowCache::new(&layout);
        if !skipped.insert((image, name)) || catalog.all_differ(image, name, &mut rows) {
            continue;
        }
        let cost = version.flavors.len() + version.mappings().count();
        let mut regions_by_pair: BTreeMap<(Span, Span), Vec<&str>> = BTreeMap::new();
        for region in view.lookup_regions(&catalog) {
            budget = budget.saturating_sub(cost);
            if budget == 0 {
                return;
            }
            let candidates = catalog.candidates(image, name, region).unwrap_or_default();
            for pair in pair_equal_candidates(&candidates, &mut rows) {
                if !(copied.contains(&pair.0) && copied.contains(&pair.1)) {
                    regions_by_pair.entry(pair).or_default().push(region);
                }
            }
        }
        let Some(&(first, second)) = regions_by_pair.keys().next() else {
            continue;
        };
        let place = if catalog.is_regional() {
            let regions: BTreeSet<&str> = regions_by_pair.values().flatten().copied().collect();
            format!(" in {}", names::describe_names("region", regions, 3))
        } else {
            String::new()
        };
        let effect = if view.provided.provider.lookup.judges_shoots {
            "Its webhook accepts the profile but rejects every Shoot that uses the version"
        } else {
            "Shoots that use the version are admitted, but machine creation fails"
        };
        let count = match regions_by_pair.len() {
            1 => "two",
            _ => "several",
        };
        let message = Message::new(format!(
            "version {} of image {} has {count} provider images for the same machine types{place}",
            messages::quoted(name),
            messages::quoted(image)
        ))
        .explain(format!(
            "The {} extension cannot choose between the images. {effect}",
            view.title()
        ));
        let mut report = FindingBuilder::new(second, entry_path(position), message)
            .also(first, "this provider image has the same capabilities after defaulting");
        for (_, other) in regions_by_pair.keys().skip(1).take(MAX_FURTHER_PAIRS) {
            report = report.also(*other, "this provider image matches equally well");
        }
        reporter.report(report.help(build_help(catalog.vocabulary(), view)));
    }
}

fn build_help(vocabulary: &Vocabulary<'_>, view: &ProviderConfigView<'_>) -> String {
    let general = "add the capability that distinguishes the provider images, or keep only one \
                   image";
    match view
        .provided
        .provider
        .lookup
        .vocabulary
        .iter()
        .find(|(name, _)| vocabulary.get(name).is_none())
    {
        Some((name, values)) if !view.vocabulary.is_empty() => {
            format!(
                "{general}. If the images differ in `{name}`, define that capability in \
                 `spec.machineCapabilities` with {}",
                messages::quoted_list(values.iter().copied())
            )
        }
        _ => general.to_owned(),
    }
}

/// Pairs each duplicate candidate with the first that has the same values.
fn pair_equal_candidates<'a, 't>(
    candidates: &[FlavorCandidate<'a, 't>],
    rows: &mut RowCache<'_, 'a, 't>,
) -> Vec<(Span, Span)> {
    let mut first: Vec<(usize, Span)> = Vec::new();
    let mut pairs = Vec::new();
    for candidate in candidates {
        let row = candidate.number(rows);
        match first.iter().find(|(known, _)| *known == row) {
            None => first.push((row, candidate.at)),
            Some((_, span)) => pairs.push((*span, candidate.at)),
        }
    }
    pairs
}
