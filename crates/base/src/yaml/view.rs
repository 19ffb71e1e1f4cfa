//! Allocation-free access to a tree, with aliases followed, merge keys applied and scalars typed.

use std::slice;

use super::resolve::{self, ResolvedScalar};
use super::tree::{Anchor, MappingEntry, NodeId, NodeKind, NodeValue, Style, Tag, Tree, key_bit};
use crate::short_strings::strings_equal;

/// The effective entries of a mapping. See [`Tree::entries`].
#[derive(Clone, Debug)]
pub enum MappingEntries<'t> {
    /// They are the written ones.
    Written(slice::Iter<'t, (NodeId, NodeId)>),
    /// Merges were applied or duplicates dropped.
    Effective(slice::Iter<'t, MappingEntry>),
}

impl Iterator for MappingEntries<'_> {
    type Item = MappingEntry;

    #[inline]
    fn next(&mut self) -> Option<MappingEntry> {
        match self {
            Self::Written(pairs) => pairs.next().map(|&(key, value)| MappingEntry { key, value }),
            Self::Effective(entries) => entries.next().copied(),
        }
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        match self {
            Self::Written(pairs) => pairs.size_hint(),
            Self::Effective(entries) => entries.size_hint(),
        }
    }
}

impl ExactSizeIterator for MappingEntries<'_> {}

