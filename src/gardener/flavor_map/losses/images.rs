//! What an edit does to the versions of each image, whatever the machine type.

use super::LossScope;
use crate::base::grouping::group_by_key;
use crate::base::hardware_words::{
    BOOT_MODE, GENERATION, PROCESSOR, is_variant_suffix, split_words,
};
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::revisions::{Revisions, Side};
use crate::base::sort::StableSort as _;
use crate::gardener::flavor_map::FlavorMap;

/// The major, minor and patch number, which the variants of a release share.
pub(super) type ReleaseNumber = (u64, u64, u64);

pub(super) struct ImageHistory<'t> {
    pub name: &'t str,
    /// Newest first.
    pub versions: Vec<VersionHistory<'t>>,
    pub is_edited: bool,
    /// Earliest first.
    pub withdrawals: Vec<Withdrawal>,
    pub releases: Vec<NewRelease<'t>>,
}

#[derive(Clone, Copy)]
pub(super) struct VersionHistory<'t> {
    pub release: ReleaseNumber,
    pub suffix: &'t str,
    /// Indices into the lists of the two matchers.
    pub indices: Revisions<Option<usize>>,
    /// Whether it exists, and has not expired yet.
    pub is_current: Revisions<bool>,
    /// Whether an existing machine type may get another provider image.
    pub is_edited: bool,
}

/// A time at which the old revision offers versions that the new one does not.
pub(super) struct Withdrawal {
    /// `None` for now.
    pub date: Option<Time>,
    /// The first moment after the date.
    pub time: Time,
    /// Indices into the versions of the image.
    pub versions: Vec<usize>,
}

impl<'t> ImageHistory<'t> {
    pub(super) fn list(maps: Revisions<&FlavorMap<'_, 't>>, scope: LossScope<'_>) -> Vec<Self> {
        let entries = Side::BOTH.into_iter().flat_map(|side| {
            let versions = maps[side].matcher.versions().iter().enumerate();
            versions.map(move |(index, entry)| {
                ((*entry.image.name, *entry.version.version()), (side, index))
            })
        });
        let versions = group_by_key(entries).into_iter().map(|(name, entries)| {
            let indices =
                Revisions::from_fn(|side| Some(entries.iter().find(|own| own.0 == side)?.1));
            let number = Version::parse(name.1);
            let version = VersionHistory {
                release: number.map(|own| (own.major, own.minor, own.patch)).unwrap_or_default(),
                suffix: number.map_or("", |own| own.pre),
                indices,
                is_current: Revisions::from_fn(|side| {
                    indices[side].is_some_and(|index| {
                        maps[side].matcher.current(index, scope.now) != Classification::Expired
                    })
                }),
                is_edited: (scope.is_edited)(name),
            };
            (name.0, version)
        });
        let images = group_by_key(versions).into_iter().map(|(name, mut versions)| {
            versions.stable_sort_by(|a, b| b.release.cmp(&a.release).then(a.suffix.cmp(b.suffix)));
            let rescheduled = list_rescheduled(maps, &versions, scope);
            Self {
                name,
                is_edited: !rescheduled.is_empty() || versions.iter().any(|own| own.is_edited),
                withdrawals: list_withdrawals(maps, &versions, &rescheduled, scope.now),
                releases: list_new_releases(&versions),
                versions,
            }
        });
        images.collect()
    }
}

impl VersionHistory<'_> {
    /// Whether it is offered at `time`, and some Kubernetes version can use it.
    pub(super) fn is_active(
        &self,
        maps: Revisions<&FlavorMap<'_, '_>>,
        side: Side,
        time: Time,
    ) -> bool {
        self.indices[side].is_some_and(|index| maps[side].matcher.current(index, time).is_active())
            && self.has_kubelet(maps, side, time)
    }

    pub(super) fn has_kubelet(
        &self,
        maps: Revisions<&FlavorMap<'_, '_>>,
        side: Side,
        time: Time,
    ) -> bool {
        self.indices[side].is_some_and(|index| maps[side].has_kubelet(index, time))
    }

    /// Returns the constraint that keeps every pool from a version which the new revision offers at `time`.
    pub(super) fn find_unmet_constraint(
        &self,
        map: &FlavorMap<'_, '_>,
        time: Time,
    ) -> Option<String> {
        let index = self.indices.new?;
        if map.has_kubelet(index, time) || !map.matcher.current(index, time).is_active() {
            return None;
        }
        map.matcher.versions()[index].version.kubelet_version_constraint.map(str::to_owned)
    }

    /// Whether the Kubernetes versions that can use it, or their lifecycles, may differ.
    fn may_change_kubelets(
        &self,
        maps: Revisions<&FlavorMap<'_, '_>>,
        scope: LossScope<'_>,
    ) -> bool {
        let is_constrained = |side: Side| {
            self.indices[side].is_some_and(|index| maps[side].allowed_kubernetes(index).is_some())
        };
        (self.is_edited || scope.edits_kubernetes)
            && self.indices.old.is_some()
            && Side::BOTH.into_iter().any(is_constrained)
    }
}

