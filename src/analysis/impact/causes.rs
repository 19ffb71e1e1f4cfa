//! Explains why a different version is selected. The versions involved are examined first, and the
//! other candidates only if those are unchanged.

use crate::analysis::impact::revision::{listed_by, machine_key, select_flavor, version_key};
use crate::analysis::impact::{ImpactCause, ProfileRevision};
use crate::base::model::cloudprofile::{ExpirableVersion, MachineImageVersion};
use crate::base::model::lifecycle::CurrentClassification;
use crate::base::model::time::Time;
use crate::gardener::maintenance::Strategy;

/// The two revisions of a profile, and the reference time.
#[derive(Clone, Copy)]
pub(super) struct ProfileComparison<'c, 'a> {
    pub old: &'c ProfileRevision<'a>,
    pub new: &'c ProfileRevision<'a>,
    pub vocabulary: &'c [ImpactCause],
    pub now: Time,
}

impl ProfileComparison<'_, '_> {
    /// The causes of a different Kubernetes update. `affected` holds the current version and both
    /// targets.
    pub(crate) fn kubernetes_causes(self, affected: &[&str]) -> Vec<ImpactCause> {
        let mut found = Vec::new();
        for name in affected {
            found.extend(self.kubernetes_version_cause(name));
        }
        if found.is_empty() {
            found.extend(
                self.old
                    .kubernetes
                    .keys()
                    .chain(self.new.kubernetes.keys())
                    .find_map(|name| self.kubernetes_version_cause(name)),
            );
        }
        finish_causes(found)
    }

    fn kubernetes_version_cause(self, name: &str) -> Option<ImpactCause> {
        match (self.old.kubernetes.get(name), self.new.kubernetes.get(name)) {
            (Some(before), Some(after)) => {
                (self.state(before) != self.state(after)).then_some(ImpactCause::ChangedDates)
            }
            (None, None) => None,
            (Some(version), None) | (None, Some(version)) => Some(listed_by(version)),
        }
    }

    /// The causes of a different image update for a worker pool with `machine_type`.
    pub(crate) fn maintenance_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        affected: &[(&str, &str)],
    ) -> Vec<ImpactCause> {
        let mut found = self.strategy(image);
        found.extend(self.version_causes(affected.iter().copied(), machine_type, true));
        if found.is_empty() {
            found = self.image_causes(image, machine_type, true);
        }
        finish_causes(found)
    }

    /// The causes of a different default image version.
    pub(crate) fn default_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        affected: &[(&str, &str)],
    ) -> Vec<ImpactCause> {
        let mut found = self.version_causes(affected.iter().copied(), machine_type, false);
        if found.is_empty() {
            found = self.image_causes(image, machine_type, false);
        }
        finish_causes(found)
    }

    /// The causes found in any version of an image.
    fn image_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        conditions: bool,
    ) -> Vec<ImpactCause> {
        let all = self.old.versions.keys().chain(self.new.versions.keys());
        let image_versions = all
            .filter(|(name, _)| name.eq_ignore_ascii_case(image))
            .copied();
        self.version_causes(image_versions, machine_type, conditions)
    }

    fn version_causes<'v>(
        self,
        versions: impl Iterator<Item = (&'v str, &'v str)>,
        machine_type: Option<&str>,
        conditions: bool,
    ) -> Vec<ImpactCause> {
        let mut found = Vec::new();
        for key in versions {
            self.add_version_causes(key, machine_type, conditions, &mut found);
        }
        found
    }

    fn strategy(self, image: &str) -> Vec<ImpactCause> {
        let strategy_in = |side: &ProfileRevision<'_>| {
            let found = side
                .usable
                .profile
                .machine_images
                .iter()
                .find(|entry| *entry.name == image);
            found.map(|entry| Strategy::of(entry.update_strategy.value))
        };
        match (strategy_in(self.old), strategy_in(self.new)) {
            (Some(before), Some(after)) if before != after => vec![ImpactCause::ChangedStrategy],
            _ => Vec::new(),
        }
    }

    fn add_version_causes(
        self,
        key: (&str, &str),
        machine_type: Option<&str>,
        conditions: bool,
        found: &mut Vec<ImpactCause>,
    ) {
        let at = |side: &ProfileRevision<'_>| side.versions.get(&key).copied();
        let (before, after) = match (at(self.old), at(self.new)) {
            (Some(before), Some(after)) => (before, after),
            (None, None) => return,
            (Some(at), None) => return found.push(self.old.listed_by(at)),
            (None, Some(at)) => return found.push(self.new.listed_by(at)),
        };
        let [was, is] = [(self.old, before), (self.new, after)]
            .map(|(side, at)| side.matcher.versions()[at].version);
        if self.state(&was.expirable) != self.state(&is.expirable) {
            found.push(ImpactCause::ChangedDates);
        }
        if conditions && self::image_requirements(was) != self::image_requirements(is) {
            found.push(ImpactCause::ChangedConditions);
        }
        let machine = |side: &ProfileRevision<'_>| side.machines.get(machine_type?).copied();
        let (Some(a), Some(b)) = (machine(self.old), machine(self.new)) else {
            return;
        };
        if select_flavor(self.old, a, before).0 != select_flavor(self.new, b, after).0
            || version_key(was).0 != version_key(is).0
        {
            let [a, b] = [(self.old, a), (self.new, b)]
                .map(|(side, at)| machine_key(side.matcher.machines()[at].machine_type));
            let per_version =
                selection_causes(a != b, version_key(was) != version_key(is), self.vocabulary);
            found.extend(
                per_version
                    .into_iter()
                    .map(|cause| self.new.attribute_flavor_change(is, cause)),
            );
        }
    }

    fn state<'t>(self, version: &ExpirableVersion<'t>) -> CurrentClassification<'t> {
        version.classification_at(self.now)
    }
}

