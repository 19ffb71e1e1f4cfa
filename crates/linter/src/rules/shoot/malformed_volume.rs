//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Volume`].

rule! {
    name: "shoot/malformed-volume",
    summary: "A worker pool has an invalid volume size or references an unknown volume.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}
