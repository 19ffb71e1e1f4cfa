//! Undoes the removals that have no effect, because another field manager keeps the field.

use super::{MAX_LISTED, ObjectForms, ObjectIndex, UnitEffects};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::{join_truncated, quoted};
use crate::base::coverage::NOT_APPLIED;
use crate::base::revisions::Revisions;
use crate::base::source::Sources;
use crate::compare::plan::gaps::stored_coverage::report_gap;
use crate::gardener::apply::{FieldOverlay, find_shared_removals};

impl<'a> UnitEffects<'a> {
    pub(super) fn keep_shared_fields(
        &mut self,
        exports: &[DecodedObject<'a>],
        index: &ObjectIndex<'_, 'a>,
        sources: &Sources,
    ) {
        for export in exports {
            let key = export.object.owned_key();
            let Some(ObjectForms { old: Some(old), new: Some(new), .. }) = index.get(&key) else {
                continue;
            };
            if old.is_equivalent(new) || !new.is_decoded() || self.untouched.contains_key(&key) {
                continue;
            }
            let manifests = Revisions::new(old.cursor(), new.cursor());
            let removals =
                find_shared_removals(export.cursor(), manifests, new.apply_mode(sources));
            if removals.is_empty() {
                continue;
            }
            let mut overlay = FieldOverlay::default();
            for removal in &removals {
                if let Some(node) = removal.value.node() {
                    overlay.set(removal.path.clone(), removal.value.tree().to_json(node));
                }
            }
            let reduced = self.reduced.get(&key).and_then(|own| Some((own, own.tree.root()?)));
            let (document, root) = reduced.unwrap_or((new.document, new.object.node));
            self.reduced.insert(key, overlay.apply_to(document, new.text, root));
            for group in removals.chunk_by(|first, second| first.manager == second.manager) {
                let fields = group.iter().map(|removal| quoted(&removal.label));
                let message = format!(
                    "the field manager {} also owns {}, so the removal has no effect",
                    quoted(group[0].manager),
                    join_truncated(fields, MAX_LISTED, MAX_LISTED)
                );
                let help = "after the merge, repeat the removal with `kubectl edit`. Its effect was not checked";
                self.add_notes(NOT_APPLIED, [report_gap(NOT_APPLIED.name, new, message, help)]);
            }
        }
    }
}
