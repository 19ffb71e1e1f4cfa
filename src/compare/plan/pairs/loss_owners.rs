//! Decides which part of a report describes each loss, so that the report has it exactly once.

use std::collections::BTreeSet;

use crate::base::config::risk::RiskKind;
use crate::compare::impact::{ProfileLoss, ReleaseEffect, ReleaseEffectKind, ReleaseImpact};
use crate::compare::plan::ObjectDetails;
use crate::gardener::flavor_map::losses::LossKind;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LossOwner<'a> {
    /// A change of compatibility or of a provider image.
    Change,
    /// `change/unbootable-pair`.
    PairRule,
    /// A lint rule about the new machine type.
    MachineRule,
    /// A risk to a running Shoot, or the comparison of a new version with its predecessor.
    Impact,
    /// An entry of its own, for the machine types that no impact names.
    Entry(BTreeSet<&'a str>),
}

impl<'a> ObjectDetails<'a> {
    pub(crate) fn find_loss_owner(&self, lost: &ProfileLoss<'a>) -> LossOwner<'a> {
        let loss = &lost.loss;
        match (&loss.kind, &loss.failure) {
            (LossKind::Pair, None) => LossOwner::Change,
            // In an edited profile, `lint` reports a machine type that claims too much.
            (_, Some(failure)) if !failure.is_declared || !lost.projects.is_empty() => {
                LossOwner::PairRule
            }
            (LossKind::Default { is_new_machine_type: true }, _) => LossOwner::MachineRule,
            (LossKind::Release { variant, .. }, _) => {
                let effect = describe_effect(lost);
                let mut machine_types = BTreeSet::from_iter(lost.machine_types.iter().copied());
                let of_risks = self.risks.iter().flat_map(|risk| &risk.release);
                for impact in self.releases.iter().chain(of_risks) {
                    if impact.effect.lacks_flavor() && impact.effect.entry() == effect.entry() {
                        machine_types.retain(|name| !impact.machine_types.contains(name));
                    }
                }
                let is_risk = self.risks.iter().any(|risk| {
                    risk.kind == RiskKind::NoArtifact
                        && !risk.pools.is_empty()
                        && risk.entries.contains(&effect.entry())
                });
                if machine_types.is_empty() || is_risk && variant.is_none() {
                    LossOwner::Impact
                } else {
                    LossOwner::Entry(machine_types)
                }
            }
            _ => LossOwner::Entry(lost.machine_types.iter().copied().collect()),
        }
    }

    /// Lists the losses that `owner` describes.
    pub(crate) fn list_losses_of(&self, owner: &LossOwner<'a>) -> Vec<&ProfileLoss<'a>> {
        self.losses.iter().filter(|lost| self.find_loss_owner(lost) == *owner).collect()
    }
}

/// Adds an entry for each loss that has no other owner. `runs_rules` says whether the report also has
/// the findings of the rules about a change.
pub(crate) fn add_loss_entries(details: &mut ObjectDetails<'_>, runs_rules: bool) {
    let mut entries = Vec::new();
    for lost in &details.losses {
        let machine_types = match details.find_loss_owner(lost) {
            LossOwner::Entry(machine_types) => machine_types,
            LossOwner::PairRule | LossOwner::MachineRule if !runs_rules => {
                lost.machine_types.iter().copied().collect()
            }
            LossOwner::Change
            | LossOwner::PairRule
            | LossOwner::MachineRule
            | LossOwner::Impact => continue,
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
    details.releases.append(&mut entries);
}

fn describe_effect(lost: &ProfileLoss<'_>) -> ReleaseEffect {
    let loss = &lost.loss;
    let kind = ReleaseEffectKind::Loss(Box::new(loss.clone()), lost.projects.clone());
    ReleaseEffect::new(kind, (&loss.image, &loss.version))
}
