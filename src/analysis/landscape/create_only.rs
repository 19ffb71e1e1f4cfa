//! The Shoots that `check.create-only` declares never to exist when a change is applied.

use std::collections::HashMap;

use crate::analysis::landscape::{DecodedObject, Landscape};
use crate::base::deployment::OwnedObjectKey;
use crate::base::model::object::ObjectKind;
use crate::base::source::Sources;

/// What becomes of the stored object that has the name of a create-only Shoot of the base.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StoredInstance {
    /// Its manifest is unchanged, so it counts like any Shoot that is only stored.
    Remains,
    /// It is deleted, and perhaps created anew.
    Deleted,
}

impl DecodedObject<'_> {
    pub(crate) fn is_create_only(&self, sources: &Sources) -> bool {
        let files = &sources.deployment().create_only_files;
        self.object.kind == ObjectKind::Shoot && files.contains(&self.file.0)
    }
}

/// Only the base can make a Shoot create-only. Otherwise, adding a file would hide a running one.
pub(super) fn classify_stored_instances(
    old: &Landscape<'_>,
    new: &Landscape<'_>,
    sources: &Sources,
) -> HashMap<OwnedObjectKey, StoredInstance> {
    let previous = old.items.iter().filter(|item| item.is_create_only(sources));
    let previous: HashMap<_, _> = previous
        .map(|item| (item.object.owned_key(), item))
        .collect();
    if previous.is_empty() {
        return HashMap::new();
    }
    let current = new.items.iter().map(|item| (item.object.owned_key(), item));
    let current: HashMap<_, _> = current.collect();
    let instances = previous.into_iter().filter_map(|(key, old)| {
        let instance = match current.get(&key) {
            Some(new) if !new.is_create_only(sources) => return None,
            Some(new) if new.is_equivalent(old) && new.source.place() == old.source.place() => {
                StoredInstance::Remains
            }
            _ => StoredInstance::Deleted,
        };
        Some((key, instance))
    });
    instances.collect()
}

impl Landscape<'_> {
    pub(crate) fn remove_create_only(&mut self, sources: &Sources) {
        if !sources.deployment().create_only_files.is_empty() {
            self.retain(|_, item| !item.is_create_only(sources));
        }
    }

    /// Turns the changes to create-only Shoots into additions, and drops those that do not change.
    /// Returns the create-only Shoots of the `old` revision.
    pub(crate) fn recreate_shoots<'o>(
        &mut self,
        old: &mut Landscape<'o>,
        sources: &Sources,
    ) -> Vec<DecodedObject<'o>> {
        let previous = old.items.iter().filter(|item| item.is_create_only(sources));
        let previous: Vec<_> = previous.map(|item| item.with_content(None)).collect();
        if previous.is_empty() {
            return previous;
        }
        let by_place: HashMap<_, _> = previous
            .iter()
            .map(|item| ((item.source.place(), item.object.owned_key()), item))
            .collect();
        self.retain(|_, item| {
            let old = by_place.get(&(item.source.place(), item.object.owned_key()));
            !old.is_some_and(|old| old.is_equivalent(item))
        });
        old.remove_create_only(sources);
        previous
    }
}