impl Tree<'_> {
    /// The outermost node; none when nothing was read.
    #[must_use]
    pub fn root(&self) -> Option<NodeId> {
        self.root
    }

    /// The source text of a node.
    #[must_use]
    pub fn raw<'a>(&self, id: NodeId, text: &'a str) -> &'a str {
        text.get(self.span(id).range()).unwrap_or("")
    }

    /// The explicit tag of the node as written.
    #[must_use]
    pub fn tag(&self, id: NodeId) -> Option<&Tag> {
        self.side_tables().tags.get(&id)
    }

    /// The anchor of the node as written.
    #[must_use]
    pub fn anchor(&self, id: NodeId) -> Option<&Anchor> {
        self.side_tables().anchors.get(&id)
    }

    /// Whether the input is truncated inside this value.
    #[must_use]
    pub fn is_open(&self, id: NodeId) -> bool {
        self.side_tables().open.contains(&id)
    }

    /// The meaning of the node, with aliases followed.
    #[must_use]
    #[inline]
    pub fn value(&self, id: NodeId) -> NodeValue<'_> {
        match self.obvious_string(id) {
            Some(text) => NodeValue::String(text),
            None => self.collection(id).unwrap_or_else(|| self.any_value(id)),
        }
    }

    /// Whether a scalar is obviously a string.
    #[inline]
    fn is_text(&self, text: &str, style: Style) -> bool {
        (style != Style::Plain || !self.json && !resolve::may_be_typed(text.as_bytes()))
            && self.side_tables().tags.is_empty()
    }

    #[inline(never)]
    fn any_value(&self, id: NodeId) -> NodeValue<'_> {
        let id = self.target(id);
        let (text, style) = match self.node(id).kind {
            NodeKind::Scalar { text, style } => (text, style),
            NodeKind::Sequence(_) => return NodeValue::Sequence,
            NodeKind::Mapping(_) => return NodeValue::Mapping,
            NodeKind::Alias(_) => return NodeValue::Invalid,
        };
        if self.is_text(text, style) {
            return NodeValue::String(text);
        }
        match self.scalar(id, text, style) {
            None => NodeValue::Invalid,
            Some(ResolvedScalar::Null) => NodeValue::Null,
            Some(ResolvedScalar::Bool(value)) => NodeValue::Bool(value),
            Some(ResolvedScalar::Int(value)) => NodeValue::Int(value),
            Some(ResolvedScalar::Float(value)) if value.is_finite() => NodeValue::Float(value),
            Some(ResolvedScalar::Float(_)) => NodeValue::Invalid,
            Some(ResolvedScalar::Text) => {
                NodeValue::String(self.side_tables().decoded.get(&id).map_or(text, String::as_str))
            }
        }
    }

    /// Resolves a scalar. Returns `None` if its tag does not match.
    pub(super) fn scalar(&self, id: NodeId, text: &str, style: Style) -> Option<ResolvedScalar> {
        if let Some(tag) = self.side_tables().tags.get(&id) {
            let resolved = resolve::resolve_tagged(&tag.name, text).ok()?;
            let binary = resolve::core_type(&tag.name) == Some("binary");
            return (!binary || self.side_tables().decoded.contains_key(&id)).then_some(resolved);
        }
        Some(match style {
            Style::Plain if self.json => resolve::json_literal(text),
            Style::Plain => resolve::resolve_plain(text),
            _ => ResolvedScalar::Text,
        })
    }

    /// The text of a key as the server sees it: `yes` is `true`, `0x10` is `16`. Empty for a
    /// collection.
    #[must_use]
    #[inline]
    pub fn key(&self, id: NodeId) -> &str {
        match self.borrowed_scalar(id) {
            Some((text, _)) if self.has_usual_keys() => text,
            _ => self.any_key(id),
        }
    }

    /// Whether no key needs conversion, which is the common case.
    #[inline]
    fn has_usual_keys(&self) -> bool {
        self.is_plain()
            || self.side_tables().key_texts.is_empty() && self.side_tables().decoded.is_empty()
    }

    #[inline(never)]
    fn any_key(&self, id: NodeId) -> &str {
        if let Some(text) = self.side_tables().key_texts.get(&id) {
            return text;
        }
        let target = self.target(id);
        match self.node(target).kind {
            NodeKind::Scalar { text, .. } => {
                self.side_tables().decoded.get(&target).map_or(text, String::as_str)
            }
            _ => "",
        }
    }

    /// The elements of a list, aliases followed; nothing for any other node.
    #[must_use]
    pub fn items(&self, id: NodeId) -> &[NodeId] {
        match self.node(self.target(id)).kind {
            NodeKind::Sequence(items) => items,
            _ => &[],
        }
    }

    /// The entries of a map, with aliases, merge keys and duplicates resolved. Empty for other
    /// nodes.
    #[must_use]
    #[inline]
    pub fn entries(&self, id: NodeId) -> MappingEntries<'_> {
        let id = self.target(id);
        if !self.is_plain()
            && let Some(entries) = self.side_tables().effective.get(&id)
        {
            return MappingEntries::Effective(entries.iter());
        }
        MappingEntries::Written(self.written_pairs(id).iter())
    }

    /// The [entries](Self::entries) of a map, each with the text of its key.
    pub fn named_entries(&self, id: NodeId) -> Vec<(&str, MappingEntry)> {
        self.entries(id).map(|entry| (self.key(entry.key), entry)).collect()
    }

    /// Returns `None` for a value of any other type.
    pub fn string(&self, id: NodeId) -> Option<&str> {
        match self.value(id) {
            NodeValue::String(text) => Some(text),
            _ => None,
        }
    }

    /// Whether a node is a map, a list, or an alias of one.
    pub fn is_collection(&self, id: NodeId) -> bool {
        matches!(self.value(id), NodeValue::Mapping | NodeValue::Sequence)
    }

    /// The entries that are overridden by a duplicate key.
    pub fn replaced(&self, id: NodeId) -> impl Iterator<Item = MappingEntry> {
        let effective =
            self.side_tables().effective.get(&self.target(id)).map_or(&[][..], Vec::as_slice);
        let pairs = match effective {
            [] => &[],
            _ => self.written_pairs(self.target(id)),
        };
        let is_replaced = |entry: &MappingEntry| {
            effective
                .iter()
                .any(|kept| kept.key != entry.key && self.key(kept.key) == self.key(entry.key))
        };
        pairs.iter().map(|&(key, value)| MappingEntry { key, value }).filter(is_replaced)
    }

    /// The effective entry of a map under a key, as the server sees keys.
    #[must_use]
    pub fn get(&self, mapping: NodeId, key: &str) -> Option<MappingEntry> {
        if self.key_bits(mapping) & key_bit(key.as_bytes()) == 0 {
            return None;
        }
        self.search(mapping, key)
    }

    /// Like [`Self::get`], for a caller that has tested [`Self::key_bits`].
    #[inline(always)]
    pub(crate) fn search(&self, mapping: NodeId, key: &str) -> Option<MappingEntry> {
        if !self.is_plain() {
            return self.find_entry(mapping, key);
        }
        for &(candidate, value) in self.written_pairs(mapping) {
            match self.plain_scalar_equals(candidate, key) {
                Some(false) => {}
                Some(true) => {
                    return Some(MappingEntry { key: candidate, value });
                }
                None => return self.find_entry(mapping, key),
            }
        }
        None
    }

    /// The general case of [`Self::get`]: quoted or converted keys, aliases and merges.
    #[inline(never)]
    fn find_entry(&self, mapping: NodeId, key: &str) -> Option<MappingEntry> {
        self.entries(mapping).find(|entry| strings_equal(self.key(entry.key), key))
    }
}
