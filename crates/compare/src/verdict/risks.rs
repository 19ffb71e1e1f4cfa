//! Collects the risks of each changed object, and applies the policy to them.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_base::config::risk::RiskKind;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_linter::rules::namespaced::invalid_overrides::is_invalid_override;

use super::causes::{CauseFinder, CauseId, RiskEffect};
use super::removals::{RejectedRemovals, RemovalId};
use super::risk_index::RiskIndex;
use super::unseen_harm::name_entry;
use super::{Category, DeniedKind, ExitPolicy, LandscapePolicy, RiskDecision};
use crate::impact::{
    AffectedPool, Impact, ImpactEntry, ImpactKind, RejectionScope, ShootRisk, ShootUpdate,
    UnseenHarm,
};
use crate::plan::{ChangeState, ChangedObject, Comparison, OpenQuestion};

/// One kind of harm that one edit does, however many Shoots, pools or regions it affects.
pub struct AssessedRisk<'a> {
    pub object: &'a ChangedObject<'a>,
    pub kind: RiskKind,
    pub decision: RiskDecision<'a>,
    /// Equal for the risks that have the same cause.
    pub cause: CauseId,
    /// The edit that causes it, if it is known.
    pub edit: Option<&'a Impact<'a>>,
    /// Never empty.
    pub effects: Vec<RiskEffect<'a>>,
    /// Empty if the affected Shoots are not in the input.
    pub pools: Vec<AffectedPool<'a>>,
}

impl AssessedRisk<'_> {
    /// Whether it is a forced upgrade with enough notice, which the timeline states.
    pub fn is_scheduled(&self) -> bool {
        self.decision == RiskDecision::HasNotice && !self.pools.is_empty()
    }

    /// Whether it harms Shoots in the input, or any Shoot that uses its entry.
    pub fn is_known(&self) -> bool {
        !self.pools.is_empty()
            || self.effects.iter().any(|effect| effect.risk.unseen == UnseenHarm::Known)
    }

    /// Lists the paths by which `check.accept` names its entries, if its Shoots are not in the input.
    pub fn list_entry_paths(&self) -> impl Iterator<Item = String> {
        let risks = self.effects.iter().map(|effect| effect.risk);
        risks.filter(|risk| risk.pools.is_empty()).map(|risk| name_entry(self.object, risk))
    }

    /// The line of a changed flavor or provider image is more precise than that of its version.
    pub fn locate_effect(&self, effect: &RiskEffect<'_>) -> Option<Place> {
        let change =
            if effect.risk.causing_release().is_some() { None } else { effect.changes.first() };
        let place = change.and_then(|change| change.new).or(effect.risk.place)?;
        // The edit of an override is not in the file of the parent's version.
        let item = self.object.item;
        let is_inherited =
            item.object.kind == ObjectKind::NamespacedCloudProfile && place.file != item.file;
        let edit = self.edit.and_then(|edit| edit.new);
        Some(edit.filter(|edit| is_inherited && edit.file == item.file).unwrap_or(place))
    }
}

/// The risks and the other changes of a comparison.
#[derive(Default)]
pub(super) struct AssessedChanges<'a> {
    pub index: RiskIndex<'a>,
    pub risks: Vec<AssessedRisk<'a>>,
    /// The changes that no risk or error states.
    pub changes: Vec<(Category, &'a ChangedObject<'a>, &'a Impact<'a>)>,
    pub denied: BTreeSet<DeniedKind>,
    pub rejected_removals: Vec<(RemovalId, &'a Impact<'a>)>,
    /// The maintenance updates that the change schedules, unless it is rejected.
    pub updates: Vec<&'a ShootUpdate<'a>>,
}

/// A risk before the policy decides on it.
struct PendingRisk<'a> {
    /// The position of the object that it is reported for.
    object: usize,
    effect: RiskEffect<'a>,
    /// Whether `--deny-impact` matches it, or a change that leads to it.
    is_denied: bool,
}

