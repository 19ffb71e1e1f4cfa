//! Pairs the objects of two revisions, and computes the impacts of each pair.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::Snapshot;
use crate::analysis::impact::{self, Impact, PoolUse, Side, User};
use crate::analysis::landscape::pairing::{Ambiguous, Key, Pairing, Standing};
use crate::analysis::landscape::{Body, Item, Landscape};
use crate::analysis::resolution::parents::namespaced;
use crate::analysis::resolution::referred::Referred;
use crate::analysis::resolution::usable::Usable;
use crate::analysis::uses::{Dangling, ProfileUses, Uses};
use crate::base::config::Settings;
use crate::base::model::natural::natural_all;
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::ordering::{CollectOrdered as _, Order as _};
use crate::base::source::{FileId, Sources};
use crate::base::threads;
use crate::gardener::capability::Vocabulary;
use crate::gardener::matching::Matcher;
use crate::ops::diff::{ChangedObject, Lost, State};

use crate::ops::diff::families;
use crate::ops::diff::shoots::{self, OneSide};
use crate::ops::diff::stored_shoots::StoredShoots;
use crate::ops::diff::unanalyzed::unanalyzed_profile_fields;
use crate::ops::diff::unreadable::Hidden;

/// The old and the new revision of an object. Either may be absent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pair<'a> {
    pub state: State,
    pub old: Option<&'a Item<'a>>,
    pub new: Option<&'a Item<'a>>,
    /// Whether the user asked about the object, as opposed to supplying it as context.
    pub asked: bool,
}

impl Pair<'_> {
    /// Whether the absent revision may be in an unreadable document.
    pub fn may_be_hidden(&self, before: &Hidden, after: &Hidden) -> bool {
        let among = |hidden: &Hidden, item: Option<&Item<'_>>| {
            item.is_some_and(|item| {
                let (kind, namespace, name) = item.key();
                hidden.may_hold(kind, namespace, name)
            })
        };
        match self.state {
            State::Removed => among(after, self.old),
            State::Added => among(before, self.new),
            State::Changed | State::Renamed | State::Same => false,
        }
    }
}

/// Returns the pairs sorted by name, and the objects that cannot be paired. If each revision is a
/// single file (`files`), the only objects of a kind are paired regardless of their names.
pub(super) fn pairs<'a>(
    old: &'a Landscape<'a>,
    new: &'a Landscape<'a>,
    files: bool,
    asked: impl Fn(FileId) -> bool,
) -> (Vec<Pair<'a>>, Vec<Ambiguous<'a>>) {
    let Pairing { pairs, ambiguous } = Pairing::new(old, new);
    let to_pair = |(old, new): (Option<&'a Item<'a>>, Option<&'a Item<'a>>)| {
        let state = match (old, new) {
            (Some(old), Some(new)) if old.says_the_same(new) => State::Same,
            (Some(_), Some(_)) => State::Changed,
            (_, None) => State::Removed,
            (None, _) => State::Added,
        };
        Pair {
            state,
            old,
            new,
            asked: [old, new]
                .into_iter()
                .flatten()
                .any(|item| asked(item.file)),
        }
    };
    let mut all: Vec<Pair<'a>> = pairs.into_iter().map(to_pair).collect();
    if files {
        of_other_names(old, new, &mut all);
    }
    (all, ambiguous)
}

/// Pairs the only old and new object of a kind if their names differ.
fn of_other_names<'a>(old: &'a Landscape<'a>, new: &'a Landscape<'a>, all: &mut Vec<Pair<'a>>) {
    for kind in ObjectKind::ALL {
        if let (Some(before), Some(after)) = (old.only(kind), new.only(kind))
            && before.key() != after.key()
        {
            let is = |item: Option<&Item<'_>>| item.is_some_and(|item| item.object.kind == kind);
            all.retain(|pair| !is(pair.old) && !is(pair.new));
            all.push(Pair {
                state: State::Renamed,
                old: Some(before),
                new: Some(after),
                asked: true,
            });
            all.order_by(|a, b| {
                let key = |pair: &Pair<'a>| pair.new.or(pair.old).map(Item::key);
                key(a).cmp(&key(b))
            });
        }
    }
}

