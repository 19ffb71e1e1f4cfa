//! Rules that validate Shoots.

pub(crate) mod hazards;
mod images;
mod planned_updates;
pub(super) mod versions;
pub mod view;
pub mod violations;

mod ambiguous_profile;
pub(super) mod bad_node_count;
pub(super) mod bad_profile_reference;
pub(super) mod bad_rollout_budget;
mod blocked_update;
pub(crate) mod cannot_be_updated;
pub(crate) mod conflicting_settings;
mod contradicting_profile_name;
mod deprecated_default_image;
mod deprecated_setting;
mod disabled_addon;
pub(super) mod disabled_in_place_updates;
pub(crate) mod domain_in_use;
pub(super) mod duplicate_name;
mod duplicate_value;
pub(crate) mod failing_maintenance;
mod failing_nodes;
mod failing_reconciliation;
mod filtered_version_in_use;
pub(super) mod forbidden_profile_move;
mod forbidden_setting;
pub(super) mod immutable_field;
pub(super) mod inactive_kubernetes_version;
pub(super) mod incompatible_machine_image;
mod inferred_architecture;
pub(super) mod internal_provider_config;
pub(crate) mod invalid_config_map;
mod invalid_network_range;
mod invalid_operation;
mod invalid_provider_config;
pub(super) mod kubernetes_skew;
pub(super) mod kubernetes_version_step;
pub(super) mod lowered_image_version;
mod maintained_onto_deprecated;
pub(super) mod malformed_ca_bundle;
pub(super) mod malformed_kubernetes_version;
pub(super) mod malformed_label;
pub(super) mod malformed_name;
pub(super) mod malformed_sysctl;
mod malformed_value;
pub(super) mod malformed_volume;
pub(super) mod missing_profile;
pub(super) mod missing_value;
pub(crate) mod name_too_long;
pub(super) mod no_artifact;
pub(super) mod no_default_image;
pub(super) mod no_room_for_system_components;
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
pub(super) mod unavailable_in_version;
mod unchecked_extension;
pub(super) mod unfit_image_version;
pub(super) mod unfit_machine_type;
pub(super) mod unfit_volume_type;
pub(super) mod unknown_access_restriction;
pub(super) mod unknown_feature;
pub(super) mod unknown_image_version;
pub(super) mod unknown_kubernetes_version;
pub(super) mod unknown_machine_type;
pub(crate) mod unknown_profile;
pub(super) mod unknown_region;
pub(super) mod unknown_volume_type;
pub(super) mod unknown_zone;
pub(super) mod unmet_kubelet_constraint;
pub(crate) mod unregistered_type;
pub(super) mod unresolvable_kubernetes_version;
pub(super) mod unsupported_cri;
pub(super) mod unsupported_value;
pub(crate) mod unusable_network_range;
mod upgrade_blocker;
pub(super) mod volume_too_small;
pub(super) mod workerless_setting;
pub(super) mod workers_come_or_go;
pub(super) mod zone_without_subnet;

use crate::base::coverage::CoverageGap;
use crate::base::diagnostic::DiagnosticKind;
use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies =
    FieldDependencies::ShootSection(&["spec.kubernetes", "spec.region", "spec.maintenance"]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] = &[
    &unknown_profile::RULE,
    &ambiguous_profile::RULE,
    &bad_profile_reference::RULE,
    &missing_profile::RULE,
    &contradicting_profile_name::RULE,
    &retired_profile_name::RULE,
    &unresolvable_kubernetes_version::RULE,
    &no_default_image::RULE,
    &missing_value::RULE,
    &malformed_name::RULE,
    &duplicate_name::RULE,
    &workerless_setting::RULE,
    &unsupported_value::RULE,
    &disabled_addon::RULE,
    &disabled_in_place_updates::RULE,
    &bad_node_count::RULE,
    &bad_rollout_budget::RULE,
    &malformed_label::RULE,
    &kubernetes_skew::RULE,
    &malformed_volume::RULE,
    &setting_out_of_range::RULE,
    &malformed_ca_bundle::RULE,
    &malformed_sysctl::RULE,
    &no_room_for_system_components::RULE,
    &immutable_field::RULE,
    &workers_come_or_go::RULE,
    &kubernetes_version_step::RULE,
    &lowered_image_version::RULE,
    &forbidden_profile_move::RULE,
    &unknown_kubernetes_version::RULE,
    &inactive_kubernetes_version::RULE,
    &unknown_region::RULE,
    &unknown_access_restriction::RULE,
    &pinned_control_plane_zones::RULE,
    &other_provider_type::RULE,
    &internal_provider_config::RULE,
    &node_limit_exceeded::RULE,
    &unknown_machine_type::RULE,
    &unfit_machine_type::RULE,
    &unknown_image_version::RULE,
    &unfit_image_version::RULE,
    &incompatible_machine_image::RULE,
    &unsupported_cri::RULE,
    &unmet_kubelet_constraint::RULE,
    &unknown_volume_type::RULE,
    &unfit_volume_type::RULE,
    &volume_too_small::RULE,
    &too_much_reserved::RULE,
    &unknown_zone::RULE,
    &repeated_zone::RULE,
    &no_artifact::RULE,
    &malformed_value::RULE,
    &malformed_kubernetes_version::RULE,
    &name_too_long::RULE,
    &duplicate_value::RULE,
    &forbidden_setting::RULE,
    &conflicting_settings::RULE,
    &unavailable_in_version::RULE,
    &unknown_feature::RULE,
    &invalid_network_range::RULE,
    &zone_without_subnet::RULE,
    &too_many_volumes::RULE,
    &invalid_provider_config::RULE,
    &unchecked_extension::RULE,
    &unregistered_type::RULE,
    &domain_in_use::RULE,
    &invalid_config_map::RULE,
    &invalid_operation::RULE,
    &blocked_update::RULE,
    &deprecated_setting::RULE,
    &overdue_rotation::RULE,
    &failing_nodes::RULE,
    &failing_reconciliation::RULE,
    &unusable_network_range::RULE,
    &skipped_rotation::RULE,
    &upgrade_blocker::RULE,
    &inferred_architecture::RULE,
    &deprecated_default_image::RULE,
    &replaced_version::RULE,
    &cannot_be_updated::RULE,
    &failing_maintenance::RULE,
    &filtered_version_in_use::RULE,
    &maintained_onto_deprecated::RULE,
];

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] = &[
    (
        RuleRole::Update,
        &[
            &blocked_update::RULE,
            &immutable_field::RULE,
            &workers_come_or_go::RULE,
            &kubernetes_version_step::RULE,
            &lowered_image_version::RULE,
            &forbidden_profile_move::RULE,
        ],
    ),
    (RuleRole::Unchecked, &[&unknown_profile::RULE]),
];

/// What the warnings of these rules mean for the verdict of a change.
pub(super) static KINDS: &[(&Rule, DiagnosticKind)] =
    &[(&unknown_profile::RULE, DiagnosticKind::Gap(CoverageGap::MissingProfile))];
