//! Decides which flavor and provider image a machine type gets in a region.
//!
//! A provider extension selects only among the flavors that have a provider image in the Shoot's
//! region, so its result can differ from the flavor that the profile prefers. This module answers for
//! one worker pool, and `flavor_map` for all machine types and regions.

use cpcap_base::model::schema::extensions::azure;
use cpcap_base::model::shoot::{Shoot, Worker};

use crate::capability::{CapabilityRow, SelectionOutcome, WorkerRequirements};
use crate::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::lookup::{Artifact, Catalog, MissingArtifact};

/// The two parts of a profile that determine an image.
#[derive(Clone, Copy)]
pub struct ImageSelector<'s, 't> {
    pub matcher: &'s Matcher<'s, 't>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub catalog: Option<&'s Catalog<'s, 't>>,
}

/// The settings of a worker pool that affect its image, apart from the machine type and version.
#[derive(Clone, Copy)]
pub struct PoolPlacement<'r, 't> {
    pub region: &'r str,
    pub architecture: &'t str,
    pub requirements: WorkerRequirements,
    /// Whether the pool is known to set Azure's `diskControllerType`.
    pub sets_disk_controller: bool,
}

/// The image of a worker pool.
pub struct RegionalImage<'t> {
    /// Whether the version is compatible with the machine type, in whichever region.
    pub is_compatible: bool,
    /// The flavor that the pool gets, as an index into `spec.machineImages`. Without a provider
    /// image, it is the preferred flavor.
    pub flavor: SelectionOutcome,
    /// Set if that is not the preferred flavor.
    pub fallback: Option<Fallback>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub artifact: Option<Result<Artifact<'t>, MissingArtifact>>,
}

/// A flavor that is used because the region has no provider image for the preferred one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Fallback {
    pub preferred: usize,
    pub used: usize,
}

impl Fallback {
    /// Compares the flavor that the provider selects with the `preferred` one. `providerConfig` may
    /// list its flavors in a different order, so this compares capabilities.
    pub(crate) fn find<'t>(
        version: &IndexedImageVersion<'_, 't>,
        preferred: &SelectionOutcome,
        used: &CapabilityRow<'t>,
    ) -> Option<Self> {
        let preferred = preferred.parts().0?;
        let used = version.flavors.iter().position(|flavor| flavor == used)?;
        (used != preferred).then_some(Self { preferred, used })
    }
}

impl<'t> PoolPlacement<'t, 't> {
    /// Describes a pool of a defaulted Shoot.
    pub fn for_worker(shoot: &Shoot<'t>, worker: &Worker<'t>) -> Self {
        Self {
            region: *shoot.region,
            architecture: worker.architecture.unwrap_or_default(),
            requirements: WorkerRequirements::of(worker, *shoot.provider.provider_type),
            sets_disk_controller: *shoot.provider.provider_type == azure::NAME
                && worker.provider_config.as_ref().is_some_and(|config| {
                    config
                        .whole
                        .field("volume")
                        .field("diskControllerType")
                        .optional_string()
                        .is_some()
                }),
        }
    }
}

impl<'t> ImageSelector<'_, 't> {
    /// Selects the image of a worker pool.
    pub fn select(
        self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        pool: PoolPlacement<'_, 't>,
    ) -> RegionalImage<'t> {
        let compatibility = self.matcher.answer_for(machine, version, pool.requirements);
        let artifact = self.catalog.map(|catalog| {
            catalog.find_for(
                (*version.image.name, *version.version.version()),
                pool.region,
                *machine.machine_type.name,
                pool.architecture,
                pool.requirements,
            )
        });
        let fallback = match &artifact {
            Some(Ok(artifact)) if artifact.flavor.is_some() => {
                let used = self.matcher.encode_flavor(version, &artifact.capabilities);
                Fallback::find(version, &compatibility.selected, &used)
            }
            _ => None,
        };
        RegionalImage {
            is_compatible: compatibility.compatible,
            flavor: match fallback {
                Some(fallback) => SelectionOutcome::One(fallback.used),
                None => compatibility.selected.clone(),
            },
            fallback,
            artifact,
        }
    }

    /// Selects the image of a pool that has the architecture of its machine type, and no
    /// requirements beyond those of the matcher.
    pub fn select_in_region(
        self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        region: &str,
    ) -> RegionalImage<'t> {
        let pool = PoolPlacement {
            region,
            architecture: machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
            requirements: self.matcher.demand().unwrap_or_default(),
            sets_disk_controller: false,
        };
        self.select(machine, version, pool)
    }
}
