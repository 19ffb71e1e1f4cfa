//! Compares changed Shoots.

use std::collections::BTreeMap;

use crate::analysis::impact::{self, Change, ProfileRevision, ShootRevision};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::model::time::Time;

/// The profiles that the Shoots of one revision reference.
pub(super) struct OneSide<'m> {
    referred: &'m ShootProfiles<'m>,
    sides: BTreeMap<usize, ProfileRevision<'m>>,
}

impl<'m> OneSide<'m> {
    pub fn new(
        referred: &'m ShootProfiles<'m>,
        matchers: &'m ProfileMatchers<'m, 'm>,
        now: Time,
    ) -> Self {
        let sides = matchers
            .iter()
            .map(|(at, (usable, matcher))| (*at, ProfileRevision::new(usable, matcher, now)))
            .collect();
        Self { referred, sides }
    }

    fn of(&self, item: &'m DecodedObject<'m>) -> ShootRevision<'_, 'm> {
        ShootRevision {
            item,
            profile: self
                .referred
                .of(item)
                .and_then(|(at, _)| self.sides.get(&at)),
        }
    }
}

/// Computes the impacts of a changed Shoot.
pub(super) fn compare<'m>(
    old: &OneSide<'m>,
    new: &OneSide<'m>,
    items: (&'m DecodedObject<'m>, &'m DecodedObject<'m>),
    now: Time,
) -> Vec<Change<'m>> {
    impact::shoot_changes(old.of(items.0), new.of(items.1), now)
}
