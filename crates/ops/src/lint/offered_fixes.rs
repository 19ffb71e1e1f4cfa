//! Limits the fixes in a report to those that `--fix` applies.

use std::collections::HashSet;

use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{LintOutcome, SearchBudget};

use crate::lint::fix::{FixJob, is_draft_name, is_drift, try_fixes};

/// The limit for the size of the input times the number of fixes. Each fix can cost a lint run.
const MAX_TRIAL_BYTES: usize = 4 << 20;
/// Fixes beyond this number do not add lint runs to a round.
const MAX_COUNTED_FIXES: usize = 32;

/// Whether trying the fixes is cheap enough for a run that only reports.
fn is_trial_cheap(sources: &Sources, outcome: &LintOutcome, job: FixJob<'_>) -> bool {
    let fixes = outcome.findings.iter().flat_map(|finding| &finding.fix);
    let inputs = job.judged.iter().chain(job.context).chain(job.old);
    let size: usize = inputs.map(|input| sources.get(input.file).text().len()).sum();
    size.saturating_mul(fixes.take(MAX_COUNTED_FIXES).count()) <= MAX_TRIAL_BYTES
}

/// Removes the fixes of stored objects, because `--fix` does not edit an export.
pub(super) fn withdraw_stored_fixes(sources: &Sources, outcome: &mut LintOutcome) {
    for finding in &mut outcome.findings {
        if sources.get(finding.place.file).is_stored() {
            finding.fix = None;
        }
    }
    outcome.recount();
}

/// Tries the fixes in memory, and removes those that fail verification. A safe fix that only passes
/// together with an unsafe one becomes unsafe. A large input keeps all of its fixes.
pub(super) fn withdraw_failing_fixes(
    sources: &Sources,
    outcome: &mut LintOutcome,
    job: FixJob<'_>,
    budget: &SearchBudget,
) {
    if !is_trial_cheap(sources, outcome, job) {
        return;
    }
    let map = SourceMap::new(sources);
    map.try_together(&outcome.findings);
    let key = |finding: &Finding| {
        let document = (finding.place.file, finding.subject.document);
        (document, finding.rule, finding.field_and_message())
    };
    let list_remaining = |with_unsafe: bool| -> Option<HashSet<_>> {
        let mut fixes = outcome.findings.iter().flat_map(|finding| &finding.fix);
        let has_fixes =
            fixes.any(|fix| fix.safe != with_unsafe) || outcome.findings.iter().any(is_draft_name);
        has_fixes.then(|| {
            let result = try_fixes(sources, outcome.clone(), FixJob { with_unsafe, ..job }, budget);
            result.outcome.findings.iter().map(key).collect()
        })
    };
    let after_safe = list_remaining(false);
    let after_unsafe = list_remaining(true);
    for finding in &mut outcome.findings {
        // The report has no such fix either, but derives its help from it.
        if !is_drift(finding) && map.lacks_source_fix(finding) {
            continue;
        }
        let Some(mut fix) = finding.fix.take() else {
            continue;
        };
        let key = key(finding);
        let is_fixed = |remaining: &HashSet<_>| !remaining.contains(&key);
        fix.safe &= after_safe.as_ref().is_some_and(is_fixed);
        if fix.safe || after_unsafe.as_ref().is_some_and(is_fixed) {
            finding.fix = Some(fix);
        }
    }
    outcome.recount();
}
