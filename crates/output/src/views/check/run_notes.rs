//! The entries of a report that are about the check itself, and belong to no landscape.

use std::collections::BTreeSet;

use cpcap_analysis::machine_catalog::unused::CatalogProblem;
use cpcap_base::config::file::ConfigProblem;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::source::{FileId, Place, Source, Sources, Span};
use cpcap_compare::verdict::Category;
use cpcap_compare::verdict::GapSubject;

use super::CheckReport;
use crate::views::diff::{DetailLabel, EntryLocation, ReportEntry, ReportFinding, shorten_path};

impl CheckReport {
    /// Points out that the change modifies `file`, which configures the check itself.
    pub fn add_policy_change(&mut self, file: &str, description: String, sources: &mut Sources) {
        let category = Category::Policy;
        self.entries.push(ReportEntry::new(category, file, &description));
        let place = Place { file: sources.add(Source::new(file, "")), span: Span::at(0) };
        let finding = Finding::without_rule(
            "check/policy-changed",
            Severity::Warning,
            Origin::Change,
            place,
            description,
        );
        self.findings.push(ReportFinding::new(category, false, finding));
        self.summary.record_policy_change(file);
    }

    /// `file` is the configuration file.
    pub fn add_unchecked_landscapes(
        &mut self,
        names: &BTreeSet<String>,
        file: &str,
        sources: &mut Sources,
    ) {
        for name in names {
            let place = Place { file: sources.add(Source::new(file, "")), span: Span::at(0) };
            let message =
                format!("the landscape `{name}` has changes, but --landscape selects another one");
            let finding = Finding {
                help: Some(format!("also run the check with `--landscape {name}`")),
                ..create_finding("check/other-landscape", place, message)
            };
            self.add_run_finding(Category::Gap, finding, None);
            self.summary
                .record_gap(CoverageGap::OtherLandscape, GapSubject::Landscape(name.clone()));
        }
    }

    pub fn add_ineffective_setting(
        &mut self,
        problem: &ConfigProblem,
        file: FileId,
        sources: &Sources,
    ) {
        let place = Place { file, span: problem.span };
        let message = format!("{}: {}", problem.field, problem.message);
        let finding = create_finding("check/ineffective-setting", place, message);
        self.add_run_finding(Category::Warning, finding, Some(EntryLocation::new(place, sources)));
    }

    pub fn add_catalog_problem(&mut self, problem: CatalogProblem, sources: &mut Sources) {
        // The text of a catalog is not kept, so blank lines give annotations their line number.
        let offset = u32::try_from(problem.line.saturating_sub(1)).unwrap_or_default();
        let text = "\n".repeat(offset as usize + 1);
        let file = sources.add(Source::new(&problem.file, text));
        let place = Place { file, span: Span { start: offset, end: offset } };
        let finding = create_finding("check/ineffective-setting", place, problem.message);
        let location = Some(EntryLocation::for_line(&problem.file, offset + 1));
        self.add_run_finding(Category::Warning, finding, location);
    }

    /// Makes this the report of a check that could not run. `is_source` is whether that is due to
    /// the file of `place`.
    pub fn abort(&mut self, error: &str, place: Place, is_source: bool, sources: &Sources) {
        let mut cause = "cpcap could not run".to_owned();
        let mut location = None;
        if is_source {
            cause = format!("{} cannot be rendered", shorten_path(sources.get(place.file).name()));
            location = Some(EntryLocation::new(place, sources));
        }
        self.abort_line = Some(format!("Failed: {cause}, so nothing was checked"));
        self.summary.record_abort();
        let finding = create_finding("check/aborted", place, error.to_owned());
        self.add_run_finding(Category::Error, finding, location);
    }

    fn add_run_finding(
        &mut self,
        category: Category,
        finding: Finding,
        location: Option<EntryLocation>,
    ) {
        let mut entry =
            ReportEntry { location, ..ReportEntry::new(category, "", &finding.message) };
        entry.add_detail(DetailLabel::Help, finding.help.clone());
        entry.add_detail(DetailLabel::Rule, Some(finding.rule.to_owned()));
        self.entries.push(entry);
        self.findings.push(ReportFinding::new(category, category == Category::Error, finding));
    }
}

fn create_finding(code: &'static str, place: Place, message: String) -> Finding {
    Finding::without_rule(code, Severity::Warning, Origin::Input, place, message)
}
