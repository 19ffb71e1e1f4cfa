//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::CaBundle`].

rule! {
    name: "shoot/malformed-ca-bundle",
    summary: "A worker pool's CA bundle does not start with a certificate.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}
