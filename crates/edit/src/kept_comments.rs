//! Keeps the comments of an entry that is rewritten. A comment whose key or line is gone moves above
//! the closest entry that stays.

use std::ops::Range;

use cpcap_base::finding::Edit;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_base::text::LINE_BREAKS;
use cpcap_base::yaml::NodeId;

use super::fragment::{Fragment, FragmentEntry};
use super::layout::{SourceLayout, format_line_break};
use super::object::ObjectEditor;

/// One list item that replaces several.
pub struct ItemMerge {
    /// The item that is replaced.
    pub target: NodeId,
    /// The other items, which are removed.
    pub merged: Vec<NodeId>,
    /// The items, at any depth, of which `value` has nothing. Their comments go with them.
    pub dropped: Vec<NodeId>,
    pub value: Fragment,
}

impl ObjectEditor<'_> {
    /// Makes an edit, and writes the comments that it would drop above `node`.
    pub fn keep_comments(
        &mut self,
        node: NodeId,
        edit: impl FnOnce(&mut Self) -> Option<()>,
    ) -> Option<()> {
        let first = self.edits.len();
        edit(self)?;
        let comments = self.list_replaced_comments(first);
        self.restore_comments(node, first, comments);
        Some(())
    }

    /// Removes a map entry, but not its comments, which may be about the whole map.
    pub fn remove_keeping_comments(
        &mut self,
        path: &FieldPath,
        map: NodeId,
        name: &str,
    ) -> Option<()> {
        self.keep_comments(self.layout.tree.target(map), |editor| editor.remove(path, map, name))
    }

    /// Replaces items of `list` with one that has their comments. The caller updates the expected
    /// value.
    pub fn merge_items(&mut self, list: NodeId, merge: ItemMerge) -> Option<()> {
        let ItemMerge { target, merged, dropped, mut value } = merge;
        let layout = self.layout;
        let first = self.edits.len();
        for item in merged {
            self.remove_item(list, item)?;
        }
        let is_kept = |comment: &Span| {
            !dropped.iter().any(|item| is_within(*comment, &layout.item_range(*item)))
        };
        let mut comments = self.list_replaced_comments(first);
        comments.extend(self.find_comments(layout.content_range(target)));
        comments.retain(is_kept);
        comments.sort_unstable();
        // The comments above the key that becomes the first one go above the whole item.
        if let Fragment::Map(entries) = &value
            && let Some(FragmentEntry::Kept(key, _)) = entries.first()
        {
            forget(&mut comments, &(layout.comments_start(*key, false)..layout.start(*key)));
        }
        layout.attach_comments(&mut value, Some(target), comments);
        self.replace_item(target, &value);
        let mut comments = self.list_replaced_comments(first);
        comments.retain(is_kept);
        self.restore_comments(target, first, comments);
        Some(())
    }

    /// Gives the items of `value` the comments in `sources` that rendering them would not copy.
    pub fn adopt_comments(&self, value: &mut Fragment, sources: &[NodeId]) {
        let ranges = sources.iter().map(|node| self.layout.content_range(*node));
        let comments = ranges.flat_map(|range| self.find_comments(range)).collect();
        self.layout.attach_comments(value, None, comments);
    }

    /// Lists the comments in the text that the edits from index `first` on replace.
    fn list_replaced_comments(&self, first: usize) -> Vec<Span> {
        let ranges = self.edits[first..].iter().map(|edit| edit.span.range());
        let mut comments: Vec<Span> = ranges.flat_map(|range| self.find_comments(range)).collect();
        comments.sort_unstable();
        comments.dedup();
        comments
    }

    /// Writes those `comments` above `node` that the edits from index `first` on do not write.
    fn restore_comments(&mut self, node: NodeId, first: usize, comments: Vec<Span>) {
        let layout = self.layout;
        let written = self.edits[first..].iter().flat_map(|edit| edit.text.split(LINE_BREAKS));
        let mut written: Vec<&str> = written.filter(|line| line.contains('#')).collect();
        let mut missing = Vec::new();
        for comment in comments {
            let comment = layout.comment_text(comment);
            match written.iter().position(|line| line.trim_end().ends_with(&comment)) {
                Some(index) => {
                    written.remove(index);
                }
                None => missing.push(comment),
            }
        }
        if !missing.is_empty() {
            self.push(layout.insert_comments_above(node, &missing));
        }
    }
}

