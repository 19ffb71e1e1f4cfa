//! Assembles the report of `cpcap check`, with its hint and its totals.

use std::collections::BTreeSet;

use super::CheckReport;
use super::dry_run::describe_dry_run;
use crate::analysis::messages::{capitalize, group_by_key, join_with_and, pluralize};
use crate::base::config::risk::RiskKind;
use crate::base::coverage::CoverageGap;
use crate::compare::changed_files::{ChangedFile, Evidence, Reach};
use crate::compare::verdict::{Category, EditKey, RecordedGap, Summary, Verdict};
use crate::linter::rules::shoot::unknown_profile;
use crate::output::views::diff::{
    ChangeReport, CheckOutcome, ReportStatus, TimelineTable, describe_gaps, merge_entries,
};

const COMMAND: &str = "cpcap check";

/// The hint names up to this many Shoots.
const MAX_ACCEPTED_NAMES: usize = 3;

const SOURCES_NOT_SEEN: &str =
    "Only the rendered output was compared, not its sources, the settings or the exports";

impl CheckReport {
    /// Returns the report for the human, Markdown and HTML formats.
    pub(crate) fn change_report(&self) -> ChangeReport {
        if let Some(headline) = self.abort_line.clone() {
            return ChangeReport {
                command: COMMAND,
                status: ReportStatus::Failed,
                headline,
                title: "The change was not checked".to_owned(),
                entries: self.entries.clone(),
                ..ChangeReport::default()
            };
        }
        let names = self.landscape_names();
        let mut entries =
            merge_entries(self.entries.clone(), &self.summary.timeline, &names, self.expand);
        let outcome = CheckOutcome {
            summary: &self.summary,
            failures: &self.failures,
            entries: &entries,
            has_described_edit: false,
            ignores_templates: self
                .files
                .iter()
                .any(|file| matches!(file.reach, Reach::Unrelated(Evidence::TemplatesAllowed))),
            touches_objects: self.files.iter().any(ChangedFile::feeds_objects),
            only_landscape: self.files.iter().find_map(|file| match &file.reach {
                Reach::Unrelated(Evidence::OutOfScope(name)) => name.as_deref(),
                _ => None,
            }),
        };
        let status = outcome.status();
        let headline = outcome.describe("Passed", "Failed");
        let mut report = ChangeReport {
            command: COMMAND,
            status,
            headline,
            landscapes: self.results.clone(),
            timeline: TimelineTable::new(&self.summary.timeline, &names),
            coverage: self.describe_shoots(),
            summary: self.totals(),
            plan: self.describe_plan().unwrap_or_default(),
            hint: self.hint().unwrap_or_default(),
            title: match names.as_slice() {
                [] => format!("Changes since {}", self.base),
                names => format!("Changes in {} since {}", join_with_and(names), self.base),
            },
            matrices: self.matrices.clone(),
            ..ChangeReport::default()
        };
        // The state of the repository is no concern of a change that touches no Gardener object.
        if status == ReportStatus::Passed && self.summary.changed_objects == 0 && !self.expand {
            entries.retain(|entry| entry.section != Category::Existing);
            if let count @ 1.. = self.summary.count(Category::Existing) {
                let errors = pluralize(count, "existing problem");
                report.summary += &format!("; {errors} (use --expand)");
            }
        }
        report.coverage.extend(self.catalog_coverage.as_deref().map(capitalize));
        if status != ReportStatus::Failed && self.summary.changed_objects == 0 && !self.expand {
            report.coverage.clear();
        }
        if self.rendered.is_some() {
            report.coverage.push(SOURCES_NOT_SEEN.to_owned());
        }
        let dry_run = self.dry_run.as_deref();
        report.coverage.extend(dry_run.map(describe_dry_run));
        report.entries = entries;
        self.move_allowed_gaps(&mut report);
        self.move_unneeded_profiles(&mut report);
        report
    }

    /// States the gaps that the settings accept in the footer.
    fn move_allowed_gaps(&self, report: &mut ChangeReport) {
        let summary = &self.summary;
        let gaps = describe_gaps(summary, |gap| belongs_in_footer(summary, gap));
        if gaps.is_empty() {
            return;
        }
        let mut line = format!("Allowed by `check.allow-missing`: {}", gaps.join("; "));
        if summary.gaps().iter().any(|gap| gap.kind == CoverageGap::MissingProfile) {
            line += " (use --with or --live)";
        }
        report.coverage.push(line);
        // The entry for a missing profile is the same in every pull request.
        let lacks_only_profiles = summary.failing(Category::Unknown) == 0
            && summary
                .gaps()
                .iter()
                .all(|gap| !gap.is_allowed || gap.kind == CoverageGap::MissingProfile);
        if lacks_only_profiles && !self.expand {
            report.entries.retain(|entry| entry.section != Category::Unknown);
        }
    }

