//! Reads text by its indentation: templates, damaged documents, comments and YAML inside strings.

use std::ops::Range;

use super::keys::{KeyRole, names_authorization, names_credential};
use super::text::{PRIVATE_KEY_BOUNDARY, declares_secret_kind, is_credential_comment};
use super::{MapIdentity, Scope, Secrecy, ValueContext};
use crate::sort::StableSort as _;

const CONFLICT_START: &str = "<<<<<<<";
const CONFLICT_SIDES: [&str; 3] = [CONFLICT_START, "|||||||", "======="];
const CONFLICT_END: &str = ">>>>>>>";
/// The `name` of a `value` is at most this many lines away.
const NAME_REACH: usize = 16;

pub(super) struct ScannedLine {
    /// The whole line, without its line break.
    pub range: Range<usize>,
    /// What follows the key, including a comment.
    pub rest: Range<usize>,
    pub comment: Range<usize>,
    context: ValueContext,
    pub has_secret_value: bool,
    pub has_secret_comment: bool,
}

impl ScannedLine {
    /// Whether the line has a secret, or a key whose secrets follow.
    pub(super) fn is_about_secret(&self) -> bool {
        self.has_secret_value || self.context.holds_credentials()
    }
}

/// Classifies the lines of `text[range]`, except for blank ones and Git's conflict markers.
pub(super) fn scan_lines(text: &str, range: Range<usize>) -> Vec<ScannedLine> {
    // Without a tree, it is unknown which map a `kind` belongs to.
    let is_secret = declares_secret_kind(&text[range.clone()]);
    let scan_side = |side| classify_lines(text, &read_lines(text, range.clone(), side), is_secret);
    if !text[range.clone()].contains(CONFLICT_START) {
        return scan_side(CONFLICT_START);
    }
    // Each side of a conflict continues the lines above it. The strictest reading of a line counts.
    let mut scanned: Vec<_> = CONFLICT_SIDES.into_iter().flat_map(scan_side).collect();
    scanned.stable_sort_by_key(|line| (line.range.start, !line.has_secret_value));
    scanned.dedup_by_key(|line| line.range.start);
    scanned
}

/// Of each conflict, reads only the lines after the marker `side`.
fn read_lines<'t>(text: &'t str, range: Range<usize>, side: &str) -> Vec<Line<'t>> {
    let mut lines = Vec::new();
    let mut start = range.start;
    let mut current_side = None;
    for line in text[range].split(['\n', '\r']) {
        let word = line.split(' ').next().unwrap_or_default();
        if word == CONFLICT_START || current_side.is_some() && CONFLICT_SIDES.contains(&word) {
            current_side = Some(word);
        } else if word == CONFLICT_END {
            current_side = None;
        } else if !line.trim().is_empty() && current_side.is_none_or(|current| current == side) {
            lines.push(Line::parse(line.trim_end(), start));
        }
        start += line.len() + 1;
    }
    lines
}

fn classify_lines(text: &str, lines: &[Line<'_>], is_secret: bool) -> Vec<ScannedLine> {
    let mut enclosing: Vec<(usize, ValueContext)> = Vec::new();
    let mut is_in_private_key = false;
    let mut scanned = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let depth = enclosing.partition_point(|(column, _)| *column < line.column);
        if line.has_indentation() {
            enclosing.truncate(depth);
        }
        let mut context = enclosing.last().map(|(_, context)| *context).unwrap_or_default();
        if line.starts_item
            && let Some(previous) = lines[..index].last()
        {
            let item = text[previous.range.clone()].trim_start().strip_prefix("- ");
            context = context.enter_item(item.unwrap_or_default());
        }
        if let Some(key) = line.key {
            let name = find_name(lines, index);
            context = context.enter(key, MapIdentity { is_secret, name, ..MapIdentity::default() });
            enclosing.push((line.column, context));
        }
        let is_header = matches!(line.key, Some("apiVersion" | "kind"));
        let value = line.value.trim_matches(['"', '\'', ',']);
        let has_value = value.contains(|c| !"|>-+{}[]~".contains(c)) && value != "null";
        // In flow style, the value of a name can be a map or a list.
        let holds_secret = context.scope == Scope::SecretName && value.starts_with(['{', '['])
            || context.classify(value) == Secrecy::Secret;
        let has_secret_value = is_in_private_key || has_value && holds_secret;
        if value.contains(PRIVATE_KEY_BOUNDARY) {
            is_in_private_key = !text[line.range.clone()].contains("-END ");
        }
        let has_rest = !is_header && (has_value || !line.comment.is_empty()) || has_secret_value;
        scanned.push(ScannedLine {
            range: line.range.clone(),
            rest: if has_rest { line.value_start } else { line.range.end }..line.range.end,
            comment: line.range.end - line.comment.len()..line.range.end,
            context,
            has_secret_value,
            has_secret_comment: is_credential_comment(line.comment),
        });
    }
    scanned
}

