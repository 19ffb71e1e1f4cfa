//! Finds automatic updates from a supported to a deprecated version, using only the profile.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;

use crate::maintenance::sweep::{ExpirationOutcome, ExpiringVersion};
use crate::maintenance::{Maintenance, Strategy, UpdateScope};

/// An automatic update from supported versions to a deprecated one, for one group of worker pools.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeprecatedTarget<'t> {
    /// The image index, or `None` for Kubernetes.
    pub image: Option<usize>,
    /// The index of the deprecated version in its list.
    pub to: usize,
    /// The indices of the supported versions in the same list.
    pub from: Vec<usize>,
    /// Restricts which worker pools are affected.
    pub only: AffectedPoolFilter<'t>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AffectedPoolFilter<'t> {
    /// The affected machine type indices. Empty means all.
    pub machines: Vec<usize>,
    /// The affected Kubernetes versions. Empty means all.
    pub kubernetes: Vec<&'t str>,
    /// Whether only pools with in-place updates are affected.
    pub in_place: bool,
}

/// Why maintenance selects a deprecated version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeprecatedTargetReason<'t> {
    /// Patch versions come first, and a later window updates to this supported version.
    PatchFirst(&'t str),
    /// No newer supported version is within this scope, which is `Everything` if there is none at all.
    NoSupported(UpdateScope),
    /// The pools cannot use the newer supported versions within the scope of the update strategy.
    Incompatible,
}

/// Tracks the possible worker pools of a version and which of them are updated.
#[derive(Default)]
struct PoolCount<'t> {
    machines: BTreeSet<usize>,
    kubernetes: BTreeSet<&'t str>,
    rolling: bool,
}

