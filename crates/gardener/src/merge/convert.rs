//! Converts a NamespacedCloudProfile to its parent's format.

use cpcap_base::model::cloudprofile::{
    Capability, CloudProfile, Flavor, MachineImageVersion, MachineType,
};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

use crate::capability::{ARCHITECTURE, Vocabulary, architecture, declared_values};
use crate::merge::DEFAULT_ARCHITECTURE;

/// Converts a NamespacedCloudProfile to the capability format if the parent defines capabilities,
/// and to the legacy format otherwise.
pub fn convert_to_parent_format<'t>(profile: &mut CloudProfile<'t>, vocabulary: &Vocabulary<'t>) {
    if vocabulary.is_empty() {
        versions_mut(profile).for_each(convert_version_to_legacy);
        for machine_type in profile.machine_types.value.to_mut() {
            convert_machine_type_to_legacy(machine_type);
        }
    } else {
        versions_mut(profile).for_each(add_flavors);
        for machine_type in profile.machine_types.value.to_mut() {
            add_capabilities(machine_type, vocabulary);
        }
    }
}

fn add_flavors(version: &mut MachineImageVersion<'_>) {
    if version.capability_flavors.is_empty() {
        let at = version.at();
        let flavors =
            version.architectures.iter().map(|architecture| architecture_flavor(*architecture, at));
        version.capability_flavors.value = flavors.collect();
    }
}

fn add_capabilities<'t>(machine_type: &mut MachineType<'t>, vocabulary: &Vocabulary<'t>) {
    if machine_type.capabilities.is_empty() {
        let legacy = machine_type.architecture;
        let value = match vocabulary.architectures() {
            [single] => single.value,
            _ => legacy.value.unwrap_or(DEFAULT_ARCHITECTURE),
        };
        machine_type.capabilities.value.push(architecture_only(Spanned::new(value, legacy.span)));
    }
}

fn convert_version_to_legacy(version: &mut MachineImageVersion<'_>) {
    if version.architectures.is_empty() {
        version.architectures.value = architecture::named_by_flavors(version);
    }
    version.capability_flavors.value.clear();
}

fn convert_machine_type_to_legacy(machine_type: &mut MachineType<'_>) {
    if machine_type.architecture.is_none()
        && let Some(first) = declared_values(&machine_type.capabilities, ARCHITECTURE).first()
    {
        machine_type.architecture = Spanned::new(Some(first.value), first.span);
    }
    machine_type.capabilities.value.clear();
}

/// Builds an `architecture` capability with a single value.
pub(crate) fn architecture_only(architecture: Spanned<&str>) -> Capability<'_> {
    let span = architecture.span;
    Capability {
        name: Spanned::new(ARCHITECTURE, span),
        values: Spanned::new(vec![architecture], span),
    }
}

/// Builds a generated flavor that has only an architecture.
pub(crate) fn architecture_flavor(architecture: Spanned<&str>, at: Span) -> Flavor<'_> {
    Flavor { at, span: Span::default(), capabilities: vec![architecture_only(architecture)] }
}

/// Iterates over the versions of all images.
pub(crate) fn versions_mut<'p, 't>(
    profile: &'p mut CloudProfile<'t>,
) -> impl Iterator<Item = &'p mut MachineImageVersion<'t>> {
    profile.machine_images.value.iter_mut().flat_map(|image| image.versions.value.to_mut())
}
