//! Pairs the objects of two revisions, and computes the impacts of each pair.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::forecast::{ProfileEdits, ProfileEditsCache};
use cpcap_analysis::landscape::pairing::{AmbiguousGroup, ObjectId, ObjectKey, RevisionPairing};
use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, ProfileObjects};
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::uses::{DanglingReference, ProfileUses, UsageIndex};
use cpcap_base::config::Settings;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::pool::Detach as _;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_base::threads;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::matching::Matcher;

use crate::impact::{
    self, AffectedPool, CompareOptions, Impact, InheritedResults, ObjectImpact, ProfileRevision,
    ReferencingShoot, SharedResults,
};
use crate::plan::fields::field_edits::add_field_edits;
use crate::plan::pairs::deletions::UndeletedShoot;
use crate::plan::pairs::inherited::{self, compare_names};
use crate::plan::pairs::projects::add_project_effects;
use crate::plan::pairs::removals::Removal;
use crate::plan::pairs::selection::FileSelection;
use crate::plan::pairs::shoots::compare_shoots;
use crate::plan::pairs::stored_shoots::StoredShoots;
use crate::plan::pairs::synchronized_images::take_uncertain_risks;
use crate::plan::pairs::unchanged_children::{
    Family, UnchangedChild, group_by_parent, merge_profiles,
};
use crate::plan::pairs::unreadable::HiddenObjects;
use crate::plan::results::changed::UncertainRisks;
use crate::plan::results::merged_profiles::ChildRevisions;
use crate::plan::results::question::OpenQuestion;
use crate::plan::{ChangeState, ChangedObject, DanglingReferences};

/// The old and the new revision of an object. Either may be absent.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ObjectPair<'a> {
    pub state: ChangeState,
    pub old: Option<&'a DecodedObject<'a>>,
    pub new: Option<&'a DecodedObject<'a>>,
    /// Whether the object is selected for the report, rather than context.
    pub is_selected: bool,
}

impl<'a> ObjectPair<'a> {
    /// The new object, or the old one if it is removed.
    pub(crate) fn item(&self) -> Option<&'a DecodedObject<'a>> {
        self.new.or(self.old)
    }

    /// Whether the object is selected, and is added, removed or modified.
    pub(crate) fn is_selected_change(&self) -> bool {
        self.is_selected && self.state != ChangeState::Same
    }

    /// Whether the object is selected, and no longer exists under its old name.
    fn is_selected_removal(&self) -> bool {
        self.is_selected && matches!(self.state, ChangeState::Removed | ChangeState::Renamed)
    }

    /// The old and the new revision, if the object is selected and is modified under the same name.
    pub(crate) fn selected_update(&self) -> Option<Revisions<&'a DecodedObject<'a>>> {
        (self.is_selected && self.state == ChangeState::Changed)
            .then_some(Revisions::new(self.old?, self.new?))
    }

    /// Whether the absent revision may be in an unreadable document.
    pub(crate) fn may_be_hidden(&self, before: &HiddenObjects, after: &HiddenObjects) -> bool {
        let may_contain = |hidden: &HiddenObjects, item: Option<&DecodedObject<'_>>| {
            item.is_some_and(|item| {
                let (kind, namespace, name) = item.key();
                hidden.may_contain(kind, namespace, name)
            })
        };
        match self.state {
            ChangeState::Removed => may_contain(after, self.old),
            ChangeState::Added => may_contain(before, self.new),
            ChangeState::Changed | ChangeState::Renamed | ChangeState::Same => false,
        }
    }
}

/// Returns the pairs sorted by name, and the objects that cannot be paired. If each revision is a
/// single file, the only objects of a kind are paired regardless of their names.
pub(crate) fn pair_objects<'a>(
    old: &'a Landscape<'a>,
    new: &'a Landscape<'a>,
    are_files: bool,
    selection: FileSelection<'_>,
) -> (Vec<ObjectPair<'a>>, Vec<AmbiguousGroup<'a>>) {
    let RevisionPairing { pairs, ambiguous } = RevisionPairing::new(old, new);
    let to_pair = |(old, new): (Option<&'a DecodedObject<'a>>, Option<&'a DecodedObject<'a>>)| {
        let state = match (old, new) {
            (Some(old), Some(new)) if old.is_equivalent(new) => ChangeState::Same,
            (Some(_), Some(_)) => ChangeState::Changed,
            (_, None) => ChangeState::Removed,
            (None, _) => ChangeState::Added,
        };
        ObjectPair {
            state,
            old,
            new,
            is_selected: [old, new].into_iter().flatten().any(|item| selection.contains(item.file)),
        }
    };
    let mut objects: Vec<ObjectPair<'a>> = pairs.into_iter().map(to_pair).collect();
    if are_files {
        pair_renamed(old, new, &mut objects);
    }
    (objects, ambiguous)
}

