//! Validates the update that a maintenance window sends to the API server.
//!
//! All new versions are sent in one request, so if it is rejected, none of them takes effect.

use super::{UpdateOutcome, WindowForecast};
use crate::analysis::maintenance_update::update_rejection;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::gardener::maintenance::SimulatedWindow;
use crate::gardener::shoot::ProfileCatalog;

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
    let error = update_rejection(stored, &window.cluster, &window.plan, &profile.offer)?;
    if window.at == start {
        return Some(error);
    }
    // The target may only become available after `start`.
    update_rejection(
        stored,
        &window.cluster,
        &window.plan,
        &ProfileCatalog::for_release(
            profile.usable.item.release(),
            profile.maintenance.matcher(),
            profile.usable.identity(),
            window.at,
        ),
    )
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
