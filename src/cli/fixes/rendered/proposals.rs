//! Tries edits together, and splits them only if they do harm.

use std::collections::BTreeMap;

use cpcap_base::sort::StableSort as _;
use cpcap_edit::{SourceEdit, apply_source_edits};
use cpcap_input::landscapes::RenderedLandscape;

use super::SourceEditor;
use crate::cli::fixes::unfixed::SideEffect;
use crate::cli::fixes::users::AllowedChanges;

/// Edits that are made together, and the numbers of what they are meant to achieve.
pub(super) struct Proposal {
    pub edits: Vec<SourceEdit>,
    pub goals: Vec<usize>,
}

impl SourceEditor<'_> {
    /// Keeps the proposals that achieve a goal and do no harm. Returns the goals whose proposal works,
    /// but does harm. `is_achieved` gets the landscape before and after an edit.
    pub(super) fn try_proposals(
        &mut self,
        proposals: &[Proposal],
        is_achieved: &dyn Fn(usize, &RenderedLandscape, &RenderedLandscape) -> bool,
    ) -> BTreeMap<usize, SideEffect> {
        let start = self.texts.clone();
        let mut kept = Vec::new();
        let mut harmful = BTreeMap::new();
        let mut pending = vec![Vec::from_iter(proposals)];
        while let Some(mut batch) = pending.pop() {
            let mut edits = kept.clone();
            edits.extend(batch.iter().flat_map(|proposal| proposal.edits.clone()));
            edits.stable_sort_by_key(|(file, edit)| (*file, edit.span));
            edits.dedup();
            if edits.len() > kept.len()
                && let Some(texts) = apply_source_edits(self.users.sources, &start, edits.clone())
                && let Some(after) = self.render(&texts)
            {
                let is_achieved = |goal: &usize| is_achieved(*goal, &self.current, &after);
                let allowed =
                    AllowedChanges { intended: Some(&self.intended), ..Default::default() };
                let Err(effect) = self.verify(&texts, &after, &allowed) else {
                    if batch.iter().all(|proposal| proposal.goals.iter().any(is_achieved)) {
                        self.texts = texts;
                        self.current = after;
                        kept = edits;
                    } else {
                        batch.retain(|proposal| proposal.goals.iter().any(is_achieved));
                        pending.push(batch);
                    }
                    continue;
                };
                if let [proposal] = batch[..] {
                    let goals = proposal.goals.iter().copied().filter(is_achieved);
                    harmful.extend(goals.map(|goal| (goal, effect.clone())));
                }
            }
            if batch.len() > 1 {
                pending.push(batch.split_off(batch.len() / 2));
                pending.push(batch);
            }
        }
        harmful
    }
}
