//! Reports edits to scripts and workflows whose inline objects cpcap cannot evaluate.

use std::collections::BTreeSet;
use std::ops::Range;

use cpcap_base::coverage::UNTRACED_EDIT;
use cpcap_base::line_diff::Hunk;
use cpcap_base::model::object::ObjectKind;

use crate::landscapes::coverage::templates::variables::{add_indirect_variables, list_variables};
use crate::landscapes::coverage::templates::{add_template_gap, is_unread};
use crate::landscapes::files::content::kinds_in;
use crate::landscapes::files::hunks::{CodeLines, TextChange, describe_lines, words};
use crate::landscapes::files::inline_files::InlineForm;
use crate::landscapes::loading::inline_objects::{find_object_lines, list_inline_files};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::repository::FileTree;

/// Reports the scripts whose objects were not read, and the edits beside those that were.
pub(super) fn find_inline_gaps(loader: &mut ManifestLoader<'_>, base: &FileTree, directory: &str) {
    let head = loader.head;
    let mut files = list_inline_files(loader, directory);
    files.retain(|(_, form)| *form != InlineForm::Quotation);
    // The contents of a file that was only moved are the same as before.
    let is_moved = |path: &str| {
        let (tree, other) = if head.contains(path) { (head, base) } else { (base, head) };
        !other.contains(path)
            && files
                .iter()
                .any(|(moved, _)| !tree.contains(moved) && other.read(moved) == tree.read(path))
    };
    for (path, form) in &files {
        let new = head.read_lossy(path);
        let old = if is_moved(path) { new.clone() } else { base.read_lossy(path) };
        let change = TextChange::new(&old, &new);
        if *form == InlineForm::Program || is_unread(loader, path) {
            add_inline_gaps(loader, path, &change);
        } else if head.contains(path) {
            note_outer_edits(loader, path, &list_outer_hunks(&change));
        }
    }
}

fn add_inline_gaps(loader: &mut ManifestLoader<'_>, path: &str, change: &TextChange) {
    let old = find_object_lines(&change.old);
    let new = find_object_lines(&change.new);
    let mut variables = list_object_variables(&change.old);
    variables.append(&mut list_object_variables(&change.new));
    let touches = |objects: &[Range<usize>], lines: &Range<usize>| {
        objects.iter().any(|object| lines.start < object.end && object.start < lines.end)
    };
    let changes_objects = change.hunks.iter().any(|hunk| {
        touches(&old, &hunk.old)
            || touches(&new, &hunk.new)
            || change.code(hunk).flat_map(words).any(|word| variables.contains(word))
    });
    let is_user = |kind: &str| {
        ObjectKind::from_name(kind).is_some_and(|kind| kind != ObjectKind::CloudProfile)
    };
    if changes_objects || change.new.significant().flat_map(kinds_in).any(is_user) {
        let problem = "has an inline Gardener object that cpcap cannot evaluate";
        add_template_gap(loader, path, problem, changes_objects);
    }
    if !changes_objects {
        note_outer_edits(loader, path, &Vec::from_iter(&change.hunks));
    }
}

fn note_outer_edits(loader: &mut ManifestLoader<'_>, path: &str, hunks: &[&Hunk]) {
    let lines: Vec<_> = hunks.iter().map(|hunk| hunk.new.clone()).collect();
    if let Some(first) = lines.first() {
        let problem = format!(
            "has an inline Gardener object, which the edit to {} may affect",
            describe_lines(&lines)
        );
        loader.note_unreached(path, first.start + 1, UNTRACED_EDIT, &problem, "");
    }
}

/// Lists the hunks that are not entirely inside an object.
fn list_outer_hunks(change: &TextChange) -> Vec<&Hunk> {
    let old = find_object_lines(&change.old);
    let new = find_object_lines(&change.new);
    let is_inside = |objects: &[Range<usize>], lines: &Range<usize>| {
        objects.iter().any(|object| object.start <= lines.start && lines.end <= object.end)
    };
    let is_inner = |hunk: &Hunk| is_inside(&old, &hunk.old) && is_inside(&new, &hunk.new);
    change.hunks.iter().filter(|hunk| !is_inner(hunk)).collect()
}

/// Returns the variables that the objects in a script use, directly or through its other variables.
pub(super) fn list_object_variables(lines: &CodeLines) -> BTreeSet<String> {
    let mut variables = find_object_lines(lines)
        .into_iter()
        .flat_map(|object| list_variables(&lines.code[object].join("\n")))
        .collect();
    add_indirect_variables(&mut variables, &[lines]);
    variables
}
