//! Relates the changes of a comparison to its risks, so that a report says everything once.

use std::collections::HashMap;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::source::Place;

use crate::impact::{AffectedPool, ChangeValue, Impact, ImpactKind, ShootRisk};
use crate::plan::ChangedObject;

/// A Shoot's risks are reported either with the Shoot or with its profile.
#[derive(PartialEq, Eq, Hash)]
struct ShootKey {
    shoot: Place,
    is_own: bool,
}

impl ShootKey {
    fn new(object: &ChangedObject<'_>, pool: &AffectedPool<'_>) -> Self {
        Self { shoot: pool.at, is_own: object.is_shoot() }
    }
}

/// The reported risks, by Shoot.
#[derive(Default)]
pub struct RiskIndex<'a> {
    /// Each risk, with the position of the object that it is reported for.
    risks: Vec<(usize, &'a ShootRisk<'a>)>,
    /// Positions in `risks`, each with a pool name that is empty for the whole Shoot.
    by_shoot: HashMap<ShootKey, Vec<(usize, &'a str)>>,
    /// The positions of the risks whose Shoots are not in the input, by object.
    without_shoots: HashMap<usize, Vec<usize>>,
}

impl<'a> RiskIndex<'a> {
    /// `owner` is the position of `object` in the comparison.
    pub(super) fn add(
        &mut self,
        owner: usize,
        object: &ChangedObject<'_>,
        risk: &'a ShootRisk<'a>,
    ) {
        let position = self.risks.len();
        self.risks.push((owner, risk));
        for pool in &risk.pools {
            let risks = self.by_shoot.entry(ShootKey::new(object, pool));
            risks.or_default().push((position, pool.pool));
        }
        if risk.pools.is_empty() {
            self.without_shoots.entry(owner).or_default().push(position);
        }
    }

    /// Each risk with the position of its object.
    pub(super) fn list(&self) -> &[(usize, &'a ShootRisk<'a>)] {
        &self.risks
    }

    /// The risks that `object`, or another profile, causes for the Shoot of a pool.
    pub(crate) fn of_shoot(
        &self,
        object: &ChangedObject<'_>,
        pool: &AffectedPool<'_>,
    ) -> impl Iterator<Item = &'a ShootRisk<'a>> {
        self.entries(object, pool).iter().map(|(position, _)| self.risks[*position].1)
    }

    /// Whether a change does something to a pool that no risk states.
    pub fn is_routine(
        &self,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
        pool: &AffectedPool<'_>,
    ) -> bool {
        let is_prevented = |risk: &ShootRisk<'_>| match risk.kind {
            RiskKind::UpdatesBlocked => true,
            RiskKind::MaintenanceFails | RiskKind::NoArtifact => {
                risk.date.is_none() && impact.fails()
            }
            _ => false,
        };
        let is_update = impact.kind() == ImpactKind::Maintenance;
        !(is_update && self.of_shoot(object, pool).any(is_prevented))
            && self.find_for_pool(object, impact, pool).next().is_none()
    }

    /// The most severe risk that an impact has for one of its pools, preferably on its own date.
    pub fn find_harm(
        &self,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
    ) -> Option<&'a ShootRisk<'a>> {
        let stated = impact.pools.iter().flat_map(|pool| self.find_for_pool(object, impact, pool));
        let all = impact.pools.iter().flat_map(|pool| self.of_shoot(object, pool));
        let forced = all.filter(|risk| schedules(impact, risk));
        let risks = stated.map(|position| self.risks[position].1).chain(forced);
        let date = impact.after.as_ref().and_then(ChangeValue::expiration);
        risks.min_by_key(|risk| (risk.kind, risk.date != date, risk.date))
    }

    /// The positions of the risks that a change of an object leads to, in order.
    pub(super) fn find_for_change(
        &self,
        owner: usize,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
    ) -> Vec<usize> {
        let potential = self.without_shoots.get(&owner).into_iter().flatten();
        let potential = potential.filter(|position| leads_to(impact, self.risks[**position].1));
        let known = impact.pools.iter().flat_map(|pool| self.find_for_pool(object, impact, pool));
        let mut positions: Vec<usize> = potential.copied().chain(known).collect();
        positions.sort_unstable();
        positions.dedup();
        positions
    }

    fn find_for_pool(
        &self,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
        pool: &AffectedPool<'_>,
    ) -> impl Iterator<Item = usize> {
        self.entries(object, pool).iter().filter_map(move |&(position, name)| {
            let is_same_pool = name == pool.pool || name.is_empty() || pool.pool.is_empty();
            (is_same_pool && leads_to(impact, self.risks[position].1)).then_some(position)
        })
    }

    fn entries(&self, object: &ChangedObject<'_>, pool: &AffectedPool<'_>) -> &[(usize, &'a str)] {
        let entries = self.by_shoot.get(&ShootKey::new(object, pool));
        entries.map_or(&[], Vec::as_slice)
    }
}

/// Whether a risk is what a change means for a pool that has both.
fn leads_to(impact: &Impact<'_>, risk: &ShootRisk<'_>) -> bool {
    let is_like = match impact.kind() {
        _ if impact.missing().is_some() => {
            matches!(
                risk.kind,
                RiskKind::UpdatesBlocked | RiskKind::NoArtifact | RiskKind::ArtifactChanged
            )
        }
        ImpactKind::Impossible
        | ImpactKind::Incompatible
        | ImpactKind::Removed
        | ImpactKind::Changed => {
            matches!(risk.kind, RiskKind::UpdatesBlocked | RiskKind::Unavailable)
        }
        ImpactKind::Flavor => risk.kind == RiskKind::FlavorChanged,
        ImpactKind::Artifact => {
            matches!(risk.kind, RiskKind::ArtifactChanged | RiskKind::WrongArchitecture)
        }
        ImpactKind::Maintenance => {
            let is_about_present = matches!(
                risk.kind,
                RiskKind::Unavailable | RiskKind::FlavorChanged | RiskKind::ArtifactChanged
            );
            impact.after.is_some() && risk.date.is_none() && !is_about_present
        }
        ImpactKind::Stuck => impact.after.is_some() && risk.kind == RiskKind::NoUpgradePath,
        _ => false,
    };
    is_like && impact.involves(&risk.entries)
}

/// Whether a risk is the upgrade that a new expiration date forces later.
fn schedules(impact: &Impact<'_>, risk: &ShootRisk<'_>) -> bool {
    risk.kind == RiskKind::ForcedUpgrade
        && risk.date.is_some()
        && impact.kind() == ImpactKind::Classification
        && impact.involves(&risk.entries)
}
