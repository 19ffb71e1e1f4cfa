//! Finds the changed fields of a profile that the impact analysis does not cover.

use std::collections::{BTreeSet, HashMap};

use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cursor::Cursor;

/// The fields that the impact analysis compares. `[]` marks a list of named entries.
const ANALYZED: &[&str] = &[
    "spec.controlPlane.allowZonePinning",
    "spec.kubernetes.versions",
    "spec.limits.maxNodesTotal",
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes[].architecture",
    "spec.machineTypes[].capabilities",
    "spec.machineTypes[].cpu",
    "spec.machineTypes[].gpu",
    "spec.machineTypes[].memory",
    "spec.machineTypes[].storage.minSize",
    "spec.machineTypes[].storage.size",
    "spec.machineTypes[].storage.type",
    "spec.machineTypes[].usable",
    "spec.parent",
    "spec.providerConfig.apiVersion",
    "spec.providerConfig.kind",
    "spec.regions[].accessRestrictions",
    "spec.regions[].zones",
    "spec.type",
    "spec.volumeTypes",
];

/// Analyzed only for the providers that cpcap knows.
const PROVIDER_IMAGES: &str = "spec.providerConfig.machineImages";

/// Returns the paths of the changed fields whose effect is not analyzed, in alphabetical order.
pub(super) fn unanalyzed_profile_fields(
    old: &EffectiveProfile<'_>,
    new: &EffectiveProfile<'_>,
) -> Vec<String> {
    let mut paths = BTreeSet::new();
    let roots = [old.item.cursor(), new.item.cursor()];
    for name in ["annotations", "labels"] {
        let values = roots.map(|root| root.field("metadata").field(name));
        collect_differences(values, &format!("metadata.{name}"), &mut paths);
    }
    collect_differences(roots.map(|root| root.field("spec")), "spec", &mut paths);
    let images = roots.map(|root| PROVIDER_IMAGES.split('.').fold(root, Cursor::field));
    if new.artifacts.is_none() && !images[0].same_as(images[1]) {
        paths.insert(PROVIDER_IMAGES.to_owned());
    }
    paths.into_iter().collect()
}

fn collect_differences([old, new]: [Cursor<'_>; 2], path: &str, paths: &mut BTreeSet<String>) {
    if ANALYZED.contains(&path) || path == PROVIDER_IMAGES {
        return;
    }
    let continues_with = |separator: char| {
        let mut suffixes = ANALYZED.iter().filter_map(|field| field.strip_prefix(path));
        suffixes.any(|suffix| suffix.starts_with(separator))
    };
    if continues_with('[') {
        // Added and removed entries have impacts of their own.
        let [old, new] = [old, new].map(|list| {
            list.list(|entry| (*entry.field("name").string(), entry))
                .value
        });
        let old: HashMap<_, _> = old.into_iter().collect();
        let path = format!("{path}[]");
        for (name, entry) in new {
            if let Some(previous) = old.get(name) {
                collect_differences([*previous, entry], &path, paths);
            }
        }
    } else if continues_with('.') {
        let mut fields: HashMap<&str, [Option<Cursor<'_>>; 2]> = HashMap::new();
        for (side, mapping) in [old, new].into_iter().enumerate() {
            for (name, value) in mapping.map(|name, value| (*name, value)).value {
                fields.entry(name).or_default()[side] = Some(value);
            }
        }
        let absent = new.field("");
        #[expect(clippy::iter_over_hash_type, reason = "`paths` is an ordered set")]
        for (name, values) in fields {
            let values = values.map(|value| value.unwrap_or(absent));
            collect_differences(values, &format!("{path}.{name}"), paths);
        }
    } else if !old.same_as(new) {
        paths.insert(path.to_owned());
    }
}
