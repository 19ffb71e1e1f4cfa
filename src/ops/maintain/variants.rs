//! Marks the updates of a maintenance forecast that move a pool to an image for other hardware.

use super::{ShootForecast, VersionComponent};
use crate::analysis::forecast::{ForecastWindow, Forecaster};

pub(crate) const VARIANT_REMARK: &str =
    "the target is a different variant, built for other hardware";

/// An update of a pool to an image for other hardware.
#[derive(Debug)]
pub(crate) struct VariantChange {
    pub image: String,
    pub from: String,
    pub to: String,
}

/// `forecast` is the report of `windows`. Returns the updates that it marks.
pub(super) fn explain_variant_changes<'v>(
    forecast: &mut ShootForecast<'v>,
    windows: &[ForecastWindow<'v>],
    forecaster: &Forecaster<'_, 'v>,
    region: &'v str,
) -> Vec<VariantChange> {
    let mut changes = Vec::new();
    for (report, window) in forecast.windows.iter_mut().zip(windows) {
        let rows = report.versions.iter_mut().filter(|row| row.what == VersionComponent::Image);
        let pools = window.simulated.cluster.pools.iter().filter(|pool| pool.image.is_some());
        for (row, pool) in rows.zip(pools) {
            let target = row.after.as_ref().map(|after| after.version);
            if let Some(target) = target.filter(|to| forecaster.changes_variant(pool, region, to)) {
                row.reason = format!("{}; {VARIANT_REMARK}", row.reason);
                changes.push(VariantChange {
                    image: row.image.unwrap_or_default().to_owned(),
                    from: row.before.version.to_owned(),
                    to: target.to_owned(),
                });
            }
        }
    }
    changes
}
