//! Sets values by path, creating the missing maps along the way.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cpcap_base::finding::Edit;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{AnnotationStep, NodeId, NodeKind, NodeValue, Tree, read};
use serde_json::{Map, Value as Json};

use super::fragment::{Fragment, FragmentEntry};
use super::layout::SourceLayout;
use super::patch::apply_edits;

/// Sets values in a single-document text. Existing scalars are replaced, and missing keys are
/// appended to their maps.
///
/// Returns `None` if any other value would change, for example through an alias.
#[must_use]
pub fn fill(text: &str, values: &[(Vec<AnnotationStep>, Json)]) -> Option<String> {
    let documents = read(text);
    let [document] = &documents[..] else {
        return None;
    };
    let tree = &document.tree;
    let root = tree.root()?;
    let mut expected = tree.to_json(root);
    // Grouped by the deepest existing node.
    let mut filled: BTreeMap<NodeId, PendingValues> = BTreeMap::new();
    for (path, value) in values {
        set_at_path(&mut expected, path, value)?;
        let (node, rest) = deepest_existing_node(tree, root, path)?;
        // An anchored node is edited once. The final comparison checks its aliases.
        filled
            .entry(tree.target(node))
            .or_insert_with(|| PendingValues::Map(Vec::new()))
            .add(rest, value)?;
    }
    let layout = SourceLayout::new(text, tree, document.json);
    let mut filled: Vec<_> = filled.into_iter().collect();
    // If nested maps end at the same offset, the innermost one is extended first.
    filled.stable_sort_by_key(|(node, _)| Reverse(layout.content_start(*node)));
    let edits: Vec<Edit> = filled
        .into_iter()
        .map(|(node, missing)| fill_node(layout, node, &missing.into_fragment()))
        .collect::<Option<_>>()?;
    let new = apply_edits(text, edits)?;
    let is_verified =
        matches!(&read(&new)[..], [document] if document.to_json().as_ref() == Some(&expected));
    is_verified.then_some(new)
}

/// The values to add below an existing node.
enum PendingValues {
    Value(Json),
    /// Entries in insertion order.
    Map(Vec<(String, PendingValues)>),
}

impl PendingValues {
    fn add(&mut self, path: &[AnnotationStep], value: &Json) -> Option<()> {
        let Some((step, rest)) = path.split_first() else {
            *self = Self::Value(value.clone());
            return Some(());
        };
        let (Self::Map(entries), AnnotationStep::Key(name)) = (self, step) else {
            return None;
        };
        if let Some((_, missing)) = entries.iter_mut().find(|(key, _)| key == name) {
            return missing.add(rest, value);
        }
        let mut missing = Self::Map(Vec::new());
        missing.add(rest, value)?;
        entries.push((name.clone(), missing));
        Some(())
    }

    fn into_fragment(self) -> Fragment {
        match self {
            Self::Value(value) => Fragment::Flow(value),
            Self::Map(entries) => Fragment::Map(
                entries
                    .into_iter()
                    .map(|(key, value)| FragmentEntry::Named(key, value.into_fragment()))
                    .collect(),
            ),
        }
    }
}

fn set_at_path(json: &mut Json, path: &[AnnotationStep], value: &Json) -> Option<()> {
    let Some((step, rest)) = path.split_first() else {
        json.clone_from(value);
        return Some(());
    };
    match step {
        AnnotationStep::Item(index) => set_at_path(json.get_mut(*index)?, rest, value),
        AnnotationStep::Key(name) => {
            if json.is_null() {
                *json = Json::Object(Map::new());
            }
            set_at_path(
                json.as_object_mut()?.entry(name.as_str()).or_insert(Json::Null),
                rest,
                value,
            )
        }
    }
}

/// Returns the deepest existing node on a path, and the remaining steps.
fn deepest_existing_node<'p>(
    tree: &Tree<'_>,
    root: NodeId,
    path: &'p [AnnotationStep],
) -> Option<(NodeId, &'p [AnnotationStep])> {
    let mut node = root;
    let mut rest = path;
    while let Some((step, after)) = rest.split_first() {
        let next = match step {
            AnnotationStep::Key(name) => tree.get(node, name).map(|entry| entry.value),
            AnnotationStep::Item(index) => Some(*tree.items(node).get(*index)?),
        };
        let Some(next) = next else { break };
        node = next;
        rest = after;
    }
    Some((node, rest))
}

