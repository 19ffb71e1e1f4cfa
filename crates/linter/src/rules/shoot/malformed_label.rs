//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Label`].

rule! {
    name: "shoot/malformed-label",
    summary: "A worker pool has an invalid label, annotation or taint.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}
