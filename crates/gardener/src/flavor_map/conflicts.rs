//! Finds the pairs that Gardener accepts, but that the hardware cannot boot. This needs no capabilities,
//! but it needs evidence: without any, there is no conflict.

use std::rc::Rc;

use cpcap_base::hardware_words::GEN1;
use cpcap_base::model::schema::extensions::openstack;
use cpcap_base::model::shoot::{Volume, Worker};
use cpcap_base::source::Span;

use super::FlavorMap;
use crate::hardware::{ImageConflict, ImageDescription, ImageFact, Property};
use crate::image_selection::PoolPlacement;
use crate::matching::IndexedMachineType;
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::node_setup::BootDisk;
use crate::provider;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{Artifact, Catalog};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum HardwareConflict {
    Image(Box<ImageConflict>),
    /// The catalog says that the machine type takes no premium disk, and the pool has one.
    PremiumDisk {
        volume_type: String,
        is_data_volume: bool,
    },
    /// The catalog says that the machine type has no accelerated networking, and the profile turns it on.
    AcceleratedNetworking,
    /// The catalog says that the machine type has no disk, and nothing gives it a volume.
    NoRootDisk,
    /// The pool sets Azure's `diskControllerType`, and the image is generation 1.
    DiskControllerSetting(Box<ImageFact>),
}

/// What a machine type gets from a version.
#[derive(Clone, Copy)]
pub(super) struct SelectedImage<'s, 't> {
    pub version: usize,
    pub flavor: Option<usize>,
    pub artifact: Option<&'s Artifact<'t>>,
}

/// Identifies a [`SelectedImage`] for the machine types of one architecture.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct ImageKey<'t> {
    version: usize,
    flavor: Option<usize>,
    artifact: Option<(Span, Option<&'t str>)>,
    architecture: &'t str,
}

impl HardwareConflict {
    /// See [`ImageConflict::is_misnamed_image`].
    pub fn is_misnamed_image(&self) -> bool {
        matches!(self, Self::Image(conflict) if conflict.is_misnamed_image())
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Returns a number that the machine types with the same known hardware share.
    pub fn hardware_group(&self, machine: &IndexedMachineType<'_, '_>) -> usize {
        let Some(index) = self.boot_index else {
            return 0;
        };
        let group = index.group(machine);
        // In the legacy format, a list of names turns acceleration on.
        let is_listed = index.group_limits(group).lacks_acceleration
            && self
                .catalog
                .is_some_and(|catalog| catalog.lists_as_accelerated(*machine.machine_type.name));
        2 * group + usize::from(is_listed)
    }

    pub(super) fn find_image_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        image: SelectedImage<'_, 't>,
    ) -> Option<HardwareConflict> {
        let index = self.boot_index?;
        let description = self.describe_image(image, machine.architecture?);
        let facts = index.list_relevant_facts(machine, &description);
        if let Some(conflict) = index.find_conflict(machine, &facts) {
            return Some(HardwareConflict::Image(Box::new(conflict)));
        }
        let artifact = image.artifact?;
        if index.limits(machine).lacks_acceleration && self.accelerates(machine, artifact) {
            return Some(HardwareConflict::AcceleratedNetworking);
        }
        None
    }

    /// Whether a pool could have a conflict in any region. This needs no lookup of a provider image,
    /// and is the same for all machine types of a class and hardware group.
    pub fn may_conflict(&self, machine: &IndexedMachineType<'_, 't>, version: usize) -> bool {
        let Some(limits) = self.boot_index.map(|index| index.limits(machine)) else {
            return false;
        };
        if limits.lacks_premium_storage
            || limits.lacks_root_disk
            || limits.lacks_acceleration
            || !has_generated_references(*self.matcher.profile().provider_type)
        {
            return true;
        }
        let flavors = &self.matcher.versions()[version].flavors;
        if flavors.is_empty() {
            return self.has_declared_conflict(machine, version, None);
        }
        flavors.iter().enumerate().any(|(flavor, row)| {
            self.matcher.layout().compatible(&machine.row, row)
                && self.has_declared_conflict(machine, version, Some(flavor))
        })
    }

