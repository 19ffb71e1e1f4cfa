//! The compact format, for grep and editors: `file:line:column: severity[rule] message`.

use std::io::{self, Write};

use crate::base::finding::Finding;
use crate::base::source::Sources;
use crate::check::lint::Outcome;
use crate::output::findings::Look;
use crate::output::findings::fold::{Folded, fold};
use crate::output::{Document, Span, Style};

pub(super) fn write(
    outcome: &Outcome,
    sources: &Sources,
    look: Look<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    // Never wrap, so that each finding stays on one line.
    let look = Look {
        width: usize::MAX,
        ..look
    };
    if look.folded {
        for group in fold(&outcome.findings) {
            if group.count > 1 {
                folded(&group, sources, look, out)?;
            } else {
                single(group.first, sources, look, out)?;
            }
        }
        return Ok(());
    }
    outcome
        .findings
        .iter()
        .try_for_each(|finding| single(finding, sources, look, out))
}

fn single(
    finding: &Finding,
    sources: &Sources,
    look: Look<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let field = finding.lead();
    line(
        finding,
        &format!("{field}{}", finding.says()),
        sources,
        look,
        out,
    )
}

/// Writes a group at its first location. The field path is omitted because it varies.
pub(super) fn folded(
    group: &Folded<'_>,
    sources: &Sources,
    look: Look<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    line(
        group.first,
        &format!("{} ({})", group.message, group.counts()),
        sources,
        look,
        out,
    )
}

fn line(
    finding: &Finding,
    text: &str,
    sources: &Sources,
    look: Look<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let source = sources.get(finding.place.file);
    let at = source.position(finding.place.span.start);
    // Values can contain line breaks.
    let text = text.replace("\r\n", "\n").replace(['\n', '\r'], " ");
    let line = [
        Span::new(source.name(), Style::BOLD),
        Span::from(format!(":{}:{}: ", at.line, at.column)),
        Span::new(
            finding.severity.as_str(),
            Style::of(finding.severity).bold(),
        ),
        Span::from(format!("[{}] {text}", finding.rule)),
    ];
    out.write_all(Document::of_line(line).text(look.of_output()).as_bytes())
}
