//! Rules that validate Shoots.

mod encrypted_images;
pub mod hazards;
mod images;
mod planned_updates;
pub(super) mod versions;
pub(crate) mod view;
pub(crate) mod violations;

mod ambiguous_profile;
pub(crate) mod bad_node_count;
pub(super) mod bad_profile_reference;
pub(super) mod bad_rollout_budget;
pub mod blocked_update;
pub(crate) mod cannot_be_updated;
pub(crate) mod conflicting_settings;
mod contradicting_profile_name;
mod deprecated_default_image;
mod deprecated_setting;
mod disabled_addon;
pub(crate) mod disabled_in_place_updates;
pub(crate) mod domain_in_use;
pub(super) mod duplicate_name;
mod duplicate_value;
pub(crate) mod failing_maintenance;
mod failing_nodes;
mod failing_reconciliation;
mod filtered_version_in_use;
pub(super) mod forbidden_profile_move;
mod forbidden_setting;
pub(crate) mod immutable_field;
pub(super) mod inactive_kubernetes_version;
pub(super) mod incompatible_machine_image;
mod inferred_architecture;
pub(super) mod internal_provider_config;
pub(crate) mod invalid_config_map;
mod invalid_network_range;
mod invalid_operation;
pub(crate) mod invalid_provider_config;
pub(crate) mod kubernetes_skew;
pub(super) mod kubernetes_version_step;
pub(crate) mod lowered_image_version;
mod maintained_onto_deprecated;
pub(super) mod malformed_ca_bundle;
pub(crate) mod malformed_kubernetes_version;
pub(super) mod malformed_label;
pub(super) mod malformed_name;
pub(super) mod malformed_sysctl;
mod malformed_value;
pub(super) mod malformed_volume;
pub(crate) mod missing_profile;
pub(crate) mod missing_value;
pub(crate) mod name_too_long;
pub(crate) mod no_artifact;
pub(crate) mod no_default_image;
pub(crate) mod no_room_for_system_components;
pub(super) mod node_limit_exceeded;
pub(crate) mod other_provider_type;
mod overdue_rotation;
pub(super) mod pinned_control_plane_zones;
pub(super) mod repeated_zone;
mod replaced_version;
pub(super) mod retired_profile_name;
pub(super) mod setting_out_of_range;
mod skipped_rotation;
mod too_many_volumes;
pub(super) mod too_much_reserved;
pub(crate) mod unavailable_component_version;
pub(super) mod unavailable_in_version;
pub mod unbootable_pool;
pub mod unchecked_extension;
pub(super) mod unfit_image_version;
pub(super) mod unfit_machine_type;
pub(super) mod unfit_volume_type;
pub(crate) mod unhashed_reference;
pub(super) mod unknown_access_restriction;
pub(crate) mod unknown_feature;
pub(crate) mod unknown_image_version;
pub(crate) mod unknown_kubernetes_version;
pub(crate) mod unknown_machine_type;
pub mod unknown_profile;
pub(crate) mod unknown_region;
pub(super) mod unknown_volume_type;
pub(crate) mod unknown_zone;
pub(super) mod unmet_kubelet_constraint;
pub(crate) mod unreadable_binding;
pub(crate) mod unregistered_type;
pub(super) mod unresolvable_kubernetes_version;
pub(crate) mod unsupported_cri;
pub(crate) mod unsupported_value;
pub(crate) mod unusable_network_range;
pub(crate) mod upgrade_blocker;
pub(super) mod volume_too_small;
pub(crate) mod workerless_setting;
pub(crate) mod workers_come_or_go;
pub(crate) mod zone_without_subnet;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies =
    FieldDependencies::ShootSection(&["spec.kubernetes", "spec.region", "spec.maintenance"]);

rules! {
    unknown_profile,
    ambiguous_profile,
    bad_profile_reference,
    missing_profile,
    contradicting_profile_name,
    retired_profile_name,
    unresolvable_kubernetes_version,
    no_default_image,
    missing_value,
    malformed_name,
    duplicate_name,
    workerless_setting,
    unsupported_value,
    disabled_addon,
    disabled_in_place_updates,
    bad_node_count,
    bad_rollout_budget,
    malformed_label,
    kubernetes_skew,
    malformed_volume,
    setting_out_of_range,
    malformed_ca_bundle,
    malformed_sysctl,
    no_room_for_system_components,
    immutable_field,
    workers_come_or_go,
    kubernetes_version_step,
    lowered_image_version,
    forbidden_profile_move,
    unknown_kubernetes_version,
    inactive_kubernetes_version,
    unknown_region,
    unknown_access_restriction,
    pinned_control_plane_zones,
    other_provider_type,
    unreadable_binding,
    internal_provider_config,
    node_limit_exceeded,
    unknown_machine_type,
    unfit_machine_type,
    unknown_image_version,
    unfit_image_version,
    incompatible_machine_image,
    unsupported_cri,
    unmet_kubelet_constraint,
    unknown_volume_type,
    unfit_volume_type,
    volume_too_small,
    too_much_reserved,
    unknown_zone,
    repeated_zone,
    no_artifact,
    unbootable_pool,
    malformed_value,
    malformed_kubernetes_version,
    name_too_long,
    duplicate_value,
    forbidden_setting,
    conflicting_settings,
    unavailable_in_version,
    unknown_feature,
    invalid_network_range,
    zone_without_subnet,
    too_many_volumes,
    invalid_provider_config,
    unchecked_extension,
    unregistered_type,
    unavailable_component_version,
    unhashed_reference,
    domain_in_use,
    invalid_config_map,
    invalid_operation,
    blocked_update,
    deprecated_setting,
    overdue_rotation,
    failing_nodes,
    failing_reconciliation,
    unusable_network_range,
    skipped_rotation,
    upgrade_blocker,
    inferred_architecture,
    deprecated_default_image,
    replaced_version,
    cannot_be_updated,
    failing_maintenance,
    filtered_version_in_use,
    maintained_onto_deprecated,
}
