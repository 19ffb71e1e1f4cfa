//! Finds the flavors and regions of the copied version for which there is no image.

use std::collections::BTreeSet;

use cpcap_base::model::path::FieldPath;

use super::{
    ArtifactMatcher, ArtifactTarget, contains_ignoring_case, describe_target, find_regional_mapping,
};
use crate::add::flavor_keys::{FlavorKey, format_values};

impl<'a> ArtifactMatcher<'a> {
    /// Returns the mapping of a target if its region is not offered, so that it needs no row.
    fn find_unoffered_mapping(&self, target: &ArtifactTarget<'_>) -> Option<FieldPath> {
        let slot = &target.slots[0];
        let is_offered =
            self.offered.is_empty() || contains_ignoring_case(&self.offered, slot.region?);
        if is_offered { None } else { find_regional_mapping(slot) }
    }

    fn needs_row(&self, target: &ArtifactTarget<'_>) -> bool {
        self.find_unoffered_mapping(target).is_none()
            && target.slots.iter().any(|slot| !slot.value.is_empty())
    }

    /// Returns the copied flavors that the table leaves out as a whole. A row with an error may be
    /// meant for any of them.
    fn list_missing_flavors(&self) -> Vec<usize> {
        let has_rows = !self.matched.flavors.is_empty() || !self.matched.values.is_empty();
        let is_missing = |index: &usize| {
            self.successors[*index].is_empty()
                // The global image of a legacy version belongs to no architecture.
                && !self.resolver.copied[*index].key.is_empty()
                && self.targets.iter().any(|target| target.flavor == *index && self.needs_row(target))
        };
        let is_certain = has_rows && self.matched.errors.is_empty();
        (0..self.successors.len()).filter(|index| is_certain && is_missing(index)).collect()
    }

    /// Reports the targets that need a row and have none, and removes the flavors that are not
    /// continued as they are. Returns the regions that are left out because they are not offered.
    pub(super) fn check_missing_rows(&mut self) -> BTreeSet<&'a str> {
        let missing = self.list_missing_flavors();
        let noun = if self.matched.published.is_empty() { "row" } else { "image" };
        let mut errors = Vec::new();
        for (index, copied) in self.resolver.copied.iter().enumerate() {
            let successors = &self.successors[index];
            let is_missing = missing.contains(&index);
            if is_missing || !successors.is_empty() && !successors.contains(&copied.key) {
                self.matched.flavors.remove(&copied.key);
            }
            if is_missing && !self.request.allows_missing_flavors {
                errors.push(format!(
                    "missing {noun}s for the flavor with {}; add them, or use --allow-missing-flavors \
                     to release the version without it",
                    format_values(&copied.key)
                ));
            }
        }
        let mut regions = BTreeSet::new();
        let mut option_helps = false;
        for target in &self.targets {
            let slot = &target.slots[0];
            if missing.contains(&target.flavor) {
                self.matched.regions.omitted.extend(slot.path.parent());
                continue;
            }
            let copied = &self.resolver.copied[target.flavor].key;
            let flavors = match &self.successors[target.flavor][..] {
                [] => std::slice::from_ref(copied),
                successors => successors,
            };
            let lacks_row = |flavor: &&FlavorKey| target.rows.iter().all(|(key, _)| key != *flavor);
            for flavor in flavors.iter().filter(lacks_row) {
                if let Some(mapping) = self.find_unoffered_mapping(target) {
                    regions.extend(slot.region);
                    self.matched.regions.omitted.extend((flavor == copied).then_some(mapping));
                } else if self.needs_row(target) {
                    let region =
                        if self.successors[target.flavor].is_empty() { None } else { slot.region };
                    if let Some(region) = region
                        && self.request.allows_missing_regions
                    {
                        self.matched.regions.lost.insert(region.to_owned());
                        if flavor == copied {
                            self.matched.regions.omitted.extend(slot.path.parent());
                        }
                    } else {
                        option_helps |= region.is_some();
                        errors.push(format!(
                            "missing {noun} for {}",
                            describe_target(slot.region, flavor)
                        ));
                    }
                }
            }
        }
        if option_helps && self.matched.errors.is_empty() {
            errors.push(
                "use --allow-missing-regions to release the version without such a region"
                    .to_owned(),
            );
        }
        errors.into_iter().for_each(|message| self.report(message));
        regions
    }
}
