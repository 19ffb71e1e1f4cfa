//! Converts a tree to the JSON that kubectl sends, and measures or merges such JSON.

use std::collections::BTreeMap;

use serde_json::{Map, Number, Value as Json};

use super::number;
use super::tree::{NodeId, NodeKind, NodeValue, Tree};

impl Tree<'_> {
    /// The JSON that kubectl would send for this node. Integers are exact, floats have Go's text,
    /// JSON numbers keep theirs (but for the case of the exponent); a value that JSON lacks is
    /// null.
    #[must_use]
    pub fn to_json(&self, id: NodeId) -> Json {
        match self.value(id) {
            NodeValue::Null | NodeValue::Invalid => Json::Null,
            NodeValue::Bool(value) => Json::Bool(value),
            NodeValue::Int(_) | NodeValue::Float(_) => {
                self.number_text(id).parse::<Number>().map_or(Json::Null, Json::Number)
            }
            NodeValue::String(text) => Json::String(text.to_owned()),
            NodeValue::Sequence => {
                Json::Array(self.items(id).iter().map(|item| self.to_json(*item)).collect())
            }
            NodeValue::Mapping => {
                let mut map = Map::new();
                for entry in self.entries(id) {
                    map.insert(self.key(entry.key).to_owned(), self.to_json(entry.value));
                }
                Json::Object(map)
            }
        }
    }

    /// Whether two nodes have the same JSON value. Only scalars and reordered mappings are converted.
    pub fn has_same_json(&self, id: NodeId, other: &Tree<'_>, other_id: NodeId) -> bool {
        let is_same = |left: NodeId, right: NodeId| self.has_same_json(left, other, right);
        match (self.value(id), other.value(other_id)) {
            (NodeValue::String(left), NodeValue::String(right)) => left == right,
            _ if self.has_same_text(id, other, other_id) => true,
            (NodeValue::Sequence, NodeValue::Sequence) => {
                let left = self.items(id);
                let right = other.items(other_id);
                left.len() == right.len()
                    && left.iter().zip(right).all(|(left, right)| is_same(*left, *right))
            }
            (NodeValue::Mapping, NodeValue::Mapping) if self.keys(id).eq(other.keys(other_id)) => {
                let mut entries = self.entries(id).zip(other.entries(other_id)).enumerate();
                // Of duplicate keys, the last one counts.
                entries.all(|(index, (left, right))| {
                    is_same(left.value, right.value)
                        || self.keys(id).skip(index + 1).any(|key| key == self.key(left.key))
                })
            }
            _ => self.to_json(id) == other.to_json(other_id),
        }
    }

    /// Whether two collections are written in the same way, and so are equal. Most of a large
    /// manifest is, in two revisions.
    pub fn has_same_text(&self, id: NodeId, other: &Tree<'_>, other_id: NodeId) -> bool {
        let text = self.raw(id, self.text());
        let is_same = self.is_verbatim()
            && other.is_verbatim()
            && self.json == other.json
            && self.collection(id).is_some()
            && text == other.raw(other_id, other.text());
        // A flow collection does not depend on its margin, which in JSON can be as long as the file.
        is_same
            && !may_have_block_scalar(text)
            && (text.starts_with(['[', '{']) || self.find_margin(id) == other.find_margin(other_id))
    }

    /// The text of an entry, if that alone determines its value.
    pub(crate) fn entry_text(&self, entry: super::MappingEntry) -> Option<&str> {
        let text = self.text().get(self.span(entry.key).to(self.span(entry.value)).range())?;
        (self.is_verbatim() && !may_have_block_scalar(text)).then_some(text)
    }

    /// The length of the line before a node. It decides what the later lines of a block belong to.
    fn find_margin(&self, id: NodeId) -> usize {
        let before = self.text().as_bytes()[..self.span(id).range().start].iter();
        before.rev().take_while(|byte| !matches!(byte, b'\n' | b'\r')).count()
    }

    fn keys(&self, id: NodeId) -> impl Iterator<Item = &str> {
        self.entries(id).map(move |entry| self.key(entry.key))
    }

    /// A cheap test that the compact JSON is at most `bytes` long. Without aliases, one source byte
    /// expands to at most eight.
    #[must_use]
    pub fn is_surely_within(&self, id: NodeId, bytes: u64) -> bool {
        self.side_tables().anchors.is_empty() && self.span(id).len() as u64 * 8 + 8 <= bytes
    }

    /// The bytes of the compact JSON that kubectl would send for this node, with Go's escaping.
    /// Linear in the nodes written, however often aliases repeat them.
    #[must_use]
    pub fn json_size(&self, id: NodeId) -> u64 {
        self.size(id, &mut BTreeMap::new(), &mut |_, _| {})
    }

    /// The JSON sizes of this node and its large descendants.
    #[must_use]
    pub fn json_sizes(&self, id: NodeId) -> JsonSizes {
        let mut large = Vec::new();
        let whole = self.size(id, &mut BTreeMap::new(), &mut |id, size| {
            if size >= LARGE {
                large.push((id, size));
            }
        });
        large.sort_unstable();
        JsonSizes { whole, large }
    }

    /// Calls `on_collection` for each sequence and mapping.
    #[inline(always)]
    fn size(
        &self,
        id: NodeId,
        cache: &mut BTreeMap<NodeId, u64>,
        on_collection: &mut impl FnMut(NodeId, u64),
    ) -> u64 {
        match self.obvious_string(id) {
            Some(text) => string_size(text),
            None => self.size_of_any(id, cache, on_collection),
        }
    }

    fn size_of_any(
        &self,
        id: NodeId,
        cache: &mut BTreeMap<NodeId, u64>,
        on_collection: &mut impl FnMut(NodeId, u64),
    ) -> u64 {
        let target = self.target(id);
        // Cache only nodes that can be visited again: alias targets and merged values.
        let side_tables = self.side_tables();
        let repeats = !side_tables.anchors.is_empty() || !side_tables.effective.is_empty();
        if repeats && let Some(size) = cache.get(&target) {
            return *size;
        }
        let size = match self.value(target) {
            NodeValue::Null | NodeValue::Invalid => 4,
            NodeValue::Bool(value) => 5 - u64::from(value),
            NodeValue::Int(_) | NodeValue::Float(_) => self.number_text(target).len() as u64,
            NodeValue::String(text) => string_size(text),
            NodeValue::Sequence => {
                let items = self.items(target);
                let commas = (items.len() as u64).saturating_sub(1);
                let size = items.iter().fold(2 + commas, |sum, item| {
                    sum.saturating_add(self.size(*item, cache, on_collection))
                });
                on_collection(target, size);
                size
            }
            NodeValue::Mapping => {
                let entries = self.entries(target);
                let commas = (entries.len() as u64).saturating_sub(1);
                let size = entries.fold(2 + commas, |sum, entry| {
                    sum.saturating_add(string_size(self.key(entry.key)) + 1)
                        .saturating_add(self.size(entry.value, cache, on_collection))
                });
                on_collection(target, size);
                size
            }
        };
        if repeats
            && (side_tables.anchors.contains_key(&target) || !side_tables.effective.is_empty())
        {
            cache.insert(target, size);
        }
        size
    }

    /// The text of a number as kubectl would send it: `0x10` is `16`, `1_000` is `1000`. Empty for
    /// anything else.
    pub(crate) fn number_text(&self, id: NodeId) -> String {
        let id = self.target(id);
        if self.json
            && let NodeKind::Scalar { text, .. } = &self.node(id).kind
        {
            return text.to_string();
        }
        match self.value(id) {
            NodeValue::Int(value) => value.to_string(),
            NodeValue::Float(value) => number::json_float(value),
            _ => String::new(),
        }
    }
}

