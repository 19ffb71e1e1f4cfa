//! Compares the next maintenance window of a changed Shoot.

use std::cell::OnceCell;

use super::ShootComparison;
use crate::analysis::forecast::{Component, ForecastSubject, Forecaster, NextWindow};
use crate::analysis::impact::updates::describe_update;
use crate::base::source::Place;

/// The next window of each revision of a Shoot under each revision of its profile, computed on
/// first use. The arrays hold the old and the new revision.
pub(super) struct ShootWindows<'s, 'a> {
    forecasters: [&'s Forecaster<'s, 'a>; 2],
    subjects: [ForecastSubject<'s, 'a>; 2],
    /// By profile and Shoot.
    windows: [[OnceCell<Option<NextWindow<'s, 'a>>>; 2]; 2],
}

impl<'s, 'a> ShootWindows<'s, 'a> {
    pub(super) fn new(
        forecasters: [&'s Forecaster<'s, 'a>; 2],
        subjects: [ForecastSubject<'s, 'a>; 2],
    ) -> Self {
        Self {
            forecasters,
            subjects,
            windows: Default::default(),
        }
    }

    fn get(&self, profile: usize, shoot: usize) -> Option<&NextWindow<'s, 'a>> {
        let forecast = || self.forecasters[profile].forecast_next_window(self.subjects[shoot]);
        self.windows[profile][shoot].get_or_init(forecast).as_ref()
    }
}

impl<'a> ShootComparison<'_, 'a> {
    /// Reports a different result for a version, unless the new window leaves it alone.
    /// `components` identifies the version in both revisions.
    pub(super) fn compare_window(
        &mut self,
        components: [Component; 2],
        places: [Option<Place>; 2],
    ) {
        let Some(windows) = &self.windows else {
            return;
        };
        let compare = |profile, shoot: usize| {
            let (old, new) = (windows.get(0, 0)?, windows.get(profile, shoot)?);
            new.compare(components[shoot], old, components[0])
        };
        let Some(update) = compare(1, 1).filter(|update| update.new.is_some()) else {
            return;
        };
        let mut change = describe_update(&update);
        change.causes = self.attribute(compare(0, 1).is_some(), compare(1, 0).is_some());
        [change.old, change.new] = places;
        change.pools.push(self.user);
        if change.missing().is_some() {
            change.regions.push(self.user.region);
        }
        self.changes.push(change);
    }
}
