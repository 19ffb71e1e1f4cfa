//! The compact format, for grep and editors: `file:line:column: severity[rule] message`.

use std::io::{self, Write};

use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_linter::lint::LintOutcome;

use crate::findings::FindingDisplayOptions;
use crate::findings::shoot_groups::{ShootFindingGroup, group_across_shoots};
use crate::{Document, StyledText, TextStyle};

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    // Never wrap, so that each finding stays on one line.
    let options = FindingDisplayOptions { width: usize::MAX, ..options };
    if options.folded {
        for group in group_across_shoots(&outcome.findings) {
            if group.count > 1 {
                write_group(&group, sources, options, out)?;
            } else {
                write_finding(group.first, sources, options, out)?;
            }
        }
        return Ok(());
    }
    outcome.findings.iter().try_for_each(|finding| write_finding(finding, sources, options, out))
}

fn write_finding(
    finding: &Finding,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let text = finding.named_prefix(sources) + &finding.display_message();
    write_line(finding, &text, sources, options, out)
}

/// Writes a group at its first location. The field path is omitted because it varies.
pub(super) fn write_group(
    group: &ShootFindingGroup<'_>,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let text = format!("{} ({})", group.message, group.describe_counts(sources));
    write_line(group.first, &text, sources, options, out)
}

fn write_line(
    finding: &Finding,
    text: &str,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let source = sources.get(finding.place.file);
    let position = source.position(finding.place.span.start);
    // Values can contain line breaks.
    let text = text.replace("\r\n", "\n").replace(['\n', '\r'], " ");
    let line = [
        StyledText::new(source.name(), TextStyle::BOLD),
        StyledText::from(format!(":{}:{}: ", position.line, position.column)),
        StyledText::new(
            finding.severity.as_str(),
            TextStyle::for_severity(finding.severity).bold(),
        ),
        StyledText::from(format!("[{}] {text}", finding.rule)),
    ];
    options.print(&Document::from_line(line), out)
}
