//! Merges impacts with the same effect and cause across machine types, image versions and worker
//! pools. Effects on the Shoots of a NamespacedCloudProfile are merged into its parent's.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::natural::{compare_naturally, natural_all};
use cpcap_base::sort::StableSort as _;

use crate::impact::{
    AffectedPool, ArtifactReplacement, ChangeValue, Impact, ImpactCause, ImpactEntry, ImpactKind,
    MissingUpgradePath, RejectionScope,
};

/// Impacts with equal keys are merged.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ImpactMergeKey<'a> {
    kind: ImpactKind,
    causes: Vec<ImpactCause>,
    entry: Option<ImpactEntry<'a>>,
    outcome: (Option<ChangeValue>, Option<ChangeValue>),
    missing_upgrade_path: Option<MissingUpgradePath<'a>>,
    rejection: (Option<RejectionScope>, Option<&'static str>),
    machine_types: Vec<&'a str>,
    images: Vec<(&'a str, &'a str)>,
    artifacts: Vec<ArtifactReplacement<'a>>,
}

fn merge_key<'a>(impact: &Impact<'a>) -> ImpactMergeKey<'a> {
    let is_merged = is_per_pool(impact);
    let mut artifacts = impact.moves().to_vec();
    artifacts.sort_unstable();
    ImpactMergeKey {
        kind: impact.kind(),
        causes: impact.causes.clone(),
        entry: impact.entry.clone(),
        outcome: (impact.before.clone(), impact.after.clone()),
        missing_upgrade_path: impact.missing_upgrade_path().cloned(),
        rejection: (impact.rejection_scope(), impact.missing().map(|missing| missing.why.code())),
        machine_types: if is_merged { Vec::new() } else { impact.machine_types.clone() },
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
fn is_per_pool(impact: &Impact<'_>) -> bool {
    matches!(impact.kind(), ImpactKind::Impossible | ImpactKind::Maintenance)
}

/// The causes, rejection and machine types by which incompatible image versions are grouped.
type IncompatibilityKey<'a> = (Vec<ImpactCause>, Option<RejectionScope>, Vec<&'a str>);

/// Machine types and volume types.
type TypeNames<'a> = (BTreeSet<&'a str>, BTreeSet<&'a str>);

