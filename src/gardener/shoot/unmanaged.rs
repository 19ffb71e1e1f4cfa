//! Self-hosted Shoots without a binding. Gardener does not create their machines, so it does not
//! choose their image versions either.

use crate::base::model::cursor::Cursor;
use crate::base::model::shoot::Shoot;
use crate::gardener::matching::DefaultFault;
use crate::gardener::shoot::error::{MissingShootField, ShootError, ShootErrorReason};
use crate::gardener::shoot::pipeline::AdmittedShoot;

pub(super) fn is_unmanaged(manifest: Cursor<'_>) -> bool {
    let spec = manifest.field("spec");
    let has_control_plane = || {
        let pools = spec.field("provider").field("workers");
        pools.list(|pool| pool.field("controlPlane").is_set()).contains(&true)
    };
    !spec.field("credentialsBindingName").is_set()
        && !spec.field("secretBindingName").is_set()
        && has_control_plane()
}

/// Drops the errors about an image version that `written` omits or lowers.
pub(super) fn allow_any_image_version(written: &Shoot<'_>, admitted: &mut AdmittedShoot<'_>) {
    let omits_version = |error: &ShootError<'_>| {
        let pool = error.worker.and_then(|index| written.workers.get(index));
        pool.and_then(|pool| pool.image)
            .is_some_and(|image| image.version.unwrap_or_default().is_empty())
    };
    let applies = |error: &ShootError<'_>| match error.reason {
        ShootErrorReason::ImageStep { .. } => false,
        ShootErrorReason::NoImage(DefaultFault::NoSuchImage) => true,
        ShootErrorReason::NoImage(_)
        | ShootErrorReason::Missing(MissingShootField::ImageVersion)
        | ShootErrorReason::ImageStepUnreadable { .. }
        | ShootErrorReason::UnknownImage { known: true, .. } => !omits_version(error),
        _ => true,
    };
    admitted.mutation.retain(applies);
    admitted.statics.retain(applies);
    admitted.admission.retain(applies);
    admitted.afterwards.retain(applies);
    if admitted.mutation.is_empty() && admitted.statics.is_empty() && admitted.admission.is_empty()
    {
        admitted.admission = std::mem::take(&mut admitted.afterwards);
    }
}
