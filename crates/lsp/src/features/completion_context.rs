//! Determines the completion context. A half-typed line rarely parses correctly, so its indentation
//! decides which map or list it belongs to.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_base::model::schema::{Shape, Type};
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeKind, Tree};

use super::fields::{EnclosingNode, enclosing_nodes};

/// The line under the cursor.
#[derive(Clone, Copy)]
pub(super) struct CursorLine<'t> {
    /// The column of the first key, after any dashes.
    pub column: usize,
    /// The column of the first dash.
    pub dash: usize,
    /// Whether the line starts a list item.
    pub is_element: bool,
    /// The line's key, if the cursor is in its value.
    pub key: Option<&'t str>,
    /// The word being completed, split at the cursor.
    pub word: [&'t str; 2],
    /// Whether a colon already follows the word.
    pub is_key: bool,
    /// Whether the cursor is in a flow collection.
    pub in_brackets: bool,
    pub start: u32,
}

/// Parses the line at an offset. `None` inside a comment.
pub(super) fn parse_line<'t>(file: &ParsedFile<'t>, byte: u32) -> Option<CursorLine<'t>> {
    let span = file.source.line_span(file.source.line_index(byte));
    let before = file.text.get(span.start as usize..byte as usize)?;
    let mut column = before.len() - before.trim_start_matches(' ').len();
    let dash = column;
    let mut is_element = false;
    while before[column..].starts_with("- ") {
        is_element = true;
        let rest = &before[column + 1..];
        column = before.len() - rest.trim_start_matches(' ').len();
    }
    let rest = &before[column..];
    if rest.starts_with('#') || rest.contains(" #") {
        return None;
    }
    let (key, prefix) = match rest.split_once(": ") {
        Some((key, value)) => {
            let value = value.trim_start_matches(' ');
            let last = value.rsplit(['{', '[', ',', ' ', '"', '\'']).next();
            (Some(key), last.unwrap_or(value))
        }
        None => (None, rest),
    };
    let (behind, is_key) = word_suffix(file.text, byte, prefix, false)?;
    Some(CursorLine {
        column,
        dash,
        is_element,
        key: key.map(|key| key.trim_matches(['"', '\''])),
        word: [prefix, behind],
        is_key,
        in_brackets: false,
        start: span.start,
    })
}

/// The rest of the word that starts with `prefix`, and whether a colon follows it.
fn word_suffix<'t>(
    text: &'t str,
    byte: u32,
    prefix: &str,
    in_brackets: bool,
) -> Option<(&'t str, bool)> {
    let (before, rest) = text.split_at_checked(byte as usize)?;
    let rest = rest.split(['\n', '\r']).next()?;
    let quote = before
        .strip_suffix(prefix)
        .and_then(|before| before.chars().next_back())
        .filter(|last| matches!(last, '"' | '\''));
    let is_end = |(index, c): &(usize, char)| {
        let next = rest[index + c.len_utf8()..].chars().next();
        match c {
            '"' | '\'' => true,
            _ if quote.is_some() => false,
            ',' | '[' | ']' | '{' | '}' if in_brackets => true,
            ':' => next.is_none_or(|next| next.is_whitespace() || in_brackets),
            c => c.is_whitespace(),
        }
    };
    let end = rest.char_indices().find(is_end);
    let end = end.map_or(rest.len(), |(index, _)| index);
    let mut after = &rest[end..];
    if let Some(quote) = quote {
        after = after.trim_prefix(quote);
    }
    Some((&rest[..end], after.trim_start().starts_with(':')))
}

/// The map or list that a line belongs to.
pub(super) struct CompletionContext<'t> {
    /// The struct type of the enclosing map.
    pub owner: Option<&'static Type>,
    /// The schema type of the enclosing map.
    pub shape: Option<Shape>,
    /// The keys that the map already has.
    pub keys: BTreeSet<&'t str>,
    /// The enclosing nodes, outermost first.
    pub enclosing: Vec<EnclosingNode>,
    /// The key of the enclosing list, if the line is an item in a list of strings.
    pub list: Option<&'t str>,
    /// The other elements of that list.
    pub others: Vec<&'t str>,
}

