//! Names the projects whose own entries an edit to their parent reaches.

use std::collections::BTreeSet;

use cpcap_analysis::messages::{format_date, truncate_list};
use cpcap_base::limit::Limit;
use cpcap_compare::impact::{Impact, ImpactEntryKind, ImpactKind};
use cpcap_compare::plan::ProjectEffects;

/// A detail names this many projects, or entries of one project, unless the report is expanded.
const MAX_LISTED: usize = 4;

pub(super) fn join(parts: Vec<String>, separator: &str, expand: bool) -> Option<String> {
    let limit = Limit::unless(expand, MAX_LISTED);
    (!parts.is_empty()).then(|| truncate_list(parts, limit, "and ").join(separator))
}

/// Returns `m4.large in garden-shop/team` for those of `machine_types` that projects define.
pub(super) fn describe_owners(
    projects: &ProjectEffects<'_>,
    machine_types: &BTreeSet<&str>,
    expand: bool,
) -> Option<String> {
    let parts = projects.machine_types.iter().filter_map(|(profile, names)| {
        let names = names.iter().filter(|name| machine_types.contains(*name));
        let names = join(names.map(|name| (*name).to_owned()).collect(), ", ", expand)?;
        Some(format!("{names} in {profile}"))
    });
    join(parts.collect(), "; ", expand)
}

/// Lists the projects for which the new dates in `changes` do not apply.
pub(super) fn describe_overrides(
    projects: &ProjectEffects<'_>,
    impacts: &[&Impact<'_>],
    expand: bool,
) -> Option<String> {
    let edits = impacts.iter().filter(|impact| impact.kind() == ImpactKind::Classification);
    let mut parts = Vec::new();
    for entry in edits.filter_map(|impact| impact.entry.as_ref()) {
        let image = if entry.list == ImpactEntryKind::ImageVersion { entry.of } else { "" };
        let version = if impacts.len() > 1 { format!("{} ", entry.name) } else { String::new() };
        for expiration in projects.overrides.get(&(image, &*entry.name)).into_iter().flatten() {
            parts.push(format!(
                "{version}expires {} in {}",
                format_date(expiration.date),
                expiration.profile
            ));
        }
    }
    join(parts, "; ", expand)
}

/// Lists the entries of projects that claim every value of the capabilities that `change` widens.
pub(super) fn describe_claims(
    projects: &ProjectEffects<'_>,
    impact: &Impact<'_>,
    expand: bool,
) -> Option<String> {
    if !matches!(impact.kind(), ImpactKind::Vocabulary | ImpactKind::Format)
        || impact.is_reordering()
    {
        return None;
    }
    let parts = projects.claims.iter().filter_map(|claim| {
        let entries = join(claim.entries.clone(), ", ", expand)?;
        Some(format!("{} claims every value of {} for {entries}", claim.profile, claim.capability))
    });
    join(parts.collect(), "; ", expand)
}
