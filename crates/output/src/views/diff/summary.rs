//! The last line of the report, with its totals, and the title of its page.

use std::collections::HashSet;

use cpcap_analysis::messages::pluralize;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::source::Sources;
use cpcap_compare::plan::{ChangeState, ChangedObject};
use cpcap_compare::verdict::{Assessment, Category, ItemContent};

use super::{describe_gaps, messages};
use crate::findings::format_counts;

/// Returns a line such as `1 object changed; 1 error, 2 risks; 1 Shoot affected`.
pub(super) fn format_totals(assessment: &Assessment<'_>) -> String {
    let states = [
        (ChangeState::Added, "added"),
        (ChangeState::Removed, "removed"),
        (ChangeState::Changed, "changed"),
        (ChangeState::Renamed, "renamed"),
    ];
    let objects = states.into_iter().filter_map(|(state, verb)| {
        let count =
            assessment.comparison.objects.iter().filter(|object| object.state == state).count();
        (count > 0).then(|| format!("{} {verb}", pluralize(count, "object")))
    });
    let problems = format_counts(&[
        (assessment.summary.count(Category::Error), "error"),
        (assessment.summary.count(Category::Risk), "risk"),
    ]);
    let mut parts = vec![
        objects.collect::<Vec<_>>().join(", "),
        problems.join(", "),
        describe_affected(assessment),
    ];
    parts.extend(describe_gaps(&assessment.summary, |gap| gap.kind == CoverageGap::UnknownRelease));
    parts.retain(|part| !part.is_empty());
    parts.join("; ")
}

fn describe_affected(assessment: &Assessment<'_>) -> String {
    let affected = AffectedCounts::new(assessment);
    let shoots = pluralize(affected.shoots, "Shoot");
    let pools = pluralize(affected.pools, "worker pool");
    match affected.shoots_with_pools {
        _ if affected.shoots == 0 => String::new(),
        0 => format!("{shoots} affected"),
        count if count == affected.shoots => format!("{shoots} affected ({pools})"),
        count => format!("{shoots} affected ({pools} in {count} of them)"),
    }
}

/// The number of distinct Shoots and worker pools that a change affects.
pub(super) struct AffectedCounts {
    pub shoots: usize,
    /// The Shoots with at least one affected worker pool.
    shoots_with_pools: usize,
    pub pools: usize,
}

impl AffectedCounts {
    pub(crate) fn new(assessment: &Assessment<'_>) -> Self {
        let changes = assessment.comparison.objects.iter().flat_map(|object| &object.impacts);
        let at_risk = assessment.items.iter().flat_map(|item| match &item.content {
            ItemContent::Risk(risk) => risk.pools.as_slice(),
            ItemContent::Hazard(hazard) => &hazard.pools,
            ItemContent::NodeRisk(risk) => &risk.pools,
            _ => &[],
        });
        let mut shoots = HashSet::new();
        let mut pools = HashSet::new();
        for pool in changes.flat_map(|change| &change.pools).chain(at_risk) {
            shoots.insert(pool.at);
            if !pool.pool.is_empty() {
                pools.insert((pool.at, pool.pool));
            }
        }
        let shoots_with_pools: HashSet<_> = pools.iter().map(|(shoot, _)| *shoot).collect();
        Self {
            shoots: shoots.len(),
            shoots_with_pools: shoots_with_pools.len(),
            pools: pools.len(),
        }
    }
}

pub(super) fn page_title(objects: &[ChangedObject<'_>], sources: &Sources) -> String {
    match objects {
        [object] => format!("Changes to {}", messages::object_title(object, sources)),
        objects => format!("Changes to {}", pluralize(objects.len(), "object")),
    }
}
