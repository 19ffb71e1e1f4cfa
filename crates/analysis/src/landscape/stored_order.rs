//! Orders stored objects by name, so that it does not matter how an export is split across files.

use cpcap_base::sort::{StableSort as _, apply_order};

use super::{DecodedObject, Landscape};

impl Landscape<'_> {
    /// Sorts the stored objects of each kind among themselves. Manifests keep their positions.
    pub(super) fn sort_stored_objects(&mut self) {
        fn key<'t>(item: &DecodedObject<'t>) -> (&'t str, &'t str) {
            (item.object.namespace(), *item.object.meta.name)
        }
        for indexes in self.by_kind.values() {
            let mut slots = indexes.clone();
            slots.retain(|index| self.items[*index].source.is_stored());
            // `sources[n]` is the slot whose object belongs in slot `n`.
            let mut sources: Vec<usize> = (0..slots.len()).collect();
            sources.stable_sort_by_key(|slot| key(&self.items[slots[*slot]]));
            apply_order(sources, &mut |left, right| {
                self.items.swap(slots[left], slots[right]);
            });
        }
    }
}
