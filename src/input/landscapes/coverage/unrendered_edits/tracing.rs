//! Confirms many edits with one render, by marking their values.

use super::EditAnalysis;
use super::edit::{Edit, EditScope, Patch};
use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::input::landscapes::files::key_edits::{KeyEdit, Leaf, LeafRole};
use crate::input::landscapes::loading::probe_monitor::Trace;
use crate::input::repository::split_path;

/// A single edit takes only one render anyway.
const MIN_EDITS: usize = 2;

impl EditAnalysis<'_, '_> {
    /// Moves the edits whose values all appear in a Gardener object to `confirmed`, and returns the
    /// others.
    pub(super) fn trace_edits<'i>(
        &mut self,
        edits: Vec<Edit<'i>>,
        confirmed: &mut Vec<Edit<'i>>,
    ) -> Vec<Edit<'i>> {
        let mut trace = Trace::new();
        let mut patches = Vec::new();
        let mut numbers = Vec::new();
        for edit in &edits {
            let first = trace.originals.len();
            if let EditScope::Key(change, key_edit) = &edit.scope {
                for leaf in list_traceable_leaves(&self.inputs[edit.input].path, key_edit) {
                    let marked = change.rewrite(leaf.node, Some(trace.mark(leaf.value)));
                    patches
                        .extend(marked.into_iter().map(|patch| (edit.input, Patch::Node(patch))));
                }
            }
            numbers.push(first..trace.originals.len());
        }
        let count = numbers.iter().filter(|range| !range.is_empty()).count();
        if count < MIN_EDITS {
            return edits;
        }
        // Beyond one render per edit, undoing them one by one is cheaper.
        trace.max_renders = count;
        let seen = self.prober.trace(&self.apply_patches(&patches), trace);
        let mut others = Vec::new();
        for (edit, mut range) in edits.into_iter().zip(numbers) {
            if !range.is_empty() && range.all(|number| seen.contains(&number)) {
                confirmed.push(edit);
            } else {
                others.push(edit);
            }
        }
        others
    }
}

/// Returns the leaves to mark, if an edit does nothing but add or replace values. The marker of a
/// value stands for its whole JSON patch operation.
fn list_traceable_leaves<'e>(path: &str, edit: &'e KeyEdit) -> Vec<Leaf<'e>> {
    // Outside its inline patches, a marker would break the build and with it the trace of all edits.
    let is_kustomization = KUSTOMIZATION_FILE_NAMES.contains(&split_path(path).1);
    let is_traceable = |leaf: &Leaf<'_>| {
        leaf.role != LeafRole::Selector
            && (leaf.is_embedded || !is_kustomization)
            && !leaf.value.as_str().is_some_and(|text| text.contains("${"))
    };
    let mut leaves = edit.list_new_leaves();
    let loses_keys = edit.old.as_ref().is_some_and(|old| !old.children.is_empty());
    let is_whole = !loses_keys && leaves.iter().all(is_traceable);
    leaves.retain(|leaf| is_whole && leaf.role == LeafRole::Value);
    leaves
}
