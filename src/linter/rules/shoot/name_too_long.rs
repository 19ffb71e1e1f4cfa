//! Decided by:
//!
//! - [`crate::gardener::shoot::validation::admission::validate_name_length`]
//! - [`crate::gardener::shoot::validation::admission::warn_about_name_length`]

rule! {
    name: "shoot/name-too-long",
    summary: "The name of a new Shoot exceeds the length limit.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    scope: Part,
}
