//! Assembles the report of `cpcap check`, with its hint and its totals.

use std::collections::BTreeSet;

use cpcap_analysis::messages::{capitalize, join_with_and, pluralize};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::grouping::group_by_key;
use cpcap_compare::changed_files::{ChangedFile, Evidence, Reach};
use cpcap_compare::verdict::{Category, EditKey, RecordedGap, Summary, Verdict};
use cpcap_linter::rules::shoot::unknown_profile;

use super::CheckReport;
use super::dry_run::describe_dry_run;
use crate::views::diff::{
    ChangeReport, CheckOutcome, ReportEntry, ReportStatus, TimelineTable, describe_gaps,
    merge_entries,
};

const COMMAND: &str = "cpcap check";

/// The hint names up to this many Shoots.
const MAX_ACCEPTED_NAMES: usize = 3;

const MAX_FOOTER_WIDTH: usize = 100;

const SOURCES_NOT_SEEN: &str =
    "Only the rendered output was compared, not its sources, the settings or the exports";

impl CheckReport {
    /// Returns the report for the human, Markdown and HTML formats.
    pub fn change_report(&self) -> ChangeReport {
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
        let entries =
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
        let allowed_gaps = self.describe_allowed_gaps();
        let mut coverage = self.describe_coverage(status);
        coverage.extend(allowed_gaps.clone());
        coverage.extend(self.describe_unneeded_profiles(&entries));
        let summary = self.join_footer(self.totals(status), &mut coverage);
        let mut report = ChangeReport {
            command: COMMAND,
            status,
            headline,
            landscapes: self.results.clone(),
            timeline: TimelineTable::new(&self.summary.timeline, &names),
            entries: self.select_entries(entries, status, allowed_gaps.is_some()),
            coverage,
            summary,
            plan: self.describe_plan().unwrap_or_default(),
            hint: String::new(),
            acceptances: Vec::new(),
            title: match names.as_slice() {
                [] => format!("Changes since {}", self.base),
                names => format!("Changes in {} since {}", join_with_and(names), self.base),
            },
            matrices: self.matrices.clone(),
        };
        // Errors have to be fixed first.
        if self.summary.verdict() != Verdict::Rejected {
            report.hint = self.hint().unwrap_or_default();
            report.acceptances = self.acceptances.iter().map(|item| format!("- {item}")).collect();
        }
        if !self.expand {
            report.drop_repetitions();
        }
        report
    }

    /// Moves the number of Shoots from the `coverage` to the `totals`, if the line has room for it.
    fn join_footer(&self, totals: String, coverage: &mut Vec<String>) -> String {
        let [fleet] = self.fleets.as_slice() else { return totals };
        let line = format!("{}; {totals}", fleet.counts);
        if self.expand
            || line.chars().count() > MAX_FOOTER_WIDTH
            || !coverage.starts_with(&self.describe_shoots())
        {
            return totals;
        }
        coverage.remove(0);
        line
    }

    /// Returns the entries to list. Without `--expand`, the footer stands for the others.
    fn select_entries(
        &self,
        entries: Vec<ReportEntry>,
        status: ReportStatus,
        states_allowed_gaps: bool,
    ) -> Vec<ReportEntry> {
        if self.expand {
            return entries;
        }
        let omits_existing = self.omits_existing_problems(status);
        // The entry for a missing profile is the same in every pull request.
        let omits_unknown = states_allowed_gaps && self.lacks_only_profiles();
        let is_listed = |entry: &ReportEntry| match entry.section {
            Category::Existing => !omits_existing,
            Category::Unknown => !omits_unknown,
            _ => !is_unneeded_profile(entry),
        };
        entries.into_iter().filter(is_listed).collect()
    }

    /// The state of the repository is no concern of a change that touches no Gardener object.
    fn omits_existing_problems(&self, status: ReportStatus) -> bool {
        status == ReportStatus::Passed && self.summary.changed_objects == 0 && !self.expand
    }

    fn lacks_profile(&self) -> bool {
        self.summary.gaps().iter().any(|gap| gap.kind == CoverageGap::MissingProfile)
    }

    /// Whether nothing unknown fails the check, and all allowed gaps are missing profiles.
    fn lacks_only_profiles(&self) -> bool {
        let gaps = self.summary.gaps();
        self.summary.failing(Category::Unknown) == 0
            && gaps.iter().all(|gap| !gap.is_allowed || gap.kind == CoverageGap::MissingProfile)
    }

