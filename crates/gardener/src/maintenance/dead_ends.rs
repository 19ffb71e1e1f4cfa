//! Finds classification changes and versions without an upgrade path, using only the profile.

use std::collections::BTreeMap;

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::normalised::NormalisedComparison;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use schemars::JsonSchema;
use serde::Serialize;

use crate::maintenance::sweep::{ExpirationOutcome, VersionTimeline};
use crate::maintenance::{
    AutoUpdate, Cluster, DEFAULT_CRI, MaintainedPool, Maintenance, Outcome, PoolImage,
    UpdateFailure,
};
use crate::matching::{IndexedImageVersion, MachineClassId};

/// A change in a version's classification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "JsonTransition")]
pub struct Transition<'t> {
    /// The change takes effect immediately after this time.
    #[schemars(with = "String")]
    pub date: Time,
    /// The image name, or `None` for Kubernetes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<&'t str>,
    /// The version.
    pub version: &'t str,
    /// The previous classification.
    #[schemars(with = "String")]
    pub from: CurrentClassification<'t>,
    /// The new classification.
    #[schemars(with = "String")]
    pub to: CurrentClassification<'t>,
}

/// An expiring version that leaves some Shoots without an upgrade path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEndVersion<'t> {
    pub on: StuckOn<'t>,
    /// The expiration date, or `None` if the version has already expired.
    pub date: Option<Time>,
    /// Why there is no upgrade path.
    pub fault: UpdateFailure,
}

/// Identifies the version that has no upgrade path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StuckOn<'t> {
    /// The index of a Kubernetes version.
    Kubernetes(usize),
    Image {
        /// The index in `Matcher::versions`.
        version: usize,
        /// The machine type indices of the affected pools.
        machines: Vec<usize>,
        /// The Kubernetes versions of the affected pools. Empty means any version.
        kubernetes: Vec<&'t str>,
        /// Whether only pools with in-place updates are affected.
        in_place: bool,
    },
}

/// A group of Kubernetes versions that satisfy the same kubelet constraints.
pub(super) struct KubeletGroup<'t> {
    /// A representative version, or `None` if the profile has no Kubernetes versions.
    pub representative: Option<&'t str>,
    pub versions: Vec<&'t str>,
}

