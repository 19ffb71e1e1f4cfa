//! Rules for `providerConfig` and the provider extensions' webhooks.

pub mod already_in_parent;
pub(crate) mod ambiguous_artifacts;
mod both_formats;
mod changed_setting;
mod conflicting_settings;
pub(super) mod disallowed_in_shoot;
mod error_context;
pub mod errors;
pub(super) mod excess_flavor;
mod flavor_without_architecture;
pub mod flavors_share_image;
pub(crate) mod flavors_without_vocabulary;
mod ignored_architecture;
mod ignored_networking_flag;
pub(crate) mod incomplete_entry;
mod lost_in_merge;
mod malformed_artifact;
mod malformed_pattern;
mod malformed_setting;
mod mapping_index;
pub mod misnamed_artifact;
pub mod missing_artifact;
pub(crate) mod missing_config;
pub(crate) mod missing_region;
mod named_capabilities;
mod names;
mod networking_never_accelerated;
pub mod no_artifact;
mod no_bastion_artifact;
pub(crate) mod not_in_child;
pub(crate) mod not_in_profile;
mod not_one_architecture;
mod only_in_parent;
pub(crate) mod overwritten_flavors;
mod region_gaps;
mod region_mapping;
mod region_setting;
mod region_without_setting;
pub(crate) mod regional_fallback;
mod repeated_entry;
mod repeated_setting;
pub mod shared_artifact;
pub mod uncertain_rejection;
mod unchecked_in_child;
pub(super) mod unknown_architecture;
pub(super) mod unknown_region;
pub mod unknown_type;
mod unlisted;
pub mod unmapped_flavor;
pub(crate) mod unmapped_image;
pub mod unmapped_version;
pub(crate) mod unregistered_capability;
mod unserved;
pub(super) mod unsupported_pool_setting;
pub(crate) mod unusable_zone;
mod unused_entry;
mod unused_setting;
pub(crate) mod unwrapped_flavor;
pub(crate) mod view;
mod wrong_kind;

use cpcap_base::model::path::FieldPath;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[
    "spec.type",
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
    "spec.regions",
    "spec.providerConfig",
]);

rules! {
    sizes: [];
    unknown_type,
    missing_config,
    wrong_kind,
    incomplete_entry,
    missing_artifact,
    both_formats,
    flavors_without_vocabulary,
    unwrapped_flavor,
    unknown_architecture,
    unregistered_capability,
    not_one_architecture,
    unmapped_image,
    unmapped_version,
    unmapped_flavor,
    missing_region,
    excess_flavor,
    already_in_parent,
    not_in_child,
    only_in_parent,
    not_in_profile,
    unusable_zone,
    malformed_setting,
    repeated_setting,
    conflicting_settings,
    changed_setting,
    overwritten_flavors,
    no_artifact,
    no_bastion_artifact,
    ambiguous_artifacts,
    shared_artifact,
    flavors_share_image,
    misnamed_artifact,
    malformed_artifact,
    flavor_without_architecture,
    regional_fallback,
    unknown_region,
    region_without_setting,
    malformed_pattern,
    unused_entry,
    unused_setting,
    repeated_entry,
    lost_in_merge,
    unchecked_in_child,
    ignored_architecture,
    networking_never_accelerated,
    ignored_networking_flag,
    disallowed_in_shoot,
    unsupported_pool_setting,
    uncertain_rejection,
}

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
