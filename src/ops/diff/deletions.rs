//! Decides whether the Shoots whose manifests are removed are really deleted.

use crate::analysis::landscape::DecodedObject;
use crate::gardener::apply::field_at;
use crate::gardener::nodes::{DeletionObstacle, find_deletion_obstacle};
use crate::ops::diff::DeletionOutcome;

/// The annotations that tell Flux, Helm and Argo CD to keep an object whose manifest is removed.
const KEEP_ANNOTATIONS: [(&str, &str); 3] = [
    ("kustomize.toolkit.fluxcd.io/prune", "disabled"),
    ("helm.sh/resource-policy", "keep"),
    ("argocd.argoproj.io/sync-options", "Prune=false"),
];

pub(super) fn decide_deletion(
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
