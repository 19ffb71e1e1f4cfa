//! Explains the requested names that no profile has.

use std::collections::BTreeMap;
use std::fmt;

use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_gardener::matching::{Matcher, QueriedKind, Query, UnmatchedName};

use super::{MatchOptions, ProfileMatch};

/// Something was requested that no profile has. Each message suggests an alternative.
#[derive(Debug)]
pub enum MatchError {
    UnknownNames(Vec<String>),
    UnknownRegion(String),
}

impl fmt::Display for MatchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownNames(messages) => f.write_str(&messages.join("; ")),
            Self::UnknownRegion(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for MatchError {}

/// Which of the requested names a profile lacks.
pub struct NameLookup<'t> {
    /// Each with the names that the profile has instead.
    missing: BTreeMap<UnmatchedName, Vec<&'t str>>,
    /// All regions of the profile.
    regions: Vec<&'t str>,
}

impl<'t> NameLookup<'t> {
    pub fn new(matched: &ProfileMatch<'_, 't>, query: &Query) -> Self {
        let missing = matched.entries.missing.iter();
        Self {
            missing: missing
                .map(|name| (name.clone(), list_alternatives(name, query, &matched.matcher)))
                .collect(),
            regions: matched.profile.regions(),
        }
    }
}

/// Fails if a requested name or region is in none of the profiles.
pub fn require_known_names(
    lookups: &[&NameLookup<'_>],
    options: &MatchOptions<'_>,
) -> Result<(), MatchError> {
    let candidates = lookups.first().into_iter().flat_map(|lookup| lookup.missing.keys());
    let unknown: Vec<_> = candidates
        .filter(|name| lookups.iter().all(|lookup| lookup.missing.contains_key(name)))
        .map(|name| {
            if !options.selector.is_empty() && *name == options.name_selector() {
                format!("no machine type matches --selector '{}'", options.selector)
            } else {
                describe_unknown_name(name, lookups)
            }
        })
        .collect();
    if !unknown.is_empty() {
        return Err(MatchError::UnknownNames(unknown));
    }
    let mut known: Vec<&str> = lookups.iter().flat_map(|lookup| &lookup.regions).copied().collect();
    let Some(region) = options.regions.iter().find(|region| !known.contains(&region.as_str()))
    else {
        return Ok(());
    };
    known.sort_unstable();
    let suggestion = format_suggestion(region, known.into_iter());
    Err(MatchError::UnknownRegion(format!("unknown region `{region}`{suggestion}")))
}

fn list_alternatives<'t>(
    missing: &UnmatchedName,
    query: &Query,
    matcher: &Matcher<'_, 't>,
) -> Vec<&'t str> {
    if missing.what != QueriedKind::Version {
        return matcher.names(missing.what);
    }
    let mut names = Vec::new();
    for image in matcher.profile().machine_images.iter() {
        let versions: Vec<&str> = image.versions.iter().map(|version| *version.version()).collect();
        let is_requested = query.images.is_empty()
            || query.images.iter().any(|pattern| pattern.matches(*image.name));
        let lacks_version = query.versions.iter().any(|pattern| {
            pattern.text() == missing.text
                && pattern.applies_to(*image.name)
                && pattern.among(&versions).is_empty()
        });
        if is_requested && lacks_version {
            names.extend(versions);
        }
    }
    names
}

fn describe_unknown_name(missing: &UnmatchedName, lookups: &[&NameLookup<'_>]) -> String {
    let UnmatchedName { what: kind, text } = missing;
    let label = match kind {
        QueriedKind::MachineType => "machine type",
        QueriedKind::Image => "image",
        QueriedKind::Version => "version",
    };
    let lead = if text.contains(['*', '?', '[']) {
        format!("no {label} matches `{text}`")
    } else {
        format!("unknown {label} `{text}`")
    };
    let names = lookups.iter().filter_map(|lookup| lookup.missing.get(missing)).flatten();
    lead + &format_suggestion(text, names.copied())
}
