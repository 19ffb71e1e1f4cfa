//! Verifies that a patch has no side effects: untouched nodes keep their value and their position
//! in the tree.

use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_base::source::Span;
use cpcap_base::yaml::{self, NodeId, NodeKind, NodeValue, Tree, YamlDocument};

use super::patch::Patch;

/// Whether the new text differs from the old one only where the edits are.
#[must_use]
pub fn is_kept(
    old_text: &str,
    old: &[YamlDocument<'_>],
    patch: &Patch<'_>,
    new_text: &str,
) -> bool {
    let new = yaml::read(new_text);
    let count_unparsable = |documents: &[YamlDocument<'_>]| {
        documents.iter().filter(|document| document.incomplete || !document.readable()).count()
    };
    if count_unparsable(&new) > count_unparsable(old) {
        return false;
    }
    let is_complete = count_unparsable(old) == 0;
    // Several removals together must not leave a key without a value.
    if is_complete && count_empty_values(&new) > count_empty_values(old) {
        return false;
    }
    if !leaves_are_preserved(old, patch, &new, is_complete) {
        return false;
    }
    if old.len() != new.len() {
        // Only document separators may have been edited.
        return old.iter().all(|document| {
            let tree = &document.tree;
            find_leaves(tree).all(|leaf| patch.inside(tree.span(leaf)).next().is_none())
        });
    }
    old.iter().zip(&new).all(|(old_document, new_document)| {
        if old_document.incomplete || !old_document.readable() {
            // An unparsable document has no reliable structure to compare.
            return true;
        }
        let comparison = TreeComparison {
            old_text,
            old: &old_document.tree,
            new: &new_document.tree,
            patch,
            new_nodes: index_nodes(&new_document.tree),
            changed: edited_collections(old_document, old_text, patch),
        };
        old_document.json == new_document.json
            && match (old_document.tree.root(), new_document.tree.root()) {
                (Some(old_root), Some(new_root)) => comparison.are_equivalent(old_root, new_root),
                (old_root, new_root) => old_root == new_root,
            }
    })
}

fn count_empty_values(documents: &[YamlDocument<'_>]) -> usize {
    let trees = documents.iter().map(|document| &document.tree);
    trees.flat_map(|tree| tree.ids().filter(|id| tree.span(*id).is_empty())).count()
}

/// Returns the aliases and the scalars that have source text.
fn find_leaves(tree: &Tree<'_>) -> impl Iterator<Item = NodeId> {
    tree.ids().filter(|id| !is_collection(tree, *id) && !tree.span(*id).is_empty())
}

/// Whether a node is written as a list or a map, rather than as an alias of one.
fn is_collection(tree: &Tree<'_>, id: NodeId) -> bool {
    matches!(tree.node(id).kind, NodeKind::Sequence(_) | NodeKind::Mapping(_))
}

/// Whether all untouched scalars survive. If the old text parsed completely, new scalars must also
/// originate from an edit.
fn leaves_are_preserved(
    old: &[YamlDocument<'_>],
    patch: &Patch<'_>,
    new: &[YamlDocument<'_>],
    is_complete: bool,
) -> bool {
    let mut new_leaves: BTreeMap<u32, (&Tree<'_>, NodeId)> = BTreeMap::new();
    for YamlDocument { tree, .. } in new {
        new_leaves.extend(find_leaves(tree).map(|id| (tree.span(id).start, (tree, id))));
    }
    for document in old {
        for id in find_leaves(&document.tree) {
            let span = document.tree.span(id);
            let untouched = patch.inside(span).next().is_none();
            // Reindenting a multi-line scalar must not change its value.
            if !patch.inside(span).all(|edit| is_indentation(edit.span, span, &edit.text)) {
                continue;
            }
            let moved = if untouched {
                patch.moved_span(span)
            } else {
                Span::at(patch.moved(span.start) as usize)
            };
            let Some((tree, new_node)) = new_leaves.remove(&moved.start) else {
                return false;
            };
            if (!moved.is_empty() && tree.span(new_node) != moved)
                || !leaves_equal((&document.tree, id), (tree, new_node))
            {
                return false;
            }
        }
    }
    let written = patch.written();
    let is_new = |span: Span| {
        let from = written.partition_point(|new| new.end <= span.start);
        written.get(from).is_some_and(|new| new.start < span.end)
    };
    !is_complete || new_leaves.values().all(|(tree, id)| is_new(tree.span(*id)))
}

/// Whether an edit within a scalar only changes spaces.
fn is_indentation(edit: Span, leaf: Span, text: &str) -> bool {
    edit.start > leaf.start && edit.end < leaf.end && text.bytes().all(|byte| byte == b' ')
}

fn leaves_equal((old, a): (&Tree<'_>, NodeId), (new, b): (&Tree<'_>, NodeId)) -> bool {
    match (old.node(a).kind, new.node(b).kind) {
        (NodeKind::Alias(a), NodeKind::Alias(b)) => a.is_some() == b.is_some(),
        (scalar @ NodeKind::Scalar { .. }, other) => {
            scalar == other && old.value(a) == new.value(b) && old.key(a) == new.key(b)
        }
        _ => false,
    }
}

/// Returns the innermost collection around each edit in a document.
fn edited_collections(
    document: &YamlDocument<'_>,
    text: &str,
    patch: &Patch<'_>,
) -> HashSet<NodeId> {
    let tree = &document.tree;
    let mut leaf_ends: Vec<u32> = find_leaves(tree).map(|leaf| tree.span(leaf).end).collect();
    leaf_ends.sort_unstable();
    let mut collections = HashSet::new();
    let Some(root) = tree.root() else {
        return collections;
    };
    for edit in patch.near(document.span) {
        let raw = text.get(edit.span.range()).unwrap_or_default();
        let start = edit.span.start as usize + (raw.len() - raw.trim_start().len());
        let span = if edit.span.is_empty() {
            Span::at(before_comment(&leaf_ends, text, edit.span.start))
        } else if raw.trim().is_empty() {
            edit.span
        } else {
            Span::new(start, start + raw.trim().len())
        };
        let mut collection = root;
        while let Some(inner) = find_enclosing_child(tree, text, collection, span) {
            // An insertion after a nested block can extend any collection that ends there.
            if edit.span.is_empty() && tree.span(collection).end == span.start {
                collections.insert(collection);
            }
            collection = inner;
        }
        collections.insert(collection);
    }
    collections
}

/// Moves an offset in front of the comments that it ends, because an insertion there extends the
/// preceding node.
fn before_comment(leaf_ends: &[u32], text: &str, offset: u32) -> usize {
    let previous = leaf_ends[..leaf_ends.partition_point(|end| *end <= offset)].last();
    let is_comment = |end: &&u32| {
        let gap = text.get(**end as usize..offset as usize).unwrap_or_default();
        let mut lines = gap.rsplit(['\n', '\r']);
        let is_blank_or_comment = |line: &str| line.is_empty() || line.starts_with('#');
        lines.next().is_some_and(|last| last.contains('#'))
            && lines.map(str::trim).all(is_blank_or_comment)
    };
    *previous.filter(is_comment).unwrap_or(&offset) as usize
}

/// Returns the child collection that contains a span.
fn find_enclosing_child(tree: &Tree<'_>, text: &str, node: NodeId, span: Span) -> Option<NodeId> {
    let if_enclosing = |id: NodeId| {
        let bounds = tree.span(id);
        // An insertion after a bracket is not between the brackets.
        let closed = tree.raw(id, text).starts_with(['[', '{']) && span.start == bounds.end;
        (bounds.contains(span) && !closed && is_collection(tree, id)).then_some(id)
    };
    match tree.node(node).kind {
        NodeKind::Sequence(items) => {
            let next = items.partition_point(|item| tree.span(*item).start <= span.start);
            if_enclosing(*items.get(next.checked_sub(1)?)?)
        }
        NodeKind::Mapping(pairs) => {
            let next = pairs.partition_point(|(key, _)| tree.span(*key).start <= span.start);
            let (key, value) = *pairs.get(next.checked_sub(1)?)?;
            if_enclosing(value).or_else(|| if_enclosing(key))
        }
        NodeKind::Scalar { .. } | NodeKind::Alias(_) => None,
    }
}

fn index_nodes(tree: &Tree<'_>) -> HashMap<(u32, u8), NodeId> {
    tree.ids()
        .filter(|id| !tree.span(*id).is_empty())
        .map(|id| ((tree.span(id).start, kind_tag(tree, id)), id))
        .collect()
}

fn kind_tag(tree: &Tree<'_>, id: NodeId) -> u8 {
    match tree.node(id).kind {
        NodeKind::Scalar { .. } => 0,
        NodeKind::Sequence(_) => 1,
        NodeKind::Mapping(_) => 2,
        NodeKind::Alias(_) => 3,
    }
}

/// A document before and after.
struct TreeComparison<'a, 'o, 'n, 'e> {
    old_text: &'a str,
    old: &'a Tree<'o>,
    new: &'a Tree<'n>,
    patch: &'a Patch<'e>,
    /// The new nodes by their first byte.
    new_nodes: HashMap<(u32, u8), NodeId>,
    /// The old collections in which something was edited.
    changed: HashSet<NodeId>,
}

impl TreeComparison<'_, '_, '_, '_> {
    /// Whether two nodes are equal apart from their edited parts.
    fn are_equivalent(&self, a: NodeId, b: NodeId) -> bool {
        let old = self.old;
        let new = self.new;
        let is_edited = || self.patch.near(old.span(a)).next().is_some();
        let has_same_properties = old.tag(a).map(|tag| &tag.name)
            == new.tag(b).map(|tag| &tag.name)
            && old.anchor(a).map(|anchor| &anchor.name) == new.anchor(b).map(|anchor| &anchor.name);
        if !has_same_properties && !is_edited() {
            return false;
        }
        let same = match (old.node(a).kind, new.node(b).kind) {
            (NodeKind::Sequence(left), NodeKind::Sequence(right)) => {
                left.len() == right.len()
                    && left.iter().zip(right).all(|(a, b)| self.are_equivalent(*a, *b))
            }
            (NodeKind::Mapping(left), NodeKind::Mapping(right)) => {
                left.len() == right.len()
                    && left.iter().zip(right).all(|(a, b)| {
                        self.are_equivalent(a.0, b.0) && self.are_equivalent(a.1, b.1)
                    })
            }
            (NodeKind::Alias(Some(a)), NodeKind::Alias(Some(b))) => {
                self.patch.moved(old.span(a).start) == new.span(b).start
            }
            (NodeKind::Scalar { .. }, NodeKind::Scalar { .. })
                if leaves_equal((old, a), (new, b)) =>
            {
                true
            }
            (NodeKind::Scalar { .. } | NodeKind::Alias(_), _) => return is_edited(),
            _ => false,
        };
        same || (self.changed.contains(&a) && self.are_children_preserved(a))
    }

    fn are_children_preserved(&self, id: NodeId) -> bool {
        match self.old.node(id).kind {
            NodeKind::Sequence(items) => items.iter().all(|item| self.is_preserved(*item)),
            NodeKind::Mapping(pairs) => pairs
                .iter()
                .all(|(key, value)| self.is_preserved(*key) && self.is_preserved(*value)),
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => true,
        }
    }

    /// Whether the unedited parts of a node still exist, possibly under a different parent.
    fn is_preserved(&self, id: NodeId) -> bool {
        let span = self.old.span(id);
        if span.is_empty() {
            return self.old.value(id) == NodeValue::Null;
        }
        if self.patch.inside(span).next().is_some() {
            let is_blank = |text: &str| text.trim().is_empty();
            // The node was deleted entirely.
            if self.patch.inside(span).any(|edit| edit.span.contains(span) && is_blank(&edit.text))
            {
                return true;
            }
            return self.old_text.get(span.range()).is_some() && self.are_children_preserved(id);
        }
        let new_node = self.new_nodes.get(&(self.patch.moved(span.start), kind_tag(self.old, id)));
        new_node.is_some_and(|new_node| self.are_equivalent(id, *new_node))
    }
}
