//! Lints the files again while they are being fixed.

use std::cell::Cell;
use std::collections::{HashMap, HashSet};

use super::selection::{FindingKey, finding_key};
use super::{FixJob, is_drift};
use crate::analysis::source_map::SourceMap;
use crate::base::finding::FindingCause;
use crate::base::source::Sources;
use crate::linter::lint::{LintOutcome, SearchBudget};

/// Runs no trials, but remembers the causes that the first run found.
pub(super) struct FixVerifier<'a> {
    budget: &'a SearchBudget,
    causes: HashMap<FindingKey, FindingCause>,
    /// Whether the latest run has taken a fix from a consequence.
    has_withheld: Cell<bool>,
}

impl<'a> FixVerifier<'a> {
    pub(super) fn new(first: &LintOutcome, budget: &'a SearchBudget) -> Self {
        let unfixable = first.findings.iter().filter(|finding| finding.fix.is_none());
        let causes =
            unfixable.filter_map(|finding| Some((finding_key(finding), finding.cause.clone()?)));
        Self { budget, causes: causes.collect(), has_withheld: Cell::new(false) }
    }

    pub(super) fn has_withheld_fixes(&self) -> bool {
        self.has_withheld.get()
    }

    /// A consequence stays without a fix as long as its cause remains.
    pub(super) fn lint(&self, sources: &Sources, job: FixJob<'_>) -> LintOutcome {
        let mut run = job.lint_files(sources, self.budget).lint_without_trials();
        self.has_withheld.set(false);
        if !self.causes.is_empty() {
            let remaining: HashSet<_> = run
                .findings
                .iter()
                .map(|finding| (finding.place.file, finding.rule, finding.field.clone()))
                .collect();
            for finding in run.findings.iter_mut().filter(|finding| finding.fix.is_some()) {
                if let Some(cause) = self.causes.get(&finding_key(finding))
                    && remaining.contains(&(cause.place.file, cause.rule, cause.field.clone()))
                {
                    finding.fix = None;
                    self.has_withheld.set(true);
                }
            }
        }
        let mut outcome = run.into_outcome();
        limit_to_origins(&mut outcome, sources);
        outcome
    }
}

/// Keeps a fix of rendered text only if it can be made where its finding is shown.
pub(super) fn limit_to_origins(outcome: &mut LintOutcome, sources: &Sources) {
    if sources.renderings.is_empty() {
        return;
    }
    let map = SourceMap::new(sources);
    for finding in outcome.findings.iter_mut().filter(|finding| !is_drift(finding)) {
        if map.lacks_source_fix(finding) {
            finding.fix = None;
        }
    }
    outcome.recount();
}
