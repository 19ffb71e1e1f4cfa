//! Finds the reasons why the verdict on a change may be uncertain.

mod unnamed_versions;

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::pairing::{AmbiguousGroup, AmbiguousPairing, ObjectId};
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::resolution::references::refers_to_profile;
use crate::analysis::uses::{UsageIndex, in_use};
use crate::base::finding::Subject;
use crate::base::model::object::qualified_name;
use crate::base::source::{FileId, Place};
use crate::ops::diff::ChangeState;
use crate::ops::diff::objects::{ComparedRevisions, ObjectPair, removed_objects};

/// Missing information on which the verdict depends.
#[derive(Clone, Debug)]
pub struct OpenQuestion {
    /// What is missing.
    pub why: OpenReason,
    /// The affected profile, or the ambiguous name.
    pub subject: Subject,
    /// The locations of the affected objects or removed versions.
    pub places: Vec<Place>,
    /// The locations of the referencing objects, worker pools or unreadable values.
    pub users: Vec<Place>,
}

/// The reason why a verdict is uncertain.
#[derive(Clone, Debug)]
pub enum OpenReason {
    /// Several objects have the same name, and cannot be paired between the revisions.
    Pairing(AmbiguousPairing),
    /// A reference matches several equally near profiles.
    Reference,
    /// Shoots whose NamespacedCloudProfile is missing may use a removed entry, or be at risk. Holds
    /// the qualified names of the missing profiles.
    MissingProfiles(Vec<String>),
    /// An entry is removed, and the input has no Shoots from the profile's landscape.
    NoShoots {
        /// Whether the change removes the last Shoots.
        removed: bool,
        /// Whether there are Shoots, but nearer to another profile of the same name.
        elsewhere: bool,
    },
    /// An entry is removed together with the objects that use it, which must be deleted first.
    RemovedUsers,
    /// Shoots that omit or abbreviate a version may be running one that is removed.
    UnnamedVersions {
        /// Descriptions of the removed versions.
        versions: Vec<String>,
        /// Whether these are image versions of worker pools, rather than Kubernetes versions.
        by_pools: bool,
    },
    /// Relevant values could not be read. Holds their paths and objects.
    Unreadable(Vec<String>),
}

impl OpenQuestion {
    pub(super) fn pairing(group: &AmbiguousGroup<'_>) -> Self {
        let ambiguous = AmbiguousPairing::new(group);
        Self {
            subject: ambiguous.subject.clone(),
            places: [
                &ambiguous.old[..],
                &ambiguous.new,
                ambiguous.beside.as_slice(),
            ]
            .concat(),
            users: Vec::new(),
            why: OpenReason::Pairing(ambiguous),
        }
    }

