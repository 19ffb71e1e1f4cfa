//! The first line of a check that passes. Its first words say how closely to read the report.

use std::collections::HashSet;

use super::clause::{Clauses, Topic};
use super::profile_edits::{describe_moves, describe_profiles};
use super::shoot_edits::{describe_neighbors, describe_reviews, describe_shoots};
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::coverage::CoverageGap;
use crate::compare::verdict::{Category, EventKind, RecordedGap, ShootEdit, Summary};
use crate::output::views::diff::{
    ReportEntry, describe_effects, describe_gaps, describe_maintenance, describe_restarts,
    describe_side_effect,
};

pub(super) struct PassingLine<'a> {
    pub summary: &'a Summary,
    pub entries: &'a [ReportEntry],
    pub names_profile_edits: bool,
    /// What a green check says if there is nothing else.
    pub all_clear: Option<&'static str>,
}

/// Whether a gap is left to the footer: the settings accept it, and the first line has a Shoot to
/// name instead.
pub(super) fn belongs_in_footer(summary: &Summary, gap: &RecordedGap) -> bool {
    gap.is_allowed && (summary.shoots.has_manifests() || !summary.shoots.neighbors.is_empty())
}

impl PassingLine<'_> {
    /// Continues `lead`, such as `Passed`. `clauses` are those about hazards, risks and mistakes.
    pub(super) fn describe(&self, lead: &str, mut clauses: Clauses) -> String {
        let summary = self.summary;
        let shoots = &summary.shoots;
        clauses.add(Topic::Review, describe_neighbors(&shoots.neighbors));
        clauses.add(Topic::Review, describe_reviews(&shoots.for_review, &shoots.draining));
        clauses.add(Topic::Move, describe_moves(summary));
        self.add_consequences(&mut clauses);
        if clauses.has_only(Topic::Drift) {
            clauses.add(Topic::Routine, self.describe_routine_edits());
        }
        let is_listed = self.select_gaps();
        let is_partial = summary
            .gaps()
            .iter()
            .any(|gap| is_listed(gap) && gap.kind != CoverageGap::ChangedPolicy);
        let label = if clauses.has(Topic::Hazard) {
            Some("with a hazard")
        } else if !shoots.neighbors.is_empty() || !shoots.for_review.is_empty() {
            Some("review by hand")
        } else if is_partial
            && (shoots.has_manifests() && !clauses.is_empty() || clauses.has(Topic::Routine))
        {
            Some("partly checked")
        } else {
            None
        };
        clauses.add(Topic::Gap, describe_gaps(summary, is_listed));
        let is_caveat = clauses.has(Topic::Gap) && clauses.has_only(Topic::Gap);
        let separator = if is_caveat { ", but" } else { ":" };
        let lacks_profile = |gap: &RecordedGap| {
            gap.kind == CoverageGap::MissingProfile && belongs_in_footer(summary, gap)
        };
        if summary.gaps().iter().any(lacks_profile) {
            let text = "not looked up in the profile, which the input lacks";
            clauses.add(Topic::Gap, [text.to_owned()]);
        }
        if clauses.is_empty() {
            let all_clear = self.all_clear.map(str::to_owned);
            clauses.add(Topic::AllClear, describe_restarts(&summary.timeline).or(all_clear));
        }
        let reason = if clauses.is_empty() {
            String::new()
        } else {
            format!("{separator} {}", clauses.join())
        };
        match (label, self.count_findings()) {
            (Some(label), Some(counts)) => format!("{lead}, {label}{reason} ({counts})"),
            (Some(label), None) => format!("{lead}, {label}{reason}"),
            (None, Some(counts)) => format!("{lead} with {counts}{reason}"),
            (None, None) => format!("{lead}{reason}"),
        }
    }

    fn add_consequences(&self, clauses: &mut Clauses) {
        let summary = self.summary;
        let mut effects = describe_effects(summary, &summary.shoots.other_nodes);
        let topic = if effects.is_empty() { Topic::Drift } else { Topic::Effect };
        effects.extend(summary.side_effect.map(describe_side_effect));
        if !effects.is_empty() {
            clauses.add(topic, [format!("the change {}", join_with_and(&effects))]);
        }
        clauses.add(Topic::Draining, describe_shoots(&summary.shoots.draining));
        clauses.add(Topic::Maintenance, describe_maintenance(&summary.timeline));
    }

    fn describe_routine_edits(&self) -> Vec<String> {
        let summary = self.summary;
        // The line must not announce an edit that the deployer skips.
        if summary
            .gaps()
            .iter()
            .any(|gap| matches!(gap.kind, CoverageGap::NotApplied | CoverageGap::HelmHook))
        {
            return Vec::new();
        }
        let shoots = &summary.shoots.routine;
        let mut clauses = describe_shoots(shoots);
        let events = summary.timeline.events();
        let restarted: Vec<_> = events
            .iter()
            .filter(|event| *event.kind == EventKind::RestartKubelet)
            .flat_map(|event| event.scope.shoots.keys())
            .collect();
        let restarts_all = restarted.len() == shoots.len()
            && shoots.iter().all(|shoot| restarted.binary_search(&&shoot.id).is_ok());
        let profiles = if self.names_profile_edits {
            describe_profiles(&summary.profiles)
        } else {
            Vec::new()
        };
        match clauses.as_mut_slice() {
            [] if profiles.is_empty() => {}
            [clause] if restarts_all => *clause += ", which restarts kubelet",
            _ => clauses.extend(describe_restarts(&summary.timeline)),
        }
        [profiles, clauses].concat()
    }

    /// Selects the gaps that neither another clause nor the footer states.
    fn select_gaps(&self) -> impl Fn(&RecordedGap) -> bool {
        let summary = self.summary;
        let mut reviewed: HashSet<_> =
            summary.shoots.neighbors.iter().map(|neighbor| &neighbor.gap).collect();
        for edit in summary.shoots.for_review.iter().flat_map(|shoot| &shoot.edits) {
            if let ShootEdit::Field { path, .. } = edit {
                reviewed.insert(path);
            }
        }
        move |gap| match gap.kind {
            CoverageGap::NoShoots if summary.may_harm_others => false,
            // The clause about the missing Shoots says it already.
            CoverageGap::PartialFleet
                if !summary.may_harm_others
                    && summary.gaps().iter().any(|other| {
                        other.kind == CoverageGap::NoShoots && other.subject == gap.subject
                    }) =>
            {
                false
            }
            CoverageGap::UnanalyzedField => !reviewed.contains(&gap.subject),
            _ => !belongs_in_footer(summary, gap),
        }
    }

    fn count_findings(&self) -> Option<String> {
        let sections = [(Category::Accepted, "accepted risk"), (Category::Warning, "new warning")];
        let counts: Vec<_> = sections
            .into_iter()
            .filter_map(|(section, noun)| {
                let count = self.entries.iter().filter(|entry| entry.section == section).count();
                (count > 0).then(|| pluralize(count, noun))
            })
            .collect();
        (!counts.is_empty()).then(|| join_with_and(&counts))
    }
}
