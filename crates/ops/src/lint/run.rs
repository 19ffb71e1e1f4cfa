//! One run of the pipeline over a set of files.

use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_analysis::machine_catalog::coverage::CoverageRecorder;
use cpcap_apply::revise_findings;
use cpcap_base::config::Settings;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{LintOutcome, LintRequest, SearchBudget};

/// The files of a run, before they are parsed.
#[derive(Clone, Copy)]
pub(crate) struct LintFiles<'a> {
    pub sources: &'a Sources,
    pub input: &'a [InputFile],
    /// The files that only resolve references.
    pub context: &'a [InputFile],
    /// The objects that `input` updates.
    pub old: &'a [InputFile],
    pub settings: &'a Settings,
    pub budget: &'a SearchBudget,
}

impl LintFiles<'_> {
    /// Lints for a report. `coverage` records what the machine catalogs verify.
    pub(crate) fn lint(self, coverage: Option<&CoverageRecorder>) -> LintOutcome {
        self.parse(|request| {
            LintRequest { coverage, ..request.tracing_causes() }.run_with(&revise_findings)
        })
    }

    /// Lints to verify an edit, without asking which findings follow from others.
    pub(crate) fn lint_without_trials(self) -> LintOutcome {
        self.parse(|request| request.run_with(&revise_findings))
    }

    /// Like [`Self::lint_without_trials`], but may leave out the findings that are no errors.
    pub(crate) fn list_errors(self) -> LintOutcome {
        self.parse(|request| request.for_errors().run_with(&revise_findings))
    }

    fn parse(self, run: impl FnOnce(LintRequest<'_>) -> LintOutcome) -> LintOutcome {
        let files =
            [self.input, self.context, self.old].map(|inputs| parse_files(self.sources, inputs));
        let [input, context, old] = files.each_ref().map(Vec::from_iter);
        let request = LintRequest::new(self.sources, &input, &context, self.settings);
        run(LintRequest { budget: Some(self.budget), ..request.updating(&old) })
    }
}
