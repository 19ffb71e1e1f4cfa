//! Rules for version classifications, expiration dates and lifecycles.

mod deprecated_above_supported;
pub mod disabled_gate;
pub(crate) mod disordered_stages;
mod disordered_start_times;
mod dropped_on_create;
mod expiring_latest_version;
mod missing_start_time;
mod mixed_lifecycle;
mod no_lasting_version;
mod no_upgrade_path;
mod repeated_stage;
mod several_effectively_supported;
pub mod several_supported;
mod stages;
pub(crate) mod unknown_classification;
mod unsupported_kubernetes;
mod written_expired;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    disabled_gate,
    unknown_classification,
    written_expired,
    mixed_lifecycle,
    repeated_stage,
    disordered_stages,
    missing_start_time,
    disordered_start_times,
    several_supported,
    expiring_latest_version,
    several_effectively_supported,
    no_lasting_version,
    no_upgrade_path,
    unsupported_kubernetes,
    deprecated_above_supported,
    dropped_on_create,
}
