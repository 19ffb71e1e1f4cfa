//! Decides about many edits to one file with a few renders.

use std::collections::HashSet;
use std::rc::Rc;

use cpcap_analysis::probes::outcome::{ChangedFields, Outcome};
use cpcap_base::grouping::group_by_key;

use super::edit::{Edit, EditScope};
use super::keys::{count_values, select_values};
use super::{ClassifiedEdits, EditAnalysis};
use crate::landscapes::files::key_edits::{KeyEdit, Leaf};
use crate::landscapes::files::scalars::Scalars;
use crate::landscapes::files::value_lines::change_value;

/// Up to this number, the edits to a file are only undone one by one, which is exact.
const MAX_SEPARATE_EDITS: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum EditKind {
    Setting,
    Removal,
}

impl EditKind {
    /// Lists the values that an edit of this kind sets or removes.
    fn list_values<'e>(self, edit: &'e Edit<'_>) -> Vec<Leaf<'e>> {
        match (self, edit.key_edit()) {
            (Self::Setting, Some(edit)) => select_values(edit.list_new_leaves()),
            (Self::Removal, Some(edit)) if edit.new.is_none() => {
                select_values(edit.list_old_leaves())
            }
            _ => Vec::new(),
        }
    }
}

impl EditAnalysis<'_, '_> {
    /// Classifies what it can of the `edits` to one file, and returns the others.
    pub(super) fn classify_in_bulk<'i>(
        &mut self,
        mut edits: Vec<Edit<'i>>,
        classified: &mut ClassifiedEdits<'i>,
    ) -> Vec<Edit<'i>> {
        for kind in [EditKind::Setting, EditKind::Removal] {
            classified.confirmed.extend(self.take_confirmed(&mut edits, kind, &HashSet::new()));
        }
        let unread = self.find_unread_values(&edits);
        if unread.is_empty() {
            return edits;
        }
        let is_unread = |leaf: &Leaf<'_>| unread.contains(&leaf.node.origin);
        let confirmed = self.take_confirmed(&mut edits, EditKind::Setting, &unread);
        for edit in &confirmed {
            let EditScope::Key(change, _) = edit.scope else { continue };
            for leaf in EditKind::Setting.list_values(edit).into_iter().filter(is_unread) {
                let part = KeyEdit::adding(leaf.node, change.rewrite(leaf.node, None));
                classified
                    .unread
                    .push(Edit { input: edit.input, scope: EditScope::Key(change, Rc::new(part)) });
            }
        }
        classified.confirmed.extend(confirmed);
        classified.unread.extend(edits.extract_if(.., |edit| {
            let values = EditKind::Setting.list_values(edit);
            let old = edit.key_edit().and_then(|edit| edit.old.as_ref());
            old.is_none_or(|old| old.children.is_empty())
                && !values.is_empty()
                && values.iter().all(is_unread)
        }));
        edits
    }

    /// Undoes all edits of a kind, and takes those whose values the objects then lose or regain. The
    /// `ignored` values do not count.
    fn take_confirmed<'i>(
        &mut self,
        edits: &mut Vec<Edit<'i>>,
        kind: EditKind,
        ignored: &HashSet<usize>,
    ) -> Vec<Edit<'i>> {
        let selected: Vec<&Edit<'_>> =
            edits.iter().filter(|edit| !kind.list_values(edit).is_empty()).collect();
        if selected.len() <= MAX_SEPARATE_EDITS {
            return Vec::new();
        }
        let Outcome::Different(mut changed) = self.revert(&selected) else { return Vec::new() };
        if kind == EditKind::Removal {
            changed = ChangedFields { removed: changed.added, added: changed.removed };
        }
        let affected = Scalars::find_lost(&changed);
        let mut leaves: Vec<Leaf<'_>> =
            selected.iter().flat_map(|edit| kind.list_values(edit)).collect();
        leaves.retain(|leaf| !ignored.contains(&leaf.node.origin));
        let written = count_values(&leaves);
        let is_confirmed = |edit: &mut Edit<'_>| {
            let mut leaves = kind.list_values(edit);
            leaves.retain(|leaf| !ignored.contains(&leaf.node.origin));
            !leaves.is_empty()
                && leaves.iter().all(|leaf| affected.confirm(&leaf.key, &leaf.value, &written))
        };
        edits.extract_if(.., is_confirmed).collect()
    }

    /// Finds the keys that many edits set, and that can be removed or changed without effect. Returns
    /// the origins of their values.
    fn find_unread_values(&mut self, edits: &[Edit<'_>]) -> HashSet<usize> {
        let mut unread = HashSet::new();
        let Some(&Edit { input, scope: EditScope::Key(change, _) }) = edits.first() else {
            return unread;
        };
        let leaves = edits.iter().flat_map(|edit| EditKind::Setting.list_values(edit));
        for (_, leaves) in group_by_key(leaves.map(|leaf| (leaf.key.clone(), leaf))) {
            if leaves.len() <= MAX_SEPARATE_EDITS || self.is_foreign(input, &leaves[0]) {
                continue;
            }
            let removed = leaves.iter().flat_map(|leaf| change.rewrite(leaf.node, None));
            let changed = leaves
                .iter()
                .flat_map(|leaf| change.rewrite(leaf.node, Some(change_value(&leaf.value))));
            if self.patch_nodes(input, removed.collect()) == Outcome::Same
                && self.patch_nodes(input, changed.collect()) == Outcome::Same
            {
                unread.extend(leaves.iter().map(|leaf| leaf.node.origin));
            }
        }
        unread
    }
}
