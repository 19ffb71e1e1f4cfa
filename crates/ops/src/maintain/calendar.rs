//! Builds and compares the version calendars of profiles.

use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::maintenance::{Maintenance, UpgradePath};
use cpcap_gardener::matching::{Matcher, count_occurrence};

use crate::maintain::ProfileForecast;
use crate::maintain::profile::{count_usable_machine_types, forecast_profile, list_machine_types};

/// The lifecycles of a profile's versions.
#[derive(Debug)]
pub struct VersionCalendar<'v> {
    /// The manifest.
    pub item: &'v DecodedObject<'v>,
    pub profile: ProfileForecast<'v>,
    /// Its versions: Kubernetes first, then image by image, in the order of the profile.
    pub timelines: Vec<VersionTimeline<'v>>,
}

/// The lifecycle of one version.
#[derive(Debug)]
pub struct VersionTimeline<'v> {
    /// The image; none for Kubernetes.
    pub image: Option<&'v str>,
    pub version: &'v str,
    /// Its initial classification.
    pub first: CurrentClassification<'v>,
    /// When it changes, and to what.
    pub changes: Vec<(Time, CurrentClassification<'v>)>,
    /// Its future expiration date, if that forces updates.
    pub expiration: Option<Time>,
    /// The targets of those forced updates.
    pub targets: Vec<ForcedUpdateTarget<'v>>,
    /// How it differs from the other revision, after [`compare_calendars`].
    pub difference: Option<TimelineChange>,
}

/// How a version differs between two revisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TimelineChange {
    /// Only the new revision lists it.
    Added,
    /// Only the old revision lists it.
    Removed,
    /// Its classifications or their dates differ.
    Changed,
}

impl TimelineChange {
    pub const ALL: [Self; 3] = [Self::Added, Self::Removed, Self::Changed];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Added => "added",
            Self::Removed => "removed",
            Self::Changed => "changed",
        }
    }
}

/// The target of a forced update.
#[derive(Debug)]
pub struct ForcedUpdateTarget<'v> {
    pub version: &'v str,
    /// The machine types that get this target. Empty if all do.
    pub machine_types: Vec<&'v str>,
    /// The Kubernetes versions that get this target. Empty if all do.
    pub kubernetes: Vec<&'v str>,
}

/// Builds a profile's calendar for the inclusive `range`.
pub fn build_calendar<'v>(
    effective: &EffectiveProfile<'v>,
    now: Time,
    range: (Time, Time),
    sources: &'v Sources,
) -> VersionCalendar<'v> {
    let matcher = Matcher::new(&effective.profile);
    let maintenance = Maintenance::new(&matcher);
    let timeline = |image: Option<&'v str>,
                    version: &ExpirableVersion<'v>,
                    paths: Vec<UpgradePath<'v>>| VersionTimeline {
        image,
        version: *version.version,
        first: version.classification_at(Time::MIN),
        changes: version.transitions(),
        expiration: paths.first().and_then(|path| path.date),
        targets: paths.into_iter().map(|path| convert_upgrade_path(&matcher, &path)).collect(),
        difference: None,
    };
    let mut timelines = Vec::new();
    let paths = maintenance.ways_of_kubernetes(now, range.1);
    for (version, path) in effective.profile.kubernetes_versions.iter().zip(paths) {
        timelines.push(timeline(None, version, path.into_iter().collect()));
    }
    for (index, image) in effective.profile.machine_images.iter().enumerate() {
        let paths = maintenance.ways_of_image(index, now, range.1);
        for (position, paths) in matcher.range_of(index).zip(paths) {
            let version = &matcher.versions()[position].version.expirable;
            timelines.push(timeline(Some(*image.name), version, paths));
        }
    }
    VersionCalendar {
        item: effective.item,
        profile: forecast_profile(effective, &maintenance, now, range, sources),
        timelines,
    }
}

/// Reduces two calendars to the version lists that differ. Returns `None` if they are equal.
pub fn compare_calendars<'v>(
    mut old: VersionCalendar<'v>,
    mut new: VersionCalendar<'v>,
) -> Option<[VersionCalendar<'v>; 2]> {
    old.mark_changes(&new, TimelineChange::Removed);
    new.mark_changes(&old, TimelineChange::Added);
    let differ = |timeline: &&VersionTimeline<'v>| timeline.difference.is_some();
    let timelines = old.timelines.iter().chain(&new.timelines);
    let lists: HashSet<Option<&str>> =
        timelines.filter(differ).map(|timeline| timeline.image).collect();
    old.retain_versions(|timeline| lists.contains(&timeline.image));
    new.retain_versions(|timeline| lists.contains(&timeline.image));
    (!lists.is_empty()).then_some([old, new])
}

/// Identifies a version by image, name and, for duplicates, occurrence.
pub(crate) type TimelineKey<'v> = (Option<&'v str>, &'v str, usize);

impl<'v> VersionCalendar<'v> {
    /// Returns the versions with their unique keys.
    pub fn keyed_timelines(&self) -> Vec<(TimelineKey<'v>, &VersionTimeline<'v>)> {
        let mut counts = BTreeMap::new();
        let timelines = self.timelines.iter().map(|timeline| {
            let image = timeline.image;
            let version = timeline.version;
            ((image, version, count_occurrence(&mut counts, (image, version))), timeline)
        });
        timelines.collect()
    }

    /// Marks the versions that differ from `other`. Those missing there are marked with `missing`.
    fn mark_changes(&mut self, other: &Self, missing: TimelineChange) {
        let others: HashMap<_, _> = other.keyed_timelines().into_iter().collect();
        let keys: Vec<_> = self.keyed_timelines().into_iter().map(|(key, _)| key).collect();
        for (timeline, key) in self.timelines.iter_mut().zip(keys) {
            timeline.difference = match others.get(&key) {
                None => Some(missing),
                Some(other)
                    if other.first == timeline.first && other.changes == timeline.changes =>
                {
                    None
                }
                Some(_) => Some(TimelineChange::Changed),
            };
        }
    }

    /// Keeps only the selected versions.
    pub fn retain_versions(&mut self, kept: impl Fn(&VersionTimeline<'v>) -> bool) {
        self.timelines.retain(kept);
        let known: HashSet<_> =
            self.timelines.iter().map(|timeline| (timeline.image, timeline.version)).collect();
        let transitions = &mut self.profile.transitions;
        let missing_paths = &mut self.profile.stuck;
        transitions.retain(|entry| known.contains(&(entry.image, entry.version)));
        missing_paths.retain(|entry| known.contains(&(entry.image, entry.version)));
    }
}

fn convert_upgrade_path<'v>(
    matcher: &Matcher<'_, 'v>,
    path: &UpgradePath<'v>,
) -> ForcedUpdateTarget<'v> {
    let is_for_all = path.machines.len() == count_usable_machine_types(matcher);
    ForcedUpdateTarget {
        version: path.to,
        machine_types: if is_for_all {
            Vec::new()
        } else {
            list_machine_types(matcher, &path.machines)
        },
        kubernetes: path.kubernetes.clone(),
    }
}
