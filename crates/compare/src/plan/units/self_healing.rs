//! Finds the Shoots whose deployer starts to undo the automatic updates of maintenance.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_apply::KeptFields;
use cpcap_base::finding::Finding;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::source::units::{LandscapeUnits, Membership};
use cpcap_gardener::apply::{ShootVersions, VersionField};
use cpcap_gardener::maintenance::Cluster;
use cpcap_linter::rules::change::version_drift;

use super::ObjectIndex;

/// Reports one version for each Shoot in which the change introduces such a conflict.
pub(super) fn report_pinned_versions(
    index: &ObjectIndex<'_, '_>,
    units: &LandscapeUnits,
) -> Vec<Finding> {
    let mut notes = Vec::new();
    let Some(old_units) = &units.old else {
        return notes;
    };
    let shoots = units.new.memberships();
    for found in shoots.filter(|found| found.member.key.is_shoot() && heals(*found)) {
        let key = &found.member.key;
        let Some((forms, new)) = index.get(key).and_then(|forms| Some((forms, forms.new?))) else {
            continue;
        };
        let before = old_units.find(key);
        // The base may not have rendered, or may have had a unit that was not recognized.
        if before.is_none() && forms.old.is_some() {
            continue;
        }
        let before = before.filter(|before| heals(*before));
        let keeps_same =
            |before: Membership<'_>| before.member.kept_fields == found.member.kept_fields;
        if before.is_some_and(keeps_same) && !forms.is_edited() {
            continue;
        }
        let existing = forms.old.zip(before);
        let existing = existing.map_or_else(Vec::new, |(old, before)| list_pinned(old, before));
        // Another pool with the same problem is no news.
        let is_new = |field: &VersionField<'_>| {
            !existing.iter().any(|other| other.image.is_some() == field.image.is_some())
        };
        if let Some(field) = list_pinned(new, found).into_iter().find(is_new) {
            version_drift::report_self_healing(new, &field, &found.unit.id, &mut notes);
        }
    }
    notes
}

fn heals(found: Membership<'_>) -> bool {
    found.unit.heals_drift && found.is_updated()
}

/// Lists the full versions that both maintenance and the deployer write.
fn list_pinned<'l>(shoot: &'l DecodedObject<'_>, found: Membership<'_>) -> Vec<VersionField<'l>> {
    let auto_update = Cluster::new(&Shoot::read(shoot.cursor())).auto_update;
    let kept = KeptFields::new(&found.member.kept_fields);
    let mut fields = ShootVersions::read(shoot.cursor()).fields;
    fields.retain(|field| {
        let is_automatic = match field.image {
            Some(_) => auto_update.images,
            None => auto_update.kubernetes,
        };
        is_automatic && field.is_complete() && !kept.contains(field.path().steps())
    });
    fields
}
