//! The counts of one or more assessments, and the verdict that follows from them.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::source::Place;

use super::{
    AssessedRisk, Category, CompleteCoverage, Coverage, EditedProfiles, ExitPolicy, GapSubject,
    HazardTotals, LikelyMistake, RecordedGap, RiskDecision, ShootEdits, Timeline,
};
use crate::changed_files::ChangedFile;
use crate::plan::{
    ChangeState, ChangedObject, Comparison, DiagnosticKind, NodeTotals, OpenReason, SideEffect,
};

/// The overall result, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Everything that changed was seen and understood, and no running Shoot is disturbed.
    Passed(CompleteCoverage),
    /// Nothing was found, but part of the change was not seen or understood.
    Unchecked,
    /// Nothing fails, but something was found, such as an effect on running Shoots.
    Risky,
    /// Something could not be checked, and that fails the command with "the result is unknown".
    Incomplete,
    /// A risk or a denied kind of change fails the command.
    Denied,
    /// There is an error.
    Rejected,
}

/// What the verdict depends on.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    /// The number of items by category, and by whether they fail the command.
    counts: BTreeMap<(Category, bool), usize>,
    /// `None` until a landscape has been assessed.
    pub(super) coverage: Option<Coverage>,
    /// Whether the input could not be read or paired, which is a failure of the command itself.
    is_unusable: bool,
    /// Whether a file could not be read at all.
    pub has_unread_input: bool,
    /// Whether an error comes from applying the change, as opposed to linting it.
    pub is_rejected_by_server: bool,
    /// Whether blocked updates count as a rejection.
    rejects_blocked: bool,
    /// Whether a risk, accepted or not, is known to exist without further Shoots.
    pub(super) has_known_risk: bool,
    /// The Shoots with a risk that is not accepted.
    pub shoots_at_risk: usize,
    pub blocked_shoots: usize,
    pub hazards: HazardTotals,
    /// The most certain one, with the kind and name of its object.
    pub side_effect: Option<(SideEffect, String)>,
    /// Of two mistakes of one kind, the first line names the earlier one.
    pub mistakes: Vec<LikelyMistake>,
    /// Whether the objects must be applied in a particular order.
    pub needs_order: bool,
    pub changed_objects: usize,
    pub shoots: ShootEdits,
    pub profiles: EditedProfiles,
    /// Each edited field that was not analyzed, with an object that has it.
    pub unanalyzed_fields: BTreeSet<(GapSubject, GapSubject)>,
    /// Whether the input is known to have no Shoots, which makes an all-clear meaningless.
    pub lacks_shoots: bool,
    /// The names of the merged landscapes to which that applies.
    pub landscapes_without_shoots: Vec<String>,
    pub nodes: NodeTotals,
    pub timeline: Timeline,
    /// The number of objects that were linted.
    pub linted_objects: usize,
    /// The number of findings that only `lint` lists.
    pub unlisted_findings: usize,
}

impl Summary {
    pub(super) fn new(comparison: &Comparison<'_>, exit: ExitPolicy<'_>) -> Self {
        let diagnostics = &comparison.diagnostics;
        let is_unpaired =
            comparison.open.iter().any(|open| matches!(open.why, OpenReason::Pairing(_)));
        let objects = || comparison.objects.iter();
        Self {
            is_unusable: matches!(exit, ExitPolicy::Report { is_complete, .. }
                if !is_complete || is_unpaired || !comparison.unreadable.is_empty()),
            has_unread_input: matches!(exit, ExitPolicy::Report { is_complete: false, .. }),
            is_rejected_by_server: !comparison.refused.is_empty()
                || objects().any(ChangedObject::is_removed_in_use),
            rejects_blocked: exit.rejects(RiskKind::UpdatesBlocked),
            side_effect: diagnostics.find_side_effect(),
            needs_order: diagnostics
                .notes
                .iter()
                .any(|note| note.kind == DiagnosticKind::ApplyOrder),
            changed_objects: objects().filter(|object| object.state != ChangeState::Same).count(),
            ..Self::default()
        }
    }

    /// Counts a change to `file`, which configures the check and belongs to no landscape.
    pub fn record_policy_change(&mut self, file: &str) {
        self.record(Category::Policy, false);
        self.record_gap(CoverageGap::ChangedPolicy, GapSubject::File(file.to_owned()));
    }

    /// Records that the command could not run.
    pub fn record_abort(&mut self) {
        self.is_unusable = true;
    }

