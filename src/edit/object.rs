//! Edits one object while tracking the value that it should have afterwards. The edited text is
//! discarded unless it parses to exactly that value.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value as Json};

use super::fragment::{Fragment, FragmentEntry};
use super::layout::{SourceLayout, break_to};
use super::scalar::quote_like;
use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Edit;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::source::Span;
use crate::base::yaml::{self, NodeId, NodeKind, Tree};
use crate::edit::patch::Patch;

/// The pending edits of an object, and the value that they should produce.
pub(crate) struct ObjectEditor<'a> {
    pub layout: SourceLayout<'a>,
    pub edits: Vec<Edit>,
    /// An index of `edits` for deduplication.
    known: BTreeSet<(Span, String)>,
    /// The object that the edited text must contain.
    pub expected: Json,
    /// The object's document index and, inside a `List`, its item index.
    document: usize,
    place: Vec<usize>,
}

impl<'a> ObjectEditor<'a> {
    /// Returns `None` if the object has no `spec`.
    pub(crate) fn new(item: &'a DecodedObject<'_>) -> Option<Self> {
        let (tree, root) = (&item.document.tree, item.object.node);
        tree.get(root, "spec")?;
        Some(Self {
            layout: SourceLayout::for_object(item),
            edits: Vec::new(),
            known: BTreeSet::new(),
            expected: object_to_json(tree, root),
            document: item.document.index,
            place: list_position(tree, root)?,
        })
    }
}

impl ObjectEditor<'_> {
    pub(super) fn push(&mut self, edit: Edit) {
        if self.known.insert((edit.span, edit.text.clone())) {
            self.edits.push(edit);
        }
    }

    fn delete(&mut self, span: Span) {
        self.push(Edit {
            span,
            text: String::new(),
        });
    }

    /// Replaces the string at `path`, keeping its quoting style.
    pub(crate) fn set_string(&mut self, path: &FieldPath, node: NodeId, value: &str) -> Option<()> {
        let layout = self.layout;
        let text = quote_like(layout.tree.raw(node, layout.text), layout.json, value);
        self.push(Edit {
            span: layout.tree.span(node),
            text,
        });
        *self.expected_at(path)? = value.into();
        Some(())
    }

    /// Returns the expected value at a path.
    pub(crate) fn expected_at(&mut self, at: &FieldPath) -> Option<&mut Json> {
        let mut steps = at.steps().iter();
        steps.try_fold(&mut self.expected, |value, step| match step {
            PathStep::Index(at) => value.get_mut(*at),
            PathStep::Name(name) => value.get_mut(&**name),
        })
    }

    /// Sets an entry of the map at path `at`. A new entry follows `beside`, or replaces it if
    /// `instead` is set. Without `beside`, it is appended.
    pub(crate) fn set(
        &mut self,
        at: &FieldPath,
        map: NodeId,
        name: &'static str,
        value: Fragment,
        (beside, instead): (&str, bool),
    ) -> Option<()> {
        let layout = self.layout;
        let map = layout.tree.target(map);
        let expected = layout.value(&value);
        let object = self.expected_at(at)?.as_object_mut()?;
        object.insert(name.to_owned(), expected);
        if instead {
            object.remove(beside);
        }
        self.push(layout.set_entry(map, name, value, (beside, instead))?);
        Some(())
    }

    /// Sets an entry. A new one precedes the first of the `before` keys and its comments.
    pub(crate) fn set_before(
        &mut self,
        at: &FieldPath,
        map: NodeId,
        name: &'static str,
        value: Fragment,
        before: &[&str],
    ) -> Option<()> {
        let layout = self.layout;
        let found = before
            .iter()
            .filter_map(|name| self.layout.own_entry(map, name))
            .min_by_key(|(key, _)| layout.start(*key));
        let Some((key, _)) = found.filter(|_| self.layout.own_entry(map, name).is_none()) else {
            return self.set(at, map, name, value, ("", false));
        };
        self.expected_at(at)?
            .as_object_mut()?
            .insert(name.to_owned(), layout.value(&value));
        let pair = FragmentEntry::New(name, value);
        self.push(layout.insert_above(map, key, &[pair]));
        Some(())
    }

    /// Removes a map entry. Fails if it is inherited through a merge key.
    pub(crate) fn remove(&mut self, at: &FieldPath, map: NodeId, name: &str) -> Option<()> {
        let layout = self.layout;
        let map = layout.tree.target(map);
        if layout.tree.get(map, name).is_none() {
            return Some(());
        }
        self.expected_at(at)?.as_object_mut()?.remove(name);
        self.delete(layout.entry_removal_span(map, self.layout.own_entry(map, name)?.0)?);
        Some(())
    }

    /// Replaces a list item. The caller updates the expected value.
    pub(crate) fn replace_item(&mut self, item: NodeId, value: &Fragment) {
        let layout = self.layout;
        let (start, end) = (layout.content_start(item), layout.end(item));
        let text = if matches!(value, Fragment::FlowMap(_)) {
            layout.flow(value)
        } else {
            layout.block(value, layout.column(start))
        };
        // The replacement for a block map already includes its trailing comment.
        let own =
            matches!(layout.tree.node(item).kind, NodeKind::Mapping(_)) && !layout.is_flow(item);
        self.push(layout.replace(start, if own { layout.line_end(end) } else { end }, &text));
    }

    /// Removes a list item and its comments. The caller updates the expected value.
    pub(crate) fn remove_item(&mut self, list: NodeId, item: NodeId) -> Option<()> {
        self.delete(self.layout.item_removal_span(list, item)?);
        Some(())
    }

    /// Applies and verifies the edits.
    pub(crate) fn finish(&self) -> Option<String> {
        finish_all(std::slice::from_ref(self))
    }

    /// Replaces the object in `document` with its expected value.
    fn expect(&self, document: &mut Json) -> Option<()> {
        let mut place = document;
        for index in &self.place {
            place = place.get_mut("items")?.get_mut(*index)?;
        }
        place.clone_from(&self.expected);
        Some(())
    }

    /// Serializes an entry from scratch, discarding its formatting and pending edits.
    pub(crate) fn reserialize(&mut self, map: NodeId, name: &str, value: &Json) -> Option<()> {
        let layout = self.layout;
        let (key, old) = self.layout.own_entry(map, name)?;
        let (start, end) = (layout.end(key), layout.end(old));
        let last = layout.line_end(end);
        let stays = |span: Span| (span.start as usize) < start || span.start as usize > last;
        self.edits.retain(|edit| stays(edit.span));
        self.known.retain(|(span, _)| stays(*span));
        let text = if layout.json || layout.is_flow(map) {
            format!(": {value}")
        } else {
            let column = layout.column(layout.start(key)) + layout.dash;
            let lines = yaml::write(value).ok()?;
            let lines = lines.trim_end().lines().map(|line| {
                if line.is_empty() {
                    "\n".to_owned()
                } else {
                    break_to(column) + line
                }
            });
            format!(":{}", lines.collect::<String>())
        };
        self.push(layout.replace(start, if layout.is_flow(map) { end } else { last }, &text));
        Some(())
    }
}

