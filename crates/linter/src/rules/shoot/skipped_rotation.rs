//! Decided by [`cpcap_gardener::shoot::validation::hazards::find_hazards`].

rule! {
    name: "shoot/skipped-rotation",
    summary: "The etcd encryption key is never rotated, because every maintenance window falls into hibernation.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Hazard,
    check: ShootError,
    scope: Part,
}
