//! Requirements for the bastion's machine image, shared by the bastion rules.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::{
    CloudProfile, MachineImage, MachineImageVersion, MachineType,
};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::spelling::near;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, edit, messages, paths};

/// Returns the name and version in `spec.bastion.machineImage`.
pub(in crate::rules) fn requested_image<'t>(
    profile: &CloudProfile<'t>,
) -> Option<(Spanned<&'t str>, Spanned<Option<&'t str>>)> {
    profile.bastion.as_ref()?.machine_image
}

/// Returns the name in `spec.bastion.machineType`.
pub(in crate::rules) fn requested_machine_type<'t>(
    profile: &CloudProfile<'t>,
) -> Option<Spanned<&'t str>> {
    profile.bastion.as_ref()?.machine_type
}

/// Returns the index of the machine type that `spec.bastion` requests.
pub(super) fn find_machine_type(profile: &CloudProfile<'_>) -> Option<usize> {
    let name = requested_machine_type(profile)?;
    profile.machine_types.iter().position(|machine_type| *machine_type.name == *name)
}

/// Reports that `name`, in `spec.bastion.<field>`, is not among the `names` of the profile's list.
pub(super) fn report_unknown_name(
    view: &ProfileView<'_>,
    noun: &str,
    field: &str,
    name: Spanned<&str>,
    names: &Spanned<Vec<&str>>,
) -> FindingBuilder {
    let list = format!("{field}s");
    let message = if name.is_empty() {
        format!("the bastion's {noun} has no name, so no bastion can start")
    } else {
        format!(
            "{noun} `{}` of the bastion is not in `spec.{list}`, so no bastion can start",
            *name
        )
    };
    let help = match near(*name, names.iter().copied()) {
        Some(intended) => format!("did you mean `{intended}`?"),
        None => format!("use a {noun} listed in this CloudProfile, or add this one"),
    };
    let report = FindingBuilder::new(name.span, paths::BASTION.field(field).field("name"), message)
        .error(ErrorType::Invalid)
        .value(*name)
        .also(names.span, format!("the {noun}s are listed here"))
        .help(help)
        .needs(paths::SPEC.field(&list));
    let intended = messages::unique_closest_match(*name, names.iter().copied());
    edit::propose_reference(report, view.item.text, name, intended)
}

/// Looks up a machine image by name.
pub(in crate::rules) fn find_image<'a, 't>(
    profile: &'a CloudProfile<'t>,
    name: &str,
) -> Option<&'a MachineImage<'t>> {
    profile.machine_images.iter().find(|image| *image.name == name)
}

/// Looks up an image version by exact string.
pub(in crate::rules) fn find_version<'a, 't>(
    image: &'a MachineImage<'t>,
    text: &str,
) -> Option<&'a MachineImageVersion<'t>> {
    image.versions.iter().find(|version| *version.version() == text)
}

/// The requirements of a profile's bastion on an image version.
pub(in crate::rules) struct BastionRequirements<'a, 't> {
    view: &'a ProfileView<'t>,
    machine_type: Option<&'a MachineType<'t>>,
    architecture: Option<&'t str>,
}

/// Why an image version cannot be used for the bastion.
pub(in crate::rules) enum BastionImageProblem<'t> {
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
    pub(in crate::rules) fn new(view: &'a ProfileView<'t>) -> Self {
        let machine_type =
            find_machine_type(view.profile).map(|index| &view.profile.machine_types[index]);
        let architecture = machine_type.map(|machine_type| {
            match view.vocabulary.defaulted(&machine_type.capabilities, ARCHITECTURE) {
                Some([single]) => single.value,
                _ => machine_type.architecture.value.unwrap_or_default(),
            }
        });
        Self { view, machine_type, architecture }
    }

    /// The machine type that determines the architecture, if any.
    pub(in crate::rules) fn machine_type(&self) -> Option<&'a MachineType<'t>> {
        self.machine_type
    }

    /// Returns why a version cannot be used for the bastion.
    pub(in crate::rules) fn find_problem(
        &self,
        version: &MachineImageVersion<'t>,
    ) -> Option<BastionImageProblem<'t>> {
        if let Some(architecture) =
            self.architecture.filter(|architecture| !self.is_built_for(version, architecture))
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
            return version.architectures.iter().any(|value| value.value == architecture);
        }
        version
            .capability_flavors
            .iter()
            .flat_map(|flavor| &flavor.capabilities)
            .filter(|capability| *capability.name == ARCHITECTURE)
            .flat_map(|capability| capability.values.iter())
            .chain(self.view.vocabulary.architectures())
            .any(|value| value.value == architecture)
    }
}
