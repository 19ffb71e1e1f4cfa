//! Writes findings as GitHub Actions annotations, with one log group per file.

use std::io::{self, Write};

use cpcap_analysis::messages;
use cpcap_base::finding::Severity;
use cpcap_base::sanitize::escape_text;
use cpcap_base::source::Sources;
use cpcap_linter::lint::LintOutcome;

use crate::findings::origins::{locate_in_repository, name_file};
use crate::findings::{FindingDisplayOptions, FoldedFinding, fold_consequences, full_message};

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let findings = locate_in_repository(&outcome.findings, sources);
    let folded = fold_consequences(findings.iter());
    for by_file in folded.chunk_by(|a, b| a.cause.place.file == b.cause.place.file) {
        let name = options.relative_path(name_file(by_file[0].cause.place.file, sources));
        let title = format!("{name}: {}", messages::pluralize(by_file.len(), "finding"));
        writeln!(out, "::group::{}", escape_message(&title))?;
        for finding in by_file {
            write_annotation(finding, sources, options, out)?;
        }
        writeln!(out, "::endgroup::")?;
    }
    Ok(())
}

fn write_annotation(
    folded: &FoldedFinding<'_>,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let finding = folded.cause;
    let command = match folded.severity() {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Note => "notice",
    };
    let source = sources.get(finding.place.file);
    let start = source.position(finding.place.span.start);
    let end = source.position(finding.place.span.end);
    let file = escape_property(&options.relative_path(name_file(finding.place.file, sources)));
    let title = escape_property(&format!("cpcap ({})", finding.rule));
    write!(out, "::{command} title={title},file={file},line={},col={}", start.line, start.column)?;
    // GitHub rejects columns in multi-line annotations, so those mark only their start.
    if end.line == start.line {
        write!(out, ",endLine={},endColumn={}", end.line, end.column)?;
    }
    let mut message = full_message(finding, sources);
    message.extend(folded.describe_consequences().map(|line| format!("\n{line}")));
    writeln!(out, "::{}", escape_message(&message))
}

/// Escapes a message. A newline would end the command, and `%` starts an escape.
fn escape_message(text: &str) -> String {
    escape_text(&text.replace("\r\n", "\n").replace('\r', "\n"))
        .replace('%', "%25")
        .replace('\n', "%0A")
}

/// Escapes a property value, in which `:` and `,` are also delimiters.
fn escape_property(text: &str) -> String {
    escape_message(text).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use super::{escape_message, escape_property};

    #[test]
    fn nothing_ends_a_command_early() {
        assert_eq!(
            escape_message("a%b\r\nc\rd\ne::error::ü\u{1b}"),
            "a%25b%0Ac%0Ad%0Ae::error::ü\\u{1b}"
        );
        assert_eq!(escape_property("a,b:c%"), "a%2Cb%3Ac%25");
    }
}
