//! Explains why a different version is selected. The versions involved are examined first, and the
//! other candidates only if those are unchanged.

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_base::model::cloudprofile::{ExpirableVersion, MachineImageVersion};
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::Strategy;

use crate::impact::maps::ComparedMaps;
use crate::impact::revision::{attribute_listing, list_architectures, machine_key, version_key};
use crate::impact::{ImpactCause, ProfileRevision};

/// The two revisions of a profile, and the reference time.
#[derive(Clone, Copy)]
pub(super) struct ProfileComparison<'c, 'a> {
    pub old: &'c ProfileRevision<'a>,
    pub new: &'c ProfileRevision<'a>,
    pub edits: &'c ProfileEdits<'a>,
    pub vocabulary: &'c [ImpactCause],
    pub maps: &'c ComparedMaps<'c, 'a>,
    pub now: Time,
}

impl ProfileComparison<'_, '_> {
    /// The causes of a different Kubernetes update. `affected` holds the current version and both
    /// targets.
    pub(crate) fn kubernetes_causes(self, affected: &[&str]) -> Vec<ImpactCause> {
        let find_cause = |name: &&str| self.kubernetes_version_cause(name);
        let mut causes: Vec<_> = affected.iter().filter_map(find_cause).collect();
        if causes.is_empty() {
            let mut names = self.old.kubernetes.keys().chain(self.new.kubernetes.keys());
            causes.extend(names.find_map(find_cause));
        }
        finish_causes(causes)
    }

    fn kubernetes_version_cause(self, name: &str) -> Option<ImpactCause> {
        match (self.old.kubernetes.get(name), self.new.kubernetes.get(name)) {
            (Some(before), Some(after)) => {
                (self.classify(before) != self.classify(after)).then_some(ImpactCause::ChangedDates)
            }
            (None, None) => None,
            (Some(version), None) | (None, Some(version)) => Some(attribute_listing(version)),
        }
    }

    /// The causes of a different image update for a worker pool with `machine_type`.
    pub(crate) fn maintenance_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        affected: &[(&str, &str)],
    ) -> Vec<ImpactCause> {
        let mut causes = self.strategy_causes(image);
        causes.extend(self.version_causes(affected.iter().copied(), machine_type, true));
        if causes.is_empty() {
            causes = self.image_causes(image, machine_type, true);
        }
        finish_causes(causes)
    }

    /// The causes of a different default image version.
    pub(crate) fn default_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        affected: &[(&str, &str)],
    ) -> Vec<ImpactCause> {
        let mut causes = self.version_causes(affected.iter().copied(), machine_type, false);
        if causes.is_empty() {
            causes = self.image_causes(image, machine_type, false);
        }
        finish_causes(causes)
    }

    /// The causes found in any version of an image.
    fn image_causes(
        self,
        image: &str,
        machine_type: Option<&str>,
        checks_requirements: bool,
    ) -> Vec<ImpactCause> {
        let added = self.new.versions.keys().filter(|key| !self.old.versions.contains_key(*key));
        let versions = self.old.versions.keys().chain(added);
        let image_versions = versions.filter(|(name, _)| name.eq_ignore_ascii_case(image)).copied();
        self.version_causes(image_versions, machine_type, checks_requirements)
    }

    fn version_causes<'v>(
        self,
        versions: impl Iterator<Item = (&'v str, &'v str)>,
        machine_type: Option<&str>,
        checks_requirements: bool,
    ) -> Vec<ImpactCause> {
        let mut causes = Vec::new();
        for key in versions {
            self.add_version_causes(key, machine_type, checks_requirements, &mut causes);
        }
        causes
    }

    fn strategy_causes(self, image: &str) -> Vec<ImpactCause> {
        let strategy_in = |revision: &ProfileRevision<'_>| {
            let entry = revision.spec().machine_images.iter().find(|entry| *entry.name == image);
            entry.map(|entry| Strategy::of(entry.update_strategy.value))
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
        checks_requirements: bool,
        causes: &mut Vec<ImpactCause>,
    ) {
        let index = |revision: &ProfileRevision<'_>| revision.versions.get(&key).copied();
        let (before, after) = match (index(self.old), index(self.new)) {
            (Some(before), Some(after)) => (before, after),
            (None, None) => return,
            (Some(index), None) => {
                return causes.push(attribute_listing(&self.old.image_version(index).expirable));
            }
            (None, Some(index)) => {
                return causes.push(attribute_listing(&self.new.image_version(index).expirable));
            }
        };
        let was = self.old.image_version(before);
        let is = self.new.image_version(after);
        if self.classify(&was.expirable) != self.classify(&is.expirable) {
            causes.push(ImpactCause::ChangedDates);
        }
        if checks_requirements && image_requirements(was) != image_requirements(is) {
            causes.push(ImpactCause::ChangedConditions);
        }
        let machine = |revision: &ProfileRevision<'_>| revision.matcher.find_machine(machine_type?);
        let (Some(a), Some(b)) = (machine(self.old), machine(self.new)) else {
            return;
        };
        if self.old.is_compatible(a, before) != self.new.is_compatible(b, after)
            || list_architectures(was) != list_architectures(is)
        {
            let machines =
                Revisions::new(self.old.machine_type(a), self.new.machine_type(b)).map(machine_key);
            let is_version_changed = version_key(was) != version_key(is);
            let selection =
                selection_causes(machines.is_changed(), is_version_changed, self.vocabulary);
            let attribute = |cause| self.new.attribute_flavor_change(is, cause);
            causes.extend(selection.into_iter().map(attribute));
        }
    }

    fn classify<'t>(self, version: &ExpirableVersion<'t>) -> CurrentClassification<'t> {
        version.classification_at(self.now)
    }
}

/// The requirements that an image version places on worker pools, other than capabilities.
#[derive(PartialEq)]
struct ImageRequirements<'a> {
    kubelet: &'a str,
    cri: Vec<(&'a str, Vec<&'a str>)>,
    /// Whether in-place updates are supported, and the minimum version to update from.
    in_place: Option<(Option<bool>, Option<&'a str>)>,
}

fn image_requirements<'a>(version: &MachineImageVersion<'a>) -> ImageRequirements<'a> {
    let cri = version.cri.iter().map(|cri| {
        (*cri.name, cri.container_runtimes.iter().map(|runtime| runtime.value).collect())
    });
    let in_place = version.in_place_updates.as_ref();
    ImageRequirements {
        kubelet: version.kubelet_version_constraint.unwrap_or_default(),
        cri: cri.collect(),
        in_place: in_place.map(|updates| (*updates.supported, *updates.min_version_for_update)),
    }
}

/// Removes duplicates, keeping the order. Falls back to a changed list if there is no cause.
fn finish_causes(mut causes: Vec<ImpactCause>) -> Vec<ImpactCause> {
    let mut seen = std::collections::BTreeSet::new();
    causes.retain(|cause| seen.insert(*cause));
    if causes.is_empty() {
        causes.push(ImpactCause::ChangedLists);
    }
    causes
}

/// The possible causes of a change in compatibility or flavor selection.
pub(super) fn selection_causes(
    machine: bool,
    version: bool,
    vocabulary: &[ImpactCause],
) -> Vec<ImpactCause> {
    let mut causes = vocabulary.to_vec();
    // In a format conversion, changed flavors and capabilities are effects rather than causes.
    if !matches!(vocabulary, [ImpactCause::FirstMigration | ImpactCause::BackToLegacy]) {
        if version {
            causes.insert(0, ImpactCause::ChangedFlavors);
        }
        if machine {
            causes.insert(0, ImpactCause::ChangedMachineType);
        }
    }
    causes
}
