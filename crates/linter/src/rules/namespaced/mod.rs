//! Rules for NamespacedCloudProfiles and their admission checks.

pub(crate) mod admission;
pub mod invalid_overrides;
pub(crate) mod kubernetes;
mod override_diff;
mod override_origins;
pub(crate) mod overrides;
pub mod view;

mod ambiguous_parent;
pub(super) mod changed_override;
pub(crate) mod changed_parent;
mod changed_update_strategy;
mod classified_kubernetes_version;
pub mod dropped_on_create;
mod expired_override;
mod image_name_in_other_case;
mod in_use;
mod lost_capabilities;
pub(super) mod missing_architectures;
pub(super) mod missing_cri;
mod missing_expiration_date;
pub(crate) mod missing_parent_name;
mod missing_update_strategy;
pub(crate) mod overridden_field;
mod override_without_effect;
pub(super) mod required_verbs;
mod respelt_version;
mod shadowed_entry;
mod torn_ca_bundle;
pub(crate) mod unknown_kubernetes_version;
pub(crate) mod unknown_parent;
pub(crate) mod unsupported_parent_kind;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies =
    FieldDependencies::Section(&["spec.parent", "spec.machineCapabilities"]);

rules! {
    unsupported_parent_kind,
    missing_parent_name,
    classified_kubernetes_version,
    changed_parent,
    unknown_parent,
    ambiguous_parent,
    unknown_kubernetes_version,
    missing_expiration_date,
    expired_override,
    changed_update_strategy,
    changed_override,
    overridden_field,
    missing_cri,
    missing_architectures,
    missing_update_strategy,
    shadowed_entry,
    override_without_effect,
    respelt_version,
    lost_capabilities,
    image_name_in_other_case,
    torn_ca_bundle,
    dropped_on_create,
    required_verbs,
    in_use,
}

/// Whether a rule reports a failed parent lookup, which ends a request before validation.
pub(crate) fn is_parent_lookup(rule: &str) -> bool {
    [unsupported_parent_kind::RULE.name, missing_parent_name::RULE.name].contains(&rule)
}
