//! Summarizes the answers of `--server-dry-run`.

use schemars::JsonSchema;
use serde::Serialize;

use crate::base::finding::Subject;
use crate::ops::diff::{DryRunOutcome, DryRunResult};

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
}

impl DryRunJson {
    pub(super) fn new(result: &DryRunResult) -> Self {
        Self {
            object: Subject::clone(&result.subject),
            outcome: result.outcome,
            overruled: result.overruled.iter().map(|error| error.rule).collect(),
        }
    }
}

/// Returns `Server dry run: 2 accepted, 1 not sent`.
pub(super) fn describe_dry_run(results: &[DryRunJson]) -> String {
    let count = |outcome, label: &str| {
        let matching = || results.iter().filter(|result| result.outcome == outcome);
        let remark = match matching().filter(|one| !one.overruled.is_empty()).count() {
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
    ];
    let counts: Vec<String> = counts.into_iter().flatten().collect();
    match counts.is_empty() {
        true => "Server dry run: no profile or Shoot to send".to_owned(),
        false => format!("Server dry run: {}", counts.join(", ")),
    }
}
