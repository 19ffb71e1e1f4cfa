//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::MalformedName`].

rule! {
    name: "shoot/malformed-name",
    summary: "A name in a Shoot has an invalid format or is too long.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}
