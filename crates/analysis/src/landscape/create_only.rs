//! The Shoots that `check.create-only` declares never to exist when a change is applied.

use std::collections::HashMap;

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;

use crate::landscape::{DecodedObject, Landscape};

/// What becomes of the stored object that has the name of a create-only Shoot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StoredInstance {
    /// The manifest is unchanged, so it counts like any Shoot that is only stored.
    Remains,
    /// The manifest is new. It may overwrite the Shoot, but cannot show that it is gone.
    MayBeUpdated,
    /// It is deleted, and perhaps created anew.
    Deleted,
}

impl DecodedObject<'_> {
    #[doc(hidden)]
    pub fn is_create_only(&self, sources: &Sources) -> bool {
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
    let mut instances = HashMap::new();
    if sources.deployment().create_only_files.is_empty() {
        return instances;
    }
    let previous = old.items.iter().map(|item| (item.key(), item));
    let previous: HashMap<_, _> = previous.collect();
    for item in old.items.iter().filter(|item| item.is_create_only(sources)) {
        instances.insert(item.object.owned_key(), StoredInstance::Deleted);
    }
    for item in &new.items {
        let is_unchanged = |old: &DecodedObject<'_>| {
            old.is_equivalent(item) && old.source.place() == item.source.place()
        };
        let key = item.object.owned_key();
        match previous.get(&item.key()) {
            _ if !item.is_create_only(sources) => instances.remove(&key),
            None => instances.insert(key, StoredInstance::MayBeUpdated),
            Some(old) if is_unchanged(old) => instances.insert(key, StoredInstance::Remains),
            Some(_) => None,
        };
    }
    instances
}

impl Landscape<'_> {
    #[doc(hidden)]
    pub fn remove_create_only(&mut self, sources: &Sources) {
        if !sources.deployment().create_only_files.is_empty() {
            self.retain(|_, item| !item.is_create_only(sources));
        }
    }

    /// Turns the changes to create-only Shoots into additions, and drops those that do not change.
    /// Returns the create-only Shoots of the `old` revision.
    #[doc(hidden)]
    pub fn recreate_shoots<'o>(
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
