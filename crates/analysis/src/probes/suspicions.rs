//! Something that a renderer may lose, with a correction that shows whether it does.

use cpcap_base::finding::Edit;
use cpcap_base::source::rendering::InputMistakeKind;
use cpcap_base::source::{Place, Span};
use cpcap_base::yaml::NodeId;

use super::maps::Map;
use super::outcome::ChangedFields;
use super::substitutes::SubstitutedScalar;

#[derive(Clone)]
pub(super) struct Suspicion {
    pub place: Place,
    pub kind: InputMistakeKind,
    pub correction: Vec<Edit>,
    /// The suspected key with its value, or else the suspected text.
    pub extent: Span,
    /// Equal for the same mistake in several entries.
    pub identity: String,
    /// The suspected data. A suspicion is not new if the base has it with the same data.
    pub data: String,
    pub scalar: Option<SubstitutedScalar>,
}

impl Suspicion {
    /// Suspects the entry at `index`, and marks its key.
    pub(super) fn for_entry(
        map: &Map<'_>,
        index: usize,
        kind: InputMistakeKind,
        correction: Vec<Edit>,
    ) -> Self {
        let (key, value) = map.pairs()[index];
        Self {
            data: map.tree.to_json(value).to_string(),
            extent: map.tree.span(key).to(map.tree.span(value)),
            ..Self::for_node(map, key, kind, correction)
        }
    }

    pub(super) fn for_node(
        map: &Map<'_>,
        node: NodeId,
        kind: InputMistakeKind,
        correction: Vec<Edit>,
    ) -> Self {
        let identity = match &kind {
            InputMistakeKind::DuplicateKey { lacks_dash, .. } => format!("twice {lacks_dash}"),
            InputMistakeKind::LateMerge { .. } => String::new(),
            other => format!("{other:?}"),
        };
        Self {
            place: Place { file: map.file, span: map.tree.span(node) },
            kind,
            correction,
            extent: map.tree.span(node),
            identity: format!("{identity} {} {}", map.owner, map.tree.key(node)),
            data: String::new(),
            scalar: None,
        }
    }

    /// Whether it holds only if hiding the suspected text changes nothing.
    pub(super) fn is_about_unread_text(&self) -> bool {
        matches!(
            self.kind,
            InputMistakeKind::MisspelledKey { .. }
                | InputMistakeKind::MisspelledPath { .. }
                | InputMistakeKind::MisplacedKey { .. }
                | InputMistakeKind::DottedKey
                | InputMistakeKind::AliasedSubchart { .. }
                | InputMistakeKind::UnmatchedTarget { .. }
        )
    }

    /// The likeliest suspicions come first, and so are decided before the renders run out.
    pub(super) fn rank(&self) -> u8 {
        match self.kind {
            InputMistakeKind::MisplacedKey { .. } => 3,
            InputMistakeKind::ReplacedScalar { .. } => 2,
            _ if self.is_about_unread_text() => 1,
            _ => 0,
        }
    }

    /// Whether a difference can confirm it. Records what an object has in place of a scalar.
    pub(super) fn may_explain(&mut self, changed: &ChangedFields) -> bool {
        let Some(scalar) = &self.scalar else { return true };
        let Some(found) = scalar.find_rendered(changed) else { return false };
        match &mut self.kind {
            InputMistakeKind::ChangedScalar { rendered, loses_quotes } => {
                *rendered = found;
                *loses_quotes = scalar.loses_quotes(changed);
            }
            InputMistakeKind::ReplacedScalar { rendered } => *rendered = found,
            _ => {}
        }
        true
    }
}

/// Returns the edit that gives a key a name which nothing reads.
pub(super) fn hide_key(key: Span) -> Edit {
    Edit::new(key, format!("\"cpcapHidden{}\"", key.start))
}
