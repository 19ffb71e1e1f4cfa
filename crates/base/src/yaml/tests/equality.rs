//! The comparison of two trees, which skips collections that are written in the same way.

use super::super::*;

/// Compares the values at `a` in two texts, and checks the answer against their JSON.
fn is_same(left: &str, right: &str) -> bool {
    let left = read(left).remove(0).tree;
    let right = read(right).remove(0).tree;
    let left_node = left.get(left.root().unwrap(), "a").unwrap().value;
    let right_node = right.get(right.root().unwrap(), "a").unwrap().value;
    let is_same = left.has_same_json(left_node, &right, right_node);
    assert_eq!(is_same, left.to_json(left_node) == right.to_json(right_node));
    is_same
}

#[test]
fn equal_values_are_the_same_in_any_layout() {
    assert!(is_same("a:\n  b: [1, 2]\nc: 1\n", "c: 2\na:\n  b: [1, 2]\n"));
    assert!(is_same("a:\n  b: [1, 2]\n", "a: {b: [1, 2]}\n"));
    assert!(!is_same("a:\n  b: [1, 2]\n", "a:\n  b: [1, 3]\n"));
}

#[test]
fn the_same_text_at_another_margin_can_be_another_value() {
    assert!(!is_same("a:\n  b:\n    c: 1\n", "a:\n    b:\n    c: 1\n"));
}

#[test]
fn a_block_scalar_depends_on_the_lines_after_it() {
    assert!(!is_same("a:\n  b: |+\n    text\n\n\nc: 1\n", "a:\n  b: |+\n    text\nc: 1\n"));
}

#[test]
fn an_alias_depends_on_its_anchor() {
    assert!(!is_same("x: &x 1\na: [*x]\n", "x: &x 2\na: [*x]\n"));
}

#[derive(PartialEq)]
struct Key(&'static str);

impl EditStep for Key {
    fn key(&self) -> Option<&str> {
        Some(self.0)
    }

    fn index(&self) -> Option<usize> {
        None
    }
}

#[test]
fn an_edited_copy_differs_although_it_keeps_the_text() {
    let text = "a: {b: 1}\n";
    let tree = read(text).remove(0).tree;
    let root = tree.root().unwrap();
    let copy = tree.edited_copy(text, root, &[(&[Key("a"), Key("b")], Some(&2.into()))]);
    assert!(!tree.has_same_json(root, &copy, copy.root().unwrap()));
}
