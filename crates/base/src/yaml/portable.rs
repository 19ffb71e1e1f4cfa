//! Detects syntax that the general parser accepts but kubectl rejects
//! (`docs/gardener/reading.md#non-portable-syntax`).

use std::collections::{BTreeMap, BTreeSet};

use super::tree::{NodeId, NodeKind, Style, Tree};
use super::{ProblemKind, SyntaxProblem, tokens};
use crate::text::Span;

/// The maximum number of these problems per document. One is enough for kubectl to reject it.
const MAX_PROBLEMS: usize = 100;

fn unportable_problem(construct: &'static str, span: Span) -> SyntaxProblem {
    SyntaxProblem::new(ProblemKind::Unportable(construct), span)
}

/// Checks the source text of a scalar.
pub(super) fn check_scalar(
    raw: &str,
    text: &str,
    style: Style,
    flow: bool,
    span: Span,
    problems: &mut Vec<SyntaxProblem>,
) {
    match style {
        // A string without escapes or line breaks is as long as its source.
        Style::DoubleQuoted if raw.len() != text.len() + 2 => {
            check_escapes(raw, span.start as usize, problems);
        }
        Style::Plain if flow && text.starts_with(':') => {
            problems.push(unportable_problem(
                "unquoted text that begins with `:` in a flow collection",
                span,
            ));
        }
        Style::Plain if flow && text.contains('?') => {
            problems.push(unportable_problem("an unquoted `?` in a flow collection", span));
        }
        _ => {}
    }
}

/// Reports a tab that starts the content of the block scalar whose header is at `header`. Without
/// an indentation indicator, kubectl takes that tab for indentation.
pub(super) fn leading_tab_in_block(text: &str, header: usize) -> Option<SyntaxProblem> {
    let (header_line, body) = text.get(header..)?.split_once(['\n', '\r'])?;
    let indicators = header_line.strip_prefix(['|', '>'])?.trim_start_matches(['+', '-']);
    let content = body.trim_start_matches([' ', '\n', '\r']);
    let tab = text.len() - content.len();
    (content.starts_with('\t') && !indicators.starts_with(|c: char| c.is_ascii_digit())).then(
        || unportable_problem("a tab at the start of a block scalar", Span::new(tab, tab + 1)),
    )
}

/// Escapes that YAML 1.1 does not know.
fn check_escapes(raw: &str, start: usize, problems: &mut Vec<SyntaxProblem>) {
    let bytes = raw.as_bytes();
    let mut offset = 0;
    while let Some(distance) = memchr::memchr(b'\\', &bytes[offset..]) {
        offset += distance;
        let next = bytes.get(offset + 1).copied();
        if next == Some(b'/') {
            problems.push(unportable_problem(
                "the escape `\\/`",
                Span::new(start + offset, start + offset + 2),
            ));
        } else if next == Some(b'u')
            && matches!(
                bytes.get(offset + 2..offset + 4),
                Some([b'd' | b'D', b'8' | b'9' | b'a'..=b'f' | b'A'..=b'F'])
            )
        {
            problems.push(unportable_problem(
                "a character written as a pair of `\\u` escapes",
                Span::new(start + offset, start + offset + 6),
            ));
        }
        // The byte after the backslash may be half of a longer character.
        offset += 2;
        if offset >= bytes.len() {
            break;
        }
    }
}

/// For kubectl, a tag extends to the next whitespace, including brackets and commas.
pub(super) fn check_tag(bytes: &[u8], span: Span) -> Option<SyntaxProblem> {
    let end = span.end as usize;
    let blank = bytes.get(end).is_none_or(u8::is_ascii_whitespace);
    // The character that follows may have several bytes.
    let is_inside = |offset: &usize| bytes.get(*offset).is_some_and(|byte| byte & 0xC0 == 0x80);
    let after = (end + 1..).find(|offset| !is_inside(offset)).unwrap_or(end + 1);
    (!blank).then(|| unportable_problem("a tag without a space after it", Span::new(end, after)))
}

/// The root's first key, when it is an empty flow collection.
pub(super) fn empty_collection_as_key(tree: &Tree<'_>) -> Option<NodeId> {
    let NodeKind::Mapping(pairs) = tree.node(tree.root?).kind else {
        return None;
    };
    let (key, _) = *pairs.first()?;
    let empty = match tree.node(key).kind {
        NodeKind::Sequence(items) => items.is_empty(),
        NodeKind::Mapping(pairs) => pairs.is_empty(),
        _ => false,
    };
    // go-yaml accepts such a key in a flow map, or after an anchor or tag.
    let first = tree.span(key).start == tree.span(tree.root?).start;
    (empty && first && tree.tag(key).is_none() && tree.anchor(key).is_none()).then_some(key)
}

