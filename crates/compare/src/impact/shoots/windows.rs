//! Compares the next maintenance window of a changed Shoot.

use std::cell::OnceCell;

use cpcap_analysis::forecast::{Component, ForecastSubject, Forecaster, NextWindow};
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Place;

use super::ShootComparison;
use crate::impact::updates::describe_update;

/// The next window of each revision of a Shoot under each revision of its profile, computed on
/// first use.
pub(super) struct ShootWindows<'s, 'a> {
    forecasters: Revisions<&'s Forecaster<'s, 'a>>,
    subjects: Revisions<ForecastSubject<'s, 'a>>,
    /// By profile and Shoot.
    windows: Revisions<Revisions<OnceCell<Option<NextWindow<'s, 'a>>>>>,
}

impl<'s, 'a> ShootWindows<'s, 'a> {
    pub(super) fn new(
        forecasters: Revisions<&'s Forecaster<'s, 'a>>,
        subjects: Revisions<ForecastSubject<'s, 'a>>,
    ) -> Self {
        Self { forecasters, subjects, windows: Revisions::default() }
    }

    fn get(&self, profile: Side, shoot: Side) -> Option<&NextWindow<'s, 'a>> {
        let forecast = || self.forecasters[profile].forecast_next_window(self.subjects[shoot]);
        self.windows[profile][shoot].get_or_init(forecast).as_ref()
    }
}

impl<'a> ShootComparison<'_, 'a> {
    /// Reports a different result for a version, unless the new window leaves it alone.
    /// `components` identifies the version in both revisions.
    pub(super) fn compare_window(
        &mut self,
        components: Revisions<Component>,
        places: Revisions<Option<Place>>,
    ) {
        let Some(windows) = &self.windows else {
            return;
        };
        let compare = |profile, shoot: Side| {
            let old = windows.get(Side::Old, Side::Old)?;
            let new = windows.get(profile, shoot)?;
            new.compare(components[shoot], old, components.old)
        };
        let Some(update) = compare(Side::New, Side::New).filter(|update| update.new.is_some())
        else {
            return;
        };
        let mut change = describe_update(&update);
        change.causes = self.attribute(
            compare(Side::Old, Side::New).is_some(),
            compare(Side::New, Side::Old).is_some(),
        );
        change.old = places.old;
        change.new = places.new;
        change.pools.push(self.user);
        if change.missing().is_some() {
            change.regions.push(self.user.region);
        }
        self.changes.push(change);
    }
}
