//! Follows the references of Shoots, which are known only once those have been rendered.

use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::scanning::inventory::{has_file_in, list_referenced_names};

impl ManifestLoader<'_> {
    /// Whether a source is loaded for a referenced object, and has no Gardener object.
    pub(super) fn is_only_supplier(&mut self, revision: Revision<'_>, path: &str) -> bool {
        if self.cache.referenced.names.is_empty() {
            return false;
        }
        let inventory = self.inventory(self.unpin(revision), "");
        has_file_in(&inventory.suppliers.files, path) && !inventory.is_relevant(path)
    }

    /// Returns to `checkpoint` if a reference in `landscapes` leads to a source that was skipped.
    /// They then have to be loaded again.
    pub(crate) fn restart_for_references(
        &mut self,
        landscapes: &[LandscapeManifests],
        checkpoint: LoaderCache,
    ) -> bool {
        let inventories: Vec<_> = self
            .revisions()
            .into_iter()
            .map(|revision| (revision.tree, self.inventory(revision, "")))
            .collect();
        if !inventories.iter().any(|(_, inventory)| inventory.has_skipped_sources()) {
            return false;
        }
        let sides = landscapes.iter().flat_map(|landscape| [&landscape.new, &landscape.old]);
        let mut manifests = Vec::from_iter(sides.flatten().copied());
        manifests.sort_unstable_by_key(|manifest| manifest.file);
        manifests.dedup_by_key(|manifest| manifest.file);
        let mut names = list_referenced_names(&manifests, self.sources);
        if names.is_subset(&self.cache.referenced.names) {
            return false;
        }
        let mut followed = self.cache.referenced.clone();
        followed.names.append(&mut names);
        let mut is_skipped = false;
        for (tree, inventory) in inventories {
            let context = inventory.create_context(tree, self.origin(), self.renderer());
            let mut found = inventory.find_suppliers(&context, &followed);
            is_skipped |= inventory.skips_supplier(&found);
            followed.suppliers.files.append(&mut found.files);
            followed.suppliers.deployers.append(&mut found.deployers);
        }
        if is_skipped {
            self.cache.restart(checkpoint);
            self.cache.referenced = followed;
        }
        is_skipped
    }
}