pub(super) struct RiskAssessor<'a> {
    objects: Vec<&'a ChangedObject<'a>>,
    policy: LandscapePolicy<'a>,
    exit: ExitPolicy<'a>,
    rejected_removals: RejectedRemovals,
    /// By file, kind and name. A rendered object has no file here if its finding points to a source file.
    rejected_objects: HashSet<(Option<FileId>, &'a str, String)>,
}

impl<'a> RiskAssessor<'a> {
    pub(crate) fn new(
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
        exit: ExitPolicy<'a>,
    ) -> Self {
        let rejections = || comparison.refused.iter();
        let files: HashSet<FileId> =
            comparison.objects.iter().map(|object| object.item.file).collect();
        Self {
            objects: comparison.objects.iter().collect(),
            policy,
            exit,
            rejected_removals: RejectedRemovals::new(comparison, sources),
            rejected_objects: rejections()
                .filter(|finding| {
                    finding.subject.kind() == ObjectKind::Shoot.as_str()
                        || is_invalid_override(finding)
                })
                .map(|finding| {
                    let file = files.get(&finding.place.file).copied();
                    (file, finding.subject.kind(), finding.subject.qualified())
                })
                .collect(),
        }
    }

    pub(super) fn assess(&self) -> AssessedChanges<'a> {
        let mut assessed =
            AssessedChanges { index: self.index_risks(), ..AssessedChanges::default() };
        let mut pending = Vec::new();
        for &(object, risk) in assessed.index.list() {
            let denied = self.exit.denies_risk(risk.kind);
            assessed.denied.extend(denied);
            let changes = Vec::new();
            pending.push(PendingRisk {
                object,
                effect: RiskEffect { risk, changes },
                is_denied: denied.is_some(),
            });
        }
        for position in 0..self.objects.len() {
            self.assess_changes(position, &mut pending, &mut assessed);
        }
        let by_object = pending.into_iter().map(|risk| (risk.object, risk));
        for (position, risks) in group_by_key(by_object) {
            assessed.risks.extend(self.decide(position, risks));
        }
        drop_impossible_upgrades(&mut assessed.risks);
        drop_named_causes(&mut assessed);
        assessed
    }

    /// A rejected change never takes effect, so its risks are left out.
    fn index_risks(&self) -> RiskIndex<'a> {
        let mut index = RiskIndex::default();
        for (position, &object) in self.objects.iter().enumerate() {
            if self.is_rejected(object) {
                continue;
            }
            let kept = self.kept_versions(object);
            for risk in &object.risks {
                // A version loses its upgrade path however a Shoot gets there.
                let relevant = match risk.kind {
                    RiskKind::NoUpgradePath => 1,
                    _ => risk.entries.len(),
                };
                let mut entries = risk.entries.iter().take(relevant);
                if !entries.any(|entry| kept.contains(&entry)) {
                    index.add(position, object, risk);
                }
            }
        }
        index
    }

    /// Attaches the changes of an object to the risks that they lead to, and lists the others.
    fn assess_changes(
        &self,
        position: usize,
        pending: &mut [PendingRisk<'a>],
        assessed: &mut AssessedChanges<'a>,
    ) {
        let object = self.objects[position];
        let kept = self.kept_versions(object);
        let is_rejected = self.is_rejected(object);
        let is_kept = |(image, version): (&str, &str)| {
            kept.iter().any(|entry| entry.of == image && entry.name == version)
        };
        assessed.updates.extend(
            object.updates.iter().filter(|located| !is_rejected && !is_kept(located.update.from)),
        );
        for change in &object.impacts {
            let denied = self.exit.denies_change(change);
            assessed.denied.extend(denied);
            // An error describes the changes that are rejected.
            if is_among(change, &kept) {
                let removal = self.rejected_removals.find(object, change);
                assessed.rejected_removals.extend(removal.zip(Some(change)));
                continue;
            }
            if is_rejected
                && (!object.is_shoot()
                    || change.kind() == ImpactKind::Maintenance
                    || change.rejection_scope() == Some(RejectionScope::Change))
            {
                continue;
            }
            let risks = assessed.index.find_for_change(position, object, change);
            for &risk in &risks {
                pending[risk].effect.changes.push(change);
                pending[risk].is_denied |= denied.is_some();
            }
            let is_routine = |pool| assessed.index.is_routine(object, change, pool);
            let is_stated = match change.pools.as_slice() {
                // Without Shoots, a risk does not say which image replaces which.
                [] => {
                    !risks.is_empty()
                        && (change.entry.is_some() || change.kind() == ImpactKind::NoArtifact)
                }
                pools => !pools.iter().any(is_routine),
            };
            let category = match denied {
                _ if object.is_removed_in_use() => Category::Error,
                Some(_) if risks.is_empty() || !is_stated => Category::Denied,
                _ if is_stated => continue,
                _ => Category::Routine,
            };
            assessed.changes.push((category, object, change));
        }
    }

    fn is_rejected(&self, object: &'a ChangedObject<'a>) -> bool {
        let is_rejected = |file| {
            let header = &object.item.object;
            self.rejected_objects.contains(&(file, header.kind.as_str(), header.qualified()))
        };
        (object.is_shoot() || object.state != ChangeState::Same)
            && (is_rejected(Some(object.item.file)) || is_rejected(None))
    }

    /// Returns the versions that stay in the profile, because their removal is rejected.
    fn kept_versions(&self, object: &'a ChangedObject<'a>) -> Vec<&'a ImpactEntry<'a>> {
        let is_rejected =
            |change: &&Impact<'_>| self.rejected_removals.find(object, change).is_some();
        let changes = object.impacts.iter().filter(is_rejected);
        changes.filter_map(|change| change.entry.as_ref()).collect()
    }

    /// Applies the policy to the risks of an object, and merges those that have the same cause, kind
    /// and decision.
    fn decide(&self, position: usize, risks: Vec<PendingRisk<'a>>) -> Vec<AssessedRisk<'a>> {
        let object = self.objects[position];
        let mut causes = CauseFinder::new(position, object);
        let keyed = risks.into_iter().map(|pending| {
            let risk = pending.effect.risk;
            let decision = if self.exit.rejects(risk.kind) && !risk.pools.is_empty() {
                RiskDecision::Unaccepted
            } else if pending.is_denied {
                RiskDecision::Denied
            } else if risk.pools.is_empty() {
                self.policy.decide_without_shoots(object, risk)
            } else {
                self.policy.decide(risk.risk(), &risk.pools)
            };
            let key = (causes.find(&pending.effect), risk.kind, decision);
            (key, pending.effect)
        });
        group_by_key(keyed)
            .into_iter()
            .map(|((cause, kind, decision), effects)| AssessedRisk {
                object,
                kind,
                decision,
                cause,
                edit: cause.edit(object),
                pools: unite_pools(effects.iter().map(|effect| effect.risk.pools.as_slice())),
                effects,
            })
            .collect()
    }
}

/// Returns a question for each profile that may put Shoots at a risk that is not accepted.
pub(super) fn find_risk_questions<'a>(
    comparison: &'a Comparison<'a>,
    policy: LandscapePolicy<'_>,
    exit: ExitPolicy<'_>,
) -> Vec<&'a OpenQuestion> {
    let is_unaccepted = |risk: &ShootRisk<'_>| {
        exit.rejects(risk.kind)
            || exit.denies_risk(risk.kind).is_some()
            || policy.decide(risk.risk(), &risk.pools) == RiskDecision::Unaccepted
    };
    comparison
        .objects
        .iter()
        .flat_map(|object| &object.uncertain_risks)
        .filter(|uncertain| uncertain.risks.iter().any(is_unaccepted))
        .map(|uncertain| &uncertain.question)
        .collect()
}