/// The objects that the change removes, including those that are not selected.
pub(crate) fn removed_objects<'a>(pairs: &[ObjectPair<'a>]) -> BTreeSet<ObjectId<'a>> {
    let removed = pairs.iter().filter(|pair| pair.state == ChangeState::Removed);
    let ids = removed.filter_map(|pair| Some(pair.old?.object_id()));
    ids.collect()
}

/// Pairs the only old and new object of a kind if their names differ.
fn pair_renamed<'a>(
    old: &'a Landscape<'a>,
    new: &'a Landscape<'a>,
    pairs: &mut Vec<ObjectPair<'a>>,
) {
    for kind in ObjectKind::ALL {
        if let (Some(before), Some(after)) = (old.only(kind), new.only(kind))
            && before.key() != after.key()
        {
            pairs.retain(|pair| pair.item().is_none_or(|item| item.object.kind != kind));
            pairs.push(ObjectPair {
                state: ChangeState::Renamed,
                old: Some(before),
                new: Some(after),
                is_selected: true,
            });
            pairs.stable_sort_by_key(|pair| pair.item().map(DecodedObject::key));
        }
    }
}

pub(crate) struct ComparedRevisions<'a> {
    pub old: &'a Landscape<'a>,
    pub new: &'a Landscape<'a>,
    pub context: &'a Landscape<'a>,
    pub snapshots: Revisions<Snapshot<'a>>,
    pub stored_shoots: StoredShoots<'a>,
    pub undeleted_shoots: Vec<UndeletedShoot<'a>>,
    pub sources: &'a Sources,
    pub settings: &'a Settings,
    pub options: CompareOptions,
    pub inherited_results: InheritedResults,
}

/// The objects that a change concerns.
pub(crate) struct ComparisonInputs<'a> {
    changed: Vec<ObjectComparison<'a>>,
    /// The added and edited NamespacedCloudProfiles, whose merges are not kept.
    children: Vec<(ObjectComparison<'a>, ChildRevisions<'a>)>,
    families: Vec<Family<'a>>,
}

/// The inputs for comparing one changed object.
struct ObjectComparison<'a> {
    pair: ObjectPair<'a>,
    item: &'a DecodedObject<'a>,
    /// The Shoots that reference it in both revisions.
    users: Vec<ReferencingShoot<'a>>,
    /// The Shoots whose missing NamespacedCloudProfile may inherit from it.
    orphans: Vec<ReferencingShoot<'a>>,
    /// The stored and the merged object, for a Shoot whose manifests do not determine them.
    stored_shoot: Option<Revisions<&'a DecodedObject<'a>>>,
    /// The objects that still reference the removed or renamed profile.
    referrers: DanglingReferences<'a>,
    /// Whether another object of the same revision has this kind and name.
    has_namesake: bool,
    /// Both revisions of a CloudProfile.
    profiles: Option<Box<Revisions<EffectiveProfile<'a>>>>,
    /// What differs between the effective profiles.
    edits: ProfileEdits<'a>,
}

/// The matchers of both revisions.
pub(crate) type MatcherPair<'a> = Option<Box<Revisions<Matcher<'a, 'a>>>>;

impl<'a> ComparedRevisions<'a> {
    /// The profile or parent that an object refers to in the new revision.
    pub(crate) fn referenced_profile(
        &self,
        item: &DecodedObject<'a>,
    ) -> Option<&'a DecodedObject<'a>> {
        let after = &self.snapshots.new;
        let position = after.index().referred_by(item)?;
        after.objects().get(position).copied()
    }

