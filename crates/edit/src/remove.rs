//! Removes list items and map entries.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Edit;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::source::Span;
use cpcap_base::text::{LINE_BREAKS, next_line};
use cpcap_base::yaml::{NodeId, NodeKind, Tree};

use super::comments::is_file_comment;
use super::layout::{SourceLayout, strip_newline};

/// Removes a list item, given the spans of all items. Declines for the only item, for unusual
/// layouts, and if an anchor or a comment would be lost.
pub fn remove_list_item(text: &str, items: &[Span], index: usize) -> Option<Edit> {
    let item = *items.get(index)?;
    if items.len() < 2 || item.is_empty() || !is_self_contained(text.get(item.range())?) {
        return None;
    }
    let span = block_item_span(text, item).or_else(|| {
        let span = extend_by_comma(text, index, &|index| items.get(index).copied())?;
        let removed = [
            text.get(span.range().start..item.range().start)?,
            text.get(item.range().end..span.range().end)?,
        ];
        (removed.concat().trim() == ",").then_some(span)
    })?;
    (!is_file_comment(text.get(span.range())?)).then(|| Edit::deletion(span))
}

/// Whether text has no anchors or comment lines, which may matter to the rest of the document.
fn is_self_contained(text: &str) -> bool {
    !text.contains('&')
        && !is_file_comment(text)
        && !text.split(LINE_BREAKS).any(|line| line.trim_start().starts_with('#'))
}

fn block_item_span(text: &str, item: Span) -> Option<Span> {
    let blanks = [' ', '\t'];
    let before = text
        .get(..item.range().start)?
        .trim_end_matches(blanks)
        .strip_suffix('-')?
        .trim_end_matches(blanks);
    if !(before.is_empty() || before.ends_with(LINE_BREAKS)) {
        return None;
    }
    extend_to_whole_lines(text, before.len(), item.range().end)
}

/// Extends a range past the end of its last line, unless more than a comment follows. A file
/// without a final newline stays that way.
fn extend_to_whole_lines(text: &str, mut start: usize, end: usize) -> Option<Span> {
    let next = next_line(text, end);
    let rest = text.get(end..next)?.trim();
    if next == text.len() && !text.ends_with(LINE_BREAKS) {
        start = strip_newline(text.get(..start)?).len();
    }
    (rest.is_empty() || rest == ":" || rest.starts_with('#')).then(|| Span::new(start, next))
}

/// Extends a member of a flow collection by one adjacent comma, avoiding comments if possible.
fn extend_by_comma(
    text: &str,
    index: usize,
    span_at: &dyn Fn(usize) -> Option<Span>,
) -> Option<Span> {
    let member = span_at(index)?;
    let backward = index
        .checked_sub(1)
        .and_then(span_at)
        .map(|previous| Span { start: previous.end, ..member });
    let forward = span_at(index + 1).map(|next| Span { end: next.start, ..member });
    let is_clean = |span: &Span| text.get(span.range()).is_some_and(|text| !text.contains('#'));
    backward.filter(is_clean).or(forward).or(backward)
}

impl SourceLayout<'_> {
    /// Returns the text to delete in order to remove a list item and its comments.
    pub(super) fn item_removal_span(&self, list: NodeId, item: NodeId) -> Option<Span> {
        let items = self.tree.items(list);
        let index = items.partition_point(|other| self.end(*other) < self.end(item));
        if !self.is_flow(list) {
            return Some(Span::new(self.before_item(items, index)?, self.after_item(item)));
        }
        // In a list with comments, an item that has a line of its own goes with that line.
        let rest = self.slice(self.end(item), next_line(self.text, self.end(item))).trim_start();
        let rest = rest.trim_prefix(',').trim_start();
        if self.tree.raw(list, self.text).contains('#')
            && self.indentation(self.start(item)).is_some()
            && (rest.is_empty() || rest.starts_with('#'))
        {
            let end = next_line(self.text, self.end(item));
            return Some(Span::new(self.comments_start(item, false), end));
        }
        let span_at = |index: usize| {
            let item = items.get(index)?;
            Some(Span::new(self.start(*item), self.end(*item)))
        };
        extend_by_comma(self.text, index, &span_at)
    }

    /// Returns the text of the first `count` items of a flow list without comments, up to the next one.
    /// Removed one by one, two of them would claim the same comma.
    pub(super) fn leading_items_span(&self, list: NodeId, count: usize) -> Option<Span> {
        let items = self.tree.items(list);
        let span = Span::new(self.start(*items.first()?), self.start(*items.get(count)?));
        (self.is_flow(list) && !self.tree.raw(list, self.text).contains('#')).then_some(span)
    }

    /// Returns the text to delete in order to remove one of a map's own entries.
    pub(super) fn entry_removal_span(&self, map: NodeId, key: NodeId) -> Option<Span> {
        let pairs = self.pairs(map);
        let index = pairs.iter().position(|pair| pair.0 == key)?;
        let span_at = |index: usize| {
            pairs.get(index).map(|pair| Span::new(self.start(pair.0), self.entry_end(*pair)))
        };
        let entry = span_at(index)?;
        if self.is_flow(map) {
            return extend_by_comma(self.text, index, &span_at).or(Some(entry));
        }
        match self.indentation(entry.range().start) {
            Some(indent) => extend_to_whole_lines(
                self.text,
                entry.range().start - indent.len(),
                entry.range().end,
            ),
            // The next entry moves up behind the list dash.
            None => Some(Span { end: span_at(index + 1)?.start, ..entry }),
        }
    }
}

