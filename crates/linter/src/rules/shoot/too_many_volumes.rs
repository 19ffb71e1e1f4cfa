//! Decided by [`cpcap_gardener::shoot::validation::extensions::shared::validate_data_volumes`].

rule! {
    name: "shoot/too-many-volumes",
    summary: "A worker pool has more data volumes than the provider allows.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
    scope: Part,
}
