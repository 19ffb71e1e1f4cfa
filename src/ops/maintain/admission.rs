//! Validates the update that a maintenance window sends to the API server.
//!
//! All new versions are sent in one request, so if it is rejected, none of them takes effect.

use super::{UpdateOutcome, WindowForecast};
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::config::Gates;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, SimulatedWindow};
use crate::gardener::shoot::{
    ProfileAvailability, ProfileCatalog, ShootErrorReason, ShootRequest, admit_shoot,
};

/// The `fault` of a version whose update is rejected.
pub(crate) const UPDATE_REJECTED: &str = "updateRejected";

/// Returns why the API server would reject a window's update. `profile` is prepared for `start`.
pub(super) fn rejection<'v>(
    stored: &Shoot<'v>,
    window: &SimulatedWindow<'v>,
    profile: &'v PreparedProfile<'v>,
    start: Time,
) -> Option<String> {
    if !window.plan.moves() {
        return None;
    }
    let old = with_versions(stored, &window.cluster);
    let new = with_versions(stored, &window.cluster.after(&window.plan));
    let error = first_new_error(&old, &new, &profile.offer)?;
    if window.at == start {
        return Some(error);
    }
    // The target may only become available after `start`.
    first_new_error(
        &old,
        &new,
        &ProfileCatalog::for_release(
            profile.usable.item.release(),
            profile.maintenance.matcher(),
            profile.usable.identity(),
            window.at,
        ),
    )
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

/// Turns every update in a window into a failure.
pub(super) fn reject_window(window: &mut WindowForecast<'_>, error: &str) {
    window.fails = true;
    for version in &mut window.versions {
        if let Some(target) = version.after.take() {
            version.outcome = UpdateOutcome::Fails;
            version.fault = Some(UPDATE_REJECTED);
            version.chosen = None;
            version.moves_to_nothing = false;
            version.reason = format!(
                "the API server would reject the update to {}, so no version changes: {error}",
                target.version
            );
        }
    }
}
