//! The problems that deploying the base has too, in objects that a change does not touch.

use std::collections::{HashMap, HashSet};

use crate::analysis::source_map::SourceMap;
use crate::base::finding::{Finding, Severity};
use crate::base::source::Sources;
use crate::check::rules::change::version_drift;

/// What a comparison is responsible for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ComparisonExtent {
    /// Everything that applying the new revision to the stored objects does.
    Deployment,
    /// Only what the change adds to deploying the old revision.
    Change,
}

/// Merges the warning about a drifted version into the rejection that it causes, and traces the
/// findings to their sources.
pub(super) fn summarize_existing(mut findings: Vec<Finding>, sources: &Sources) -> Vec<Finding> {
    let is_drift = |finding: &Finding| finding.rule == version_drift::RULE.name;
    let is_error = |finding: &Finding| finding.severity == Severity::Error;
    let errors = findings.iter().filter(|finding| is_error(finding));
    let rejected: HashSet<_> = errors.map(|error| error.place).collect();
    let drifts: HashMap<_, _> = findings
        .extract_if(.., |finding| {
            is_drift(finding) && rejected.contains(&finding.place)
        })
        .map(|drift| (drift.place, drift))
        .collect();
    let map = SourceMap::new(sources);
    for finding in &mut findings {
        if let Some(drift) = drifts.get(&finding.place).filter(|_| is_error(finding)) {
            finding.help.clone_from(&drift.help);
            finding.related.extend_from_slice(&drift.related);
        }
        map.relocate(finding);
    }
    findings
}
