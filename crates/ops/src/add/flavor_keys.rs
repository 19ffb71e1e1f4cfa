//! Identifies flavors by the capabilities that they state, and follows them from release to release.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::secrets::mask_cell;
use cpcap_gardener::capability::ARCHITECTURE;

pub(super) const FLAVORS: &str = "capabilityFlavors";

/// The capability values that identify a flavor. In the legacy format, that is its architecture.
pub(super) type FlavorKey = BTreeMap<String, BTreeSet<String>>;

/// Whether the references belong to a version in the capability format.
pub(super) fn has_flavors(slots: &[ImageReferenceField<'_>]) -> bool {
    slots.iter().flat_map(|slot| slot.path.steps()).any(|step| step.name() == Some(FLAVORS))
}

/// Returns the capabilities of the flavor that a reference belongs to.
pub(super) fn read_flavor_key(
    item: &DecodedObject<'_>,
    slot: &ImageReferenceField<'_>,
) -> FlavorKey {
    if !has_flavors(std::slice::from_ref(slot)) {
        let convert = |name: &String| (ARCHITECTURE.to_owned(), BTreeSet::from([name.clone()]));
        return slot.flavor.iter().map(convert).collect();
    }
    let tree = &item.document.tree;
    let mut node = Some(item.object.node);
    let capabilities = slot.path.steps().iter().find_map(|step| {
        node = step.node(tree, node?);
        tree.get(node?, "capabilities")
    });
    let read_values = |list| {
        let values =
            tree.items(list).iter().filter_map(|value| tree.string(*value).map(str::to_owned));
        values.collect()
    };
    let entries = capabilities.into_iter().flat_map(|map| tree.entries(map.value));
    entries.map(|entry| (tree.key(entry.key).to_owned(), read_values(entry.value))).collect()
}

/// Returns every value of `machineCapabilities`.
pub(super) fn read_definitions(profile: &CloudProfile<'_>) -> FlavorKey {
    let definitions = profile.machine_capabilities.iter().map(|definition| {
        let values = definition.values.iter().map(|value| value.value.to_owned());
        ((*definition.name).to_owned(), values.collect())
    });
    definitions.collect()
}

/// Whether a flavor that omits the capability would claim several values.
pub(super) fn has_several_values(defined: &FlavorKey, capability: &str) -> bool {
    defined.get(capability).is_some_and(|values| values.len() > 1)
}

/// Returns the first value of a flavor that is not `defined`, with its capability.
pub(super) fn find_undefined<'k>(
    flavor: &'k FlavorKey,
    defined: &FlavorKey,
) -> Option<(&'k str, &'k str)> {
    flavor.iter().find_map(|(name, values)| {
        let is_defined = |value| defined.get(name).is_some_and(|known| known.contains(value));
        Some((name.as_str(), values.iter().find(|value| !is_defined(*value))?.as_str()))
    })
}

/// Returns the capabilities of which a flavor lacks a `stated` value. One that it omits has them all.
pub(super) fn list_conflicts<'k>(flavor: &FlavorKey, stated: &'k FlavorKey) -> Vec<&'k str> {
    let conflicts = stated.iter().filter(|(name, values)| {
        flavor.get(*name).is_some_and(|supported| !values.is_subset(supported))
    });
    conflicts.map(|(name, _)| name.as_str()).collect()
}

/// Returns the flavor that a new one replaces: the only nearest one of those that the release lacks.
/// They may disagree in one capability other than the architecture.
pub(super) fn find_replaced<'k>(
    new: &FlavorKey,
    missing: impl Iterator<Item = &'k FlavorKey>,
    defined: &FlavorKey,
) -> Option<&'k FlavorKey> {
    let mut candidates = [Vec::new(), Vec::new()];
    for old in missing {
        let conflicts = list_conflicts(old, new);
        if conflicts.len() < candidates.len()
            && !conflicts.contains(&ARCHITECTURE)
            && old.keys().all(|name| new.contains_key(name) || !has_several_values(defined, name))
        {
            candidates[conflicts.len()].push(old);
        }
    }
    match candidates.iter().find(|nearest| !nearest.is_empty())?[..] {
        [only] => Some(only),
        _ => None,
    }
}

/// Returns `architecture=amd64, bootMode=uefi`.
pub(super) fn format_values(flavor: &FlavorKey) -> String {
    let parts = flavor.iter().map(|(name, values)| {
        format!("{name}={}", Vec::from_iter(values.iter().map(|value| mask_cell(value))).join(" "))
    });
    parts.collect::<Vec<_>>().join(", ")
}