/// Returns the positions of the versions that are removed, or that may be usable at other times.
fn list_rescheduled(
    maps: Revisions<&FlavorMap<'_, '_>>,
    versions: &[VersionHistory<'_>],
    scope: LossScope<'_>,
) -> Vec<usize> {
    let is_rescheduled = |version: &VersionHistory<'_>| {
        let entries = Revisions::from_fn(|side| {
            Some(&maps[side].matcher.versions()[version.indices[side]?].version.expirable)
        });
        version.may_change_kubelets(maps, scope)
            || entries.old.is_some_and(|old| {
                entries.new.is_none_or(|new| {
                    *old.classification != *new.classification
                        || old.expiration_date.time() != new.expiration_date.time()
                        || version.is_edited
                            && !(old.stages().is_empty() && new.stages().is_empty())
                })
            })
    };
    (0..versions.len()).filter(|position| is_rescheduled(&versions[*position])).collect()
}

fn list_withdrawals(
    maps: Revisions<&FlavorMap<'_, '_>>,
    versions: &[VersionHistory<'_>],
    rescheduled: &[usize],
    now: Time,
) -> Vec<Withdrawal> {
    if rescheduled.is_empty() {
        return Vec::new();
    }
    let mut dates = Vec::new();
    for side in Side::BOTH {
        for index in versions.iter().filter_map(|version| version.indices[side]) {
            let image = &maps[side].matcher.versions()[index].version.expirable;
            let kubernetes = maps[side].allowed_kubernetes(index).iter().flatten().copied();
            for version in kubernetes.chain([image]) {
                let transitions = version.transitions().into_iter();
                dates.extend(transitions.map(|(date, _)| date).filter(|date| *date >= now));
            }
        }
    }
    dates.sort_unstable();
    dates.dedup();
    let dates = [None].into_iter().chain(dates.into_iter().map(Some));
    let withdrawals = dates.map(|date| {
        let time = date.map_or(now, |date| Time::from_unix(date.unix().saturating_add(1)));
        let mut withdrawn = rescheduled.to_vec();
        withdrawn.retain(|own| {
            versions[*own].is_active(maps, Side::Old, time)
                && !versions[*own].is_active(maps, Side::New, time)
        });
        Withdrawal { date, time, versions: withdrawn }
    });
    withdrawals.filter(|withdrawal| !withdrawal.versions.is_empty()).collect()
}

pub(super) struct NewRelease<'t> {
    pub versions: Vec<VersionHistory<'t>>,
    /// The versions of the highest earlier release in the old revision.
    pub predecessors: Vec<VersionHistory<'t>>,
}

/// `versions` are those of one image, newest first.
fn list_new_releases<'t>(versions: &[VersionHistory<'t>]) -> Vec<NewRelease<'t>> {
    let select = |release: &[VersionHistory<'t>], side: Side| {
        let current: Vec<_> = release.iter().filter(|own| own.is_current[side]).copied().collect();
        current.iter().any(is_general).then_some(current)
    };
    let releases: Vec<_> = versions.chunk_by(|a, b| a.release == b.release).collect();
    let added = releases
        .iter()
        .enumerate()
        .filter(|(_, release)| release.iter().all(|own| own.indices.old.is_none()));
    let added = added.filter_map(|(position, release)| {
        Some(NewRelease {
            versions: select(release, Side::New)?,
            predecessors: releases[position..].iter().find_map(|own| select(own, Side::Old))?,
        })
    });
    added.collect()
}

/// A special build, such as `-fips` or `-metal`, may be released on its own schedule.
pub(super) fn is_general(version: &VersionHistory<'_>) -> bool {
    split_words(version.suffix).all(|word| {
        !is_variant_suffix(&word.to_ascii_lowercase())
            || [PROCESSOR, GENERATION, BOOT_MODE].iter().any(|own| own.read_suffix(word).is_some())
    })
}