/// The value of a block scalar also depends on the lines after it.
fn may_have_block_scalar(text: &str) -> bool {
    memchr::memchr2(b'|', b'>', text.as_bytes()).is_some()
}

/// The minimum size of a value whose size is cached.
const LARGE: u64 = 128;

/// The compact JSON size of a value and its large descendants.
#[derive(Clone, Debug)]
pub struct JsonSizes {
    whole: u64,
    /// In the order of the nodes.
    large: Vec<(NodeId, u64)>,
}

impl JsonSizes {
    /// The total size.
    #[must_use]
    pub fn whole(&self) -> u64 {
        self.whole
    }

    /// The size of a descendant.
    #[must_use]
    pub fn of(&self, tree: &Tree<'_>, id: NodeId) -> u64 {
        let target = tree.target(id);
        let position = self.large.binary_search_by_key(&target, |(id, _)| *id);
        match position.ok().and_then(|position| self.large.get(position)) {
            Some((_, size)) => *size,
            None => tree.json_size(id),
        }
    }
}

/// Whether a byte may need an escape in Go's JSON.
const ESCAPED: [bool; 256] = {
    let mut escaped = [false; 256];
    let mut byte = 0;
    while byte < 256 {
        escaped[byte] = matches!(byte as u8, 0..b' ' | b'"' | b'\\' | b'<' | b'>' | b'&' | 0xE2);
        byte += 1;
    }
    escaped
};

/// The bytes of a JSON string as Go's encoder writes it, quotes included.
fn string_size(text: &str) -> u64 {
    let mut size = text.len() as u64 + 2;
    // Most strings need no escaping.
    if !text.bytes().fold(false, |any, byte| any | ESCAPED[usize::from(byte)]) {
        return size;
    }
    for (offset, byte) in text.bytes().enumerate() {
        size += match byte {
            b'"' | b'\\' | b'\n' | b'\r' | b'\t' | 0x08 | 0x0C => 1,
            0..0x20 | b'<' | b'>' | b'&' => 5,
            // U+2028 and U+2029 are three bytes of text and six as an escape.
            0xE2 if matches!(
                text.as_bytes().get(offset + 1..offset + 3),
                Some([0x80, 0xA8 | 0xA9])
            ) =>
            {
                3
            }
            _ => 0,
        };
    }
    size
}

/// Merges maps recursively. Anything else in `other` replaces what `values` has.
pub fn merge_json(values: &mut Json, other: &Json) {
    match (values, other) {
        (Json::Object(entries), Json::Object(others)) => {
            for (key, other) in others {
                merge_json(entries.entry(key).or_insert(Json::Null), other);
            }
        }
        (values, _) => values.clone_from(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_are_measured_with_go_escapes() {
        for (text, size) in [
            ("", 2),
            ("ab", 4),
            ("\"\\", 6),
            ("<&>", 20),
            ("\u{1}", 8),
            ("\n\t", 6),
            ("ü", 4),
            ("\u{2028}", 8),
            ("\u{2027}", 5),
            ("\u{7f}", 3),
        ] {
            assert_eq!(string_size(text), size, "{text:?}");
        }
    }
}
