//! Pairs the objects of two revisions, and computes the impacts of each pair.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::Snapshot;
use crate::analysis::impact::harm::classify_changes;
use crate::analysis::impact::{
    self, AffectedPool, Change, Impact, ProfileRevision, ReferencingShoot,
};
use crate::analysis::landscape::pairing::{AmbiguousGroup, ObjectId, ObjectKey, RevisionPairing};
use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::parents::as_namespaced;
use crate::analysis::resolution::shoot_profiles::ShootProfiles;
use crate::analysis::uses::{DanglingReference, ProfileUses, UsageIndex};
use crate::base::config::Settings;
use crate::base::model::natural::natural_all;
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::source::{FileId, Sources};
use crate::base::threads;
use crate::gardener::capability::Vocabulary;
use crate::gardener::matching::Matcher;
use crate::ops::diff::{ChangeState, ChangedObject, DanglingReferences, ObjectDetails};

use crate::ops::diff::inherited;
use crate::ops::diff::shoots::{OneSide, ShootComparer};
use crate::ops::diff::stored_shoots::StoredShoots;
use crate::ops::diff::unanalyzed::find_unanalyzed_fields;
use crate::ops::diff::unreadable::HiddenObjects;

/// The old and the new revision of an object. Either may be absent.
#[derive(Clone, Copy, Debug)]
pub(super) struct ObjectPair<'a> {
    pub state: ChangeState,
    pub old: Option<&'a DecodedObject<'a>>,
    pub new: Option<&'a DecodedObject<'a>>,
    /// Whether the user asked about the object, as opposed to supplying it as context.
    pub asked: bool,
}

impl ObjectPair<'_> {
    /// Whether the absent revision may be in an unreadable document.
    pub(crate) fn may_be_hidden(&self, before: &HiddenObjects, after: &HiddenObjects) -> bool {
        let among = |hidden: &HiddenObjects, item: Option<&DecodedObject<'_>>| {
            item.is_some_and(|item| {
                let (kind, namespace, name) = item.key();
                hidden.may_hold(kind, namespace, name)
            })
        };
        match self.state {
            ChangeState::Removed => among(after, self.old),
            ChangeState::Added => among(before, self.new),
            ChangeState::Changed | ChangeState::Renamed | ChangeState::Same => false,
        }
    }
}

/// Returns the pairs sorted by name, and the objects that cannot be paired. If each revision is a
/// single file (`files`), the only objects of a kind are paired regardless of their names.
pub(super) fn pair_objects<'a>(
    old: &'a Landscape<'a>,
    new: &'a Landscape<'a>,
    files: bool,
    selected: impl Fn(FileId) -> bool,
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
            asked: [old, new]
                .into_iter()
                .flatten()
                .any(|item| selected(item.file)),
        }
    };
    let mut all: Vec<ObjectPair<'a>> = pairs.into_iter().map(to_pair).collect();
    if files {
        pair_renamed(old, new, &mut all);
    }
    (all, ambiguous)
}

/// Pairs the only old and new object of a kind if their names differ.
fn pair_renamed<'a>(old: &'a Landscape<'a>, new: &'a Landscape<'a>, all: &mut Vec<ObjectPair<'a>>) {
    for kind in ObjectKind::ALL {
        if let (Some(before), Some(after)) = (old.only(kind), new.only(kind))
            && before.key() != after.key()
        {
            let is = |item: Option<&DecodedObject<'_>>| {
                item.is_some_and(|item| item.object.kind == kind)
            };
            all.retain(|pair| !is(pair.old) && !is(pair.new));
            all.push(ObjectPair {
                state: ChangeState::Renamed,
                old: Some(before),
                new: Some(after),
                asked: true,
            });
            all.sort_by(|a, b| {
                let key = |pair: &ObjectPair<'a>| pair.new.or(pair.old).map(DecodedObject::key);
                key(a).cmp(&key(b))
            });
        }
    }
}