pub(super) struct Landscapes<'a> {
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
pub(super) struct Job<'a> {
    pair: Pair<'a>,
    item: &'a Item<'a>,
    /// The Shoots that reference it in both revisions.
    users: Vec<User<'a>>,
    /// The stored and the merged object, for a Shoot whose manifests do not determine them.
    stored_shoot: Option<[&'a Item<'a>; 2]>,
    /// The objects that still reference the removed or renamed profile.
    lost: Lost<'a>,
    /// Whether another object of the same revision has this kind and name.
    has_namesake: bool,
    /// The old and the new effective profile.
    profiles: Option<(Usable<'a>, Usable<'a>)>,
    /// Whether the new profile omits flavors that its capability definitions require.
    lacks_flavors: bool,
}

/// The matchers of both revisions.
pub(super) type Matchers<'a> = Option<(Matcher<'a, 'a>, Matcher<'a, 'a>)>;

impl<'a> Landscapes<'a> {
    /// Prepares the comparison of each changed object, and of each child of a changed profile.
    pub fn jobs(&self, all: &[Pair<'a>]) -> Vec<Job<'a>> {
        let [old, new] = self.snapshots.each_ref().map(Snapshot::parents);
        let uses = self.snapshots[1].uses_as_written();
        let by_place: BTreeMap<Standing<'a>, &ProfileUses<'a>> = uses
            .profiles
            .iter()
            .map(|uses| (uses.item.standing(), uses))
            .collect_ordered();
        let pairs: BTreeMap<Standing<'a>, &Pair<'a>> = all
            .iter()
            .filter_map(|pair| Some((pair.new.or(pair.old)?.standing(), pair)))
            .collect_ordered();
        let is_gone =
            |pair: &&Pair<'_>| matches!(pair.state, State::Removed | State::Renamed) && pair.asked;
        let before = all
            .iter()
            .any(|pair| is_gone(&pair))
            .then(|| Before::new(self.snapshots[0].uses_as_written(), all));
        let namesakes: BTreeSet<Key<'a>> = [self.old, self.new]
            .into_iter()
            .flat_map(|side| namesakes(side.items.iter().chain(&self.context.items)))
            .collect_ordered();
        let mut jobs = Vec::new();
        let mut through: BTreeSet<Standing<'a>> = BTreeSet::new();
        let job = |pair: Pair<'a>| -> Option<Job<'a>> {
            let item = pair.new.or(pair.old)?;
            let shoots = by_place
                .get(&item.standing())
                .into_iter()
                .flat_map(|uses| &uses.shoots)
                .filter(|shoot| shoot.through.is_none());
            let users = shoots
                .filter(|_| pair.state != State::Renamed)
                .filter_map(|shoot| user(shoot.item, pairs.get(&shoot.item.standing())));
            let usable =
                |item, parents| Usable::new(item, parents, self.sources).and_then(Result::ok);
            let profiles = match (pair.old, pair.new) {
                (Some(before), Some(after)) => usable(before, old).zip(usable(after, new)),
                _ => None,
            };
            let lacks_flavors = profiles
                .as_ref()
                .is_some_and(|(_, after): &(_, Usable<'a>)| {
                    let written = after.written(new, self.sources);
                    Vocabulary::new(&written.machine_capabilities).lacking(&written.machine_images)
                        > 0
                });
            let gone = pair.old.filter(|_| is_gone(&&pair)).zip(before.as_ref());
            let lost = gone
                .map(|(old, before)| before.lost(old, &uses))
                .unwrap_or_default();
            Some(Job {
                pair,
                item,
                users: users
                    .map(|user| match self.stored_shoots.get(&user.new.standing()) {
                        Some(&[old, new]) => User { old, new, ..user },
                        None => user,
                    })
                    .collect(),
                stored_shoot: self.stored_shoots.get(&item.standing()).copied(),
                lost,
                has_namesake: namesakes.contains(&item.key()),
                profiles,
                lacks_flavors,
            })
        };
        for pair in all
            .iter()
            .filter(|pair| pair.asked && pair.state != State::Same)
        {
            jobs.extend(job(*pair));
            if let Some(uses) = pair
                .new
                .filter(|_| pair.state == State::Changed)
                .and_then(|item| by_place.get(&item.standing()))
            {
                through.extend(uses.children.iter().map(|child| child.standing()));
            }
        }
        for (child, uses) in through
            .iter()
            .filter_map(|child| Some((child, by_place.get(child)?)))
        {
            let pair = match pairs.get(child) {
                Some(pair) => **pair,
                None => Pair {
                    state: State::Same,
                    old: Some(uses.item),
                    new: Some(uses.item),
                    asked: false,
                },
            };
            // A changed child is already listed. One without entries or Shoots is unaffected.
            let is_relevant = !families::own(uses.item).is_empty() || !uses.shoots.is_empty();
            if pair.state == State::Same && is_relevant {
                jobs.extend(job(pair));
            }
        }
        jobs
    }

    /// The profiles that Shoots reference in each revision, or `None` if no Shoot changes.
    pub fn of_shoots(&self, all: &[Pair<'a>]) -> Option<[&Referred<'a>; 2]> {
        let changes =
            |pair: &&Pair<'_>| pair.asked && matches!(pair.state, State::Changed | State::Renamed);
        all.iter().filter(changes).find(|pair| {
            pair.new
                .is_some_and(|item| item.object.kind == ObjectKind::Shoot)
        })?;
        Some(self.snapshots.each_ref().map(Snapshot::referred))
    }

    pub fn compare<'m>(
        &self,
        jobs: &'m [Job<'m>],
        matchers: &'m [Matchers<'m>],
        shoots: Option<&[OneSide<'m>; 2]>,
    ) -> Vec<ChangedObject<'m>> {
        let jobs: Vec<_> = jobs.iter().zip(matchers).collect();
        let now = self.settings.now;
        let views = |jobs: &[(&'m Job<'m>, &'m Matchers<'m>)]| {
            jobs.iter()
                .filter_map(|(job, fits)| view(job, fits, shoots, now))
                .collect::<Vec<_>>()
        };
        let views = threads::each(&jobs, threads::MOST, 1, views, &mut |_, _| {})
            .into_iter()
            .flatten()
            .collect();
        families::unite(views, |child| {
            let found =
                self.snapshots[1]
                    .parents()
                    .find(child, namespaced(child)?, self.sources)?;
            Some(found.parent.item.standing())
        })
    }
}