/// Leaves a Shoot out of an upgrade with enough notice if that upgrade fails: because of the same
/// edit, or because the version has no upgrade path.
fn drop_impossible_upgrades(risks: &mut Vec<AssessedRisk<'_>>) {
    let mut by_cause = HashSet::new();
    let mut by_version = HashSet::new();
    for risk in &*risks {
        if matches!(risk.kind, RiskKind::NoUpgradePath | RiskKind::MaintenanceFails) {
            by_cause.extend(list_shoots(&risk.pools).map(|shoot| (risk.cause, shoot)));
        }
        if risk.kind == RiskKind::NoUpgradePath {
            for effect in risk.effects.iter().map(|effect| effect.risk) {
                let version = effect.entries.first();
                by_version.extend(effect.pools.iter().map(|pool| (version, pool.at, pool.pool)));
            }
        }
    }
    risks.retain_mut(|risk| {
        if risk.decision != RiskDecision::HasNotice {
            return true;
        }
        let cause = risk.cause;
        let mut pools = Vec::new();
        risk.effects.retain(|effect| {
            let version = effect.risk.entries.first();
            let count = pools.len();
            pools.extend(effect.risk.pools.iter().copied().filter(|pool| {
                !by_cause.contains(&(cause, Some(pool.at)))
                    && !by_version.contains(&(version, pool.at, pool.pool))
            }));
            pools.len() > count
                || effect.risk.pools.is_empty() && !by_cause.contains(&(cause, None))
        });
        risk.pools = unite_pools(std::iter::once(pools.as_slice()));
        !risk.effects.is_empty()
    });
}