    /// Asks whether the missing NamespacedCloudProfiles of `orphans` inherit from `profile`.
    pub(super) fn missing_profiles(
        profile: &DecodedObject<'_>,
        orphans: &[&DecodedObject<'_>],
    ) -> Self {
        let names = orphans
            .iter()
            .filter_map(|shoot| qualified_profile_name(shoot));
        let names: BTreeSet<String> = names.collect();
        Self {
            why: OpenReason::MissingProfiles(names.into_iter().collect()),
            subject: (**profile.subject()).clone(),
            places: vec![profile.name_at()],
            users: orphans.iter().map(|shoot| shoot.name_at()).collect(),
        }
    }

    /// Whether all affected objects are in the same file.
    #[must_use]
    pub fn is_in_one_file(&self) -> bool {
        (self.places.windows(2)).all(|pair| pair[0].file == pair[1].file)
    }
}

/// Returns a question for each ambiguous group that includes a selected file.
pub(super) fn find_unpaired_objects(
    ambiguous: &[AmbiguousGroup<'_>],
    is_selected: impl Fn(FileId) -> bool,
) -> Vec<OpenQuestion> {
    let selected = ambiguous.iter().filter(|group| {
        let mut items = group.old.iter().chain(&group.new);
        items.any(|item| is_selected(item.file))
    });
    selected.map(OpenQuestion::pairing).collect()
}

/// Returns the open questions about the paired objects.
pub(super) fn find_open_questions<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let [before, after] = &revisions.snapshots;
    let (items, index) = (after.objects(), after.index());
    let mut questions = Vec::new();
    let removed = removed_objects(pairs);
    let old_uses = (!removed.is_empty()).then(|| before.uses_as_written());
    for pair in pairs
        .iter()
        .filter(|pair| pair.is_selected && removes_entries(pair))
    {
        let Some(item) = pair.item() else {
            continue;
        };
        let question = |reason, users| OpenQuestion {
            why: reason,
            subject: (**item.subject()).clone(),
            places: vec![item.name_at()],
            users,
        };
        let orphans = after.orphaned_shoots(item);
        if !orphans.is_empty() {
            questions.push(OpenQuestion::missing_profiles(item, &orphans));
        }
        if after.has_shoots(item) {
            let users = (old_uses.as_ref())
                .and_then(|uses| find_removed_users(pair, &removed, uses, revisions));
            questions.extend(users.map(|users| question(OpenReason::RemovedUsers, users)));
        } else {
            let reason = OpenReason::NoShoots {
                removed: pair.old.is_some_and(|old| before.has_shoots(old)),
                elsewhere: items.iter().any(|shoot| refers_to_profile(shoot, item)),
            };
            questions.push(question(reason, Vec::new()));
        }
    }
    let changed: BTreeMap<ObjectId<'a>, &'a DecodedObject<'a>> = pairs
        .iter()
        .filter(|pair| pair.is_selected_change())
        .filter_map(|pair| pair.new)
        .map(|item| (item.object_id(), item))
        .collect();
    questions.extend(unnamed_versions::find_unnamed_versions(pairs, revisions));
    questions.extend(find_duplicate_shoots(&changed, revisions));
    for tie in &after.ties().all {
        let is_changed = |item: &&DecodedObject<'_>| changed.contains_key(&item.object_id());
        let candidates =
            (tie.users.first().into_iter()).flat_map(|user| index.candidates_with_same_name(user));
        let is_profile_changed = candidates
            .filter_map(|position| items.get(position))
            .any(is_changed);
        let users = (tie.users.iter()).filter(|user| is_profile_changed || is_changed(user));
        let users: Vec<Place> = users.map(|user| user.name_at()).collect();
        if users.is_empty() {
            continue;
        }
        questions.push(OpenQuestion {
            why: OpenReason::Reference,
            subject: tie
                .profiles
                .first()
                .map(|item| (**item.subject()).clone())
                .unwrap_or_default(),
            places: tie.profiles.iter().map(|item| item.name_at()).collect(),
            users,
        });
    }
    questions
}

/// Finds the added or changed Shoots that an unchanged file of their landscape defines differently.
/// Applying both would update one Shoot twice. Duplicate profiles make references ambiguous instead.
fn find_duplicate_shoots<'a>(
    changed: &BTreeMap<ObjectId<'a>, &'a DecodedObject<'a>>,
    revisions: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let is_one_landscape = revisions.sources.deployment().is_one_landscape;
    let shoots = changed
        .values()
        .filter(|item| matches!(item.body, ObjectSpec::Shoot(_)));
    let by_key: BTreeMap<_, _> = shoots.map(|item| (item.key(), *item)).collect();
    let others = revisions.context.items.iter();
    let others = others.chain(revisions.new.items.iter().filter(|_| is_one_landscape));
    let mut reported = BTreeSet::new();
    let duplicates = others.filter_map(|other| {
        let item = *by_key.get(&other.key())?;
        let is_beside = item.source.is_beside(other.source);
        // Pairing already reports the copies that share a directory and are both compared.
        let is_paired =
            is_beside && (revisions.new.files().iter()).any(|file| file.file == other.file);
        let is_duplicate = (is_one_landscape || is_beside && other.source.was_searched())
            && item.file != other.file
            && !is_paired
            && !item.hides_key()
            && !item.is_equivalent(other);
        (is_duplicate && reported.insert(item.key())).then(|| AmbiguousGroup {
            old: Vec::new(),
            new: vec![item],
            beside: Some(other),
        })
    });
    duplicates
        .map(|group| OpenQuestion::pairing(&group))
        .collect()
}

/// The qualified name of a Shoot's NamespacedCloudProfile, such as `garden-a/own`.
fn qualified_profile_name(shoot: &DecodedObject<'_>) -> Option<String> {
    let ObjectSpec::Shoot(reference) = &shoot.body else {
        return None;
    };
    let name = *(*reference)?.name;
    Some(qualified_name(shoot.object.namespace(), name))
}

/// Whether any selected profile loses something that Shoots may use.
pub(super) fn any_removes_entries(pairs: &[ObjectPair<'_>]) -> bool {
    pairs
        .iter()
        .any(|pair| pair.is_selected && removes_entries(pair))
}

/// The locations of the `removed` objects that use an entry which this profile loses. The API server
/// rejects the profile until they have been deleted. `old_uses` indexes the old revision.
fn find_removed_users<'a>(
    pair: &ObjectPair<'a>,
    removed: &BTreeSet<ObjectId<'a>>,
    old_uses: &UsageIndex<'a>,
    revisions: &ComparedRevisions<'a>,
) -> Option<Vec<Place>> {
    let (old, new) = (pair.old?, pair.new?);
    let [before, after] = &revisions.snapshots;
    let (uses, now) = (old_uses.of(old)?, revisions.settings.now);
    let versions = before.stored_versions(uses, |profile| profile, now);
    let conflicts = after.conflicting_uses((old, new), uses, &versions, now);
    let users: BTreeMap<ObjectId<'a>, Place> = conflicts
        .iter()
        .map(|usage| (usage.user.object_id(), usage.user.name_at()))
        .filter(|(id, _)| removed.contains(id))
        .collect();
    (!users.is_empty()).then(|| users.into_values().collect())
}

/// Whether a profile loses something that Shoots may use.
pub(super) fn removes_entries(pair: &ObjectPair<'_>) -> bool {
    let is_child =
        |item: &DecodedObject<'_>| matches!(item.body, ObjectSpec::NamespacedCloudProfile(_));
    match (
        pair.state,
        pair.old.and_then(|item| item.body.profile()),
        pair.new.and_then(|item| item.body.profile()),
    ) {
        (ChangeState::Removed, Some(_), _) => true,
        (ChangeState::Changed, Some(old), Some(new)) => {
            // A NamespacedCloudProfile may inherit capability definitions.
            let has_capabilities =
                !new.machine_capabilities.is_empty() || pair.new.is_some_and(is_child);
            // Admission checks the provider type on every Shoot update.
            in_use::depends_on_shoots(old, new, has_capabilities)
                || *old.provider_type != *new.provider_type
        }
        _ => false,
    }
}
