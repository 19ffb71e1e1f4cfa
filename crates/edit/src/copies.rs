//! Duplicates list items with their formatting. Comments describe the original and anchors must be
//! unique, so neither is copied.

use cpcap_base::finding::Edit;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_base::text::LINE_BREAKS;
use cpcap_base::yaml::{self, NodeId, NodeKind};
use serde_json::Value as Json;

use super::fragment::{Fragment, FragmentEntry, block_list};
use super::layout::SourceLayout;
use super::object::ObjectEditor;
use super::patch::apply_edits;
use super::scalar::quote_like;

/// A list item to copy, with its modifications.
pub struct ItemCopy {
    /// The original item.
    pub item: NodeId,
    /// Edits within the original that apply only to the copy.
    pub edits: Vec<Edit>,
    /// The expected value of the copy.
    pub expected: Json,
}

impl ObjectEditor<'_> {
    /// Inserts copies at `position` in the list at `path`.
    pub fn insert_copies(
        &mut self,
        path: &FieldPath,
        list: NodeId,
        position: usize,
        copies: Vec<ItemCopy>,
    ) -> Option<()> {
        self.push(self.layout.copy_items(list, position, &copies)?);
        let values = self.expected_at(path)?.as_array_mut()?;
        for (offset, copy) in copies.into_iter().enumerate() {
            if position + offset > values.len() {
                return None;
            }
            values.insert(position + offset, copy.expected);
        }
        Some(())
    }
}