/// Limits the search for a duplicate, which would otherwise be quadratic.
const MAX_COMPARISONS: usize = 1000;

/// Removes the innermost list item on `path` if it is identical to an earlier one. The item must
/// contain `finding_span`, because the path may refer to a defaulted or merged object.
pub fn remove_duplicate_item(
    item: &DecodedObject<'_>,
    path: &FieldPath,
    finding_span: Span,
) -> Option<Edit> {
    let tree = &item.document.tree;
    let mut node = item.object.node;
    let mut innermost_item = None;
    for step in path.steps() {
        if let PathStep::Index(index) = step {
            innermost_item = Some((node, *index));
        }
        node = step.node(tree, node)?;
    }
    let (list, index) = innermost_item?;
    let items = tree.items(list);
    let entry = *items.get(index)?;
    let is_inside = tree.span(entry).contains(finding_span);
    let mut earlier = items[..index].iter().take(MAX_COMPARISONS);
    if !is_inside || !earlier.any(|earlier| is_same(tree, *earlier, entry)) {
        return None;
    }
    remove_item_at(item, items, index)
}

/// Like [`remove_list_item`], given the nodes of a list in `item`.
pub(super) fn remove_item_at(
    item: &DecodedObject<'_>,
    items: &[NodeId],
    index: usize,
) -> Option<Edit> {
    let tree = &item.document.tree;
    // Only the neighbours matter.
    let from = index.saturating_sub(1);
    let spans: Vec<Span> = items.get(from..)?.iter().take(3).map(|item| tree.span(*item)).collect();
    remove_list_item(item.text, &spans, index - from)
}

/// Whether two nodes are equal. Aliases never are, because their targets may change.
fn is_same(tree: &Tree<'_>, a: NodeId, b: NodeId) -> bool {
    match (tree.node(a).kind, tree.node(b).kind) {
        (NodeKind::Scalar { .. }, NodeKind::Scalar { .. }) => tree.value(a) == tree.value(b),
        (NodeKind::Sequence(a), NodeKind::Sequence(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_same(tree, *a, *b))
        }
        (NodeKind::Mapping(left), NodeKind::Mapping(right)) => {
            let entry = |(key, value): &(NodeId, NodeId)| {
                tree.get(b, tree.key(*key)).is_some_and(|entry| is_same(tree, *value, entry.value))
            };
            left.len() == right.len() && left.iter().all(entry)
        }
        _ => false,
    }
}

/// Removes a map entry. Declines for the only entry, for one that follows a list dash, and if an
/// anchor or a comment would be lost.
pub fn remove_entry(tree: &Tree<'_>, text: &str, map: NodeId, key: NodeId) -> Option<Edit> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let span = layout.entry_removal_span(map, key)?;
    let removed = text.get(span.range())?;
    let is_separable = if layout.is_flow(map) {
        !removed.contains('#')
    } else {
        layout.indentation(layout.start(key)).is_some()
    };
    (layout.pairs(map).len() > 1 && is_separable && is_self_contained(removed))
        .then(|| Edit::deletion(span))
}

