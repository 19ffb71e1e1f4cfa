//! Runs the forecast comparison for the Shoots that a change touches, and assigns each regression
//! to the profile or to the Shoot whose edit causes it.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::forecast::{
    ForecastDifference, ForecastSubject, Forecaster, Harm, ImageArchitecture, Regression,
    UpdateChange, compare_forecasts, equivalence_key, find_update_changes, is_unaffected,
};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::first_unreadable_field;
use cpcap_base::memo::Memo;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::shoot::{
    ImageVersion, ProfileAvailability, ShootRequest, admit_shoot, default_shoot,
};

use super::causes::ProfileComparison;
use super::risk::{PoolRegression, merge_risks};
use super::risk_messages::describe_regression;
use super::schedule::locate_updates;
use super::{AffectedPool, ProfileRevision, ReferencingShoot, ShootRisk, ShootUpdate};

/// With fewer Shoots, planning each pool on its own costs more than it saves.
const MIN_SHOOTS_TO_SHARE_POOLS: usize = 16;

impl<'a> ProfileRevision<'a> {
    /// Creates a forecaster for all windows from `now` on.
    pub(crate) fn forecaster(&self, now: Time) -> Forecaster<'_, 'a> {
        Forecaster::new(self.usable, &self.maintenance, &self.offer, (now, Time::MAX))
    }
}

/// Finds what a profile change does to each of its Shoots.
pub(super) struct ProfileForecasts<'f, 'c, 'a> {
    comparison: ProfileComparison<'c, 'a>,
    forecasters: Revisions<Forecaster<'f, 'a>>,
    shares_pools: bool,
    /// The results for unchanged Shoots, by their equivalence key.
    shared: Memo<Vec<u8>, (ForecastDifference<'a>, Vec<UpdateChange<'a>>)>,
}

/// What a profile change does to one Shoot.
#[derive(Default)]
pub(super) struct ShootOutcome<'a> {
    pub regressions: Vec<PoolRegression<'a>>,
    /// How the next window differs.
    pub next_window: Vec<UpdateChange<'a>>,
    pub updates: Vec<ShootUpdate<'a>>,
}

/// What the edit of a Shoot does to its forecast.
#[derive(Default)]
struct EditedShootOutcome<'a> {
    /// The regressions that the new profile also causes for the old Shoot.
    by_profile: Vec<PoolRegression<'a>>,
    by_shoot: Vec<PoolRegression<'a>>,
    updates: Vec<ShootUpdate<'a>>,
}

impl<'f, 'c: 'f, 'a> ProfileForecasts<'f, 'c, 'a> {
    pub(crate) fn new(comparison: ProfileComparison<'c, 'a>, shoots: usize) -> Self {
        let ProfileComparison { old, new, now, .. } = comparison;
        Self {
            comparison,
            forecasters: Revisions::new(old.forecaster(now), new.forecaster(now)),
            shared: Memo::default(),
            shares_pools: shoots >= MIN_SHOOTS_TO_SHARE_POOLS,
        }
    }

    /// `stored` is the old revision of `user` after defaulting. The different updates of a Shoot
    /// that changes too are reported with the Shoot.
    pub(crate) fn compare(
        &self,
        user: &ReferencingShoot<'a>,
        stored: &Shoot<'a>,
    ) -> ShootOutcome<'a> {
        let forecasters = self.forecasters.as_ref();
        let edits = self.comparison.edits;
        if is_unaffected(forecasters, edits, stored, self.shares_pools || user.changed) {
            return ShootOutcome::default();
        }
        let old = ForecastSubject { item: user.old, shoot: stored };
        if !user.changed {
            let compare = || {
                (
                    compare_forecasts(forecasters, Revisions::both(old), Some(edits)),
                    find_update_changes(forecasters, old, edits),
                )
            };
            let key = equivalence_key(user.old);
            let (difference, next_window) = self.shared.get_or_compute(key, compare);
            return ShootOutcome {
                regressions: locate_regressions(difference.regressions, user.new, stored, false),
                next_window,
                updates: locate_updates(difference.updates, user.new, stored),
            };
        }
        let profiles = Revisions::new(self.comparison.old, self.comparison.new);
        let outcome =
            compare_changed_shoot(Revisions::new(user.old, user.new), profiles, forecasters, true);
        ShootOutcome { regressions: outcome.by_profile, ..ShootOutcome::default() }
    }
}

