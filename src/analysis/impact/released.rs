//! The released functions that take or return [`Impact`]s. Commands use [`Change`] instead.

use super::merging::ChangeMerger;
use super::{
    Change, ChangeValue, Impact, ImpactEntryKind, ImpactKind, Lifecycle, ProfileRevision,
    ReferencingShoot, ShootRevision, profile_changes, shoot_changes,
};
use crate::base::model::time::Time;

/// Computes the impacts of a profile change applied at `now`. `users` are the Shoots that reference
/// the profile in both revisions.
#[must_use]
pub fn compare_profiles<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    users: &[ReferencingShoot<'a>],
    now: Time,
) -> Vec<Impact<'a>> {
    to_impacts(&profile_changes(old, new, users, now).0)
}

/// Compares two revisions of a Shoot after defaulting. Effects of a profile change on pools that
/// keep their machine type and image are reported with the profile instead.
#[must_use]
pub fn compare_shoots<'a>(
    old: ShootRevision<'_, 'a>,
    new: ShootRevision<'_, 'a>,
    now: Time,
) -> Vec<Impact<'a>> {
    to_impacts(&shoot_changes(old, new, now))
}

/// Merges the impacts on unchanged NamespacedCloudProfiles into those of their parent.
#[derive(Default)]
pub struct ImpactMerger<'a>(ChangeMerger<'a>);

impl<'a> ImpactMerger<'a> {
    /// Starts with the impacts of a parent profile.
    #[must_use]
    pub fn from_parent(impacts: Vec<Impact<'a>>) -> Self {
        Self(ChangeMerger::from_parent(
            impacts.into_iter().map(Change::from).collect(),
        ))
    }

    /// Moves the impacts of an unchanged NamespacedCloudProfile to its parent. Those that concern
    /// its `own` entries remain in `child`.
    pub fn take(&mut self, child: &mut Vec<Impact<'a>>, own: impl Fn(&Impact<'a>) -> bool) {
        let mut changes = child.drain(..).map(Change::from).collect();
        self.0
            .take_inherited(&mut changes, |change| own(&change.to_impact()));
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

/// Reads the documented notation of the values that a caller of the library passes in.
impl<'a> From<Impact<'a>> for Change<'a> {
    fn from(mut impact: Impact<'a>) -> Self {
        let [before, after] = [impact.before.take(), impact.after.take()].map(|text| {
            text.map(|text| read_value(&impact, &text).unwrap_or(ChangeValue::Text(text)))
        });
        Self {
            impact,
            before,
            after,
            risk: None,
            is_superseded: false,
        }
    }
}

fn read_value(impact: &Impact<'_>, text: &str) -> Option<ChangeValue> {
    Some(match (impact.kind(), text) {
        (ImpactKind::Maintenance, "fails") => ChangeValue::Fails,
        (ImpactKind::Maintenance, _) => ChangeValue::Target(text.to_owned()),
        (ImpactKind::Stuck, "now") => ChangeValue::Expiration(Time::MIN),
        (ImpactKind::Stuck, _) => ChangeValue::Expiration(Time::parse(text).ok()?),
        (ImpactKind::Classification, _) => {
            let mut stages = text.split("; ");
            let current = stages.next()?.to_owned();
            let later = stages.map(|stage| {
                let (stage, date) = stage.split_once(" after ")?;
                Some((Time::parse(date).ok()?, stage.to_owned()))
            });
            let later = later.collect::<Option<_>>()?;
            ChangeValue::Lifecycle(Lifecycle { current, later })
        }
        _ if impact.list() == Some(ImpactEntryKind::Setting) => {
            ChangeValue::Enabled(text.parse().ok()?)
        }
        _ => return None,
    })
}
