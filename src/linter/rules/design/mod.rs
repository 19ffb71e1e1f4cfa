//! Rules for profiles that are valid but poorly designed.

pub(crate) mod boolean_values;
mod capability_in_version_suffix;
mod heavy_flavors;
mod image_names_in_other_case;
pub(crate) mod implausible_machine_type;
mod redundant_all_values;
mod single_value_capability;
mod type_available_nowhere;
mod unknown_unavailable_type;
mod version_of_many_parts;

use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[
    "spec.machineCapabilities",
    "spec.machineTypes",
    "spec.volumeTypes",
]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] = &[
    &boolean_values::RULE,
    &single_value_capability::RULE,
    &unknown_unavailable_type::RULE,
    &type_available_nowhere::RULE,
    &implausible_machine_type::RULE,
    &image_names_in_other_case::RULE,
    &capability_in_version_suffix::RULE,
    &version_of_many_parts::RULE,
    &redundant_all_values::RULE,
    &heavy_flavors::RULE,
];

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] =
    &[(RuleRole::Unused, &[&redundant_all_values::RULE])];
