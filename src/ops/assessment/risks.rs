//! Collects the risks of each changed object, and applies the policy to them.

use std::collections::{BTreeMap, HashSet};

use super::causes::{CauseFinder, CauseId, RiskEffect};
use super::{Category, DeniedKind, ExitPolicy, LandscapePolicy, RiskDecision};
use crate::analysis::impact::harm::find_potential_risk;
use crate::analysis::impact::{
    AffectedPool, Change, ImpactEntry, ImpactEntryKind, ImpactKind, RejectionScope, Risk, ShootRisk,
};
use crate::analysis::messages::group_by_key;
use crate::base::config::risk::RiskKind;

use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Place};
use crate::ops::diff::{ComparedObject, Comparison, OpenQuestion, OpenReason};

/// One kind of harm that one edit does, however many Shoots, pools or regions it affects.
pub(crate) struct AssessedRisk<'a> {
    pub object: ComparedObject<'a>,
    pub kind: RiskKind,
    pub decision: RiskDecision<'a>,
    /// Equal for the risks that have the same cause.
    pub cause: CauseId,
    /// The edit that causes it, if it is known.
    pub edit: Option<&'a Change<'a>>,
    /// Never empty.
    pub effects: Vec<RiskEffect<'a>>,
    /// Empty if the affected Shoots are not in the input.
    pub pools: Vec<AffectedPool<'a>>,
}

/// The risks and the other changes of one object.
#[derive(Default)]
pub(super) struct AssessedObject<'a> {
    pub risks: Vec<AssessedRisk<'a>>,
    pub changes: Vec<(Category, &'a Change<'a>)>,
    pub denied: Vec<DeniedKind>,
    pub rejected_removals: Vec<(Place, &'a Change<'a>)>,
}

pub(super) struct RiskFinder<'a> {
    policy: LandscapePolicy<'a>,
    exit: ExitPolicy<'a>,
    /// The old locations of the entries whose removal the API server rejects, or may reject.
    rejected_removals: HashSet<Place>,
    /// By file and name. A rendered Shoot has no file here if its finding points to a source file.
    rejected_shoots: HashSet<(Option<FileId>, String)>,
    without_shoots: HashSet<String>,
}

impl<'a> RiskFinder<'a> {
    pub(crate) fn new(
        comparison: &Comparison<'_>,
        policy: LandscapePolicy<'a>,
        exit: ExitPolicy<'a>,
    ) -> Self {
        let rejections = || comparison.diff.refused.iter();
        // The Shoots either run such a version, so its removal is rejected, or are not affected.
        let doubtful = (comparison.diff.open.iter())
            .filter(|open| matches!(open.why, OpenReason::UnnamedVersions { .. }))
            .flat_map(|open| open.places.iter().copied());
        let objects = comparison.diff.objects.iter();
        let files: HashSet<FileId> = objects.map(|object| object.item.file).collect();
        Self {
            policy,
            exit,
            rejected_removals: rejections()
                .filter_map(|finding| Some(finding.related.first()?.place))
                .chain(doubtful)
                .collect(),
            rejected_shoots: rejections()
                .filter(|finding| finding.subject.kind() == ObjectKind::Shoot.as_str())
                .map(|finding| {
                    let file = files.get(&finding.place.file).copied();
                    (file, finding.subject.qualified())
                })
                .collect(),
            without_shoots: comparison.profiles_without_shoots(),
        }
    }

    pub(crate) fn change_risks(&self, object: ComparedObject<'a>) -> Vec<Option<Risk>> {
        let kept = self.kept_versions(object);
        let changes = object.details.changes.iter();
        changes
            .map(|change| change.risk.filter(|_| !is_among(change, &kept)))
            .collect()
    }

    /// `index` is the position of the object in the comparison.
    pub(crate) fn assess(&self, index: usize, object: ComparedObject<'a>) -> AssessedObject<'a> {
        let name = object.item.object.qualified();
        let lacks_shoots = !object.is_shoot() && self.without_shoots.contains(&name);
        let is_rejected = object.is_shoot()
            && [Some(object.item.file), None]
                .into_iter()
                .any(|file| self.rejected_shoots.contains(&(file, name.clone())));
        let kept = self.kept_versions(object);
        let mut assessed = AssessedObject::default();
        let mut effects = Vec::new();
        for risk in &object.details.risks {
            if !is_rejected && !risk.entries.iter().any(|entry| kept.contains(&entry)) {
                effects.push((RiskEffect::Shoots(risk), self.exit.denies_risk(risk.kind)));
            }
        }
        for change in &object.details.changes {
            let denied = self.exit.denies_change(change);
            assessed.denied.extend(denied);
            let risk =
                (change.risk).or_else(|| find_potential_risk(change).filter(|_| lacks_shoots));
            let category = match risk {
                _ if object.is_removed_in_use() => Category::Error,
                // A rejected change never takes effect, and its error describes it.
                _ if is_among(change, &kept) => {
                    if is_removal(change) {
                        assessed
                            .rejected_removals
                            .extend(change.old.zip(Some(change)));
                    }
                    continue;
                }
                None if is_rejected
                    && (change.kind() == ImpactKind::Maintenance
                        || change.rejection_scope() == Some(RejectionScope::Change)) =>
                {
                    continue;
                }
                Some(risk) if !change.is_superseded => {
                    let denied = denied.or_else(|| self.exit.denies_risk(risk.kind));
                    effects.push((RiskEffect::Change(change, risk), denied));
                    continue;
                }
                Some(_) if denied.is_none() => continue,
                _ if denied.is_some() => Category::Denied,
                _ => Category::Routine,
            };
            assessed.changes.push((category, change));
        }
        let denied = effects.iter().filter_map(|(_, denied)| *denied);
        assessed.denied.extend(denied);
        assessed.risks = self.group(index, object, effects);
        drop_impossible_upgrades(&mut assessed.risks);
        assessed
    }

    /// Returns the versions that stay in the profile, because their removal is rejected.
    fn kept_versions(&self, object: ComparedObject<'a>) -> Vec<&'a ImpactEntry<'a>> {
        let is_rejected = |change: &&Change<'_>| {
            matches!(
                change.list(),
                Some(ImpactEntryKind::KubernetesVersion | ImpactEntryKind::ImageVersion)
            ) && is_removal(change)
                && (change.old).is_some_and(|place| self.rejected_removals.contains(&place))
        };
        let changes = object.details.changes.iter().filter(is_rejected);
        changes.filter_map(|change| change.entry.as_ref()).collect()
    }