/// The completion context inside a flow collection.
pub(super) fn flow_context<'t>(
    item: &'t DecodedObject<'_>,
    file: &ParsedFile<'t>,
    byte: u32,
) -> Option<(CursorLine<'t>, CompletionContext<'t>)> {
    let tree = &item.document.tree;
    let levels = enclosing_nodes(item, byte);
    let depth = levels.iter().rposition(|level| {
        let span = tree.span(level.node);
        let text = file.text.get(span.range()).unwrap_or_default();
        span.start < byte && byte < span.end && text.starts_with(['{', '['])
    })?;
    let level = levels[depth];
    // Brackets inside a scalar do not open a nested collection.
    let is_innermost = levels[depth + 1..]
        .iter()
        .all(|inner| matches!(tree.node(inner.node).kind, NodeKind::Scalar { .. }));
    let open = tree.span(level.node).start as usize;
    let (start, written) = last_flow_item(file.text.get(open + 1..byte as usize)?)?;
    if !is_innermost {
        return None;
    }
    let is_here = |span: Span| (start + open + 1) as u32 <= span.end && span.start <= byte;
    let is_map = matches!(tree.node(level.node).kind, NodeKind::Mapping(_));
    let (key, prefix) = match split_entry(written) {
        Some((key, value)) if is_map => (Some(key), value),
        _ => (None, written),
    };
    let prefix = prefix.trim_start().trim_start_matches(['"', '\'']);
    let (behind, is_key) = word_suffix(file.text, byte, prefix, true)?;
    let line = CursorLine {
        column: 0,
        dash: 0,
        is_element: false,
        key: key.map(|key| key.trim().trim_matches(['"', '\''])),
        word: [prefix, behind],
        is_key,
        in_brackets: true,
        start: file.source.line_span(file.source.line_index(byte)).start,
    };
    if is_map {
        let others = tree.entries(level.node);
        let others = others.filter(|entry| !is_here(tree.span(entry.key)));
        let keys = others.map(|entry| tree.key(entry.key)).collect();
        return Some((line, CompletionContext::new(level.shape, keys, levels[..=depth].to_vec())));
    }
    let around = levels.get(..depth)?.to_vec();
    let is_texts = matches!(level.shape, Some(Shape::List(Shape::String)));
    let shape = if is_texts { around.last().and_then(|level| level.shape) } else { None };
    let mut context = CompletionContext::new(shape, BTreeSet::new(), around);
    if is_texts {
        context.list = level.key.map(|key| tree.key(key));
        context.others = list_strings(tree, level, |span| !is_here(span));
    }
    Some((line, context))
}

/// The strings in a list whose location satisfies `wanted`.
fn list_strings<'t>(
    tree: &'t Tree<'_>,
    list: EnclosingNode,
    is_wanted: impl Fn(Span) -> bool,
) -> Vec<&'t str> {
    tree.items(list.node)
        .iter()
        .filter(|node| is_wanted(tree.span(**node)))
        .filter_map(|node| tree.string(*node))
        .collect()
}

/// The offset and text of the item after the last top-level comma. `None` inside nested brackets.
fn last_flow_item(text: &str) -> Option<(usize, &str)> {
    let mut start = 0;
    let mut depth = 0_usize;
    let mut quote = None;
    let mut last = ' ';
    for (index, character) in text.char_indices() {
        match (quote, character) {
            (Some(open), _) if open == character => quote = None,
            (Some(_), _) => {}
            // A quote in the middle of a word is an ordinary character.
            (None, '"' | '\'') if !last.is_alphanumeric() => quote = Some(character),
            (None, '{' | '[') => depth += 1,
            (None, '}' | ']') => depth = depth.checked_sub(1)?,
            (None, ',') if depth == 0 => start = index + 1,
            _ => {}
        }
        last = character;
    }
    (depth == 0).then(|| (start, &text[start..]))
}

/// Splits a flow entry into key and value.
fn split_entry(text: &str) -> Option<(&str, &str)> {
    let is_colon = |index: &usize| {
        let key = text[..*index].trim_end();
        let rest = &text[index + 1..];
        rest.starts_with([' ', '\n', '\r']) || key.ends_with(['"', '\''])
    };
    let index = text.match_indices(':').map(|(index, _)| index).find(is_colon)?;
    Some((&text[..index], &text[index + 1..]))
}