/// The requirements that an image version places on worker pools, other than capabilities.
#[derive(PartialEq)]
pub(super) struct ImageRequirements<'a> {
    kubelet: &'a str,
    cri: Vec<(&'a str, Vec<&'a str>)>,
    /// Whether in-place updates are supported, and the minimum version to update from.
    in_place: Option<(Option<bool>, Option<&'a str>)>,
}

pub(super) fn image_requirements<'a>(version: &MachineImageVersion<'a>) -> ImageRequirements<'a> {
    let cri = version.cri.iter().map(|cri| {
        let runtimes = cri.container_runtimes.iter();
        (*cri.name, runtimes.map(|runtime| runtime.value).collect())
    });
    let in_place = version.in_place_updates.as_ref();
    ImageRequirements {
        kubelet: version.kubelet_version_constraint.unwrap_or_default(),
        cri: cri.collect(),
        in_place: in_place.map(|updates| (*updates.supported, *updates.min_version_for_update)),
    }
}

/// Removes duplicates, keeping the order. Falls back to a changed list if there is no cause.
fn finish_causes(mut found: Vec<ImpactCause>) -> Vec<ImpactCause> {
    let mut seen = std::collections::BTreeSet::new();
    found.retain(|cause| seen.insert(*cause));
    if found.is_empty() {
        found.push(ImpactCause::ChangedLists);
    }
    found
}

/// The possible causes of a change in compatibility or flavor selection.
pub(super) fn selection_causes(
    machine: bool,
    version: bool,
    vocabulary: &[ImpactCause],
) -> Vec<ImpactCause> {
    let mut causes = vocabulary.to_vec();
    // In a format conversion, changed flavors and capabilities are effects rather than causes.
    if !matches!(
        vocabulary,
        [ImpactCause::FirstMigration | ImpactCause::BackToLegacy]
    ) {
        if version {
            causes.insert(0, ImpactCause::ChangedFlavors);
        }
        if machine {
            causes.insert(0, ImpactCause::ChangedMachineType);
        }
    }
    causes
}