#[derive(Default)]
pub(crate) struct ChangeMerger<'a> {
    changes: Vec<Impact<'a>>,
    by_key: BTreeMap<ImpactMergeKey<'a>, usize>,
    /// The entries of NamespacedCloudProfiles that reordered capabilities affect.
    machine_types: BTreeSet<&'a str>,
    images: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> ChangeMerger<'a> {
    /// Starts with the impacts of a parent profile.
    pub(crate) fn from_parent(changes: Vec<Impact<'a>>) -> Self {
        let mut by_key = BTreeMap::new();
        for (index, change) in changes.iter().enumerate() {
            by_key.entry(merge_key(change)).or_insert(index);
        }
        Self { changes, by_key, ..Self::default() }
    }

    /// Moves the impacts of an unchanged NamespacedCloudProfile to its parent. Those that concern
    /// its `own` entries remain in `child`. `own_types` are the machine types that it defines.
    pub(crate) fn take_inherited(
        &mut self,
        child: &mut Vec<Impact<'a>>,
        own: impl Fn(&Impact<'a>) -> bool,
        own_types: &BTreeSet<&str>,
    ) {
        for change in std::mem::take(child) {
            if change.kind() == ImpactKind::Stuck && self.extend_dead_end(&change, own_types) {
                continue;
            }
            let Some(change) = self.add_if(change, is_per_pool) else {
                continue;
            };
            let is_own = own(&change);
            if is_own && change.causes.contains(&ImpactCause::ReorderedVocabulary) {
                self.machine_types.extend(change.machine_types.iter().copied());
                self.images.extend(change.images.iter().copied());
            }
            if is_own || !change.pools.is_empty() {
                child.push(change);
            }
        }
    }

    /// Adds the pools of a project's dead end to the parent's, if that has the same machine types
    /// apart from `own_types`. Returns whether it has.
    fn extend_dead_end(&mut self, impact: &Impact<'a>, own_types: &BTreeSet<&str>) -> bool {
        let mut key = merge_key(impact);
        for cause in key.causes.iter_mut().filter(|cause| **cause == ImpactCause::ChangedParent) {
            *cause = ImpactCause::ChangedLists;
        }
        key.causes.dedup();
        key.machine_types.retain(|name| !own_types.contains(name));
        let Some(known) = self.by_key.get(&key).map(|index| &mut self.changes[*index]) else {
            return false;
        };
        known.pools.extend(&impact.pools);
        true
    }

    pub(super) fn add(&mut self, impact: Impact<'a>) {
        self.add_if(impact, |_| true);
    }

    /// Merges an impact into one with the same key, or adds it if `may_add` allows. Otherwise returns
    /// it.
    fn add_if(
        &mut self,
        impact: Impact<'a>,
        may_add: impl Fn(&Impact<'a>) -> bool,
    ) -> Option<Impact<'a>> {
        let key = merge_key(&impact);
        match self.by_key.get(&key).and_then(|index| self.changes.get_mut(*index)) {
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
            None if may_add(&impact) => {
                self.by_key.insert(key, self.changes.len());
                self.changes.push(impact);
                None
            }
            None => Some(impact),
        }
    }

    /// Returns the merged impacts in report order.
    pub(crate) fn finish(mut self) -> Vec<Impact<'a>> {
        for change in &mut self.changes {
            if is_per_pool(change) {
                deduplicate_names(change);
            } else if change.is_reordering() {
                self.machine_types.extend(std::mem::take(&mut change.machine_types));
                self.images.extend(std::mem::take(&mut change.images));
                change.machine_types.extend(&self.machine_types);
                change.images.extend(&self.images);
            }
        }
        let mut changes: Vec<Impact<'a>> = Vec::with_capacity(self.changes.len());
        // Groups image versions that become incompatible with the same machine types.
        let mut by_incompatibility: HashMap<IncompatibilityKey<'a>, usize> = HashMap::new();
        for change in self.changes {
            if change.kind() == ImpactKind::Impossible && change.entry.is_none() {
                let index = *by_incompatibility
                    .entry((
                        change.causes.clone(),
                        change.rejection_scope(),
                        change.machine_types.clone(),
                    ))
                    .or_insert(changes.len());
                if let Some(known) = changes.get_mut(index) {
                    known.images.extend(&change.images);
                    known.pools.extend(&change.pools);
                    deduplicate_names(known);
                    continue;
                }
            }
            changes.push(change);
        }
        merge_removals(&mut changes);
        for change in &mut changes {
            change.machine_types.stable_sort_by(|a, b| compare_naturally(a, b));
        }
        sort_changes(&mut changes);
        changes
    }
}

/// Sorts and deduplicates the names in an impact.
fn deduplicate_names(impact: &mut Impact<'_>) {
    sort_images(impact);
    impact.machine_types.stable_sort_by(|a, b| compare_naturally(a, b));
    impact.machine_types.dedup();
    impact.volume_types.sort_unstable();
    impact.volume_types.dedup();
    impact.regions.stable_sort_by(|a, b| compare_naturally(a, b));
    impact.regions.dedup();
    impact.images.dedup();
}

fn sort_images(impact: &mut Impact<'_>) {
    // Provider image changes refer to `images` by index.
    if impact.moves().is_empty() {
        impact.images.stable_sort_by(|a, b| natural_all([a.0, a.1], [b.0, b.1]));
    }
}

/// Lists the regions of affected worker pools first.
fn list_used_regions_first(impact: &mut Impact<'_>) {
    let used: BTreeSet<&str> = impact.pools.iter().map(|pool| pool.region).collect();
    if impact.regions.len() > 1 && !used.is_empty() {
        impact.regions.stable_sort_by_key(|region| !used.contains(region));
        if let Some(moves) = impact.artifact_replacements_mut() {
            moves.stable_sort_by_key(|moved| (moved.image, !used.contains(moved.region)));
        }
    }
}

