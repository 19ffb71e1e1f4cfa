//! Follows the dates that a change overrides for a project: which of them the API server drops, and
//! which Shoots the others reach.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::uses::maintenance_targets::{MaintenanceTarget, find_maintenance_targets};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::merge::{DroppedVersions, PreviousState};
use cpcap_gardener::shoot::ImageVersion;

use super::objects::{ComparedRevisions, ObjectPair};
use crate::plan::results::overrides::{OverrideEffects, VersionExtension};
use crate::plan::{ChangeState, ChangedObject};

/// Finds the new inactive versions of each added or edited NamespacedCloudProfile.
pub(crate) fn find_dropped_overrides<'a>(
    pairs: &[ObjectPair<'a>],
    exports: &'a [DecodedObject<'a>],
    now: Time,
) -> HashMap<ObjectId<'a>, DroppedVersions> {
    let stored = exports.iter().filter(|item| as_namespaced(item).is_some());
    let stored: HashMap<_, _> = stored.map(|item| (item.key(), item)).collect();
    let find = |pair: &ObjectPair<'a>| {
        let item = pair.new?;
        let child = as_namespaced(item)?;
        let previous = pair.old.or_else(|| stored.get(&item.key()).copied());
        let previous = previous.and_then(|previous| previous.body.profile());
        let previous = previous.map_or(PreviousState::Nothing, PreviousState::Stored);
        let dropped = DroppedVersions::for_namespaced(&child.spec, previous, now);
        dropped.has_versions().then(|| (item.object_id(), dropped))
    };
    pairs.iter().filter(|pair| pair.is_selected_change()).filter_map(find).collect()
}

pub(crate) fn add_override_effects<'a>(
    objects: &mut [ChangedObject<'a>],
    revisions: &'a ComparedRevisions<'a>,
) {
    for object in objects {
        if matches!(object.state, ChangeState::Added | ChangeState::Changed)
            && as_namespaced(object.item).is_some()
        {
            let dropped = revisions.snapshots.new.dropped.get(&object.item.object_id());
            object.overrides = OverrideEffects {
                dropped: dropped.cloned().unwrap_or_default(),
                extensions: list_extensions(object, revisions).unwrap_or_default(),
            };
        }
    }
}

fn list_extensions<'a>(
    object: &ChangedObject<'a>,
    revisions: &'a ComparedRevisions<'a>,
) -> Option<Vec<VersionExtension<'a>>> {
    let snapshots = &revisions.snapshots;
    let overrides = list_versions(object.item.body.profile()?);
    if overrides.is_empty() {
        return None;
    }
    let new = snapshots.new.keep_effective(object.item)?;
    // Before a new project, there was its parent.
    let old = match object.previous {
        Some(previous) => snapshots.old.keep_effective(previous)?,
        None => snapshots.new.keep_effective(new.parent?)?,
    };
    let mut extensions = Vec::new();
    for (version, span, path) in overrides {
        if let Some(previous) = find_expiration(old, version)
            && let Some(date) = find_expiration(new, version)
            && date > previous.max(revisions.settings.now)
        {
            extensions.push(VersionExtension {
                version,
                span,
                path,
                previous,
                date,
                reached: BTreeSet::new(),
                updated: BTreeSet::new(),
                missed: BTreeSet::new(),
            });
        }
    }
    if !extensions.is_empty() {
        let namespace = object.item.object.namespace();
        let mut shoots = snapshots.new.objects().to_vec();
        shoots.retain(|shoot| shoot.is_shoot() && shoot.object.namespace() == namespace);
        let running: Vec<_> = shoots.iter().map(|shoot| find_running(shoot, revisions)).collect();
        let updates = find_maintenance_targets(&snapshots.new, &running, revisions.settings.now);
        for (shoot, updates) in shoots.into_iter().zip(updates) {
            add_shoot(shoot, &updates, new, &mut extensions, revisions);
        }
    }
    Some(extensions)
}

fn find_running<'a>(
    manifest: &'a DecodedObject<'a>,
    revisions: &'a ComparedRevisions<'a>,
) -> &'a DecodedObject<'a> {
    revisions.stored_shoots.get(&manifest.object_id()).map_or(manifest, |stored| stored.new)
}

/// Adds a Shoot of the project to the `extensions` of `extended` whose version it runs.
fn add_shoot<'a>(
    manifest: &'a DecodedObject<'a>,
    updates: &[MaintenanceTarget],
    extended: &EffectiveProfile<'a>,
    extensions: &mut [VersionExtension<'a>],
    revisions: &'a ComparedRevisions<'a>,
) -> Option<()> {
    let snapshot = &revisions.snapshots.new;
    let profile = snapshot.keep_effective(snapshot.locate_profile(manifest).ok()?.item)?;
    let is_relative = profile.parent.unwrap_or(profile.item).is_same_object(extended.parent?);
    if !is_relative || manifest.object.meta.is_deleted() {
        return None;
    }
    let shoot = find_running(manifest, revisions).shoot()?;
    let cluster = Cluster::new(&shoot);
    let mut versions = vec![("", cluster.kubernetes)];
    for pool in &cluster.pools {
        versions.extend(pool.kubernetes.map(|version| ("", version)));
        versions.extend(pool.image.map(|image| (image.name, image.version)));
    }
    for extension in extensions.iter_mut().filter(|known| versions.contains(&known.version)) {
        let name = manifest.object.qualified();
        if profile.item.is_same_object(extended.item) {
            let mut versions = updates.iter().map(|update| (&*update.image, &*update.written));
            if versions.any(|version| version == extension.version) {
                extension.updated.insert(name.clone());
            }
            extension.reached.insert(name);
        } else if let Some(date) = find_expiration(profile, extension.version)
            && date <= extension.previous
        {
            extension.missed.insert((date, name));
        }
    }
    Some(())
}

/// Lists the versions in a manifest, each with its position.
fn list_versions<'a>(spec: &CloudProfile<'a>) -> Vec<(ImageVersion<'a>, Span, FieldPath)> {
    let locate = |image, entry: &ExpirableVersion<'a>, path| {
        ((image, *entry.version), entry.version.span, path)
    };
    let mut versions = Vec::new();
    for (index, entry) in spec.kubernetes_versions.iter().enumerate() {
        versions.push(locate("", entry, FieldPath::from("spec.kubernetes.versions").index(index)));
    }
    for (position, image) in spec.machine_images.iter().enumerate() {
        let list = FieldPath::from("spec.machineImages").index(position).field("versions");
        for (index, entry) in image.versions.iter().enumerate() {
            versions.push(locate(*image.name, &entry.expirable, list.clone().index(index)));
        }
    }
    versions
}

fn find_expiration(
    profile: &EffectiveProfile<'_>,
    (image, name): ImageVersion<'_>,
) -> Option<Time> {
    let spec = &profile.profile;
    if image.is_empty() {
        return spec.kubernetes_versions.iter().find(|entry| *entry.version == name)?.expiration();
    }
    let image = spec.machine_images.iter().find(|entry| *entry.name == image)?;
    image.versions.find(name)?.expirable.expiration()
}
