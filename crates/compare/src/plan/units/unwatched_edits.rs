//! Finds the edits that start no sync, because the deployer ignores differences in those fields.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_apply::KeptFields;
use cpcap_base::coverage::NOT_APPLIED;
use cpcap_base::finding::Finding;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::units::{LandscapeUnits, UnitMember};
use cpcap_gardener::apply::FieldOverlay;

use super::{MAX_LISTED, ObjectForms, ObjectIndex, report};

/// Such an edit is still validated, because the next sync sends it.
pub(super) fn report_waiting_edits(
    index: &ObjectIndex<'_, '_>,
    units: &LandscapeUnits,
) -> Vec<Finding> {
    if units.new.memberships().all(|found| found.member.unwatched_fields.is_empty()) {
        return Vec::new();
    }
    let mut synced = HashSet::new();
    let mut waiting = Vec::new();
    for found in units.new.memberships() {
        if let Some(forms) = index.get(&found.member.key).filter(|forms| forms.is_edited()) {
            if let Some((new, paths)) = forms.new.zip(list_unwatched_edits(forms, found.member)) {
                waiting.push((found, new, paths));
            } else {
                synced.insert(&found.unit.id);
            }
        }
    }
    let mut notes = Vec::new();
    for (found, new, paths) in waiting {
        if paths.is_empty() || synced.contains(&found.unit.id) && !found.member.is_synced_alone {
            continue;
        }
        let names = paths.iter().map(|path| quoted(&path.to_string()));
        let message = format!(
            "the edit to {} starts no sync, because {} ignores differences there. It takes effect with the next sync",
            join_truncated(names, MAX_LISTED, MAX_LISTED),
            found.unit.id
        );
        let mut note = report(NOT_APPLIED, new, found.unit, message);
        note.help = Some("start a sync after the merge".to_owned());
        if let Some(node) = new.find_node(&paths[0]) {
            note.place.span = new.document.tree.span(node);
        }
        notes.push(note);
    }
    notes
}

/// Lists the edited fields that the stored object does not have yet, unless a watched one is edited.
fn list_unwatched_edits(forms: ObjectForms<'_, '_>, member: &UnitMember) -> Option<Vec<FieldPath>> {
    let old = forms.old.filter(|old| old.is_decoded())?;
    let new = forms.new.filter(|new| new.is_decoded())?;
    let unwatched = KeptFields::new(&member.unwatched_fields);
    let mut overlay = FieldOverlay::default();
    let mut paths = unwatched.restore(&mut overlay, old.cursor(), new.cursor());
    let reverted = overlay.apply_to(new.document, new.text, new.object.node).tree;
    if reverted.to_json(reverted.root()?) != old.document.tree.to_json(old.object.node) {
        return None;
    }
    if let Some(export) = forms.export {
        let different = unwatched.restore(&mut overlay, export.cursor(), new.cursor());
        paths.retain(|path| different.contains(path));
    }
    Some(paths)
}
