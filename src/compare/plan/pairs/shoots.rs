//! Compares changed Shoots.

use std::collections::BTreeMap;

use crate::analysis::forecast::Forecaster;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::compare::impact::{self, ObjectImpact, ProfileRevision, ShootRevision};

/// The profiles that the Shoots of one revision reference.
pub(crate) struct ReferencedProfiles<'m> {
    index: &'m ShootProfiles<'m>,
    revisions: BTreeMap<usize, ProfileRevision<'m>>,
}

impl<'m> ReferencedProfiles<'m> {
    pub(crate) fn new(
        referred: &'m ShootProfiles<'m>,
        matchers: &'m ProfileMatchers<'m, 'm>,
        now: Time,
    ) -> Self {
        let sides = matchers
            .iter()
            .map(|(index, (profile, matcher))| {
                (*index, ProfileRevision::new(profile, matcher, now))
            })
            .collect();
        Self { index: referred, revisions: sides }
    }
}

/// Compares the two revisions of changed Shoots, which share the forecasters of their profiles.
pub(crate) struct ShootComparer<'s, 'm> {
    sides: &'s Revisions<ReferencedProfiles<'m>>,
    forecasters: Revisions<BTreeMap<usize, Forecaster<'s, 'm>>>,
}

impl<'s, 'm> ShootComparer<'s, 'm> {
    pub(crate) fn new(sides: &'s Revisions<ReferencedProfiles<'m>>, now: Time) -> Self {
        let forecasters = sides.as_ref().map(|side| {
            side.revisions
                .iter()
                .map(|(index, profile)| (*index, profile.forecaster(now)))
                .collect()
        });
        Self { sides, forecasters }
    }

    pub(crate) fn compare(&self, items: Revisions<&'m DecodedObject<'m>>) -> ObjectImpact<'m> {
        let indexes = Revisions::from_fn(|side| Some(self.sides[side].index.of(items[side])?.0));
        let Revisions { old, new } = Revisions::from_fn(|side| ShootRevision {
            item: items[side],
            profile: indexes[side].and_then(|index| self.sides[side].revisions.get(&index)),
        });
        let forecasters = Revisions::from_fn(|side| self.forecasters[side].get(&indexes[side]?));
        let forecasters = forecasters.transpose();
        let profiles = Revisions::new(old.profile, new.profile).transpose();
        let (risks, updates) = match (profiles, forecasters) {
            (Some(profiles), Some(forecasters)) => {
                impact::forecast_edited_shoot(items, profiles, forecasters)
            }
            _ => Default::default(),
        };
        ObjectImpact {
            changes: impact::shoot_changes(old, new, forecasters),
            risks,
            updates,
            ..ObjectImpact::default()
        }
    }
}
