//! Requirements for the bastion's machine image, shared by the bastion rules.

use crate::base::model::cloudprofile::{
    CloudProfile, MachineImage, MachineImageVersion, MachineType,
};
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::check::rules::ProfileView;
use crate::gardener::capability::ARCHITECTURE;

/// Looks up a machine image by name.
pub(in crate::check::rules) fn find_image<'a, 't>(
    profile: &'a CloudProfile<'t>,
    name: &str,
) -> Option<&'a MachineImage<'t>> {
    profile
        .machine_images
        .iter()
        .find(|image| *image.name == name)
}

/// Looks up an image version by exact string.
pub(in crate::check::rules) fn find_version<'a, 't>(
    image: &'a MachineImage<'t>,
    text: &str,
) -> Option<&'a MachineImageVersion<'t>> {
    image
        .versions
        .iter()
        .find(|version| *version.version() == text)
}

/// The requirements of a profile's bastion on an image version.
pub(in crate::check::rules) struct BastionRequirements<'a, 't> {
    view: &'a ProfileView<'t>,
    machine_type: Option<&'a MachineType<'t>>,
    architecture: Option<&'t str>,
}

/// Why an image version cannot be used for the bastion.
pub(in crate::check::rules) enum BastionImageProblem<'t> {
    /// The required architecture is unsupported. Empty if the machine type's architecture is
    /// unknown.
    Architecture(&'t str),
    /// It has no classification. Elsewhere that counts as supported; here it does not.
    Unclassified,
    /// Its current classification is not `supported`.
    Classified(CurrentClassification<'t>),
}

impl<'a, 't> BastionRequirements<'a, 't> {
    /// Collects the requirements. An unknown machine type imposes none.
    pub(in crate::check::rules) fn new(view: &'a ProfileView<'t>) -> Self {
        let name = view
            .profile
            .bastion
            .as_ref()
            .and_then(|bastion| bastion.machine_type);
        let machine_type = name.and_then(|name| {
            view.profile
                .machine_types
                .iter()
                .find(|machine_type| *machine_type.name == *name)
        });
        let architecture = machine_type.map(|machine_type| {
            match view
                .vocabulary
                .defaulted(&machine_type.capabilities, ARCHITECTURE)
            {
                Some([single]) => single.value,
                _ => machine_type.architecture.value.unwrap_or_default(),
            }
        });
        Self {
            view,
            machine_type,
            architecture,
        }
    }

    /// The machine type that determines the architecture, if any.
    pub(in crate::check::rules) fn machine_type(&self) -> Option<&'a MachineType<'t>> {
        self.machine_type
    }

    /// Returns why a version cannot be used for the bastion.
    pub(in crate::check::rules) fn fault(
        &self,
        version: &MachineImageVersion<'t>,
    ) -> Option<BastionImageProblem<'t>> {
        if let Some(architecture) = self
            .architecture
            .filter(|architecture| !self.is_built_for(version, architecture))
        {
            return Some(BastionImageProblem::Architecture(architecture));
        }
        if version.expirable.classification.is_none() {
            return Some(BastionImageProblem::Unclassified);
        }
        let current = version.expirable.classification_at(self.view.settings.now);
        (current != Classification::Supported).then_some(BastionImageProblem::Classified(current))
    }

    fn is_built_for(&self, version: &MachineImageVersion<'t>, architecture: &str) -> bool {
        if self.view.vocabulary.is_empty() {
            return version
                .architectures
                .iter()
                .any(|value| value.value == architecture);
        }
        let flavors = version
            .capability_flavors
            .iter()
            .flat_map(|flavor| &flavor.capabilities);
        let mut flavor_architectures = flavors
            .filter(|capability| *capability.name == ARCHITECTURE)
            .flat_map(|capability| capability.values.iter());
        flavor_architectures.any(|value| value.value == architecture)
            || self
                .view
                .vocabulary
                .architectures()
                .iter()
                .any(|value| value.value == architecture)
    }
}
