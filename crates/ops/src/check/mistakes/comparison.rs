//! Compares each edited CloudProfile with its counterparts in the other landscapes.

use cpcap_analysis::landscape::{Landscape, parse_files};

use super::landscapes::LandscapeFiles;
use super::{LandscapeMistakes, images, promotion};

/// Returns the mistakes of each landscape. `order` is the configured promotion order.
pub fn compare_landscapes(
    landscapes: &[LandscapeFiles<'_>],
    order: &[&str],
) -> Vec<LandscapeMistakes> {
    let mut mistakes = Vec::new();
    mistakes.resize_with(landscapes.len(), LandscapeMistakes::default);
    if landscapes.len() < 2 && order.is_empty()
        || landscapes
            .iter()
            .all(|landscape| landscape.list_profile_files(landscape.new, landscape.old).is_empty())
    {
        return mistakes;
    }
    let parsed: Vec<_> = landscapes
        .iter()
        .map(|landscape| {
            let parse = |inputs, except| {
                parse_files(landscape.sources, &landscape.list_profile_files(inputs, except))
            };
            (parse(landscape.old, landscape.new), parse(landscape.new, &[]))
        })
        .collect();
    let decoded: Vec<_> =
        parsed.iter().map(|(old, new)| (Landscape::new(old), Landscape::new(new))).collect();
    let profiles: Vec<_> = landscapes
        .iter()
        .zip(&decoded)
        .map(|(files, (old, new))| files.pair_revisions(old, new))
        .collect();
    let loaded: Vec<_> = landscapes.iter().map(|landscape| landscape.name).collect();
    for (index, (siblings, mistakes)) in profiles.iter().zip(&mut mistakes).enumerate() {
        for profile in siblings.iter().filter(|profile| profile.is_edited) {
            let others = profiles.iter().enumerate();
            let others: Vec<_> = others
                .filter(|(position, _)| *position != index)
                .filter_map(|(_, candidates)| profile.find_counterpart(siblings, candidates))
                .collect();
            mistakes.warnings.extend(images::compare_images(profile, &others));
            promotion::check_promotions(profile, &others, order, &loaded, mistakes);
        }
    }
    mistakes
}
