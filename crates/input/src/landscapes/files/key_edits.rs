//! Splits the change of a values file, patch or deployer object into edits of single keys and items.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;
use std::mem::discriminant;
use std::ops::Range;

use cpcap_base::pairing::{number_repeats, pair_by_key};
use serde_json::Value;

use crate::landscapes::files::data_patches::{NodePatch, write_patched};
use crate::landscapes::files::data_tree::{DataNode, Shape};

/// The keys that identify an item of a list, best first.
const IDENTIFYING_KEYS: [&str; 4] = ["metadata", "name", "path", "version"];

/// Two revisions of a file.
pub(crate) struct DataChange {
    old: DataNode,
    new: DataNode,
    pub edits: Vec<KeyEdit>,
    /// The IDs of the nodes that aliases repeat, by their origin.
    copies: HashMap<usize, Vec<usize>>,
}

/// A key or an item that was added, removed or given another value.
#[derive(Clone)]
pub(crate) struct KeyEdit {
    pub old: Option<DataNode>,
    pub new: Option<DataNode>,
    pub context: NodeContext,
    /// Undoes the edit, at each alias too.
    pub undo: Vec<NodePatch>,
    /// In the newer revision. For a removal, it is empty and starts at the next line.
    pub lines: Range<usize>,
    /// Whether it adds a key to a map that also loses one.
    pub replaces_key: bool,
}

/// Where a node is.
#[derive(Clone, Default)]
pub(crate) struct NodeContext {
    /// The nearest key above it.
    key: String,
    /// For a field of a JSON patch operation, whether that sets a value.
    operation: Option<bool>,
}

/// A scalar or an empty collection.
pub(crate) struct Leaf<'n> {
    pub node: &'n DataNode,
    /// Its own key, or else the nearest one above it.
    pub key: String,
    pub value: Value,
    pub role: LeafRole,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LeafRole {
    Value,
    /// `apiVersion` or `kind`, or a part of a JSON patch operation that sets no value.
    Selector,
    /// `op` or `path` of an operation that sets a value.
    Operation,
}

impl NodeContext {
    /// Returns the context of the children of `node`, which is in this one.
    fn enter(&self, node: &DataNode) -> Self {
        let operation = node.get("op").and_then(DataNode::leaf_value);
        Self {
            key: node.name().unwrap_or(&self.key).to_owned(),
            operation: operation.map(|name| name == "add" || name == "replace"),
        }
    }

    /// Lists the leaves of `node`, except those in the strings that `is_skipped` accepts.
    pub(crate) fn list_leaves<'n>(
        &self,
        node: &'n DataNode,
        is_skipped: &dyn Fn(&str) -> bool,
    ) -> Vec<Leaf<'n>> {
        let Some(value) = node.leaf_value() else {
            if node.text().is_some_and(is_skipped) {
                return Vec::new();
            }
            let inner = self.enter(node);
            let leaves =
                node.children.iter().flat_map(|child| inner.list_leaves(child, is_skipped));
            return leaves.collect();
        };
        let role = match (node.name(), self.operation) {
            (Some("apiVersion" | "kind"), _) | (_, Some(false)) => LeafRole::Selector,
            (Some("op" | "path"), Some(true)) => LeafRole::Operation,
            _ => LeafRole::Value,
        };
        let key = node.name().filter(|key| !key.is_empty()).unwrap_or(&self.key).to_owned();
        vec![Leaf { node, key, value, role }]
    }
}

impl KeyEdit {
    /// Stands for the addition of a leaf that is part of a larger edit.
    pub(crate) fn adding(node: &DataNode, undo: Vec<NodePatch>) -> Self {
        Self {
            old: None,
            new: Some(node.clone()),
            context: NodeContext::default(),
            undo,
            lines: node.lines.clone(),
            replaces_key: false,
        }
    }

    pub(crate) fn list_new_leaves(&self) -> Vec<Leaf<'_>> {
        self.new.iter().flat_map(|node| self.context.list_leaves(node, &|_| false)).collect()
    }

    pub(crate) fn list_old_leaves(&self) -> Vec<Leaf<'_>> {
        self.old.iter().flat_map(|node| self.context.list_leaves(node, &|_| false)).collect()
    }

    /// Whether nothing is left of the old node, except perhaps its key.
    pub(crate) fn is_removal(&self) -> bool {
        self.old.is_some()
            && self.new.as_ref().is_none_or(|new| new.leaf_value() == Some(Value::Null))
    }
}

