//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::OutOfRange`].

rule! {
    name: "shoot/setting-out-of-range",
    summary: "A Shoot setting is out of range, or requires a different update strategy.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}