impl<'t> Maintenance<'_, '_, 't> {
    /// Returns the classification changes in a time range, sorted by date. Within a date,
    /// Kubernetes comes first, followed by images in profile order.
    #[must_use]
    pub fn transitions(&self, from: Time, until: Time) -> Vec<Transition<'t>> {
        let profile = self.matcher.profile();
        let mut transitions = Vec::new();
        let mut add = |image: Option<&'t str>, version: &ExpirableVersion<'t>| {
            let mut before = version.classification_at(Time::MIN);
            for (date, to) in version.transitions() {
                if (from..until).contains(&date) {
                    transitions.push(Transition {
                        date,
                        image,
                        version: *version.version,
                        from: before,
                        to,
                    });
                }
                before = to;
            }
        };
        for version in profile.kubernetes_versions.iter() {
            add(None, version);
        }
        for image in profile.machine_images.iter() {
            for version in image.versions.iter() {
                add(Some(*image.name), &version.expirable);
            }
        }
        transitions.stable_sort_by_key(|transition| transition.date);
        transitions
    }

    /// Returns the expired or expiring versions that leave some pools without an upgrade path,
    /// sorted by date and then in profile order.
    #[must_use]
    pub fn dead_ends(&self, now: Time, until: Time) -> Vec<DeadEndVersion<'t>> {
        let mut dead_ends = self.kubernetes_dead_ends(now, until);
        dead_ends.extend(self.select_image_dead_ends(now, until, |_| true));
        dead_ends.stable_sort_by_key(|dead_end| dead_end.date);
        dead_ends
    }

    pub fn kubernetes_dead_ends(&self, now: Time, until: Time) -> Vec<DeadEndVersion<'t>> {
        let mut dead_ends = Vec::new();
        let timeline = self.kubernetes_timeline(now, until);
        for (expiring, outcome) in self.kubernetes_outcomes(&timeline) {
            if let ExpirationOutcome::Fails(failure) = outcome {
                dead_ends.push(DeadEndVersion {
                    on: StuckOn::Kubernetes(expiring.entry),
                    date: expiring.date,
                    fault: failure,
                });
            }
        }
        dead_ends
    }

    pub fn select_image_dead_ends(
        &self,
        now: Time,
        until: Time,
        is_selected: impl Fn(&str) -> bool,
    ) -> Vec<DeadEndVersion<'t>> {
        let mut dead_ends = Vec::new();
        for (index, image) in self.matcher.profile().machine_images.iter().enumerate() {
            if is_selected(*image.name) {
                self.image_dead_ends(index, now, until, &mut dead_ends);
            }
        }
        dead_ends
    }

    fn image_dead_ends(
        &self,
        image: usize,
        now: Time,
        until: Time,
        dead_ends: &mut Vec<DeadEndVersion<'t>>,
    ) {
        let timeline = self.image_timeline(image, now, until);
        if timeline.expiring.is_empty() {
            return;
        }
        let first = self.matcher.range_of(image).start;
        let versions = timeline.expiring.iter().map(|expiring| first + expiring.entry);
        let in_places = self.update_modes(&versions.collect::<Vec<_>>());
        let kubelets = self.group_kubelets(image);
        // The affected machine types and Kubernetes versions, per version and failure.
        let mut groups: Vec<MachineTypeGroups<'t>> = vec![BTreeMap::new(); timeline.expiring.len()];
        for machine_group in self.group_machine_types(image) {
            for in_place in in_places.iter().copied() {
                let outcomes = self.outcomes_by_kubelet(
                    image,
                    &timeline,
                    machine_group[0],
                    &kubelets,
                    in_place,
                );
                let failure = |outcome| match outcome {
                    ExpirationOutcome::Fails(failure) => Some(failure),
                    ExpirationOutcome::Stays
                    | ExpirationOutcome::Moves(_)
                    | ExpirationOutcome::Forced => None,
                };
                for (number, groups) in groups.iter_mut().enumerate() {
                    let problems = group_by_outcome(&kubelets, &outcomes, number, failure);
                    record_failures(groups, &machine_group, in_place, problems);
                }
            }
        }
        for (expiring, groups) in timeline.expiring.iter().zip(groups) {
            for ((in_place, failure, kubernetes), mut machines) in groups {
                // The list consists of a few sorted runs, which a stable sort merges quickly.
                machines.sort();
                dead_ends.push(DeadEndVersion {
                    on: StuckOn::Image {
                        version: first + expiring.entry,
                        machines,
                        kubernetes,
                        in_place,
                    },
                    date: expiring.date,
                    fault: failure,
                });
            }
        }
    }

    /// Computes the outcome of every expiration for a machine type, per Kubernetes version group.
    pub(super) fn outcomes_by_kubelet(
        &self,
        image: usize,
        timeline: &VersionTimeline<'t>,
        machine: usize,
        kubelets: &[KubeletGroup<'t>],
        in_place: bool,
    ) -> Vec<Vec<Option<ExpirationOutcome>>> {
        let requests = (timeline, timeline.expiring.as_slice());
        kubelets
            .iter()
            .map(|group| {
                self.image_outcomes(image, requests, machine, group.representative, in_place)
            })
            .collect()
    }

    /// Returns the update modes to simulate for the given versions (`true` means in place).
    pub(super) fn update_modes(&self, versions: &[usize]) -> &'static [bool] {
        let mut versions = versions.iter().map(|index| &self.matcher.versions()[*index]);
        let supports = versions.any(IndexedImageVersion::supports_in_place_updates);
        if supports { &[false, true] } else { &[false] }
    }

    /// Simulates a pool with the given machine type and version, with automatic updates enabled.
    /// Returns `None` if such a pool cannot exist.
    pub(super) fn simulate_pool(
        &self,
        version: usize,
        machine: usize,
        kubelet: Option<&'t str>,
        in_place: bool,
        time: Time,
    ) -> Option<Outcome<'t>> {
        let listed = &self.matcher.versions()[version];
        let machine = &self.matcher.machines()[machine];
        let cri = listed.version.cri.first().map_or(DEFAULT_CRI, |cri| *cri.name);
        let image = PoolImage { name: *listed.image.name, version: listed.version.version().value };
        let pool = MaintainedPool {
            image: Some(image),
            ..MaintainedPool::for_machine_type(machine, cri, in_place)?
        };
        let auto_update = AutoUpdate { kubernetes: true, images: true };
        let number = Version::parse(kubelet.unwrap_or_default());
        let at_most = NormalisedComparison::new(Operator::LessEqual, image.version);
        if self
            .find_excluding_filter(version, machine, &pool, (image, &at_most), number.as_ref())
            .is_some()
        {
            return None;
        }
        let cluster =
            Cluster { kubernetes: kubelet.unwrap_or_default(), auto_update, pools: Vec::new() };
        self.plan_image(0, &pool, &cluster, time).ok().map(|step| step.outcome)
    }

    /// Groups the usable machine types that are equivalent for every version of the image.
    pub(super) fn group_machine_types(&self, image: usize) -> Vec<Vec<usize>> {
        let versions = &self.matcher.versions()[self.matcher.range_of(image)];
        let mut kinds: BTreeMap<(Option<&str>, Vec<bool>), Vec<MachineClassId>> = BTreeMap::new();
        for class in self.matcher.list_usable_classes() {
            let machine = class.first;
            let compatible =
                versions.iter().map(|version| self.matcher.is_compatible(machine, version));
            kinds.entry((machine.architecture, compatible.collect())).or_default().push(class.id);
        }
        let mut positions = vec![0; self.matcher.machine_classes()];
        for (position, classes) in kinds.values().enumerate() {
            classes.iter().for_each(|class| positions[class.index()] = position);
        }
        let mut groups = vec![Vec::new(); kinds.len()];
        for (index, machine) in self.matcher.machines().iter().enumerate() {
            if machine.is_usable() {
                groups[positions[machine.class.index()]].push(index);
            }
        }
        groups
    }

    /// Groups the Kubernetes versions that are equivalent for every version of the image.
    pub(super) fn group_kubelets(&self, image: usize) -> Vec<KubeletGroup<'t>> {
        let mut groups: BTreeMap<Vec<bool>, KubeletGroup<'t>> = BTreeMap::new();
        for listed in self.matcher.profile().kubernetes_versions.iter() {
            let Some(number) = Version::parse(*listed.version) else {
                continue;
            };
            let admits = self
                .matcher
                .range_of(image)
                .map(|version| self.allows_kubelet(version, &number))
                .collect();
            let group = groups.entry(admits).or_insert_with(|| KubeletGroup {
                representative: Some(*listed.version),
                versions: Vec::new(),
            });
            group.versions.push(*listed.version);
        }
        if groups.is_empty() {
            vec![KubeletGroup { representative: None, versions: Vec::new() }]
        } else {
            groups.into_values().collect()
        }
    }
}

