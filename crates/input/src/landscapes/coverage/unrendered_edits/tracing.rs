//! Confirms many edits with one render, by marking their values.

use std::collections::HashSet;

use cpcap_analysis::probes::markers::{WrittenValue, trace_values};

use super::EditAnalysis;
use super::edit::Edit;
use super::keys::has_variable;
use crate::landscapes::files::key_edits::LeafRole;
use crate::landscapes::loading::probe_monitor::MAX_RENDERS;

/// A single edit takes only one render anyway.
const MIN_EDITS: usize = 2;

impl EditAnalysis<'_, '_> {
    /// Takes the edits whose values all appear in a Gardener object.
    pub(super) fn take_traced<'i>(&self, edits: &mut Vec<Edit<'i>>) -> Vec<Edit<'i>> {
        let sources = &*self.loader.sources;
        let traceable: Vec<_> = edits.iter().filter_map(|edit| self.list_values(edit)).collect();
        if traceable.len() < MIN_EDITS {
            return Vec::new();
        }
        // Beyond one render per edit, undoing them one by one is cheaper.
        let mut renders = 0..traceable.len().min(MAX_RENDERS);
        let mut open: HashSet<WrittenValue> = traceable.into_iter().flatten().collect();
        let mut files: HashSet<_> = open.iter().map(|(file, ..)| *file).collect();
        for rendering in sources.renderings.iter() {
            let has_values = rendering.data.iter().any(|data| files.contains(&data.file));
            if has_values && renders.next().is_some() {
                open = &open - &trace_values(rendering, sources, &open);
                files = open.iter().map(|(file, ..)| *file).collect();
            }
        }
        let have_arrived = |values: Vec<_>| values.iter().all(|value| !open.contains(value));
        edits.extract_if(.., |edit| self.list_values(edit).is_some_and(have_arrived)).collect()
    }

    /// Returns the values to mark, if an edit does nothing but add or replace them. The marker of a
    /// value stands for its whole JSON patch operation.
    fn list_values(&self, edit: &Edit<'_>) -> Option<Vec<WrittenValue>> {
        let file = self.loader.find_loaded(&self.inputs[edit.input].path)?;
        let edit = edit.key_edit()?;
        let mut values = Vec::new();
        for leaf in edit.list_new_leaves() {
            if leaf.role == LeafRole::Selector || has_variable(&leaf) {
                return None;
            } else if leaf.role == LeafRole::Value {
                values.push((file, leaf.node.lines.end - 1, leaf.value));
            }
        }
        let loses_keys = edit.old.as_ref().is_some_and(|old| !old.children.is_empty());
        (!loses_keys && !values.is_empty()).then_some(values)
    }
}