/// Like [`remove_entry`], but finds the entry by the span of its key. Declines for alias values.
pub fn remove_entry_at(tree: &Tree<'_>, text: &str, key_span: Span) -> Option<Edit> {
    let starts_before = |node: &NodeId| tree.span(*node).start <= key_span.start;
    let mut node = tree.root()?;
    loop {
        node = match tree.node(node).kind {
            NodeKind::Sequence(items) => *items[..items.partition_point(starts_before)].last()?,
            NodeKind::Mapping(pairs) => {
                let (key, value) =
                    *pairs[..pairs.partition_point(|(key, _)| starts_before(key))].last()?;
                if tree.span(key) == key_span && tree.target(value) == value {
                    return remove_entry(tree, text, node, key);
                }
                value
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => return None,
        };
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn without(text: &str, parts: &[&str], removed: usize) -> Option<String> {
        let spans: Vec<Span> = parts
            .iter()
            .map(|part| {
                let start = text.find(part).unwrap();
                Span::new(start, start + part.len())
            })
            .collect();
        let edit = remove_list_item(text, &spans, removed)?;
        let mut text = text.to_owned();
        text.replace_range(edit.span.range(), &edit.text);
        Some(text)
    }

    #[test]
    fn removes_one_element() {
        let block = "cri:\n- name: docker # old\n- name: containerd\nnext: x\n";
        assert_eq!(
            without(block, &["name: docker", "name: containerd"], 0).unwrap(),
            "cri:\n- name: containerd\nnext: x\n"
        );
        assert_eq!(
            without("a:\n  - x: 1\n    y: 2\n  - z", &["x: 1\n    y: 2", "z"], 1).unwrap(),
            "a:\n  - x: 1\n    y: 2"
        );
        assert_eq!(without("a:\r\n- x\r\n- z", &["x", "z"], 1).unwrap(), "a:\r\n- x");
        assert_eq!(
            without("a:\n- x: 1\n  # why\n  y: 2\n- z\n", &["x: 1\n  # why\n  y: 2", "z"], 0),
            None
        );
        let flow = "cri: [{name: docker}, {name: containerd}]";
        assert_eq!(
            without(flow, &["{name: docker}", "{name: containerd}"], 0).unwrap(),
            "cri: [{name: containerd}]"
        );
        assert_eq!(
            without(flow, &["{name: docker}", "{name: containerd}"], 1).unwrap(),
            "cri: [{name: docker}]"
        );
    }

    fn without_entry(text: &str, key: &str) -> Option<String> {
        let start = text.find(key).unwrap();
        let documents = cpcap_base::yaml::read(text);
        let edit = remove_entry_at(&documents[0].tree, text, Span::new(start, start + key.len()))?;
        let mut text = text.to_owned();
        text.replace_range(edit.span.range(), &edit.text);
        Some(text)
    }

    #[test]
    fn removes_one_entry() {
        let block = "- a: [x]\n  b: [y, z] # all\n  c:\n  - v\n  d: []\n  e:\n";
        assert_eq!(without_entry(block, "b").unwrap(), "- a: [x]\n  c:\n  - v\n  d: []\n  e:\n");
        assert_eq!(
            without_entry(block, "c").unwrap(),
            "- a: [x]\n  b: [y, z] # all\n  d: []\n  e:\n"
        );
        assert_eq!(
            without_entry(block, "d").unwrap(),
            "- a: [x]\n  b: [y, z] # all\n  c:\n  - v\n  e:\n"
        );
        assert_eq!(
            without_entry(block, "e").unwrap(),
            "- a: [x]\n  b: [y, z] # all\n  c:\n  - v\n  d: []\n"
        );
        assert_eq!(without_entry(block, "a"), None);
        let flow = "- {a: [x], b: [y, z], c: null}";
        assert_eq!(without_entry(flow, "a").unwrap(), "- {b: [y, z], c: null}");
        assert_eq!(without_entry(flow, "b").unwrap(), "- {a: [x], c: null}");
        assert_eq!(without_entry(flow, "c").unwrap(), "- {a: [x], b: [y, z]}");
        assert_eq!(without_entry("{\n  a: [x],\n  b: [y]\n}", "b").unwrap(), "{\n  a: [x]\n}");
        assert_eq!(without_entry("a: &y [x]\nb: *y\n", "b"), None);
    }

    #[test]
    fn lists_with_anchors_or_other_entries_are_left_alone() {
        assert_eq!(without("- name: docker", &["name: docker"], 0), None);
        assert_eq!(without("- &d name: docker\n- x", &["&d name: docker", "x"], 0), None);
        assert_eq!(without("- - a\n  - b", &["a", "b"], 0), None);
    }
}
