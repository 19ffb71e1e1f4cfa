//! Rules for `providerConfig` and the provider extensions' webhooks.

pub(crate) mod already_in_parent;
pub(super) mod ambiguous_artifacts;
mod both_formats;
mod changed_setting;
mod conflicting_settings;
pub(super) mod disallowed_in_shoot;
mod error_context;
pub mod errors;
pub(super) mod excess_flavor;
mod flavor_without_architecture;
pub(super) mod flavors_without_vocabulary;
mod ignored_architecture;
pub(super) mod incomplete_entry;
mod lost_in_merge;
mod malformed_pattern;
mod malformed_setting;
mod mapping_index;
pub(crate) mod misnamed_artifact;
pub(super) mod missing_artifact;
mod missing_config;
pub(super) mod missing_region;
mod named_capabilities;
mod names;
mod networking_never_accelerated;
pub mod no_artifact;
mod no_bastion_artifact;
pub(super) mod not_in_child;
pub(super) mod not_in_profile;
mod not_one_architecture;
mod only_in_parent;
mod overwritten_flavors;
mod region_gaps;
mod region_mapping;
mod region_setting;
mod region_without_setting;
pub(crate) mod regional_fallback;
mod repeated_entry;
mod repeated_setting;
pub(crate) mod shared_artifact;
pub(crate) mod uncertain_rejection;
mod unchecked_in_child;
pub(super) mod unknown_architecture;
pub(super) mod unknown_region;
mod unknown_type;
mod unlisted;
pub(super) mod unmapped_flavor;
pub(super) mod unmapped_image;
pub(super) mod unmapped_version;
pub(super) mod unregistered_capability;
mod unserved;
pub(super) mod unsupported_pool_setting;
pub(super) mod unusable_zone;
mod unused_entry;
mod unused_setting;
pub(super) mod unwrapped_flavor;
pub mod view;
mod wrong_kind;

use crate::base::coverage::CoverageGap;
use crate::base::diagnostic::DiagnosticKind;
use crate::base::model::path::FieldPath;
use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] = &[
    (RuleRole::Update, &[&changed_setting::RULE]),
    (RuleRole::Unused, &[&unused_entry::RULE, &unused_setting::RULE]),
];

/// What the warnings of these rules mean for the verdict of a change.
pub(super) static KINDS: &[(&Rule, DiagnosticKind)] =
    &[(&uncertain_rejection::RULE, DiagnosticKind::Gap(CoverageGap::UndeterminedValue))];

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[
    "spec.type",
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
    "spec.regions",
    "spec.providerConfig",
]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] = &[
    &unknown_type::RULE,
    &missing_config::RULE,
    &wrong_kind::RULE,
    &incomplete_entry::RULE,
    &missing_artifact::RULE,
    &both_formats::RULE,
    &flavors_without_vocabulary::RULE,
    &unwrapped_flavor::RULE,
    &unknown_architecture::RULE,
    &unregistered_capability::RULE,
    &not_one_architecture::RULE,
    &unmapped_image::RULE,
    &unmapped_version::RULE,
    &unmapped_flavor::RULE,
    &missing_region::RULE,
    &excess_flavor::RULE,
    &already_in_parent::RULE,
    &not_in_child::RULE,
    &only_in_parent::RULE,
    &not_in_profile::RULE,
    &unusable_zone::RULE,
    &malformed_setting::RULE,
    &repeated_setting::RULE,
    &conflicting_settings::RULE,
    &changed_setting::RULE,
    &overwritten_flavors::RULE,
    &no_artifact::RULE,
    &no_bastion_artifact::RULE,
    &ambiguous_artifacts::RULE,
    &shared_artifact::RULE,
    &misnamed_artifact::RULE,
    &flavor_without_architecture::RULE,
    &regional_fallback::RULE,
    &unknown_region::RULE,
    &region_without_setting::RULE,
    &malformed_pattern::RULE,
    &unused_entry::RULE,
    &unused_setting::RULE,
    &repeated_entry::RULE,
    &lost_in_merge::RULE,
    &unchecked_in_child::RULE,
    &ignored_architecture::RULE,
    &networking_never_accelerated::RULE,
    &disallowed_in_shoot::RULE,
    &unsupported_pool_setting::RULE,
    &uncertain_rejection::RULE,
];

/// The lookup budget per rule. Realistic profiles stay far below it.
const COMPARISONS: usize = 30_000_000;

/// The path of an image of `providerConfig`.
fn image_path(image: usize) -> FieldPath {
    FieldPath::from("spec.providerConfig.machineImages").index(image)
}

/// The path of a version of `providerConfig`.
fn entry_path((image, version): (usize, usize)) -> FieldPath {
    image_path(image).field("versions").index(version)
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::errors as refusals;