impl SourceLayout<'_> {
    /// Returns the edit that inserts copies at `position` in a list.
    pub(super) fn copy_items(
        &self,
        list: NodeId,
        position: usize,
        copies: &[ItemCopy],
    ) -> Option<Edit> {
        let list = self.tree.target(list);
        let items = self.tree.items(list);
        if self.is_flow(list) {
            self.flow_insertion(items, position, copies)
        } else {
            self.block_insertion(items, position, copies)
        }
    }

    fn block_insertion(
        &self,
        items: &[NodeId],
        position: usize,
        copies: &[ItemCopy],
    ) -> Option<Edit> {
        let mut text = String::new();
        for copy in copies {
            let (line, lead) = self.find_item_lead(copy.item)?;
            if self.uses_aliases(copy.item) {
                let fragment = self.expand(copy.item, &copy.expected);
                text.extend([&lead, &self.render_block(&fragment, lead.len()), "\n"]);
                continue;
            }
            let end = self.after_line(self.line_end(self.end(copy.item)));
            let copied = self.copy_text(copy, line, end)?;
            text.push_str(copied.trim_end());
            text.push('\n');
        }
        self.insert_block_items(items, position, text)
    }

    /// Returns the start of the line with the dash of a block item, and the text that puts another
    /// item at the same column. The dash may be alone on the line above the item.
    pub(super) fn find_item_lead(&self, item: NodeId) -> Option<(usize, String)> {
        let start = self.start(item);
        let dash = self.text.get(..start)?.trim_end().strip_suffix('-')?.len();
        let line = self.line_start(dash);
        let indent = self.indentation(dash)?;
        let column = self.column(start).max(indent.len() + 2);
        Some((line, format!("{:column$}", format!("{indent}-"))))
    }

    /// Inserts the whole lines in `text` before the item at `position`, or after the last.
    pub(super) fn insert_block_items(
        &self,
        items: &[NodeId],
        position: usize,
        mut text: String,
    ) -> Option<Edit> {
        let offset = match self.before_item(items, position) {
            Some(offset) => offset,
            None => self.after_item(*items.last()?),
        };
        if offset > 0 && !self.text.get(..offset)?.ends_with(LINE_BREAKS) {
            // The file has no final newline.
            text = format!("\n{}", text.trim_end());
        }
        Some(self.insert(offset, &text))
    }

    fn flow_insertion(
        &self,
        items: &[NodeId],
        position: usize,
        copies: &[ItemCopy],
    ) -> Option<Edit> {
        let mut parts = Vec::new();
        for copy in copies {
            parts.push(if self.uses_aliases(copy.item) {
                self.render_flow(&Fragment::Flow(copy.expected.clone()))
            } else {
                self.copy_text(copy, self.start(copy.item), self.end(copy.item))?
            });
        }
        self.insert_flow_items(items, position, &parts)
    }

    /// Like [`Self::insert_block_items`], for a list in brackets.
    pub(super) fn insert_flow_items(
        &self,
        items: &[NodeId],
        position: usize,
        parts: &[String],
    ) -> Option<Edit> {
        let separator = self.flow_separator(self.start(*items.first()?));
        let text = parts.join(&separator);
        let (offset, text) = match items.get(position) {
            Some(next) => (self.start(*next), format!("{text}{separator}")),
            None => (self.end(*items.last()?), format!("{separator}{text}")),
        };
        Some(self.insert(offset, &text))
    }

    /// Copies a range of the text with the copy's edits applied.
    fn copy_text(&self, copy: &ItemCopy, from: usize, to: usize) -> Option<String> {
        let is_inside =
            |span: Span| from <= span.start as usize && span.end as usize <= to && !span.is_empty();
        let mut edits: Vec<Edit> = copy.edits.clone();
        let mut omit = |span: Span| {
            let overlaps = |edit: &Edit| edit.span.start < span.end && span.start < edit.span.end;
            if !edits.iter().any(overlaps) {
                edits.push(Edit::deletion(span));
            }
        };
        let is_blank = |c: char| c == ' ' || c == '\t';
        for id in self.tree.ids() {
            if let Some(anchor) = self.tree.anchor(id).filter(|anchor| is_inside(anchor.span)) {
                let start = anchor.span.start as usize;
                let end = anchor.span.end as usize;
                let after = self.text.get(end..)?;
                if after.starts_with(is_blank) {
                    omit(Span::new(start, end + 1));
                } else {
                    let before = self.text.get(..start)?.trim_end_matches(is_blank);
                    omit(Span::new(before.len(), end));
                }
            }
        }
        for comment in yaml::all_comments(self.text, &yaml::read(self.text)) {
            let span = comment.span;
            if !is_inside(span) {
                continue;
            }
            let start = span.start as usize;
            let end = span.end as usize;
            if comment.alone {
                omit(Span::new(self.line_start(start), self.after_line(end)));
            } else {
                let before = self.text.get(..start)?.trim_end_matches(is_blank);
                omit(Span::new(before.len(), end));
            }
        }
        let shift = |offset: u32| (offset as usize).checked_sub(from);
        for edit in &mut edits {
            edit.span = Span::new(shift(edit.span.start)?, shift(edit.span.end)?);
        }
        apply_edits(self.text.get(from..to)?, edits)
    }

    /// Builds a fragment for `value` with the key order and style of `node`, expanding aliases.
    pub(super) fn expand(&self, node: NodeId, value: &Json) -> Fragment {
        let node = self.tree.target(node);
        let raw = self.tree.raw(node, self.text);
        match (self.tree.node(node).kind, value) {
            (NodeKind::Mapping(_), Json::Object(map)) if !self.is_flow(node) => {
                let mut pairs = Vec::new();
                self.collect_entries(node, &mut pairs);
                let existing = pairs.iter().filter_map(|&(name, node)| {
                    Some(FragmentEntry::new(name, self.expand(node, map.get(name)?)))
                });
                let added = map
                    .iter()
                    .filter(|(name, _)| pairs.iter().all(|pair| pair.0 != name.as_str()))
                    .map(|(name, value)| FragmentEntry::new(name, Fragment::Flow(value.clone())));
                Fragment::Map(existing.chain(added).collect())
            }
            (NodeKind::Sequence(items), Json::Array(values))
                if !self.is_flow(node) && items.len() == values.len() =>
            {
                block_list(items.iter().zip(values).map(|(item, value)| self.expand(*item, value)))
            }
            (NodeKind::Scalar { .. }, _)
                if self.tree.to_json(node) == *value && !raw.contains(LINE_BREAKS) =>
            {
                Fragment::Raw(raw.to_owned())
            }
            (NodeKind::Scalar { .. }, Json::String(text)) => {
                Fragment::Raw(quote_like(raw, self.json, text))
            }
            _ => Fragment::Flow(value.clone()),
        }
    }

    /// Collects the entries of a map in source order, expanding merge keys.
    pub(super) fn collect_entries<'p>(&'p self, node: NodeId, pairs: &mut Vec<(&'p str, NodeId)>) {
        let node = self.tree.target(node);
        let NodeKind::Mapping(entries) = &self.tree.node(node).kind else {
            for item in self.tree.items(node) {
                self.collect_entries(*item, pairs);
            }
            return;
        };
        for (key, value) in *entries {
            let name = self.tree.key(*key);
            let existing = pairs.iter().position(|(existing, _)| *existing == name);
            match existing {
                _ if name == "<<" => self.collect_entries(*value, pairs),
                // A later entry overrides the value but keeps the position.
                Some(index) => pairs[index].1 = *value,
                None => pairs.push((name, *value)),
            }
        }
    }

    /// Whether a node contains an alias or a merge key.
    pub fn uses_aliases(&self, node: NodeId) -> bool {
        match &self.tree.node(node).kind {
            NodeKind::Alias(_) => true,
            NodeKind::Scalar { .. } => false,
            NodeKind::Sequence(items) => items.iter().any(|item| self.uses_aliases(*item)),
            NodeKind::Mapping(pairs) => pairs.iter().any(|(key, value)| {
                self.tree.key(*key) == "<<" || self.uses_aliases(*key) || self.uses_aliases(*value)
            }),
        }
    }
}