pub(super) struct ComparedRevisions<'a> {
    pub old: &'a Landscape<'a>,
    pub new: &'a Landscape<'a>,
    pub context: &'a Landscape<'a>,
    /// The old and the new revision.
    pub snapshots: [Snapshot<'a>; 2],
    pub stored_shoots: StoredShoots<'a>,
    pub sources: &'a Sources,
    pub settings: &'a Settings,
}

/// The inputs for comparing one object.
pub(super) struct ObjectComparison<'a> {
    pair: ObjectPair<'a>,
    item: &'a DecodedObject<'a>,
    /// The Shoots that reference it in both revisions.
    users: Vec<ReferencingShoot<'a>>,
    /// The stored and the merged object, for a Shoot whose manifests do not determine them.
    stored_shoot: Option<[&'a DecodedObject<'a>; 2]>,
    /// The objects that still reference the removed or renamed profile.
    lost: DanglingReferences<'a>,
    /// Whether another object of the same revision has this kind and name.
    has_namesake: bool,
    /// The old and the new effective profile.
    profiles: Option<(EffectiveProfile<'a>, EffectiveProfile<'a>)>,
    /// Whether the new profile omits flavors that its capability definitions require.
    lacks_flavors: bool,
}

/// The matchers of both revisions.
pub(super) type MatcherPair<'a> = Option<(Matcher<'a, 'a>, Matcher<'a, 'a>)>;

