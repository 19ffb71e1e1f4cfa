//! Finds the image updates after which a pool's nodes do not boot.

use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::{Answer, FlavorMap, HardwareConflict};
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::image_selection::PoolPlacement;
use cpcap_gardener::maintenance::MaintainedPool;
use cpcap_gardener::matching::IndexedMachineType;
use cpcap_gardener::shoot::ImageVersion;

use super::harm::{Harm, describe_step};
use super::image_regressions::PoolComparison;
use super::steps::{Component, UpdateStep};
use super::{Forecast, ForecastSubject, Forecaster};

impl<'a> Forecaster<'_, 'a> {
    /// Asks the flavor map whether a pool can boot a version.
    pub fn find_conflict(
        &self,
        pool: &MaintainedPool<'a>,
        region: &'a str,
        (image, version): ImageVersion<'a>,
    ) -> Option<HardwareConflict> {
        let matcher = self.catalog.matcher;
        let (machine, boot_index) = self.find_restricted_machine(pool.machine_type)?;
        let version = self.catalog.version(image, version)?;
        let build_map = || {
            let catalog = self.artifacts.get_or_init(|| self.profile.decoded_catalog()).as_ref();
            FlavorMap::new(matcher, self.profile.evidence(catalog, boot_index), vec![region])
        };
        let may_conflict = || build_map().may_conflict(machine, version);
        if !self.catalog.may_be_unbootable(boot_index, machine, version, &may_conflict) {
            return None;
        }
        let placement = PoolPlacement {
            region,
            architecture: pool.architecture,
            requirements: pool.demand,
            sets_disk_controller: false,
        };
        match build_map().answer_for_placement(placement, machine, version) {
            Answer::Doubtful(conflict) if !conflict.is_misnamed_image() => Some(conflict),
            _ => None,
        }
    }

    /// Returns the versions of a pool's first update from an image that boots to one that does not.
    pub fn find_unbootable_step(
        &self,
        subject: ForecastSubject<'_, 'a>,
        index: usize,
    ) -> Option<(&'a str, &'a str)> {
        self.find_restricted_machine(*subject.shoot.workers.get(index)?.machine_type)?;
        let forecast = self.forecast_optimistically(subject);
        let steps = forecast.list_steps(Component::Image(index));
        let (step, _) = self.find_unbootable_target(&forecast, index, &steps)?;
        let pool = forecast.cluster.pools.get(index)?;
        let boots_before = self.find_conflict(pool, forecast.region, step.from).is_none();
        boots_before.then_some((step.from.1, step.target()?))
    }

    /// Finds a machine type, unless nothing is known about the images that it can boot.
    fn find_restricted_machine(
        &self,
        name: &str,
    ) -> Option<(&IndexedMachineType<'a, 'a>, &BootIndex)> {
        let machine = self.maintenance.machine(name)?;
        let boot_index =
            self.boot_index.get_or_init(|| self.profile.index_hardware(self.catalog.matcher));
        (boot_index.group(machine) != 0).then_some((machine, boot_index))
    }

    /// Returns the first of `steps` whose target does not boot.
    fn find_unbootable_target<'s>(
        &self,
        forecast: &Forecast<'a>,
        pool: usize,
        steps: &[UpdateStep<'s, 'a>],
    ) -> Option<(UpdateStep<'s, 'a>, HardwareConflict)> {
        let pool = forecast.cluster.pools.get(pool)?;
        steps.iter().filter(|step| !step.fails()).find_map(|step| {
            Some((*step, self.find_conflict(pool, forecast.region, (step.from.0, step.target()?))?))
        })
    }
}

impl<'a> PoolComparison<'_, 'a> {
    /// Returns the first update from a version that boots to one that does not, unless the old
    /// forecast has such an update by then.
    pub(super) fn find_unbootable_update(
        &self,
        steps: &Revisions<Vec<UpdateStep<'_, 'a>>>,
    ) -> Option<(Option<Time>, Harm<'a>)> {
        let Revisions { old, new } = self.forecasters;
        let (step, conflict) = new.find_unbootable_target(self.new, self.pool, &steps.new)?;
        // `shoot/unbootable-pool` reports a pool that does not boot already.
        let pool = self.new.cluster.pools.get(self.pool)?;
        if new.find_conflict(pool, self.new.region, step.from).is_some() {
            return None;
        }
        let known = old.find_unbootable_target(self.old, self.previous, &steps.old);
        if known.is_some_and(|(known, _)| known.time() <= step.time()) {
            return None;
        }
        let update = describe_step(Component::Image(self.pool), step);
        Some((step.window.simulated.date, Harm::Unbootable(update, conflict)))
    }
}
