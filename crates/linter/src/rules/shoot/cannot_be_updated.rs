//! Decided by [`crate::lint::shoot_forecast::add_forecast_warnings`].

rule! {
    name: "shoot/cannot-be-updated",
    summary: "A live Shoot conflicts with its profile, so every update of it is rejected.",
    since: "0.1.0",
    origin: Admission,
    severity: Warning,
    verdict: Mistake(Unusable),
    implication: Condition,
    check: ShootError,
}
