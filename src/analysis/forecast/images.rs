//! The flavor and provider image that a worker pool gets for an image version.

use std::sync::Arc;

use super::Forecaster;
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::maintenance::MaintainedPool;
use crate::gardener::provider::lookup::MissingArtifact;
use crate::gardener::provider::lookup::architectures::{self, ArchitectureUse};
use crate::gardener::shoot::ImageVersion;

/// The fields that identify a provider image, such as `ami` and its value.
pub(crate) type ArtifactFields<'a> = Vec<(&'static str, &'a str)>;

/// Capabilities and their values.
pub(crate) type FlavorValues<'a> = Vec<(&'a str, Vec<&'a str>)>;

/// The image version, region, machine type, architecture and requirements of a lookup.
pub(super) type SelectionKey<'a> = (ImageVersion<'a>, [&'a str; 3], WorkerRequirements);

/// What the machines of a pool boot.
#[derive(Debug)]
pub(crate) struct SelectedImage<'a> {
    pub version: ImageVersion<'a>,
    /// The selected flavor, or several that tie. Empty in the legacy format.
    pub flavors: Vec<FlavorValues<'a>>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub artifact: Option<Result<ArtifactFields<'a>, MissingArtifact>>,
}

impl<'a> SelectedImage<'a> {
    pub(crate) fn fields(&self) -> Option<&ArtifactFields<'a>> {
        self.artifact.as_ref()?.as_ref().ok()
    }

    /// Why there is no provider image, if that is certain.
    pub(crate) fn missing(&self) -> Option<&MissingArtifact> {
        let missing = self.artifact.as_ref()?.as_ref().err();
        missing.filter(|missing| missing.is_certain())
    }
}

impl<'a> Forecaster<'_, 'a> {
    pub(super) fn select_image(
        &self,
        pool: &MaintainedPool<'a>,
        version: ImageVersion<'a>,
        region: &'a str,
    ) -> Arc<SelectedImage<'a>> {
        let names = [region, pool.machine_type, pool.architecture];
        let select = || {
            Arc::new(SelectedImage {
                version,
                flavors: self.select_flavors(pool, version).unwrap_or_default(),
                artifact: self.find_artifact(pool, version, region),
            })
        };
        (self.selections).get_or_compute((version, names, pool.demand), select)
    }

    fn select_flavors(
        &self,
        pool: &MaintainedPool<'a>,
        (image, version): ImageVersion<'a>,
    ) -> Option<Vec<FlavorValues<'a>>> {
        let catalog = self.catalog;
        let machine = catalog.machine_at(catalog.machine(pool.machine_type)?);
        let entry = catalog.version_at(catalog.version(image, version)?);
        let answer = catalog.matcher.answer_for(machine, entry, pool.demand);
        let (selected, tied) = answer.selected.parts();
        let flavors = self.list_flavors((image, version));
        let indexes = selected.iter().chain(tied);
        Some(
            indexes
                .filter_map(|index| flavors.get(*index).cloned())
                .collect(),
        )
    }

    /// The flavors of an image version, with capabilities and values in sorted order.
    pub(super) fn list_flavors(&self, (image, version): ImageVersion<'a>) -> Vec<FlavorValues<'a>> {
        let entry =
            (self.catalog.version(image, version)).map(|index| self.catalog.version_at(index));
        let flavors = entry
            .iter()
            .flat_map(|entry| entry.version.capability_flavors.iter());
        let mut all = Vec::new();
        for flavor in flavors {
            let mut capabilities = FlavorValues::new();
            for capability in &flavor.capabilities {
                let mut values: Vec<_> =
                    capability.values.iter().map(|value| value.value).collect();
                values.sort_unstable();
                capabilities.push((*capability.name, values));
            }
            capabilities.sort_unstable();
            all.push(capabilities);
        }
        all
    }

    /// Whether `machineCapabilities` defines a value.
    pub(super) fn defines_value(&self, capability: &str, value: &str) -> bool {
        let definitions = self.profile.profile.machine_capabilities.iter();
        (definitions.filter(|definition| *definition.name == capability)).any(|definition| {
            definition
                .values
                .iter()
                .any(|defined| defined.value == value)
        })
    }

    fn find_artifact(
        &self,
        pool: &MaintainedPool<'a>,
        version: ImageVersion<'a>,
        region: &'a str,
    ) -> Option<Result<ArtifactFields<'a>, MissingArtifact>> {
        let profile = self.profile;
        let catalog = self
            .artifacts
            .get_or_init(|| profile.decoded_catalog())
            .as_ref()?;
        let (machine_type, architecture) = (pool.machine_type, pool.architecture);
        let found = catalog.find_for(version, region, machine_type, architecture, pool.demand);
        Some(found.map(|artifact| {
            let mut fields: ArtifactFields<'a> = artifact.names().collect();
            let inputs = profile
                .artifacts
                .as_ref()
                .zip(self.maintenance.machine(machine_type));
            if inputs.is_some_and(|(artifacts, machine)| {
                artifacts.accelerates(&profile.profile, machine.machine_type, &artifact)
            }) {
                fields.push(("accelerated networking", "on"));
            }
            fields
        }))
    }

    /// The architectures for which `providerConfig` uses a provider image.
    pub(super) fn list_architectures(&self, fields: &ArtifactFields<'a>) -> Vec<&'a str> {
        let uses = self.architectures.get_or_init(|| {
            let Some(artifacts) = &self.profile.artifacts else {
                return Vec::new();
            };
            let (names, vocabulary) = (
                &artifacts.provider.fields,
                self.catalog.matcher.vocabulary(),
            );
            let images = artifacts.config.images.iter();
            (images.flat_map(|image| image.versions.iter()))
                .flat_map(|version| architectures::list_uses(names, vocabulary, version))
                .collect()
        });
        let is_use =
            |entry: &&ArchitectureUse<'a>| fields.contains(&(entry.field, *entry.artifact));
        uses.iter()
            .filter(is_use)
            .map(|entry| entry.architecture)
            .collect()
    }
}
