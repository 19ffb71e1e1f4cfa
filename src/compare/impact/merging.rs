//! Merges impacts with the same effect and cause across machine types, image versions and worker
//! pools. Effects on the Shoots of a NamespacedCloudProfile are merged into its parent's.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use crate::base::model::natural::{compare_naturally, natural_all};
use crate::base::sort::StableSort as _;
use crate::compare::impact::{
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

fn merge_key<'a>(change: &Impact<'a>) -> ImpactMergeKey<'a> {
    let is_merged = is_per_pool(change);
    let mut artifacts = change.moves().to_vec();
    artifacts.sort_unstable();
    ImpactMergeKey {
        kind: change.kind(),
        causes: change.causes.clone(),
        entry: change.entry.clone(),
        outcome: (change.before.clone(), change.after.clone()),
        missing_upgrade_path: change.missing_upgrade_path().cloned(),
        rejection: (change.rejection_scope(), change.missing().map(|missing| missing.why.code())),
        machine_types: if is_merged { Vec::new() } else { change.machine_types.clone() },
        // A removed entry is one impact for all images, whereas incompatibility is per version.
        images: if is_merged && change.entry.is_some() {
            Vec::new()
        } else {
            change.images.clone()
        },
        artifacts,
    }
}

/// Whether the impact is computed per worker pool and merged afterwards.
fn is_per_pool(change: &Impact<'_>) -> bool {
    matches!(change.kind(), ImpactKind::Impossible | ImpactKind::Maintenance)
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
    /// its `own` entries remain in `child`.
    pub(crate) fn take_inherited(
        &mut self,
        child: &mut Vec<Impact<'a>>,
        own: impl Fn(&Impact<'a>) -> bool,
    ) {
        for change in std::mem::take(child) {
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

    pub(super) fn add(&mut self, change: Impact<'a>) {
        self.add_if(change, |_| true);
    }

    /// Merges an impact into one with the same key, or adds it if `may_add` allows. Otherwise returns
    /// it.
    fn add_if(
        &mut self,
        change: Impact<'a>,
        may_add: impl Fn(&Impact<'a>) -> bool,
    ) -> Option<Impact<'a>> {
        let key = merge_key(&change);
        match self.by_key.get(&key).and_then(|index| self.changes.get_mut(*index)) {
            Some(known) => {
                if is_per_pool(known) {
                    known.machine_types.extend(&change.machine_types);
                    known.images.extend(&change.images);
                    known.volume_types.extend(&change.volume_types);
                    known.regions.extend(&change.regions);
                }
                known.pools.extend(&change.pools);
                None
            }
            None if may_add(&change) => {
                self.by_key.insert(key, self.changes.len());
                self.changes.push(change);
                None
            }
            None => Some(change),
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
        sort_changes(&mut changes);
        changes
    }
}

/// Sorts and deduplicates the names in an impact.
fn deduplicate_names(change: &mut Impact<'_>) {
    sort_names(change);
    change.machine_types.dedup();
    change.volume_types.sort_unstable();
    change.volume_types.dedup();
    change.regions.stable_sort_by(|a, b| compare_naturally(a, b));
    change.regions.dedup();
    change.images.dedup();
}

fn sort_names(change: &mut Impact<'_>) {
    change.machine_types.stable_sort_by(|a, b| compare_naturally(a, b));
    // Provider image changes refer to `images` by index.
    if change.moves().is_empty() {
        change.images.stable_sort_by(|a, b| natural_all([a.0, a.1], [b.0, b.1]));
    }
}

/// Lists the regions of affected worker pools first.
fn list_used_regions_first(change: &mut Impact<'_>) {
    let used: BTreeSet<&str> = change.pools.iter().map(|pool| pool.region).collect();
    if change.regions.len() > 1 && !used.is_empty() {
        change.regions.stable_sort_by_key(|region| !used.contains(region));
        if let Some(moves) = change.artifact_replacements_mut() {
            moves.stable_sort_by_key(|moved| (moved.image, !used.contains(moved.region)));
        }
    }
}

/// Merges the removal of an entry into the impact for the worker pools that it invalidates.
pub(super) fn merge_removals(changes: &mut Vec<Impact<'_>>) {
    let mut removed: HashMap<ImpactEntry<'_>, usize> = HashMap::new();
    for (index, change) in changes.iter().enumerate() {
        if let (true, Some(entry)) = (change.is_removed(), &change.entry) {
            removed.entry(entry.clone()).or_insert(index);
        }
    }
    let mut reported = HashSet::new();
    for index in 0..changes.len() {
        let change = &changes[index];
        let known = change.entry.as_ref().and_then(|entry| removed.get(entry));
        if let (ImpactKind::Removed, Some(known)) = (change.kind(), known.copied()) {
            let pools = std::mem::take(&mut changes[index].pools);
            changes[known].pools.extend(pools);
            reported.insert(index);
        }
    }
    let mut index = 0..;
    changes.retain(|_| index.next().is_none_or(|index| !reported.contains(&index)));
    drop_covered_changes(changes);
}

/// Drops property changes that an impact on invalidated worker pools already covers.
fn drop_covered_changes(changes: &mut Vec<Impact<'_>>) {
    let mut reported: BTreeMap<(ImpactEntry<'_>, ImpactCause), TypeNames<'_>> = BTreeMap::new();
    for change in changes.iter().filter(|change| change.kind() == ImpactKind::Impossible) {
        if let (Some(entry), Some(cause)) = (&change.entry, change.causes.first()) {
            let (machine_types, volume_types) =
                reported.entry((entry.clone(), *cause)).or_default();
            machine_types.extend(&change.machine_types);
            volume_types.extend(&change.volume_types);
        }
    }
    changes.retain(|change| {
        let (ImpactKind::Changed, Some(entry), Some(cause)) =
            (change.kind(), &change.entry, change.causes.first())
        else {
            return true;
        };
        let Some((machine_types, volume_types)) = reported.get(&(entry.clone(), *cause)) else {
            return true;
        };
        let covered = |names: &[&str], reported: &BTreeSet<&str>| {
            names.iter().all(|name| reported.contains(name))
        };
        !(covered(&change.machine_types, machine_types)
            && covered(&change.volume_types, volume_types))
    });
}

/// Sorts impacts by severity and entry, and their lists by name.
pub(super) fn sort_changes(changes: &mut [Impact<'_>]) {
    let by_entry = |a: &Impact<'_>, b: &Impact<'_>| match (&a.entry, &b.entry) {
        (Some(a), Some(b)) => {
            a.list.cmp(&b.list).then_with(|| natural_all([a.of, &a.name], [b.of, &b.name]))
        }
        (a, b) => a.is_some().cmp(&b.is_some()),
    };
    changes.stable_sort_by(|a, b| {
        (a.kind(), &a.causes).cmp(&(b.kind(), &b.causes)).then_with(|| by_entry(a, b))
    });
    for change in changes {
        sort_names(change);
        list_used_regions_first(change);
        change.pools.stable_sort_by(AffectedPool::compare_by_name);
        // A pool can be affected through both its machine type and its volume type.
        change.pools.dedup();
    }
}
