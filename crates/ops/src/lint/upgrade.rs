//! Implements `--target-gardener`, and `--target-kubernetes` for stored Shoots.

use cpcap_base::config::Settings;
use cpcap_base::source::Sources;
use cpcap_linter::lint::stored::{
    add_stored_findings, find_stored_release_findings, find_stored_upgrade_blockers,
};
use cpcap_linter::lint::{LintOutcome, sort_findings, take_upgrade_findings};

use super::LintJob;
use crate::lint::run::LintFiles;

/// A landscape after its upgrade to another Gardener release.
pub struct UpgradeTarget {
    pub sources: Sources,
    pub settings: Settings,
}

/// Lints a landscape again for the target release, if any, and adds the new findings to `outcome`.
pub(super) fn add_upgrade_findings(outcome: &mut LintOutcome, job: &LintJob<'_>) {
    let inputs = [job.primary, job.context].concat();
    let mut stored = find_stored_upgrade_blockers(job.sources, &inputs, job.settings);
    if job.target.is_none() && stored.is_empty() {
        return;
    }
    let LintOutcome { findings, implications, summary, .. } = outcome;
    if let Some(UpgradeTarget { sources, settings }) = &job.target {
        let mut target = LintFiles { sources, settings, ..job.files() }.lint(None);
        let caused = take_upgrade_findings(findings, &mut target.findings, sources.deployment());
        implications.add_upgrade(&caused, &target.implications);
        findings.extend(caused);
        summary.unknown_release = summary.unknown_release.max(target.summary.unknown_release);
        let before = (job.sources, job.settings);
        let caused = find_stored_release_findings(before, (sources, settings), &inputs);
        implications.add_upgrade(&caused, &target.implications);
        stored.extend(caused);
    }
    add_stored_findings(findings, stored);
    sort_findings(findings, job.sources);
    outcome.recount();
}
