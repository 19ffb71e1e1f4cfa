//! Self-hosted Shoots without a binding. Gardener does not create their machines, so it does not
//! choose their image versions either.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::{Shoot, UpdateStrategy, Worker};
use cpcap_base::release::{Behavior, GardenerRelease};

/// How Gardener treats the machine images of a Shoot's pools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImagePolicy {
    /// They are defaulted from the profile, validated against it, and maintained.
    Managed,
    /// Only an omitted image is defaulted.
    Unchecked,
    AsWritten,
}

impl ImagePolicy {
    pub fn of(manifest: Cursor<'_>, release: GardenerRelease) -> Self {
        if !is_unmanaged(manifest) || !release.has(Behavior::UnmanagedImageVersions) {
            Self::Managed
        } else if release.has(Behavior::UnmanagedUpdateStrategy) {
            Self::AsWritten
        } else {
            Self::Unchecked
        }
    }

    pub fn is_managed(self) -> bool {
        self == Self::Managed
    }

    pub fn defaults_image_of(self, worker: &Worker<'_>) -> bool {
        self.is_managed() || self == Self::Unchecked && worker.image.is_none()
    }
}

pub fn is_self_hosted(manifest: Cursor<'_>) -> bool {
    let pools = manifest.field("spec").field("provider").field("workers");
    pools.list(|pool| pool.field("controlPlane").is_set()).contains(&true)
}

pub fn is_unmanaged(manifest: Cursor<'_>) -> bool {
    let spec = manifest.field("spec");
    !spec.field("credentialsBindingName").is_set()
        && !spec.field("secretBindingName").is_set()
        && is_self_hosted(manifest)
}

/// Reads a Shoot, with the one default that depends on fields which the typed Shoot lacks.
pub fn read_shoot(manifest: Cursor<'_>, release: GardenerRelease) -> Shoot<'_> {
    let mut shoot = Shoot::read(manifest);
    if is_unmanaged(manifest) && release.has(Behavior::UnmanagedUpdateStrategy) {
        for worker in &mut shoot.workers.value {
            worker.update_strategy.value.get_or_insert(UpdateStrategy::AutoInPlace.as_str());
        }
    }
    shoot
}
