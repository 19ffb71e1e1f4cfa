//! Finds removed versions that existing Shoots may be running without specifying them.

use std::collections::{BTreeMap, HashSet};

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::uses::in_use::{self, RemovedVersions};
use crate::analysis::uses::version_prefixes::ResolvedPrefixes;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::shoot::Shoot;
use crate::base::model::version::Version;
use crate::base::revisions::Revisions;
use crate::base::source::{Place, Span};
use crate::compare::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::compare::plan::{ChangeState, OpenQuestion, OpenReason};

/// Returns a question for the Kubernetes versions and one for the image versions of each profile.
pub(super) fn find_unnamed_versions<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> Vec<OpenQuestion> {
    let sources = revisions.sources;
    let now = revisions.settings.now;
    let mut questions = Vec::new();
    let mut by_profile: Option<BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>>> = None;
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
        let by_profile =
            by_profile.get_or_insert_with(|| index_unresolved_shoots(pairs, revisions));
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
        for (unnamed, by_pools) in [(kubernetes, false), (images, true)] {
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
                },
            });
        }
    }
    questions
}

/// Indexes the existing Shoots with unknown stored versions by their profile and by its parent.
fn index_unresolved_shoots<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
) -> BTreeMap<ObjectId<'a>, Vec<UnresolvedShoot<'a>>> {
    let sources = revisions.sources;
    let added: HashSet<ObjectId<'a>> = pairs
        .iter()
        .filter(|pair| pair.state == ChangeState::Added)
        .filter_map(|pair| Some(pair.new?.object_id()))
        .collect();
    let mut by_profile: BTreeMap<_, Vec<UnresolvedShoot<'a>>> = BTreeMap::new();
    let has_unknown_state = |shoot: &&&'a DecodedObject<'a>| {
        let stored = revisions.stored_shoots.get(&shoot.object_id());
        !stored.is_some_and(|stored| stored.old.is_stored_state(sources))
            && !shoot.object.meta.is_deleted()
            && !added.contains(&shoot.object_id())
    };
    for shoot in revisions.snapshots.new.objects().iter().filter(has_unknown_state) {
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
            candidates.map(|(version, span)| (format!("Kubernetes version {version}"), *span));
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
                (format!("version {version} of image {image}"), *span)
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
