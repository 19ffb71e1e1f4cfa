//! Lints the files again while they are being fixed.

use std::cell::{Cell, RefCell};
use std::collections::{HashMap, HashSet};

use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::{Finding, FindingCause};
use cpcap_base::source::Sources;
use cpcap_linter::lint::{LintOutcome, SearchBudget};

use super::selection::{FindingKey, finding_key};
use super::{FixJob, is_drift};

/// Runs trials only for new findings, and remembers the causes that they found.
pub(super) struct FixVerifier<'a> {
    budget: &'a SearchBudget,
    /// Every finding that a run with trials has seen, with the cause that keeps it from having a fix.
    causes: RefCell<HashMap<FindingKey, Option<FindingCause>>>,
    /// Whether the latest run has taken a fix from a consequence.
    has_withheld: Cell<bool>,
}

impl<'a> FixVerifier<'a> {
    pub(super) fn new(first: &LintOutcome, budget: &'a SearchBudget) -> Self {
        let verifier = Self { budget, causes: RefCell::default(), has_withheld: Cell::new(false) };
        verifier.remember_causes(first);
        verifier
    }

    fn remember_causes(&self, traced: &LintOutcome) {
        let mut causes = self.causes.borrow_mut();
        for finding in &traced.findings {
            let known = causes.entry(finding_key(finding)).or_default();
            if finding.fix.is_none() && finding.cause.is_some() {
                known.clone_from(&finding.cause);
            }
        }
    }

    /// A fix can reveal another mistake with its consequences, whose fixes must be withheld too.
    /// `outcome` is the result of [`Self::lint`] for `sources`.
    pub(super) fn trace_revealed(
        &self,
        outcome: LintOutcome,
        sources: &Sources,
        job: FixJob<'_>,
    ) -> LintOutcome {
        let is_revealed = |finding: &Finding| {
            finding.fix.is_some() && !self.causes.borrow().contains_key(&finding_key(finding))
        };
        if !outcome.findings.iter().any(is_revealed) {
            return outcome;
        }
        let mut traced = job.lint_files(sources, self.budget).lint(None);
        self.remember_causes(&traced);
        limit_to_origins(&mut traced, sources);
        traced
    }

    pub(super) fn has_withheld_fixes(&self) -> bool {
        self.has_withheld.get()
    }

    /// A consequence stays without a fix as long as its cause remains.
    pub(super) fn lint(&self, sources: &Sources, job: FixJob<'_>) -> LintOutcome {
        let mut run = job.lint_files(sources, self.budget).lint_without_trials();
        self.has_withheld.set(false);
        let causes = self.causes.borrow();
        if causes.values().any(Option::is_some) {
            let remaining: HashSet<_> = run
                .findings
                .iter()
                .map(|finding| (finding.place.file, finding.rule, finding.field.clone()))
                .collect();
            for finding in run.findings.iter_mut().filter(|finding| finding.fix.is_some()) {
                if let Some(Some(cause)) = causes.get(&finding_key(finding))
                    && remaining.contains(&(cause.place.file, cause.rule, cause.field.clone()))
                {
                    finding.fix = None;
                    self.has_withheld.set(true);
                }
            }
        }
        run.recount();
        limit_to_origins(&mut run, sources);
        run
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
