//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Malformed`].

rule! {
    name: "shoot/malformed-value",
    summary: "A Shoot field does not have the required format.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
