//! Decided by [`cpcap_gardener::shoot::validation::deprecations::warn_about_deprecations`].

rule! {
    name: "shoot/deprecated-setting",
    summary: "A Shoot uses a setting for which the API server returns a deprecation warning.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Remark,
    evidence: Presence,
    check: ShootError,
    scope: Part,
}
