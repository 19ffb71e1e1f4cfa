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
use clause::Lead;
use cpcap_compare::verdict::{Assessment, Category, Verdict};
use failure_line::describe_failure;
use passing_line::{describe_gap, describe_pass};

pub(crate) use outcome::CheckOutcome;

impl CheckOutcome<'_> {
    /// Continues one of the two beginnings with the reason.
    pub(crate) fn describe(self, passed: &str, failed: &str) -> String {
        match self.status() {
            ReportStatus::Failed => format!("{failed}{}", describe_failure(self)),
            _ => format!("{passed}{}", describe_pass(self, Lead::Passed)),
        }
    }

    fn describe_denied_edit(self) -> String {
        match self.entries.iter().find(|entry| entry.section == Category::Denied) {
            Some(entry) if entry.object.is_empty() => entry.text.clone(),
            Some(entry) => format!("in {}, {}", entry.object, entry.text),
            None => "the policy does not permit the change".to_owned(),
        }
    }

    /// Returns the mark and the first line of `diff`. They begin with the answer of the API server, so
    /// a gap that leaves it unknown precedes the findings.
    pub(super) fn describe_diff(self, assessment: &Assessment<'_>) -> (ReportStatus, String) {
        let summary = self.summary;
        let order = if summary.needs_order { " if applied in the order below" } else { "" };
        let line = match summary.verdict() {
            Verdict::Rejected => format!("Rejected{}", describe_failure(self)),
            Verdict::Denied => {
                let reason = match self.failures.most_important() {
                    Some(_) => describe_failure(self),
                    None => format!(": {}", self.describe_denied_edit()),
                };
                format!("Denied{reason} (--deny-impact {})", assessment.denied.join(","))
            }
            Verdict::Incomplete => format!("Unknown{}", describe_gap(self)),
            _ if summary.count(Category::Unknown) > 0 => {
                return (ReportStatus::Unknown, format!("Unknown{}", describe_gap(self)));
            }
            Verdict::Passed(_) if assessment.comparison.objects.is_empty() => {
                "No changes".to_owned()
            }
            Verdict::Risky => format!("Risky{order}{}", describe_pass(self, Lead::Risky)),
            Verdict::Passed(_) | Verdict::Unchecked => {
                format!("Accepted{order}{}", describe_pass(self, Lead::Passed))
            }
        };
        (summary.verdict().into(), line)
    }
}
