//! Decided by [`cpcap_gardener::shoot::validation::extensions::shared::require_subnets`].

rule! {
    name: "shoot/zone-without-subnet",
    summary: "A worker pool uses a zone that has no subnet.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
    scope: Part,
}
