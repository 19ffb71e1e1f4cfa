//! Detects the layout of existing text: line endings, indentation, flow style and comments.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Edit;
use cpcap_base::source::Span;
use cpcap_base::text::{LINE_BREAKS, detect_newline, next_line};
use cpcap_base::yaml::{self, NodeId, NodeKind, Tree, YamlDocument};

use super::scalar::quote_like;

pub(super) fn to_lf(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns a line break followed by indentation.
pub(super) fn format_line_break(column: usize) -> String {
    format!("\n{}", " ".repeat(column))
}

/// Removes one trailing line ending.
pub(super) fn strip_newline(text: &str) -> &str {
    let text = text.trim_suffix('\n');
    text.trim_suffix('\r')
}

/// A parsed document with its source text and style.
#[derive(Clone, Copy)]
pub struct SourceLayout<'a> {
    pub text: &'a str,
    pub tree: &'a Tree<'a>,
    /// Whether new nodes use JSON syntax.
    pub json: bool,
    /// The indentation of list dashes relative to their key.
    pub dash_indent: usize,
}

impl<'a> SourceLayout<'a> {
    /// Creates a layout in which list dashes are not indented.
    pub(super) fn new(text: &'a str, tree: &'a Tree<'a>, json: bool) -> Self {
        Self { text, tree, json, dash_indent: 0 }
    }

    /// Detects the style of an object from the lists in its `spec`.
    pub fn for_object(item: &'a DecodedObject<'_>) -> Self {
        let tree = &item.document.tree;
        let spec = tree.get(item.object.node, "spec");
        let lists = ["machineImages", "machineTypes", "regions"]
            .into_iter()
            .filter_map(|name| tree.get(spec?.value, name))
            .map(|entry| (entry.key, entry.value));
        Self::new(item.text, tree, item.document.json).with_dashes_like(lists)
    }

    /// Detects the style of any document from its first block list.
    pub(super) fn for_document(text: &'a str, document: &'a YamlDocument<'a>) -> Self {
        let tree = &document.tree;
        let entries = tree.ids().flat_map(|map| tree.written_pairs(map));
        // Kustomize reads a patch that starts with a bracket as JSON.
        let json = document.json || text.trim_start().starts_with('[');
        Self::new(text, tree, json).with_dashes_like(entries.copied())
    }

    /// Adopts the dash indentation of the first entry whose value is a block list.
    fn with_dashes_like(self, entries: impl Iterator<Item = (NodeId, NodeId)>) -> Self {
        let dash = entries
            .filter(|(_, value)| !self.is_flow(*value))
            .find_map(|(key, list)| {
                let column = self.dash_column(*self.tree.items(list).first()?)?;
                column.checked_sub(self.column(self.start(key)))
            })
            .unwrap_or(0);
        Self { dash_indent: dash, ..self }
    }

    /// Returns an entry of a map, unless it is missing or inherited through a merge key.
    pub(super) fn own_entry(&self, map: NodeId, name: &str) -> Option<(NodeId, NodeId)> {
        let mut pairs = self.pairs(self.tree.target(map)).iter().copied();
        pairs.find(|(key, _)| self.tree.key(*key) == name)
    }

    /// Detects the style of one collection, which may be JSON within a YAML document.
    pub(super) fn for_collection(tree: &'a Tree<'a>, text: &'a str, node: NodeId) -> Self {
        let layout = Self::new(text, tree, false);
        let json = layout.is_flow(node)
            && match layout.pairs(node).first() {
                Some((key, _)) => tree.raw(*key, text).starts_with('"'),
                None => yaml::looks_like_json(text),
            };
        Self { json, ..layout }
    }

