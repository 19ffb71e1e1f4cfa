//! Explains the requested names that no profile has.

use std::collections::BTreeSet;

use super::ProfileMatch;
use crate::analysis::messages::suggestion::format_suggestion;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::gardener::matching::{QueriedKind, Query, UnmatchedName};

pub(super) fn describe_unknown_region(region: &str, profiles: &[EffectiveProfile<'_>]) -> String {
    let mut names: Vec<&str> = profiles
        .iter()
        .flat_map(|profile| profile.profile.regions.iter().map(|region| *region.name))
        .collect();
    names.sort_unstable();

    format!("unknown region `{region}`{}", format_suggestion(region, names.into_iter()))
}

/// Returns the requested names that none of the profiles has.
pub(super) fn find_unknown_names(matches: &[ProfileMatch<'_, '_>]) -> BTreeSet<UnmatchedName> {
    let mut sets = matches.iter().map(|matched| matched.entries.missing.clone());
    let first = sets.next().unwrap_or_default();
    sets.fold(first, |common, next| common.intersection(&next).cloned().collect())
}

pub(super) fn describe_unknown_name(
    missing: &UnmatchedName,
    query: &Query,
    matches: &[ProfileMatch<'_, '_>],
) -> String {
    let UnmatchedName { what: kind, text } = missing;
    let label = match kind {
        QueriedKind::MachineType => "machine type",
        QueriedKind::Image => "image",
        QueriedKind::Version => "version",
    };
    let mut names: Vec<&str> = Vec::new();
    for ProfileMatch { matcher, .. } in matches {
        if *kind != QueriedKind::Version {
            names.extend(matcher.names(*kind));
            continue;
        }
        for image in matcher.profile().machine_images.iter() {
            let versions: Vec<&str> =
                image.versions.iter().map(|version| *version.version()).collect();
            let is_requested = query.images.is_empty()
                || query.images.iter().any(|pattern| pattern.matches(*image.name));
            let lacks_version = query.versions.iter().any(|pattern| {
                pattern.text() == text
                    && pattern.applies_to(*image.name)
                    && pattern.among(&versions).is_empty()
            });
            if is_requested && lacks_version {
                names.extend(versions);
            }
        }
    }

    let lead = if text.contains(['*', '?', '[']) {
        format!("no {label} matches `{text}`")
    } else {
        format!("unknown {label} `{text}`")
    };
    lead + &format_suggestion(text, names.into_iter())
}
