//! Writes the versions that Shoots are running to their manifests.
//!
//! These fixes record a fact, so they are made even if they reveal errors, such as a field that the
//! new minor version forbids. The other fixes then see the right versions.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_linter::lint::LintOutcome;

use super::selection::{find_aliased_values, finding_key, is_drift};
use super::verifier::FixVerifier;
use super::{FixJob, FixResult, FixRound, group_by_file};

/// Lists the running versions that remain unfixed because an alias shares them.
pub fn list_aliased_drifts<'r>(result: &'r FixResult, job: FixJob<'_>) -> Vec<&'r Finding> {
    let mut aliased = HashMap::new();
    let mut is_aliased = |Place { file, span }| {
        let documents = aliased
            .entry(file)
            .or_insert_with(|| find_aliased_values(result.sources.get(file).text()));
        let mut values = documents.iter().flatten();
        values.any(|value| value.span.range().contains(&span.range().start))
    };
    let findings = result.outcome.findings.iter().filter(|finding| {
        let file = finding.place.file;
        let fix = finding.fix.as_ref();
        is_drift(finding)
            && fix.is_some_and(|fix| fix.safe || job.with_unsafe)
            && job.files.contains(&file)
            && result.sources.get(file).rendered_from().is_none()
            && is_aliased(finding.place)
    });
    findings.collect()
}

/// `job` must only have files that can be rewritten.
pub(super) fn write_running_versions(
    sources: &Sources,
    outcome: LintOutcome,
    job: FixJob<'_>,
    verifier: &FixVerifier<'_>,
) -> FixResult {
    let drifts = outcome.findings.iter().filter(|finding| is_drift(finding));
    let drifts = LintOutcome::with_findings(drifts.cloned().collect());
    let mut result = FixResult::unfixed(sources, outcome);
    let round = FixRound { sources, before: &drifts, job, verifier };
    let mut rejected = BTreeSet::new();
    let candidates = round.without_side_effects(round.select_candidates(&rejected), &mut rejected);
    for fixed in group_by_file(candidates)
        .into_iter()
        .filter_map(|(file, fixes)| round.build_fixed_file(file, &fixes))
    {
        result.sources.replace(fixed.file, fixed.text);
        result.fixed.insert(fixed.file, fixed.findings);
    }
    if result.fixed.is_empty() {
        return result;
    }
    result.outcome = verifier.lint(&result.sources, job);
    // An alias can pass the new version on to a pool that runs another one.
    let known: HashSet<_> = drifts.findings.iter().map(finding_key).collect();
    let caused = result
        .outcome
        .findings
        .iter()
        .filter(|finding| is_drift(finding) && !known.contains(&finding_key(finding)));
    let harmed: BTreeSet<FileId> = caused.map(|finding| finding.place.file).collect();
    if !harmed.is_empty() {
        result.restore(&harmed, sources);
        result.outcome = verifier.lint(&result.sources, job);
    }
    result
}