/// Reports characters that kubectl rejects.
pub(super) fn check_characters(
    text: &str,
    chunk: Span,
    tree: &Tree<'_>,
    problems: &mut Vec<SyntaxProblem>,
) {
    let (breaks, rejected) = find_unusual_characters(text, chunk);
    if let Some((span, character)) = rejected {
        // The parser may have stopped at the same character with a vaguer reason.
        problems.retain(|problem| {
            !(matches!(problem.kind, ProblemKind::Syntax(_)) && problem.span.start == span.start)
        });
        let kind = ProblemKind::ControlCharacter(character);
        problems.push(SyntaxProblem::new(kind, span));
    }
    if breaks.is_empty() {
        return;
    }
    // Between tokens they end a line, unless that is why the parser stopped.
    let stopped = problems
        .iter()
        .any(|problem| matches!(problem.kind, ProblemKind::Syntax(_) | ProblemKind::GaveUp));
    let inside =
        outside_quotes(breaks, tree).into_iter().filter(|(_, in_scalar)| *in_scalar || stopped);
    problems.extend(inside.map(|(span, _)| {
        unportable_problem("a character that YAML 1.1 reads as a line break", span)
    }));
}

/// Finds unquoted characters that are line breaks in YAML 1.1 but not in 1.2.
pub(super) fn line_ends(text: &str, chunk: Span, tree: &Tree<'_>) -> Vec<Span> {
    if text[chunk.range()].is_ascii() {
        return Vec::new();
    }
    outside_quotes(find_unusual_characters(text, chunk).0, tree)
        .into_iter()
        .map(|(span, _)| span)
        .collect()
}

/// A character and its span.
type LocatedChar = (Span, char);

/// Finds YAML 1.1 line breaks, and the first forbidden character, at which kubectl stops.
fn find_unusual_characters(text: &str, chunk: Span) -> (Vec<LocatedChar>, Option<LocatedChar>) {
    let bytes = &text.as_bytes()[..chunk.end as usize];
    let mut breaks: Vec<LocatedChar> = Vec::new();
    let mut offset = chunk.start as usize;
    while let Some(distance) =
        bytes[offset..].iter().position(|byte| !matches!(byte, b' '..=b'~' | b'\n' | b'\r' | b'\t'))
    {
        offset += distance;
        let Some(character) = text[offset..].chars().next() else {
            break;
        };
        let span = Span::new(offset, offset + character.len_utf8());
        match character {
            '\u{85}' | '\u{2028}' | '\u{2029}' => breaks.push((span, character)),
            '\0'..'\u{20}' | '\u{7f}'..'\u{a0}' | '\u{fffe}' | '\u{ffff}' => {
                return (breaks, Some((span, character)));
            }
            _ => {}
        }
        offset = span.end as usize;
        if breaks.len() >= MAX_PROBLEMS {
            break;
        }
    }
    (breaks, None)
}

/// Keeps the line breaks outside quoted scalars, each with whether it is inside a plain scalar.
fn outside_quotes(mut breaks: Vec<LocatedChar>, tree: &Tree<'_>) -> Vec<(Span, bool)> {
    let mut outside = Vec::new();
    let mut next = 0;
    for id in tree.ids() {
        if let NodeKind::Scalar { style, .. } = tree.node(id).kind {
            let span = tree.span(id);
            let quoted = matches!(style, Style::SingleQuoted | Style::DoubleQuoted);
            while let Some((line_break, character)) =
                breaks.get(next).copied().filter(|(line_break, _)| line_break.start < span.end)
            {
                let inside = line_break.start >= span.start;
                if !(quoted && inside && character != '\u{85}') {
                    outside.push((line_break, inside));
                }
                next += 1;
            }
        }
    }
    outside
        .extend(breaks.drain(next.min(breaks.len())..).map(|(line_break, _)| (line_break, false)));
    outside
}

/// A tab preceded on its line only by whitespace and block indicators.
struct LeadingTab {
    at: usize,
    /// Inside quotes, a block scalar or a flow collection, where tabs are content or blanks.
    harmless: bool,
    /// The plain scalar that it follows or continues: go-yaml skips blanks after one if they are
    /// indented enough.
    preceding_scalar: Option<NodeId>,
}

