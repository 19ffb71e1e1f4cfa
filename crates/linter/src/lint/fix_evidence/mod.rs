//! Decides which of the corrections that the rules propose are offered as fixes.
//!
//! The decision reads the object, its profile and the other users of that profile. It runs no
//! trial and reads no other finding, so no limit and no unrelated mistake can change it.

mod definitions;
mod kinds;
mod sides;

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, NameCandidate};
use cpcap_base::model::path::FieldPath;

use self::definitions::{Sections, find_definition, hides_section};
use self::kinds::NameKind;
use self::sides::NameUses;
use super::causes::{find_suggestion, is_structural};

/// Sets the fix of each finding.
pub(super) fn decide_fixes(findings: &mut [Finding], snapshot: &Snapshot<'_>) {
    if !findings.iter().any(|finding| finding.candidate.is_some() || is_inferred(finding)) {
        return;
    }
    let mut objects = HashMap::new();
    for item in snapshot.input.all() {
        objects.extend(item.known_subject().map(|subject| (subject.id, item)));
    }
    let candidates = findings.iter().filter_map(|finding| finding.candidate.as_deref());
    let mut uses = NameUses::count(candidates, snapshot);
    let mut sections = Sections::default();
    for finding in findings {
        let Some(&item) = objects.get(&finding.subject_id()) else {
            continue;
        };
        if let Some(candidate) = &finding.candidate {
            // Gardener reports some references at their worker pool.
            let written = FieldPath::at(&item.document.tree, candidate.offset);
            let kind = NameKind::for_field(&written);
            if is_fix(candidate, kind, item, snapshot, &mut uses, &mut sections) {
                finding.fix = Some(candidate.fix.clone());
            }
        } else if is_inferred(finding) && snapshot.list_lineage(item).into_iter().any(hides_section)
        {
            finding.fix = None;
        }
    }
}

/// Whether the reference in `item` is the misspelled side, and can mean only the candidate.
fn is_fix<'a>(
    candidate: &NameCandidate,
    kind: NameKind,
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    uses: &mut NameUses<'a>,
    sections: &mut Sections<'a>,
) -> bool {
    // `aws` is right and `asw` is wrong, whichever of them the profile has.
    if kind.is_built_in(&candidate.defined) || kind.is_built_in(&candidate.written) {
        return kind.is_built_in(&candidate.defined);
    }
    let Some(definition) = find_definition(&candidate.defined, kind, item, snapshot, sections)
    else {
        return false;
    };
    // A Shoot has to use the name that the server has stored, however it is spelled.
    definition.object.source.is_stored() || uses.blames_reference(candidate, &definition, item)
}

/// Whether a fix adds or removes something because of other fields. With `wrokers`, a Shoot seems
/// to have no workers, and such a fix would remove its networking.
fn is_inferred(finding: &Finding) -> bool {
    finding.fix.as_ref().is_some_and(|fix| !fix.safe)
        && !is_structural(finding)
        && find_suggestion(finding).is_none()
}
