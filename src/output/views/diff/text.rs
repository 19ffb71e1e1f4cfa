//! Renders the report for a terminal.

use super::{ChangeReport, Extent, ReportEntry, ReportSection, Status};
use crate::output::{Block, Color, Document, Mark, Paragraph, Span, Style};

impl ChangeReport {
    /// Renders the report. `--quiet` drops the verdict and the totals.
    pub(crate) fn document(&self, extent: Extent) -> Document {
        let mut out = Document::default();
        let mut sections = self.sections();
        if extent.only_impacts {
            sections.retain(|(section, _)| {
                matches!(section, ReportSection::Risk | ReportSection::Routine)
            });
        } else {
            out.remark(|out| {
                let headline = format!("{} {}", self.status.symbol(), self.headline);
                out.line([Span::new(headline, status_style(self.status).bold())]);
                if !sections.is_empty() {
                    out.blank();
                }
            });
        }
        for (section, entries) in sections {
            write_section(section, &entries, extent.max_impacts, &mut out);
        }
        if !extent.only_impacts && !self.summary.is_empty() {
            out.remark(|out| out.line([self.summary.as_str()]));
        }
        out
    }
}

fn write_section(
    section: ReportSection,
    entries: &[&ReportEntry],
    limit: usize,
    out: &mut Document,
) {
    let style = match section {
        ReportSection::Rejected | ReportSection::Denied => status_style(Status::Failed),
        ReportSection::Risk | ReportSection::Unknown => status_style(Status::Risky),
        _ => Style::PLAIN,
    };
    out.line([Span::new(section.heading(), style.bold())]);
    let (shown, omitted) = entries.split_at(limit.min(entries.len()));
    for (object, entries) in ReportEntry::group_by_object(shown) {
        let mut indent = 2;
        if !object.is_empty() {
            out.paragraph(indent, Span::new(object, Style::BOLD));
            indent += 2;
        }
        for entry in entries {
            out.item(Mark::Bullet, |out| write_entry(entry, indent, style, out));
        }
    }
    if !omitted.is_empty() {
        out.paragraph(
            2,
            format!(
                "{} more not shown (use --max-impacts 0 to show all)",
                omitted.len()
            ),
        );
    }
    out.blank();
}

fn write_entry(entry: &ReportEntry, indent: usize, style: Style, out: &mut Document) {
    let text = match entry.location.as_str() {
        "" => Span::prose(&entry.text),
        location => Span::prose(&format!("{} ({location})", entry.text)),
    };
    out.push(Block::Paragraph(Paragraph {
        lead: vec![Span::new(entry.symbol, style), " ".into()],
        text,
        first: indent,
        rest: indent + 2,
        ..Paragraph::default()
    }));
    for detail in &entry.details {
        out.push(Block::Paragraph(Paragraph {
            text: Span::prose(detail),
            first: indent + 4,
            rest: indent + 6,
            ..Paragraph::default()
        }));
    }
}

fn status_style(status: Status) -> Style {
    Style::new(match status {
        Status::Passed => Color::Green,
        Status::Risky | Status::Unknown => Color::Yellow,
        Status::Incomplete | Status::Failed => Color::Red,
    })
}