impl DataChange {
    pub(crate) fn new(old: &str, new: &str) -> Self {
        let parsed = DataNode::parse(old).zip(DataNode::parse(new));
        let (old, new) =
            parsed.unwrap_or_else(|| (DataNode::split_lines(old), DataNode::split_lines(new)));
        let mut edits = Vec::new();
        compare_children(&old, &new, &NodeContext::default(), &mut edits);
        let (old_metadata, new_metadata) = (list_sops_metadata(&old), list_sops_metadata(&new));
        edits.retain(|edit| {
            edit.old.iter().all(|node| !old_metadata.contains(&node.id))
                && edit.new.iter().all(|node| !new_metadata.contains(&node.id))
        });
        let mut copies: HashMap<usize, Vec<usize>> = HashMap::new();
        new.visit(&mut |node| {
            if node.origin != node.id {
                copies.entry(node.origin).or_default().push(node.id);
            }
        });
        Self { old, new, edits: merge_copies(edits), copies }
    }

    /// Returns the text of the newer revision with `patches`. If they restore the older one, it is
    /// the text of that, which has been rendered already.
    pub(crate) fn apply(&self, patches: &[&NodePatch]) -> String {
        let text = write_patched(&self.new, patches);
        let patched = DataNode::parse(&text).unwrap_or_else(|| DataNode::split_lines(&text));
        match self.old.text() {
            Some(old_text) if patched.digest == self.old.digest => old_text.to_owned(),
            _ => text,
        }
    }

    /// Returns the patches that replace or remove a node of the newer revision, at each alias too.
    pub(crate) fn rewrite(&self, node: &DataNode, value: Option<Value>) -> Vec<NodePatch> {
        let ids = self.copies.get(&node.origin).into_iter().flatten().chain([&node.origin]);
        let replacement = value.map(|value| node.with_value(value));
        let to_patch = |id: &usize| match &replacement {
            Some(other) => NodePatch::Replace(*id, other.clone()),
            None => NodePatch::Remove(*id),
        };
        ids.map(to_patch).collect()
    }
}

/// An edit to an anchored node shows at each of its aliases.
fn merge_copies(edits: Vec<KeyEdit>) -> Vec<KeyEdit> {
    let mut positions = HashMap::new();
    let mut merged: Vec<KeyEdit> = Vec::new();
    for mut edit in edits {
        let origin = |node: &Option<DataNode>| node.as_ref().map(|node| node.origin);
        let position =
            *positions.entry((origin(&edit.old), origin(&edit.new))).or_insert(merged.len());
        match merged.get_mut(position) {
            Some(first) => first.undo.append(&mut edit.undo),
            None => merged.push(edit),
        }
    }
    merged
}

/// Lists the IDs of the nodes that SOPS rewrites with every edit, and that decryption removes.
fn list_sops_metadata(root: &DataNode) -> HashSet<usize> {
    let blocks = root.children.iter().filter_map(|document| document.get("sops"));
    let mut ids = HashSet::new();
    for block in blocks.filter(|block| block.get("mac").is_some()) {
        block.visit(&mut |node| ids.extend([node.id]));
    }
    ids
}

/// `context` is that of the children.
fn compare_children(
    old: &DataNode,
    new: &DataNode,
    context: &NodeContext,
    edits: &mut Vec<KeyEdit>,
) {
    let partners = pair_children(old, new);
    let mut positions = vec![None; old.children.len()];
    for (position, partner) in partners.iter().enumerate() {
        if let Some(partner) = partner {
            positions[*partner] = Some(position);
        }
    }
    let create = |old: Option<&DataNode>, new: Option<&DataNode>, undo, lines| KeyEdit {
        old: old.cloned(),
        new: new.cloned(),
        context: context.clone(),
        undo: vec![undo],
        lines,
        replaces_key: false,
    };
    let loses_key = positions.contains(&None);
    for (child, partner) in new.children.iter().zip(partners) {
        let lines = child.lines.clone();
        match partner.map(|index| &old.children[index]) {
            Some(before) if before.digest == child.digest => {}
            Some(before) if is_comparable(before, child) => {
                compare_children(before, child, &context.enter(child), edits);
            }
            Some(before) => {
                let undo = NodePatch::Replace(child.id, before.clone());
                edits.push(create(Some(before), Some(child), undo, lines));
            }
            None => edits.push(KeyEdit {
                replaces_key: loses_key && child.name().is_some(),
                ..create(None, Some(child), NodePatch::Remove(child.id), lines)
            }),
        }
    }
    let mut index = 0;
    let mut line = new.children.first().unwrap_or(new).lines.start;
    let mut previous_end = 0;
    for (child, position) in old.children.iter().zip(positions) {
        if let Some(position) = position {
            index = position + 1;
            line = new.children[position].lines.end;
            previous_end = child.lines.end;
        } else {
            let line = line.saturating_sub(usize::from(previous_end > child.lines.start));
            let undo = NodePatch::Insert { parent: new.id, index, node: child.clone() };
            edits.push(create(Some(child), None, undo, line..line));
        }
    }
}

