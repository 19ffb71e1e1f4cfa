//! Summarizes the answers of `--server-dry-run`.

use cpcap_base::finding::Subject;
use cpcap_base::sanitize::escape_prose;
use cpcap_compare::plan::{DryRunOutcome, DryRunResult};
use schemars::JsonSchema;
use serde::Serialize;

use super::CheckReport;

/// The result of `--server-dry-run` for one changed object.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct DryRunJson {
    /// The object.
    object: Subject,
    /// What the API server said.
    outcome: DryRunOutcome,
    /// The rules whose errors do not count, because the API server accepts the object.
    overruled: Vec<&'static str>,
    /// Why there is no answer. Present only if the outcome is `failed`.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

impl DryRunJson {
    pub(super) fn new(result: &DryRunResult) -> Self {
        Self {
            object: Subject::clone(&result.subject),
            outcome: result.outcome,
            overruled: result.overruled.iter().map(|error| error.rule).collect(),
            error: result.failure.as_ref().map(|failure| failure.message.clone()),
        }
    }
}

impl CheckReport {
    /// Describes the first failed dry run. The command exits with 2 if there is one.
    pub fn describe_dry_run_failure(&self) -> Option<String> {
        self.dry_run.iter().flatten().find_map(|result| {
            let object = &result.object;
            let error = result.error.as_ref()?;
            let message =
                format!("--server-dry-run: {} {}: {error}", object.kind(), object.qualified());
            Some(escape_prose(&message).into_owned())
        })
    }
}

/// Returns `Server dry run: 2 accepted, 1 not sent`.
pub(super) fn describe_dry_run(results: &[DryRunJson]) -> String {
    let count = |outcome, label: &str| {
        let matching = || results.iter().filter(|result| result.outcome == outcome);
        let remark = match matching().filter(|result| !result.overruled.is_empty()).count() {
            0 => String::new(),
            count => format!(" ({count} against cpcap's prediction)"),
        };
        let count = matching().count();
        (count > 0).then(|| format!("{count} {label}{remark}"))
    };
    let counts = [
        count(DryRunOutcome::Accepted, "accepted"),
        count(DryRunOutcome::Rejected, "rejected"),
        count(DryRunOutcome::Inconclusive, "inconclusive"),
        count(DryRunOutcome::NotSent, "not sent"),
        count(DryRunOutcome::Failed, "failed"),
    ];
    let counts: Vec<String> = counts.into_iter().flatten().collect();
    if counts.is_empty() {
        "Server dry run: no profile or Shoot to send".to_owned()
    } else {
        format!("Server dry run: {}", counts.join(", "))
    }
}
