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
use crate::ops::retire::{Retirement, RetirementDetails};

impl<'a> Retirement<'a> {
    /// The maintenance failures that the next edit causes for other versions.
    pub fn fails(&self) -> impl Iterator<Item = &'a Impact<'a>> {
        let objects = self.diff.into_iter().flat_map(|diff| &diff.objects);
        objects
            .flat_map(|object| &object.impacts)
            .filter(|impact| self.is_new_failure(&Change::from((*impact).clone())))
    }

    /// Whether the next edit affects more than the entry itself.
    pub(crate) fn has_side_effects(&self) -> bool {
        let objects = self.diff.into_iter().flat_map(|diff| &diff.objects);
        objects.flat_map(|object| &object.impacts).any(|impact| {
            !matches!(
                impact.kind(),
                ImpactKind::Removed | ImpactKind::Classification
            ) || !self.is_own_impact(impact)
        })
    }

    /// Whether an impact is about the retired entry.
    fn is_own_impact(&self, impact: &Impact<'_>) -> bool {
        let entry = impact.entry.as_ref();
        entry.is_some_and(|entry| (entry.of, &*entry.name) == (self.entry.image, self.entry.name))
    }

    fn is_new_failure(&self, change: &Change<'_>) -> bool {
        let fails = match change.kind() {
            ImpactKind::Stuck => change.before.is_none() && change.after.is_some(),
            ImpactKind::Maintenance => change.fails(),
            _ => false,
        };
        fails && !self.is_own_impact(change) && (!change.pools.is_empty() || !self.knows_shoots)
    }
}

impl RetirementDetails {
    /// Rebuilds the details from the plan that a caller of the library passes in.
    pub(crate) fn from_released(plan: &Retirement<'_>) -> Self {
        let mut details = Self::default();
        details.record_failures(BTreeSet::new(), plan.fails());
        details
    }

    /// Records the maintenance failures that the next edit causes for other versions.
    pub(super) fn assess_failures(&mut self, plan: &Retirement<'_>, assessment: &Assessment<'_>) {
        let mut names = BTreeSet::new();
        for item in &assessment.items {
            if let (Category::Risk, ItemContent::Risk(risk)) = (item.category, &item.content)
                && risk.kind == RiskKind::MaintenanceFails
            {
                names.extend(risk.pools.iter().map(format_shoot_name));
            }
        }
        for user in &plan.shoots {
            let (_, namespace, name) = user.item.key();
            names.remove(&qualified_name(namespace, name));
        }
        let objects = assessment.comparison.details.iter();
        let changes = objects.flat_map(|object| &object.changes);
        let failures = changes.filter(|change| plan.is_new_failure(change));
        self.record_failures(names, failures.map(|change| &**change));
    }

    fn record_failures<'i, 'a: 'i>(
        &mut self,
        mut names: BTreeSet<String>,
        failures: impl Iterator<Item = &'i Impact<'a>>,
    ) {
        self.breaks_other_versions = !names.is_empty();
        for failure in failures {
            self.breaks_other_versions = true;
            names.extend(failure.pools.iter().map(format_shoot_name));
        }
        self.failing_shoots = names.into_iter().collect();
    }
}

fn format_shoot_name(pool: &AffectedPool<'_>) -> String {
    qualified_name(pool.namespace, pool.shoot)
}

/// Returns the Shoots on lower versions that can no longer be upgraded once `entry` is removed.
pub(super) fn find_lost_upgrade_paths(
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
