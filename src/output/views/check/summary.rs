//! The verdict and the totals of `cpcap check`.

use super::CheckReport;
use crate::analysis::messages::{group_by_key, join_with_and, pluralize};
use crate::base::coverage::CoverageGap;
use crate::ops::assessment::{Category, Summary, Verdict};
use crate::output::views::diff::{ChangeReport, ReportStatus, describe_effects, describe_gaps};

impl CheckReport {
    /// Returns the report for the human, Markdown and HTML formats.
    pub(crate) fn change_report(&self) -> ChangeReport {
        let summary = &self.summary;
        let (status, headline) = match summary.verdict() {
            Verdict::Incomplete | Verdict::Denied | Verdict::Rejected => {
                (ReportStatus::Failed, describe_failure("Failed", summary))
            }
            Verdict::Risky | Verdict::Unknown => {
                (ReportStatus::Risky, describe_pass("Passed", summary))
            }
            Verdict::Passed(_) => (ReportStatus::Passed, describe_pass("Passed", summary)),
        };
        ChangeReport {
            command: "cpcap check",
            status,
            headline,
            entries: self.entries.clone(),
            coverage: self.coverage.clone(),
            summary: self.totals(),
            hint: self.hint().unwrap_or_default(),
            title: format!("Changes since {}", self.base),
            matrices: self.matrices.clone(),
        }
    }

    /// Shows how to accept the failing risks, unless there are errors to fix first.
    fn hint(&self) -> Option<String> {
        let failing = self.findings.iter().filter(|finding| finding.fails);
        let risks = group_by_key(
            failing.filter_map(|finding| Some((finding.risk?.code(), &finding.shoots))),
        );
        let (first, _) = risks.first()?;
        let entries = risks.iter().map(|(risk, lists)| {
            let mut shoots = lists.iter().flat_map(|shoots| shoots.iter());
            let shoot = match shoots.next() {
                Some(shoot) if shoots.all(|other| other == shoot) => shoot.as_str(),
                _ => "NAMESPACE/NAME",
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
        let names: Vec<String> = self
            .landscapes
            .iter()
            .filter_map(|landscape| landscape.name.clone())
            .collect();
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

/// Continues `lead` with what fails the check.
pub(crate) fn describe_failure(lead: &str, summary: &Summary) -> String {
    let count = |category| summary.failing(category);
    let shoots = format!(" to {}", pluralize(summary.shoots_at_risk, "running Shoot"));
    let failures = describe_counts(&[
        (count(Category::Error), "error", ""),
        (count(Category::Risk), "risk", &shoots),
        (
            count(Category::Unknown),
            "item",
            " that could not be checked",
        ),
    ]);
    format!("{lead}: {}", failures.unwrap_or_default())
}

/// Continues `lead` with the caveats of a check that passes.
pub(crate) fn describe_pass(lead: &str, summary: &Summary) -> String {
    let caveats = describe_counts(&[
        (summary.count(Category::Accepted), "accepted risk", ""),
        (summary.count(Category::Policy), "policy change", ""),
    ]);
    let effects = describe_effects(summary);
    let mut gaps = describe_gaps(summary, |gap| gap.kind != CoverageGap::ChangedPolicy);
    if summary.count(Category::Blocker) > 0 {
        gaps.insert(0, "an existing error blocks its deployment".to_owned());
    }
    let mut headline = match caveats {
        Some(caveats) => format!("{lead} with {caveats}"),
        None if !effects.is_empty() => lead.to_owned(),
        None if !gaps.is_empty() => format!("{lead}: no new errors"),
        None if summary.changed_objects == 0 => format!("{lead}: no Gardener object changed"),
        None if summary.lacks_shoots => {
            format!("{lead}: no new errors; there were no Shoots to check")
        }
        None => format!("{lead}: no new errors, and no Shoot in the input is at risk"),
    };
    if !effects.is_empty() {
        headline += &format!(", but the change {}", join_with_and(&effects));
    }
    if !gaps.is_empty() {
        headline += &format!("; {}", join_with_and(&gaps));
    }
    headline
}

/// Joins the nonzero counts. Each has a noun and the text that follows it.
fn describe_counts(counts: &[(usize, &str, &str)]) -> Option<String> {
    let parts: Vec<String> = (counts.iter().filter(|(count, ..)| *count > 0))
        .map(|(count, noun, suffix)| pluralize(*count, noun) + *suffix)
        .collect();
    (!parts.is_empty()).then(|| join_with_and(&parts))
}
