//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::DisabledInPlace`].

rule! {
    name: "shoot/disabled-in-place-updates",
    summary: "A worker pool uses in-place updates while their feature gate is disabled.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    evidence: NewPool,
    check: ShootError,
}
