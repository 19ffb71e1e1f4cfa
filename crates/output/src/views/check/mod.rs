//! The report of `cpcap check`, which combines the assessments of all landscapes.

mod dry_run;
mod files;
mod json;
mod run_notes;
mod summary;

use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_analysis::messages::pluralize;
use cpcap_base::advice::Call;
use cpcap_base::source::Sources;
use cpcap_compare::changed_files::ChangedFile;
use cpcap_compare::plan::DryRunResult;
use cpcap_compare::verdict::{Assessment, Failures, Summary};
use cpcap_linter::lint::LintOutcome;

use crate::findings::FindingFormat;
use crate::views::acceptances::{UNKNOWN_REASON, propose_entry_acceptances};
use crate::views::diff::{
    self, ChangeMatrix, CheckOutcome, DiffReport, LandscapeResult, ReportEntry, ReportFinding,
};

pub use json::CheckJson;

/// Collects the results of all landscapes.
#[derive(Default)]
pub struct CheckReport {
    /// The name of the base revision.
    pub base: String,
    /// The name of the new revision, if the user rendered it and its sources were not read.
    pub rendered: Option<String>,
    /// What the machine catalogs verify.
    pub catalog_coverage: Option<String>,
    pub summary: Summary,
    pub call: Call,
    /// What was done with each changed file.
    files: Vec<ChangedFile>,
    /// `None` without `--server-dry-run`.
    dry_run: Option<Vec<dry_run::DryRunJson>>,
    /// The first line, if the check could not run.
    abort_line: Option<String>,
    expand: bool,
    has_json: bool,
    findings: Vec<ReportFinding>,
    /// The edits to review by hand, for annotations.
    reviews: Vec<ReportFinding>,
    entries: Vec<ReportEntry>,
    matrices: Vec<ChangeMatrix>,
    failures: Failures,
    /// The items of `check.accept` for the failing risks whose Shoots are not in the input.
    acceptances: Vec<String>,
    fleets: Vec<LandscapeFleet>,
    results: Vec<LandscapeResult>,
    landscapes: Vec<json::LandscapeJson>,
}

/// The Shoots that were considered in one landscape.
struct LandscapeFleet {
    /// Empty if no landscapes are configured.
    landscape: String,
    counts: ShootCounts,
}

impl CheckReport {
    /// With `has_json`, the report also keeps the complete comparison of each landscape.
    pub fn new(base: &str, expand: bool, has_json: bool) -> Self {
        Self { base: base.to_owned(), expand, has_json, ..Self::default() }
    }

    pub fn add_landscape(
        &mut self,
        assessment: &Assessment<'_>,
        sources: &Sources,
    ) -> serde_json::Result<()> {
        let summary = &assessment.summary;
        let name = assessment.policy.landscape;
        let entries = diff::list_entries(assessment, sources, self.expand);
        let failures = Failures::new(assessment, sources, diff::summarize_cause);
        let counts = assessment.comparison.coverage.clone();
        if let Some(name) = name {
            let outcome = CheckOutcome {
                summary,
                failures: &failures,
                touches_objects: false,
                ignores_templates: false,
                has_described_edit: false,
                only_landscape: None,
                entries: &diff::merge_entries(entries.clone(), &summary.timeline, &[], self.expand),
            };
            let changed = pluralize(summary.changed_objects, "object");
            self.results.push(LandscapeResult {
                name: name.to_owned(),
                status: outcome.status(),
                headline: outcome.describe("Passed", "Failed"),
                totals: format!("{changed} changed. Considered {counts}"),
            });
        }
        self.fleets.push(LandscapeFleet { landscape: name.unwrap_or_default().to_owned(), counts });
        self.entries.extend(entries);
        self.failures.merge(failures);
        let items = assessment.list_shown(false);
        self.acceptances.extend(propose_entry_acceptances(
            assessment.policy,
            items,
            UNKNOWN_REASON,
        ));
        self.matrices.extend(diff::list_matrices(assessment, sources));
        self.findings.extend(diff::list_findings(assessment, sources));
        self.reviews.extend(diff::list_review_findings(assessment));
        self.summary.merge(&assessment.summary, name);
        let comparison = self
            .has_json
            .then(|| serde_json::to_value(DiffReport::new(assessment, sources).without_findings()));
        self.landscapes.push(json::LandscapeJson {
            name: name.map(str::to_owned),
            objects: assessment.summary.linted_objects,
            diff: comparison.transpose()?.unwrap_or_default(),
        });
        Ok(())
    }

    /// Completes the coverage of the landscapes with the answer for each changed path.
    pub fn add_changed_files(&mut self, files: Vec<ChangedFile>) {
        self.summary.record_changed_files(&files);
        self.files = files;
    }

    pub fn add_dry_run(&mut self, results: &[DryRunResult]) {
        let known = self.dry_run.get_or_insert_default();
        known.extend(results.iter().map(dry_run::DryRunJson::new));
    }

    /// Returns the findings for the CI formats of `cpcap lint`.
    pub fn annotations(&self, format: FindingFormat, sources: &Sources) -> LintOutcome {
        // In a check that fails, the errors are what needs to be read.
        let fails = self.findings.iter().any(|finding| finding.fails);
        let reviews = if fails { &[] } else { &self.reviews[..] };
        diff::build_annotations(&[&self.findings[..], reviews].concat(), format, sources)
    }
}