    /// Says in the footer what was considered.
    fn describe_coverage(&self, status: ReportStatus) -> Vec<String> {
        let mut lines = Vec::new();
        if status == ReportStatus::Failed || self.summary.changed_objects > 0 || self.expand {
            lines.extend(self.describe_shoots());
            lines.extend(self.catalog_coverage.as_deref().map(capitalize));
        }
        if self.rendered.is_some() {
            lines.push(SOURCES_NOT_SEEN.to_owned());
        }
        lines.extend(self.dry_run.as_deref().map(describe_dry_run));
        lines
    }

    /// States the gaps that the settings accept in the footer.
    fn describe_allowed_gaps(&self) -> Option<String> {
        let summary = &self.summary;
        let gaps = describe_gaps(summary, |gap| belongs_in_footer(summary, gap));
        if gaps.is_empty() {
            return None;
        }
        let mut line = format!("Allowed by `check.allow-missing`: {}", gaps.join("; "));
        if self.lacks_profile() {
            line += " (use --with or --live)";
        }
        Some(line)
    }

    /// States in the footer that a profile is missing, if no edit depends on it.
    fn describe_unneeded_profiles(&self, entries: &[ReportEntry]) -> Option<String> {
        if self.expand || self.lacks_profile() || !entries.iter().any(is_unneeded_profile) {
            return None;
        }
        Some("A Shoot's profile is not in the input, but no edited field depends on it".to_owned())
    }

    fn describe_plan(&self) -> Option<String> {
        let shoots = &self.summary.shoots;
        // The rest of the report is about a single one.
        let has_several = shoots.added + shoots.changed + shoots.removed.len() > 1;
        (shoots.has_manifests() && (has_several || self.expand)).then(|| {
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

    /// Shows how to accept the failing risks. The acceptances of entries follow it.
    fn hint(&self) -> Option<String> {
        let failing = self.findings.iter().filter(|finding| finding.fails);
        let risks = group_by_key(
            failing.filter_map(|finding| Some((finding.risk?.code(), &finding.shoots))),
        );
        let (first, _) = risks.first()?;
        let entries = risks.iter().filter_map(|(risk, lists)| {
            if *risk == RiskKind::StageSkipped.code() {
                return Some(format!("`{{risk: {risk}, until: DATE, reason: TEXT}}`"));
            }
            let names = lists.iter().flat_map(|shoots| shoots.iter().map(String::as_str));
            let shoot = match Vec::from_iter(names.collect::<BTreeSet<_>>()) {
                names if names.is_empty() => return None,
                names if names.len() <= MAX_ACCEPTED_NAMES => names.join(", "),
                _ => "NAMESPACE/NAME".to_owned(),
            };
            Some(format!("`{{risk: {risk}, shoots: [{shoot}], until: DATE, reason: TEXT}}`"))
        });
        let mut entries: Vec<String> = entries.collect();
        let mut hint = format!("See `cpcap explain {first}`.");
        if !self.acceptances.is_empty() {
            hint += " To see which Shoots are affected, use --live or --stored.";
            entries.extend((!entries.is_empty()).then(|| "and:".to_owned()));
        }
        hint += " To accept an intended risk, add it to the list `check.accept` in .cpcap.yaml: ";
        hint += &entries.join(", ");
        Some(hint.trim_end().to_owned())
    }

    fn totals(&self, status: ReportStatus) -> String {
        let summary = &self.summary;
        let names = self.landscape_names();
        let mut line = format!("{} checked", pluralize(summary.linted_objects, "object"));
        if !names.is_empty() {
            line += &format!(" in {}", join_with_and(&names));
        }
        line += &format!("; {} changed since {}", summary.changed_objects, self.base);
        if summary.unlisted_findings > 0 {
            line += &format!(
                "; {} shows {}",
                self.call.advise("lint"),
                pluralize(summary.unlisted_findings, "other finding")
            );
        }
        if self.omits_existing_problems(status)
            && let count @ 1.. = summary.count(Category::Existing)
        {
            line += &format!("; {} (use --expand)", pluralize(count, "existing problem"));
        }
        for gap in describe_gaps(summary, |gap| gap.kind == CoverageGap::UnknownRelease) {
            line += &format!("; {gap}");
        }
        line
    }
}

/// Whether an entry only notes that the profile of a Shoot is missing.
fn is_unneeded_profile(entry: &ReportEntry) -> bool {
    entry.section == Category::Note
        && entry.edits.first().and_then(EditKey::rule) == Some(unknown_profile::RULE.name)
}

/// Whether a gap is left to the footer: the settings accept it, and the report is about Shoots.
fn belongs_in_footer(summary: &Summary, gap: &RecordedGap) -> bool {
    gap.is_allowed && (summary.shoots.has_manifests() || !summary.shoots.neighbors.is_empty())
}
