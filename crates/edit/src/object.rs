//! Edits one object while tracking the value that it should have afterwards. The edited text is
//! discarded unless it parses to exactly that value.

use std::cell::OnceCell;
use std::collections::{BTreeSet, HashMap};
use std::ops::Range;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Edit;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::source::Span;
use cpcap_base::yaml::{self, Comment, NodeId, NodeKind, YamlDocument};
use serde_json::Value as Json;

use super::fragment::{Fragment, FragmentEntry};
use super::layout::{SourceLayout, format_line_break};
use super::patch::apply_edits;
use super::restored_comments::{KeptComments, restore_comments};

/// The pending edits of an object, and the value that they should produce.
pub struct ObjectEditor<'a> {
    pub layout: SourceLayout<'a>,
    pub edits: Vec<Edit>,
    /// An index of `edits` for deduplication.
    edit_index: BTreeSet<(Span, String)>,
    /// The object that the edited text must contain.
    pub expected: Json,
    document: &'a YamlDocument<'a>,
    /// The comments of the text, in order. They are only valid within `document`.
    comments: OnceCell<Vec<Comment>>,
    /// The object's index in its `List`, or `None` if it is the document root.
    list_index: Option<usize>,
}

impl<'a> ObjectEditor<'a> {
    /// Returns `None` if the object has no `spec`.
    pub fn new(item: &'a DecodedObject<'_>) -> Option<Self> {
        let tree = &item.document.tree;
        let root = item.object.node;
        tree.get(root, "spec")?;
        let list_index = match tree.root()? {
            list if list != root => Some(
                tree.items(tree.get(list, "items")?.value)
                    .iter()
                    .position(|item| tree.target(*item) == root)?,
            ),
            _ => None,
        };
        Some(Self {
            layout: SourceLayout::for_object(item),
            edits: Vec::new(),
            edit_index: BTreeSet::new(),
            expected: tree.to_json(root),
            document: item.document,
            comments: OnceCell::new(),
            list_index,
        })
    }

    pub(super) fn push(&mut self, edit: Edit) {
        if self.edit_index.insert((edit.span, edit.text.clone())) {
            self.edits.push(edit);
        }
    }

    /// Returns the comments that start within a range of the object.
    pub(super) fn find_comments(&self, range: Range<usize>) -> Vec<Span> {
        if !self.layout.slice(range.start, range.end).contains('#') {
            return Vec::new();
        }
        let documents = std::slice::from_ref(self.document);
        let comments =
            self.comments.get_or_init(|| yaml::all_comments(self.layout.text, documents));
        let count_before =
            |offset| comments.partition_point(|comment| comment.span.range().start < offset);
        let within = &comments[count_before(range.start)..count_before(range.end)];
        within.iter().map(|comment| comment.span).collect()
    }

    /// Replaces the string at `path`, keeping its quoting style.
    pub fn set_string(&mut self, path: &FieldPath, node: NodeId, value: &str) -> Option<()> {
        self.push(self.layout.replace_string(node, value));
        *self.expected_at(path)? = value.into();
        Some(())
    }

    /// Returns the expected value at a path.
    pub fn expected_at(&mut self, path: &FieldPath) -> Option<&mut Json> {
        path.steps().iter().try_fold(&mut self.expected, |value, step| match step {
            PathStep::Index(index) => value.get_mut(*index),
            PathStep::Name(name) => value.get_mut(&**name),
        })
    }

    /// Sets an entry of the map at `path`. A new entry follows `beside`, or replaces it if
    /// `instead` is set. Without `beside`, it is appended.
    pub fn set(
        &mut self,
        path: &FieldPath,
        map: NodeId,
        name: &str,
        value: Fragment,
        (beside, instead): (&str, bool),
    ) -> Option<()> {
        let layout = self.layout;
        let map = layout.tree.target(map);
        let expected = layout.evaluate_fragment(&value);
        let object = self.expected_at(path)?.as_object_mut()?;
        object.insert(name.to_owned(), expected);
        if instead {
            object.remove(beside);
        }
        self.push(layout.set_entry(map, name, value, (beside, instead))?);
        Some(())
    }

    /// Sets an entry. A new one precedes the first of the `before` keys and its comments.
    pub fn set_before(
        &mut self,
        path: &FieldPath,
        map: NodeId,
        name: &'static str,
        value: Fragment,
        before: &[&str],
    ) -> Option<()> {
        let layout = self.layout;
        let first = before
            .iter()
            .filter_map(|name| self.layout.own_entry(map, name))
            .min_by_key(|(key, _)| layout.start(*key));
        let key = match first {
            Some((key, _)) if self.layout.own_entry(map, name).is_none() => key,
            _ => return self.set(path, map, name, value, ("", false)),
        };
        self.expected_at(path)?
            .as_object_mut()?
            .insert(name.to_owned(), layout.evaluate_fragment(&value));
        let pair = FragmentEntry::new(name, value);
        self.push(layout.insert_above(map, key, &[pair]));
        Some(())
    }

