//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::admission::validate_live_migration`]
//! - [`cpcap_gardener::shoot::validation::metadata::validate_force_deletion`]
//! - [`cpcap_gardener::shoot::validation::operations::RequestedOperation::reject`]

rule! {
    name: "shoot/invalid-operation",
    summary: "An annotation requests an operation that is unknown or cannot run now.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
