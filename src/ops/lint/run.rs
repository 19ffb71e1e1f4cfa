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
    let files = inputs.map(|inputs| parse_files(sources, inputs));
    let [input, context, old] = files.each_ref().map(Vec::from_iter);
    let request = LintRequest::new(sources, &input, &context, settings).updating(&old);
    LintRequest { coverage, ..request }
        .run_with(&|update, findings| revise_findings(request, update, findings))
}
