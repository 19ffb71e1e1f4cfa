//! The first line of a check that passes. Its first words say how closely to read the report.

use std::collections::HashSet;

use super::shoot_edits::{describe_neighbors, describe_shoots};
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::coverage::CoverageGap;
use crate::compare::verdict::{Category, EventKind, RecordedGap, ShootEdit, Summary};
use crate::output::views::diff::{
    ReportEntry, describe_effects, describe_gaps, describe_maintenance, describe_restarts,
};

pub(super) struct PassingLine<'a> {
    pub summary: &'a Summary,
    pub entries: &'a [ReportEntry],
    /// The clauses about harm to a Shoot.
    pub hazards: Vec<String>,
    /// The clauses about blockers, accepted risks and likely mistakes.
    pub warnings: Vec<String>,
    /// What a green check says if there is nothing else.
    pub all_clear: Option<&'static str>,
}

/// Whether a gap is left to the footer: the settings accept it, and the first line has a Shoot to
/// name instead.
pub(super) fn belongs_in_footer(summary: &Summary, gap: &RecordedGap) -> bool {
    gap.is_allowed && (summary.shoots.has_manifests() || !summary.shoots.neighbors.is_empty())
}

impl PassingLine<'_> {
    /// Continues `lead`, such as `Passed`.
    pub(super) fn describe(&self, lead: &str) -> String {
        let summary = self.summary;
        let mut reviews = describe_neighbors(&summary.shoots.neighbors);
        reviews.extend(describe_shoots(&summary.shoots.for_review));
        let mut clauses = [self.hazards.as_slice(), &self.warnings, &reviews].concat();
        let consequences = self.describe_consequences();
        // An edit that also drains nodes is named once.
        clauses.retain(|clause| {
            let continued = format!("{clause}, ");
            !consequences.iter().any(|other| other.starts_with(&continued))
        });
        clauses.extend(consequences);
        // A clause about drift does not say which Shoot is edited.
        if clauses.len() == usize::from(summary.side_effect.is_some()) {
            clauses.splice(..0, self.describe_routine_edits());
        }
        let is_listed = self.select_gaps();
        let is_partial = summary
            .gaps()
            .iter()
            .any(|gap| is_listed(gap) && gap.kind != CoverageGap::ChangedPolicy);
        let label = if !self.hazards.is_empty() {
            Some("with a hazard")
        } else if !reviews.is_empty() {
            Some("review by hand")
        } else if is_partial && summary.shoots.has_manifests() && !clauses.is_empty() {
            Some("partly checked")
        } else {
            None
        };
        let gaps = describe_gaps(summary, is_listed);
        let separator = if clauses.is_empty() && !gaps.is_empty() { ", but" } else { ":" };
        clauses.extend(gaps);
        let lacks_profile = |gap: &RecordedGap| {
            gap.kind == CoverageGap::MissingProfile && belongs_in_footer(summary, gap)
        };
        if summary.gaps().iter().any(lacks_profile) {
            clauses.push("not looked up in the profile, which the input lacks".to_owned());
        }
        if clauses.is_empty() {
            let all_clear = self.all_clear.map(str::to_owned);
            clauses.extend(describe_restarts(&summary.timeline).or(all_clear));
        }
        let reason = if clauses.is_empty() {
            String::new()
        } else {
            format!("{separator} {}", clauses.join("; "))
        };
        match (label, self.count_findings()) {
            (Some(label), Some(counts)) => format!("{lead}, {label}{reason} ({counts})"),
            (Some(label), None) => format!("{lead}, {label}{reason}"),
            (None, Some(counts)) => format!("{lead} with {counts}{reason}"),
            (None, None) => format!("{lead}{reason}"),
        }
    }

    fn describe_consequences(&self) -> Vec<String> {
        let summary = self.summary;
        let mut clauses = Vec::new();
        let effects = describe_effects(summary, &summary.shoots.other_nodes);
        if !effects.is_empty() {
            clauses.push(format!("the change {}", join_with_and(&effects)));
        }
        clauses.extend(describe_shoots(&summary.shoots.draining));
        clauses.extend(describe_maintenance(&summary.timeline));
        clauses
    }

    fn describe_routine_edits(&self) -> Vec<String> {
        let summary = self.summary;
        // The line must not announce an edit that the deployer skips.
        if summary.gaps().iter().any(|gap| gap.kind == CoverageGap::NotApplied) {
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
        match clauses.as_mut_slice() {
            [] => {}
            [clause] if restarts_all => *clause += ", which restarts kubelet",
            _ => clauses.extend(describe_restarts(&summary.timeline)),
        }
        clauses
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
