//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::BlockedUpdate`].

rule! {
    name: "shoot/blocked-update",
    summary: "An update is not allowed in the Shoot's current state.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    role: Update,
    check: ShootError,
    scope: Part,
}