    pub(crate) fn classify_removal(&self, pair: &ObjectPair<'a>) -> Removal {
        match (pair.state, Revisions::new(pair.old, pair.new).transpose()) {
            (ChangeState::Removed, _) if pair.old.and_then(|old| old.body.profile()).is_some() => {
                Removal::OfferedEntries
            }
            (ChangeState::Changed, Some(items)) => {
                Removal::between(items, &self.snapshots, self.settings.now)
            }
            _ => Removal::Nothing,
        }
    }

    /// The Shoots that keep using a profile although their manifests are removed.
    fn undeleted_users(
        &self,
        profile: ObjectPair<'a>,
    ) -> impl Iterator<Item = ReferencingShoot<'a>> {
        let id = profile.old.map(DecodedObject::object_id);
        let users = self.undeleted_shoots.iter().filter(move |shoot| {
            let used = self.snapshots.old.locate_profile(shoot.manifest);
            used.is_ok_and(|used| Some(used.item.object_id()) == id)
        });
        users.map(|shoot| ReferencingShoot {
            old: shoot.content,
            new: shoot.content,
            changed: false,
        })
    }

    /// Both revisions of a Shoot, unless it is new or references another profile than before.
    fn pair_user(
        &self,
        shoot: &'a DecodedObject<'a>,
        pairs_by_id: &HashMap<ObjectId<'a>, &ObjectPair<'a>>,
    ) -> Option<ReferencingShoot<'a>> {
        // A first manifest does not make a stored Shoot new. Behind a create-only one, the stored
        // Shoot is a user of its own.
        let stored = self.stored_shoots.get(&shoot.object_id());
        let is_stored = stored.is_some() && !shoot.is_create_only(self.sources);
        let pair = pairs_by_id.get(&shoot.object_id());
        let user = referencing_shoot(shoot, pair.filter(|pair| pair.old.is_some() || !is_stored))?;
        Some(match stored {
            Some(&Revisions { old, new }) => ReferencingShoot { old, new, ..user },
            None => user,
        })
    }

    /// The Shoots that reference a profile directly in both revisions.
    fn list_users(
        &self,
        pair: ObjectPair<'a>,
        pairs_by_id: &HashMap<ObjectId<'a>, &ObjectPair<'a>>,
        uses_by_id: &HashMap<ObjectId<'a>, &ProfileUses<'a>>,
    ) -> Vec<ReferencingShoot<'a>> {
        let uses = pair.item().and_then(|item| uses_by_id.get(&item.object_id()));
        let shoots = uses
            .into_iter()
            .flat_map(|uses| &uses.shoots)
            .filter(|shoot| shoot.through.is_none() && pair.state != ChangeState::Renamed);
        shoots
            .filter_map(|shoot| self.pair_user(shoot.item, pairs_by_id))
            .chain(self.undeleted_users(pair))
            .collect()
    }

    /// Prepares the comparison of each changed object, and of each child of a changed profile.
    pub(crate) fn prepare_comparisons(&'a self, pairs: &[ObjectPair<'a>]) -> ComparisonInputs<'a> {
        let uses = self.snapshots.new.index_references();
        let uses_by_id: HashMap<ObjectId<'a>, &ProfileUses<'a>> =
            uses.profiles.iter().map(|uses| (uses.item.object_id(), uses)).collect();
        let pairs_by_id: HashMap<ObjectId<'a>, &ObjectPair<'a>> =
            pairs.iter().filter_map(|pair| Some((pair.item()?.object_id(), pair))).collect();
        let before = pairs
            .iter()
            .any(ObjectPair::is_selected_removal)
            .then(|| OldReferences::new(self.snapshots.old.index_references(), pairs));
        let same_name: HashSet<ObjectKey<'a>> = [self.old, self.new]
            .into_iter()
            .flat_map(|side| find_duplicate_keys(side.items.iter().chain(&self.context.items)))
            .collect();
        let children = self.list_affected_children(pairs, &pairs_by_id, &uses_by_id);
        let mut edits = ProfileEditsCache::default();
        let children = children.into_iter().filter_map(|pair| {
            let items = Revisions::new(pair.old?, pair.new?);
            Some(UnchangedChild {
                items,
                users: self.list_users(pair, &pairs_by_id, &uses_by_id),
                has_namesake: same_name.contains(&items.new.key()),
            })
        });
        let families = group_by_parent(children.collect(), &self.snapshots, &mut edits);
        let prepare = |pair: ObjectPair<'a>| -> Option<ObjectComparison<'a>> {
            let item = pair.item()?;
            // A removal raises the question about them without a forecast.
            let may_harm_orphans = pair.state == ChangeState::Changed
                && !uses.dangling.is_empty()
                && self.classify_removal(&pair) == Removal::Nothing;
            let orphans = may_harm_orphans.then(|| self.snapshots.new.orphaned_shoots(item));
            let items = Revisions::new(pair.old, pair.new).transpose();
            let located = items.and_then(|items| self.locate_profiles(items));
            let profiles = if item.object.kind == ObjectKind::CloudProfile {
                items.and_then(|items| merge_profiles(items, &self.snapshots))
            } else {
                None
            };
            let referrers = match (pair.old, &before) {
                (Some(old), Some(before)) if pair.is_selected_removal() => {
                    before.find_dangling(old, &uses)
                }
                _ => DanglingReferences::default(),
            };
            Some(ObjectComparison {
                pair,
                item,
                users: self.list_users(pair, &pairs_by_id, &uses_by_id),
                orphans: orphans
                    .into_iter()
                    .flatten()
                    .filter_map(|shoot| self.pair_user(shoot, &pairs_by_id))
                    .collect(),
                stored_shoot: self.stored_shoots.get(&item.object_id()).copied(),
                referrers,
                has_namesake: same_name.contains(&item.key()),
                edits: located
                    .map(|located| {
                        edits.compare_objects(
                            located.map(|profile| profile.item),
                            located.map(|profile| profile.parent),
                        )
                    })
                    .unwrap_or_default(),
                profiles: profiles.map(Box::new),
            })
        };
        let changed = pairs.iter().copied().filter(ObjectPair::is_selected_change);
        let (children, changed): (Vec<_>, Vec<_>) = changed
            .filter_map(prepare)
            .partition(|job| as_namespaced(job.item).is_some() && job.pair.new.is_some());
        let add_revisions = |job: ObjectComparison<'a>| {
            let items = Revisions::new(job.pair.old, job.pair.new);
            (job, ChildRevisions { items, snapshots: &self.snapshots })
        };
        ComparisonInputs {
            changed,
            children: children.into_iter().map(add_revisions).collect(),
            families,
        }
    }

    /// Returns `None` for a Shoot, or if a parent is missing.
    fn locate_profiles(
        &self,
        items: Revisions<&'a DecodedObject<'a>>,
    ) -> Option<Revisions<ProfileObjects<'a>>> {
        let locate = |side| self.snapshots[side].nearest_profile(items[side])?.ok();
        (!items.new.is_shoot()).then(|| Revisions::from_fn(locate).transpose())?
    }

    fn compare_children(
        &'a self,
        children: &'a [(ObjectComparison<'a>, ChildRevisions<'a>)],
    ) -> Vec<ChangedObject<'a>> {
        let snapshots = &self.snapshots;
        visit_merged(
            [&snapshots.old, &snapshots.new],
            children,
            |(job, _)| [job.pair.old, job.pair.new],
            |[old, new], group| {
                let profiles = Revisions::new(old, new);
                group.iter().map(|(job, child)| self.compare_child(job, child, profiles)).collect()
            },
        )
    }

    fn compare_child(
        &'a self,
        job: &'a ObjectComparison<'a>,
        child: &'a ChildRevisions<'a>,
        profiles: Revisions<Option<&EffectiveProfile<'a>>>,
    ) -> ChangedObject<'a> {
        let snapshots = &self.snapshots;
        let mut object = describe_object(job);
        if job.pair.old.is_none()
            && let Some(new) = profiles.new
            && let Some(parent) = new.parent.and_then(|parent| snapshots.new.keep_effective(parent))
        {
            // Before a new project, there was its parent. No Shoot used the project then, so only
            // what its machine types lose counts.
            let edits = ProfileEdits::for_new_project(job.item);
            let impact = self.compare_profiles(Revisions::new(parent, new), &edits, &[]);
            let ObjectImpact { releases, losses, profile, .. } = impact;
            object.set_impact(ObjectImpact {
                releases,
                losses,
                profile,
                ..ObjectImpact::default()
            });
        }
        let profiles = profiles.transpose();
        if let Some(profiles) = profiles {
            object.set_impact(self.compare_profiles(profiles, &job.edits, &job.users));
            add_field_edits(&mut object, profiles.map(|profile| profile.item), Some(profiles.new));
        }
        object.child = Some(child);
        object.lacks_flavors =
            profiles.is_some_and(|profiles| lacks_flavors(profiles.new, &snapshots.new));
        object
    }

    fn compare_profiles(
        &'a self,
        profiles: Revisions<&EffectiveProfile<'a>>,
        edits: &ProfileEdits<'a>,
        users: &[ReferencingShoot<'a>],
    ) -> ObjectImpact<'a> {
        let matchers = profiles.map(|effective| Matcher::new(&effective.profile));
        let Revisions { old, new } = Revisions::from_fn(|side| {
            ProfileRevision::new(profiles[side], &matchers[side], self.settings.now)
        });
        let inherited = Some(&self.inherited_results);
        let shared = SharedResults { inherited, ..SharedResults::default() };
        impact::profile_changes(&old, &new, edits, users, shared, self.options)
            .detach(&self.snapshots.new.text)
    }

    /// The unchanged children of changed profiles that have entries or Shoots.
    fn list_affected_children(
        &self,
        pairs: &[ObjectPair<'a>],
        pairs_by_id: &HashMap<ObjectId<'a>, &ObjectPair<'a>>,
        uses_by_id: &HashMap<ObjectId<'a>, &ProfileUses<'a>>,
    ) -> Vec<ObjectPair<'a>> {
        let parents = pairs
            .iter()
            .filter_map(|pair| uses_by_id.get(&pair.selected_update()?.new.object_id()));
        let children: BTreeSet<_> =
            parents.flat_map(|uses| &uses.children).map(|child| child.object_id()).collect();
        let mut affected = Vec::new();
        for child in &children {
            let Some(uses) = uses_by_id.get(child) else {
                continue;
            };
            let unchanged = ObjectPair {
                state: ChangeState::Same,
                old: Some(uses.item),
                new: Some(uses.item),
                is_selected: false,
            };
            let pair = pairs_by_id.get(child).map_or(unchanged, |pair| **pair);
            let is_relevant = !inherited::child_entries(uses.item).is_empty()
                || !uses.shoots.is_empty()
                || self.undeleted_users(pair).next().is_some();
            if pair.state == ChangeState::Same && is_relevant {
                affected.push(pair);
            }
        }
        affected
    }

    pub(crate) fn compare(
        &'a self,
        inputs: &'a ComparisonInputs<'a>,
        matchers: &'a [MatcherPair<'a>],
    ) -> Vec<ChangedObject<'a>> {
        let (shoots, others): (Vec<_>, Vec<_>) =
            inputs.changed.iter().zip(matchers).partition(|(job, _)| job.edited_shoot().is_some());
        let mut objects = threads::map_each(&others, 1, |(job, matchers)| {
            compare_profile(job, matchers, self.options)
        });
        let edits: Vec<_> = shoots.iter().filter_map(|(job, _)| job.edited_shoot()).collect();
        let impacts = compare_shoots(&edits, &self.snapshots, self.settings);
        for ((job, _), impact) in shoots.into_iter().zip(impacts) {
            objects.push(describe_shoot_edit(job, impact));
        }
        objects.extend(self.compare_children(&inputs.children));
        for family in &inputs.families {
            family.compare(&mut objects, self.options);
        }
        let mut objects = inherited::merge_into_parents(objects, |child| {
            let parents = self.snapshots.new.parents();
            let resolved = parents.find(child, as_namespaced(child)?, self.sources)?;
            Some(resolved.parent.item.object_id())
        });
        add_project_effects(&mut objects, &self.snapshots.new);
        for object in &mut objects {
            let sections = object.unanalyzed.iter().map(|field| &field.section);
            let sections: BTreeSet<_> = sections.collect();
            object.not_judged = sections.into_iter().cloned().collect();
        }
        mark_lacking_flavors(&mut objects, &self.snapshots.new);
        objects
    }
}

