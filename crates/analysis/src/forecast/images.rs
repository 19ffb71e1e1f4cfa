//! The flavor and provider image that a worker pool gets for an image version.

use std::sync::Arc;

use cpcap_base::model::cloudprofile::{Capabilities, MachineType};
use cpcap_gardener::capability::{SelectionOutcome, WorkerRequirements};
use cpcap_gardener::image_selection::{ImageSelector, PoolPlacement, RegionalImage};
use cpcap_gardener::maintenance::MaintainedPool;
use cpcap_gardener::node_setup::{ACCELERATED_NETWORKING, BootDisk, NodeSetup};
use cpcap_gardener::provider::lookup::{Artifact, MissingArtifact, architectures};
use cpcap_gardener::shoot::ImageVersion;

use crate::forecast::Forecaster;
use crate::resolution::effective_profile::EffectiveProfile;

/// What the nodes of a pool get.
pub type PoolSetup<'a> = NodeSetup<'a, ArtifactFields<'a>>;

/// The fields that identify a provider image, such as `ami` and its value.
pub(crate) type ArtifactFields<'a> = Vec<(&'static str, &'a str)>;

/// Capabilities and their values.
pub type FlavorValues<'a> = Vec<(&'a str, Vec<&'a str>)>;

/// The image version, region, machine type, architecture and requirements of a lookup.
pub(super) type SelectionKey<'a> = (ImageVersion<'a>, [&'a str; 3], WorkerRequirements);

/// What the machines of a pool boot.
#[derive(Debug)]
pub struct SelectedImage<'a> {
    pub version: ImageVersion<'a>,
    /// Whether the profile has the version, and the machine type can run it.
    pub is_compatible: bool,
    /// The selected flavor, or several that tie. Empty in the legacy format.
    pub flavors: Vec<FlavorValues<'a>>,
    /// The preferred flavor, if the region has no provider image for it.
    pub missing_flavor: Option<FlavorValues<'a>>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub artifact: Option<Result<PoolSetup<'a>, MissingArtifact>>,
}

impl<'a> SelectedImage<'a> {
    pub fn fields(&self) -> Option<&ArtifactFields<'a>> {
        self.setup().map(|setup| &setup.image)
    }

    pub(crate) fn setup(&self) -> Option<&PoolSetup<'a>> {
        self.artifact.as_ref()?.as_ref().ok()
    }

    /// Whether both are known to have the same provider image and networking.
    pub(crate) fn has_same_build(&self, other: &SelectedImage<'_>) -> bool {
        self.setup().zip(other.setup()).is_some_and(|(setup, other)| setup.has_same_build(other))
    }

    /// Why there is no provider image, if that is certain.
    pub fn missing(&self) -> Option<&MissingArtifact> {
        let missing = self.artifact.as_ref()?.as_ref().err();
        missing.filter(|missing| missing.is_certain())
    }
}

