//! Finds the image updates that move a pool to a version for other hardware, within one forecast.

use cpcap_gardener::maintenance::MaintainedPool;

use super::image_regressions::has_other_features;
use super::steps::{Component, UpdateStep};
use super::{ForecastSubject, Forecaster};

impl<'a> Forecaster<'_, 'a> {
    /// Whether the version `target` of the pool's image is another variant than its current one.
    pub fn changes_variant(
        &self,
        pool: &MaintainedPool<'a>,
        region: &'a str,
        target: &'a str,
    ) -> bool {
        // Only a suffix names a variant.
        let Some(image) =
            pool.image.filter(|image| image.version.contains('-') || target.contains('-'))
        else {
            return false;
        };
        let [current, next] = [image.version, target]
            .map(|version| self.select_image(pool, (image.name, version), region));
        has_other_features(self, &current, &next)
            && (next.fields().is_none() || current.fields() != next.fields())
    }

    /// Returns the two versions of the first planned update that changes the variant of a pool.
    pub fn find_variant_update(
        &self,
        subject: ForecastSubject<'_, 'a>,
        pool: usize,
    ) -> Option<(&'a str, &'a str)> {
        let forecast = self.forecast_optimistically(subject);
        let describe = |step: UpdateStep<'_, 'a>| {
            let target = step.target()?;
            let pool = step.window.simulated.cluster.pools.get(pool)?;
            self.changes_variant(pool, forecast.region, target).then_some((step.from.1, target))
        };
        forecast.list_steps(Component::Image(pool)).into_iter().find_map(describe)
    }
}