/// Marks the new profiles that omit flavors which their capability definitions require.
fn mark_lacking_flavors(objects: &mut [ChangedObject<'_>], snapshot: &Snapshot<'_>) {
    for object in objects {
        if let Some([_, profile]) = object.profiles {
            object.lacks_flavors = lacks_flavors(profile, snapshot);
        }
    }
}

fn lacks_flavors(profile: &EffectiveProfile<'_>, snapshot: &Snapshot<'_>) -> bool {
    let written = profile.written(snapshot.parents(), snapshot.sources);
    Vocabulary::new(&written.machine_capabilities).lacking(&written.machine_images) > 0
}

/// The keys shared by several objects.
fn find_duplicate_keys<'a>(
    items: impl Iterator<Item = &'a DecodedObject<'a>>,
) -> BTreeSet<ObjectKey<'a>> {
    let mut seen = HashSet::new();
    let mut duplicates = BTreeSet::new();
    for item in items {
        if !seen.insert(item.key()) {
            duplicates.insert(item.key());
        }
    }
    duplicates
}

impl<'a> ObjectComparison<'a> {
    /// Both revisions of a Shoot that is neither added nor removed.
    fn edited_shoot(&self) -> Option<Revisions<&'a DecodedObject<'a>>> {
        let manifests = Revisions::new(self.pair.old?, self.pair.new?);
        manifests.new.is_shoot().then(|| self.stored_shoot.unwrap_or(manifests))
    }
}

