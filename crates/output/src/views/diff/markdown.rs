//! Renders the report as a pull request comment. Only long lists of edits, existing errors and notes
//! are collapsed.

use std::collections::HashSet;

use cpcap_base::sanitize::escape_line;
use cpcap_compare::verdict::Category;

use super::status::{is_collapsible, section_heading};
use super::{ChangeReport, EntryMarker, ReportEntry, ReportStatus};
use crate::markdown::{COMMENT_LIMIT, escape_comment as escape, escape_comment_cell};
use crate::runner_commands::escape_runner_commands;

/// The maximum size of the comment in bytes.
pub(crate) const LIMIT: usize = COMMENT_LIMIT;
/// The bytes reserved for the heading and truncation notice of a section.
const SECTION_OVERHEAD: usize = 300;
/// More routine edits than this are collapsed.
const MAX_VISIBLE_EDITS: usize = 15;
/// A second column for the location would leave no room for the edit on a phone.
const EDIT_TABLE_HEADER: &str = "\n| Edit |\n| --- |\n";

impl ChangeReport {
    /// Renders the report within [`LIMIT`], keeping the most severe entries of each section.
    pub fn markdown(&self) -> String {
        let icon = match self.status {
            ReportStatus::Passed => "✅",
            ReportStatus::Unknown => "❔",
            ReportStatus::Risky => "⚠️",
            ReportStatus::Incomplete | ReportStatus::Failed => "❌",
        };
        let mut out = format!("### {icon} {}\n\n**{}**\n", self.command, escape(&self.headline));
        let totals: Vec<&str> = self.closing_lines().map(String::as_str).collect();
        let mut closing = String::new();
        if !self.hint.is_empty() {
            closing += &format!("\n{}\n", escape(&self.hint));
        }
        match escape_runner_commands(self.acceptances.join("\n")) {
            items if items.is_empty() => {}
            items if items.len() > LIMIT / 4 => closing += "\nThe text report has the items.\n",
            items => closing += &format!("\n```yaml\n{items}\n```\n"),
        }
        if !totals.is_empty() {
            closing += &format!("\n{}\n", escape(&totals.join(". ")));
        }
        let sections = self.sections();
        // Share the remaining space, so that many errors cannot push out the risks.
        let share = |out: &str, parts: usize| {
            let remaining = LIMIT.saturating_sub(out.len() + closing.len());
            (remaining / parts).saturating_sub(SECTION_OVERHEAD)
        };
        out += &self.markdown_timeline(share(&out, sections.len() + 1));
        for (index, (section, entries)) in sections.iter().enumerate() {
            out += &self.markdown_section(*section, entries, share(&out, sections.len() - index));
        }
        out + &closing
    }

    fn markdown_timeline(&self, budget: usize) -> String {
        let timeline = &self.timeline;
        if timeline.rows.is_empty() {
            return String::new();
        }
        // A column for each landscape would not fit a phone.
        let heading = match &timeline.shoot_columns[..] {
            [heading] => escape_comment_cell(heading),
            _ => "Shoots".to_owned(),
        };
        let mut out = format!(
            "\n#### Timeline\n\n| When | What happens | {heading} |\n| --- | --- | --- |\n"
        );
        for (index, row) in timeline.rows.iter().enumerate() {
            let when = escape_comment_cell(&row.when);
            let what = join_lines(&row.lines());
            let line = format!("| {when} | {what} | {} |\n", join_lines(&row.shoots_by_landscape));
            if out.len() + line.len() > budget {
                return out + &self.note_omitted(timeline.rows.len() - index);
            }
            out += &line;
        }
        out
    }

    fn note_omitted(&self, count: usize) -> String {
        let command = self.command;
        format!("\n_{count} more not shown. Run `{command} --expand` to see all._\n")
    }

    fn markdown_section(
        &self,
        section: Category,
        entries: &[&ReportEntry],
        budget: usize,
    ) -> String {
        let is_table = is_table(section, entries);
        let (shown, omitted) = entries.split_at(count_within(entries, is_table, budget));
        let mut body = String::from(if is_table { EDIT_TABLE_HEADER } else { "" });
        for (object, entries) in ReportEntry::group_by_object(shown) {
            body += &object_heading(object, is_table);
            body.extend(entries.into_iter().map(|entry| format_entry(entry, is_table)));
        }
        if !omitted.is_empty() {
            body += &self.note_omitted(omitted.len());
        }
        let heading = section_heading(section);
        let is_short = section == Category::Routine && entries.len() <= MAX_VISIBLE_EDITS;
        if is_collapsible(section) && !is_short {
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
fn count_within(entries: &[&ReportEntry], is_table: bool, budget: usize) -> usize {
    let mut objects = HashSet::new();
    let mut size = 0;
    for (index, entry) in entries.iter().enumerate() {
        if objects.insert(entry.object.as_str()) {
            size += object_heading(&entry.object, is_table).len();
        }
        size += format_entry(entry, is_table).len();
        if size > budget {
            return index;
        }
    }
    entries.len()
}

/// Edits fit in a table, unless they have a diff. Problems have longer explanations.
fn is_table(section: Category, entries: &[&ReportEntry]) -> bool {
    matches!(section, Category::Routine | Category::Unanalyzed)
        && entries.iter().all(|entry| entry.diff.is_empty())
}

fn object_heading(object: &str, is_table: bool) -> String {
    match object {
        _ if is_table => String::new(),
        "" => "\n".to_owned(),
        object => format!("\n**{}**\n\n", escape(object)),
    }
}

fn join_lines(lines: &[String]) -> String {
    let lines: Vec<String> = lines.iter().map(|line| escape_comment_cell(line)).collect();
    lines.join("<br>")
}

fn format_entry(entry: &ReportEntry, is_table: bool) -> String {
    if is_table {
        let mut lines = entry.detail_lines();
        lines.insert(0, entry.text.clone());
        let mut places = vec![entry.object.clone(), entry.describe_location().unwrap_or_default()];
        places.retain(|place| !place.is_empty());
        if !places.is_empty() {
            lines.push(format!("in {}", places.join(", ")));
        }
        return format!("| {} |\n", join_lines(&lines));
    }
    let icon = match entry.marker {
        EntryMarker::Failure | EntryMarker::Missing => "❌ ",
        EntryMarker::Warning => "⚠️ ",
        EntryMarker::Unknown => "❔ ",
        _ => "",
    };
    let mut item = format!("- {icon}{}\n", escape(&entry.line()));
    for detail in &entry.detail_lines() {
        item += &format!("  - {}\n", escape(detail));
    }
    item + &format_diff(entry)
}

/// Returns a code block within a list item. Its fence is longer than any in the manifest's text.
fn format_diff(entry: &ReportEntry) -> String {
    let runs = entry.diff.iter().flat_map(|line| line.text.split(|character| character != '`'));
    let Some(longest) = runs.map(str::len).max() else {
        return String::new();
    };
    let fence = "`".repeat(longest.max(2) + 1);
    let mut block = format!("  {fence}diff\n");
    for line in &entry.diff {
        block += &format!("  {}\n", escape_line(&line.line()));
    }
    escape_runner_commands(format!("{block}  {fence}\n"))
}