/// Applies the edits of several objects in one file. Returns `None` unless each has its expected
/// value and everything else is unchanged.
pub(crate) fn finish_all(editors: &[ObjectEditor<'_>]) -> Option<String> {
    let text = editors.first()?.layout.text;
    let edits: Vec<Edit> = editors
        .iter()
        .flat_map(|editor| editor.edits.iter().cloned())
        .collect();
    let edited = Patch::new(&merge_adjacent(&edits))?.apply(text)?;
    let mut by_document: BTreeMap<usize, Vec<&ObjectEditor<'_>>> = BTreeMap::new();
    for editor in editors {
        by_document.entry(editor.document).or_default().push(editor);
    }
    let (before, after) = (yaml::read(text), yaml::read(&edited));
    let whole = |tree: &Tree<'_>| tree.root().map(|root| tree.to_json(root));
    let is_verified = before.len() == after.len()
        && before
            .iter()
            .zip(&after)
            .enumerate()
            .all(|(at, (old, new))| {
                let editors = by_document.get(&at).map_or(&[][..], Vec::as_slice);
                let (mut old, new) = (whole(&old.tree), whole(&new.tree));
                let mut expect = |editor: &ObjectEditor<'_>| editor.expect(old.as_mut()?);
                editors.iter().all(|editor| expect(editor).is_some()) && old == new
            });
    is_verified.then_some(edited)
}

/// Merges adjacent edits and overlapping deletions.
pub(super) fn merge_adjacent(edits: &[Edit]) -> Vec<Edit> {
    let mut sorted = edits.to_vec();
    sorted.sort_by_key(|edit| edit.span);
    let mut merged: Vec<Edit> = Vec::new();
    for edit in sorted {
        match merged.last_mut() {
            Some(last)
                if last.span.end == edit.span.start
                    || (last.span.end > edit.span.start
                        && last.text.is_empty()
                        && edit.text.is_empty()) =>
            {
                last.span = last.span.to(edit.span);
                last.text.push_str(&edit.text);
            }
            _ => merged.push(edit),
        }
    }
    merged
}

/// Converts a node to a JSON object.
fn object_to_json(tree: &Tree<'_>, node: NodeId) -> Json {
    let json = tree.to_json(node);
    if json.is_object() {
        json
    } else {
        Json::Object(Map::new())
    }
}

/// Returns an object's index in its `List`, or an empty path if it is the document root.
fn list_position(tree: &Tree<'_>, object: NodeId) -> Option<Vec<usize>> {
    let root = tree.root()?;
    if root == object {
        return Some(Vec::new());
    }
    let items = tree.get(root, "items")?.value;
    Some(vec![
        tree.items(items)
            .iter()
            .position(|item| tree.target(*item) == object)?,
    ])
}
