//! Marks the updates of a maintenance forecast that move a pool to an image for other hardware.

use super::{ShootForecast, VersionComponent};
use crate::analysis::forecast::{ForecastWindow, Forecaster};

/// `forecast` is the report of `windows`.
pub(super) fn explain_variant_changes<'v>(
    forecast: &mut ShootForecast<'v>,
    windows: &[ForecastWindow<'v>],
    forecaster: &Forecaster<'_, 'v>,
    region: &'v str,
) {
    for (report, window) in forecast.windows.iter_mut().zip(windows) {
        let rows = report.versions.iter_mut().filter(|row| row.what == VersionComponent::Image);
        let pools = window.simulated.cluster.pools.iter().filter(|pool| pool.image.is_some());
        for (row, pool) in rows.zip(pools) {
            let target = row.after.as_ref().map(|after| after.version);
            if target.is_some_and(|target| forecaster.changes_variant(pool, region, target)) {
                row.reason += "; the target is a different variant, built for other hardware";
            }
        }
    }
}
