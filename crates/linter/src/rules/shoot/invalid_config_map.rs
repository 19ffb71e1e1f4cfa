//! Decided by [`crate::neighbors::config_maps::check_config_maps`].

rule! {
    name: "shoot/invalid-config-map",
    summary: "The audit policy or authentication configuration that a Shoot refers to is invalid.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}
