//! Implements `--target-gardener`, and `--target-kubernetes` for stored Shoots.

use super::LintJob;
use crate::apply::lint_applied;
use crate::base::config::Settings;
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
    if let Some(UpgradeTarget { sources, settings }) = &job.target {
        let mut findings =
            lint_applied(sources, job.primary, job.context, job.old, settings, progress).findings;
        let caused = take_upgrade_findings(&outcome.findings, &mut findings, sources.deployment());
        outcome.findings.extend(caused);
        let before = (job.sources, job.settings);
        stored.extend(find_stored_release_findings(before, (sources, settings), &inputs));
    } else if stored.is_empty() {
        return;
    }
    add_stored_findings(&mut outcome.findings, stored);
    sort_findings(&mut outcome.findings, job.sources);
    outcome.recount();
}
