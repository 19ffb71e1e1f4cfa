//! Reports each loss once: for the parent if it has the loss too, and in the entry that says most about it.

use std::collections::{BTreeSet, HashSet};

use crate::base::config::risk::RiskKind;
use crate::base::grouping::group_by_key;
use crate::compare::impact::{
    ProfileLoss, ReleaseEffect, ReleaseEffectKind, ReleaseImpact, ShootRisk,
};
use crate::compare::plan::ObjectDetails;
use crate::gardener::flavor_map::losses::LossKind;

/// Keeps the losses of a child that its `parent` does not have.
pub(super) fn remove_inherited(losses: &mut Vec<ProfileLoss<'_>>, parent: &[ProfileLoss<'_>]) {
    losses.retain_mut(|own| {
        let same = parent.iter().filter(|other| other.loss == own.loss);
        let known: HashSet<&str> = same.flat_map(|other| &other.machine_types).copied().collect();
        own.machine_types.retain(|name| !known.contains(name));
        !own.machine_types.is_empty()
    });
}

/// Unites the equal losses of several projects.
pub(super) fn merge_project_losses(losses: Vec<ProfileLoss<'_>>) -> Vec<ProfileLoss<'_>> {
    let groups = group_by_key(losses.into_iter().map(|own| (own.loss.clone(), own)));
    let merged = groups.into_iter().filter_map(|(_, group)| {
        let mut merged = group.into_iter().reduce(|mut merged, other| {
            merged.machine_types.extend(other.machine_types);
            merged.projects.extend(other.projects);
            merged
        })?;
        let mut seen = HashSet::new();
        merged.machine_types.retain(|name| seen.insert(*name));
        Some(merged)
    });
    merged.collect()
}

/// Adds an entry for each loss that the report would not describe otherwise. `runs_rules` says whether
/// the report also has the findings of the rules about a change.
pub(crate) fn add_loss_entries(details: &mut ObjectDetails<'_>, runs_rules: bool) {
    let mut entries = Vec::new();
    for lost in &details.losses {
        let loss = &lost.loss;
        let is_new_type = loss.kind == LossKind::Default { is_new_machine_type: true };
        if lost.has_change() || runs_rules && (lost.has_rule() || is_new_type) {
            continue;
        }
        let kind = ReleaseEffectKind::Loss(Box::new(loss.clone()), lost.projects.clone());
        let effect = ReleaseEffect::new(kind, (&loss.image, &loss.version));
        let is_stated = |risk: &ShootRisk<'_>| {
            risk.kind == RiskKind::NoArtifact
                && !risk.pools.is_empty()
                && risk.entries.contains(&effect.entry())
        };
        if matches!(loss.kind, LossKind::Release { variant: None, .. })
            && details.risks.iter().any(is_stated)
        {
            continue;
        }
        let mut machine_types = BTreeSet::from_iter(lost.machine_types.iter().copied());
        let known =
            details.releases.iter().chain(details.risks.iter().flat_map(|risk| &risk.release));
        for other in known.filter(|_| matches!(loss.kind, LossKind::Release { .. })) {
            if other.effect.lacks_flavor() && other.effect.entry() == effect.entry() {
                machine_types.retain(|name| !other.machine_types.contains(name));
            }
        }
        entries.extend((!machine_types.is_empty()).then(|| ReleaseImpact {
            effect,
            place: lost.place,
            machine_types,
            profile: lost.profile.clone(),
            baseline: None,
            reason: None,
            pools: Vec::new(),
        }));
    }
    details.releases.append(&mut entries);
}
