//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::deprecations::check_pool_readiness`]
//! - the callers of [`cpcap_gardener::shoot::validation::version::VersionGuard::restrict_from`]

rule! {
    name: "shoot/upgrade-blocker",
    summary: "A Shoot setting must change before Kubernetes can be upgraded.",
    since: "0.1.0",
    origin: Time,
    severity: Note,
    implication: UpgradeBlocker,
    evidence: PresenceInVersion,
    check: ShootError,
    scope: Part,
}
