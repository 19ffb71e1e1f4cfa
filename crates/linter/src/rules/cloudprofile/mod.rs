//! Rules for the API server's static validation of CloudProfiles.

pub(in crate::rules) mod bastion;
pub(in crate::rules) mod duplicates;
mod labels;
mod names;

mod ambiguous_storage;
mod bad_container_runtime;
mod duplicate_cri;
mod duplicate_image;
mod duplicate_name;
mod duplicate_version;
mod empty_bastion;
mod equivalent_versions;
mod in_place_without_minimum;
mod in_use;
mod invalid_type_label;
mod malformed_ca_bundle;
pub(crate) mod malformed_image_version;
mod malformed_in_place_minimum;
mod malformed_kubelet_constraint;
pub(crate) mod malformed_kubernetes_version;
mod malformed_name;
mod malformed_region_label;
mod malformed_seed_selector;
mod missing_architecture;
pub(crate) mod missing_image_versions;
mod missing_kubernetes_versions;
pub(crate) mod missing_machine_images;
pub(crate) mod missing_machine_types;
pub(crate) mod missing_name;
pub(crate) mod missing_regions;
mod missing_type;
mod negative_quantity;
mod non_positive_node_limit;
pub(crate) mod undetermined_latest_version;
pub(crate) mod unknown_bastion_image;
pub(crate) mod unknown_bastion_machine_type;
mod unknown_update_strategy;
mod unsupported_cri;
pub(crate) mod unusable_bastion_image;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    missing_type,
    invalid_type_label,
    missing_kubernetes_versions,
    malformed_kubernetes_version,
    undetermined_latest_version,
    duplicate_version,
    missing_machine_images,
    missing_image_versions,
    duplicate_image,
    missing_name,
    malformed_name,
    duplicate_name,
    unknown_update_strategy,
    malformed_image_version,
    malformed_in_place_minimum,
    malformed_kubelet_constraint,
    duplicate_cri,
    unsupported_cri,
    bad_container_runtime,
    missing_architecture,
    missing_machine_types,
    negative_quantity,
    ambiguous_storage,
    missing_regions,
    malformed_region_label,
    malformed_seed_selector,
    non_positive_node_limit,
    empty_bastion,
    unknown_bastion_machine_type,
    unknown_bastion_image,
    unusable_bastion_image,
    malformed_ca_bundle,
    equivalent_versions,
    in_place_without_minimum,
    in_use,
}
