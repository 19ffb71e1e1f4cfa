//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Conflict`].

rule! {
    name: "shoot/conflicting-settings",
    summary: "A Shoot setting conflicts with another setting, or requires a setting that is missing.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
