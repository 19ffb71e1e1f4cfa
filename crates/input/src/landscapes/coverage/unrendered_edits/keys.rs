//! Examines the edited keys of values, patches and variables.

use std::collections::HashSet;
use std::rc::Rc;

use cpcap_analysis::probes::outcome::Outcome;

use super::edit::{Edit, EditScope, Patch};
use super::{ClassifiedEdits, EditAnalysis};
use crate::landscapes::coverage::edited_inputs::is_object_input;
use crate::landscapes::files::data_patches::{NodePatch, replace_leaf};
use crate::landscapes::files::hunks::first_word;
use crate::landscapes::files::key_edits::{DataChange, KeyEdit, Leaf, LeafRole};
use crate::landscapes::files::scalars::Scalars;
use crate::landscapes::files::value_lines::change_value;

/// Keeps the leaves that have a value, once for all their aliases.
pub(super) fn select_values(mut leaves: Vec<Leaf<'_>>) -> Vec<Leaf<'_>> {
    let mut seen = HashSet::new();
    leaves.retain(|leaf| leaf.role == LeafRole::Value && seen.insert(leaf.node.origin));
    leaves
}

pub(super) fn has_variable(leaf: &Leaf<'_>) -> bool {
    leaf.value.as_str().is_some_and(|text| text.contains("${"))
}

pub(super) fn count_values<'l>(leaves: impl IntoIterator<Item = &'l Leaf<'l>>) -> Scalars {
    let mut scalars = Scalars::default();
    leaves.into_iter().for_each(|leaf| scalars.add(&leaf.key, &leaf.value));
    scalars
}

impl EditAnalysis<'_, '_> {
    pub(super) fn patch_nodes(&mut self, input: usize, patches: Vec<NodePatch>) -> Outcome {
        self.probe(&Vec::from_iter(patches.into_iter().map(|patch| (input, Patch::Node(patch)))))
    }

    fn change_leaf(&mut self, input: usize, change: &DataChange, leaf: &Leaf<'_>) -> Outcome {
        self.patch_nodes(input, change.rewrite(leaf.node, Some(change_value(&leaf.value))))
    }

    /// Returns whether an edit without effect sets the variable of another workload, or only spells
    /// out values that the objects already have.
    pub(super) fn is_harmless(&mut self, edit: &Edit<'_>) -> bool {
        let EditScope::Key(change, key_edit) = &edit.scope else {
            return false;
        };
        let new = select_values(key_edit.list_new_leaves());
        let old = select_values(key_edit.list_old_leaves());
        // What an edit changes inside `${…}` is unused, although the variable's value is not.
        let edits_variable = old.iter().any(has_variable) && new.iter().any(has_variable);
        let mut all = old.iter().chain(&new).peekable();
        all.peek().is_some() && all.all(|leaf| self.is_foreign(edit.input, leaf))
            || !key_edit.is_removal()
                && !new.is_empty()
                && !edits_variable
                && new.iter().all(|leaf| self.change_leaf(edit.input, change, leaf).is_different())
    }

    /// Returns whether a leaf sets a Flux variable that only other workloads use. Those are not
    /// rendered, so no probe can show its effect.
    pub(super) fn is_foreign(&self, input: usize, leaf: &Leaf<'_>) -> bool {
        let find = || {
            let tree = self.loader.head;
            let mut foreign = HashSet::new();
            let mut used_by_objects = HashSet::new();
            for path in tree.manifests_in("") {
                let text = tree.read_lossy(path);
                let uses = text.split("${").skip(1);
                let names: Vec<String> = uses.map(|rest| first_word(rest).to_owned()).collect();
                if names.is_empty() {
                    continue;
                } else if !self.prober.reads(path) && !self.inventory.is_relevant(path) {
                    foreign.extend(names);
                } else if is_object_input(self.loader, path, self.inventory) {
                    used_by_objects.extend(names);
                }
            }
            foreign.retain(|name| !used_by_objects.contains(name));
            foreign
        };
        self.loader.cache.deployer_paths.contains(&self.inputs[input].path)
            && self.foreign_variables.get_or_init(find).contains(&leaf.key)
    }

    /// A removed value was redundant if another value in its place would change an object.
    pub(super) fn removes_redundant_values(&mut self, input: usize, edit: &KeyEdit) -> bool {
        let leaves = select_values(edit.list_old_leaves());
        !leaves.is_empty()
            && leaves.iter().all(|leaf| {
                let mut patches = edit.undo.clone();
                for patch in &mut patches {
                    if let NodePatch::Replace(_, node) | NodePatch::Insert { node, .. } = patch {
                        *node = replace_leaf(node, leaf.node, change_value(&leaf.value));
                    }
                }
                self.patch_nodes(input, patches).has_effect()
            })
    }

    /// A removed key was in use if it has an effect once the related edits are undone, as when it is
    /// renamed together with the template that reads it.
    pub(super) fn was_read(&mut self, removal: &Edit<'_>, all: &[Edit<'_>]) -> bool {
        let names = removal.words();
        let is_same = |other: &Edit<'_>| {
            other.key_edit().zip(removal.key_edit()).is_some_and(|(a, b)| std::ptr::eq(a, b))
        };
        let mut related: Vec<&Edit<'_>> = all
            .iter()
            .filter(|other| !is_same(other) && !other.words().is_disjoint(&names))
            .collect();
        if related.is_empty() {
            return false;
        }
        let without = self.revert(&related);
        related.push(removal);
        let outcome = self.revert(&related);
        outcome != Outcome::Undetermined && outcome != without
    }

    /// Tests the leaves of an edit with an effect, unless undoing it removes their values.
    pub(super) fn classify_leaves<'i>(&mut self, edit: &Edit<'i>) -> ClassifiedEdits<'i> {
        let mut parts = ClassifiedEdits::default();
        let EditScope::Key(change, key_edit) = &edit.scope else {
            return parts;
        };
        let Some(new) = key_edit.new.as_ref().filter(|new| !new.children.is_empty()) else {
            return parts;
        };
        // The output of this probe is cached.
        let lost = match self.revert(&[edit]) {
            Outcome::Different(changed) => Scalars::find_lost(&changed),
            _ => Scalars::default(),
        };
        let mut leaves =
            select_values(key_edit.context.list_leaves(new, &|text| lost.has_text(text)));
        let written = count_values(&leaves);
        // What was only moved, or is in a renamed section, is not an edit.
        let moved = count_values(
            &change.edits.iter().flat_map(KeyEdit::list_old_leaves).collect::<Vec<_>>(),
        );
        leaves.retain(|leaf| {
            !(moved.has_entry(&leaf.key, &leaf.value)
                || lost.confirm(&leaf.key, &leaf.value, &written)
                || self.is_foreign(edit.input, leaf))
        });
        for leaf in leaves {
            let removal = change.rewrite(leaf.node, None);
            let outcome = match self.patch_nodes(edit.input, removal.clone()) {
                Outcome::Same => self.change_leaf(edit.input, change, &leaf),
                outcome => outcome,
            };
            let scope = EditScope::Key(change, Rc::new(KeyEdit::adding(leaf.node, removal)));
            let part = Edit { input: edit.input, scope };
            match outcome {
                Outcome::Same => parts.ineffective.push(part),
                Outcome::Undetermined => parts.undetermined.push(part),
                _ => {}
            }
        }
        parts
    }
}
