//! Renames keys and changes the nesting of nodes, keeping comments in place. Each function returns
//! `None` if the layout does not allow the edit.

use cpcap_base::finding::Edit;
use cpcap_base::text::{LINE_BREAKS, next_line};
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Tree};

use super::fragment::{Fragment, FragmentEntry};
use super::insert::string_entries;
use super::layout::{SourceLayout, format_line_break};

fn is_scalar(tree: &Tree<'_>, node: NodeId) -> bool {
    matches!(tree.node(node).kind, NodeKind::Scalar { .. })
}

/// Returns the line starts after `start` and before `end`.
fn line_starts(text: &str, start: usize, end: usize) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(next_line(text, start)), move |line| Some(next_line(text, *line)))
        .take_while(move |line| *line < end)
}

/// Renames a key, keeping its quotes.
pub fn rename_key(tree: &Tree<'_>, text: &str, key: NodeId, name: &str) -> Option<Edit> {
    is_scalar(tree, key).then(|| SourceLayout::new(text, tree, false).replace_string(key, name))
}

/// Turns `{a: [b]}` into `[{name: a, values: [b]}]`.
pub fn map_to_definitions(tree: &Tree<'_>, text: &str, map: NodeId) -> Option<Vec<Edit>> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let pairs = layout.pairs(map);
    let last = pairs.last()?.1;
    if pairs.iter().any(|(_, value)| tree.value(*value) != NodeValue::Sequence) {
        return None;
    }
    if !layout.is_flow(map) {
        let convert = |&(key, value): &(NodeId, NodeId)| {
            let column = layout.column(layout.content_start(key)) + 2;
            let new = format!("- name: {}{}values", tree.raw(key, text), format_line_break(column));
            // A block list must remain nested under `values`, which is indented further.
            (layout.is_flow(value) || layout.column(layout.content_start(value)) >= column)
                .then(|| layout.replace(layout.content_start(key), layout.end(key), &new))
        };
        return pairs.iter().map(convert).collect();
    }
    let open = layout.content_start(map);
    let close = layout.end(map) - 1;
    let mut edits = vec![layout.replace(open, open + 1, "[")];
    for &(key, value) in pairs {
        let new = format!(
            "{{{}: {}, {}",
            layout.render_string("name"),
            tree.raw(key, text),
            layout.render_string("values")
        );
        edits.push(layout.replace(layout.content_start(key), layout.end(key), &new));
        // An insertion next to the closing brace would conflict with its replacement.
        if layout.end(value) != close {
            edits.push(layout.insert(layout.end(value), "}"));
        }
    }
    edits.push(layout.replace(
        close,
        close + 1,
        if layout.end(last) == close { "}]" } else { "]" },
    ));
    Some(edits)
}

/// Turns `[a]` into `[{field: a}]`.
pub fn names_to_objects(
    tree: &Tree<'_>,
    text: &str,
    list: NodeId,
    field: &str,
) -> Option<Vec<Edit>> {
    let NodeKind::Sequence(items) = tree.node(list).kind else {
        return None;
    };
    let layout = SourceLayout::for_collection(tree, text, list);
    let key = layout.render_string(field);
    let mut edits = Vec::new();
    for &item in items {
        if !is_scalar(tree, item) || tree.tag(item).is_some() || tree.anchor(item).is_some() {
            return None;
        }
        if layout.is_flow(list) {
            edits.push(layout.insert(layout.start(item), &format!("{{{key}: ")));
            edits.push(layout.insert(layout.end(item), "}"));
        } else {
            edits.push(layout.insert(layout.start(item), &format!("{key}: ")));
        }
    }
    (!edits.is_empty()).then_some(edits)
}

/// Replaces a string value in `map` with a flow map that has `fields`, and the string as `name`.
pub fn scalar_to_reference(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    value: NodeId,
    fields: &[(&str, &str)],
) -> Option<Edit> {
    let NodeValue::String(name) = tree.value(value) else {
        return None;
    };
    let layout = SourceLayout::for_collection(tree, text, map);
    let mut entries = string_entries(fields);
    entries.push(FragmentEntry::new("name", Fragment::Flow(name.into())));
    (!name.is_empty() && tree.raw(value, text).trim_matches(['"', '\'']) == name).then(|| {
        layout.replace(
            layout.content_start(value),
            layout.end(value),
            &layout.render_flow(&Fragment::FlowMap(entries)),
        )
    })
}

