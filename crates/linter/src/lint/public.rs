//! The library's entry points, which each build a [`LintRequest`].

use super::{LintOutcome, LintRequest};
use crate::analysis::landscape::{InputFile, ParsedFile, parse_files};
use crate::base::config::Settings;
use crate::base::source::Sources;

/// Lints files. Objects that also appear in `old` are validated as updates.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::InputFile;
/// use cpcap::lint::lint;
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: gcp}\nspec: {typ: gcp}\n";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("gcp.yaml", text));
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let outcome = lint(&sources, &[InputFile { file, fault: None }], &[], &settings);
/// let unknown = outcome.findings.iter().find(|finding| finding.field == "spec.typ").unwrap();
/// assert_eq!(sources.get(file).position(unknown.place.span.start).line, 4);
/// ```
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
