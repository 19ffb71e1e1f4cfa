//! The report of `cpcap check`, which combines the assessments of all landscapes.

mod files;
mod json;
mod summary;

use crate::base::finding::{Finding, Origin, Severity};
use crate::base::source::{Place, Source, Sources, Span};
use crate::check::lint::LintOutcome;
use crate::ops::assessment::{Assessment, Category, Summary};
use crate::ops::changed_files::ChangedFile;
use crate::output::findings::FindingFormat;
use crate::output::views::diff::{
    self, ChangeMatrix, ChangeReport, DiffReport, ReportEntry, ReportFinding,
};

pub(crate) use json::CheckJson;
pub(crate) use summary::{describe_failure, describe_pass};

/// Collects the results of all landscapes.
#[derive(Default)]
pub(crate) struct CheckReport {
    /// The name of the base revision.
    pub base: String,
    pub summary: Summary,
    /// What was done with each changed file.
    pub files: Vec<ChangedFile>,
    expand: bool,
    has_json: bool,
    findings: Vec<ReportFinding>,
    entries: Vec<ReportEntry>,
    matrices: Vec<ChangeMatrix>,
    coverage: Vec<String>,
    landscapes: Vec<json::LandscapeJson>,
}

impl CheckReport {
    /// With `has_json`, the report also keeps the complete comparison of each landscape.
    pub(crate) fn new(base: &str, expand: bool, has_json: bool) -> Self {
        Self {
            base: base.to_owned(),
            expand,
            has_json,
            ..Self::default()
        }
    }

    pub(crate) fn add_landscape(
        &mut self,
        assessment: &Assessment<'_>,
        sources: &Sources,
    ) -> serde_json::Result<()> {
        let mut report = ChangeReport::from_assessment(assessment, sources, self.expand);
        let name = assessment.policy.landscape;
        if let Some(name) = name {
            for entry in &mut report.entries {
                add_landscape_name(entry, name);
            }
            for line in &mut report.coverage {
                line.insert_str(0, &format!("[{name}] "));
            }
        }
        self.entries.extend(report.entries);
        self.coverage.extend(report.coverage);
        self.matrices.extend(report.matrices);
        self.findings
            .extend(diff::list_findings(assessment, sources));
        self.summary.merge(&assessment.summary);
        let comparison = (self.has_json)
            .then(|| serde_json::to_value(DiffReport::new(assessment, sources).without_findings()));
        self.landscapes.push(json::LandscapeJson {
            name: name.map(str::to_owned),
            objects: assessment.summary.linted_objects,
            diff: comparison.transpose()?.unwrap_or_default(),
        });
        Ok(())
    }

    /// Points out that the change modifies `file`, which configures the check itself.
    pub(crate) fn add_policy_change(
        &mut self,
        file: &str,
        description: String,
        sources: &mut Sources,
    ) {
        let category = Category::Policy;
        self.entries
            .push(ReportEntry::new(category, file, &description));
        let place = Place {
            file: sources.add(Source::new(file, "")),
            span: Span::at(0),
        };
        let finding = Finding::without_rule(
            "check/policy-changed",
            Severity::Warning,
            Origin::Change,
            place,
            description,
        );
        self.findings
            .push(ReportFinding::new(category, false, finding));
        self.summary.record_policy_change(file);
    }

    /// Returns the findings for the CI formats of `cpcap lint`.
    pub(crate) fn annotations(&self, format: FindingFormat, sources: &Sources) -> LintOutcome {
        diff::build_annotations(&self.findings, format, sources)
    }
}

fn add_landscape_name(entry: &mut ReportEntry, name: &str) {
    if !entry.is_about_file {
        entry.object = format!("[{name}] {}", entry.object).trim_end().to_owned();
    }
    for similar in &mut entry.similar {
        add_landscape_name(similar, name);
    }
}