    /// Returns a map's own entries, without resolving aliases or merge keys.
    pub(super) fn pairs(&self, map: NodeId) -> &'a [(NodeId, NodeId)] {
        self.tree.written_pairs(map)
    }

    /// Creates an edit that uses the document's line endings.
    pub(super) fn replace(&self, start: usize, end: usize, text: &str) -> Edit {
        let text = if text.contains(LINE_BREAKS) {
            to_lf(text).replace('\n', detect_newline(self.text))
        } else {
            text.to_owned()
        };
        Edit::new(Span::new(start, end), text)
    }

    /// Replaces a scalar with a string, keeping its quoting style.
    pub(super) fn replace_string(&self, node: NodeId, value: &str) -> Edit {
        let text = quote_like(self.tree.raw(node, self.text), self.json, value);
        Edit::new(self.tree.span(node), text)
    }

    pub(super) fn insert(&self, offset: usize, text: &str) -> Edit {
        self.replace(offset, offset, text)
    }

    pub(super) fn entry_end(&self, (key, value): (NodeId, NodeId)) -> usize {
        self.end(value).max(self.end(key))
    }

    /// Returns the indentation before `offset`, if nothing else precedes it on its line.
    pub(super) fn indentation(&self, offset: usize) -> Option<&str> {
        let before = self.slice(0, offset);
        let rest = before.trim_end_matches([' ', '\t']);
        (rest.is_empty() || rest.ends_with(LINE_BREAKS)).then(|| &before[rest.len()..])
    }

    /// Whether only spaces and list dashes precede `offset` on its line.
    pub(super) fn begins_line(&self, offset: usize) -> bool {
        self.slice(self.line_start(offset), offset).bytes().all(|byte| matches!(byte, b' ' | b'-'))
    }

    fn dash_column(&self, item: NodeId) -> Option<usize> {
        let start = self.start(item);
        self.slice(self.line_start(start), start).find('-')
    }

    /// Skips to the next line if the rest of the current one is blank.
    pub(super) fn after_line(&self, offset: usize) -> usize {
        let next = next_line(self.text, offset);
        if self.slice(offset, next).trim().is_empty() { next } else { offset }
    }

    /// Returns the end of a block list item, including the comments indented below it.
    pub(super) fn after_item(&self, item: NodeId) -> usize {
        let mut end = self.after_line(self.line_end(self.end(item)));
        let Some(dash) = self.dash_column(item) else {
            return end;
        };
        let mut offset = end;
        while offset < self.text.len() {
            let line = self.slice(offset, next_line(self.text, offset));
            let content = line.trim_start_matches(' ');
            offset += line.len();
            if content.starts_with('#') && line.len() - content.len() > dash {
                end = offset;
            } else if !content.trim().is_empty() {
                break;
            }
        }
        end
    }

    /// Returns the start of a block list item, including its leading comments.
    pub(super) fn before_item(&self, items: &[NodeId], index: usize) -> Option<usize> {
        let start = self.comments_start(*items.get(index)?, true);
        Some(items[..index].last().map_or(start, |previous| start.max(self.after_item(*previous))))
    }

    pub(super) fn slice(&self, start: usize, end: usize) -> &str {
        self.text.get(start..end).unwrap_or_default()
    }

    /// Returns the start of a node, including its anchor and tag.
    pub fn start(&self, node: NodeId) -> usize {
        let content_start = self.tree.span(node).start;
        let anchor = self.tree.anchor(node).map_or(content_start, |anchor| anchor.span.start);
        self.tree
            .tag(node)
            .map_or(content_start, |tag| tag.span.start)
            .min(content_start)
            .min(anchor) as usize
    }

    pub fn end(&self, node: NodeId) -> usize {
        self.tree.span(node).end as usize
    }

    /// Returns the start of a node's content.
    pub(crate) fn content_start(&self, node: NodeId) -> usize {
        self.tree.span(node).start as usize
    }

    /// Whether a node is a scalar or a flow collection.
    pub fn is_flow(&self, node: NodeId) -> bool {
        let node = self.tree.target(node);
        let collection =
            matches!(self.tree.node(node).kind, NodeKind::Mapping(_) | NodeKind::Sequence(_));
        !collection
            || self
                .text
                .get(self.content_start(node)..)
                .is_some_and(|rest| rest.starts_with(['{', '[']))
    }

    /// Skips a trailing comment, if there is one.
    pub(crate) fn line_end(&self, offset: usize) -> usize {
        let rest = self.text.get(offset..).unwrap_or_default();
        let line = rest.split(LINE_BREAKS).next().unwrap_or_default().trim_end();
        let comment = line.trim_start();
        if comment.is_empty() || (comment.starts_with('#') && comment.len() < line.len()) {
            offset + line.len()
        } else {
            offset
        }
    }

    pub(crate) fn line_start(&self, offset: usize) -> usize {
        self.text
            .get(..offset)
            .and_then(|before| before.rfind(LINE_BREAKS))
            .map_or(0, |eol| eol + 1)
    }

    pub fn column(&self, offset: usize) -> usize {
        offset - self.line_start(offset)
    }

    /// Returns the start of the comment lines above a node. The node must begin its line or, if
    /// `dash` is set, follow a list dash.
    pub(crate) fn comments_start(&self, node: NodeId, dash: bool) -> usize {
        let offset = self.start(node);
        let mut from = self.line_start(offset);
        let before = self.slice(from, offset).trim();
        if !(before.is_empty() || dash && before == "-") {
            return offset;
        }
        // The dash can be on an earlier line, alone or with a comment.
        let mut lacks_dash = dash && before.is_empty();
        while from > 0 {
            let above = self.line_start(strip_newline(self.slice(0, from)).len());
            let line = self.slice(above, from).trim();
            if lacks_dash
                && let Some(rest) = line.strip_prefix('-').map(str::trim_start)
                && (rest.is_empty() || rest.starts_with('#'))
            {
                lacks_dash = false;
            } else if !line.starts_with('#') {
                break;
            }
            from = above;
        }
        from
    }

    pub(super) fn leading_comments(
        &self,
        node: NodeId,
        dash: bool,
    ) -> impl Iterator<Item = String> {
        let start = self.comments_start(node, dash);
        self.slice(start, self.line_start(self.start(node)))
            .split(LINE_BREAKS)
            .map(|line| line.trim_start_matches([' ', '-']).trim())
            .filter(|line| !line.is_empty())
            .map(str::to_owned)
    }

    /// Copies a range of the text, reindented to start at `column`.
    pub(super) fn reindent(&self, start: usize, end: usize, column: usize) -> String {
        let from = self.column(start);
        let mut out = String::new();
        for (index, line) in to_lf(self.slice(start, end)).lines().enumerate() {
            if index > 0 {
                out.push('\n');
                let blanks = line.len() - line.trim_start_matches(' ').len();
                if line.trim().is_empty() {
                    continue;
                }
                out.push_str(&" ".repeat((blanks + column).saturating_sub(from)));
                out.push_str(&line[blanks..]);
            } else {
                out.push_str(line);
            }
        }
        out
    }
}
