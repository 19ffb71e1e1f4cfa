//! Decided by [`cpcap_gardener::shoot::validation::rotation::warn_about_rotation`].

rule! {
    name: "shoot/overdue-rotation",
    summary: "A credential rotation is overdue or was never completed.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Remark,
    check: ShootError,
    scope: Part,
}
