//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::UndecodableConfig`].

rule! {
    name: "shoot/invalid-provider-config",
    summary: "An extension cannot decode its configuration in a Shoot.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
    scope: Part,
}
