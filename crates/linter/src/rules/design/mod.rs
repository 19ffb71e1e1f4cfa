//! Rules for profiles that are valid but poorly designed.

pub(crate) mod boolean_values;
pub(crate) mod capability_in_version_suffix;
pub mod catalog_mismatch;
mod hardware;
mod heavy_flavors;
mod image_names_in_other_case;
pub mod implausible_machine_type;
mod name_mismatch;
pub mod not_in_catalog;
mod redundant_all_values;
mod single_value_capability;
mod type_available_nowhere;
mod unknown_unavailable_type;
pub(crate) mod unregistered_image;
mod version_of_many_parts;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[
    "spec.machineCapabilities",
    "spec.machineTypes",
    "spec.volumeTypes",
]);

rules! {
    boolean_values,
    single_value_capability,
    unknown_unavailable_type,
    type_available_nowhere,
    implausible_machine_type,
    name_mismatch,
    catalog_mismatch,
    not_in_catalog,
    image_names_in_other_case,
    unregistered_image,
    capability_in_version_suffix,
    version_of_many_parts,
    redundant_all_values,
    heavy_flavors,
}
