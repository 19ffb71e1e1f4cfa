//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Disallowed`].

rule! {
    name: "shoot/forbidden-setting",
    summary: "A Shoot uses a setting that Gardener or the provider does not allow.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