fn compare_profile<'m>(
    job: &'m ObjectComparison<'m>,
    matchers: &'m MatcherPair<'m>,
    options: CompareOptions,
) -> ChangedObject<'m> {
    let mut object = describe_object(job);
    if let (Some(profiles), Some(matchers)) = (job.profiles.as_deref(), matchers.as_deref()) {
        let revisions = Revisions::from_fn(|side| {
            ProfileRevision::new(&profiles[side], &matchers[side], options.now)
        });
        let Revisions { old, new } = &revisions;
        let shared = SharedResults::default();
        object
            .set_impact(impact::profile_changes(old, new, &job.edits, &job.users, shared, options));
        object.uncertain_risks.extend(find_orphan_risks(job, revisions.as_ref(), options));
        object.uncertain_risks.extend(take_uncertain_risks(&mut object.risks, &profiles.new));
        let items = profiles.as_ref().map(|profile| profile.item);
        add_field_edits(&mut object, items, Some(&profiles.new));
    }
    object
}

fn describe_shoot_edit<'m>(
    job: &'m ObjectComparison<'m>,
    impact: ObjectImpact<'m>,
) -> ChangedObject<'m> {
    let mut object = describe_object(job);
    object.set_impact(impact);
    if let Some(manifests) = Revisions::new(job.pair.old, job.pair.new).transpose() {
        add_field_edits(&mut object, manifests, None);
    }
    object
}

