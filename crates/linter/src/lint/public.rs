//! The library's entry points, which each build a [`LintRequest`].

use cpcap_analysis::landscape::{InputFile, ParsedFile, parse_files};
use cpcap_base::config::Settings;
use cpcap_base::source::Sources;

use super::{LintOutcome, LintRequest};

/// Lints files. Objects that also appear in `old` are validated as updates.
#[must_use]
pub fn lint(
    sources: &Sources,
    input: &[InputFile],
    old: &[InputFile],
    settings: &Settings,
) -> LintOutcome {
    lint_with_context(sources, input, &[], old, settings)
}

/// Like [`lint`], with `context` files that resolve references but are not linted.
#[must_use]
pub fn lint_with_context(
    sources: &Sources,
    input: &[InputFile],
    context: &[InputFile],
    old: &[InputFile],
    settings: &Settings,
) -> LintOutcome {
    let files = [input, context, old].map(|inputs| parse_files(sources, inputs));
    let [input, context, old] = files.each_ref().map(Vec::from_iter);
    lint_parsed(sources, [&input, &context, &old], settings)
}

/// Lints parsed files.
#[must_use]
pub fn lint_parsed<'a>(
    sources: &'a Sources,
    [input, context, old]: [&'a [&'a ParsedFile<'a>]; 3],
    settings: &'a Settings,
) -> LintOutcome {
    LintRequest::new(sources, input, context, settings).updating(old).tracing_causes().run()
}