/// Moves a single-line scalar in a block map to `parent.name`.
pub fn nest_scalar(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    (key, value): (NodeId, NodeId),
    parent: &str,
    name: &str,
) -> Option<Edit> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let start = layout.content_start(key);
    let is_one_line = is_scalar(tree, value) && !tree.raw(value, text).contains(LINE_BREAKS);
    (is_one_line && !layout.is_flow(map) && layout.begins_line(start)).then(|| {
        layout.replace(
            start,
            layout.end(key),
            &format!("{parent}:{}{name}", format_line_break(layout.column(start) + 2)),
        )
    })
}

/// Moves consecutive entries of a map below a new key.
pub fn nest_entries(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    entries: &[(NodeId, NodeId)],
    parent: &str,
) -> Option<Vec<Edit>> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let start = layout.start(entries.first()?.0);
    let end = layout.entry_end(*entries.last()?);
    let key = layout.render_string(parent);
    if layout.is_flow(map) {
        return Some(vec![layout.insert(start, &format!("{key}: {{")), layout.insert(end, "}")]);
    }
    let mut edits = vec![
        layout.insert(start, &format!("{key}:{}", format_line_break(layout.column(start) + 2))),
    ];
    let lines =
        line_starts(text, start, end).filter(|line| !text[*line..].starts_with(LINE_BREAKS));
    edits.extend(lines.map(|line| layout.insert(line, "  ")));
    Some(edits)
}

