//! The JSON format of `cpcap check`.

use cpcap_base::source::Sources;
use cpcap_compare::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::CheckReport;
use super::dry_run::DryRunJson;
use super::files::ChangedFileJson;
use crate::views::diff::{CoverageJson, DiffReport, EventJson, FindingJson, ReportStatus};

const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap check --format json`.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "CheckReport")]
pub struct CheckJson<'a> {
    /// The version of this format. Fields may be added without changing it.
    schema_version: u32,
    /// The exit code: 0 if the check passed, 2 if it could not run or a dry run got no answer, otherwise 1.
    exit_code: u8,
    /// The overall result.
    verdict: CheckVerdict,
    /// Whether a reviewer has to look.
    status: CheckStatus,
    /// Why the status is `attention`, or null if it is not.
    attention: Option<Attention>,
    /// The first line of the report. Its wording may change.
    headline: String,
    /// What happens to running Shoots, ordered by time and then by the number of Shoots.
    timeline: Vec<EventJson>,
    /// What the check saw of the change.
    coverage: CoverageJson,
    /// The revision that the work tree was compared with, or the old paths of `--rendered`.
    base: &'a str,
    /// The new paths of `--rendered`. If present, the check saw neither their sources nor changes to
    /// its own settings and exports, and `coverage` does not include those.
    #[serde(skip_serializing_if = "Option::is_none")]
    rendered: Option<&'a str>,
    /// The findings of all landscapes.
    findings: Vec<FindingJson>,
    /// The landscapes that were checked.
    landscapes: &'a [LandscapeJson],
    /// The files that the change adds, modifies or deletes.
    files: Vec<ChangedFileJson>,
    /// The changed profiles and Shoots, with the API server's answers. Only with `--server-dry-run`.
    #[serde(skip_serializing_if = "Option::is_none")]
    server_dry_run: Option<&'a [DryRunJson]>,
}

/// The overall result.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum CheckVerdict {
    /// Nothing fails the check.
    Passed,
    /// There is an error, or a risk that is not accepted.
    Failed,
    /// No problem was found, but part of the change could not be checked.
    NotKnown,
}

/// Whether a reviewer has to look.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum CheckStatus {
    /// `✓`: everything that changed was seen and understood, and no running Shoot is disturbed.
    Clear,
    /// `!` or `?`: the check passed, but found something or left something unchecked.
    Attention,
    /// `✗`: the check failed.
    Failed,
}

/// Why a reviewer has to look.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "CheckAttention")]
enum Attention {
    /// `!`: the check found something, such as a rollout or a likely mistake. It may have gaps too.
    Finding,
    /// `?`: the check found nothing, but did not see or understand part of the change.
    Gap,
}

/// The result for one landscape.
#[derive(Serialize, JsonSchema)]
pub(super) struct LandscapeJson {
    /// The name of the landscape, or null if none are configured.
    pub name: Option<String>,
    /// The number of objects that were checked.
    pub objects: usize,
    /// The complete comparison, in the format of `cpcap diff`.
    #[schemars(with = "DiffReport<'static>")]
    pub diff: serde_json::Value,
}

impl CheckReport {
    pub fn json(&self, sources: &Sources) -> CheckJson<'_> {
        let report = self.change_report();
        CheckJson {
            schema_version: SCHEMA_VERSION,
            exit_code: self.describe_dry_run_failure().map_or(self.summary.exit_code(), |_| 2),
            verdict: match self.summary.verdict() {
                Verdict::Passed(_) | Verdict::Unchecked | Verdict::Risky => CheckVerdict::Passed,
                Verdict::Incomplete => CheckVerdict::NotKnown,
                Verdict::Denied | Verdict::Rejected => CheckVerdict::Failed,
            },
            status: match report.status {
                ReportStatus::Passed => CheckStatus::Clear,
                ReportStatus::Risky | ReportStatus::Unknown => CheckStatus::Attention,
                ReportStatus::Incomplete | ReportStatus::Failed => CheckStatus::Failed,
            },
            attention: match report.status {
                ReportStatus::Risky => Some(Attention::Finding),
                ReportStatus::Unknown => Some(Attention::Gap),
                ReportStatus::Passed | ReportStatus::Incomplete | ReportStatus::Failed => None,
            },
            headline: report.headline,
            timeline: EventJson::list(&self.summary.timeline),
            coverage: CoverageJson::new(&self.summary),
            base: &self.base,
            rendered: self.rendered.as_deref(),
            findings: self.findings.iter().map(|finding| finding.json(sources)).collect(),
            landscapes: &self.landscapes,
            files: self.files.iter().map(ChangedFileJson::new).collect(),
            server_dry_run: self.dry_run.as_deref(),
        }
    }
}
