//! Renders what `cpcap check` will report for an edit.

use cpcap_base::finding::ErrorType;
use cpcap_base::limit::Limit;
use cpcap_base::source::Sources;
use cpcap_compare::impact::ReleaseEffect;
use cpcap_compare::verdict::{Assessment, Category, Failures, ItemContent};
use cpcap_gardener::flavor_map::losses::Loss;
use cpcap_ops::editing::find_rejections;
use cpcap_ops::migrate::exceeds_apply_limit;

use crate::Document;
use crate::views::acceptances::propose_acceptances;
use crate::views::diff::CheckOutcome;
use crate::views::diff::summarize_cause;
use crate::views::diff::{ChangeReport, ReportExtent, ReportStatus};

/// How much of the report is shown. Each level includes the previous one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReviewDetail {
    /// The timeline, errors, risks and unknowns.
    Problems,
    Warnings,
    /// The other effects of the edit.
    Changes,
}

/// Why an edit is not written, whatever its review says.
#[derive(Clone, Copy)]
pub enum WriteObstacle {
    /// The plan for this landscape is unsafe or impossible.
    Plan,
    OtherLandscape,
    /// The edit of the rendered output cannot be made in its source files.
    Sources,
    WriteError,
}

impl WriteObstacle {
    /// Returns the sentence that replaces a passing verdict.
    pub fn describe(self, subject: &str) -> String {
        let predicate = match self {
            Self::Plan => "cannot be written as it is",
            Self::OtherLandscape => "is blocked by another landscape",
            Self::Sources => "cannot be written to the source files",
            Self::WriteError => "could not be written",
        };
        format!("{subject} {predicate}")
    }
}

/// The result of `cpcap check` for an edit.
pub struct EditReview {
    pub fails: bool,
    /// Whether the edit is written only with `--force`.
    pub is_unsafe: bool,
    /// Whether the only error or risk is that an object is too large for client-side apply.
    pub needs_server_side: bool,
    /// Whether machine types are left without a later version when one expires or is removed.
    pub withdraws_versions: bool,
    /// The verdict as one sentence.
    pub headline: String,
    /// The same in the words of `check` itself, with its mark.
    pub verdict: String,
    pub status: ReportStatus,
    /// The YAML list items that accept the failing risks. Empty if there are errors to fix first.
    pub accept_entries: Vec<String>,
    /// The required fields that the edited objects lack.
    pub missing_fields: Vec<String>,
    report: ChangeReport,
}

impl EditReview {
    /// `reason` describes the edit in the proposed `accept` entries. `is_partial` says whether `check`
    /// may read manifests that the assessment lacks.
    pub fn new(
        assessment: &Assessment<'_>,
        report: ChangeReport,
        sources: &Sources,
        reason: &str,
        is_partial: bool,
        is_unsafe: bool,
    ) -> Self {
        let summary = &assessment.summary;
        let fails = summary.exit_code() != 0;
        let outcome = CheckOutcome {
            summary,
            failures: &Failures::new(assessment, sources, summarize_cause),
            entries: &report.entries,
            touches_objects: true,
            ignores_templates: false,
            has_described_edit: true,
            only_landscape: None,
        };
        let passed = if is_partial {
            "For this edit of the named files, `cpcap check` would pass"
        } else {
            "For this edit, `cpcap check` would pass"
        };
        let is_about_size = assessment.items.iter().filter(|item| item.fails && matches!(item.category, Category::Error | Category::Risk)).all(|item| {
            matches!(&item.content, ItemContent::Finding(finding) if exceeds_apply_limit(finding))
        });
        Self {
            fails,
            is_unsafe,
            withdraws_versions: summary
                .timeline
                .releases
                .0
                .keys()
                .filter_map(ReleaseEffect::loss)
                .any(Loss::is_partial_withdrawal),
            needs_server_side: summary.count(Category::Error) > 0 && is_about_size,
            headline: outcome.describe(passed, "`cpcap check` would fail"),
            verdict: format!(
                "{} {}",
                outcome.status().symbol(),
                outcome.describe("Passed", "Failed")
            ),
            status: outcome.status(),
            accept_entries: match summary.count(Category::Error) {
                0 => propose_acceptances(assessment, reason)
                    .iter()
                    .map(|entry| format!("- {entry}"))
                    .collect(),
                _ => Vec::new(),
            },
            missing_fields: find_rejections(assessment)
                .filter(|error| error.error_type == Some(ErrorType::Required))
                .map(|error| error.field.to_string())
                .collect(),
            report,
        }
    }

    /// Leaves out the errors, for an edit whose blank image references are listed separately.
    /// `completed` is the review of the edit with references.
    pub fn blame_blank_references(&mut self, completed: Self) {
        let entries = &mut self.report.entries;
        entries.retain(|entry| entry.section != Category::Error);
        self.accept_entries = completed.accept_entries;
        if self.fails {
            "`cpcap check` would fail while the image references are blank"
                .clone_into(&mut self.headline);
        }
    }

    /// Leaves out the errors that another part of the output states.
    pub(crate) fn omit_errors(&mut self, is_stated: impl Fn(&str) -> bool) {
        let entries = &mut self.report.entries;
        entries.retain(|entry| entry.section != Category::Error || !is_stated(&entry.text));
    }

    /// Whether the check fails, reports a risk, or has a timeline.
    pub fn is_notable(&self) -> bool {
        self.fails
            || self.withdraws_versions
            || !self.report.timeline.rows.is_empty()
            || self.report.entries.iter().any(|entry| is_problem(entry.section))
    }

    pub fn has_warnings(&self) -> bool {
        self.report.entries.iter().any(|entry| is_warning(entry.section))
    }

    pub fn details(&self, detail: ReviewDetail) -> Document {
        let mut report = self.report.clone();
        report.entries.retain(|entry| {
            is_problem(entry.section)
                || detail >= ReviewDetail::Warnings && is_warning(entry.section)
                || detail >= ReviewDetail::Changes
                    && matches!(entry.section, Category::Nodes | Category::Routine)
        });
        let extent = ReportExtent { max_impacts: Limit::Unlimited.to_count() };
        report.document(extent).quiet(true)
    }
}

fn is_warning(section: Category) -> bool {
    matches!(section, Category::Warning | Category::Advice | Category::Unanalyzed)
}

fn is_problem(section: Category) -> bool {
    matches!(
        section,
        Category::Error
            | Category::Risk
            | Category::Unknown
            | Category::NotApplied
            | Category::Gap
            | Category::Accepted
    )
}
