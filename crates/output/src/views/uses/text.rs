//! The text format of `uses`: the used entries of each profile, then a summary of the unused ones.

use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_analysis::uses::{EntryKind, EntryPresence, EntryUsage, ProfileUses};
use cpcap_base::sort::StableSort as _;

use crate::views::uses::{UsageFilter, UsesView, messages};
use crate::{Color, Document, DocumentBlock, Paragraph, StyledText, TextStyle};

/// Longer lists of unused entries are abbreviated.
const NAMED: usize = 12;
/// Wider names get their own line.
const WIDEST_NAME: usize = 32;
const INDENT: usize = 4;

pub(super) fn build_document(view: UsesView<'_>) -> Document {
    let mut document = Document::default();
    for profile in view.ordered_profiles() {
        document.line([StyledText::new(messages::format_title(profile), TextStyle::BOLD)]);
        document.paragraph(2, messages::format_subtitle(profile, &view));
        write_used(profile, view, &mut document);
        write_unused(profile, view, &mut document);
        document.blank();
    }
    if let Some(text) = messages::describe_dangling(&view) {
        document.paragraph(0, text);
    }
    document.remark(|document| document.paragraph(0, messages::CAVEAT));
    document
}

fn write_heading(title: &str, document: &mut Document) {
    document.blank();
    document.line([StyledText::from("  "), StyledText::new(title, TextStyle::UNDERLINED)]);
}

/// Writes the used entries by kind, with unlisted ones last.
fn write_used<'v>(profile: &'v ProfileUses<'v>, view: UsesView<'v>, document: &mut Document) {
    let mut used: Vec<(&EntryUsage<'_>, StyledText)> = view
        .entries(profile)
        .filter(|entry| !entry.users.is_empty())
        .map(|entry| (entry, styled_name(entry)))
        .collect();
    used.stable_sort_by_key(|(entry, _)| entry.key.what);
    let column = used
        .iter()
        .map(|(_, name)| name.width())
        .filter(|width| *width <= WIDEST_NAME)
        .max()
        .unwrap_or(0);
    for group in used.chunk_by(|(a, _), (b, _)| a.key.what == b.key.what) {
        write_heading(messages::kind_heading(group[0].0.key.what), document);
        for (entry, name) in group {
            let mut users =
                Paragraph::new(INDENT + column + 2, messages::list_users(&entry.users, view));
            if name.width() > column {
                document.line([StyledText::from(" ".repeat(INDENT)), name.clone()]);
            } else {
                let padding = " ".repeat(column + 2 - name.width());
                users.lead = vec![name.clone(), padding.into()];
                users.first = INDENT;
            }
            document.push(DocumentBlock::Paragraph(users));
            for (flavor, users) in view.list_flavors(entry) {
                let lead = vec![StyledText::from(format!("flavor {flavor}: "))];
                document.hanging_paragraph(INDENT + 2, lead, messages::list_shoots(&users, view));
            }
        }
    }
}

fn styled_name(entry: &EntryUsage<'_>) -> StyledText {
    let name = messages::entry_name(entry);
    let name = messages::presence_note(entry.presence)
        .map_or_else(|| name.clone(), |note| format!("{name} ({note})"));
    StyledText::new(
        name,
        if entry.presence == EntryPresence::Missing {
            TextStyle::new(Color::Yellow)
        } else {
            TextStyle::PLAIN
        },
    )
}

/// Writes one line per kind of unused entry.
fn write_unused(profile: &ProfileUses<'_>, view: UsesView<'_>, document: &mut Document) {
    if view.filter == UsageFilter::Used {
        return;
    }
    let mut last = None;
    let all_kinds = |uncertainty| EntryKind::ALL.into_iter().map(move |kind| (kind, uncertainty));
    let remarks = std::iter::once(None).chain(messages::UNCERTAINTY_NOTES.map(Some));
    for (kind, uncertainty) in remarks.flat_map(all_kinds) {
        let names: Vec<String> = profile
            .entries
            .iter()
            .filter(|entry| entry.key.what == kind && entry.users.is_empty())
            .filter(|entry| messages::uncertainty_note(entry) == uncertainty)
            .map(messages::entry_name)
            .collect();
        if names.is_empty() {
            continue;
        }
        if last != Some(uncertainty) {
            match uncertainty {
                Some(reason) => write_heading(&format!("Usage unknown: {reason}"), document),
                None => write_heading("Not used in the input", document),
            }
        }
        last = Some(uncertainty);
        let limit = if view.expand { names.len() } else { NAMED };
        let lead = vec![StyledText::from(format!(
            "{}: ",
            pluralize(names.len(), messages::kind_noun(kind))
        ))];
        let text = join_truncated(&names, NAMED, limit);
        document.hanging_paragraph(INDENT, lead, text);
    }
    if last.is_none() && view.filter == UsageFilter::Unused {
        document.line(["  all entries are in use"]);
    }
}
