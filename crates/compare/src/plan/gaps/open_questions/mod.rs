//! Finds the reasons why the verdict on a change may be uncertain.

mod unnamed_versions;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::landscape::pairing::{AmbiguousGroup, ObjectId};
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::resolution::references::refers_to_profile;
use cpcap_analysis::uses::UsageIndex;
use cpcap_base::source::Place;

use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair, removed_objects};
use crate::plan::pairs::removals::Removal;
use crate::plan::pairs::selection::FileSelection;
use crate::plan::results::question::{OpenQuestion, OpenReason};

/// Returns a question for each ambiguous group that includes a selected file.
pub(crate) fn find_unpaired_objects(
    ambiguous: &[AmbiguousGroup<'_>],
    selection: FileSelection<'_>,
) -> Vec<OpenQuestion> {
    let selected = ambiguous.iter().filter(|group| {
        let mut items = group.old.iter().chain(&group.new);
        items.any(|item| selection.contains(item.file))
    });
    selected.map(OpenQuestion::pairing).collect()
}

/// Returns the open questions about the paired objects.
pub(crate) fn find_open_questions<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let before = &revisions.snapshots.old;
    let after = &revisions.snapshots.new;
    let items = after.objects();
    let index = after.index();
    let mut questions = Vec::new();
    let removed = removed_objects(pairs);
    let old_uses = (!removed.is_empty()).then(|| before.uses_as_written());
    for pair in pairs.iter().filter(|pair| pair.is_selected) {
        let removal = revisions.classify_removal(pair);
        let Some(item) = pair.item().filter(|_| removal != Removal::Nothing) else {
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
        let had_shoots = pair.old.is_some_and(|old| before.has_shoots(old));
        if after.has_shoots(item) {
            let users = old_uses
                .as_ref()
                .and_then(|uses| find_removed_users(pair, &removed, uses, revisions));
            questions.extend(users.map(|users| question(OpenReason::RemovedUsers, users)));
        } else if had_shoots || removal == Removal::OfferedEntries {
            let reason = OpenReason::NoShoots {
                removed: had_shoots,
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
            tie.users.first().into_iter().flat_map(|user| index.candidates_with_same_name(user));
        let is_profile_changed =
            candidates.filter_map(|position| items.get(position)).any(is_changed);
        let users = tie.users.iter().filter(|user| is_profile_changed || is_changed(user));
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
    let shoots = changed.values().filter(|item| matches!(item.body, ObjectSpec::Shoot(_)));
    let by_key: HashMap<_, _> = shoots.map(|item| (item.key(), *item)).collect();
    let compared = if is_one_landscape { &revisions.new.items[..] } else { &[] };
    let others = revisions.context.items.iter().chain(compared);
    let mut reported = HashSet::new();
    let duplicates = others.filter_map(|other| {
        let item = *by_key.get(&other.key())?;
        let is_beside = item.source.is_beside(other.source);
        // Pairing already reports the copies that share a directory and are both compared.
        let is_paired =
            is_beside && revisions.new.files().iter().any(|file| file.file == other.file);
        let is_duplicate = (is_one_landscape || is_beside && other.source.was_searched())
            && item.file != other.file
            && !is_paired
            && !other.is_stored_state(revisions.sources)
            && !item.hides_key()
            && !item.is_equivalent(other);
        (is_duplicate && reported.insert(item.key())).then(|| AmbiguousGroup {
            old: Vec::new(),
            new: vec![item],
            beside: Some(other),
        })
    });
    duplicates.map(|group| OpenQuestion::pairing(&group)).collect()
}

/// The locations of the `removed` objects that use an entry which this profile loses. The API server
/// rejects the profile until they have been deleted. `old_uses` indexes the old revision.
fn find_removed_users<'a>(
    pair: &ObjectPair<'a>,
    removed: &BTreeSet<ObjectId<'a>>,
    old_uses: &UsageIndex<'a>,
    revisions: &ComparedRevisions<'a>,
) -> Option<Vec<Place>> {
    let old = pair.old?;
    let new = pair.new?;
    let before = &revisions.snapshots.old;
    let after = &revisions.snapshots.new;
    let uses = old_uses.of(old)?;
    let now = revisions.settings.now;
    let versions = before.stored_versions(uses, |profile| profile, now);
    let conflicts = after.conflicting_uses((old, new), uses, &versions, now);
    let users: BTreeMap<ObjectId<'a>, Place> = conflicts
        .iter()
        .map(|usage| (usage.user.object_id(), usage.user.name_at()))
        .filter(|(id, _)| removed.contains(id))
        .collect();
    (!users.is_empty()).then(|| users.into_values().collect())
}
