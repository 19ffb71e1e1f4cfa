//! Renders the report for a terminal.

use cpcap_base::limit::Limit;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::verdict::Category;
use similar::ChangeTag;

use super::status::section_heading;
use super::{ChangeReport, EntryMarker, ReportEntry, ReportExtent, ReportStatus};
use crate::{
    Color, ColumnWidths, Document, DocumentBlock, DocumentTable, ListMarker, StyledText, TableCell,
    TextStyle,
};

impl ChangeReport {
    /// Renders the report. `--quiet` drops the verdict and the totals.
    pub fn document(&self, extent: ReportExtent) -> Document {
        let mut out = Document::default();
        let sections = self.sections();
        out.remark(|out| {
            let headline = format!("{} {}", self.status.symbol(), self.headline);
            out.line([StyledText::new(headline, status_style(self.status).bold())]);
            if !sections.is_empty() || !self.timeline.rows.is_empty() {
                out.blank();
            }
        });
        self.write_timeline(&mut out);
        for (section, entries) in sections {
            write_section(section, &entries, extent.max_impacts.into(), &mut out);
        }
        if !self.hint.is_empty() {
            out.remark(|out| {
                out.paragraph(0, StyledText::prose(&self.hint));
                for acceptance in &self.acceptances {
                    out.push(DocumentBlock::Verbatim(vec![format!("  {acceptance}").into()]));
                }
                out.blank();
            });
        }
        for line in self.closing_lines() {
            out.remark(|out| out.line([line.as_str()]));
        }
        out
    }

    fn write_timeline(&self, out: &mut Document) {
        if self.timeline.rows.is_empty() {
            return;
        }
        let counts_nodes = self.timeline.counts_nodes();
        let mut header: Vec<&str> = self.timeline.header().collect();
        if counts_nodes {
            header.insert(2, "Nodes");
        }
        let header = header.into_iter().map(|heading| TableCell::new(heading, TextStyle::DIMMED));
        let mut table = DocumentTable {
            indent: 2,
            padding: (0, 2),
            ..DocumentTable::new(header, ColumnWidths::Natural)
        };
        for row in &self.timeline.rows {
            let nodes = counts_nodes.then_some(&row.node_count);
            table.row([&row.when, &row.what].into_iter().chain(nodes).chain(&row.shoots));
            for flavor in &row.flavors {
                table.row([&String::new(), &format!("with {flavor}")]);
            }
        }
        let heading = match (counts_nodes, self.timeline.shoot_columns.len() > 1) {
            (true, true) => {
                "Timeline, with the nodes that are replaced and the Shoots in each landscape"
            }
            (true, false) => "Timeline, with the nodes that are replaced",
            (false, true) => "Timeline, with the Shoots in each landscape",
            (false, false) => "Timeline",
        };
        out.line([StyledText::new(heading, TextStyle::BOLD)]);
        out.push(DocumentBlock::Table(table));
        out.blank();
    }
}

fn write_section(section: Category, entries: &[&ReportEntry], limit: Limit, out: &mut Document) {
    let style = match section {
        Category::Error | Category::Denied => status_style(ReportStatus::Failed),
        Category::Risk | Category::Unknown | Category::NotApplied => {
            status_style(ReportStatus::Risky)
        }
        _ => TextStyle::PLAIN,
    };
    out.line([StyledText::new(section_heading(section), style.bold())]);
    let mut entries = entries.to_vec();
    if !limit.allows(entries.len()) {
        // Additions matter least, so they are omitted first.
        entries.stable_sort_by_key(|entry| entry.marker == EntryMarker::Added);
    }
    let (shown, omitted) = entries.split_at(limit.apply(entries.len()));
    for (object, entries) in ReportEntry::group_by_object(shown) {
        let mut indent = 2;
        if !object.is_empty() {
            out.paragraph(indent, StyledText::new(object, TextStyle::BOLD));
            indent += 2;
        }
        for entry in entries {
            out.item(ListMarker::Bullet, |out| {
                write_entry(entry, indent, style, out);
            });
        }
    }
    if !omitted.is_empty() {
        out.paragraph(
            2,
            format!("{} more not shown (use --max-impacts 0 to show all)", omitted.len()),
        );
    }
    out.blank();
}

fn write_entry(entry: &ReportEntry, indent: usize, style: TextStyle, out: &mut Document) {
    let lead = vec![StyledText::new(entry.marker.symbol(), style), " ".into()];
    out.hanging_paragraph(indent, lead, StyledText::prose(&entry.line()));
    for detail in &entry.detail_lines() {
        out.hanging_paragraph(indent + 4, Vec::new(), StyledText::prose(detail));
    }
    for line in &entry.diff {
        let style = match line.tag {
            ChangeTag::Delete => TextStyle::new(Color::Red),
            ChangeTag::Insert => TextStyle::new(Color::Green),
            ChangeTag::Equal => TextStyle::PLAIN,
        };
        // A lead is never wrapped, which would break the indentation.
        out.hanging_paragraph(indent + 4, vec![StyledText::new(line.line(), style)], "");
    }
}

fn status_style(status: ReportStatus) -> TextStyle {
    TextStyle::new(status.color())
}