impl<'a> ComparedRevisions<'a> {
    /// Prepares the comparison of each changed object, and of each child of a changed profile.
    pub(crate) fn prepare_comparisons(&self, all: &[ObjectPair<'a>]) -> Vec<ObjectComparison<'a>> {
        let [old, new] = self.snapshots.each_ref().map(Snapshot::parents);
        let uses = self.snapshots[1].uses_as_written();
        let by_place: BTreeMap<ObjectId<'a>, &ProfileUses<'a>> = uses
            .profiles
            .iter()
            .map(|uses| (uses.item.object_id(), uses))
            .collect();
        let pairs: BTreeMap<ObjectId<'a>, &ObjectPair<'a>> = all
            .iter()
            .filter_map(|pair| Some((pair.new.or(pair.old)?.object_id(), pair)))
            .collect();
        let is_removed = |pair: &&ObjectPair<'_>| {
            matches!(pair.state, ChangeState::Removed | ChangeState::Renamed) && pair.asked
        };
        let before = all
            .iter()
            .any(|pair| is_removed(&pair))
            .then(|| OldReferences::new(self.snapshots[0].uses_as_written(), all));
        let same_name: BTreeSet<ObjectKey<'a>> = [self.old, self.new]
            .into_iter()
            .flat_map(|side| duplicate_keys(side.items.iter().chain(&self.context.items)))
            .collect();
        let mut jobs = Vec::new();
        let mut through: BTreeSet<ObjectId<'a>> = BTreeSet::new();
        let job = |pair: ObjectPair<'a>| -> Option<ObjectComparison<'a>> {
            let item = pair.new.or(pair.old)?;
            let shoots = by_place
                .get(&item.object_id())
                .into_iter()
                .flat_map(|uses| &uses.shoots)
                .filter(|shoot| shoot.through.is_none());
            let users = shoots
                .filter(|_| pair.state != ChangeState::Renamed)
                .filter_map(|shoot| {
                    referencing_shoot(shoot.item, pairs.get(&shoot.item.object_id()))
                });
            let usable = |item, parents| {
                EffectiveProfile::new(item, parents, self.sources).and_then(Result::ok)
            };
            let profiles = match (pair.old, pair.new) {
                (Some(before), Some(after)) => usable(before, old).zip(usable(after, new)),
                _ => None,
            };
            let lacks_flavors =
                profiles
                    .as_ref()
                    .is_some_and(|(_, after): &(_, EffectiveProfile<'a>)| {
                        let written = after.written(new, self.sources);
                        Vocabulary::new(&written.machine_capabilities)
                            .lacking(&written.machine_images)
                            > 0
                    });
            let removed = pair.old.filter(|_| is_removed(&&pair)).zip(before.as_ref());
            let lost = removed
                .map(|(old, before)| before.lost(old, &uses))
                .unwrap_or_default();
            Some(ObjectComparison {
                pair,
                item,
                users: users
                    .map(|user| match self.stored_shoots.get(&user.new.object_id()) {
                        Some(&[old, new]) => ReferencingShoot { old, new, ..user },
                        None => user,
                    })
                    .collect(),
                stored_shoot: self.stored_shoots.get(&item.object_id()).copied(),
                lost,
                has_namesake: same_name.contains(&item.key()),
                profiles,
                lacks_flavors,
            })
        };
        for pair in all
            .iter()
            .filter(|pair| pair.asked && pair.state != ChangeState::Same)
        {
            jobs.extend(job(*pair));
            if let Some(uses) = pair
                .new
                .filter(|_| pair.state == ChangeState::Changed)
                .and_then(|item| by_place.get(&item.object_id()))
            {
                through.extend(uses.children.iter().map(|child| child.object_id()));
            }
        }
        for (child, uses) in through
            .iter()
            .filter_map(|child| Some((child, by_place.get(child)?)))
        {
            let pair = match pairs.get(child) {
                Some(pair) => **pair,
                None => ObjectPair {
                    state: ChangeState::Same,
                    old: Some(uses.item),
                    new: Some(uses.item),
                    asked: false,
                },
            };
            // A changed child is already listed. One without entries or Shoots is unaffected.
            let is_relevant =
                !inherited::child_entries(uses.item).is_empty() || !uses.shoots.is_empty();
            if pair.state == ChangeState::Same && is_relevant {
                jobs.extend(job(pair));
            }
        }
        jobs
    }

    /// The profiles that Shoots reference in each revision, or `None` if no Shoot changes.
    pub(crate) fn shoot_profiles(&self, all: &[ObjectPair<'a>]) -> Option<[&ShootProfiles<'a>; 2]> {
        let changes = |pair: &&ObjectPair<'_>| {
            pair.asked && matches!(pair.state, ChangeState::Changed | ChangeState::Renamed)
        };
        all.iter().filter(changes).find(|pair| {
            pair.new
                .is_some_and(|item| item.object.kind == ObjectKind::Shoot)
        })?;
        Some(self.snapshots.each_ref().map(Snapshot::referred))
    }

    pub(crate) fn compare<'m>(
        &self,
        jobs: &'m [ObjectComparison<'m>],
        matchers: &'m [MatcherPair<'m>],
        shoots: Option<&[OneSide<'m>; 2]>,
    ) -> (Vec<ChangedObject<'m>>, Vec<ObjectDetails<'m>>) {
        let jobs: Vec<_> = jobs.iter().zip(matchers).collect();
        let now = self.settings.now;
        let shoots = shoots.map(|sides| ShootComparer::new(sides, now));
        let views = |jobs: &[(&'m ObjectComparison<'m>, &'m MatcherPair<'m>)]| {
            jobs.iter()
                .filter_map(|(job, compatible)| {
                    compare_object(job, compatible, shoots.as_ref(), now)
                })
                .collect::<Vec<_>>()
        };
        let views = threads::parallel_map(&jobs, threads::MOST, 1, views, &mut |_, _| {})
            .into_iter()
            .flatten()
            .collect();
        let mut objects = inherited::merge_into_parents(views, |child| {
            let found =
                self.snapshots[1]
                    .parents()
                    .find(child, as_namespaced(child)?, self.sources)?;
            Some(found.parent.item.object_id())
        });
        for (object, details) in &mut objects {
            let is_shoot = object.item.object.kind == ObjectKind::Shoot;
            classify_changes(&mut details.changes, is_shoot);
            object.impacts = details.changes.iter().map(Change::to_impact).collect();
            let sections = details.unanalyzed.iter().map(|field| &field.section);
            let sections: BTreeSet<_> = sections.collect();
            object.not_judged = sections.into_iter().cloned().collect();
        }
        // The changes of a NamespacedCloudProfile may describe risks that moved to its parent.
        let (mut changes, mut risks) = (Vec::new(), Vec::new());
        for (object, details) in &mut objects {
            if object.item.object.kind == ObjectKind::Shoot {
                impact::confirm_changes(
                    details.changes.iter_mut().collect(),
                    vec![&mut details.risks],
                );
            } else {
                changes.extend(&mut details.changes);
                risks.push(&mut details.risks);
            }
        }
        impact::confirm_changes(changes, risks);
        objects.into_iter().unzip()
    }
}

