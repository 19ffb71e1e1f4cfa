//! Splits a run into rounds, so that only a few merged profiles are in memory at a time.

use std::collections::HashMap;

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::base::model::object::ObjectKind;

/// Each merge copies the entries of its parent. This many take about 25 MiB.
const MAX_COPIED_ENTRIES: usize = 16_000;

/// This many regional images in a `providerConfig` take as much memory as one entry.
const MAPPINGS_PER_ENTRY: usize = 16;

/// The Shoots of one NamespacedCloudProfile are in one round. All other objects are in the first.
pub(super) fn split_into_rounds<'a>(
    items: &[&'a DecodedObject<'a>],
    snapshot: &Snapshot<'a>,
) -> Vec<Vec<&'a DecodedObject<'a>>> {
    let mut rounds = vec![Vec::new()];
    let mut assigned = HashMap::new();
    let mut entries = 0;
    for item in items {
        let position = snapshot.index().referred_by(item);
        let child = position.filter(|position| {
            snapshot.objects()[*position].object.kind == ObjectKind::NamespacedCloudProfile
        });
        let round = child.map_or(0, |position| {
            *assigned.entry(position).or_insert_with(|| {
                if entries >= MAX_COPIED_ENTRIES {
                    entries = 0;
                    rounds.push(Vec::new());
                }
                entries += count_inherited_entries(snapshot.objects()[position], snapshot);
                rounds.len() - 1
            })
        });
        rounds[round].push(*item);
    }
    rounds
}

fn count_inherited_entries<'a>(child: &'a DecodedObject<'a>, snapshot: &Snapshot<'a>) -> usize {
    snapshot.parent_of(child).map_or(0, |parent| {
        let versions = parent.profile.machine_images.iter().map(|image| image.versions.len());
        // Only a child with a `providerConfig` copies that of its parent.
        let has_config = child.cursor().field("spec").field("providerConfig").is_set();
        let config =
            parent.provided.iter().filter(|_| has_config).flat_map(|extension| &extension.part);
        let entries = config.flat_map(|part| part.config.entries());
        let mappings: usize = entries.map(|(_, _, entry)| entry.mappings().count()).sum();
        parent.profile.machine_types.len() + versions.sum::<usize>() + mappings / MAPPINGS_PER_ENTRY
    })
}
