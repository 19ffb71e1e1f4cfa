//! Marks the updates of a maintenance forecast that move a pool to an image for other hardware.

use cpcap_analysis::forecast::{ForecastWindow, Forecaster};
use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_gardener::flavor_map::HardwareConflict;

use super::{ShootForecast, VersionComponent};

pub const VARIANT_REMARK: &str = "the target is a different variant, built for other hardware";

/// An update of a pool to an image for other hardware.
#[derive(Debug)]
pub struct VariantChange {
    pub image: String,
    pub from: String,
    pub to: String,
}

/// The target of an update that the pool's machine type cannot boot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct UnbootableTarget {
    pub image: String,
    pub version: String,
    pub conflict: HardwareConflict,
}

/// The updates that do not suit the hardware of a pool.
#[derive(Default)]
pub(crate) struct UnsuitableUpdates {
    pub variants: Vec<VariantChange>,
    pub unbootable: Vec<UnbootableTarget>,
}

/// `forecast` is the report of `windows`. Returns the updates that it marks.
pub(super) fn explain_unsuitable_updates<'v>(
    forecast: &mut ShootForecast<'v>,
    windows: &[ForecastWindow<'v>],
    forecaster: &Forecaster<'_, 'v>,
    region: &'v str,
) -> UnsuitableUpdates {
    let mut updates = UnsuitableUpdates::default();
    for (report, window) in forecast.windows.iter_mut().zip(windows) {
        let rows = report.versions.iter_mut().filter(|row| row.what == VersionComponent::Image);
        let pools = window.simulated.cluster.pools.iter().filter(|pool| pool.image.is_some());
        for (row, pool) in rows.zip(pools) {
            let Some(target) = row.after.as_ref().map(|after| after.version) else { continue };
            let image = row.image.unwrap_or_default();
            if forecaster.changes_variant(pool, region, target) {
                row.reason = format!("{}; {VARIANT_REMARK}", row.reason);
                updates.variants.push(VariantChange {
                    image: image.to_owned(),
                    from: row.before.version.to_owned(),
                    to: target.to_owned(),
                });
            }
            if let Some(conflict) = forecaster.find_conflict(pool, region, (image, target)) {
                let reason = describe_conflict(&conflict);
                row.reason = format!("{}; the target does not boot: {reason}", row.reason);
                updates.unbootable.push(UnbootableTarget {
                    image: image.to_owned(),
                    version: target.to_owned(),
                    conflict,
                });
            }
        }
    }
    updates
}