/// Returns the risks that the edit of a Shoot causes, alone or together with an edit of its profile,
/// and all its new updates.
pub(crate) fn forecast_edited_shoot<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    profiles: Revisions<&ProfileRevision<'a>>,
    forecasters: Revisions<&Forecaster<'_, 'a>>,
) -> (Vec<ShootRisk<'a>>, Vec<ShootUpdate<'a>>) {
    let profile = profiles.new.usable;
    if items.iter().any(|item| first_unreadable_field(item).is_some())
        || profile.lacks_synchronized_entries()
    {
        return Default::default();
    }
    let keeps_profile = items.old.key() == items.new.key()
        && profiles.old.usable.identity() == profiles.new.usable.identity();
    let outcome = compare_changed_shoot(items, profiles, forecasters, keeps_profile);
    let mut risks = collect_risks(&outcome.by_shoot, profiles);
    for risk in &mut risks {
        risk.place = None;
    }
    (risks, outcome.updates)
}

fn compare_changed_shoot<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    profiles: Revisions<&ProfileRevision<'a>>,
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    keeps_profile: bool,
) -> EditedShootOutcome<'a> {
    let (Some(previous), Some(written)) = (items.old.shoot(), items.new.shoot()) else {
        return EditedShootOutcome::default();
    };
    let Revisions { old: old_profile, new: profile } =
        profiles.map(|revision| ProfileAvailability::Offer(&revision.offer));
    let request = ShootRequest { profile, old: Some((&previous, old_profile)), create: false };
    let shoots = Revisions::new(
        default_shoot(&previous, old_profile).shoot,
        admit_shoot(&written, request).shoot,
    );
    let Revisions { old, new } =
        Revisions::from_fn(|side| ForecastSubject { item: items[side], shoot: &shoots[side] });
    let difference = compare_forecasts(forecasters, Revisions::new(old, new), None);
    let all = locate_regressions(difference.regressions, new.item, new.shoot, true);
    let unchanged = if all.is_empty() || !keeps_profile {
        Vec::new()
    } else {
        let regressions = compare_forecasts(forecasters, Revisions::both(old), None).regressions;
        locate_regressions(regressions, new.item, old.shoot, true)
    };
    let key =
        |located: &PoolRegression<'a>| (located.regression.harm.kind(), located.affected.pool);
    let (by_profile, by_shoot) = all
        .into_iter()
        .partition(|located| unchanged.iter().any(|known| key(known) == key(located)));
    EditedShootOutcome {
        by_profile,
        by_shoot,
        updates: locate_updates(difference.updates, new.item, new.shoot),
    }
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
    let whole = AffectedPool::whole(item);
    let cluster = Arc::new(Cluster::new(shoot));
    let locate = |regression: Regression<'a>| {
        let pool = regression.pool.and_then(|index| cluster.pools.get(index));
        PoolRegression {
            regression,
            affected: AffectedPool { pool: pool.map_or("", |pool| pool.name), ..whole },
            cluster: Arc::clone(&cluster),
            is_edited,
        }
    };
    regressions.into_iter().map(locate).collect()
}

/// Returns one risk for the pools whose regressions have the same description.
pub(super) fn collect_risks<'a>(
    regressions: &[PoolRegression<'a>],
    profiles: Revisions<&ProfileRevision<'a>>,
) -> Vec<ShootRisk<'a>> {
    // A shared image is wrong for only one architecture. If pools of both get it, it is more likely
    // to be a copy of the default architecture's image.
    let copied: HashSet<_> = regressions
        .iter()
        .filter_map(find_shared_image)
        .filter(|(_, other)| *other == DEFAULT_ARCHITECTURE)
        .map(|(version, _)| version)
        .collect();
    let has_original = |located: &PoolRegression<'a>| {
        find_shared_image(located).is_some_and(|(version, other)| {
            other != DEFAULT_ARCHITECTURE && copied.contains(&version)
        })
    };
    merge_risks(
        regressions
            .iter()
            .filter(|located| !has_original(located))
            .map(|located| describe_regression(located, profiles)),
    )
}

/// Returns the version whose new provider image a pool shares, and the other architecture.
fn find_shared_image<'a>(located: &PoolRegression<'a>) -> Option<(ImageVersion<'a>, &'a str)> {
    let Harm::WrongArchitecture(update, _, ImageArchitecture::Shared(other)) =
        &located.regression.harm
    else {
        return None;
    };
    let (image, current) = update.from;
    Some(((image, update.to.unwrap_or(current)), other))
}