impl SourceLayout<'_> {
    fn comment_text(&self, comment: Span) -> String {
        self.slice(comment.range().start, comment.range().end).trim_end().to_owned()
    }

    /// Returns the text of a node. That of a block includes the comment on its last line.
    fn content_range(&self, node: NodeId) -> Range<usize> {
        let end = self.end(node);
        self.start(node)..if self.is_flow(node) { end } else { self.line_end(end) }
    }

    /// Returns the text of a list item with the comments around it.
    fn item_range(&self, item: NodeId) -> Range<usize> {
        self.comments_start(item, true)..self.after_item(item)
    }

    fn insert_comments_above(&self, node: NodeId, comments: &[String]) -> Edit {
        let start = self.start(node);
        if !self.begins_line(start) {
            // Within a flow collection.
            let line_break = format_line_break(self.column(start));
            return self.insert(start, &format!(" {}{line_break}", comments.join(&line_break)));
        }
        let line_start = self.line_start(start);
        let before = self.slice(line_start, start);
        let indent = &before[..before.len() - before.trim_start().len()];
        let lines = comments.iter().map(|comment| [indent, comment, "\n"].concat());
        self.insert(line_start, &lines.collect::<String>())
    }

    /// Attaches each of `comments` that `value` does not copy to the innermost item whose source has
    /// it. The comments around `replaced` stay where they are, so no item copies them.
    fn attach_comments(
        &self,
        value: &mut Fragment,
        replaced: Option<NodeId>,
        mut comments: Vec<Span>,
    ) {
        self.forget_copied_comments(value, true, &mut comments);
        self.attach_to_items(value, replaced, &mut comments);
    }

    /// Removes the comments that rendering `value` copies from `comments`.
    fn forget_copied_comments(&self, value: &Fragment, is_block: bool, comments: &mut Vec<Span>) {
        let is_block = is_block && !matches!(value, Fragment::FlowMap(_) | Fragment::FlowList(_));
        let extend = |end: usize| if is_block { self.line_end(end) } else { end };
        match value {
            Fragment::Flow(_) | Fragment::Raw(_) => {}
            Fragment::Commented(_, value) => self.forget_copied_comments(value, is_block, comments),
            Fragment::Node(node) => forget(comments, &(self.start(*node)..extend(self.end(*node)))),
            Fragment::Map(entries) | Fragment::FlowMap(entries) => {
                for (index, entry) in entries.iter().enumerate() {
                    match entry {
                        FragmentEntry::Kept(key, value) => {
                            let start = if is_block && index > 0 {
                                self.comments_start(*key, false)
                            } else {
                                self.start(*key)
                            };
                            forget(comments, &(start..extend(self.entry_end((*key, *value)))));
                        }
                        FragmentEntry::Named(_, value) | FragmentEntry::Raw(_, value) => {
                            let is_block = is_block && !matches!(value, Fragment::Node(_));
                            self.forget_copied_comments(value, is_block, comments);
                        }
                    }
                }
            }
            Fragment::List(items) | Fragment::FlowList(items) => {
                for item in items {
                    self.forget_copied_comments(&item.value, is_block, comments);
                    if is_block && let Some(source) = item.comment_source {
                        forget(comments, &(self.comments_start(source, true)..self.start(source)));
                        if self.is_flow(source) {
                            forget(comments, &(self.end(source)..self.line_end(self.end(source))));
                        }
                    }
                }
            }
        }
    }

    fn attach_to_items(
        &self,
        value: &mut Fragment,
        replaced: Option<NodeId>,
        comments: &mut Vec<Span>,
    ) {
        match value {
            Fragment::Map(entries) => {
                for entry in entries {
                    if let FragmentEntry::Named(_, value) = entry {
                        self.attach_to_items(value, replaced, comments);
                    }
                }
            }
            Fragment::List(items) => {
                for item in &mut *items {
                    self.attach_to_items(&mut item.value, replaced, comments);
                }
                for item in items {
                    let Some(source) = item.comment_source else { continue };
                    item.comment_source.take_if(|source| Some(*source) == replaced);
                    let range = self.item_range(source);
                    let spans = comments.iter().filter(|comment| is_within(**comment, &range));
                    let texts: Vec<String> =
                        spans.map(|comment| self.comment_text(*comment)).collect();
                    if !texts.is_empty() {
                        forget(comments, &range);
                        let value = std::mem::replace(&mut item.value, Fragment::List(Vec::new()));
                        item.value = Fragment::Commented(texts, Box::new(value));
                    }
                }
            }
            _ => {}
        }
    }
}

fn is_within(comment: Span, range: &Range<usize>) -> bool {
    range.contains(&comment.range().start)
}

fn forget(comments: &mut Vec<Span>, range: &Range<usize>) {
    comments.retain(|comment| !is_within(*comment, range));
}
