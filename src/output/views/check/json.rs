//! The JSON format of `cpcap check`.

use schemars::JsonSchema;
use serde::Serialize;

use super::{CheckFinding, CheckReport, FindingCategory};
use crate::base::finding::Subject;
use crate::base::source::Sources;
use crate::output::views::diff::DiffReport;

const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap check --format json`.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "CheckReport")]
pub(crate) struct CheckJson<'a> {
    /// The version of this format. Fields may be added without changing it.
    schema_version: u32,
    /// The exit code: 0 if the check passed, otherwise 1.
    exit_code: u8,
    /// The overall result.
    verdict: CheckVerdict,
    /// The revision that the work tree was compared with.
    base: &'a str,
    /// The findings of all landscapes.
    findings: Vec<CheckFindingJson<'a>>,
    /// The landscapes that were checked.
    landscapes: &'a [LandscapeJson],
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

/// An error, a risk or another result of the check.
#[derive(Serialize, JsonSchema)]
struct CheckFindingJson<'a> {
    /// What the finding means for the check.
    category: FindingCategory,
    /// Whether it fails the check.
    fails: bool,
    /// The landscape in which it was found.
    landscape: Option<&'a str>,
    /// The name of a rule, or a code that starts with `check/` or `input/`.
    rule: &'a str,
    /// For a risk, the name that the policy uses.
    risk: Option<&'a str>,
    /// The object that it is about.
    object: &'a Subject,
    /// A file, or the name of a rendered object.
    file: &'a str,
    /// The line, starting at 1.
    line: u32,
    /// The column, starting at 1.
    column: u32,
    /// The description, preceded by the field path if there is one.
    message: String,
    /// How to resolve it.
    help: Option<&'a str>,
}

impl CheckReport {
    pub fn json<'a>(&'a self, sources: &'a Sources) -> CheckJson<'a> {
        let convert = |entry: &'a CheckFinding| {
            let finding = &entry.finding;
            let source = sources.get(finding.place.file);
            let position = source.position(finding.place.span.start);
            CheckFindingJson {
                category: entry.category,
                fails: entry.fails,
                landscape: entry.landscape.as_deref(),
                rule: finding.rule,
                risk: entry.risk,
                object: &finding.subject,
                file: source.name(),
                line: position.line,
                column: position.column,
                message: format!("{}{}", finding.lead(), finding.says()),
                help: finding.help.as_deref(),
            }
        };
        CheckJson {
            schema_version: SCHEMA_VERSION,
            exit_code: u8::from(!self.passed()),
            verdict: match self.count(FindingCategory::Error) + self.count(FindingCategory::Risk) {
                0 if self.passed() => CheckVerdict::Passed,
                0 => CheckVerdict::NotKnown,
                _ => CheckVerdict::Failed,
            },
            base: &self.base,
            findings: self.findings.iter().map(convert).collect(),
            landscapes: &self.landscapes,
        }
    }
}
