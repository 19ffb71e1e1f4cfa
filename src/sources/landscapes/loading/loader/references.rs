//! Follows the references of Shoots, which are known only once those have been rendered.

use crate::analysis::landscape::InputFile;
use crate::sources::landscapes::loading::loader::ManifestLoader;
use crate::sources::landscapes::scanning::inventory::{ReferencedNames, list_referenced_names};

impl ManifestLoader<'_> {
    /// Returns all references so far, if one in `manifests` leads to a source that was skipped.
    pub(crate) fn find_unfollowed_references(
        &mut self,
        mut manifests: Vec<InputFile>,
    ) -> Option<ReferencedNames> {
        let inventories: Vec<_> = self
            .revisions()
            .into_iter()
            .map(|revision| (revision.tree, self.inventory(revision, "")))
            .filter(|(_, inventory)| inventory.has_skipped_sources())
            .collect();
        if inventories.is_empty() {
            return None;
        }
        manifests.sort_unstable_by_key(|manifest| manifest.file);
        manifests.dedup_by_key(|manifest| manifest.file);
        let mut names = list_referenced_names(&manifests, self.sources);
        if names.is_subset(&self.cache.referenced) {
            return None;
        }
        names.extend(self.cache.referenced.iter().cloned());
        inventories
            .iter()
            .any(|(tree, inventory)| inventory.skips_supplier(tree, &names))
            .then_some(names)
    }
}
