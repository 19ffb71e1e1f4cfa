//! The stages of a lint run. The command, the editor, `check`, the fixes and the library all run these.

use std::collections::BTreeSet;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::Landscape;
use cpcap_analysis::landscape::pairing::{AmbiguousPairing, StoredObjects};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;

use super::causes::{
    Relint, Unfiltered, drop_fixes_of_consequences, link_by_rule_pairs, link_consequences,
};
use super::decisions::Purpose;
use super::fix_evidence::decide_fixes;
use super::indentation::explain_indentation;
use super::inputs::report_input_mistakes;
use super::postprocess::{build_outcome, sort_findings};
use super::validation::check_snapshot;
use super::{BatchResult, Conditions, DecisionLookup, LintOutcome, SearchBudget, cross_object};

/// The decoded input of a run.
pub(super) struct Pipeline<'p, 'a> {
    pub snapshot: &'p Snapshot<'a>,
    /// The objects that the input updates.
    pub old: &'a Landscape<'a>,
    pub pairs: &'p StoredObjects<'a>,
    pub projects: &'p ProjectFacts<'p>,
    pub decisions: Option<DecisionLookup<'p>>,
    pub settings: &'p Settings,
    pub purpose: Purpose,
    pub progress: Option<&'p dyn Fn(usize, usize)>,
    /// Replaces the rejections of the rules with those of a simulated apply.
    pub revise: &'p dyn Fn(&mut Vec<Finding>),
}

impl Pipeline<'_, '_> {
    /// Runs all stages. Trials need `relint`. They do not repeat `extend`, so the findings that it
    /// adds are never folded.
    pub(super) fn run(
        &self,
        extend: impl FnOnce(&mut Vec<Finding>),
        relint: Option<Relint<'_>>,
        budget: &SearchBudget,
    ) -> (LintOutcome, Conditions) {
        let snapshot = self.snapshot;
        let input = snapshot.input;

        // 1. Run the rules, on the objects and on the values and patches that they are rendered from.
        let BatchResult { mut findings, conditions, partial, possible_users } = self.run_rules();
        findings.extend(report_input_mistakes(input.files(), snapshot.sources));
        let trials = relint.and_then(|relint| Some((relint, Unfiltered::record(&mut findings)?)));
        extend(&mut findings);

        // 2. Decide which of their suggestions are fixes.
        decide_fixes(&mut findings, snapshot);

        // 3. Reword the findings that wrong indentation explains.
        explain_indentation(&mut findings, input.files().iter().copied(), budget);

        // 4. Apply the rule settings, the suppressions and the baseline.
        let partial = BTreeSet::from_iter(partial);
        let (mut outcome, tracker) =
            build_outcome(snapshot, self.old, &partial, findings, self.settings);

        // 5. Link each consequence to its cause.
        let files = [input.files(), snapshot.context.files(), self.old.files()].concat();
        let objects = input.all().into_iter().chain(&input.patches);
        link_by_rule_pairs(&mut outcome.findings, files.into_iter(), objects);
        sort_findings(&mut outcome.findings, snapshot.sources);
        if let Some((relint, unfiltered)) = trials {
            link_consequences(&mut outcome.findings, &unfiltered, snapshot, relint, budget);
        }
        drop_fixes_of_consequences(&mut outcome.findings, snapshot.sources);
        // The verdicts refer to the findings by position, so those must be in their final order.
        outcome.answers = tracker.finish(&outcome.findings);

        // 6. List the objects that could not be compared with the old ones.
        outcome.unread_users = cross_object::find_unreadable_users(snapshot, self.pairs);
        outcome.unread_users.extend(possible_users);
        outcome.ambiguous = self.pairs.ambiguous.iter().map(AmbiguousPairing::new).collect();
        outcome.recount();
        (outcome, conditions)
    }

    /// Validates the objects, which is all that a trial repeats.
    pub(super) fn run_rules(&self) -> BatchResult {
        let Self { snapshot, old, pairs, projects, decisions, settings, purpose, .. } = *self;
        let mut result = check_snapshot(
            snapshot,
            old,
            pairs,
            projects,
            decisions,
            (settings, purpose),
            self.progress,
        );
        (self.revise)(&mut result.findings);
        result
    }
}