/// The keys shared by several objects.
fn duplicate_keys<'a>(all: impl Iterator<Item = &'a DecodedObject<'a>>) -> BTreeSet<ObjectKey<'a>> {
    let (mut known, mut several) = (BTreeSet::new(), BTreeSet::new());
    for item in all {
        if !known.insert(item.key()) {
            several.insert(item.key());
        }
    }
    several
}

/// Computes the details of one object. Returns `None` if it is unchanged and unaffected.
fn compare_object<'m>(
    job: &'m ObjectComparison<'m>,
    matchers: &'m MatcherPair<'m>,
    shoots: Option<&ShootComparer<'_, 'm>>,
    now: Time,
) -> Option<(ChangedObject<'m>, ObjectDetails<'m>)> {
    let mut details = ObjectDetails::default();
    if let (Some((before, after)), Some((matcher_before, matcher_after))) =
        (&job.profiles, matchers)
    {
        let (old, new) = (
            ProfileRevision::new(before, matcher_before, now),
            ProfileRevision::new(after, matcher_after, now),
        );
        (details.changes, details.risks) = impact::profile_changes(&old, &new, &job.users, now);
        details.unanalyzed = find_unanalyzed_fields([before.item, after.item], Some(after));
    }
    if let (Some(shoots), Some(before), Some(after)) = (shoots, job.pair.old, job.pair.new)
        && after.object.kind == ObjectKind::Shoot
    {
        (details.changes, details.risks) =
            shoots.compare(job.stored_shoot.unwrap_or([before, after]));
    }
    if job.pair.state == ChangeState::Removed && !job.lost.is_empty() {
        details.changes.push(Change::from(Impact::removed(
            job.item.name_at(),
            job.lost
                .shoots
                .iter()
                .map(|shoot| AffectedPool::whole(shoot))
                .collect(),
        )));
    }
    if let (Some(before), Some(after)) = (job.pair.old, job.pair.new)
        && after.object.kind == ObjectKind::Shoot
    {
        details.unanalyzed = find_unanalyzed_fields([before, after], None);
    }
    let other = job
        .pair
        .old
        .filter(|_| job.pair.state == ChangeState::Renamed);
    let object = ChangedObject {
        item: job.item,
        state: job.pair.state,
        profiles: job.profiles.as_ref().map(|(before, after)| [before, after]),
        has_namesake: job.has_namesake,
        other,
        not_judged: Vec::new(),
        lost: job.lost.clone(),
        lacks_flavors: job.lacks_flavors,
        impacts: Vec::new(),
    };
    let is_affected = !details.changes.is_empty() || !details.risks.is_empty();
    (job.pair.state != ChangeState::Same || is_affected).then_some((object, details))
}