/// Merges the removal of an entry into the impact for the worker pools that it invalidates.
pub(super) fn merge_removals(impacts: &mut Vec<Impact<'_>>) {
    let mut removed: HashMap<ImpactEntry<'_>, usize> = HashMap::new();
    for (index, impact) in impacts.iter().enumerate() {
        if let (true, Some(entry)) = (impact.is_removed(), &impact.entry) {
            removed.entry(entry.clone()).or_insert(index);
        }
    }
    let mut reported = HashSet::new();
    for index in 0..impacts.len() {
        let impact = &impacts[index];
        let known = impact.entry.as_ref().and_then(|entry| removed.get(entry));
        if let (ImpactKind::Removed, Some(known)) = (impact.kind(), known.copied()) {
            let pools = std::mem::take(&mut impacts[index].pools);
            impacts[known].pools.extend(pools);
            reported.insert(index);
        }
    }
    let mut index = 0..;
    impacts.retain(|_| index.next().is_none_or(|index| !reported.contains(&index)));
    drop_covered_changes(impacts);
}

/// Drops property changes that an impact on invalidated worker pools already covers.
fn drop_covered_changes(impacts: &mut Vec<Impact<'_>>) {
    let mut reported: BTreeMap<(ImpactEntry<'_>, ImpactCause), TypeNames<'_>> = BTreeMap::new();
    for impact in impacts.iter().filter(|impact| impact.kind() == ImpactKind::Impossible) {
        if let (Some(entry), Some(cause)) = (&impact.entry, impact.causes.first()) {
            let (machine_types, volume_types) =
                reported.entry((entry.clone(), *cause)).or_default();
            machine_types.extend(&impact.machine_types);
            volume_types.extend(&impact.volume_types);
        }
    }
    impacts.retain(|impact| {
        let (ImpactKind::Changed, Some(entry), Some(cause)) =
            (impact.kind(), &impact.entry, impact.causes.first())
        else {
            return true;
        };
        let Some((machine_types, volume_types)) = reported.get(&(entry.clone(), *cause)) else {
            return true;
        };
        let covered = |names: &[&str], reported: &BTreeSet<&str>| {
            names.iter().all(|name| reported.contains(name))
        };
        !(covered(&impact.machine_types, machine_types)
            && covered(&impact.volume_types, volume_types))
    });
}

/// Sorts the machine types of each impact by name. The list of `profile` already knows that order.
pub(super) fn sort_machine_types(impacts: &mut [Impact<'_>], profile: &CloudProfile<'_>) {
    let ranks = LazyCell::new(|| profile.machine_types.rank_by_name());
    let lists = impacts.iter_mut().map(|impact| &mut impact.machine_types);
    for names in lists.filter(|names| names.len() > 1) {
        let rank = |(index, name): (usize, &&str)| {
            Some((ranks[profile.machine_types.position(name)?], index))
        };
        if let Some(mut ranked) = names.iter().enumerate().map(rank).collect::<Option<Vec<_>>>() {
            ranked.sort_unstable();
            *names = ranked.into_iter().map(|(_, index)| names[index]).collect();
        } else {
            names.stable_sort_by(|a, b| compare_naturally(a, b));
        }
    }
}

/// Sorts impacts by severity and entry, and their images and pools by name.
pub(super) fn sort_changes(impacts: &mut [Impact<'_>]) {
    let by_entry = |a: &Impact<'_>, b: &Impact<'_>| match (&a.entry, &b.entry) {
        (Some(a), Some(b)) => {
            a.list.cmp(&b.list).then_with(|| natural_all([a.of, &a.name], [b.of, &b.name]))
        }
        (a, b) => a.is_some().cmp(&b.is_some()),
    };
    impacts.stable_sort_by(|a, b| {
        (a.kind(), &a.causes).cmp(&(b.kind(), &b.causes)).then_with(|| by_entry(a, b))
    });
    for impact in impacts {
        sort_images(impact);
        list_used_regions_first(impact);
        impact.pools.stable_sort_by(AffectedPool::compare_by_name);
        // A pool can be affected through both its machine type and its volume type.
        impact.pools.dedup();
    }
}