/// Affected machine types, keyed by (in-place only, failure, Kubernetes versions). An empty version
/// list means any version.
type MachineTypeGroups<'t> = BTreeMap<(bool, UpdateFailure, Vec<&'t str>), Vec<usize>>;

/// Records the failures of one machine type group, by Kubernetes version.
fn record_failures<'t>(
    groups: &mut MachineTypeGroups<'t>,
    machine_group: &[usize],
    in_place: bool,
    problems: BTreeMap<UpdateFailure, Vec<&'t str>>,
) {
    for (problem, kubernetes) in problems {
        let known = in_place
            && groups.iter().any(|((_, known, _), machines)| {
                *known == problem && machines.contains(&machine_group[0])
            });
        if !known {
            let machines = groups.entry((in_place, problem, kubernetes)).or_default();
            machines.extend(machine_group);
        }
    }
}

/// Groups Kubernetes versions by the outcome of one expiration. The version list is empty if the
/// outcome applies to every possible pool. `outcomes` has a list of outcomes per Kubernetes version
/// group, and `number` is the index of the expiring version in those lists.
pub(super) fn group_by_outcome<'t, K: Ord>(
    kubelets: &[KubeletGroup<'t>],
    outcomes: &[Vec<Option<ExpirationOutcome>>],
    number: usize,
    key: impl Fn(ExpirationOutcome) -> Option<K>,
) -> BTreeMap<K, Vec<&'t str>> {
    let mut groups: BTreeMap<K, Vec<&KubeletGroup<'t>>> = BTreeMap::new();
    let mut count = 0;
    for (kubelets, outcomes) in kubelets.iter().zip(outcomes) {
        let Some(outcome) = outcomes[number] else {
            continue;
        };
        count += 1;
        if let Some(key) = key(outcome) {
            groups.entry(key).or_default().push(kubelets);
        }
    }
    let versions = |groups: Vec<&KubeletGroup<'t>>| {
        let is_universal = groups.len() == count;
        if is_universal {
            return Vec::new();
        }
        groups.into_iter().flat_map(|kubelets| kubelets.versions.iter().copied()).collect()
    };
    groups.into_iter().map(|(key, groups)| (key, versions(groups))).collect()
}