/// Tabs where go-yaml expects indentation or the first token of a line.
pub(super) fn check_tabs(
    text: &str,
    chunk: Span,
    tree: &Tree<'_>,
    problems: &mut Vec<SyntaxProblem>,
) {
    let bytes = &text.as_bytes()[..chunk.end as usize];
    let mut tabs = leading_tabs(bytes, chunk.start as usize);
    if tabs.is_empty() {
        return;
    }
    let mut next = 0;
    let mut last = None;
    for id in tree.ids() {
        let span = tree.span(id).range();
        match tree.node(id).kind {
            NodeKind::Scalar { style, .. } => {
                let plain = style == Style::Plain && !span.is_empty();
                while let Some(tab) = tabs.get_mut(next).filter(|tab| tab.at < span.end) {
                    let inside = tab.at >= span.start;
                    tab.preceding_scalar = if inside { plain.then_some(id) } else { last };
                    tab.harmless |= inside && !plain;
                    next += 1;
                }
                last = plain.then_some(id);
            }
            NodeKind::Sequence(_) | NodeKind::Mapping(_)
                if matches!(bytes.get(span.start), Some(b'[' | b'{')) =>
            {
                let first = tabs.partition_point(|tab| tab.at < span.start);
                tabs[first..]
                    .iter_mut()
                    .take_while(|tab| tab.at < span.end)
                    .for_each(|tab| tab.harmless = true);
            }
            _ => {}
        }
    }
    tabs[next..].iter_mut().for_each(|tab| tab.preceding_scalar = last);
    let columns = parent_columns(bytes, tree, &tabs);
    for tab in tabs.iter().filter(|tab| !tab.harmless) {
        let deep = tab.preceding_scalar.is_some_and(|scalar| {
            let follows = bytes[(tree.span(scalar).end as usize).min(tab.at)..tab.at]
                .iter()
                .all(u8::is_ascii_whitespace);
            // A scalar that is the root has no indentation to keep.
            follows
                && columns
                    .get(&scalar)
                    .is_none_or(|column| tokens::byte_column(bytes, tab.at) > *column)
        });
        if !deep {
            let span = Span::new(tab.at, tab.at + 1);
            problems.push(unportable_problem(
                "a tab where indentation or the first token of a line is expected",
                span,
            ));
        }
    }
}

fn leading_tabs(bytes: &[u8], start: usize) -> Vec<LeadingTab> {
    let mut tabs = Vec::new();
    let mut from = start;
    while let Some(distance) = memchr::memchr(b'\t', &bytes[from..]) {
        let tab = from + distance;
        let mut offset = (tab - tokens::byte_column(bytes, tab)).max(start);
        // A byte follows each of these, at the latest the tab.
        while offset < tab
            && (bytes[offset] == b' '
                || (matches!(bytes[offset], b'-' | b'?' | b':')
                    && matches!(bytes[offset + 1], b' ' | b'\t')))
        {
            offset += 1;
        }
        if offset == tab {
            tabs.push(LeadingTab { at: offset, harmless: false, preceding_scalar: None });
        }
        let Some(end) = memchr::memchr2(b'\n', b'\r', &bytes[tab..]) else {
            break;
        };
        from = tab + end;
        if tabs.len() >= MAX_PROBLEMS {
            break;
        }
    }
    tabs
}

/// The columns of the collections that hold the scalars before tabs.
fn parent_columns(bytes: &[u8], tree: &Tree<'_>, tabs: &[LeadingTab]) -> BTreeMap<NodeId, usize> {
    let scalars: BTreeSet<NodeId> =
        tabs.iter().filter(|tab| !tab.harmless).filter_map(|tab| tab.preceding_scalar).collect();
    let mut columns = BTreeMap::new();
    if scalars.is_empty() {
        return columns;
    }
    for id in tree.ids() {
        let column = || tokens::byte_column(bytes, tree.span(id).start as usize);
        let mut note = |child: &NodeId| {
            if scalars.contains(child) {
                columns.insert(*child, column());
            }
        };
        match tree.node(id).kind {
            NodeKind::Sequence(items) => items.iter().for_each(note),
            NodeKind::Mapping(pairs) => {
                pairs.iter().for_each(|(key, value)| [key, value].into_iter().for_each(&mut note));
            }
            _ => {}
        }
    }
    columns
}
