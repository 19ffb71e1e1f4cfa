//! Modifies a [`DataNode`], and writes it as a file that any tool reads like the original.

use std::collections::HashMap;

use serde_json::Value;

use crate::landscapes::files::data_tree::{DataNode, Scalar, Shape};

/// A modification of the node with an ID.
#[derive(Clone)]
pub(crate) enum NodePatch {
    /// Keeps the key.
    Replace(usize, DataNode),
    Remove(usize),
    /// Adds a child before the one at `index`.
    Insert {
        parent: usize,
        index: usize,
        node: DataNode,
    },
}

/// Returns the text of the file `root` with `patches`.
pub(crate) fn write_patched(root: &DataNode, patches: &[&NodePatch]) -> String {
    let mut by_id: HashMap<usize, Vec<&NodePatch>> = HashMap::new();
    for patch in patches {
        let (NodePatch::Replace(id, _)
        | NodePatch::Remove(id)
        | NodePatch::Insert { parent: id, .. }) = patch;
        by_id.entry(*id).or_default().push(patch);
    }
    let patched = apply(root, &by_id, &mut false);
    patched.as_ref().and_then(DataNode::text).unwrap_or_default().to_owned()
}

/// Returns `node` with another value for `leaf`, which is that node or below it.
pub(crate) fn replace_leaf(node: &DataNode, leaf: &DataNode, value: Value) -> DataNode {
    let patch = NodePatch::Replace(leaf.id, leaf.with_value(value));
    apply(node, &HashMap::from([(leaf.id, vec![&patch])]), &mut false)
        .unwrap_or_else(|| node.clone())
}

/// Returns `None` if the node is removed. A string that no patch touches keeps its text.
fn apply(
    node: &DataNode,
    patches: &HashMap<usize, Vec<&NodePatch>>,
    is_touched: &mut bool,
) -> Option<DataNode> {
    let node_patches = patches.get(&node.id).map_or(&[][..], Vec::as_slice);
    let mut is_modified = !node_patches.is_empty();
    *is_touched |= is_modified;
    let mut inserted = Vec::new();
    for patch in node_patches {
        match patch {
            NodePatch::Replace(_, other) => {
                return Some(DataNode { key: node.key.clone(), ..other.clone() });
            }
            NodePatch::Remove(_) => return None,
            NodePatch::Insert { index, node, .. } => inserted.push((*index, node)),
        }
    }
    let mut children = Vec::new();
    for position in 0..=node.children.len() {
        let here = inserted.iter().filter(|(index, _)| *index == position);
        children.extend(here.map(|(_, node)| (*node).clone()));
        let child = node.children.get(position);
        children.extend(child.and_then(|child| apply(child, patches, &mut is_modified)));
    }
    *is_touched |= is_modified;
    let mut shape = node.shape.clone();
    match &mut shape {
        Shape::Documents { text, is_json } if is_modified => {
            *text = write_documents(&children, *is_json);
        }
        Shape::Lines { text } if is_modified => *text = write_lines(&children),
        _ => {}
    }
    Some(DataNode { key: node.key.clone(), lines: node.lines.clone(), shape, children, ..*node })
}

fn write_documents(documents: &[DataNode], is_json: bool) -> String {
    let write = |document: &DataNode| {
        let mut text = String::new();
        if is_json {
            text = format!("{}\n", to_json(document));
        } else {
            write_block(document, 0, &mut text);
        }
        text
    };
    documents.iter().map(write).collect::<Vec<_>>().join("---\n")
}

fn write_lines(lines: &[DataNode]) -> String {
    let mut result = String::new();
    for line in lines {
        if let Shape::Line { text, .. } = &line.shape {
            result.extend([text.trim_end_matches('\n'), "\n"]);
        }
    }
    result
}

fn write_block(node: &DataNode, indentation: usize, text: &mut String) {
    let margin = " ".repeat(indentation);
    if let Some(inline) = format_inline(node) {
        return text.extend([&margin, &inline, "\n"]);
    }
    for child in &node.children {
        let key = child.key.as_ref().map(|key| format!("{}:", format_scalar(key)));
        text.extend([&margin, key.as_deref().unwrap_or("-")]);
        if let Some(inline) = format_inline(child) {
            text.extend([" ", &inline, "\n"]);
        } else {
            text.push('\n');
            write_block(child, indentation + 2, text);
        }
    }
}

/// Returns `None` for a map or list that is not empty.
fn format_inline(node: &DataNode) -> Option<String> {
    match &node.shape {
        Shape::Scalar(scalar) => Some(format_scalar(scalar)),
        Shape::Map | Shape::List if !node.children.is_empty() => None,
        _ => Some(to_json(node).to_string()),
    }
}

fn format_scalar(scalar: &Scalar) -> String {
    scalar.plain.clone().unwrap_or_else(|| scalar.value.to_string())
}

fn to_json(node: &DataNode) -> Value {
    let children = node.children.iter();
    match &node.shape {
        Shape::Scalar(scalar) => scalar.value.clone(),
        Shape::Map => {
            children.map(|child| (child.name().unwrap_or_default(), to_json(child))).collect()
        }
        Shape::List => children.map(to_json).collect(),
        Shape::Documents { text, .. } | Shape::Lines { text } | Shape::Line { text, .. } => {
            text.as_str().into()
        }
    }
}
