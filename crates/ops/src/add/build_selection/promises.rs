//! Compares the features that a new version promises with those of the builds.

use cpcap_gardener::hardware::Property;

use super::{Assignment, BuildSelector, Candidate};
use crate::add::build_facts::describes_secure_boot;
use crate::add::build_features::BuildFeatures;
use crate::add::copied_variant::CopiedVariant;
use crate::add::flavor_keys::format_values;

impl BuildSelector<'_> {
    /// Returns the features that the build of a copied flavor must have. A new flavor needs those that all share.
    pub(super) fn list_promises(&self, flavor: Option<usize>) -> BuildFeatures {
        let Some(index) = flavor else {
            let copied = (0..self.references.len()).map(|index| self.list_promises(Some(index)));
            let common = copied.reduce(BuildFeatures::intersect);
            let inherited = common.unwrap_or_default().without(self.list_stated_features());
            return self.variant.list_promises(&[]).with(inherited);
        };
        let stated = BuildFeatures::from_capabilities(&self.resolver.copied[index].key);
        self.variant.list_promises(&self.references[index]).with(stated)
    }

    /// Returns the features for which the profile has a capability, so that each build can be a flavor.
    fn list_stated_features(&self) -> BuildFeatures {
        let mut features = BuildFeatures::NONE;
        if self.has_capability(&Property::HostType) {
            features = features.with(BuildFeatures::BARE_METAL);
        }
        if self.resolver.defined.iter().any(|(name, values)| describes_secure_boot(name, values)) {
            features = features.with(BuildFeatures::SECURE_BOOT);
        }
        features
    }

    /// Describes the copied flavors that have no build, because those for their hardware lack a feature.
    pub(super) fn list_broken_promises(
        &self,
        candidates: &[Candidate],
        assignments: &[Assignment<'_>],
    ) -> Vec<String> {
        let mut problems = Vec::new();
        for index in (0..self.references.len()).filter(|index| !self.listed.contains(index)) {
            let promised = self.list_promises(Some(index));
            let nearest = candidates
                .iter()
                .filter(|candidate| self.fits(candidate, index))
                .map(|candidate| candidate.build.facts.list_lacking(promised))
                .min_by_key(|lacking| lacking.len());
            if nearest.is_some_and(|lacking| !lacking.is_empty())
                && assignments.iter().all(|assignment| assignment.flavor != Some(index))
            {
                let key = &self.resolver.copied[index].key;
                let flavor = if key.is_empty() || assignments.is_empty() {
                    String::new()
                } else {
                    format!(" for {}", format_values(key))
                };
                let CopiedVariant { image, like, version, .. } = self.variant;
                problems.push(format!(
                    "{image} {version}, as a copy of {like}, needs a build with {promised}, and \
                     there is none{flavor}"
                ));
            }
        }
        problems.dedup();
        problems
    }

    /// Describes where a selected build may differ from what the version promises.
    pub(super) fn describe_doubts(&self, assignment: &Assignment<'_>) -> Vec<String> {
        let build = &assignment.candidate.build;
        let promised = self.list_promises(assignment.flavor);
        let mut doubts = Vec::new();
        let unconfirmed = promised.intersect(build.facts.unknown_features);
        if !unconfirmed.is_empty() {
            doubts.push(format!("{} has no `modifiers`, so it may lack {unconfirmed}", build.file));
        }
        // A pool has to ask for in-place updates, and every build with secure boot has them.
        let further = build
            .facts
            .features
            .without(promised)
            .without(self.list_stated_features())
            .without(BuildFeatures::IN_PLACE_UPDATES);
        if !further.is_empty() {
            doubts.push(format!(
                "{} is built for {further}, and nothing shows that {} is too",
                build.file, self.variant.like
            ));
        }
        doubts
    }
}
