//! The first line of `check` and `diff`, which names the most important consequence of a change.

mod clause;
mod failure_line;
mod finding_clauses;
mod gap_clauses;
mod outcome;
mod passing_line;
mod profile_edits;
mod routine_clauses;
mod shoot_edits;
mod wording;

use super::ReportStatus;
use crate::compare::verdict::{Assessment, Category, Verdict};
use failure_line::describe_failure;
use passing_line::{describe_gap, describe_pass};

pub(crate) use outcome::CheckOutcome;

impl CheckOutcome<'_> {
    /// Continues one of the two beginnings with the reason.
    pub(crate) fn describe(self, passed: &str, failed: &str) -> String {
        match self.status() {
            ReportStatus::Failed => format!("{failed}{}", describe_failure(self)),
            _ => format!("{passed}{}", describe_pass(self)),
        }
    }

    /// Returns the first line of `diff`, which begins with the answer of the API server.
    pub(super) fn describe_diff(self, assessment: &Assessment<'_>) -> String {
        let summary = self.summary;
        let is_unknown = summary.count(Category::Unknown) > 0;
        let label = match summary.verdict() {
            Verdict::Rejected => return format!("Rejected{}", describe_failure(self)),
            Verdict::Denied => {
                let denied = assessment.denied.join(",");
                return format!("Denied: the change matches --deny-impact {denied}");
            }
            Verdict::Passed(_) if assessment.comparison.diff.objects.is_empty() => {
                return "No changes".to_owned();
            }
            Verdict::Risky => "Risky",
            Verdict::Passed(_) | Verdict::Unchecked if !is_unknown => "Accepted",
            Verdict::Passed(_) | Verdict::Unchecked | Verdict::Incomplete => {
                return format!("Unknown{}", describe_gap(self));
            }
        };
        let order = if summary.needs_order { " if applied in the order below" } else { "" };
        format!("{label}{order}{}", describe_pass(self))
    }
}
