//! Inserts map entries in the style of their neighbours.

use cpcap_base::finding::Edit;
use cpcap_base::text::{LINE_BREAKS, next_line};
use cpcap_base::yaml::{NodeId, NodeKind, Tree};
use serde_json::Value as Json;

use super::fragment::{Fragment, FragmentEntry};
use super::layout::{SourceLayout, format_line_break, strip_newline};

impl SourceLayout<'_> {
    /// Sets an entry. A new one follows `beside`, or replaces it if `instead` is set. Without
    /// `beside`, it is appended.
    pub(super) fn set_entry(
        &self,
        map: NodeId,
        name: &str,
        value: Fragment,
        (beside, instead): (&str, bool),
    ) -> Option<Edit> {
        let existing = self.own_entry(map, name);
        if let Some(edit) = existing.and_then(|entry| self.update_commented_value(entry, &value)) {
            return Some(edit);
        }
        let entry = [FragmentEntry::new(name, value)];
        let neighbour = self.own_entry(map, beside);
        let replaced = if instead { existing.or(neighbour) } else { existing };
        let Some(old) = replaced else {
            return match neighbour {
                Some(previous) => Some(self.insert_after(map, previous, &entry)),
                None => self.append_entries(map, &entry),
            };
        };
        let start = self.start(old.0);
        let text = if self.is_flow(map) {
            self.render_flow_entries(&entry)
        } else {
            self.render_block_entries(&entry, self.column(start))
        };
        Some(self.replace_entry(old, &text))
    }

    /// A comment about the whole entry must not end up behind the last of several new values. One
    /// about the last member of a block is copied or removed with that member.
    fn replace_entry(&self, (key, value): (NodeId, NodeId), text: &str) -> Edit {
        let start = self.start(key);
        let end = self.entry_end((key, value));
        let is_block = self.tree.target(value) == value && !self.is_flow(value);
        if !is_block && text.lines().count() <= 2 {
            return self.replace(start, end, text);
        }
        let comment_start = if is_block { self.end(key) + ":".len() } else { end };
        let comment = self.slice(comment_start, self.line_end(comment_start));
        let (first, rest) = text.split_at(text.find('\n').unwrap_or(text.len()));
        self.replace(start, self.line_end(end), &format!("{first}{comment}{rest}"))
    }

    /// Changes only the value of an entry, if replacing all of it would lose or move a comment.
    fn update_commented_value(
        &self,
        (key, old): (NodeId, NodeId),
        value: &Fragment,
    ) -> Option<Edit> {
        if self.tree.is_collection(old) {
            return self.update_commented_list((key, old), value);
        }
        let start = self.start(old);
        (matches!(value, Fragment::Flow(_)) && self.slice(self.end(key), start).contains('#'))
            .then(|| self.replace(start, self.end(old), &self.render_flow(value)))
    }

    /// Inserts entries before `key` and the comments above it.
    pub(super) fn insert_above(&self, map: NodeId, key: NodeId, entries: &[FragmentEntry]) -> Edit {
        match self.indentation(self.start(key)) {
            Some(indent) if !self.is_flow(map) => self.insert(
                self.comments_start(key, false),
                &format!("{indent}{}\n", self.render_block_entries(entries, indent.len())),
            ),
            _ => self.insert_before(map, key, entries),
        }
    }

    /// Inserts entries after `previous` and its trailing comment.
    pub(super) fn insert_after(
        &self,
        map: NodeId,
        previous: (NodeId, NodeId),
        entries: &[FragmentEntry],
    ) -> Edit {
        let start = self.start(previous.0);
        let end = self.entry_end(previous);
        if self.is_flow(map) {
            return self.insert(
                end,
                &format!("{}{}", self.flow_separator(start), self.render_flow_entries(entries)),
            );
        }
        let column = self.column(start);
        let mut next = next_line(self.text, end);
        // The comments that are indented below the last item of a list belong to it.
        if let Some(last_item) = self.tree.items(previous.1).last()
            && self.tree.target(previous.1) == previous.1
            && !self.is_flow(previous.1)
        {
            next = next.max(self.after_item(*last_item));
        }
        let line_end = strip_newline(self.slice(0, next)).len();
        self.insert(
            line_end,
            &format!("{}{}", format_line_break(column), self.render_block_entries(entries, column)),
        )
    }

    /// Inserts entries directly before `key`.
    pub(super) fn insert_before(
        &self,
        map: NodeId,
        key: NodeId,
        entries: &[FragmentEntry],
    ) -> Edit {
        let start = self.start(key);
        let text = if self.is_flow(map) {
            self.render_flow_entries(entries) + &self.flow_separator(start)
        } else {
            let column = self.column(start);
            self.render_block_entries(entries, column) + &format_line_break(column)
        };
        self.insert(start, &text)
    }

    /// Appends entries to a map, which may be empty.
    pub(super) fn append_entries(&self, map: NodeId, entries: &[FragmentEntry]) -> Option<Edit> {
        let NodeKind::Mapping(pairs) = self.tree.node(map).kind else {
            return None;
        };
        Some(match pairs.last() {
            Some(last) => self.insert_after(map, *last, entries),
            None => self.insert(self.content_start(map) + 1, &self.render_flow_entries(entries)),
        })
    }

    /// Returns a comma, with a line break if the neighbour at `offset` begins its own line.
    pub(super) fn flow_separator(&self, offset: usize) -> String {
        self.indentation(offset).map_or_else(|| ", ".to_owned(), |indent| format!(",\n{indent}"))
    }
}

/// Inserts string entries at the start of a map.
pub fn prepend_entries(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    entries: &[(&str, &str)],
) -> Option<Edit> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let entries = string_entries(entries);
    let Some(&(key, _)) = layout.pairs(map).first() else {
        return layout.append_entries(map, &entries);
    };
    (layout.is_flow(map) || layout.begins_line(layout.start(key)))
        .then(|| layout.insert_before(map, key, &entries))
}

pub(super) fn string_entries(entries: &[(&str, &str)]) -> Vec<FragmentEntry> {
    entries
        .iter()
        .map(|&(key, value)| FragmentEntry::new(key, Fragment::Flow(value.into())))
        .collect()
}

/// Inserts a missing entry after `previous`, which must have a single-line value.
pub fn insert_entry_after(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    previous: &str,
    name: &'static str,
    value: Json,
) -> Option<Edit> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let previous = tree.get(map, previous)?;
    if tree.get(map, name).is_some() || tree.target(map) != map {
        return None;
    }
    let raw = tree.raw(previous.value, text);
    (!raw.is_empty() && !raw.contains(LINE_BREAKS)).then(|| {
        layout.insert_after(
            map,
            (previous.key, previous.value),
            &[FragmentEntry::new(name, Fragment::Flow(value))],
        )
    })
}

/// Puts an entry with a value in flow style in the place of the entry `old`.
pub fn replace_field(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    old: &str,
    (name, value): (&str, Json),
) -> Option<Edit> {
    SourceLayout::for_collection(tree, text, map).set_entry(
        map,
        name,
        Fragment::Flow(value),
        (old, true),
    )
}

/// Sets a key of a map to a value in flow style. A new key follows `beside`, if the map has that.
pub fn set_value(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    name: &str,
    value: serde_json::Value,
    beside: &str,
) -> Option<Edit> {
    SourceLayout::for_collection(tree, text, map).set_entry(
        map,
        name,
        Fragment::Flow(value),
        (beside, false),
    )
}
