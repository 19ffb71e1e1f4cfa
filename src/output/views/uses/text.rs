//! The text format of `uses`: the used entries of each profile, then a summary of the unused ones.

use crate::analysis::messages::{count, first};
use crate::analysis::uses::{Entry, Presence, ProfileUses, What};
use crate::base::ordering::Order as _;
use crate::output::views::uses::{Filter, View, words};
use crate::output::{Block, Color, Document, Paragraph, Span, Style};

/// Longer lists of unused entries are abbreviated.
const NAMED: usize = 12;
/// Wider names get their own line.
const WIDEST_NAME: usize = 32;
const INDENT: usize = 4;

pub(super) fn document(view: View<'_>) -> Document {
    let mut document = Document::default();
    for profile in view.profiles() {
        document.line([Span::new(words::title(profile), Style::BOLD)]);
        document.paragraph(2, words::subtitle(profile, &view));
        used(profile, view, &mut document);
        unused(profile, view, &mut document);
        document.blank();
    }
    if let Some(text) = words::dangling(&view) {
        document.paragraph(0, text);
    }
    document.remark(|document| document.paragraph(0, words::CAVEAT));
    document
}

fn list(title: &str, document: &mut Document) {
    document.blank();
    document.line([Span::from("  "), Span::new(title, Style::UNDERLINED)]);
}

/// Writes the used entries by kind, with unlisted ones last.
fn used(profile: &ProfileUses<'_>, view: View<'_>, document: &mut Document) {
    let mut used: Vec<(&Entry<'_>, Span)> = view
        .entries(profile)
        .filter(|entry| !entry.users.is_empty())
        .map(|entry| (entry, name(entry)))
        .collect();
    used.order_by_key(|(entry, _)| entry.key.what);
    let column = used
        .iter()
        .map(|(_, name)| name.width())
        .filter(|width| *width <= WIDEST_NAME)
        .max()
        .unwrap_or(0);
    for alike in used.chunk_by(|(a, _), (b, _)| a.key.what == b.key.what) {
        list(words::plural(alike[0].0.key.what), document);
        for (entry, name) in alike {
            let rest = INDENT + column + 2;
            let mut users = Paragraph {
                text: words::users(&entry.users, view).into(),
                first: rest,
                rest,
                ..Paragraph::default()
            };
            if name.width() > column {
                document.line([Span::from(" ".repeat(INDENT)), name.clone()]);
            } else {
                let padding = " ".repeat(column + 2 - name.width());
                users = Paragraph {
                    lead: vec![name.clone(), padding.into()],
                    first: INDENT,
                    ..users
                };
            }
            document.push(Block::Paragraph(users));
        }
    }
}

fn name(entry: &Entry<'_>) -> Span {
    let name = words::entry(entry);
    let name = words::presence(entry.presence)
        .map_or_else(|| name.clone(), |note| format!("{name} ({note})"));
    Span::new(
        name,
        if entry.presence == Presence::Missing {
            Style::new(Color::Yellow)
        } else {
            Style::PLAIN
        },
    )
}

/// Writes one line per kind of unused entry.
fn unused(profile: &ProfileUses<'_>, view: View<'_>, document: &mut Document) {
    if view.filter == Filter::Used {
        return;
    }
    let mut last = None;
    let mut any = false;
    let all_kinds = |open| What::ALL.into_iter().map(move |what| (what, open));
    let remarks = std::iter::once(None).chain(words::OPEN.map(Some));
    for (what, open) in remarks.flat_map(all_kinds) {
        let names: Vec<String> = profile
            .entries
            .iter()
            .filter(|entry| entry.key.what == what && entry.users.is_empty())
            .filter(|entry| words::open(entry) == open)
            .map(words::entry)
            .collect();
        if names.is_empty() {
            continue;
        }
        if !any || last != open {
            match open {
                Some(why) => list(&format!("Usage unknown: {why}"), document),
                None => list("Not used in the input", document),
            }
        }
        (any, last) = (true, open);
        let limit = if view.expand { names.len() } else { NAMED };
        let lead = vec![Span::from(format!(
            "{}: ",
            count(names.len(), words::singular(what))
        ))];
        let text = first(&names, NAMED, limit).into();
        document.push(Block::Paragraph(Paragraph {
            lead,
            text,
            first: INDENT,
            rest: INDENT + 2,
            ..Paragraph::default()
        }));
    }
    if !any && view.filter == Filter::Unused {
        document.line(["  all entries are in use"]);
    }
}
