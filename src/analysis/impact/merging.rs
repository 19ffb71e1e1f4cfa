//! Merges impacts with the same effect and cause across machine types, image versions and worker
//! pools. Effects on the Shoots of a NamespacedCloudProfile are merged into its parent's.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::{
    ArtifactReplacement, Change, ChangeValue, ImpactCause, ImpactEntry, ImpactKind,
    MissingUpgradePath, RejectionScope,
};
use crate::base::model::natural::{compare_naturally, natural_all};

/// Impacts with equal keys are merged.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ImpactMergeKey<'a> {
    kind: ImpactKind,
    causes: Vec<ImpactCause>,
    entry: Option<ImpactEntry<'a>>,
    outcome: (Option<ChangeValue>, Option<ChangeValue>),
    stuck: Option<MissingUpgradePath<'a>>,
    refusal: (Option<RejectionScope>, Option<&'static str>),
    machine_types: Vec<&'a str>,
    images: Vec<(&'a str, &'a str)>,
    artifacts: Vec<ArtifactReplacement<'a>>,
}

fn merge_key<'a>(impact: &Change<'a>) -> ImpactMergeKey<'a> {
    let is_merged = is_per_pool(impact);
    let mut artifacts = impact.moves().to_vec();
    artifacts.sort_unstable();
    ImpactMergeKey {
        kind: impact.kind(),
        causes: impact.causes.clone(),
        entry: impact.entry.clone(),
        outcome: (impact.before.clone(), impact.after.clone()),
        stuck: impact.missing_upgrade_path().cloned(),
        refusal: (
            impact.rejection_scope(),
            impact.missing().map(|missing| missing.why.code()),
        ),
        machine_types: if is_merged {
            Vec::new()
        } else {
            impact.machine_types.clone()
        },
        // A removed entry is one impact for all images, whereas incompatibility is per version.
        images: if is_merged && impact.entry.is_some() {
            Vec::new()
        } else {
            impact.images.clone()
        },
        artifacts,
    }
}

/// Whether the impact is computed per worker pool and merged afterwards.
fn is_per_pool(impact: &Change<'_>) -> bool {
    matches!(
        impact.kind(),
        ImpactKind::Impossible | ImpactKind::Maintenance
    )
}

/// The causes, rejection and machine types by which incompatible image versions are grouped.
type IncompatibilityKey<'a> = (Vec<ImpactCause>, Option<RejectionScope>, Vec<&'a str>);

/// Machine types and volume types.
type TypeNames<'a> = (BTreeSet<&'a str>, BTreeSet<&'a str>);

#[derive(Default)]
pub(crate) struct ChangeMerger<'a> {
    all: Vec<Change<'a>>,
    by_key: BTreeMap<ImpactMergeKey<'a>, usize>,
    /// The entries of NamespacedCloudProfiles that reordered capabilities affect.
    machine_types: BTreeSet<&'a str>,
    images: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> ChangeMerger<'a> {
    /// Starts with the impacts of a parent profile.
    pub(crate) fn from_parent(all: Vec<Change<'a>>) -> Self {
        let mut by_key = BTreeMap::new();
        for (at, impact) in all.iter().enumerate() {
            by_key.entry(merge_key(impact)).or_insert(at);
        }
        Self {
            all,
            by_key,
            ..Self::default()
        }
    }

    /// Moves the impacts of an unchanged NamespacedCloudProfile to its parent. Those that concern
    /// its `own` entries remain in `child`.
    pub(crate) fn take(&mut self, child: &mut Vec<Change<'a>>, own: impl Fn(&Change<'a>) -> bool) {
        for impact in std::mem::take(child) {
            let Some(impact) = self.add_if(impact, is_per_pool) else {
                continue;
            };
            let own = own(&impact);
            if own && impact.causes.contains(&ImpactCause::ReorderedVocabulary) {
                self.machine_types
                    .extend(impact.machine_types.iter().copied());
                self.images.extend(impact.images.iter().copied());
            }
            if own || !impact.pools.is_empty() {
                child.push(impact);
            }
        }
    }

    pub(super) fn add(&mut self, impact: Change<'a>) {
        self.add_if(impact, |_| true);
    }

    /// Merges an impact into one with the same key, or adds it if `may` allows. Otherwise returns
    /// it.
    fn add_if(
        &mut self,
        impact: Change<'a>,
        may: impl Fn(&Change<'a>) -> bool,
    ) -> Option<Change<'a>> {
        let key = merge_key(&impact);
        match self.by_key.get(&key).and_then(|at| self.all.get_mut(*at)) {
            Some(known) => {
                if is_per_pool(known) {
                    known.machine_types.extend(&impact.machine_types);
                    known.images.extend(&impact.images);
                    known.volume_types.extend(&impact.volume_types);
                    known.regions.extend(&impact.regions);
                }
                known.pools.extend(&impact.pools);
                None
            }
            None if may(&impact) => {
                self.by_key.insert(key, self.all.len());
                self.all.push(impact);
                None
            }
            None => Some(impact),
        }
    }

    /// Returns the merged impacts in report order.
    pub(crate) fn done(mut self) -> Vec<Change<'a>> {
        for impact in &mut self.all {
            if is_per_pool(impact) {
                deduplicate_names(impact);
            } else if impact.kind() == ImpactKind::Vocabulary
                && impact.causes == [ImpactCause::ReorderedVocabulary]
            {
                self.machine_types
                    .extend(std::mem::take(&mut impact.machine_types));
                self.images.extend(std::mem::take(&mut impact.images));
                impact.machine_types.extend(&self.machine_types);
                impact.images.extend(&self.images);
            }
        }
        let mut all: Vec<Change<'a>> = Vec::with_capacity(self.all.len());
        // Groups image versions that become incompatible with the same machine types.
        let mut alike: BTreeMap<IncompatibilityKey<'a>, usize> = BTreeMap::new();
        for impact in self.all {
            if impact.kind() == ImpactKind::Impossible && impact.entry.is_none() {
                let at = *alike
                    .entry((
                        impact.causes.clone(),
                        impact.rejection_scope(),
                        impact.machine_types.clone(),
                    ))
                    .or_insert(all.len());
                if let Some(known) = all.get_mut(at) {
                    known.images.extend(&impact.images);
                    known.pools.extend(&impact.pools);
                    deduplicate_names(known);
                    continue;
                }
            }
            all.push(impact);
        }
        merge_removals(&mut all);
        sort_impacts(&mut all);
        all
    }
}

