//! Finds removed versions that existing Shoots may be running without specifying them.

use std::collections::{BTreeMap, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::uses::in_use::{self, RemovedVersions};
use cpcap_analysis::uses::maintenance_targets::{
    MaintenanceTarget, find_maintenance_targets, may_have_been_maintained,
};
use cpcap_analysis::uses::version_prefixes::ResolvedPrefixes;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{Place, Span};

use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::{ChangeState, OpenQuestion, OpenReason};

/// Returns separate questions for the Kubernetes versions and the image versions of each profile.
pub(super) fn find_unnamed_versions<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let sources = revisions.sources;
    let now = revisions.settings.now;
    let mut questions = Vec::new();
    let mut by_profile: Option<BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>>> = None;
    let mut existing = None;
    for Revisions { old, new: item } in pairs.iter().filter_map(ObjectPair::selected_update) {
        let (Some(before), Some(after)) = (old.body.profile(), item.body.profile()) else {
            continue;
        };
        let mut removed = RemovedVersions::new(before, after, now);
        // Removing an override does not remove the parent's version.
        if let Some(parent) =
            revisions.referenced_profile(item).and_then(|item| item.body.profile())
        {
            let lists_version = |version: &str| {
                parent.kubernetes_versions.iter().any(|entry| *entry.version == version)
            };
            removed.kubernetes.retain(|version, _| !lists_version(version));
            removed.images.retain(|(image, version), _| !has_image_version(parent, image, version));
        }
        if removed.kubernetes.is_empty() && removed.images.is_empty() {
            continue;
        }
        let existing = existing.get_or_insert_with(|| list_existing_shoots(pairs, revisions));
        let by_profile =
            by_profile.get_or_insert_with(|| index_unresolved_shoots(existing, revisions));
        let shoots = by_profile.get(&item.object_id()).map_or(&[][..], Vec::as_slice);
        // Every apply resolves a prefix again, so the old profile tells which version it runs.
        let mut prefixes = ResolvedPrefixes::default();
        for group in shoots.chunk_by(|a, b| a.profile.object_id() == b.profile.object_id()) {
            let referenced = group[0].profile;
            let old = if referenced.object_id() == item.object_id() { old } else { referenced };
            if let Some(Ok(profile)) =
                EffectiveProfile::new(old, revisions.snapshots.old.parents(), sources)
            {
                prefixes.add(group.iter().map(|shoot| shoot.item), &profile, now);
            }
        }
        let (kubernetes, images) = find_possible_users(shoots, before, &removed, &prefixes);
        let (updated_planes, updated_pools) =
            find_updated_users(existing, item, &removed, revisions);
        for (unnamed, by_pools, by_maintenance) in [
            (kubernetes, false, false),
            (images, true, false),
            (updated_planes, false, true),
            (updated_pools, true, true),
        ] {
            if unnamed.users.is_empty() {
                continue;
            }
            let place = |span: &Span| Place { file: old.file, span: *span };
            questions.push(OpenQuestion {
                subject: (**item.subject()).clone(),
                places: unnamed.versions.values().map(place).collect(),
                users: unnamed.users,
                why: OpenReason::UnnamedVersions {
                    versions: unnamed.versions.into_keys().collect(),
                    by_pools,
                    by_maintenance,
                },
            });
        }
    }
    questions
}

/// Lists both revisions of the existing Shoots that have no live object.
fn list_existing_shoots<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> Vec<Revisions<&'a DecodedObject<'a>>> {
    let paired: HashMap<ObjectId<'a>, &ObjectPair<'a>> =
        pairs.iter().filter_map(|pair| Some((pair.new?.object_id(), pair))).collect();
    let mut shoots = Vec::new();
    for &shoot in revisions.snapshots.new.objects().iter().filter(|item| item.is_shoot()) {
        let pair = paired.get(&shoot.object_id());
        let stored = revisions.stored_shoots.get(&shoot.object_id());
        if !stored.is_some_and(|stored| stored.old.is_stored_state(revisions.sources))
            && !shoot.object.meta.is_deleted()
            && pair.is_none_or(|pair| pair.state != ChangeState::Added)
        {
            shoots.push(Revisions::new(pair.and_then(|pair| pair.old).unwrap_or(shoot), shoot));
        }
    }
    shoots
}

