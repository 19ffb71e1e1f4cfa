//! Finds the default versions that do not boot. A legacy profile has such pairs by design, so they count
//! only for a new machine type, if the previous default did boot, or if a capability could exclude a new
//! image.

use cpcap_base::model::time::Time;
use cpcap_base::revisions::Side;

use super::images::{ImageHistory, VersionHistory};
use super::machine::ComparedMachine;
use super::{BootFailure, Loss, LossKind};
use crate::flavor_map::{Answer, FlavorMap, HardwareConflict};
use crate::hardware::{ImageEvidence, Property};
use crate::matching::{DefaultImageVersion, ImageRequest, IndexedMachineType, default_image};

impl<'t> ComparedMachine<'_, '_, 't> {
    pub(super) fn find_unbootable_default(&self, image: &ImageHistory<'t>) -> Option<Loss> {
        if self.comparison.maps.new.hardware_group(self.entries.new) == 0 {
            return None;
        }
        let default = self.find_default(Side::New, image)?;
        let failure = self.find_failure(Side::New, default)?;
        let regions = match self.find_default(Side::Old, image) {
            Some(previous) if previous.indices == default.indices => return None,
            Some(previous) => self.select_formerly_served(previous, &self.regions),
            None if default.indices.old.is_none() && self.could_exclude(&failure) => {
                self.regions.clone()
            }
            None => return None,
        };
        let loss =
            self.build_loss(LossKind::Default { is_new_machine_type: false }, default, &regions)?;
        Some(Loss { failure: Some(failure), ..loss })
    }

    /// Whether the profile has a capability for the property that a pair disagrees on.
    fn could_exclude(&self, failure: &BootFailure) -> bool {
        let HardwareConflict::Image(conflict) = &failure.conflict else {
            return false;
        };
        let index = self.comparison.maps.new.boot_index;
        let mut meanings = index.into_iter().flat_map(|index| &index.images.meanings);
        meanings.any(|meaning| meaning.property == conflict.image.property)
    }

    pub(super) fn find_default<'i>(
        &self,
        side: Side,
        image: &'i ImageHistory<'t>,
    ) -> Option<&'i VersionHistory<'t>> {
        let index =
            self.comparison.maps[side].find_default(self.entries[side], image.name, self.now)?;
        image.versions.iter().find(|version| version.indices[side] == Some(index))
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Examines a machine type that the old revision lacks.
    pub fn list_unbootable_defaults(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        now: Time,
    ) -> Vec<Loss> {
        if self.hardware_group(machine) == 0 {
            return Vec::new();
        }
        let mut losses = Vec::new();
        for image in self.matcher.profile().machine_images.iter() {
            if let Some(version) = self.find_default(machine, *image.name, now)
                && let Some(failure) = self.find_boot_failure(machine, version)
            {
                let kind = LossKind::Default { is_new_machine_type: true };
                let loss = Loss::new(kind, &self.matcher.versions()[version]);
                losses.push(Loss { failure: Some(failure), ..loss });
            }
        }
        losses
    }

    /// Returns the version that a pool gets if it names only the image.
    pub fn find_default(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        image: &str,
        now: Time,
    ) -> Option<usize> {
        let architecture = machine.architecture?;
        let request = ImageRequest { image: Some(image), architecture, ..ImageRequest::default() };
        match default_image(self.matcher, Some(machine), request, now).ok()? {
            DefaultImageVersion::Chosen { version, .. } => Some(self.matcher.position_of(version)),
            DefaultImageVersion::Kept => None,
        }
    }

    /// Leaves out a wrong architecture, which `lint` sees without a comparison.
    pub(super) fn find_boot_failure(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<BootFailure> {
        if self.hardware_group(machine) == 0 || !self.may_conflict(machine, version) {
            return None;
        }
        let Answer::Doubtful(HardwareConflict::Image(conflict)) =
            self.answer_if_compatible(machine, version)?
        else {
            return None;
        };
        if conflict.image.property == Property::Architecture {
            return None;
        }
        let declared = self.find_declared_values(machine, version, &conflict.image.property);
        Some(BootFailure {
            version: (*self.matcher.versions()[version].version.version()).to_owned(),
            is_declared: declared.is_some_and(|values| values == conflict.image.values),
            conflict: HardwareConflict::Image(conflict),
        })
    }

    /// Returns what the selected flavor states about a property.
    pub(super) fn find_declared_values(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
        property: &Property,
    ) -> Option<Vec<String>> {
        let facts = self.list_declared_facts(version, self.find_flavor(machine, version));
        let mut declared = facts.iter().filter(|fact| fact.evidence == ImageEvidence::Flavor);
        declared.find(|fact| fact.property == *property).map(|fact| fact.values.clone())
    }
}
