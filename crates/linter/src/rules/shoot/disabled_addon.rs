//! Decided by [`cpcap_gardener::shoot::validation::hazards::find_hazards`].

rule! {
    name: "shoot/disabled-addon",
    summary: "The next maintenance window turns off the nginx addon.",
    since: "1.0.0",
    origin: Documented,
    severity: Warning,
    verdict: Hazard,
    check: ShootError,
    scope: Part,
}