impl<'t> Maintenance<'_, '_, 't> {
    /// Returns the automatic updates from supported to deprecated versions, in profile order.
    #[must_use]
    pub fn withdrawn(&self, now: Time) -> Vec<DeprecatedTarget<'t>> {
        let mut targets = self.deprecated_kubernetes_targets(now);
        for image in 0..self.matcher.profile().machine_images.len() {
            self.add_deprecated_image_targets(image, now, &mut targets);
        }
        targets
    }

    pub fn explain_deprecated_target(
        &self,
        target: &DeprecatedTarget<'t>,
        now: Time,
    ) -> DeprecatedTargetReason<'t> {
        let profile = self.matcher.profile();
        let is_supported = |state| state == Classification::Supported;
        let (reach, versions): (_, Vec<_>) = match target.image {
            None => {
                let listed = profile.kubernetes_versions.iter().zip(&self.kubernetes_numbers);
                let versions = listed
                    .map(|(entry, number)| (*number, is_supported(entry.classification_at(now))));
                (UpdateScope::Minor, versions.collect())
            }
            Some(image) => {
                if let Some(next) = self.find_later_target(image, target, now) {
                    return DeprecatedTargetReason::PatchFirst(next);
                }
                let range = self.matcher.range_of(image);
                let versions = range.map(|index| {
                    (self.numbers[index], is_supported(self.matcher.current(index, now)))
                });
                let strategy = Strategy::of(*profile.machine_images[image].update_strategy);
                (strategy.reach(), versions.collect())
            }
        };
        let Some(&(Some(deprecated), _)) = versions.get(target.to) else {
            return DeprecatedTargetReason::NoSupported(reach);
        };
        let supported = versions
            .iter()
            .filter(|(_, is_supported)| *is_supported)
            .filter_map(|(number, _)| *number);
        let newer: Vec<Version<'_>> = supported.filter(|number| *number > deprecated).collect();
        let is_reached = |number: &Version<'_>| match reach {
            UpdateScope::Minor => {
                (number.major, number.minor) == (deprecated.major, deprecated.minor)
            }
            UpdateScope::Major => number.major == deprecated.major,
            UpdateScope::Everything => true,
        };
        if newer.iter().any(is_reached) || target.only != AffectedPoolFilter::default() {
            DeprecatedTargetReason::Incompatible
        } else if newer.is_empty() {
            DeprecatedTargetReason::NoSupported(UpdateScope::Everything)
        } else {
            DeprecatedTargetReason::NoSupported(reach)
        }
    }

    /// The supported version to which some affected pool moves on from the deprecated one.
    fn find_later_target(
        &self,
        image: usize,
        target: &DeprecatedTarget<'t>,
        now: Time,
    ) -> Option<&'t str> {
        let deprecated = self.matcher.range_of(image).start + target.to;
        let only = &target.only;
        let mut machines = self.group_machine_types(image);
        machines.retain(|group| only.machines.is_empty() || only.machines.contains(&group[0]));
        let mut kubelets = self.group_kubelets(image);
        kubelets.retain(|group| {
            only.kubernetes.is_empty()
                || group.versions.iter().any(|version| only.kubernetes.contains(version))
        });
        let mut pools = machines
            .iter()
            .flat_map(|group| kubelets.iter().map(|kubelet| (group[0], kubelet.representative)));
        pools.find_map(|(machine, kubelet)| {
            let outcome = self.simulate_pool(deprecated, machine, kubelet, only.in_place, now)?;
            let update = outcome.moves()?;
            (update.state? == Classification::Supported).then_some(update.to)
        })
    }

    fn deprecated_kubernetes_targets(&self, now: Time) -> Vec<DeprecatedTarget<'t>> {
        let mut moves: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        let timeline = self.kubernetes_timeline(now, now);
        let candidates = self.kubernetes_candidate_index(&timeline);
        let versions = &self.matcher.profile().kubernetes_versions;
        for (from, version) in versions.iter().enumerate() {
            if version.classification_at(now) != Classification::Supported {
                continue;
            }
            if let ExpirationOutcome::Moves(to) = self.kubernetes_outcome(&candidates, from)
                && candidates.is_classified(to, Classification::Deprecated)
            {
                moves.entry(to).or_default().push(from);
            }
        }
        moves
            .into_iter()
            .map(|(to, from)| DeprecatedTarget {
                image: None,
                to,
                from,
                only: AffectedPoolFilter::default(),
            })
            .collect()
    }

    fn add_deprecated_image_targets(
        &self,
        image: usize,
        now: Time,
        targets: &mut Vec<DeprecatedTarget<'t>>,
    ) {
        let range = self.matcher.range_of(image);
        let state = |index: usize| self.matcher.current(index, now);
        let highest = range
            .clone()
            .filter(|index| state(*index) == Classification::Deprecated)
            .filter_map(|index| self.numbers[index])
            .max();
        // Return early in the common case that no deprecated version is above a supported one.
        let Some(highest) = highest else { return };
        let is_below = |index: usize| self.numbers[index].is_some_and(|number| number < highest);
        let supported: Vec<usize> = range
            .clone()
            .filter(|index| state(*index) == Classification::Supported && is_below(*index))
            .collect();
        if supported.is_empty() {
            return;
        }
        let timeline = self.image_timeline(image, now, now);
        let requested: Vec<ExpiringVersion> = supported
            .iter()
            .map(|from| ExpiringVersion { entry: from - range.start, date: None, at: now })
            .collect();
        let mut counts: Vec<(PoolCount<'t>, BTreeMap<usize, PoolCount<'t>>)> = Vec::new();
        counts.resize_with(requested.len(), Default::default);
        let kubelets = self.group_kubelets(image);
        let in_places = self.update_modes(&supported);
        for machine_group in self.group_machine_types(image) {
            for (kubelet, in_place) in kubelets
                .iter()
                .flat_map(|group| in_places.iter().map(move |in_place| (group, *in_place)))
            {
                let requests = (&timeline, requested.as_slice());
                let outcomes = self.image_outcomes(
                    image,
                    requests,
                    machine_group[0],
                    kubelet.representative,
                    in_place,
                );
                for ((from, outcome), (possible, moving)) in
                    supported.iter().zip(outcomes).zip(&mut counts)
                {
                    let Some(outcome) = outcome else { continue };
                    let to = match outcome {
                        ExpirationOutcome::Moves(to) => Some(to),
                        ExpirationOutcome::Forced => self
                            .simulate_pool(
                                *from,
                                machine_group[0],
                                kubelet.representative,
                                in_place,
                                now,
                            )
                            .and_then(|outcome| outcome.moves()?.index),
                        ExpirationOutcome::Stays | ExpirationOutcome::Fails(_) => None,
                    };
                    // If an image name is duplicated, maintenance only updates within the entry
                    // that it finds.
                    let to = to.filter(|to| {
                        range.contains(to) && state(*to) == Classification::Deprecated
                    });
                    for count in [Some(possible), to.map(|to| moving.entry(to).or_default())]
                        .into_iter()
                        .flatten()
                    {
                        count.machines.extend(&machine_group);
                        count.kubernetes.extend(&kubelet.versions);
                        count.rolling |= !in_place;
                    }
                }
            }
        }
        // Group the source versions that affect the same worker pools.
        let mut moves: BTreeMap<usize, Vec<(AffectedPoolFilter<'t>, Vec<usize>)>> = BTreeMap::new();
        for (from, (possible, moving)) in supported.into_iter().zip(counts) {
            for (to, count) in moving {
                let only = count.into_filter(&possible);
                let groups = moves.entry(to).or_default();
                match groups.iter_mut().find(|(known, _)| *known == only) {
                    Some((_, sources)) => sources.push(from - range.start),
                    None => groups.push((only, vec![from - range.start])),
                }
            }
        }
        for (to, groups) in moves {
            let to = to - range.start;
            targets.extend(groups.into_iter().map(|(only, from)| DeprecatedTarget {
                image: Some(image),
                to,
                from,
                only,
            }));
        }
    }
}

impl<'t> PoolCount<'t> {
    fn into_filter(self, possible: &Self) -> AffectedPoolFilter<'t> {
        AffectedPoolFilter {
            machines: if self.machines == possible.machines {
                Vec::new()
            } else {
                self.machines.into_iter().collect()
            },
            kubernetes: if self.kubernetes == possible.kubernetes {
                Vec::new()
            } else {
                self.kubernetes.into_iter().collect()
            },
            in_place: possible.rolling && !self.rolling,
        }
    }
}
