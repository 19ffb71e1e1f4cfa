//! Decides which part of a report describes each loss, so that the report has it exactly once.

use std::collections::BTreeSet;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::sort::StableSort;
use cpcap_gardener::flavor_map::losses::LossKind;

use crate::impact::{ProfileLoss, ReleaseEffect, ReleaseEffectKind, ReleaseImpact};
use crate::plan::ChangedObject;

/// A result of one comparison, which another may have found too.
#[derive(Clone, Copy)]
enum LossEvidence<'e, 'a> {
    /// From the flavor maps of the two revisions.
    Map(&'e ProfileLoss<'a>),
    /// From comparing a new version with its predecessor.
    NewVersion(&'e ReleaseImpact<'a>),
    /// From forecasting the maintenance of a pool or a machine type.
    Forecast(&'e ReleaseImpact<'a>),
}

impl<'e, 'a> LossEvidence<'e, 'a> {
    fn for_release(impact: &'e ReleaseImpact<'a>) -> Self {
        if impact.baseline.is_some() { Self::NewVersion(impact) } else { Self::Forecast(impact) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossOwner<'a> {
    /// A change of compatibility or of a provider image.
    Change,
    /// `change/unbootable-pair`.
    PairRule,
    /// A lint rule about the machine type.
    MachineRule,
    /// A risk to a running Shoot, or the entry of another comparison.
    Impact,
    /// The forecast at this position in `releases`, which has the same effect.
    Forecast(usize),
    /// An entry of its own, for these machine types.
    Entry(BTreeSet<&'a str>),
}

impl<'a> ChangedObject<'a> {
    fn find_loss_owner(&self, evidence: LossEvidence<'_, 'a>) -> LossOwner<'a> {
        match evidence {
            LossEvidence::Map(lost) => match (&lost.loss.kind, &lost.loss.failure) {
                (LossKind::Pair, None) => LossOwner::Change,
                // In an edited profile, `lint` reports a machine type that claims too much.
                (_, Some(failure)) if !failure.is_declared || !lost.projects.is_empty() => {
                    LossOwner::PairRule
                }
                (LossKind::Default { is_new_machine_type: true } | LossKind::Admitted, _) => {
                    LossOwner::MachineRule
                }
                (LossKind::Release { variant, .. }, _) => {
                    let machine_types = self.list_unnamed_machine_types(lost);
                    if machine_types.is_empty() || variant.is_none() && self.has_pool_risk(lost) {
                        LossOwner::Impact
                    } else {
                        LossOwner::Entry(machine_types)
                    }
                }
                _ => LossOwner::Entry(lost.machine_types.iter().copied().collect()),
            },
            LossEvidence::NewVersion(impact) => {
                let mut forecasts = self.list_forecasts();
                match forecasts.find(|(_, forecast)| forecast.effect == impact.effect) {
                    Some((position, _)) => LossOwner::Forecast(position),
                    None if self.is_forecast(impact) => LossOwner::Impact,
                    None => LossOwner::Entry(impact.machine_types.clone()),
                }
            }
            LossEvidence::Forecast(impact) if self.has_flavor_comparison(impact) => {
                LossOwner::Impact
            }
            LossEvidence::Forecast(impact) => LossOwner::Entry(impact.machine_types.clone()),
        }
    }

    /// Lists the losses that `owner` describes.
    #[doc(hidden)]
    pub fn list_losses_of(&self, owner: &LossOwner<'a>) -> Vec<&ProfileLoss<'a>> {
        let losses = self.losses.iter();
        losses.filter(|lost| self.find_loss_owner(LossEvidence::Map(lost)) == *owner).collect()
    }

    /// Lists the machine types of a loss for which no impact says that the version lacks a flavor.
    fn list_unnamed_machine_types(&self, lost: &ProfileLoss<'a>) -> BTreeSet<&'a str> {
        let effect = describe_effect(lost);
        let mut machine_types = BTreeSet::from_iter(lost.machine_types.iter().copied());
        for impact in self.releases.iter().chain(self.list_risk_causes()) {
            if impact.effect.lacks_flavor() && impact.effect.entry() == effect.entry() {
                machine_types.retain(|name| !impact.machine_types.contains(name));
            }
        }
        machine_types
    }

    /// Whether a worker pool is at risk because the lost version has no provider image.
    fn has_pool_risk(&self, lost: &ProfileLoss<'a>) -> bool {
        let effect = describe_effect(lost);
        self.risks.iter().any(|risk| {
            risk.kind == RiskKind::NoArtifact
                && !risk.pools.is_empty()
                && risk.entries.contains(&effect.entry())
        })
    }

    /// Whether the forecasts and risks name every machine type of a new version's `comparison`.
    fn is_forecast(&self, comparison: &ReleaseImpact<'a>) -> bool {
        let forecasts = self.list_forecasts().map(|(_, forecast)| forecast);
        let mut named = BTreeSet::new();
        for impact in forecasts.chain(self.list_risk_causes()) {
            if impact.effect.kind != ReleaseEffectKind::Unavailable
                && impact.has_same_version(comparison)
            {
                named.extend(&impact.machine_types);
            }
        }
        !comparison.machine_types.is_empty() && comparison.machine_types.is_subset(&named)
    }

    /// Whether `forecast` only says that a flavor changes, and a comparison also names both flavors.
    fn has_flavor_comparison(&self, forecast: &ReleaseImpact<'a>) -> bool {
        if !matches!(forecast.effect.kind, ReleaseEffectKind::OtherFlavor(_)) {
            return false;
        }
        let mut named = BTreeSet::new();
        for impact in &self.releases {
            if matches!(impact.effect.kind, ReleaseEffectKind::MovedFlavor { .. })
                && impact.has_same_version(forecast)
            {
                named.extend(&impact.machine_types);
            }
        }
        forecast.machine_types.is_subset(&named)
    }

    /// Lists the forecasts that get an entry, with their positions in `releases`.
    fn list_forecasts(&self) -> impl Iterator<Item = (usize, &ReleaseImpact<'a>)> {
        self.releases
            .iter()
            .enumerate()
            .filter(|(_, impact)| impact.baseline.is_none() && !self.has_flavor_comparison(impact))
    }

    fn list_risk_causes(&self) -> impl Iterator<Item = &ReleaseImpact<'a>> {
        self.risks.iter().flat_map(|risk| &risk.release)
    }
}

/// Keeps the forecasts and the comparisons of new versions that have no other owner, in that order.
pub(crate) fn select_release_entries(object: &mut ChangedObject<'_>) {
    let mut owners = Vec::new();
    for impact in &object.releases {
        owners.push(object.find_loss_owner(LossEvidence::for_release(impact)));
    }
    let mut impacts = std::mem::take(&mut object.releases);
    for (position, owner) in owners.iter().enumerate() {
        if let LossOwner::Forecast(forecast) = *owner {
            let ReleaseImpact { machine_types, reason, .. } = impacts[position].clone();
            let forecast = &mut impacts[forecast];
            let is_reason_for_all = forecast.machine_types.is_subset(&machine_types);
            forecast.reason = if is_reason_for_all { reason } else { None };
            forecast.machine_types.extend(machine_types);
        }
    }
    for (impact, owner) in impacts.into_iter().zip(owners) {
        if matches!(owner, LossOwner::Entry(_)) {
            object.releases.push(impact);
        }
    }
    object.releases.stable_sort_by_key(|impact| impact.baseline.is_some());
}

/// Adds an entry for each loss that has no other owner. `runs_rules` says whether the report also has
/// the findings of the rules about a change.
pub(crate) fn add_loss_entries(object: &mut ChangedObject<'_>, runs_rules: bool) {
    let mut entries = Vec::new();
    for lost in &object.losses {
        let machine_types = match object.find_loss_owner(LossEvidence::Map(lost)) {
            LossOwner::Entry(machine_types) => machine_types,
            LossOwner::PairRule | LossOwner::MachineRule if !runs_rules => {
                lost.machine_types.iter().copied().collect()
            }
            LossOwner::Change
            | LossOwner::PairRule
            | LossOwner::MachineRule
            | LossOwner::Impact
            | LossOwner::Forecast(_) => continue,
        };
        entries.push(ReleaseImpact {
            effect: describe_effect(lost),
            place: lost.place,
            machine_types,
            profile: lost.profile.clone(),
            baseline: None,
            reason: None,
            pools: Vec::new(),
        });
    }
    object.releases.append(&mut entries);
}

fn describe_effect(lost: &ProfileLoss<'_>) -> ReleaseEffect {
    let loss = &lost.loss;
    let kind = ReleaseEffectKind::Loss(Box::new(loss.clone()), lost.projects.clone());
    ReleaseEffect::new(kind, (&loss.image, &loss.version))
}
