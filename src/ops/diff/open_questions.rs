//! Finds the reasons why the verdict on a change may be uncertain.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::pairing::{AmbiguousGroup, AmbiguousPairing, ObjectId};
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::references::{ProfileIndex, refers_to_profile};
use crate::analysis::uses::in_use::{self, RemovedVersions};
use crate::analysis::uses::version_prefixes::ResolvedPrefixes;
use crate::base::finding::Subject;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::object::qualified_name;
use crate::base::model::shoot::Shoot;
use crate::base::model::version::Version;
use crate::base::source::{FileId, Place, Span};
use crate::ops::diff::ChangeState;
use crate::ops::diff::objects::{ComparedRevisions, ObjectPair};
use crate::ops::diff::removed;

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
    /// Shoots whose NamespacedCloudProfile is missing may use a removed entry. Holds the qualified
    /// names of the missing profiles.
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

    /// Whether all affected objects are in the same file.
    #[must_use]
    pub fn is_in_one_file(&self) -> bool {
        let mut two = self.places.windows(2);
        two.all(|two| two[0].file == two[1].file)
    }
}

/// Returns a question for each ambiguous group that includes a selected file.
pub(super) fn unpaired_objects(
    ambiguous: &[AmbiguousGroup<'_>],
    is_selected: impl Fn(FileId) -> bool,
) -> Vec<OpenQuestion> {
    let selected = ambiguous.iter().filter(|group| {
        group
            .old
            .iter()
            .chain(&group.new)
            .any(|item| is_selected(item.file))
    });
    selected.map(OpenQuestion::pairing).collect()
}

/// Returns the open questions about the paired objects.
pub(super) fn find_open_questions<'a>(
    all: &[ObjectPair<'a>],
    landscapes: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let [before, after] = &landscapes.snapshots;
    let (items, index) = (after.objects(), after.index());
    let mut open = Vec::new();
    let removed = removed::RemovedObjects::new(all, landscapes);
    for pair in all
        .iter()
        .filter(|pair| pair.asked && removes_entries(pair))
    {
        let Some(item) = pair.new.or(pair.old) else {
            continue;
        };
        let question = |why, users| OpenQuestion {
            why,
            subject: (**item.subject()).clone(),
            places: vec![item.name_at()],
            users,
        };
        let missing = after.orphaned_shoots(item);
        if !missing.is_empty() {
            let profiles = missing.iter().filter_map(|shoot| profile_of(shoot));
            let profiles: BTreeSet<String> = profiles.collect();
            open.push(question(
                OpenReason::MissingProfiles(profiles.into_iter().collect()),
                missing.iter().map(|shoot| shoot.name_at()).collect(),
            ));
        }
        if after.has_shoots(item) {
            let users = removed.users_of(pair);
            if !users.is_empty() {
                open.push(question(OpenReason::RemovedUsers, users));
            }
        } else {
            let why = OpenReason::NoShoots {
                removed: pair.old.is_some_and(|old| before.has_shoots(old)),
                elsewhere: items.iter().any(|shoot| refers_to_profile(shoot, item)),
            };
            open.push(question(why, Vec::new()));
        }
    }
    let changes = |pair: &&ObjectPair<'a>| pair.asked && pair.state != ChangeState::Same;
    let changed: BTreeMap<ObjectId<'a>, &'a DecodedObject<'a>> = all
        .iter()
        .filter(changes)
        .filter_map(|pair| pair.new)
        .map(|item| (item.object_id(), item))
        .collect();
    open.extend(unnamed_versions(all, (items, index), landscapes));
    open.extend(duplicate_objects(&changed, landscapes));
    for tie in &after.ties().all {
        let is_changed = |item: &&DecodedObject<'_>| changed.contains_key(&item.object_id());
        let same_name = tie
            .users
            .first()
            .map(|user| index.candidates_with_same_name(user));
        let mut same_name = same_name
            .into_iter()
            .flatten()
            .filter_map(|at| items.get(at));
        let any = same_name.any(is_changed);
        let users = tie.users.iter().filter(|user| any || is_changed(user));
        let users: Vec<Place> = users.map(|user| user.name_at()).collect();
        if users.is_empty() {
            continue;
        }
        open.push(OpenQuestion {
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
    open
}

/// Finds the added or changed Shoots that an unchanged file of their landscape defines differently.
/// Applying both would update one Shoot twice. Duplicate profiles make references ambiguous instead.
fn duplicate_objects<'a>(
    changed: &BTreeMap<ObjectId<'a>, &'a DecodedObject<'a>>,
    landscapes: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let is_one_landscape = landscapes.sources.deployment().is_one_landscape;
    let shoots = changed
        .values()
        .filter(|item| matches!(item.body, ObjectSpec::Shoot(_)));
    let by_key: BTreeMap<_, _> = shoots.map(|item| (item.key(), *item)).collect();
    let others = landscapes.context.items.iter();
    let others = others.chain(landscapes.new.items.iter().filter(|_| is_one_landscape));
    let mut reported = BTreeSet::new();
    let duplicates = others.filter_map(|other| {
        let item = *by_key.get(&other.key())?;
        let is_beside = item.source.is_beside(other.source);
        // Pairing already reports the copies that share a directory and are both compared.
        let is_paired = is_beside
            && landscapes
                .new
                .files()
                .iter()
                .any(|file| file.file == other.file);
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
fn profile_of(shoot: &DecodedObject<'_>) -> Option<String> {
    let ObjectSpec::Shoot(reference) = &shoot.body else {
        return None;
    };
    let name = *(*reference)?.name;
    Some(qualified_name(shoot.object.namespace(), name))
}

/// Whether any selected profile loses something that Shoots may use.
pub(super) fn any_removes_entries(all: &[ObjectPair<'_>]) -> bool {
    all.iter().any(|pair| pair.asked && removes_entries(pair))
}

/// Finds removed versions that existing Shoots may be running without specifying them.
fn unnamed_versions<'a>(
    all: &[ObjectPair<'a>],
    (items, index): (&[&'a DecodedObject<'a>], &ProfileIndex<'a>),
    landscapes: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let (sources, now) = (landscapes.sources, landscapes.settings.now);
    let profile_of = |item: &'a DecodedObject<'a>| items.get(index.referred_by(item)?).copied();
    let mut open = Vec::new();
    let changed = |pair: &&ObjectPair<'a>| pair.asked && pair.state == ChangeState::Changed;
    let mut by_profile: Option<BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>>> = None;
    for pair in all.iter().filter(changed) {
        let (Some(old), Some(item)) = (pair.old, pair.new) else {
            continue;
        };
        let (Some(before), Some(after)) = (old.body.profile(), item.body.profile()) else {
            continue;
        };
        let mut removed = RemovedVersions::new(before, after, now);
        // Removing an override does not remove the parent's version.
        if let Some(parent) = profile_of(item).and_then(|item| item.body.profile()) {
            let lists_version = |version: &str| {
                let mut available = parent.kubernetes_versions.iter();
                available.any(|entry| *entry.version == version)
            };
            removed
                .kubernetes
                .retain(|version, _| !lists_version(version));
            removed
                .images
                .retain(|(image, version), _| !has_image_version(parent, image, version));
        }
        if removed.kubernetes.is_empty() && removed.images.is_empty() {
            continue;
        }
        let by_profile =
            by_profile.get_or_insert_with(|| unresolved_shoots(all, (items, index), landscapes));
        let shoots = by_profile
            .get(&item.object_id())
            .map_or(&[][..], Vec::as_slice);
        // Every apply resolves a prefix again, so the old profile tells which version it runs.
        let mut in_full = ResolvedPrefixes::default();
        for group in shoots.chunk_by(|a, b| {
            a.profiles[0].map(DecodedObject::object_id)
                == b.profiles[0].map(DecodedObject::object_id)
        }) {
            let own = group[0].profiles[0].filter(|own| own.object_id() != item.object_id());
            let old = own.unwrap_or(old);
            if let Some(Ok(profile)) =
                EffectiveProfile::new(old, landscapes.snapshots[0].parents(), sources)
            {
                in_full.add(group.iter().map(|shoot| shoot.item), &profile, now);
            }
        }
        let (kubernetes, images) = possible_users(shoots, before, &removed, &in_full);
        for (unnamed, by_pools) in [(kubernetes, false), (images, true)] {
            if unnamed.users.is_empty() {
                continue;
            }
            let place = |span: &Span| Place {
                file: old.file,
                span: *span,
            };
            open.push(OpenQuestion {
                subject: (**item.subject()).clone(),
                places: unnamed.versions.values().map(place).collect(),
                users: unnamed.users,
                why: OpenReason::UnnamedVersions {
                    versions: unnamed.versions.into_keys().collect(),
                    by_pools,
                },
            });
        }
    }
    open
}

/// Indexes the existing Shoots with unknown stored versions by their profile and by its parent.
fn unresolved_shoots<'a>(
    all: &[ObjectPair<'a>],
    (items, index): (&[&'a DecodedObject<'a>], &ProfileIndex<'a>),
    landscapes: &ComparedRevisions<'a>,
) -> BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>> {
    let sources = landscapes.sources;
    let profile_of = |item: &'a DecodedObject<'a>| items.get(index.referred_by(item)?).copied();
    let new: BTreeSet<ObjectId<'a>> = all
        .iter()
        .filter(|pair| pair.state == ChangeState::Added)
        .filter_map(|pair| Some(pair.new?.object_id()))
        .collect();
    let mut all: BTreeMap<_, Vec<UnresolvedShoot<'a>>> = BTreeMap::new();
    let stored = |shoot: &&&'a DecodedObject<'a>| {
        let stored = landscapes.stored_shoots.get(&shoot.object_id());
        !stored.is_some_and(|[stored, _]| stored.is_stored_state(sources))
            && !shoot.object.meta.is_deleted()
            && !new.contains(&shoot.object_id())
    };
    for shoot in items.iter().filter(stored) {
        let Some(spec) = shoot
            .shoot()
            .filter(|spec| !in_use::has_full_versions(spec))
        else {
            continue;
        };
        let Some(own) = profile_of(shoot) else {
            continue;
        };
        let parent = profile_of(own);
        for profile in std::iter::once(own).chain(parent) {
            let stored = UnresolvedShoot {
                item: shoot,
                spec: spec.clone(),
                profiles: [Some(own), parent],
            };
            all.entry(profile.object_id()).or_default().push(stored);
        }
    }
    all
}

/// The possible users of the removed Kubernetes versions, and of the removed image versions.
fn possible_users<'a>(
    shoots: &[UnresolvedShoot<'a>],
    before: &CloudProfile<'a>,
    missing: &RemovedVersions<'a>,
    in_full: &ResolvedPrefixes<'a>,
) -> (PossibleVersionUsers, PossibleVersionUsers) {
    let (mut kubernetes, mut images) = (
        PossibleVersionUsers::default(),
        PossibleVersionUsers::default(),
    );
    for UnresolvedShoot {
        item: shoot,
        spec,
        profiles,
    } in shoots
    {
        let full = in_full.of(shoot).cloned().unwrap_or_default();
        let at = |span| Place {
            file: shoot.file,
            span,
        };
        // Kubernetes cannot be downgraded, so the Shoot may be newer than its prefix resolves to.
        let resolved = full.kubernetes.as_deref();
        let oldest = resolved
            .filter(|resolved| *resolved != *spec.kubernetes_version)
            .and_then(Version::parse);
        let may = missing.kubernetes.iter().filter(|(version, _)| {
            in_use::may_have_kubernetes(spec, version)
                && (oldest.is_none() || Version::parse(version) > oldest)
        });
        let may = may.map(|(version, span)| (format!("Kubernetes version {version}"), *span));
        kubernetes.add(shoot.name_at(), may);
        for (position, worker) in spec.workers.iter().enumerate() {
            let lists = |image: &str, version: &str| {
                let others = profiles
                    .iter()
                    .flatten()
                    .filter_map(|item| item.body.profile());
                std::iter::once(before)
                    .chain(others)
                    .any(|profile| has_image_version(profile, image, version))
            };
            let written = worker.image.and_then(|image| *image.version);
            let resolved = full.images.get(&position);
            let is_resolved =
                resolved.is_some_and(|(_, version)| written != Some(version.as_str()));
            let may = missing.images.iter().filter(|(removed, _)| {
                in_use::may_run_image(worker, **removed, lists) && !is_resolved
            });
            let named = |((image, version), span): (&(&str, &str), &Span)| {
                (format!("version {version} of image {image}"), *span)
            };
            images.add(at(worker.name.span), may.map(named));
        }
    }
    (kubernetes, images)
}

/// An existing Shoot that omits or abbreviates a version.
struct UnresolvedShoot<'a> {
    item: &'a DecodedObject<'a>,
    spec: Shoot<'a>,
    /// Its profile, and that profile's parent.
    profiles: [Option<&'a DecodedObject<'a>>; 2],
}

/// Removed versions, and the Shoots or worker pools that may be running them.
#[derive(Default)]
struct PossibleVersionUsers {
    /// Maps a description of each version to its location.
    versions: BTreeMap<String, Span>,
    users: Vec<Place>,
}

impl PossibleVersionUsers {
    /// Adds a possible user, unless `versions` is empty.
    fn add(&mut self, user: Place, versions: impl Iterator<Item = (String, Span)>) {
        let mut versions = versions.peekable();
        if versions.peek().is_some() {
            self.users.push(user);
            self.versions.extend(versions);
        }
    }
}

fn has_image_version(profile: &CloudProfile<'_>, image: &str, version: &str) -> bool {
    profile.machine_images.iter().any(|entry| {
        *entry.name == image
            && entry
                .versions
                .iter()
                .any(|listed| *listed.version() == version)
    })
}

/// Whether a profile loses something that Shoots may use.
fn removes_entries(pair: &ObjectPair<'_>) -> bool {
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
            let vocabulary = !new.machine_capabilities.is_empty() || pair.new.is_some_and(is_child);
            // Admission checks the provider type on every Shoot update.
            in_use::depends_on_shoots(old, new, vocabulary)
                || *old.provider_type != *new.provider_type
        }
        _ => false,
    }
}
