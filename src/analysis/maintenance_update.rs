//! Runs admission on the Shoot update that results from a maintenance plan.

use crate::base::config::Gates;
use crate::base::model::shoot::Shoot;
use crate::gardener::maintenance::{Cluster, MaintenancePlan};
use crate::gardener::shoot::{
    ProfileAvailability, ProfileCatalog, ShootErrorReason, ShootRequest, admit_shoot,
};

/// Returns why the API server would reject `plan` for a Shoot with the versions of `cluster`.
pub(crate) fn update_rejection<'v>(
    stored: &Shoot<'v>,
    cluster: &Cluster<'v>,
    plan: &MaintenancePlan<'v>,
    offer: &ProfileCatalog<'v>,
) -> Option<String> {
    let old = with_versions(stored, cluster);
    let new = with_versions(stored, &cluster.after(plan));
    first_new_error(&old, &new, offer)
}

fn with_versions<'v>(stored: &Shoot<'v>, cluster: &Cluster<'v>) -> Shoot<'v> {
    let mut shoot = stored.clone();
    shoot.kubernetes_version.value = cluster.kubernetes;
    for (worker, pool) in shoot.workers.value.iter_mut().zip(&cluster.pools) {
        if let (Some(image), Some(planned)) = (&mut worker.image, pool.image) {
            image.version.value = Some(planned.version);
        }
        if let Some(kubernetes) = &mut worker.kubernetes {
            kubernetes.version.value = pool.kubernetes;
        }
    }
    shoot
}

fn first_new_error<'v>(
    old: &Shoot<'v>,
    new: &Shoot<'v>,
    offer: &ProfileCatalog<'v>,
) -> Option<String> {
    let profile = ProfileAvailability::Offer(offer);
    let validate = |shoot: &Shoot<'v>| {
        admit_shoot(
            shoot,
            ShootRequest {
                profile,
                old: Some((old, profile)),
                create: false,
                gates: Gates::default(),
            },
        )
    };
    let after = validate(new);
    after.faults().next()?;
    let before = validate(old);
    let fault = after.faults().find(|fault| {
        fault.error.is_some() && before.faults().all(|known| known.path != fault.path)
    })?;
    Some(match fault.reason {
        ShootErrorReason::KubeletConstraint { kubelet, .. } => {
            format!("{} does not support kubelet {kubelet}", fault.path)
        }
        _ => format!("{} becomes invalid", fault.path),
    })
}
