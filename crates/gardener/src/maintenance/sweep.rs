//! Computes the outcomes of many expirations in one chronological sweep. Versions move between
//! sorted sets as their classification changes, so no query has to scan all versions.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Range;

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::normalised::NormalisedComparison;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;

use crate::maintenance::choose::CurrentVersion;
use crate::maintenance::timeline::{find_expiration, just_after};
use crate::maintenance::{
    DEFAULT_CRI, ForcedUpdateScope, MaintainedPool, Maintenance, Outcome, PoolImage, Strategy,
    UpdateFailure, UpdateScope,
};

/// An expiring version: its index, its expiration date (`None` if already expired) and the first
/// second at which it is expired.
#[derive(Clone, Copy, Debug)]
pub(super) struct ExpiringVersion {
    pub entry: usize,
    pub date: Option<Time>,
    pub at: Time,
}

/// The effect of a version's expiration on the Shoots that use it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExpirationOutcome {
    Stays,
    /// An automatic update to the version at this index.
    Moves(usize),
    /// A forced update is possible. The target is not computed for pools with in-place updates.
    Forced,
    Fails(UpdateFailure),
}

/// A version list and its classification changes over time.
pub(super) struct VersionTimeline<'t> {
    /// The entries sorted by version. Equal versions are in reverse list order.
    order: Vec<(Version<'t>, usize)>,
    /// Each entry's index in `order`, or `None` for an invalid version.
    places: Vec<Option<usize>>,
    start: Vec<CurrentClassification<'t>>,
    /// Classification changes as (time, entry, new classification).
    changes: Vec<(Time, usize, CurrentClassification<'t>)>,
    /// The expiring versions in chronological order.
    pub expiring: Vec<ExpiringVersion>,
}

impl<'t> VersionTimeline<'t> {
    pub(crate) fn new<'v>(
        versions: impl Iterator<Item = (&'v ExpirableVersion<'t>, Option<Version<'t>>)>,
        now: Time,
        until: Time,
    ) -> Self
    where
        't: 'v,
    {
        let mut timeline = Self {
            order: Vec::new(),
            places: Vec::new(),
            start: Vec::new(),
            changes: Vec::new(),
            expiring: Vec::new(),
        };
        for (entry, (version, number)) in versions.enumerate() {
            timeline.order.extend(number.map(|number| (number, entry)));
            timeline.places.push(None);
            timeline.start.push(version.classification_at(now));
            for at in version
                .transitions()
                .into_iter()
                .map(|(date, _)| just_after(date))
                .filter(|at| *at > now)
            {
                timeline.changes.push((at, entry, version.classification_at(at)));
            }
            if let Some((date, at)) = find_expiration(version, now, until) {
                timeline.expiring.push(ExpiringVersion { entry, date, at });
            }
        }
        timeline.order.stable_sort_by_key(|(number, entry)| (*number, Reverse(*entry)));
        for (place, (_, entry)) in timeline.order.iter().enumerate() {
            timeline.places[*entry] = Some(place);
        }
        timeline.changes.stable_sort_by_key(|(at, entry, _)| (*at, *entry));
        timeline.expiring.stable_sort_by_key(|expiring| expiring.at);
        timeline
    }

    /// Returns the range of `order` that starts at a lower bound and extends while the predicate is
    /// true.
    fn sorted_range(
        &self,
        below: impl Fn(&Version<'t>) -> bool,
        within: impl Fn(&Version<'t>) -> bool,
    ) -> Range<usize> {
        let start = self.order.partition_point(|(number, _)| below(number));
        let rest = &self.order[start..];
        start..start + rest.partition_point(|(number, _)| within(number))
    }
}

/// The eligible versions of a list, grouped by their classification at one point in time.
pub(super) struct CandidateIndex<'l, 't> {
    timeline: &'l VersionTimeline<'t>,
    fits: Vec<bool>,
    states: Vec<CurrentClassification<'t>>,
    /// The number of changes applied so far.
    changed: usize,
    fresh: BTreeSet<usize>,
    deprecated: BTreeSet<usize>,
    expired: BTreeSet<usize>,
    /// The lowest sorted index of an eligible version per minor. The next field is per major.
    lowest_of_minor: BTreeMap<u64, usize>,
    lowest_of_major: BTreeMap<u64, usize>,
}

impl<'l, 't> CandidateIndex<'l, 't> {
    /// `compatible` indicates for each entry whether it passes the filters.
    pub(crate) fn new(line: &'l VersionTimeline<'t>, compatible: Vec<bool>) -> Self {
        let mut candidates = Self {
            timeline: line,
            fits: compatible,
            states: line.start.clone(),
            changed: 0,
            fresh: BTreeSet::new(),
            deprecated: BTreeSet::new(),
            expired: BTreeSet::new(),
            lowest_of_minor: BTreeMap::new(),
            lowest_of_major: BTreeMap::new(),
        };
        for (place, (number, entry)) in line.order.iter().enumerate() {
            if candidates.fits[*entry] {
                candidates.lowest_of_minor.entry(number.minor).or_insert(place);
                candidates.lowest_of_major.entry(number.major).or_insert(place);
            }
        }
        for (entry, state) in line.start.iter().enumerate() {
            candidates.classify(entry, *state);
        }
        candidates
    }

    /// Applies the classification changes up to the given time.
    pub(crate) fn advance(&mut self, to: Time) {
        let line = self.timeline;
        while let Some((at, entry, state)) = line.changes.get(self.changed)
            && *at <= to
        {
            self.changed += 1;
            self.classify(*entry, *state);
        }
    }

    fn classify(&mut self, entry: usize, state: CurrentClassification<'t>) {
        self.states[entry] = state;
        let Some(place) = self.timeline.places[entry] else {
            return;
        };
        if !self.fits[entry] {
            return;
        }
        for set in [&mut self.fresh, &mut self.deprecated, &mut self.expired] {
            set.remove(&place);
        }
        match state {
            CurrentClassification::Known(Classification::Preview) => false,
            CurrentClassification::Known(Classification::Deprecated) => {
                self.deprecated.insert(place)
            }
            CurrentClassification::Known(Classification::Expired) => self.expired.insert(place),
            _ => self.fresh.insert(place),
        };
    }

    pub(crate) fn is_compatible(&self, entry: usize) -> bool {
        self.fits[entry]
    }

    pub(crate) fn is_classified(&self, entry: usize, classification: Classification) -> bool {
        self.states[entry] == classification
    }

    pub(crate) fn is_expired(&self, entry: usize) -> bool {
        self.is_classified(entry, Classification::Expired)
    }

    /// Equivalent to `choose::automatic_target`. `is_target` tests whether an entry is a valid
    /// target for the current version.
    pub(crate) fn automatic_target(
        &self,
        in_use: &CurrentVersion<'_>,
        scope: UpdateScope,
        is_target: impl Fn(usize) -> bool,
    ) -> Option<usize> {
        let places = self.timeline.sorted_range(
            |number| *number <= in_use.number,
            |number| match scope {
                UpdateScope::Minor => in_use.is_same_minor(number),
                UpdateScope::Major => number.major == in_use.number.major,
                UpdateScope::Everything => true,
            },
        );
        let entry = |place: &usize| self.timeline.order[*place].1;
        [&self.fresh, &self.deprecated].into_iter().find_map(|set| {
            let mut from_above = set.range(places.clone()).rev().map(entry);
            from_above.find(|entry| is_target(*entry))
        })
    }

    /// Whether `choose::forced_target` would find a target.
    pub(crate) fn can_force(
        &self,
        in_use: &CurrentVersion<'_>,
        next: ForcedUpdateScope,
        is_target: impl Fn(usize) -> bool,
    ) -> bool {
        let places = self.forced_range(in_use, next);
        [&self.fresh, &self.deprecated, &self.expired].into_iter().any(|set| {
            let mut entries = set.range(places.clone()).map(|place| self.timeline.order[*place].1);
            entries.any(&is_target)
        })
    }

    /// Returns the sorted index range of possible forced update targets.
    fn forced_range(&self, in_use: &CurrentVersion<'_>, next: ForcedUpdateScope) -> Range<usize> {
        let major = in_use.number.major;
        let minor = in_use.number.minor;
        match next {
            ForcedUpdateScope::Minor => self.timeline.sorted_range(
                |number| (number.major, number.minor) <= (major, minor),
                |number| number.major == major,
            ),
            ForcedUpdateScope::Major => {
                self.timeline.sorted_range(|number| number.major <= major, |_| true)
            }
        }
    }

    /// Equivalent to `choose::forced_target`.
    pub(crate) fn forced_target(
        &self,
        in_use: &CurrentVersion<'_>,
        next: ForcedUpdateScope,
    ) -> Option<usize> {
        let places = self.forced_range(in_use, next);
        let lowest = match next {
            ForcedUpdateScope::Minor => &self.lowest_of_minor,
            ForcedUpdateScope::Major => &self.lowest_of_major,
        };
        let group_at = |place: usize| next.component(&self.timeline.order[place].0);
        let select = |sets: &[&BTreeSet<usize>]| {
            let first = |set: &&BTreeSet<usize>| set.range(places.clone()).next().copied();
            let lowest_group = group_at(sets.iter().filter_map(first).min()?);
            let rest = &self.timeline.order[places.clone()];
            let end = places.start
                + rest.partition_point(|(number, _)| next.component(number) <= lowest_group);
            self.highest(sets, places.start..end)
        };
        let skips_a_group = |target: usize| {
            let target = group_at(target);
            let rest = &self.timeline.order[places.clone()];
            let above =
                places.start + rest.partition_point(|(number, _)| next.component(number) <= target);
            let stops = [&self.fresh, &self.deprecated].into_iter().filter_map(|set| {
                let mut from = set.range(above..places.end);
                from.next().copied()
            });
            let stop = stops.min().unwrap_or(self.timeline.order.len());
            let between = next.component(&in_use.number) + 1..target;
            // The check for skipped minors also considers versions of other majors.
            !between.is_empty() && lowest.range(between).any(|(_, place)| *place < stop)
        };
        let target =
            select(&[&self.fresh, &self.deprecated]).filter(|target| !skips_a_group(*target));
        let target = target.or_else(|| select(&[&self.fresh, &self.deprecated, &self.expired]));
        Some(self.timeline.order[target?].1)
    }

    /// Returns the sorted index of the highest version in `sets` within `range`. The last list
    /// entry wins a tie, and it sorts first.
    fn highest(&self, sets: &[&BTreeSet<usize>], range: Range<usize>) -> Option<usize> {
        let last = |set: &&BTreeSet<usize>| set.range(range.clone()).next_back().copied();
        let number = self.timeline.order[sets.iter().filter_map(last).max()?].0;
        let equal = self.timeline.sorted_range(|other| *other < number, |other| *other == number);
        let first = |set: &&BTreeSet<usize>| set.range(equal.clone()).next().copied();
        sets.iter().filter_map(first).min()
    }

    /// Equivalent to `choose::next_minor`.
    pub(crate) fn next_minor(&self, in_use: &CurrentVersion<'_>) -> Option<usize> {
        let next = (in_use.number.major, in_use.number.minor.checked_add(1)?);
        let minor_key = |number: &Version<'t>| (number.major, number.minor);
        let places = self
            .timeline
            .sorted_range(|number| minor_key(number) < next, |number| minor_key(number) == next);
        let place = self
            .highest(&[&self.fresh, &self.deprecated], places.clone())
            .or_else(|| self.highest(&[&self.expired], places));
        Some(self.timeline.order[place?].1)
    }
}

impl<'m, 'a, 't> Maintenance<'m, 'a, 't> {
    /// Builds the timeline of the profile's Kubernetes versions.
    pub(super) fn kubernetes_timeline(&self, now: Time, until: Time) -> VersionTimeline<'t> {
        let versions = self
            .matcher
            .profile()
            .kubernetes_versions
            .iter()
            .zip(self.kubernetes_numbers.iter().copied());
        VersionTimeline::new(versions, now, until)
    }

    /// Returns the outcome of each Kubernetes version's expiration in chronological order. Forced
    /// updates include their target.
    pub(super) fn kubernetes_outcomes(
        &self,
        timeline: &VersionTimeline<'t>,
    ) -> Vec<(ExpiringVersion, ExpirationOutcome)> {
        let mut candidates = self.kubernetes_candidate_index(timeline);
        let outcome = |expiring: &ExpiringVersion| {
            candidates.advance(expiring.at);
            (*expiring, self.kubernetes_outcome(&candidates, expiring.entry))
        };
        timeline.expiring.iter().map(outcome).collect()
    }

    pub(super) fn kubernetes_candidate_index<'l>(
        &self,
        line: &'l VersionTimeline<'t>,
    ) -> CandidateIndex<'l, 't> {
        CandidateIndex::new(line, vec![true; self.kubernetes_numbers.len()])
    }

    /// Returns the outcome for a control plane version at the sweep's current time, with automatic
    /// updates enabled.
    pub(super) fn kubernetes_outcome(
        &self,
        candidates: &CandidateIndex<'_, 't>,
        entry: usize,
    ) -> ExpirationOutcome {
        let listed = self.matcher.profile().kubernetes_versions.get(entry);
        let version = listed.map_or("", |listed| *listed.version);
        let Some(in_use) = CurrentVersion::parse(version) else {
            return ExpirationOutcome::Fails(UpdateFailure::NotAVersion);
        };
        let current = self.listed_kubernetes(version);
        if let Some(to) = candidates.automatic_target(&in_use, UpdateScope::Minor, |_| true) {
            ExpirationOutcome::Moves(to)
        } else if current.is_some_and(|current| !candidates.is_expired(current)) {
            ExpirationOutcome::Stays
        } else {
            candidates.next_minor(&in_use).map_or(
                ExpirationOutcome::Fails(UpdateFailure::NoNextMinor),
                ExpirationOutcome::Moves,
            )
        }
    }

    /// Builds the timeline of an image's versions. Indices are relative to its first version.
    pub(super) fn image_timeline(
        &self,
        image: usize,
        now: Time,
        until: Time,
    ) -> VersionTimeline<'t> {
        let versions = self.matcher.range_of(image).map(|index| {
            let listed = self.matcher.versions()[index].version;
            (&listed.expirable, self.numbers[index])
        });
        VersionTimeline::new(versions, now, until)
    }

    /// Returns the outcomes for pools of a machine type with automatic updates enabled, or `None`
    /// where such a pool cannot exist. `requested` lists the image versions and times in
    /// chronological order.
    pub(super) fn image_outcomes(
        &self,
        image: usize,
        (timeline, requested): (&VersionTimeline<'t>, &[ExpiringVersion]),
        machine: usize,
        kubelet: Option<&'t str>,
        in_place: bool,
    ) -> Vec<Option<ExpirationOutcome>> {
        let range = self.matcher.range_of(image);
        let images = &self.matcher.profile().machine_images;
        let name = *images[image].name;
        let one_by_one = |expiring: &ExpiringVersion| {
            let version = range.start + expiring.entry;
            let outcome = self.simulate_pool(version, machine, kubelet, in_place, expiring.at)?;
            Some(match outcome {
                Outcome::Stays(_) => ExpirationOutcome::Stays,
                Outcome::Moves(to) => {
                    to.index.map_or(ExpirationOutcome::Forced, ExpirationOutcome::Moves)
                }
                Outcome::Fails { fault: failure, .. } => ExpirationOutcome::Fails(failure),
            })
        };
        let machine_type = &self.matcher.machines()[machine];
        // If machine type or image names are duplicated, maintenance uses the first.
        let is_first = machine_type.nth == 1
            && images.iter().position(|other| super::image::is_same_name(*other.name, name))
                == Some(image);
        let pool = match MaintainedPool::for_machine_type(machine_type, DEFAULT_CRI, in_place) {
            Some(pool) if is_first => pool,
            _ => return requested.iter().map(one_by_one).collect(),
        };
        let number = Version::parse(kubelet.unwrap_or_default());
        let text = |entry: usize| self.version_text(range.start + entry);
        let mut first_entries: HashMap<&str, usize> = HashMap::new();
        for entry in 0..range.len() {
            first_entries.entry(text(entry)).or_insert(entry);
        }
        let supports = |entry: usize| {
            !in_place || self.matcher.versions()[range.start + entry].supports_in_place_updates()
        };
        let candidates = |cri: &'t str| {
            let pool = MaintainedPool {
                cri,
                // In-place eligibility depends on the current version, so it is checked separately.
                in_place: false,
                ..pool.clone()
            };
            let any = PoolImage { name, version: "" };
            let at_most = NormalisedComparison::new(Operator::LessEqual, "");
            let compatible = range.clone().map(|index| {
                let filter = self.find_excluding_filter(
                    index,
                    machine_type,
                    &pool,
                    (any, &at_most),
                    number.as_ref(),
                );
                filter.is_none()
            });
            CandidateIndex::new(timeline, compatible.collect())
        };
        let mut by_cri: HashMap<&str, CandidateIndex<'_, 't>> = HashMap::new();
        let strategy = Strategy::of(*images[image].update_strategy);
        let outcome = |expiring: &ExpiringVersion| {
            let entry = expiring.entry;
            let listed = self.matcher.versions()[range.start + entry].version;
            let cri = listed.cri.first().map_or(DEFAULT_CRI, |cri| *cri.name);
            let candidates = by_cri.entry(cri).or_insert_with(|| candidates(cri));
            candidates.advance(expiring.at);
            if !candidates.is_compatible(entry) || !supports(entry) {
                return None;
            }
            let Some(in_use) = CurrentVersion::parse(text(entry)) else {
                return Some(ExpirationOutcome::Fails(UpdateFailure::NotAVersion));
            };
            let at_most =
                in_place.then(|| NormalisedComparison::new(Operator::LessEqual, text(entry)));
            let is_target = |to: usize| {
                at_most.as_ref().is_none_or(|at_most| {
                    let minimum = self.minimums[range.start + to];
                    supports(to) && minimum.is_some_and(|minimum| at_most.admits(&minimum))
                })
            };
            let current = first_entries.get(text(entry)).copied().unwrap_or(entry);
            let forces = !candidates.is_compatible(current)
                || !supports(current)
                || candidates.is_expired(current);
            let target = strategy
                .automatic_scopes()
                .find_map(|scope| candidates.automatic_target(&in_use, scope, is_target));
            Some(match (target, strategy.forced_scope()) {
                (Some(to), _) => ExpirationOutcome::Moves(range.start + to),
                (None, _) if !forces => ExpirationOutcome::Stays,
                (None, Ok((next, _)))
                    if in_place && candidates.can_force(&in_use, next, is_target) =>
                {
                    ExpirationOutcome::Forced
                }
                (None, Ok((next, failure))) if !in_place => candidates
                    .forced_target(&in_use, next)
                    .map_or(ExpirationOutcome::Fails(failure), |to| {
                        ExpirationOutcome::Moves(range.start + to)
                    }),
                (None, Ok((_, failure)) | Err(failure)) => ExpirationOutcome::Fails(failure),
            })
        };
        requested.iter().map(outcome).collect()
    }
}
