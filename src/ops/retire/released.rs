//! The released results of a retirement, which only callers of the library read.

use std::collections::{BTreeSet, HashMap};

use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::config::Preview;
use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::compare::impact::{Change, Impact, ImpactKind};
use crate::ops::maintain::expirations::explain_expirations;
use crate::ops::retire::{
    AffectedShoots, Retirement, RetirementDetails, RetirementShoot, UserForecast,
};

impl<'a> Retirement<'a> {
    /// The maintenance failures that the next edit causes for other versions.
    pub fn fails(&self) -> impl Iterator<Item = &'a Impact<'a>> {
        let objects = self.diff.into_iter().flat_map(|diff| &diff.objects);
        objects.flat_map(|object| &object.impacts).filter(|impact| self.is_new_failure(impact))
    }

    /// Whether an impact is about the retired entry.
    fn is_own_impact(&self, impact: &Impact<'_>) -> bool {
        let entry = impact.entry.as_ref();
        entry.is_some_and(|entry| (entry.of, &*entry.name) == (self.entry.image, self.entry.name))
    }

    fn is_new_failure(&self, impact: &Impact<'_>) -> bool {
        let change = Change::from(impact.clone());
        let fails = match change.kind() {
            ImpactKind::Stuck => change.before.is_none() && change.after.is_some(),
            ImpactKind::Maintenance => change.fails(),
            _ => false,
        };
        fails && !self.is_own_impact(impact) && (!change.pools.is_empty() || !self.knows_shoots)
    }
}

impl<'a> Retirement<'a> {
    /// Forecasts [`Self::shoots`].
    pub(crate) fn forecast_shoots(&'a self, now: Time) -> Vec<UserForecast<'a>> {
        let mut simulator = self.simulator(now);
        let forecast = |shoot: &'a RetirementShoot<'a>| {
            let mut maintenance = simulator.forecast(shoot.item, &shoot.stored, shoot.profile);
            if self.until.is_none() {
                explain_expirations(&mut maintenance, &shoot.profile.offer);
            }
            UserForecast {
                unbootable: Vec::new(),
                item: shoot.item,
                control_plane: shoot.whole,
                pools: &shoot.pools,
                maintenance,
            }
        };
        self.shoots.iter().map(forecast).collect()
    }
}

impl AffectedShoots<'_, '_> {
    /// Passes `plan` to `report` with its [`Retirement::shoots`].
    pub(super) fn add_to<T>(
        &self,
        plan: Retirement<'_>,
        now: Time,
        report: impl FnOnce(&Retirement<'_>) -> T,
    ) -> T {
        let referred = self.snapshots.map(|side| side.referred_including(side.input.other_forms()));
        let matchers = referred.as_ref().map(|side| side.matchers(Preview::default()));
        let prepared = matchers.as_ref().map(|side| PreparedProfile::all(side, now));
        let prepared = prepared.as_ref().map(|side| {
            side.values()
                .map(|profile| (profile.usable.item.object_id(), profile))
                .collect::<HashMap<_, _>>()
        });
        let shoots = self.shoots.iter().filter_map(|shoot| {
            let find = |side| prepared[side].get(&shoot.profiles[side].object_id()).copied();
            let Revisions { old, new } = Revisions::from_fn(find).transpose()?;
            Some(RetirementShoot {
                item: shoot.item,
                stored: old.stored(&shoot.item.shoot()?).shoot,
                profile: new,
                whole: shoot.control_plane,
                pools: shoot.pools.clone(),
            })
        });
        report(&Retirement { shoots: shoots.collect(), ..plan })
    }
}

impl RetirementDetails {
    /// Rebuilds the details from the plan that a caller of the library passes in.
    pub(crate) fn from_released(plan: &Retirement<'_>) -> Self {
        let pools = plan.fails().flat_map(|failure| &failure.pools);
        let shoots: BTreeSet<String> =
            pools.map(|pool| qualified_name(pool.namespace, pool.shoot)).collect();
        Self {
            breaks_maintenance: plan.fails().next().is_some(),
            needs_force: !shoots.is_empty(),
            failing_shoots: shoots.into_iter().collect(),
            ..Self::default()
        }
    }
}
