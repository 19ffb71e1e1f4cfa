//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Network`].

rule! {
    name: "shoot/invalid-network-range",
    summary: "A network range overlaps another range, lies outside the network that must contain it, or is \
     too small.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    scope: Part,
}