    /// Removes a map entry. Fails if it is inherited through a merge key.
    pub fn remove(&mut self, path: &FieldPath, map: NodeId, name: &str) -> Option<()> {
        let layout = self.layout;
        let map = layout.tree.target(map);
        if layout.tree.get(map, name).is_none() {
            return Some(());
        }
        self.expected_at(path)?.as_object_mut()?.remove(name);
        let (key, _) = layout.own_entry(map, name)?;
        self.push(Edit::deletion(layout.entry_removal_span(map, key)?));
        Some(())
    }

    /// Replaces a list item. The caller updates the expected value.
    pub(crate) fn replace_item(&mut self, item: NodeId, value: &Fragment) {
        let layout = self.layout;
        let start = layout.content_start(item);
        let end = layout.end(item);
        let text = if matches!(value, Fragment::FlowMap(_)) {
            layout.render_flow(value)
        } else {
            layout.render_block(value, layout.column(start))
        };
        // The replacement for a block map already includes its trailing comment.
        let is_block_map =
            matches!(layout.tree.node(item).kind, NodeKind::Mapping(_)) && !layout.is_flow(item);
        self.push(layout.replace(
            start,
            if is_block_map { layout.line_end(end) } else { end },
            &text,
        ));
    }

    /// Removes a list item and its comments. The caller updates the expected value.
    pub fn remove_item(&mut self, list: NodeId, item: NodeId) -> Option<()> {
        self.push(Edit::deletion(self.layout.item_removal_span(list, item)?));
        Some(())
    }

    /// Removes some, but not all items of a list. `indices` is sorted.
    pub fn remove_items(&mut self, list: NodeId, mut indices: &[usize]) -> Option<()> {
        let leading = indices.iter().enumerate().take_while(|(rank, index)| rank == *index).count();
        if leading > 1
            && let Some(span) = self.layout.leading_items_span(list, leading)
        {
            self.push(Edit::deletion(span));
            indices = &indices[leading..];
        }
        for index in indices.iter().rev() {
            self.remove_item(list, *self.layout.tree.items(list).get(*index)?)?;
        }
        Some(())
    }

    /// Applies and verifies the edits.
    pub fn finish(&self) -> Option<String> {
        finish_all(std::slice::from_ref(self))
    }

    /// Replaces the object in `document` with its expected value.
    fn insert_expected(&self, document: &mut Json) -> Option<()> {
        let object = match self.list_index {
            Some(index) => document.get_mut("items")?.get_mut(index)?,
            None => document,
        };
        object.clone_from(&self.expected);
        Some(())
    }

    /// Serializes an entry from scratch, discarding its formatting and pending edits.
    pub fn reserialize(&mut self, map: NodeId, name: &str, value: &Json) -> Option<()> {
        let layout = self.layout;
        let (key, old) = self.layout.own_entry(map, name)?;
        let start = layout.end(key);
        let end = layout.end(old);
        let last = layout.line_end(end);
        let is_outside = |span: Span| (span.start as usize) < start || span.start as usize > last;
        self.edits.retain(|edit| is_outside(edit.span));
        self.edit_index.retain(|(span, _)| is_outside(*span));
        let text = if layout.json || layout.is_flow(map) {
            format!(": {value}")
        } else {
            let column = layout.column(layout.start(key)) + layout.dash_indent;
            let lines = yaml::write(value).ok()?;
            let lines = lines.trim_end().lines().map(|line| {
                if line.is_empty() { "\n".to_owned() } else { format_line_break(column) + line }
            });
            format!(":{}", lines.collect::<String>())
        };
        self.push(layout.replace(start, if layout.is_flow(map) { end } else { last }, &text));
        Some(())
    }
}

/// Applies the edits of several objects in one file. Returns `None` unless each has its expected
/// value and everything else is unchanged.
pub fn finish_all(editors: &[ObjectEditor<'_>]) -> Option<String> {
    let text = editors.first()?.layout.text;
    let edits = editors.iter().flat_map(|editor| &editor.edits);
    let edited = apply_edits(text, edits.clone().cloned().collect())?;
    let drops_comments = edits.into_iter().any(|edit| text[edit.span.range()].contains('#'));
    let edited = if drops_comments {
        restore_comments(text, edited, KeptComments::Unrelated)
    } else {
        edited
    };
    let mut by_document: HashMap<usize, Vec<&ObjectEditor<'_>>> = HashMap::new();
    for editor in editors {
        by_document.entry(editor.document.index).or_default().push(editor);
    }
    let before = yaml::read(text);
    let after = yaml::read(&edited);
    if before.len() != after.len() {
        return None;
    }
    for (index, (old, new)) in before.iter().zip(&after).enumerate() {
        let mut expected = old.to_json();
        for editor in by_document.get(&index).into_iter().flatten() {
            editor.insert_expected(expected.as_mut()?)?;
        }
        if expected != new.to_json() {
            return None;
        }
    }
    Some(edited)
}
