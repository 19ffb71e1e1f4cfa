//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::RolloutBudget`].

rule! {
    name: "shoot/bad-rollout-budget",
    summary: "A worker pool has an invalid `maxSurge` or `maxUnavailable`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}