fn describe_object<'m>(job: &'m ObjectComparison<'m>) -> ChangedObject<'m> {
    let is_renamed = job.pair.state == ChangeState::Renamed;
    let mut object = ChangedObject {
        profiles: job.profiles.as_deref().map(|Revisions { old, new }| [old, new]),
        other: if is_renamed { job.pair.old } else { None },
        lost: job.referrers.clone(),
        previous: job.pair.old,
        ..ChangedObject::new(job.item, job.pair.state, job.has_namesake)
    };
    if object.is_removed_in_use() {
        let pools = job.referrers.shoots.iter().map(|shoot| AffectedPool::whole(shoot));
        object.impacts.push(Impact::for_removed_profile(job.item.name_at(), pools.collect()));
    }
    object
}

/// Forecasts the orphaned Shoots as if their NamespacedCloudProfiles only inherited from this profile.
fn find_orphan_risks<'m>(
    job: &ObjectComparison<'m>,
    Revisions { old, new }: Revisions<&ProfileRevision<'m>>,
    options: CompareOptions,
) -> Option<UncertainRisks<'m>> {
    if job.orphans.is_empty() {
        return None;
    }
    let risks = impact::profile_changes(
        old,
        new,
        &job.edits,
        &job.orphans,
        SharedResults::default(),
        options,
    )
    .risks;
    let pools = risks.iter().flat_map(|risk| &risk.pools);
    let at_risk: HashSet<_> = pools.map(|pool| pool.at).collect();
    let shoots: Vec<_> = job
        .orphans
        .iter()
        .map(|shoot| shoot.new)
        .filter(|shoot| at_risk.contains(&shoot.name_at()))
        .collect();
    (!shoots.is_empty()).then(|| UncertainRisks {
        risks,
        question: OpenQuestion::missing_profiles(job.item, &shoots),
    })
}

