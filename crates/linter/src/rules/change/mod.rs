//! Rules for updates of stored objects.

mod ambiguous_object;
pub mod apply_order;
pub mod assumed_default;
pub mod boot_disk_changed;
pub mod circular_dependency;
mod claimed_image;
mod discarded_image_config;
pub mod drifted_fields;
pub mod dropped_override;
mod dropped_vocabulary;
pub mod dry_run_order;
pub mod exported_metadata;
pub mod field_conflict;
mod first_migration;
pub(crate) mod immutable_binding;
pub(crate) mod immutable_metadata;
pub mod implicit_update;
pub(crate) mod invalid_credentials_ref;
pub mod landscape_mismatch;
mod limit_below_nodes;
pub(super) mod lowered_node_limit;
pub(crate) mod machine_type_in_use;
pub(crate) mod made_unavailable;
pub mod missed_extension;
mod pool_version_in_use;
pub mod populated_field;
pub mod postponed_upgrade;
pub mod rejected_on_reapply;
pub mod removed_in_use;
pub mod repeated_merge_key;
pub(crate) mod replaced_credentials;
pub mod resized_machine_type;
pub mod scheduled_shoot;
pub mod unbootable_pair;
pub mod unknown_stored_state;
pub mod unusual_machine_type;
pub mod unverified_machine_type;
mod users;
pub mod version_drift;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&["spec"]);

rules! {
    ambiguous_object,
    immutable_metadata,
    immutable_binding,
    replaced_credentials,
    invalid_credentials_ref,
    lowered_node_limit,
    made_unavailable,
    removed_in_use,
    pool_version_in_use,
    claimed_image,
    limit_below_nodes,
    machine_type_in_use,
    resized_machine_type,
    unusual_machine_type,
    unverified_machine_type,
    dropped_override,
    missed_extension,
    postponed_upgrade,
    boot_disk_changed,
    unbootable_pair,
    landscape_mismatch,
    dropped_vocabulary,
    first_migration,
    discarded_image_config,
    apply_order,
    circular_dependency,
    dry_run_order,
    field_conflict,
    version_drift,
    implicit_update,
    rejected_on_reapply,
    exported_metadata,
    repeated_merge_key,
    assumed_default,
    unknown_stored_state,
}