/// The Shoots of `pools`, or `None` for those that are not in the input.
fn list_shoots(pools: &[AffectedPool<'_>]) -> impl Iterator<Item = Option<Place>> {
    let known = pools.iter().map(|pool| Some(pool.at));
    known.chain(pools.is_empty().then_some(None))
}

/// An edit of a profile that is named as the cause of a risk needs no entry of its own.
fn drop_named_causes(assessed: &mut AssessedChanges<'_>) {
    let causes = assessed.risks.iter().filter_map(|risk| {
        let edit = risk.edit.filter(|edit| edit.entry.is_some() && !risk.is_scheduled())?;
        Some((risk.object.item.name_at(), edit.kind(), &edit.entry))
    });
    let causes: HashSet<_> = causes.collect();
    assessed.changes.retain(|(category, object, change)| {
        *category != Category::Routine
            || object.is_shoot()
            || !causes.contains(&(object.item.name_at(), change.kind(), &change.entry))
    });
}

fn is_among(impact: &Impact<'_>, entries: &[&ImpactEntry<'_>]) -> bool {
    impact.entry.as_ref().is_some_and(|entry| entries.contains(&entry))
}

/// Returns each pool once, ordered by name.
pub fn unite_pools<'p, 'a: 'p>(
    lists: impl Iterator<Item = &'p [AffectedPool<'a>]>,
) -> Vec<AffectedPool<'a>> {
    let mut pools: Vec<_> = lists.flatten().copied().collect();
    pools.stable_sort_by(AffectedPool::compare_by_name);
    pools.dedup_by_key(|pool| (pool.at, pool.pool));
    pools
}

/// Orders the causes by their earliest and then their most severe risk, and keeps the risks of one
/// cause together.
pub(super) fn order_by_urgency(mut risks: Vec<AssessedRisk<'_>>) -> Vec<AssessedRisk<'_>> {
    let rank = |risk: &AssessedRisk<'_>| {
        (risk.effects.iter().map(|effect| effect.risk.date).min(), risk.kind)
    };
    let mut first = HashMap::new();
    for risk in &risks {
        let lowest = first.entry(risk.cause).or_insert(rank(risk));
        *lowest = rank(risk).min(*lowest);
    }
    risks.stable_sort_by_key(|risk| (first.get(&risk.cause).copied(), risk.cause, rank(risk)));
    risks
}