    /// Whether a flavor or the name of its version shows a conflict, without the provider image.
    fn has_declared_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
        flavor: Option<usize>,
    ) -> bool {
        let image = SelectedImage { version, flavor, artifact: None };
        self.find_image_conflict(machine, image).is_some()
    }

    /// Returns what a flavor and the name of its version say, without the provider image.
    pub(super) fn list_declared_facts(
        &self,
        version: usize,
        flavor: Option<usize>,
    ) -> Rc<[ImageFact]> {
        let image = SelectedImage { version, flavor, artifact: None };
        self.list_image_facts(image, DEFAULT_ARCHITECTURE).unwrap_or_default()
    }

    fn describe_image<'d>(
        &'d self,
        image: SelectedImage<'d, 't>,
        architecture: &'t str,
    ) -> ImageDescription<'d> {
        let SelectedImage { version, flavor, artifact } = image;
        let entry = &self.matcher.versions()[version];
        let flavor = flavor.and_then(|flavor| entry.version.capability_flavors.get(flavor));
        let capabilities = flavor.map(|flavor| &flavor.capabilities).into_iter();
        ImageDescription {
            image: *entry.image.name,
            version: *entry.version.version(),
            architecture: Some(architecture),
            references: artifact
                .into_iter()
                .flat_map(Artifact::names)
                .map(|(_, name)| name)
                .collect(),
            capabilities: capabilities
                .chain(artifact.map(|artifact| &artifact.capabilities))
                .collect(),
            config: self.catalog.and_then(Catalog::global_config),
        }
    }

    pub(super) fn list_image_facts(
        &self,
        image: SelectedImage<'_, 't>,
        architecture: &'t str,
    ) -> Option<Rc<[ImageFact]>> {
        let index = self.boot_index?;
        let SelectedImage { version, flavor, artifact } = image;
        let artifact =
            artifact.map(|artifact| (artifact.at, artifact.names().next().map(|(_, name)| name)));
        let key = ImageKey { version, flavor, artifact, architecture };
        let mut cache = self.image_facts.borrow_mut();
        let facts = cache.entry(key).or_insert_with(|| {
            index.images.list_facts(&self.describe_image(image, architecture)).into()
        });
        Some(Rc::clone(facts))
    }

    /// Azure creates no machine with `diskControllerType`, whatever its value, from a generation 1 image.
    pub(super) fn find_controller_conflict(
        &self,
        pool: PoolPlacement<'_, 't>,
        image: SelectedImage<'_, 't>,
    ) -> Option<HardwareConflict> {
        if !pool.sets_disk_controller {
            return None;
        }
        let facts = self.list_image_facts(image, pool.architecture)?;
        let fact = facts
            .iter()
            .find(|fact| fact.property == Property::Generation && fact.values == [GEN1])?;
        Some(HardwareConflict::DiskControllerSetting(Box::new(fact.clone())))
    }

    pub(super) fn find_disk_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        worker: &Worker<'_>,
    ) -> Option<HardwareConflict> {
        let limits = self.boot_index?.limits(machine);
        let provider = *self.matcher.profile().provider_type;
        if worker.volume.is_none()
            && limits.lacks_root_disk
            && provider == openstack::NAME
            && BootDisk::new(provider, machine.machine_type) == BootDisk::Local
        {
            return Some(HardwareConflict::NoRootDisk);
        }
        if !limits.lacks_premium_storage {
            return None;
        }
        let root = worker.volume.as_ref().and_then(|volume| find_premium_disk(volume, false));
        root.or_else(|| {
            worker.data_volumes.iter().find_map(|volume| find_premium_disk(volume, true))
        })
    }
}

/// Whether all image references of a provider are generated, so that they say nothing about hardware.
fn has_generated_references(provider_type: &str) -> bool {
    let Some(provider) = provider::find(provider_type) else {
        return false;
    };
    let mut fields = provider.fields.references.iter().chain(&provider.fields.in_region);
    fields.all(|field| ReferenceSyntax::new(provider.name, field).is_generated())
}

fn find_premium_disk(volume: &Volume<'_>, is_data_volume: bool) -> Option<HardwareConflict> {
    let name = volume.volume_type.value?;
    if !name.to_ascii_lowercase().starts_with("premium") {
        return None;
    }
    Some(HardwareConflict::PremiumDisk { volume_type: name.to_owned(), is_data_volume })
}