/// The keys shared by several objects.
fn namesakes<'a>(all: impl Iterator<Item = &'a Item<'a>>) -> BTreeSet<Key<'a>> {
    let (mut known, mut several) = (BTreeSet::new(), BTreeSet::new());
    for item in all {
        if !known.insert(item.key()) {
            several.insert(item.key());
        }
    }
    several
}

/// Computes the impacts on one object. Returns `None` if it is unchanged and unaffected.
fn view<'m>(
    job: &'m Job<'m>,
    matchers: &'m Matchers<'m>,
    shoots: Option<&[OneSide<'m>; 2]>,
    now: Time,
) -> Option<ChangedObject<'m>> {
    let mut impacts = Vec::new();
    if let (Some((before, after)), Some((fits_before, fits_after))) = (&job.profiles, matchers) {
        let (old, new) = (
            Side::new(before, fits_before, now),
            Side::new(after, fits_after, now),
        );
        impacts = impact::compare(&old, &new, &job.users, now);
    }
    if let (Some([old, new]), Some(before), Some(after)) = (shoots, job.pair.old, job.pair.new)
        && after.object.kind == ObjectKind::Shoot
    {
        let [before, after] = job.stored_shoot.unwrap_or([before, after]);
        impacts = shoots::compare(old, new, (before, after), now);
    }
    if job.pair.state == State::Removed && !job.lost.is_empty() {
        impacts.push(Impact::gone(
            job.item.name_at(),
            job.lost
                .shoots
                .iter()
                .map(|shoot| PoolUse::whole(shoot))
                .collect(),
        ));
    }
    let other = job.pair.old.filter(|_| job.pair.state == State::Renamed);
    (job.pair.state != State::Same || !impacts.is_empty()).then_some(ChangedObject {
        item: job.item,
        state: job.pair.state,
        profiles: job.profiles.as_ref().map(|(before, after)| [before, after]),
        has_namesake: job.has_namesake,
        other,
        not_judged: match (&job.profiles, job.pair.old, job.pair.new) {
            (Some((before, after)), ..) => unanalyzed_profile_fields(before, after),
            (_, Some(before), Some(after)) => shoots::not_judged(before, after),
            _ => Vec::new(),
        },
        lost: job.lost.clone(),
        lacks_flavors: job.lacks_flavors,
        impacts,
    })
}

