//! Renders the report as a pull request comment. Only routine changes and notes are collapsed.

use std::collections::HashSet;

use super::{ChangeReport, EntryMarker, ReportEntry, ReportStatus};
use crate::ops::assessment::Category;
use crate::output::markdown::{COMMENT_LIMIT, escape_comment as escape};

/// The maximum size of the comment in bytes.
pub const LIMIT: usize = COMMENT_LIMIT;
/// The bytes reserved for the heading and truncation notice of a section.
const SECTION_OVERHEAD: usize = 300;

impl ChangeReport {
    /// Renders the report within [`LIMIT`], keeping the most severe entries of each section.
    pub(crate) fn markdown(&self) -> String {
        let icon = match self.status {
            ReportStatus::Passed => "✅",
            ReportStatus::Risky | ReportStatus::Unknown => "⚠️",
            ReportStatus::Incomplete | ReportStatus::Failed => "❌",
        };
        let mut out = format!(
            "### {icon} {}\n\n**{}**\n",
            self.command,
            escape(&self.headline)
        );
        let totals: Vec<&str> = self.closing_lines().map(String::as_str).collect();
        for line in [&totals.join(". "), &self.hint] {
            if !line.is_empty() {
                out += &format!("\n{}\n", escape(line));
            }
        }
        let sections = self.sections();
        for (index, (section, entries)) in sections.iter().enumerate() {
            // Share the remaining space, so that many errors cannot push out the risks.
            let share = LIMIT.saturating_sub(out.len()) / (sections.len() - index);
            out +=
                &self.markdown_section(*section, entries, share.saturating_sub(SECTION_OVERHEAD));
        }
        out
    }

    fn markdown_section(
        &self,
        section: Category,
        entries: &[&ReportEntry],
        budget: usize,
    ) -> String {
        let (shown, omitted) = entries.split_at(count_within(entries, budget));
        let mut body = String::new();
        for (object, entries) in ReportEntry::group_by_object(shown) {
            body += &object_heading(object);
            body.extend(entries.into_iter().map(list_item));
        }
        if !omitted.is_empty() {
            let (number, command) = (omitted.len(), self.command);
            body += &format!("\n_{number} more not shown. Run `{command} --expand` to see all._\n");
        }
        let heading = section.heading();
        if section.is_collapsible() {
            format!(
                "\n<details><summary>{heading} ({})</summary>\n{body}\n</details>\n",
                entries.len()
            )
        } else {
            format!("\n#### {heading}\n{body}")
        }
    }
}

/// Returns how many leading entries fit in `budget` bytes, including their object headings.
fn count_within(entries: &[&ReportEntry], budget: usize) -> usize {
    let (mut objects, mut size) = (HashSet::new(), 0);
    for (index, entry) in entries.iter().enumerate() {
        if objects.insert(entry.object.as_str()) {
            size += object_heading(&entry.object).len();
        }
        size += list_item(entry).len();
        if size > budget {
            return index;
        }
    }
    entries.len()
}

fn object_heading(object: &str) -> String {
    match object {
        "" => "\n".to_owned(),
        object => format!("\n**{}**\n\n", escape(object)),
    }
}

fn list_item(entry: &ReportEntry) -> String {
    let icon = match entry.marker {
        EntryMarker::Failure => "❌ ",
        EntryMarker::Warning => "⚠️ ",
        _ => "",
    };
    let mut item = format!("- {icon}{}\n", escape(&entry.line()));
    for detail in &entry.detail_lines() {
        item += &format!("  - {}\n", escape(detail));
    }
    item
}
