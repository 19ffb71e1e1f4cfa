//! Runs the forecast comparison for the Shoots that a change touches, and assigns each regression
//! to the profile or to the Shoot whose edit causes it.

use std::sync::Arc;

use super::causes::ProfileComparison;
use super::risk::{PoolRegression, merge_risks};
use super::risk_messages::describe_regression;
use super::{AffectedPool, ProfileRevision, ReferencingShoot, ShootRisk};
use crate::analysis::forecast::{
    ForecastSubject, Forecaster, Regression, UpdateChange, equivalence_key, find_regressions,
    find_update_changes, is_unaffected,
};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::first_unreadable_field;
use crate::base::config::Gates;
use crate::base::memo::Memo;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::gardener::maintenance::Cluster;
use crate::gardener::shoot::{ProfileAvailability, ShootRequest, admit_shoot, default_shoot};

impl<'a> ProfileRevision<'a> {
    /// Creates a forecaster for all windows from `now` on.
    pub(crate) fn forecaster(&self, now: Time) -> Forecaster<'_, 'a> {
        Forecaster::new(
            self.usable,
            &self.maintenance,
            &self.offer,
            (now, Time::MAX),
        )
    }
}

/// Finds what a profile change does to each of its Shoots.
pub(super) struct ProfileForecasts<'c, 'a> {
    comparison: ProfileComparison<'c, 'a>,
    forecasters: [Forecaster<'c, 'a>; 2],
    /// The results for unchanged Shoots, by their equivalence key.
    shared: Memo<Vec<u8>, (Vec<Regression<'a>>, Vec<UpdateChange<'a>>)>,
}

impl<'c, 'a> ProfileForecasts<'c, 'a> {
    pub(crate) fn new(comparison: ProfileComparison<'c, 'a>) -> Self {
        let ProfileComparison { old, new, now, .. } = comparison;
        Self {
            comparison,
            forecasters: [old.forecaster(now), new.forecaster(now)],
            shared: Memo::new(),
        }
    }

    /// `stored` is the old revision of `user` after defaulting. The different updates of a Shoot
    /// that changes too are reported with the Shoot.
    pub(crate) fn compare(
        &self,
        user: &ReferencingShoot<'a>,
        stored: &Shoot<'a>,
    ) -> (Vec<PoolRegression<'a>>, Vec<UpdateChange<'a>>) {
        let (forecasters, edits) = (self.forecasters.each_ref(), self.comparison.edits);
        if is_unaffected(forecasters, edits, stored) {
            return (Vec::new(), Vec::new());
        }
        let old = ForecastSubject {
            item: user.old,
            shoot: stored,
        };
        if !user.changed {
            let compare = || {
                (
                    find_regressions(forecasters, [old, old], Some(edits)),
                    find_update_changes(forecasters, old, edits),
                )
            };
            let key = equivalence_key(user.old);
            let (regressions, updates) = self.shared.get_or_compute(key, compare);
            return (
                locate_regressions(regressions, user.new, stored, false),
                updates,
            );
        }
        let profiles = [self.comparison.old, self.comparison.new];
        let [by_profile, _] =
            compare_changed_shoot([user.old, user.new], profiles, forecasters, true);
        (by_profile, Vec::new())
    }
}

/// Returns the risks that the edit of a Shoot causes, alone or together with an edit of its profile.
pub(crate) fn find_shoot_risks<'a>(
    items: [&'a DecodedObject<'a>; 2],
    [old, new]: [&ProfileRevision<'a>; 2],
    forecasters: [&Forecaster<'_, 'a>; 2],
) -> Vec<ShootRisk<'a>> {
    if items
        .iter()
        .any(|item| first_unreadable_field(item).is_some())
    {
        return Vec::new();
    }
    let keeps_profile =
        items[0].key() == items[1].key() && old.usable.identity() == new.usable.identity();
    let [_, by_shoot] = compare_changed_shoot(items, [old, new], forecasters, keeps_profile);
    let mut risks = collect_risks(&by_shoot, new);
    for risk in &mut risks {
        risk.place = None;
    }
    risks
}

/// Splits the regressions into those that the new profile also causes for the old Shoot, and the rest.
fn compare_changed_shoot<'a>(
    items: [&'a DecodedObject<'a>; 2],
    profiles: [&ProfileRevision<'a>; 2],
    forecasters: [&Forecaster<'_, 'a>; 2],
    keeps_profile: bool,
) -> [Vec<PoolRegression<'a>>; 2] {
    let [Some(previous), Some(written)] = items.map(DecodedObject::shoot) else {
        return [Vec::new(), Vec::new()];
    };
    let [old_profile, profile] =
        profiles.map(|revision| ProfileAvailability::Offer(&revision.offer));
    let request = ShootRequest {
        profile,
        old: Some((&previous, old_profile)),
        create: false,
        gates: Gates::default(),
    };
    let shoots = [
        default_shoot(&previous, old_profile).shoot,
        admit_shoot(&written, request).shoot,
    ];
    let [old, new] = [0, 1].map(|side| ForecastSubject {
        item: items[side],
        shoot: &shoots[side],
    });
    let compare = |subject: ForecastSubject<'_, 'a>| {
        let regressions = find_regressions(forecasters, [old, subject], None);
        locate_regressions(regressions, new.item, subject.shoot, true)
    };
    let all = compare(new);
    if all.is_empty() || !keeps_profile {
        return [Vec::new(), all];
    }
    let unchanged = compare(old);
    let key =
        |located: &PoolRegression<'a>| (located.regression.harm.kind(), located.affected.pool);
    let (by_profile, by_shoot) = (all.into_iter())
        .partition(|located| unchanged.iter().any(|known| key(known) == key(located)));
    [by_profile, by_shoot]
}

fn locate_regressions<'a>(
    regressions: Vec<Regression<'a>>,
    item: &'a DecodedObject<'a>,
    shoot: &Shoot<'a>,
    is_edited: bool,
) -> Vec<PoolRegression<'a>> {
    if regressions.is_empty() {
        return Vec::new();
    }
    let (whole, cluster) = (AffectedPool::whole(item), Arc::new(Cluster::new(shoot)));
    let locate = |regression: Regression<'a>| {
        let pool = regression.pool.and_then(|index| cluster.pools.get(index));
        PoolRegression {
            regression,
            affected: AffectedPool {
                pool: pool.map_or("", |pool| pool.name),
                ..whole
            },
            cluster: Arc::clone(&cluster),
            is_edited,
        }
    };
    regressions.into_iter().map(locate).collect()
}

/// Returns one risk for the pools whose regressions have the same description.
pub(super) fn collect_risks<'a>(
    regressions: &[PoolRegression<'a>],
    profile: &ProfileRevision<'a>,
) -> Vec<ShootRisk<'a>> {
    let describe = |located| describe_regression(located, profile);
    merge_risks(regressions.iter().map(describe))
}
