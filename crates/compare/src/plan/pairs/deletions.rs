//! Decides whether the Shoots whose manifests are removed are really deleted.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::in_use::RemovedVersions;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::nodes::{DeletionObstacle, find_deletion_obstacle};

use crate::plan::DeletionOutcome;

/// The annotations that tell Flux, Helm and Argo CD to keep an object whose manifest is removed.
const KEEP_ANNOTATIONS: [(&str, &str); 3] = [
    ("kustomize.toolkit.fluxcd.io/prune", "disabled"),
    ("helm.sh/resource-policy", "keep"),
    ("argocd.argoproj.io/sync-options", "Prune=false"),
];

/// A Shoot that may outlive its manifest, and so still uses the entries of its profile.
#[derive(Clone, Copy)]
pub(crate) struct UndeletedShoot<'a> {
    pub manifest: &'a DecodedObject<'a>,
    /// The stored Shoot, or else the manifest.
    pub content: &'a DecodedObject<'a>,
}

impl<'a> UndeletedShoot<'a> {
    /// Whether the change removes a version that the manifest names.
    fn loses_version(self, old: &Snapshot<'a>, new: &Snapshot<'a>, now: Time) -> bool {
        let (Ok(old), Ok(new)) = (old.profile_for(self.manifest), new.profile_for(self.manifest))
        else {
            return false;
        };
        let removed = RemovedVersions::new(&old.profile, &new.profile, now);
        let shoot = Shoot::read(self.manifest.cursor());
        let mut images = shoot.workers.iter().filter_map(|worker| worker.image);
        removed.kubernetes.contains_key(*shoot.kubernetes_version)
            || images.any(|image| {
                removed.images.contains_key(&(*image.name, image.version.unwrap_or_default()))
            })
    }
}

pub(crate) fn decide_deletion(
    manifest: &DecodedObject<'_>,
    export: Option<&DecodedObject<'_>>,
) -> DeletionOutcome {
    let content = export.unwrap_or(manifest);
    if content.object.meta.is_deleted() {
        return DeletionOutcome::Confirmed;
    }
    match find_deletion_obstacle(content.cursor()) {
        None => DeletionOutcome::Confirmed,
        Some(_) if export.is_none() || is_kept_by_deployer(manifest) => {
            DeletionOutcome::Unconfirmed
        }
        // The export is older than the change that confirmed the deletion.
        Some(DeletionObstacle::NoConfirmation)
            if find_deletion_obstacle(manifest.cursor()).is_none() =>
        {
            DeletionOutcome::Confirmed
        }
        Some(obstacle) => DeletionOutcome::Rejected(obstacle),
    }
}

fn is_kept_by_deployer(manifest: &DecodedObject<'_>) -> bool {
    let annotations = field_at(manifest.cursor(), "metadata.annotations");
    KEEP_ANNOTATIONS.into_iter().any(|(key, value)| {
        let mut options = annotations.field(key).string().value.split(',');
        options.any(|option| option.trim() == value)
    })
}

/// The Shoots that still use their profile although their manifests are removed.
pub(crate) fn find_remaining_users<'a>(
    removed: impl Iterator<Item = &'a DecodedObject<'a>>,
    exports: &'a [DecodedObject<'a>],
    Revisions { old, new }: &Revisions<Snapshot<'a>>,
    now: Time,
) -> Vec<UndeletedShoot<'a>> {
    let mut shoots = find_undeleted_shoots(removed, exports);
    // The API server rejects the removal of their version, which an open question reports.
    shoots.retain(|shoot| !shoot.loses_version(old, new, now));
    shoots
}

fn find_undeleted_shoots<'a>(
    removed: impl Iterator<Item = &'a DecodedObject<'a>>,
    exports: &'a [DecodedObject<'a>],
) -> Vec<UndeletedShoot<'a>> {
    let removed: Vec<_> = removed.filter(|old| old.object.kind == ObjectKind::Shoot).collect();
    if removed.is_empty() {
        return Vec::new();
    }
    let exports: HashMap<_, _> = exports.iter().map(|item| (item.key(), item)).collect();
    let undeleted = removed.into_iter().filter_map(|manifest| {
        let export = exports.get(&manifest.key()).copied();
        let content = export.unwrap_or(manifest);
        (decide_deletion(manifest, export) != DeletionOutcome::Confirmed)
            .then_some(UndeletedShoot { manifest, content })
    });
    undeleted.collect()
}
