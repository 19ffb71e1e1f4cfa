//! Rules for image compatibility and flavor selection.

mod ambiguous_flavors;
mod answers;
mod bastion_fails;
mod classes;
mod dead_vocabulary;
mod default_image_fails;
mod documented_tie_break_differs;
pub mod dropped_flavor;
mod indistinguishable_flavors;
pub mod machine_type_without_image;
mod machine_type_without_supported_image;
mod named_values;
pub(super) mod names;
mod nearest;
pub mod omitted_capability;
mod preference_of_absent_value;
mod preference_only_value;
mod projects;
mod ties;
mod unavailable_bastion_machine_type;
mod unexpected_selection;
pub(crate) mod unreachable_flavor;
mod unreached;
mod version_without_kubernetes;
mod version_without_machine_type;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
]);

rules! {
    sizes: [];
    ambiguous_flavors,
    indistinguishable_flavors,
    unreachable_flavor,
    dropped_flavor,
    omitted_capability,
    machine_type_without_image,
    machine_type_without_supported_image,
    version_without_machine_type,
    version_without_kubernetes,
    documented_tie_break_differs,
    preference_of_absent_value,
    dead_vocabulary,
    preference_only_value,
    default_image_fails,
    bastion_fails,
    unavailable_bastion_machine_type,
}
