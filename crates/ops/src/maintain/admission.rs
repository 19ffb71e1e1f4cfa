//! Reports a maintenance window that the API server rejects.
//!
//! All new versions are sent in one request, so if it is rejected, none of them takes effect.

use cpcap_analysis::messages::rejections::describe_rejection;
use cpcap_analysis::messages::truncate_list;
use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::shoot::Rejection;

use super::{UpdateOutcome, WindowForecast};

/// The `fault` of a version whose update is rejected.
pub const UPDATE_REJECTED: &str = "updateRejected";

/// The maximum number of rejections that a reason lists, unless all are requested.
const MAX_REJECTIONS: usize = 3;

/// Turns every update in a window into a failure.
pub(super) fn reject_window(
    window: &mut WindowForecast<'_>,
    rejections: &[Rejection<'_>],
    cluster: &Cluster<'_>,
    lists_all: bool,
) {
    let describe = |rejection: &Rejection<'_>| {
        let cause = describe_rejection(&rejection.cause);
        match rejection.pool.and_then(|index| cluster.pools.get(index)) {
            Some(pool) => format!("in pool {}, {cause}", pool.name),
            None => cause,
        }
    };
    let limit = if lists_all { rejections.len() } else { MAX_REJECTIONS };
    let errors = truncate_list(rejections.iter().map(describe), limit, "and ");
    window.fails = true;
    for version in &mut window.versions {
        if let Some(target) = version.after.take() {
            version.outcome = UpdateOutcome::Fails;
            version.fault = Some(UPDATE_REJECTED);
            version.chosen = None;
            version.moves_to_nothing = false;
            version.reason = format!(
                "the API server would reject the update to {}, so no version changes: {}",
                target.version,
                errors.join("; ")
            );
        }
    }
}