impl<'a> Forecaster<'_, 'a> {
    pub fn select_image(
        &self,
        pool: &MaintainedPool<'a>,
        version: ImageVersion<'a>,
        region: &'a str,
    ) -> Arc<SelectedImage<'a>> {
        let names = [region, pool.machine_type, pool.architecture];
        let select = || Arc::new(self.look_up_image(pool, version, region));
        self.selections.get_or_compute((version, names, pool.demand), select)
    }

    fn look_up_image(
        &self,
        pool: &MaintainedPool<'a>,
        version: ImageVersion<'a>,
        region: &'a str,
    ) -> SelectedImage<'a> {
        let profile = self.profile;
        let catalog = self.artifacts.get_or_init(|| profile.decoded_catalog()).as_ref();
        let machine = self.maintenance.machine(pool.machine_type);
        let architecture = pool.architecture;
        let image = match machine.zip(self.catalog.version(version.0, version.1)) {
            Some((machine, index)) => {
                let selector = ImageSelector { matcher: self.catalog.matcher, catalog };
                let placement = PoolPlacement {
                    region,
                    architecture,
                    requirements: pool.demand,
                    sets_disk_controller: false,
                };
                selector.select(machine, self.catalog.version_at(index), placement)
            }
            // `providerConfig` may still map a version that the profile no longer lists.
            None => RegionalImage {
                is_compatible: false,
                flavor: SelectionOutcome::Nothing,
                fallback: None,
                artifact: catalog.map(|catalog| {
                    catalog.find_for(version, region, pool.machine_type, architecture, pool.demand)
                }),
            },
        };
        let flavors = self.list_flavors(version);
        let (selected, tied) = image.flavor.parts();
        let machine_type = machine.map(|machine| machine.machine_type);
        SelectedImage {
            version,
            is_compatible: image.is_compatible,
            flavors: selected.iter().chain(tied).map(|index| flavors[*index].clone()).collect(),
            missing_flavor: image.fallback.map(|fallback| flavors[fallback.preferred].clone()),
            artifact: image.artifact.map(|result| {
                result.map(|artifact| build_pool_setup(profile, machine_type, &artifact))
            }),
        }
    }

    /// The flavors of an image version, with capabilities and values in sorted order.
    pub(super) fn list_flavors(&self, (image, version): ImageVersion<'a>) -> Vec<FlavorValues<'a>> {
        let Some(index) = self.catalog.version(image, version) else {
            return Vec::new();
        };
        let flavors = &self.catalog.version_at(index).version.capability_flavors;
        let flavors = flavors.iter().map(|flavor| &flavor.capabilities);
        flavors.map(sort_capabilities).collect()
    }

    /// Whether `machineCapabilities` defines a value.
    pub(super) fn defines_value(&self, capability: &str, value: &str) -> bool {
        self.profile
            .profile
            .machine_capabilities
            .iter()
            .filter(|definition| *definition.name == capability)
            .any(|definition| definition.values.iter().any(|defined| defined.value == value))
    }

    /// The architectures for which `providerConfig` uses a provider image.
    pub(super) fn list_architectures(&self, fields: &ArtifactFields<'a>) -> Vec<&'a str> {
        let Some(artifacts) = &self.profile.artifacts else {
            return Vec::new();
        };
        let vocabulary = self.catalog.matcher.vocabulary();
        let references = fields.iter().map(|(_, value)| *value).collect();
        artifacts
            .config
            .find_referencing(&references)
            .into_iter()
            .flat_map(|(_, version)| {
                architectures::list_uses(&artifacts.provider.fields, vocabulary, version)
            })
            .filter(|entry| fields.contains(&(entry.field, *entry.artifact)))
            .map(|entry| entry.architecture)
            .collect()
    }
}

pub fn build_pool_setup<'a>(
    profile: &EffectiveProfile<'a>,
    machine_type: Option<&MachineType<'a>>,
    artifact: &Artifact<'a>,
) -> PoolSetup<'a> {
    let known = profile.artifacts.as_ref().zip(machine_type);
    NodeSetup {
        image: artifact.names().collect(),
        accelerated_networking: known.is_some_and(|(artifacts, machine_type)| {
            artifacts.accelerates(&profile.profile, machine_type, artifact)
        }),
        boot_disk: known.map_or(BootDisk::Local, |(artifacts, machine_type)| {
            BootDisk::new(artifacts.provider.name, machine_type)
        }),
    }
}

/// The fields of the provider image and the networking, as reports list them.
pub fn list_setup_fields<'a>(setup: &PoolSetup<'a>) -> ArtifactFields<'a> {
    let networking = setup.accelerated_networking.then_some((ACCELERATED_NETWORKING, "on"));
    setup.image.iter().copied().chain(networking).collect()
}

/// Returns capabilities and their values in sorted order, so that they can be compared.
pub fn sort_capabilities<'a>(capabilities: &Capabilities<'a>) -> FlavorValues<'a> {
    let mut sorted = FlavorValues::new();
    for capability in capabilities {
        let mut values: Vec<_> = capability.values.iter().map(|value| value.value).collect();
        values.sort_unstable();
        sorted.push((*capability.name, values));
    }
    sorted.sort_unstable();
    sorted
}
