//! Implements `--target-gardener`, and `--target-kubernetes` for stored Shoots.

use super::LintJob;
use crate::apply::lint_applied;
use crate::base::config::Settings;
use crate::base::reported::{from_released, to_released};
use crate::base::source::Sources;
use crate::linter::lint::stored::{
    add_stored_findings, find_stored_release_findings, find_stored_upgrade_blockers,
};
use crate::linter::lint::{LintOutcome, sort_findings, take_upgrade_findings};

/// A landscape after its upgrade to another Gardener release.
pub(crate) struct UpgradeTarget {
    pub sources: Sources,
    pub settings: Settings,
}

/// Lints a landscape again for the target release, if any, and adds the new findings to `outcome`.
pub(super) fn add_upgrade_findings(
    outcome: &mut LintOutcome,
    job: &LintJob<'_>,
    progress: &mut dyn FnMut(usize, usize),
) {
    let inputs = [job.primary, job.context].concat();
    let mut stored = find_stored_upgrade_blockers(job.sources, &inputs, job.settings);
    if job.target.is_none() && stored.is_empty() {
        return;
    }
    let mut findings = from_released(&outcome.findings);
    if let Some(UpgradeTarget { sources, settings }) = &job.target {
        let target = lint_applied(sources, job.primary, job.context, job.old, settings, progress);
        let mut upgraded = from_released(&target.findings);
        let caused = take_upgrade_findings(&findings, &mut upgraded, sources.deployment());
        findings.extend(caused);
        let before = (job.sources, job.settings);
        stored.extend(find_stored_release_findings(before, (sources, settings), &inputs));
    }
    add_stored_findings(&mut findings, stored);
    sort_findings(&mut findings, job.sources);
    outcome.findings = to_released(findings);
    outcome.recount();
}
