//! Recognizes an edit that only removes the provider images of regions that a profile does not offer.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::revisions::Revisions;
use serde_json::Value;

/// Returns those regions, if `images` differ in nothing else. `images` are the two revisions of
/// `providerConfig.machineImages`.
pub(super) fn find_removed_regions(
    mut images: Revisions<Value>,
    profile: &CloudProfile<'_>,
) -> Option<BTreeSet<String>> {
    let offered: HashSet<&str> = profile.regions.iter().map(|region| *region.name).collect();
    let [old, new] = [&mut images.old, &mut images.new].map(|images| {
        let mut mappings = HashSet::new();
        take_mappings(images, "", &offered, &mut mappings);
        mappings
    });
    let removed: BTreeSet<_> = old.difference(&new).map(|mapping| mapping.region.clone()).collect();
    (!images.is_changed() && new.is_subset(&old) && !removed.is_empty()).then_some(removed)
}

#[derive(PartialEq, Eq, Hash)]
struct Mapping {
    /// The indices of the enclosing list items.
    position: String,
    region: String,
    json: String,
}

/// Moves the mappings of the regions that are not `offered` from `value` to `taken`.
fn take_mappings(
    value: &mut Value,
    position: &str,
    offered: &HashSet<&str>,
    taken: &mut HashSet<Mapping>,
) {
    for (index, item) in value.as_array_mut().into_iter().flatten().enumerate() {
        let Some(fields) = item.as_object_mut() else { continue };
        let position = format!("{position}/{index}");
        for list in ["versions", "capabilityFlavors"] {
            if let Some(list) = fields.get_mut(list) {
                take_mappings(list, &position, offered, taken);
            }
        }
        let Some(Value::Array(mappings)) = fields.get_mut("regions") else { continue };
        mappings.retain(|mapping| {
            let region = mapping["name"].as_str().filter(|name| !offered.contains(name));
            taken.extend(region.map(|region| Mapping {
                position: position.clone(),
                region: region.to_owned(),
                json: mapping.to_string(),
            }));
            region.is_none()
        });
        if mappings.is_empty() {
            fields.remove("regions");
        }
    }
}