fn fill_node(layout: SourceLayout<'_>, node: NodeId, fragment: &Fragment) -> Option<Edit> {
    match (layout.tree.node(node).kind, fragment) {
        (NodeKind::Scalar { .. }, _)
            if matches!(fragment, Fragment::Flow(_))
                || layout.tree.value(node) == NodeValue::Null =>
        {
            let space = if layout.tree.span(node).is_empty() { " " } else { "" };
            Some(layout.replace(
                layout.content_start(node),
                layout.end(node),
                &format!("{space}{}", layout.render_flow(fragment)),
            ))
        }
        (NodeKind::Mapping(_), Fragment::Map(entries)) => layout.append_entries(node, entries),
        // The existing value would be lost.
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    fn path(path: &str) -> Vec<AnnotationStep> {
        path.split('.')
            .map(|step| {
                step.parse()
                    .map_or_else(|_| AnnotationStep::Key(step.to_owned()), AnnotationStep::Item)
            })
            .collect()
    }

    fn filled(text: &str, values: &[(&str, Json)]) -> Option<String> {
        let values: Vec<(Vec<AnnotationStep>, Json)> =
            values.iter().map(|(at, value)| (path(at), value.clone())).collect();
        fill(text, &values)
    }

    #[test]
    fn appends_missing_keys() {
        let text = "a:\n  list:\n  - name: x # the first\n    # about b\n    b: 1\n  - name: y\n# \
            the end\n";
        let new = filled(
            text,
            &[
                ("a.list.0.image.name", json!("i")),
                ("a.list.0.image.version", json!("1.2.3")),
                ("a.list.1.c", json!(true)),
            ],
        );
        let expected = "a:\n  list:\n  - name: x # the first\n    # about b\n    b: 1\n    \
            image:\n      name: i\n      version: 1.2.3\n  - name: y\n    c: true\n# the end\n";
        assert_eq!(new.as_deref(), Some(expected));
    }

    #[test]
    fn extends_nested_maps_that_end_together() {
        let values =
            [("a.x", json!(1)), ("a.b.x", json!(2)), ("a.b.c.x", json!(3)), ("a.b.c.d", json!(4))];
        assert_eq!(
            filled("a:\n  b:\n    c:\n      d:\n", &values).as_deref(),
            Some("a:\n  b:\n    c:\n      d: 4\n      x: 3\n    x: 2\n  x: 1\n")
        );
    }

    #[test]
    fn flow_maps_and_json_keep_their_style() {
        assert_eq!(
            filled("a: {b: {c: 1}, d: [x]}\n", &[("a.b.e", json!("1.30"))]).as_deref(),
            Some("a: {b: {c: 1, e: \"1.30\"}, d: [x]}\n")
        );
        assert_eq!(filled("a: {}\n", &[("a.b.c", json!(0))]).as_deref(), Some("a: {b: {c: 0}}\n"));
        assert_eq!(
            filled("{\"a\": {\"b\": 1}}", &[("a.c", json!("x"))]).as_deref(),
            Some("{\"a\": {\"b\": 1, \"c\": \"x\"}}")
        );
    }

    #[test]
    fn replaces_existing_scalars() {
        assert_eq!(
            filled("v: \"1.30\" # why\n", &[("v", json!("1.30.5"))]).as_deref(),
            Some("v: 1.30.5 # why\n")
        );
        assert_eq!(
            filled("v:\nw: 1\n", &[("v", json!("yes"))]).as_deref(),
            Some("v: \"yes\"\nw: 1\n")
        );
        assert_eq!(
            filled("v:\nw: 1\n", &[("v.x", json!(1))]).as_deref(),
            Some("v: {x: 1}\nw: 1\n")
        );
        assert_eq!(filled("v: null\n", &[("v.x", json!(1))]).as_deref(), Some("v: {x: 1}\n"));
    }

    #[test]
    fn declines_edits_with_side_effects() {
        assert_eq!(filled("a: &a {b: 1}\nc: *a\n", &[("c.d", json!(1))]), None);
        assert_eq!(
            filled("a: &a {b: 1}\nc: *a\n", &[("a.d", json!(1))]),
            None,
            "the alias would change with it"
        );
        assert_eq!(filled("a: [1]\n", &[("a.1", json!(1))]), None);
        assert_eq!(filled("a: x\n", &[("a.b", json!(1))]), None);
        assert_eq!(filled("a: 1\n---\nb: 1\n", &[("a", json!(2))]), None, "two documents");
    }

    #[test]
    fn preserves_line_endings() {
        assert_eq!(
            filled("a:\r\n  b: 1\r\nc: 1\r\n", &[("a.d", json!(1))]).as_deref(),
            Some("a:\r\n  b: 1\r\n  d: 1\r\nc: 1\r\n")
        );
        assert_eq!(
            filled("a:\n  b: |\n    text\n\n  c: x", &[("a.d", json!(1))]).as_deref(),
            Some("a:\n  b: |\n    text\n\n  c: x\n  d: 1")
        );
    }
}
