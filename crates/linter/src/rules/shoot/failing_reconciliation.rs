//! Decided by [`cpcap_gardener::shoot::validation::hazards::find_hazards`].

rule! {
    name: "shoot/failing-reconciliation",
    summary: "The API server accepts a setting with which every reconciliation of the Shoot fails.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Hazard,
    check: ShootError,
    scope: Part,
}
