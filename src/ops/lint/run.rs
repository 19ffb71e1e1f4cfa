//! One run of the rules over a set of files.

use crate::analysis::landscape::{InputFile, parse_files};
use crate::analysis::machine_catalog::coverage::CoverageRecorder;
use crate::apply::revise_findings;
use crate::base::config::Settings;
use crate::base::source::Sources;
use crate::linter::lint::{LintRequest, LintRun};

/// Parses and lints the files `[input, context, old]`, and records what the machine catalogs verify.
pub(crate) fn lint_with_coverage(
    sources: &Sources,
    inputs: [&[InputFile]; 3],
    settings: &Settings,
    coverage: Option<&CoverageRecorder>,
) -> LintRun {
    lint_files(sources, inputs, settings, |request| {
        LintRequest { coverage, ..request.tracing_causes() }.run_with(&revise_findings)
    })
}

/// Like [`lint_with_coverage`], for a caller that does not ask which findings follow from others.
pub(crate) fn lint_without_causes(
    sources: &Sources,
    inputs: [&[InputFile]; 3],
    settings: &Settings,
) -> LintRun {
    lint_files(sources, inputs, settings, |request| request.run_with(&revise_findings))
}

fn lint_files(
    sources: &Sources,
    inputs: [&[InputFile]; 3],
    settings: &Settings,
    run: impl FnOnce(LintRequest<'_>) -> LintRun,
) -> LintRun {
    let files = inputs.map(|inputs| parse_files(sources, inputs));
    let [input, context, old] = files.each_ref().map(Vec::from_iter);
    run(LintRequest::new(sources, &input, &context, settings).updating(&old))
}
