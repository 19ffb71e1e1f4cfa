//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Workerless`].

rule! {
    name: "shoot/workerless-setting",
    summary: "A workerless Shoot has a setting that requires worker pools.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}
