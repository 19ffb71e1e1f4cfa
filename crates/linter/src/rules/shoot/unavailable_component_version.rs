//! Decided by:
//!
//! - [`crate::neighbors::pinned_versions::check_pins`]
//! - [`crate::neighbors::pinned_versions::check_removed_versions`]

rule! {
    name: "shoot/unavailable-component-version",
    summary: "A Shoot pins a version of an extension's component that the ExtensionProfile does not offer.",
    since: "2.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}
