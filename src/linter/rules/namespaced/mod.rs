//! Rules for NamespacedCloudProfiles and their admission checks.

pub mod admission;
pub mod kubernetes;
mod override_diff;
pub mod overrides;
pub mod view;

mod ambiguous_parent;
pub(super) mod changed_override;
pub(super) mod changed_parent;
mod changed_update_strategy;
mod classified_kubernetes_version;
mod dropped_on_create;
mod expired_override;
mod image_name_in_other_case;
mod in_use;
mod lost_capabilities;
pub(super) mod missing_architectures;
pub(super) mod missing_cri;
mod missing_expiration_date;
pub(super) mod missing_parent_name;
mod missing_update_strategy;
pub(super) mod overridden_field;
mod override_without_effect;
pub(super) mod required_verbs;
mod respelt_version;
mod shadowed_entry;
mod torn_ca_bundle;
pub(super) mod unknown_kubernetes_version;
mod unknown_parent;
pub(super) mod unsupported_parent_kind;

use crate::base::coverage::CoverageGap;
use crate::base::diagnostic::DiagnosticKind;
use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies =
    FieldDependencies::Section(&["spec.parent", "spec.machineCapabilities"]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] = &[
    &unsupported_parent_kind::RULE,
    &missing_parent_name::RULE,
    &classified_kubernetes_version::RULE,
    &changed_parent::RULE,
    &unknown_parent::RULE,
    &ambiguous_parent::RULE,
    &unknown_kubernetes_version::RULE,
    &missing_expiration_date::RULE,
    &expired_override::RULE,
    &changed_update_strategy::RULE,
    &changed_override::RULE,
    &overridden_field::RULE,
    &missing_cri::RULE,
    &missing_architectures::RULE,
    &missing_update_strategy::RULE,
    &shadowed_entry::RULE,
    &override_without_effect::RULE,
    &respelt_version::RULE,
    &lost_capabilities::RULE,
    &image_name_in_other_case::RULE,
    &torn_ca_bundle::RULE,
    &dropped_on_create::RULE,
    &required_verbs::RULE,
    &in_use::RULE,
];

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] = &[
    (
        RuleRole::Update,
        &[&changed_parent::RULE, &changed_update_strategy::RULE, &changed_override::RULE],
    ),
    (RuleRole::Unchecked, &[&unknown_parent::RULE]),
    (RuleRole::Dropped, &[&dropped_on_create::RULE]),
    (RuleRole::Shadow, &[&shadowed_entry::RULE]),
    (RuleRole::Unused, &[&override_without_effect::RULE]),
];

/// What the warnings of these rules mean for the verdict of a change.
pub(super) static KINDS: &[(&Rule, DiagnosticKind)] =
    &[(&unknown_parent::RULE, DiagnosticKind::Gap(CoverageGap::MissingProfile))];

/// Whether a rule reports a failed parent lookup, which ends a request before validation.
pub(crate) fn is_parent_lookup(rule: &str) -> bool {
    [unsupported_parent_kind::RULE.name, missing_parent_name::RULE.name].contains(&rule)
}
