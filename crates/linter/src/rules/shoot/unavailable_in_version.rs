//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::components::validate_cluster_autoscaler`]
//! - the callers of [`cpcap_gardener::shoot::validation::version::VersionGuard::restrict_from`]
//! - the callers of [`cpcap_gardener::shoot::validation::version::VersionGuard::require_at_least`]

rule! {
    name: "shoot/unavailable-in-version",
    summary: "A Shoot uses a setting that its Kubernetes version does not support.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    evidence: PresenceInVersion,
    check: ShootError,
    scope: Part,
}