fn is_comparable(old: &DataNode, new: &DataNode) -> bool {
    discriminant(&old.shape) == discriminant(&new.shape)
        && !matches!(new.shape, Shape::Scalar(_) | Shape::Line { .. })
}

/// Returns for each child of `new` the index of its counterpart in `old`. A move is no edit.
fn pair_children(old: &DataNode, new: &DataNode) -> Vec<Option<usize>> {
    let mut partners = vec![None; new.children.len()];
    if matches!(new.shape, Shape::Map) {
        pair_remaining(old, new, &mut partners, DataNode::name);
    } else {
        pair_remaining(old, new, &mut partners, |item| Some(item.digest));
        for key in IDENTIFYING_KEYS {
            pair_remaining(old, new, &mut partners, |item| {
                let field = item.get(key)?;
                Some((describe_type(item), field.get("name").unwrap_or(field).digest))
            });
        }
        pair_remaining(old, new, &mut partners, |item| Some(describe_type(item)));
    }
    partners
}

/// Only items that are alike in this can be revisions of each other.
fn describe_type(item: &DataNode) -> (Option<&str>, Option<u64>) {
    (item.name(), item.get("kind").map(|kind| kind.digest))
}

/// Pairs the children without a partner that have the same identity, in order.
fn pair_remaining<'n, K: Copy + Eq + Hash>(
    old: &'n DataNode,
    new: &'n DataNode,
    partners: &mut [Option<usize>],
    identify: impl Fn(&'n DataNode) -> Option<K>,
) {
    let list = |parent: &'n DataNode, is_free: &dyn Fn(&usize) -> bool| {
        let free = (0..parent.children.len()).filter(is_free);
        number_repeats(free.filter_map(|index| Some((identify(&parent.children[index])?, index))))
    };
    let taken: HashSet<usize> = partners.iter().flatten().copied().collect();
    let before = list(old, &|index| !taken.contains(index));
    let after = list(new, &|index| partners[*index].is_none());
    for member in pair_by_key(&before, &after).members {
        partners[member.new] = member.old;
    }
}

#[cfg(test)]
mod tests {
    use super::DataChange;

    /// Returns the key and the first line of each edit.
    fn list_edits(old: &str, new: &str) -> Vec<(String, usize)> {
        let change = DataChange::new(old, new);
        let describe = |edit: &super::KeyEdit| {
            let node = edit.new.as_ref().or(edit.old.as_ref()).unwrap();
            (node.name().unwrap_or("-").to_owned(), edit.lines.start + 1)
        };
        change.edits.iter().map(describe).collect()
    }

    #[test]
    fn formatting_is_no_edit() {
        let old = "a:\n  b: 1 # one\n  c: [x, z]\npatch: |\n  - op: add\n    path: /a\n";
        for new in [
            r#"{"patch": "[{\"path\": \"/a\", \"op\": \"add\"}]", "a": {"c": ["x", "z"], "b": 1}}"#,
            "patch: '- {op: add, path: /a}'\na: {<<: {b: 1}, c: [z, x]}\n",
        ] {
            assert_eq!(list_edits(old, new), [], "{new}");
        }
    }

    #[test]
    fn each_key_is_an_edit_at_its_own_line() {
        let edit = |key: &str, line| (key.to_owned(), line);
        assert_eq!(
            list_edits("pool: {max: 3}\n", "pool: {max: 6, min: 4}\n"),
            [edit("max", 1), edit("min", 1)]
        );
        assert_eq!(
            list_edits(
                "a: 1\nvalues: |\n  b: 1\n  c: 1\n  d: 1\n",
                "a: 1\nvalues: |\n  b: 2\n  c: 1\n"
            ),
            [edit("b", 3), edit("d", 5)]
        );
        assert_eq!(list_edits("A=1\nB=1\n", "A=2\n\nB=2\n"), [edit("A", 1), edit("B", 3)]);
        assert_eq!(list_edits("a: &x {b: 1}\nc: *x\n", "a: &x {b: 2}\nc: *x\n"), [edit("b", 1)]);
    }

    #[test]
    fn undoing_all_edits_restores_the_data() {
        let old = "pools:\n- {name: a, size: 1}\n- {name: b, size: '2'}\n- {name: c}\ngone: [1]\n";
        let change = DataChange::new(old, "pools: [{name: b, size: 3, zones: [x]}]\nnew: {}\n");
        let undo: Vec<_> = change.edits.iter().flat_map(|edit| &edit.undo).collect();
        assert_eq!(change.apply(&undo), old);
    }
}
