//! Names the flavors that an edit adds to an existing image version, or removes from it.

use cpcap_base::impl_detach;
use cpcap_gardener::flavor_map::succession::FlavorPairing;
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;

#[derive(Clone, Debug)]
pub struct FlavorEdit<'a> {
    pub version: ImageVersion<'a>,
    pub added: Vec<String>,
    pub removed: Vec<String>,
    /// The flavors that have other values of one capability, each with that capability.
    pub edited: Vec<(String, &'a str)>,
}

impl_detach!(FlavorEdit { version, edited; added, removed });

/// Returns nothing if `machineCapabilities` changes, because that edit accounts for the flavors.
pub(super) fn list_flavor_edits<'a>(comparison: ProfileComparison<'_, 'a>) -> Vec<FlavorEdit<'a>> {
    let ProfileComparison { old, new, edits, vocabulary, .. } = comparison;
    if !vocabulary.is_empty() {
        return Vec::new();
    }
    let layout = new.matcher.layout();
    let mut result = Vec::new();
    for (&version, &index) in &new.versions {
        let later = &new.matcher.versions()[index];
        let Some(earlier) = old.versions.get(&version).map(|index| &old.matcher.versions()[*index])
        else {
            continue;
        };
        if later.version.is_inherited() || !edits.is_edited(version) {
            continue;
        }
        let pairing = FlavorPairing::new(new.matcher, earlier, later, &[]);
        let added = (0..later.flavors.len()).filter(|index| pairing.find_origin(*index).is_none());
        let mut edit = FlavorEdit {
            version,
            added: added.map(|index| new.matcher.flavor_name(later, index).to_owned()).collect(),
            removed: Vec::new(),
            edited: Vec::new(),
        };
        for (index, counterpart) in
            pairing.counterparts.iter().enumerate().take(earlier.flavors.len())
        {
            let name = old.matcher.flavor_name(earlier, index).to_owned();
            let Some(counterpart) = counterpart else {
                edit.removed.push(name);
                continue;
            };
            let differing = layout.differing(&pairing.rows[index], &later.flavors[*counterpart]);
            edit.edited
                .extend(differing.first().map(|capability| (name, layout.name(*capability))));
        }
        if !(edit.added.is_empty() && edit.removed.is_empty() && edit.edited.is_empty()) {
            result.push(edit);
        }
    }
    result
}
