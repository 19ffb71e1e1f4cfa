//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Sysctl`].

rule! {
    name: "shoot/malformed-sysctl",
    summary: "A sysctl key is not a valid kernel parameter name.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}
