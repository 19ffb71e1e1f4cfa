//! Undoes a removal as far as another field manager keeps the field.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{join_truncated, quoted, quoted_short_list};
use cpcap_base::coverage::{NOT_APPLIED, PARTLY_REMOVED};
use cpcap_base::finding::Finding;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_gardener::apply::{FieldOverlay, SharedRemoval, find_shared_removals};

use super::{MAX_LISTED, ObjectForms, ObjectIndex, UnitEffects};
use crate::plan::gaps::stored_coverage::report_gap;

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
                overlay.set(removal.path.clone(), removal.value.clone());
            }
            let reduced =
                self.reduced.get(&key).and_then(|document| Some((document, document.tree.root()?)));
            let (document, root) = reduced.unwrap_or((new.document, new.object.node));
            self.reduced.insert(key, overlay.apply_to(document, new.text, root));
            let (ignored, partial): (Vec<_>, Vec<_>) =
                removals.into_iter().partition(|removal| removal.lost.is_empty());
            let groups = ignored.chunk_by(|first, second| first.manager == second.manager);
            self.add_notes(NOT_APPLIED, groups.map(|group| report_ignored(new, group)));
            self.add_notes(
                PARTLY_REMOVED,
                partial.iter().map(|removal| report_partial(new, removal)),
            );
        }
    }
}

/// The removals have the same manager.
fn report_ignored(object: &DecodedObject<'_>, removals: &[SharedRemoval<'_>]) -> Finding {
    let fields = removals.iter().map(|removal| quoted(&removal.label));
    let message = format!(
        "the field manager {} also owns {}, so the removal has no effect",
        quoted(removals[0].manager),
        join_truncated(fields, MAX_LISTED, MAX_LISTED)
    );
    let help =
        "after the merge, repeat the removal with `kubectl edit`. Its effect was not checked";
    report_gap(NOT_APPLIED.name, object, message, help)
}

fn report_partial(object: &DecodedObject<'_>, removal: &SharedRemoval<'_>) -> Finding {
    let message = format!(
        "the field manager {} also owns {}, so the apply removes only {} from it",
        quoted(removal.manager),
        quoted(&removal.label),
        quoted_short_list(removal.lost.iter().map(String::as_str), MAX_LISTED)
    );
    let help = format!(
        "remove {} with `kubectl edit` before this change is applied",
        quoted(&removal.label)
    );
    let mut note = report_gap(PARTLY_REMOVED.name, object, message, &help);
    note.field = removal.path.clone();
    note
}
