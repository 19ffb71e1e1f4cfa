//! Decided by [`cpcap_gardener::shoot::validation::hazards::find_hazards`].

rule! {
    name: "shoot/failing-nodes",
    summary: "The API server accepts a setting with which the nodes of a pool cannot start.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Hazard,
    role: Harm,
    check: ShootError,
    scope: Part,
}