/// The control planes and the pools that maintenance has probably moved to a removed version of
/// `profile`. A manifest that gets another version moves them away again.
fn find_updated_users<'a>(
    existing: &[Revisions<&'a DecodedObject<'a>>],
    profile: &DecodedObject<'a>,
    removed: &RemovedVersions<'a>,
    revisions: &ComparedRevisions<'a>,
) -> (PossibleVersionUsers, PossibleVersionUsers) {
    let mut users = existing.to_vec();
    users.retain(|shoot| {
        let referenced = revisions.referenced_profile(shoot.new);
        let parent = referenced.and_then(|child| revisions.referenced_profile(child));
        referenced.into_iter().chain(parent).any(|other| other.is_same_object(profile))
            && may_have_been_maintained(shoot.old, revisions.sources)
    });
    let old: Vec<_> = users.iter().map(|shoot| shoot.old).collect();
    let targets = find_maintenance_targets(&revisions.snapshots.old, &old, revisions.settings.now);
    let mut kubernetes = PossibleVersionUsers::default();
    let mut images = PossibleVersionUsers::default();
    for (Revisions { new: shoot, .. }, targets) in users.into_iter().zip(targets) {
        for target in &targets {
            let MaintenanceTarget { image, version, .. } = target;
            let (found, description, definition) = if target.pool.is_some() {
                let definition =
                    removed.images.iter().find(|(key, _)| **key == (&**image, &**version));
                (
                    &mut images,
                    describe_image_version(image, version),
                    definition.map(|(_, span)| span),
                )
            } else {
                (
                    &mut kubernetes,
                    describe_kubernetes_version(version),
                    removed.kubernetes.get(&**version),
                )
            };
            if let Some(definition) = definition
                && let Some(span) = shoot.shoot().and_then(|spec| target.locate_in(&spec))
            {
                let user = Place { file: shoot.file, span };
                found.add(user, std::iter::once((description, *definition)));
            }
        }
    }
    (kubernetes, images)
}

fn describe_kubernetes_version(version: &str) -> String {
    format!("Kubernetes version {version}")
}

fn describe_image_version(image: &str, version: &str) -> String {
    format!("version {version} of image {image}")
}

/// Indexes the Shoots that omit or abbreviate a version by their profile and by its parent.
fn index_unresolved_shoots<'a>(
    existing: &[Revisions<&'a DecodedObject<'a>>],
    revisions: &ComparedRevisions<'a>,
) -> BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>> {
    let mut by_profile: BTreeMap<_, Vec<UnresolvedShoot<'a>>> = BTreeMap::new();
    for shoot in existing.iter().map(|shoot| shoot.new) {
        let Some(spec) = shoot.shoot().filter(|spec| !in_use::has_full_versions(spec)) else {
            continue;
        };
        let Some(referenced) = revisions.referenced_profile(shoot) else {
            continue;
        };
        let parent = revisions.referenced_profile(referenced);
        for profile in std::iter::once(referenced).chain(parent) {
            let unresolved =
                UnresolvedShoot { item: shoot, spec: spec.clone(), profile: referenced, parent };
            by_profile.entry(profile.object_id()).or_default().push(unresolved);
        }
    }
    by_profile
}

/// The possible users of the removed Kubernetes versions, and of the removed image versions.
fn find_possible_users<'a>(
    shoots: &[UnresolvedShoot<'a>],
    before: &CloudProfile<'a>,
    removed_versions: &RemovedVersions<'a>,
    prefixes: &ResolvedPrefixes<'a>,
) -> (PossibleVersionUsers, PossibleVersionUsers) {
    let mut kubernetes = PossibleVersionUsers::default();
    let mut images = PossibleVersionUsers::default();
    for UnresolvedShoot { item: shoot, spec, profile, parent } in shoots {
        let full_versions = prefixes.of(shoot).cloned().unwrap_or_default();
        let place = |span| Place { file: shoot.file, span };
        // Kubernetes cannot be downgraded, so the Shoot may be newer than its prefix resolves to.
        let resolved = full_versions.kubernetes.as_deref();
        let oldest = resolved
            .filter(|resolved| *resolved != *spec.kubernetes_version)
            .and_then(Version::parse);
        let candidates = removed_versions.kubernetes.iter().filter(|(version, _)| {
            in_use::may_have_kubernetes(spec, version)
                && (oldest.is_none() || Version::parse(version) > oldest)
        });
        let candidates =
            candidates.map(|(version, span)| (describe_kubernetes_version(version), *span));
        kubernetes.add(shoot.name_at(), candidates);
        for (position, worker) in spec.workers.iter().enumerate() {
            let is_listed = |image: &str, version: &str| {
                let others =
                    std::iter::once(profile).chain(parent).filter_map(|item| item.body.profile());
                std::iter::once(before)
                    .chain(others)
                    .any(|profile| has_image_version(profile, image, version))
            };
            let written = worker.image.and_then(|image| *image.version);
            let resolved = full_versions.images.get(&position);
            let is_resolved =
                resolved.is_some_and(|(_, version)| written != Some(version.as_str()));
            let candidates = removed_versions.images.iter().filter(|(removed, _)| {
                in_use::may_run_image(worker, **removed, is_listed) && !is_resolved
            });
            let describe = |((image, version), span): (&(&str, &str), &Span)| {
                (describe_image_version(image, version), *span)
            };
            images.add(place(worker.name.span), candidates.map(describe));
        }
    }
    (kubernetes, images)
}

/// An existing Shoot that omits or abbreviates a version.
struct UnresolvedShoot<'a> {
    item: &'a DecodedObject<'a>,
    spec: Shoot<'a>,
    profile: &'a DecodedObject<'a>,
    /// The parent of `profile`.
    parent: Option<&'a DecodedObject<'a>>,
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
        *entry.name == image && entry.versions.iter().any(|listed| *listed.version() == version)
    })
}