    /// Rules out a green verdict, without failing the command.
    pub fn record_gap(&mut self, kind: CoverageGap, subject: GapSubject) {
        if let Some(coverage) = &mut self.coverage {
            coverage.extend([RecordedGap {
                kind,
                subject,
                fails: false,
                is_allowed: false,
                is_consequence: false,
            }]);
        }
    }

    pub fn record_changed_files(&mut self, files: &[ChangedFile]) {
        if let Some(coverage) = &mut self.coverage {
            coverage.add_changed_files(files);
        }
    }

    /// What was not checked, most important first.
    pub fn gaps(&self) -> &[RecordedGap] {
        self.coverage.as_ref().map_or(&[], Coverage::gaps)
    }

    pub fn complete_coverage(&self) -> Option<CompleteCoverage> {
        self.coverage.as_ref()?.complete()
    }

    pub(super) fn record(&mut self, category: Category, fails: bool) {
        *self.counts.entry((category, fails)).or_default() += 1;
    }

    /// Returns the Shoots with a risk that is not accepted.
    pub(super) fn count_shoots(&mut self, risks: &[AssessedRisk<'_>]) -> HashSet<Place> {
        let mut at_risk = HashSet::new();
        let mut blocked = HashSet::new();
        for risk in risks {
            let shoots = risk.pools.iter().map(|pool| pool.at);
            if risk.kind == RiskKind::UpdatesBlocked {
                blocked.extend(shoots.clone());
            }
            if risk.decision <= RiskDecision::Unaccepted {
                at_risk.extend(shoots);
            }
        }
        self.blocked_shoots = blocked.len();
        at_risk
    }

    /// Adds the summary of another landscape.
    pub fn merge(&mut self, other: &Self, landscape: Option<&str>) {
        for (key, count) in &other.counts {
            *self.counts.entry(*key).or_default() += count;
        }
        match &mut self.coverage {
            Some(coverage) => coverage.extend(other.gaps().iter().cloned()),
            None => self.coverage.clone_from(&other.coverage),
        }
        self.is_unusable |= other.is_unusable;
        self.has_unread_input |= other.has_unread_input;
        self.is_rejected_by_server |= other.is_rejected_by_server;
        self.rejects_blocked |= other.rejects_blocked;
        self.has_known_risk |= other.has_known_risk;
        self.shoots_at_risk += other.shoots_at_risk;
        self.blocked_shoots += other.blocked_shoots;
        self.hazards.merge(&other.hazards);
        self.side_effect =
            self.side_effect.take().into_iter().chain(other.side_effect.clone()).min();
        self.mistakes.extend(other.mistakes.iter().cloned());
        self.needs_order |= other.needs_order;
        self.changed_objects += other.changed_objects;
        self.shoots.merge(&other.shoots);
        self.profiles.merge(&other.profiles);
        self.unanalyzed_fields.extend(other.unanalyzed_fields.iter().cloned());
        if other.lacks_shoots && other.changed_objects > 0 {
            self.lacks_shoots = true;
            self.landscapes_without_shoots.extend(landscape.map(str::to_owned));
        }
        self.nodes.merge(&other.nodes);
        self.timeline.merge(&other.timeline);
        self.linted_objects += other.linted_objects;
        self.unlisted_findings += other.unlisted_findings;
    }

    pub fn count(&self, category: Category) -> usize {
        self.failing(category) + self.counts.get(&(category, false)).unwrap_or(&0)
    }

    /// The number of items in a category that fail the command.
    pub fn failing(&self, category: Category) -> usize {
        self.counts.get(&(category, true)).copied().unwrap_or(0)
    }

    pub fn verdict(&self) -> Verdict {
        if self.failing(Category::Error) > 0 || self.rejects_blocked && self.blocked_shoots > 0 {
            Verdict::Rejected
        } else if self.failing(Category::Risk) + self.failing(Category::Denied) > 0 {
            Verdict::Denied
        } else if self.failing(Category::Unknown) > 0 || self.is_unusable {
            Verdict::Incomplete
        } else {
            match self.list_statements().first() {
                Some(statement) if statement.is_finding() => Verdict::Risky,
                Some(_) => Verdict::Unchecked,
                None if self.count(Category::Unknown) > 0 => Verdict::Unchecked,
                None => self.complete_coverage().map_or(Verdict::Unchecked, Verdict::Passed),
            }
        }
    }

    pub fn exit_code(&self) -> u8 {
        match self.verdict() {
            _ if self.is_unusable => 2,
            Verdict::Passed(_) | Verdict::Unchecked | Verdict::Risky => 0,
            Verdict::Incomplete | Verdict::Denied | Verdict::Rejected => 1,
        }
    }
}
