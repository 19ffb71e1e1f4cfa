//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::DuplicateName`].

rule! {
    name: "shoot/duplicate-name",
    summary: "A Shoot has a duplicate worker pool, volume, taint or container runtime.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}