/// Finds the `name` of a credential next to a `value`, in the same list item.
fn find_name<'t>(lines: &[Line<'t>], index: usize) -> Option<&'t str> {
    let value_line = &lines[index];
    if !value_line.key?.eq_ignore_ascii_case("value") {
        return None;
    }
    // The indentation of an adjacent line may be what is damaged.
    let is_sibling = |other: usize| {
        let line = &lines[other];
        other.abs_diff(index) == 1 || line.column >= value_line.column || !line.has_indentation()
    };
    let above =
        (0..index).rev().take_while(|other| !lines[other + 1].starts_item && is_sibling(*other));
    let below = (index + 1..lines.len())
        .take_while(|other| !lines[*other].starts_item && is_sibling(*other));
    above
        .take(NAME_REACH)
        .chain(below.take(NAME_REACH))
        .map(|other| &lines[other])
        .find(|line| match line.key {
            Some("name") => names_credential(line.value) || names_authorization(line.value),
            Some("key") => names_authorization(line.value),
            _ => false,
        })
        .map(|line| line.value)
}

struct Line<'t> {
    range: Range<usize>,
    /// The column of the content, after the dash of a list item.
    column: usize,
    starts_item: bool,
    is_at_margin: bool,
    key: Option<&'t str>,
    value_start: usize,
    value: &'t str,
    comment: &'t str,
}

impl<'t> Line<'t> {
    fn parse(text: &'t str, start: usize) -> Self {
        let content = text.trim_start_matches([' ', '\t', '-']);
        let column = text.len() - content.len();
        let (key, rest) = match split_key(content) {
            Some((key, rest)) => (Some(key), rest.trim_start()),
            None => (None, content),
        };
        let comment_start = if rest.starts_with('#') { Some(0) } else { rest.find(" #") };
        let (value, comment) = rest.split_at(comment_start.unwrap_or(rest.len()));
        Self {
            range: start..start + text.len(),
            column,
            starts_item: text[..column].contains('-'),
            is_at_margin: !text.starts_with([' ', '\t']) && !text.starts_with("- "),
            key,
            value_start: start + text.len() - rest.len(),
            value: value.trim_end(),
            comment: comment.trim_start(),
        }
    }

    /// Comments and template actions can start in any column, and pasted text starts at the margin.
    fn has_indentation(&self) -> bool {
        self.key.is_some()
            || !self.is_at_margin && !self.value.is_empty() && !self.value.starts_with("{{")
    }
}

/// Splits a line after its key. The key of a credential counts even if its colon was forgotten.
fn split_key(content: &str) -> Option<(&str, &str)> {
    let (word, rest) = content.split_once([' ', '\t']).unwrap_or((content, ""));
    let is_name = word.chars().all(|c| c.is_alphabetic() || "_-".contains(c));
    if is_name && (names_credential(word) || KeyRole::classify(word) == KeyRole::Data) {
        return Some((word, rest));
    }
    let entry = content.split_once(": ").or_else(|| Some((content.strip_suffix(':')?, "")));
    let (key, rest) = entry.filter(|(key, _)| !key.contains(['{', '[', '#', '=', ':']))?;
    Some((key.trim_matches(['"', '\'', ' ']), rest))
}
