//! The first line of `cpcap check`, which names the most important consequence of a change.

use super::CheckOutcome;
use super::failure_line::describe_failure;
use super::passing_line::describe_pass;
use crate::output::views::diff::ReportStatus;

impl CheckOutcome<'_> {
    /// Continues one of the two beginnings with the reason.
    pub(crate) fn describe(self, passed: &str, failed: &str) -> String {
        match self.status() {
            ReportStatus::Failed => format!("{failed}{}", describe_failure(self)),
            _ => format!("{passed}{}", describe_pass(self)),
        }
    }
}
