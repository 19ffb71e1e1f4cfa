//! Warnings and exit codes shared by `resolve` and `maintain`.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::advice::Advice;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{Sources, Span};
use cpcap_host::{Exit, Io};

/// Reports a field that the API server cannot default.
pub(super) fn warn_about_defaulting_error(
    item: &DecodedObject<'_>,
    span: Span,
    path: &FieldPath,
    sources: &Sources,
    io: &mut Io<'_>,
) {
    let place = sources.get(item.file).place_of(span.start);
    let problem = "the API server cannot default this field, so it is used as written";
    let lint = Advice::lint_source(item.source);
    io.complain(&format!("{place}: {path}: {problem}; run {lint} for details"));
}

/// Returns the exit code. An incomplete result takes precedence over findings.
pub(super) fn exit_code(is_complete: bool, has_findings: bool) -> Exit {
    if is_complete { Exit::from_findings(has_findings) } else { Exit::Failure }
}