/// Infers the completion context of a block-style line from the preceding lines.
pub(super) fn block_context<'t>(
    item: &'t DecodedObject<'_>,
    file: &ParsedFile<'_>,
    line: &CursorLine<'_>,
) -> Option<CompletionContext<'t>> {
    let before = trim_trailing_comments(file.text.get(..line.start as usize)?);
    let offset = Span::at(before.len().checked_sub(1)?).start;
    let tree = &item.document.tree;
    // Each document has its own tree.
    if file.document_at(offset)?.index != item.document.index {
        return None;
    }
    let levels = enclosing_nodes(item, offset);
    if let Some(context) = find_list_context(tree, &levels, file, line) {
        return Some(context);
    }
    let column = |level: &EnclosingNode| first_column(tree, *level, file);
    if let Some(index) = levels.iter().rposition(|level| column(level) == Some(line.column)) {
        let level = levels[index];
        let keys = if line.is_element {
            BTreeSet::new()
        } else {
            // Exclude the key on this line, since it is being edited.
            let is_here = |offset: u32| {
                file.source.line_span(file.source.line_index(offset)).start == line.start
            };
            tree.entries(level.node)
                .filter(|entry| !is_here(tree.span(entry.key).start))
                .map(|entry| tree.key(entry.key))
                .collect()
        };
        return Some(CompletionContext::new(level.shape, keys, levels[..=index].to_vec()));
    }
    // The first line below a key that has no value yet.
    let deepest = levels.last()?;
    let is_below = levels
        .iter()
        .filter_map(column)
        .next_back()
        .is_none_or(|column| column < line.column || line.is_element);
    let shape = match deepest.shape {
        Some(Shape::List(inner)) => Some(*inner),
        shape => shape,
    };
    is_below.then(|| CompletionContext::new(shape, BTreeSet::new(), levels.clone()))
}

/// Removes the comment lines and whitespace at the end of `text`.
fn trim_trailing_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_end();
        let start = text.rfind('\n').map_or(0, |index| index + 1);
        if !text[start..].trim_start().starts_with('#') {
            return text;
        }
        text = &text[..start];
    }
}

/// The completion context of an item in a list of strings.
fn find_list_context<'t>(
    tree: &'t Tree<'_>,
    levels: &[EnclosingNode],
    file: &ParsedFile<'_>,
    line: &CursorLine<'_>,
) -> Option<CompletionContext<'t>> {
    if !line.is_element || line.key.is_some() {
        return None;
    }
    let depth = levels.iter().rposition(|level| {
        let is_texts =
            matches!(level.shape, Some(Shape::List(element)) if matches!(element, Shape::String));
        let key = level.key.map(|key| find_column(tree.span(key).start, file));
        is_texts && key.is_some_and(|column| column <= line.dash)
    })?;
    let around = levels.get(..depth)?.to_vec();
    let mut context = CompletionContext::new(around.last()?.shape, BTreeSet::new(), around);
    context.list = levels[depth].key.map(|key| tree.key(key));
    let current_line = file.source.line_index(line.start);
    let is_elsewhere = |span: Span| file.source.line_index(span.start) != current_line;
    context.others = list_strings(tree, levels[depth], is_elsewhere);
    Some(context)
}

fn find_column(byte: u32, file: &ParsedFile<'_>) -> usize {
    let line = file.source.line_span(file.source.line_index(byte));
    (byte - line.start) as usize
}

impl<'t> CompletionContext<'t> {
    /// The names of the enclosing fields, outermost first.
    pub(crate) fn field_path(&self) -> Vec<&'static str> {
        self.enclosing.iter().filter_map(EnclosingNode::field_name).collect()
    }

    fn new(shape: Option<Shape>, keys: BTreeSet<&'t str>, around: Vec<EnclosingNode>) -> Self {
        let owner = match shape {
            Some(Shape::Object(owner)) => Some(owner),
            _ => None,
        };
        Self { owner, shape, keys, enclosing: around, list: None, others: Vec::new() }
    }
}

/// The column of the first key of a block map.
fn first_column(tree: &Tree<'_>, level: EnclosingNode, file: &ParsedFile<'_>) -> Option<usize> {
    let NodeKind::Mapping(pairs) = tree.node(level.node).kind else {
        return None;
    };
    Some(find_column(tree.span(pairs.first()?.0).start, file))
}
