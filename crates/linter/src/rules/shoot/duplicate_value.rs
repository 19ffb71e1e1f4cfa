//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::extensions::addons::registry_mirror::validate_against_caches`]
//! - the callers of [`cpcap_gardener::shoot::validation::field::ShootField::duplicate_of`]

rule! {
    name: "shoot/duplicate-value",
    summary: "A list in a Shoot contains a duplicate entry.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