/// Returns a Shoot as a user of its profile, unless it is new or switches profiles.
fn referencing_shoot<'a>(
    new: &'a DecodedObject<'a>,
    pair: Option<&&ObjectPair<'a>>,
) -> Option<ReferencingShoot<'a>> {
    let Some(pair) = pair else {
        return Some(ReferencingShoot {
            old: new,
            new,
            changed: false,
        });
    };
    let old = pair.old?;
    let stays = pair.state != ChangeState::Renamed && refers_to(old) == refers_to(new);
    stays.then_some(ReferencingShoot {
        old,
        new,
        changed: pair.state == ChangeState::Changed,
    })
}

/// Builds the matchers for each comparison.
pub(super) fn build_matchers<'m>(jobs: &'m [ObjectComparison<'m>]) -> Vec<MatcherPair<'m>> {
    let both = |job: &'m ObjectComparison<'m>| {
        job.profiles
            .as_ref()
            .map(|(before, after)| (Matcher::new(&before.profile), Matcher::new(&after.profile)))
    };
    jobs.iter().map(both).collect()
}

/// The references in the old revision, and what becomes of the referencing objects.
struct OldReferences<'a> {
    uses: UsageIndex<'a>,
    /// Maps each old object to its new revision, or to `None` if it is removed.
    now: BTreeMap<ObjectId<'a>, Option<&'a DecodedObject<'a>>>,
    /// The objects of the new revision that already existed.
    known: BTreeSet<ObjectId<'a>>,
}

impl<'a> OldReferences<'a> {
    fn new(uses: UsageIndex<'a>, all: &[ObjectPair<'a>]) -> Self {
        let now = all
            .iter()
            .filter_map(|pair| Some((pair.old?.object_id(), pair.new)))
            .collect();
        let known = all
            .iter()
            .filter(|pair| pair.old.is_some())
            .filter_map(|pair| Some(pair.new?.object_id()))
            .collect();
        Self { uses, now, known }
    }

    /// The objects that still reference a removed profile, even if another profile has its name.
    fn lost(&self, old: &DecodedObject<'a>, after: &UsageIndex<'a>) -> DanglingReferences<'a> {
        let (kind, meta) = (old.object.kind, &old.object.meta);
        let old_uses = self
            .uses
            .profiles
            .iter()
            .find(|uses| uses.item.object_id() == old.object_id());
        let users = old_uses.into_iter().flat_map(|uses| {
            let shoots = uses
                .shoots
                .iter()
                .filter(|shoot| shoot.through.is_none())
                .map(|shoot| shoot.item);
            uses.children.iter().copied().chain(shoots)
        });
        let stays = |user: &'a DecodedObject<'a>| match self.now.get(&user.object_id()) {
            Some(now) => now.filter(|now| refers_to(now) == refers_to(user)),
            None => Some(user),
        };
        let mut all: Vec<&'a DecodedObject<'a>> = users.filter_map(stays).collect();
        // New objects had no reference in the old revision, so match them by name.
        let refers = |dangling: &&DanglingReference<'a>| {
            let same = dangling.kind == kind.as_str()
                && dangling.name == *meta.name
                && !self.known.contains(&dangling.item.object_id());
            same && (!kind.namespaced() || *dangling.item.object.meta.namespace == *meta.namespace)
        };
        all.extend(
            after
                .dangling
                .iter()
                .filter(refers)
                .map(|dangling| dangling.item),
        );
        all.sort_by(|a, b| {
            let (left, right) = (&a.object.meta, &b.object.meta);
            natural_all(
                [*left.namespace, *left.name],
                [*right.namespace, *right.name],
            )
            .then_with(|| a.object_id().cmp(&b.object_id()))
        });
        all.dedup_by_key(|item| item.object_id());
        let (shoots, children) = all
            .into_iter()
            .partition(|item| item.object.kind == ObjectKind::Shoot);
        DanglingReferences { shoots, children }
    }
}

/// The kind and name of an object's profile or parent.
fn refers_to<'a>(item: &DecodedObject<'a>) -> Option<(Option<ObjectKind>, &'a str)> {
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