/// Replaces a map whose only entry is `key` with that entry's value, the map `inner`.
pub fn unnest_entry(
    tree: &Tree<'_>,
    text: &str,
    map: NodeId,
    key: NodeId,
    inner: NodeId,
) -> Option<Vec<Edit>> {
    let layout = SourceLayout::for_collection(tree, text, map);
    let gap = text.get(layout.end(key)..layout.content_start(inner))?.strip_prefix(':')?;
    let has_comments = !gap.trim().is_empty();
    let is_comment = |line: &str| line.is_empty() || line.starts_with('#');
    let can_keep_comments = !layout.is_flow(map)
        && !layout.is_flow(inner)
        && gap.split(LINE_BREAKS).map(str::trim).all(is_comment);
    if layout.pairs(map).len() != 1
        || layout.pairs(inner).is_empty()
        || (has_comments && !can_keep_comments)
    {
        return None;
    }
    let start = layout.content_start(if layout.is_flow(map) { map } else { key });
    let kept = layout.content_start(inner)
        - if has_comments { gap.trim_start_matches(' ').len() } else { 0 };
    let mut edits = vec![layout.replace(start, kept, "")];
    if !layout.is_flow(inner) {
        let depth = layout
            .column(layout.content_start(inner))
            .checked_sub(layout.column(layout.content_start(key)))?;
        for line in line_starts(text, kept, layout.end(inner)) {
            let spaces = text[line..].bytes().take(depth).take_while(|byte| *byte == b' ').count();
            if spaces > 0 {
                edits.push(layout.replace(line, line + spaces, ""));
            }
        }
    }
    if layout.is_flow(map) {
        edits.push(layout.replace(layout.end(inner), layout.end(map), ""));
    }
    Some(edits)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use cpcap_base::yaml::YamlDocument;

    use super::*;

    /// Applies edits that a function makes for the entry `a` of the root map; none when it makes
    /// none.
    fn rewritten(
        text: &str,
        edits: impl Fn(&Tree<'_>, NodeId, (NodeId, NodeId)) -> Option<Vec<Edit>>,
    ) -> Option<String> {
        let documents: Vec<YamlDocument<'_>> = cpcap_base::yaml::read(text);
        let tree = &documents[0].tree;
        let entry = tree.get(tree.root().unwrap(), "a").unwrap();
        let mut out = text.to_owned();
        let mut edits = edits(tree, tree.root().unwrap(), (entry.key, entry.value))?;
        edits.reverse();
        for edit in edits {
            out.replace_range(edit.span.range(), &edit.text);
        }
        Some(out)
    }

    #[test]
    fn maps_become_definitions() {
        let list = |text: &str| {
            rewritten(text, |tree, _, (_, value)| map_to_definitions(tree, text, value))
        };
        assert_eq!(
            list("a: # c\n  x: [y] # d\n").unwrap(),
            "a: # c\n  - name: x\n    values: [y] # d\n"
        );
        assert_eq!(list("a:\n  x:\n    - y\n").unwrap(), "a:\n  - name: x\n    values:\n    - y\n");
        assert_eq!(
            list("{\"a\": {\"x\": [\"y\"]}}").unwrap(),
            "{\"a\": [{\"name\": \"x\", \"values\": [\"y\"]}]}"
        );
        assert_eq!(
            list("a: {x: [y], z: []}").unwrap(),
            "a: [{name: x, values: [y]}, {name: z, values: []}]"
        );
        assert_eq!(list("a:\n  x:\n  - y\n"), None, "the list would end up beside `values`");
        assert_eq!(list("a: {x: y}"), None);
        assert_eq!(list("a: {}"), None);
    }

    #[test]
    fn names_become_objects() {
        let objects = |text: &str| {
            rewritten(text, |tree, _, (_, value)| names_to_objects(tree, text, value, "name"))
        };
        assert_eq!(objects("a:\n- x # c\n- 'y'\n").unwrap(), "a:\n- name: x # c\n- name: 'y'\n");
        assert_eq!(objects("a: [x, y]").unwrap(), "a: [{name: x}, {name: y}]");
        assert_eq!(objects("{\"a\": [\"x\"]}").unwrap(), "{\"a\": [{\"name\": \"x\"}]}");
        assert_eq!(objects("a: [{x: y}]"), None);
        assert_eq!(objects("a: [&x y]"), None);
    }

    #[test]
    fn prepends_entries() {
        let added = |text: &str| {
            rewritten(text, |tree, map, _| {
                Some(vec![crate::prepend_entries(tree, text, map, &[("x", "1/y"), ("z", "w")])?])
            })
        };
        assert_eq!(added("# c\na: 1\n").unwrap(), "# c\nx: 1/y\nz: w\na: 1\n");
        assert_eq!(added("{a: 1}").unwrap(), "{x: 1/y, z: w, a: 1}");
        assert_eq!(added("{\"a\": 1}").unwrap(), "{\"x\": \"1/y\", \"z\": \"w\", \"a\": 1}");
        let inner = |text: &str| {
            rewritten(text, |tree, _, (_, value)| {
                Some(vec![crate::prepend_entries(tree, text, value, &[("x", "v")])?])
            })
        };
        assert_eq!(inner("a:\r\n  b: 1\r\n").unwrap(), "a:\r\n  x: v\r\n  b: 1\r\n");
        assert_eq!(inner("a: {}").unwrap(), "a: {x: v}");
        assert_eq!(inner("a: &n\n  b: 1\n").unwrap(), "a: &n\n  x: v\n  b: 1\n");
    }

    #[test]
    fn nests_and_removes_entries() {
        let moved = |text: &str| {
            rewritten(text, |tree, map, entry| {
                Some(vec![nest_scalar(tree, text, map, entry, "p", "n")?])
            })
        };
        assert_eq!(moved("a: 1 # c\r\nb: 2\r\n").unwrap(), "p:\r\n  n: 1 # c\r\nb: 2\r\n");
        assert_eq!(moved("{a: 1}"), None);
        assert_eq!(moved("a:\n  b: 1\n"), None);
        let removed = |text: &str| {
            rewritten(text, |tree, map, (key, _)| {
                Some(vec![crate::remove_entry(tree, text, map, key)?])
            })
        };
        assert_eq!(removed("a: 1 # c\nb: 2\n").unwrap(), "b: 2\n");
        assert_eq!(removed("b: 2\na:\n  c: 1\n").unwrap(), "b: 2\n");
        assert_eq!(removed("b: 2\na: 1").unwrap(), "b: 2");
        assert_eq!(removed("a: 1\n"), None);
        assert_eq!(removed("{a: 1, b: 2}").unwrap(), "{b: 2}");
    }
}
