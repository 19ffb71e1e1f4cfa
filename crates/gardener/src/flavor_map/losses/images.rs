//! What an edit does to the versions of each image, whatever the machine type.

use cpcap_base::grouping::group_by_key;
use cpcap_base::hardware_words::{
    BOOT_MODE, GENERATION, PROCESSOR, is_variant_suffix, split_words,
};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::sort::StableSort as _;

use super::LossScope;
use crate::flavor_map::FlavorMap;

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
        let versions = group_by_key(entries).into_iter().map(|((image, version), entries)| {
            (image, VersionHistory::new(maps, (image, version), &entries, scope))
        });
        let images = group_by_key(versions).into_iter();
        images.map(|(name, versions)| Self::new(maps, name, versions, scope)).collect()
    }

    fn new(
        maps: Revisions<&FlavorMap<'_, 't>>,
        name: &'t str,
        mut versions: Vec<VersionHistory<'t>>,
        scope: LossScope<'_>,
    ) -> Self {
        versions.stable_sort_by(|a, b| b.release.cmp(&a.release).then(a.suffix.cmp(b.suffix)));
        let rescheduled: Vec<usize> = (0..versions.len())
            .filter(|position| versions[*position].is_rescheduled(maps, scope))
            .collect();
        Self {
            name,
            is_edited: !rescheduled.is_empty() || versions.iter().any(|version| version.is_edited),
            withdrawals: list_withdrawals(maps, &versions, &rescheduled, scope.now),
            releases: list_new_releases(&versions),
            versions,
        }
    }

    /// Returns the versions of the old revision that may get another provider image.
    pub(super) fn edited_versions(&self) -> impl Iterator<Item = &VersionHistory<'t>> {
        self.versions.iter().filter(|version| version.is_edited && version.indices.old.is_some())
    }
}

impl<'t> VersionHistory<'t> {
    /// `entries` has the index of each entry with this name. The first one of a revision counts.
    fn new(
        maps: Revisions<&FlavorMap<'_, 't>>,
        (image, version): (&str, &'t str),
        entries: &[(Side, usize)],
        scope: LossScope<'_>,
    ) -> Self {
        let indices = Revisions::from_fn(|side| {
            entries.iter().find(|(entry_side, _)| *entry_side == side).map(|(_, index)| *index)
        });
        let is_current = Revisions::from_fn(|side| {
            indices[side].is_some_and(|index| {
                maps[side].matcher.current(index, scope.now) != Classification::Expired
            })
        });
        let (release, suffix) = match Version::parse(version) {
            Some(number) => ((number.major, number.minor, number.patch), number.pre),
            None => ((0, 0, 0), ""),
        };
        Self {
            release,
            suffix,
            indices,
            is_current,
            is_edited: (scope.is_edited)((image, version)),
        }
    }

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

    /// Whether it is removed, or may be usable at other times.
    fn is_rescheduled(&self, maps: Revisions<&FlavorMap<'_, '_>>, scope: LossScope<'_>) -> bool {
        if self.may_change_kubelets(maps, scope) {
            return true;
        }
        let Some(old) = self.indices.old else {
            return false;
        };
        let Some(new) = self.indices.new else {
            return true;
        };
        let old = &maps.old.matcher.versions()[old].version.expirable;
        let new = &maps.new.matcher.versions()[new].version.expirable;
        *old.classification != *new.classification
            || old.expiration_date.time() != new.expiration_date.time()
            || self.is_edited && !(old.stages().is_empty() && new.stages().is_empty())
    }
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
    let dates = list_transition_dates(maps, versions, now);
    let mut withdrawals = Vec::new();
    for date in [None].into_iter().chain(dates.into_iter().map(Some)) {
        let time = date.map_or(now, |date| Time::from_unix(date.unix().saturating_add(1)));
        let mut withdrawn = rescheduled.to_vec();
        withdrawn.retain(|position| {
            let version = &versions[*position];
            version.is_active(maps, Side::Old, time) && !version.is_active(maps, Side::New, time)
        });
        if !withdrawn.is_empty() {
            withdrawals.push(Withdrawal { date, time, versions: withdrawn });
        }
    }
    withdrawals
}

/// Returns the dates from `now` on at which one of `versions`, or a Kubernetes version that can use it,
/// changes its classification in either revision.
fn list_transition_dates(
    maps: Revisions<&FlavorMap<'_, '_>>,
    versions: &[VersionHistory<'_>],
    now: Time,
) -> Vec<Time> {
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
    dates
}

pub(super) struct NewRelease<'t> {
    pub versions: Vec<VersionHistory<'t>>,
    /// The versions of the highest earlier release in the old revision.
    pub predecessors: Vec<VersionHistory<'t>>,
}

/// `versions` are those of one image, newest first.
fn list_new_releases<'t>(versions: &[VersionHistory<'t>]) -> Vec<NewRelease<'t>> {
    let releases: Vec<_> = versions.chunk_by(|a, b| a.release == b.release).collect();
    let mut added = Vec::new();
    for (position, release) in releases.iter().enumerate() {
        if release.iter().all(|version| version.indices.old.is_none())
            && let Some(current) = select_current(release, Side::New)
            && let Some(predecessors) =
                releases[position..].iter().find_map(|earlier| select_current(earlier, Side::Old))
        {
            added.push(NewRelease { versions: current, predecessors });
        }
    }
    added
}

/// Returns the current versions of a release, or `None` if there are only special builds among them.
fn select_current<'t>(
    release: &[VersionHistory<'t>],
    side: Side,
) -> Option<Vec<VersionHistory<'t>>> {
    let current: Vec<_> =
        release.iter().filter(|version| version.is_current[side]).copied().collect();
    current.iter().any(is_general).then_some(current)
}

/// A special build, such as `-fips` or `-metal`, may be released on its own schedule.
pub(super) fn is_general(version: &VersionHistory<'_>) -> bool {
    split_words(version.suffix).all(|word| {
        !is_variant_suffix(&word.to_ascii_lowercase())
            || [PROCESSOR, GENERATION, BOOT_MODE]
                .iter()
                .any(|feature| feature.read_suffix(word).is_some())
    })
}