    /// Merges the effects that have the same cause, kind and decision.
    fn group(
        &self,
        index: usize,
        object: ComparedObject<'a>,
        effects: Vec<(RiskEffect<'a>, Option<DeniedKind>)>,
    ) -> Vec<AssessedRisk<'a>> {
        if effects.is_empty() {
            return Vec::new();
        }
        let mut causes = CauseFinder::new(index, object);
        let keyed = effects.into_iter().map(|(effect, denied)| {
            let risk = effect.risk();
            let decision = match denied {
                _ if self.exit.rejects(risk.kind) => RiskDecision::Unaccepted,
                Some(_) => RiskDecision::Denied,
                None => self.policy.decide(risk, effect.pools()),
            };
            ((causes.find(effect), risk.kind, decision), effect)
        });
        let groups = group_by_key(keyed).into_iter();
        groups
            .map(|((cause, kind, decision), effects)| AssessedRisk {
                object,
                kind,
                decision,
                cause,
                edit: cause.edit(object),
                pools: unite_pools(effects.iter().map(|effect| effect.pools())),
                effects,
            })
            .collect()
    }
}

/// Returns a question for each profile that may put Shoots with a missing NamespacedCloudProfile at
/// a risk that is not accepted.
pub(super) fn find_orphan_questions<'a>(
    comparison: &'a Comparison<'a>,
    policy: LandscapePolicy<'_>,
    exit: ExitPolicy<'_>,
) -> Vec<&'a OpenQuestion> {
    let is_unaccepted = |risk: &ShootRisk<'_>| {
        let (kind, date) = (risk.kind, risk.date);
        exit.rejects(kind)
            || exit.denies_risk(kind).is_some()
            || policy.decide(Risk { kind, date }, &risk.pools) == RiskDecision::Unaccepted
    };
    (comparison.details.iter())
        .filter_map(|details| details.orphan_risks.as_ref())
        .filter(|(risks, _)| risks.iter().any(is_unaccepted))
        .map(|(_, question)| question)
        .collect()
}

/// Drops an upgrade with enough notice if the same edit makes it fail for all of its Shoots.
fn drop_impossible_upgrades(risks: &mut Vec<AssessedRisk<'_>>) {
    let mut failing: BTreeMap<CauseId, HashSet<Place>> = BTreeMap::new();
    for risk in &*risks {
        if matches!(
            risk.kind,
            RiskKind::NoUpgradePath | RiskKind::MaintenanceFails
        ) {
            let shoots = risk.pools.iter().map(|pool| pool.at);
            failing.entry(risk.cause).or_default().extend(shoots);
        }
    }
    risks.retain(|risk| {
        let fails =
            |shoots: &HashSet<Place>| risk.pools.iter().all(|pool| shoots.contains(&pool.at));
        risk.decision != RiskDecision::HasNotice || !failing.get(&risk.cause).is_some_and(fails)
    });
}

fn is_removal(change: &Change<'_>) -> bool {
    change.kind() == ImpactKind::Removed || change.is_removed()
}

fn is_among(change: &Change<'_>, entries: &[&ImpactEntry<'_>]) -> bool {
    (change.entry.as_ref()).is_some_and(|entry| entries.contains(&entry))
}

/// Returns each pool once, ordered by name.
pub(crate) fn unite_pools<'p, 'a: 'p>(
    lists: impl Iterator<Item = &'p [AffectedPool<'a>]>,
) -> Vec<AffectedPool<'a>> {
    let mut pools: Vec<_> = lists.flatten().copied().collect();
    pools.sort_by(AffectedPool::compare_by_name);
    pools.dedup_by_key(|pool| (pool.at, pool.pool));
    pools
}

/// Orders the causes by their most severe risk, and keeps the risks of one cause together.
pub(super) fn order_by_severity(mut risks: Vec<AssessedRisk<'_>>) -> Vec<AssessedRisk<'_>> {
    let mut worst = BTreeMap::new();
    for risk in &risks {
        let kind = worst.entry(risk.cause).or_insert(risk.kind);
        *kind = risk.kind.min(*kind);
    }
    risks.sort_by_key(|risk| (worst.get(&risk.cause).copied(), risk.cause, risk.kind));
    risks
}
