//! One part of a change that can be undone on its own.

use std::collections::HashSet;
use std::ops::Range;
use std::rc::Rc;

use cpcap_base::line_diff::Hunk;

use crate::landscapes::files::data_patches::NodePatch;
use crate::landscapes::files::data_tree::{DataNode, Shape};
use crate::landscapes::files::hunks::{Replacement, TextChange, words};
use crate::landscapes::files::key_edits::{DataChange, KeyEdit};

#[derive(Clone)]
pub(super) struct Edit<'i> {
    /// The index of the edited input.
    pub input: usize,
    pub scope: EditScope<'i>,
}

#[derive(Clone)]
pub(super) enum EditScope<'i> {
    /// Hunks of a template.
    Lines(&'i TextChange, Vec<Hunk>),
    Key(&'i DataChange, Rc<KeyEdit>),
}

/// A modification of one input.
#[derive(Clone)]
pub(super) enum Patch {
    Lines(Replacement),
    Node(NodePatch),
}

impl Edit<'_> {
    pub(super) fn key_edit(&self) -> Option<&KeyEdit> {
        match &self.scope {
            EditScope::Lines(..) => None,
            EditScope::Key(_, edit) => Some(edit),
        }
    }

    pub(super) fn undo(&self) -> Vec<(usize, Patch)> {
        let patches: Vec<Patch> = match &self.scope {
            EditScope::Lines(change, hunks) => {
                hunks.iter().map(|hunk| Patch::Lines(change.revert(hunk))).collect()
            }
            EditScope::Key(_, edit) => edit.undo.iter().cloned().map(Patch::Node).collect(),
        };
        patches.into_iter().map(|patch| (self.input, patch)).collect()
    }

    /// Returns its lines in the newer revision.
    pub(super) fn lines(&self) -> Vec<Range<usize>> {
        match &self.scope {
            EditScope::Lines(_, hunks) => hunks.iter().map(|hunk| hunk.new.clone()).collect(),
            EditScope::Key(_, edit) => vec![edit.lines.clone()],
        }
    }

    /// Returns the names in it. Two edits that share one may be parts of a refactoring.
    pub(super) fn words(&self) -> HashSet<&str> {
        let mut texts: Vec<&str> = Vec::new();
        match &self.scope {
            EditScope::Lines(change, hunks) => {
                texts.extend(hunks.iter().flat_map(|hunk| change.code(hunk)));
            }
            EditScope::Key(_, edit) => {
                for root in edit.old.iter().chain(&edit.new) {
                    root.visit(&mut |node| {
                        texts.extend(node.name().into_iter().chain(read_text(node)));
                    });
                }
            }
        }
        texts
            .into_iter()
            .flat_map(words)
            .filter(|word| word.starts_with(char::is_alphabetic))
            .collect()
    }
}

fn read_text(node: &DataNode) -> Option<&str> {
    match &node.shape {
        Shape::Scalar(scalar) => scalar.value.as_str(),
        Shape::Line { code, .. } => Some(code),
        _ => None,
    }
}