/// Sorts and deduplicates the names in an impact.
fn deduplicate_names(impact: &mut Change<'_>) {
    sort_names(impact);
    impact.machine_types.dedup();
    impact.volume_types.sort_unstable();
    impact.volume_types.dedup();
    impact.regions.sort_by(|a, b| compare_naturally(a, b));
    impact.regions.dedup();
    impact.images.dedup();
}

fn sort_names(impact: &mut Change<'_>) {
    impact.machine_types.sort_by(|a, b| compare_naturally(a, b));
    // Provider image changes refer to `images` by index.
    if impact.moves().is_empty() {
        impact
            .images
            .sort_by(|a, b| natural_all([a.0, a.1], [b.0, b.1]));
    }
}

/// Lists the regions of affected worker pools first.
fn in_use_first(impact: &mut Change<'_>) {
    let used: BTreeSet<&str> = impact.pools.iter().map(|pool| pool.region).collect();
    if impact.regions.len() > 1 && !used.is_empty() {
        impact.regions.sort_by_key(|region| !used.contains(region));
        if let Some(moves) = impact.artifact_replacements_mut() {
            moves.sort_by_key(|moved| (moved.image, !used.contains(moved.region)));
        }
    }
}

/// Merges the removal of an entry into the impact for the worker pools that it invalidates.
pub(super) fn merge_removals(all: &mut Vec<Change<'_>>) {
    let mut removed: BTreeMap<ImpactEntry<'_>, usize> = BTreeMap::new();
    for (at, impact) in all.iter().enumerate() {
        if let (true, Some(entry)) = (impact.is_removed(), &impact.entry) {
            removed.entry(entry.clone()).or_insert(at);
        }
    }
    let mut reported = BTreeSet::new();
    for at in 0..all.len() {
        let impact = &all[at];
        let known = impact.entry.as_ref().and_then(|entry| removed.get(entry));
        if let (ImpactKind::Removed, Some(known)) = (impact.kind(), known.copied()) {
            let pools = std::mem::take(&mut all[at].pools);
            all[known].pools.extend(pools);
            reported.insert(at);
        }
    }
    let mut at = 0..;
    all.retain(|_| at.next().is_none_or(|at| !reported.contains(&at)));
    drop_covered_changes(all);
}

/// Drops property changes that an impact on invalidated worker pools already covers.
fn drop_covered_changes(all: &mut Vec<Change<'_>>) {
    let mut reported: BTreeMap<(ImpactEntry<'_>, ImpactCause), TypeNames<'_>> = BTreeMap::new();
    for impact in all
        .iter()
        .filter(|impact| impact.kind() == ImpactKind::Impossible)
    {
        if let (Some(entry), Some(cause)) = (&impact.entry, impact.causes.first()) {
            let (machine_types, volume_types) =
                reported.entry((entry.clone(), *cause)).or_default();
            machine_types.extend(&impact.machine_types);
            volume_types.extend(&impact.volume_types);
        }
    }
    all.retain(|impact| {
        let (ImpactKind::Changed, Some(entry), Some(cause)) =
            (impact.kind(), &impact.entry, impact.causes.first())
        else {
            return true;
        };
        let Some((machine_types, volume_types)) = reported.get(&(entry.clone(), *cause)) else {
            return true;
        };
        let covered = |all: &[&str], reported: &BTreeSet<&str>| {
            all.iter().all(|name| reported.contains(name))
        };
        !(covered(&impact.machine_types, machine_types)
            && covered(&impact.volume_types, volume_types))
    });
}

/// Sorts impacts by severity and entry, and their lists by name.
pub(super) fn sort_impacts(all: &mut [Change<'_>]) {
    let by_entry = |a: &Change<'_>, b: &Change<'_>| match (&a.entry, &b.entry) {
        (Some(a), Some(b)) => a
            .list
            .cmp(&b.list)
            .then_with(|| natural_all([a.of, &a.name], [b.of, &b.name])),
        (a, b) => a.is_some().cmp(&b.is_some()),
    };
    all.sort_by(|a, b| {
        (a.kind(), &a.causes)
            .cmp(&(b.kind(), &b.causes))
            .then_with(|| by_entry(a, b))
    });
    for impact in all {
        sort_names(impact);
        in_use_first(impact);
        impact.pools.sort_by(|a, b| {
            natural_all(
                [a.namespace, a.shoot, a.pool],
                [b.namespace, b.shoot, b.pool],
            )
            .then_with(|| a.at.cmp(&b.at))
        });
        // A pool can be affected through both its machine type and its volume type.
        impact.pools.dedup();
    }
}
