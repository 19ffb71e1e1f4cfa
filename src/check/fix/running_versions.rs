//! Writes the versions that Shoots are running to their manifests.
//!
//! These fixes record a fact, so they are made even if they reveal errors, such as a field that the
//! new minor version forbids. The other fixes then see the right versions.

use std::collections::{BTreeSet, HashSet};

use super::selection::finding_key;
use super::{FixJob, FixResult, FixRound, group_by_file};
use crate::base::finding::Finding;
use crate::base::source::{FileId, Sources};
use crate::check::lint::LintOutcome;
use crate::check::rules::change::version_drift;

pub(crate) fn is_drift(finding: &Finding) -> bool {
    finding.rule == version_drift::RULE.name
}

/// `job` must only have files that can be rewritten.
pub(super) fn write_running_versions(
    sources: &Sources,
    outcome: LintOutcome,
    job: FixJob<'_>,
) -> FixResult {
    let drifts = LintOutcome {
        findings: outcome
            .findings
            .iter()
            .filter(|finding| is_drift(finding))
            .cloned()
            .collect(),
        ..LintOutcome::default()
    };
    let mut result = FixResult::unfixed(sources, outcome);
    let round = FixRound {
        sources,
        before: &drifts,
        job,
    };
    let mut rejected = BTreeSet::new();
    let candidates = round.without_side_effects(round.select_candidates(&rejected), &mut rejected);
    let by_file = group_by_file(candidates).into_iter();
    for fixed in by_file.filter_map(|(file, fixes)| round.build_fixed_file(file, &fixes)) {
        result.sources.replace(fixed.file, fixed.text);
        result.fixed.insert(fixed.file, fixed.findings);
    }
    if result.fixed.is_empty() {
        return result;
    }
    result.lint_again(job);
    // An alias can pass the new version on to a pool that runs another one.
    let known: HashSet<_> = drifts.findings.iter().map(finding_key).collect();
    let findings = result.outcome.findings.iter();
    let caused =
        findings.filter(|finding| is_drift(finding) && !known.contains(&finding_key(finding)));
    let harmed: BTreeSet<FileId> = caused.map(|finding| finding.place.file).collect();
    if !harmed.is_empty() {
        result.take_back(&harmed, sources, job);
    }
    result
}
