//! Finds what a renderer may lose, and proposes a correction with which to find out.

use std::collections::HashSet;

use super::maps::Map;
use super::output::{Scalar, list_scalars};
use crate::base::finding::Edit;
use crate::base::source::rendering::InputMistakeKind;
use crate::base::source::{Place, Sources, Span};
use crate::base::yaml::{NodeId, NodeKind, NodeValue, Style};

/// Go templates print a number from this size on with an exponent.
const FIRST_WITH_EXPONENT: i128 = 1_000_000;

pub(super) struct Suspicion {
    pub place: Place,
    pub kind: InputMistakeKind,
    pub correction: Vec<Edit>,
    /// What the correction should bring into the output.
    pub values: Vec<Scalar>,
}

impl Suspicion {
    /// Whether it holds only if hiding the suspected text changes nothing.
    pub(super) fn is_about_unread_text(&self) -> bool {
        matches!(
            self.kind,
            InputMistakeKind::MisspelledKey { .. }
                | InputMistakeKind::MisspelledPath { .. }
                | InputMistakeKind::MisplacedKey { .. }
                | InputMistakeKind::UnmatchedTarget { .. }
        )
    }
}

/// Starts the name of a key that [`hide_key`] has renamed.
pub(super) const HIDDEN_KEY: &str = "cpcapHidden";

/// Returns the edit that gives a key a name which nothing reads.
pub(super) fn hide_key(key: Span) -> Edit {
    Edit::new(key, format!("\"{HIDDEN_KEY}{}\"", key.start))
}

/// Suspects the keys that a map has twice, with different values.
pub(super) fn suspect_duplicates(
    map: &Map<'_>,
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let tree = map.tree;
    let source = sources.get(map.file);
    let pairs = map.pairs();
    let mut seen = HashSet::new();
    let mut found: Vec<Suspicion> = Vec::new();
    let mut dash = None;
    for &(key, value) in pairs {
        let name = tree.key(key);
        if seen.insert(name) || name == "<<" {
            continue;
        }
        let Some(&(first_key, first_value)) =
            pairs.iter().find(|(first, _)| tree.key(*first) == name)
        else {
            continue;
        };
        let span = tree.span(key);
        let first = tree.span(first_key);
        let line = source.line_span(source.line_index(span.start));
        let indentation = source.slice(Span { end: span.start, ..line });
        let is_block_item =
            map.is_list_item && source.text()[..first.range().start].ends_with("- ");
        if dash.is_none()
            && is_block_item
            && indentation.len() >= 2
            && indentation.trim().is_empty()
        {
            dash = Some((first, span));
        }
        if tree.to_json(first_value) != tree.to_json(value) {
            found.push(Suspicion {
                place: Place { file: map.file, span },
                kind: InputMistakeKind::DuplicateKey { first, lacks_dash: false },
                correction: vec![hide_key(span)],
                values: list_scalars(tree, name, first_value),
            });
        }
    }
    // Without its dash, an entry repeats all keys of the one above it. That is one mistake.
    match dash {
        Some((first, span)) if !found.is_empty() => suspicions.push(Suspicion {
            place: Place { file: map.file, span },
            kind: InputMistakeKind::DuplicateKey { first, lacks_dash: true },
            correction: vec![Edit::new(Span { start: span.start - 2, end: span.start }, "- ")],
            values: found.into_iter().flat_map(|suspicion| suspicion.values).collect(),
        }),
        _ => suspicions.append(&mut found),
    }
}

/// Suspects the numbers in a map that do not print as they are written, such as `4.10` and `007`.
/// `has_exponent` says whether the output has a number such as `2.023041e+07`.
pub(super) fn suspect_numbers(map: &Map<'_>, has_exponent: bool, suspicions: &mut Vec<Suspicion>) {
    for &(key, value) in map.pairs() {
        suspect_number(map, key, has_exponent, suspicions);
        suspect_number(map, value, has_exponent, suspicions);
    }
}

fn suspect_number(
    map: &Map<'_>,
    node: NodeId,
    has_exponent: bool,
    suspicions: &mut Vec<Suspicion>,
) {
    let text = match map.tree.node(node).kind {
        NodeKind::Scalar { text, style: Style::Plain }
            if matches!(text.as_bytes(), [b'0'..=b'9', ..]) =>
        {
            text
        }
        NodeKind::Sequence(items) => {
            for item in items {
                suspect_number(map, *item, has_exponent, suspicions);
            }
            return;
        }
        _ => return,
    };
    let is_changed = match map.tree.value(node) {
        NodeValue::Int(number) => {
            number.to_string() != text || has_exponent && number >= FIRST_WITH_EXPONENT
        }
        NodeValue::Float(number) => number.to_string() != text || has_exponent,
        _ => false,
    };
    if is_changed {
        let span = map.tree.span(node);
        suspicions.push(Suspicion {
            place: Place { file: map.file, span },
            kind: InputMistakeKind::ChangedNumber,
            correction: vec![Edit::new(span, format!("\"{text}\""))],
            values: vec![Scalar { key: String::new(), text: text.to_owned(), is_string: true }],
        });
    }
}
