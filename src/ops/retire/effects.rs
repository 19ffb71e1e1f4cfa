//! The effects of retiring an entry on Shoots that use other versions.

use std::collections::BTreeSet;

use crate::analysis::impact::{AffectedPool, Change, Impact, ImpactKind};
use crate::analysis::uses::{EntryKey, EntryKind, ProfileUses, UsageKind, sibling_versions};
use crate::base::config::risk::RiskKind;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::lifecycle::Classification;
use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::ops::assessment::{Assessment, Category, ItemContent};
use crate::ops::retire::Retirement;

impl<'a> Retirement<'a> {
    /// The maintenance failures that the next edit causes for other versions.
    pub fn fails(&self) -> impl Iterator<Item = &'a Impact<'a>> {
        let objects = self.diff.into_iter().flat_map(|diff| &diff.objects);
        let counts = |impact: &&Impact<'_>| !impact.pools.is_empty() || !self.knows_shoots;
        objects
            .flat_map(|object| &object.impacts)
            .filter(|impact| {
                !impact.entry.as_ref().is_some_and(|entry| {
                    (entry.of, &*entry.name) == (self.entry.image, self.entry.name)
                })
            })
            .filter(|impact| match impact.kind() {
                ImpactKind::Stuck => impact.before.is_none() && impact.after.is_some(),
                ImpactKind::Maintenance => Change::from((*impact).clone()).fails(),
                _ => false,
            })
            .filter(counts)
    }
}

/// Returns the Shoots on other versions whose maintenance fails after the next edit.
pub(crate) fn failing_shoots(
    plan: &Retirement<'_>,
    assessment: Option<&Assessment<'_>>,
) -> Vec<String> {
    let name = |pool: &AffectedPool<'_>| qualified_name(pool.namespace, pool.shoot);
    let mut names = BTreeSet::new();
    for item in assessment.iter().flat_map(|assessment| &assessment.items) {
        if let (Category::Risk, ItemContent::Risk(risk)) = (item.category, &item.content)
            && risk.kind == RiskKind::MaintenanceFails
        {
            names.extend(risk.pools.iter().map(name));
        }
    }
    for user in &plan.shoots {
        let (_, namespace, name) = user.item.key();
        names.remove(&qualified_name(namespace, name));
    }
    names.extend(plan.fails().flat_map(|impact| &impact.pools).map(name));
    names.into_iter().collect()
}

/// Returns the Shoots on lower versions that can no longer be upgraded once `entry` is removed.
pub(super) fn lost_upgrade_paths(
    profile: &ProfileUses<'_>,
    spec: &CloudProfile<'_>,
    entry: EntryKey<'_>,
    now: Time,
) -> Vec<String> {
    // Maintenance never selects a preview version, but does pass through expired ones.
    let mut targets: Vec<Version<'_>> = sibling_versions(spec, entry)
        .filter(|version| version.classification_at(now) != Classification::Preview)
        .filter_map(|version| Version::parse(*version.version))
        .collect();
    let Some(removed) = Version::parse(entry.name).filter(|version| targets.contains(version))
    else {
        return Vec::new();
    };
    targets.retain(|target| *target != removed);
    let highest = targets.iter().max().copied();
    // Kubernetes upgrades cannot skip a minor version.
    let leaves_gap = entry.what == EntryKind::KubernetesVersion
        && !targets
            .iter()
            .any(|target| (target.major, target.minor) == (removed.major, removed.minor));
    let mut shoots = BTreeSet::new();
    for used in &profile.entries {
        let is_stranded = (used.key.what, used.key.image) == (entry.what, entry.image)
            && Version::parse(used.key.name).is_some_and(|version| {
                version < removed && (leaves_gap || highest <= Some(version))
            });
        for user in used
            .users
            .iter()
            .filter(|user| is_stranded && matches!(user.how, UsageKind::Shoot { .. }))
        {
            let (_, namespace, name) = user.item.key();
            shoots.insert(qualified_name(namespace, name));
        }
    }
    shoots.into_iter().collect()
}
