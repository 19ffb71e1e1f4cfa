//! The released [`Impact`], and the functions that take or return it. Commands use [`Change`], from
//! which `compat` derives it.

use super::CompareOptions;
use crate::analysis::forecast::ProfileEditsCache;
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::base::source::Place;
use crate::compare::impact::merging::ChangeMerger;
use crate::compare::impact::{
    AffectedPool, Change, ImpactCause, ImpactDetail, ImpactEntry, ProfileRevision,
    ReferencingShoot, SharedResults, ShootRevision, profile_changes, shoot_changes,
};
use crate::gardener::flavor_map::comparison::EditTrust;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impact<'a> {
    pub what: ImpactDetail<'a>,
    /// The possible causes, most likely first.
    pub causes: Vec<ImpactCause>,
    /// The added, removed or modified entry.
    pub entry: Option<ImpactEntry<'a>>,
    pub machine_types: Vec<&'a str>,
    pub volume_types: Vec<&'a str>,
    /// The affected image versions, for all listed machine types. An empty version means the whole
    /// image.
    pub images: Vec<(&'a str, &'a str)>,
    /// The affected regions. Empty means all.
    pub regions: Vec<&'a str>,
    /// The old value, if any.
    pub before: Option<String>,
    /// The new value, if any.
    pub after: Option<String>,
    /// The location in the old revision.
    pub old: Option<Place>,
    /// The location in the new revision.
    pub new: Option<Place>,
    /// The affected worker pools of the Shoots in the input.
    pub pools: Vec<AffectedPool<'a>>,
}

/// Computes the impacts of a profile change applied at `now`. `users` are the Shoots that reference
/// the profile in both revisions.
#[must_use]
pub fn compare_profiles<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    users: &[ReferencingShoot<'a>],
    now: Time,
) -> Vec<Impact<'a>> {
    let edits = ProfileEditsCache::default().compare(old.usable, new.usable);
    let options = CompareOptions { now, trust: EditTrust::None };
    to_impacts(&profile_changes(old, new, &edits, users, SharedResults::default(), options).changes)
}

/// Compares two revisions of a Shoot after defaulting. Effects of a profile change on pools that
/// keep their machine type and image are reported with the profile instead.
#[must_use]
pub fn compare_shoots<'a>(
    old: ShootRevision<'_, 'a>,
    new: ShootRevision<'_, 'a>,
    now: Time,
) -> Vec<Impact<'a>> {
    let profiles = Revisions::new(old.profile, new.profile).transpose();
    let forecasters = profiles.map(|profiles| profiles.map(|profile| profile.forecaster(now)));
    let forecasters = forecasters.as_ref().map(Revisions::as_ref);
    to_impacts(&shoot_changes(old, new, forecasters))
}

/// Merges the impacts on unchanged NamespacedCloudProfiles into those of their parent.
#[derive(Default)]
pub struct ImpactMerger<'a>(ChangeMerger<'a>);

impl<'a> ImpactMerger<'a> {
    /// Starts with the impacts of a parent profile.
    #[must_use]
    pub fn from_parent(impacts: Vec<Impact<'a>>) -> Self {
        Self(ChangeMerger::from_parent(impacts.into_iter().map(Change::from).collect()))
    }

    /// Moves the impacts of an unchanged NamespacedCloudProfile to its parent. Those that concern
    /// its `own` entries remain in `child`.
    pub fn take(&mut self, child: &mut Vec<Impact<'a>>, own: impl Fn(&Impact<'a>) -> bool) {
        let mut changes = child.drain(..).map(Change::from).collect();
        self.0.take_inherited(&mut changes, |change| own(&change.to_impact()));
        *child = to_impacts(&changes);
    }

    /// Returns the merged impacts in report order.
    #[must_use]
    pub fn done(self) -> Vec<Impact<'a>> {
        to_impacts(&self.0.finish())
    }
}

fn to_impacts<'a>(changes: &[Change<'a>]) -> Vec<Impact<'a>> {
    changes.iter().map(Change::to_impact).collect()
}