/// Returns a Shoot as a user of its profile, unless it is new or switches profiles.
fn user<'a>(new: &'a Item<'a>, pair: Option<&&Pair<'a>>) -> Option<User<'a>> {
    let Some(pair) = pair else {
        return Some(User {
            old: new,
            new,
            changed: false,
        });
    };
    let old = pair.old?;
    let stays = pair.state != State::Renamed && refers_to(old) == refers_to(new);
    stays.then_some(User {
        old,
        new,
        changed: pair.state == State::Changed,
    })
}

/// Builds the matchers for each comparison.
pub(super) fn matchers<'m>(jobs: &'m [Job<'m>]) -> Vec<Matchers<'m>> {
    let both = |job: &'m Job<'m>| {
        job.profiles
            .as_ref()
            .map(|(before, after)| (Matcher::new(&before.profile), Matcher::new(&after.profile)))
    };
    jobs.iter().map(both).collect()
}

/// The references in the old revision, and what becomes of the referencing objects.
struct Before<'a> {
    uses: Uses<'a>,
    /// Maps each old object to its new revision, or to `None` if it is removed.
    now: BTreeMap<Standing<'a>, Option<&'a Item<'a>>>,
    /// The objects of the new revision that already existed.
    known: BTreeSet<Standing<'a>>,
}

impl<'a> Before<'a> {
    fn new(uses: Uses<'a>, all: &[Pair<'a>]) -> Self {
        let now = all
            .iter()
            .filter_map(|pair| Some((pair.old?.standing(), pair.new)))
            .collect();
        let known = all
            .iter()
            .filter(|pair| pair.old.is_some())
            .filter_map(|pair| Some(pair.new?.standing()))
            .collect();
        Self { uses, now, known }
    }

    /// The objects that still reference a removed profile, even if another profile has its name.
    fn lost(&self, old: &Item<'a>, after: &Uses<'a>) -> Lost<'a> {
        let (kind, meta) = (old.object.kind, &old.object.meta);
        let of_old = self
            .uses
            .profiles
            .iter()
            .find(|uses| uses.item.standing() == old.standing());
        let users = of_old.into_iter().flat_map(|uses| {
            let shoots = uses
                .shoots
                .iter()
                .filter(|shoot| shoot.through.is_none())
                .map(|shoot| shoot.item);
            uses.children.iter().copied().chain(shoots)
        });
        let stays = |user: &'a Item<'a>| match self.now.get(&user.standing()) {
            Some(now) => now.filter(|now| refers_to(now) == refers_to(user)),
            None => Some(user),
        };
        let mut all: Vec<&'a Item<'a>> = users.filter_map(stays).collect();
        // New objects had no reference in the old revision, so match them by name.
        let refers = |dangling: &&Dangling<'a>| {
            let same = dangling.kind == kind.as_str()
                && dangling.name == *meta.name
                && !self.known.contains(&dangling.item.standing());
            same && (!kind.namespaced() || *dangling.item.object.meta.namespace == *meta.namespace)
        };
        all.extend(
            after
                .dangling
                .iter()
                .filter(refers)
                .map(|dangling| dangling.item),
        );
        all.order_by(|a, b| {
            let (of_a, of_b) = (&a.object.meta, &b.object.meta);
            natural_all([*of_a.namespace, *of_a.name], [*of_b.namespace, *of_b.name])
                .then_with(|| a.standing().cmp(&b.standing()))
        });
        all.dedup_by_key(|item| item.standing());
        let (shoots, children) = all
            .into_iter()
            .partition(|item| item.object.kind == ObjectKind::Shoot);
        Lost { shoots, children }
    }
}

/// The kind and name of an object's profile or parent.
fn refers_to<'a>(item: &Item<'a>) -> Option<(Option<ObjectKind>, &'a str)> {
    match &item.body {
        Body::Shoot(profile) => profile.map(|reference| (reference.object_kind(), *reference.name)),
        Body::NamespacedCloudProfile(child) => {
            Some((Some(ObjectKind::CloudProfile), *child.parent.name))
        }
        Body::CloudProfile(_) => None,
    }
}
