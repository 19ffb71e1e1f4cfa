//! Compares changed Shoots.

use std::collections::BTreeMap;

use crate::analysis::forecast::Forecaster;
use crate::analysis::impact::{self, ObjectImpact, ProfileRevision, ShootRevision};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::model::time::Time;

/// The profiles that the Shoots of one revision reference.
pub(super) struct ReferencedProfiles<'m> {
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
        Self {
            index: referred,
            revisions: sides,
        }
    }
}

/// Compares the two revisions of changed Shoots, which share the forecasters of their profiles.
pub(super) struct ShootComparer<'s, 'm> {
    sides: &'s [ReferencedProfiles<'m>; 2],
    forecasters: [BTreeMap<usize, Forecaster<'s, 'm>>; 2],
}

impl<'s, 'm> ShootComparer<'s, 'm> {
    pub(crate) fn new(sides: &'s [ReferencedProfiles<'m>; 2], now: Time) -> Self {
        let forecasters = sides.each_ref().map(|side| {
            let profiles = side.revisions.iter();
            profiles
                .map(|(index, profile)| (*index, profile.forecaster(now)))
                .collect()
        });
        Self { sides, forecasters }
    }

    pub(crate) fn compare(&self, items: [&'m DecodedObject<'m>; 2]) -> ObjectImpact<'m> {
        let indexes = [0, 1].map(|side| Some(self.sides[side].index.of(items[side])?.0));
        let [old, new] = [0, 1].map(|side| ShootRevision {
            item: items[side],
            profile: indexes[side].and_then(|index| self.sides[side].revisions.get(&index)),
        });
        let [before, after] = [0, 1].map(|side| self.forecasters[side].get(&indexes[side]?));
        let forecasters = before.zip(after).map(<[_; 2]>::from);
        let (risks, updates) = match (old.profile, new.profile, forecasters) {
            (Some(old), Some(new), Some(forecasters)) => {
                impact::forecast_edited_shoot(items, [old, new], forecasters)
            }
            _ => Default::default(),
        };
        ObjectImpact {
            changes: impact::shoot_changes(old, new, forecasters),
            risks,
            updates,
        }
    }
}