    /// States in the footer that a profile is missing, if no edit depends on it.
    fn move_unneeded_profiles(&self, report: &mut ChangeReport) {
        let has_gap = self.summary.gaps().iter().any(|gap| gap.kind == CoverageGap::MissingProfile);
        if self.expand {
            return;
        }
        let notes = report.entries.extract_if(.., |entry| {
            entry.section == Category::Note
                && entry.edits.first().and_then(EditKey::rule) == Some(unknown_profile::RULE.name)
        });
        if notes.count() > 0 && !has_gap {
            let note = "A Shoot's profile is not in the input, but no edited field depends on it";
            report.coverage.push(note.to_owned());
        }
    }

    fn describe_plan(&self) -> Option<String> {
        let shoots = &self.summary.shoots;
        shoots.has_manifests().then(|| {
            format!(
                "Plan: {} to add, {} to change, {} to remove",
                pluralize(shoots.added, "Shoot"),
                shoots.changed,
                shoots.removed.len()
            )
        })
    }

    fn landscape_names(&self) -> Vec<String> {
        self.landscapes.iter().filter_map(|landscape| landscape.name.clone()).collect()
    }

    /// Says how many Shoots were considered. Landscapes whose fleets were read share a line.
    fn describe_shoots(&self) -> Vec<String> {
        let fleets = &self.fleets;
        let is_complete = |fleet: &super::LandscapeFleet| {
            let exports = &fleet.counts.exports;
            !exports.is_empty()
                && exports.iter().all(|export| export.shoots > 0 && export.namespaces.is_none())
        };
        let lacks_export = |fleet: &super::LandscapeFleet| fleet.counts.exports.is_empty();
        let source = match fleets.as_slice() {
            [fleet] => return vec![format!("Considered {}", fleet.counts)],
            _ if self.expand || fleets.is_empty() => None,
            _ if fleets.iter().all(is_complete) => Some(", including exported ones"),
            _ if fleets.iter().all(lacks_export) => Some(" in manifests, without an export"),
            _ => None,
        };
        let Some(source) = source else {
            return fleets
                .iter()
                .map(|fleet| format!("[{}] Considered {}", fleet.landscape, fleet.counts))
                .collect();
        };
        let total = pluralize(fleets.iter().map(|fleet| fleet.counts.shoots).sum(), "Shoot");
        let counts =
            fleets.iter().map(|fleet| format!("{} in {}", fleet.counts.shoots, fleet.landscape));
        let counts: Vec<String> = counts.collect();
        let versions = fleets.iter().filter_map(|fleet| {
            let version = fleet.counts.describe_version()?;
            Some(format!("[{}] {version}", fleet.landscape))
        });
        let total = format!("Considered {total}{source}: {}", counts.join(", "));
        [total].into_iter().chain(versions).collect()
    }

    /// Shows how to accept the failing risks, unless there are errors to fix first.
    fn hint(&self) -> Option<String> {
        let failing = self.findings.iter().filter(|finding| finding.fails);
        let risks = group_by_key(
            failing.filter_map(|finding| Some((finding.risk?.code(), &finding.shoots))),
        );
        let (first, _) = risks.first()?;
        let entries = risks.iter().map(|(risk, lists)| {
            if *risk == RiskKind::StageSkipped.code() {
                return format!("`{{risk: {risk}, until: DATE, reason: TEXT}}`");
            }
            let names = lists.iter().flat_map(|shoots| shoots.iter().map(String::as_str));
            let shoot = match Vec::from_iter(names.collect::<BTreeSet<_>>()) {
                names if (1..=MAX_ACCEPTED_NAMES).contains(&names.len()) => names.join(", "),
                _ => "NAMESPACE/NAME".to_owned(),
            };
            format!("`{{risk: {risk}, shoots: [{shoot}], until: DATE, reason: TEXT}}`")
        });
        let entries: Vec<String> = entries.collect();
        (self.summary.verdict() != Verdict::Rejected).then(|| {
            format!(
                "See `cpcap explain {first}`. To accept an intended risk, add it to the list \
                 `check.accept` in .cpcap.yaml: {}",
                entries.join(", ")
            )
        })
    }

    fn totals(&self) -> String {
        let summary = &self.summary;
        let names = self.landscape_names();
        let mut line = format!("{} checked", pluralize(summary.linted_objects, "object"));
        if !names.is_empty() {
            line += &format!(" in {}", join_with_and(&names));
        }
        line += &format!("; {} changed since {}", summary.changed_objects, self.base);
        if summary.unlisted_findings > 0 {
            line += &format!(
                "; `cpcap lint` shows {}",
                pluralize(summary.unlisted_findings, "other finding")
            );
        }
        line
    }
}

/// Whether a gap is left to the footer: the settings accept it, and the report is about Shoots.
fn belongs_in_footer(summary: &Summary, gap: &RecordedGap) -> bool {
    gap.is_allowed && (summary.shoots.has_manifests() || !summary.shoots.neighbors.is_empty())
}