/// Returns a Shoot as a user of its profile, unless it is new or switches profiles.
fn referencing_shoot<'a>(
    new: &'a DecodedObject<'a>,
    pair: Option<&&ObjectPair<'a>>,
) -> Option<ReferencingShoot<'a>> {
    let Some(pair) = pair else {
        return Some(ReferencingShoot { old: new, new, changed: false });
    };
    let old = pair.old?;
    let stays =
        pair.state != ChangeState::Renamed && profile_reference(old) == profile_reference(new);
    stays.then_some(ReferencingShoot { old, new, changed: pair.state == ChangeState::Changed })
}

/// Builds the matchers for each changed object.
pub(crate) fn build_matchers<'m>(inputs: &'m ComparisonInputs<'m>) -> Vec<MatcherPair<'m>> {
    let build = |job: &'m ObjectComparison<'m>| {
        let profiles = job.profiles.as_deref()?.as_ref();
        Some(Box::new(profiles.map(|effective| Matcher::new(&effective.profile))))
    };
    inputs.changed.iter().map(build).collect()
}

/// The references in the old revision, and what becomes of the referencing objects.
struct OldReferences<'a> {
    uses: UsageIndex<'a>,
    /// Maps each old object to its new revision, or to `None` if it is removed.
    successors: BTreeMap<ObjectId<'a>, Option<&'a DecodedObject<'a>>>,
    /// The objects of the new revision that already existed.
    existing: BTreeSet<ObjectId<'a>>,
}

impl<'a> OldReferences<'a> {
    fn new(uses: UsageIndex<'a>, pairs: &[ObjectPair<'a>]) -> Self {
        let now = pairs.iter().filter_map(|pair| Some((pair.old?.object_id(), pair.new))).collect();
        let known = pairs
            .iter()
            .filter(|pair| pair.old.is_some())
            .filter_map(|pair| Some(pair.new?.object_id()))
            .collect();
        Self { uses, successors: now, existing: known }
    }

    /// The objects that still reference a removed profile, even if another profile has its name.
    fn find_dangling(
        &self,
        old: &DecodedObject<'a>,
        after: &UsageIndex<'a>,
    ) -> DanglingReferences<'a> {
        let kind = old.object.kind;
        let meta = &old.object.meta;
        let old_uses =
            self.uses.profiles.iter().find(|uses| uses.item.object_id() == old.object_id());
        let users = old_uses.into_iter().flat_map(|uses| {
            let shoots =
                uses.shoots.iter().filter(|shoot| shoot.through.is_none()).map(|shoot| shoot.item);
            uses.children.iter().copied().chain(shoots)
        });
        let find_remaining =
            |user: &'a DecodedObject<'a>| match self.successors.get(&user.object_id()) {
                Some(new) => new.filter(|new| profile_reference(new) == profile_reference(user)),
                None => Some(user),
            };
        let mut referrers: Vec<&'a DecodedObject<'a>> = users.filter_map(find_remaining).collect();
        // New objects had no reference in the old revision, so match them by name.
        let refers_to_removed = |dangling: &&DanglingReference<'a>| {
            let same = dangling.kind == kind.as_str()
                && dangling.name == *meta.name
                && !self.existing.contains(&dangling.item.object_id());
            same && (!kind.namespaced() || *dangling.item.object.meta.namespace == *meta.namespace)
        };
        let new_users = after.dangling.iter().filter(refers_to_removed);
        referrers.extend(new_users.map(|dangling| dangling.item));
        referrers.stable_sort_by(|a, b| {
            compare_names(a, b).then_with(|| a.object_id().cmp(&b.object_id()))
        });
        referrers.dedup_by_key(|item| item.object_id());
        let (shoots, children) =
            referrers.into_iter().partition(|item| item.object.kind == ObjectKind::Shoot);
        DanglingReferences { shoots, children }
    }
}

/// The kind and name of an object's profile or parent.
fn profile_reference<'a>(item: &DecodedObject<'a>) -> Option<(Option<ObjectKind>, &'a str)> {
    match &item.body {
        ObjectSpec::Shoot(profile) => {
            profile.map(|reference| (reference.object_kind(), *reference.name))
        }
        ObjectSpec::NamespacedCloudProfile(child) => {
            Some((Some(ObjectKind::CloudProfile), *child.parent.name))
        }
        ObjectSpec::CloudProfile(_) => None,
    }
}
