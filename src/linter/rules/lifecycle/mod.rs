//! Rules for version classifications, expiration dates and lifecycles.

mod deprecated_above_supported;
mod disabled_gate;
pub(super) mod disordered_stages;
mod disordered_start_times;
mod dropped_on_create;
mod expiring_latest_version;
mod missing_start_time;
mod mixed_lifecycle;
mod no_lasting_version;
mod no_upgrade_path;
mod repeated_stage;
mod several_effectively_supported;
mod several_supported;
mod stages;
pub(super) mod unknown_classification;
mod unsupported_kubernetes;
mod written_expired;

use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] = &[
    &disabled_gate::RULE,
    &unknown_classification::RULE,
    &written_expired::RULE,
    &mixed_lifecycle::RULE,
    &repeated_stage::RULE,
    &disordered_stages::RULE,
    &missing_start_time::RULE,
    &disordered_start_times::RULE,
    &several_supported::RULE,
    &expiring_latest_version::RULE,
    &several_effectively_supported::RULE,
    &no_lasting_version::RULE,
    &no_upgrade_path::RULE,
    &unsupported_kubernetes::RULE,
    &deprecated_above_supported::RULE,
    &dropped_on_create::RULE,
];

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] = &[
    (RuleRole::Dropped, &[&dropped_on_create::RULE]),
    (RuleRole::Withdrawal, &[&deprecated_above_supported::RULE]),
];
