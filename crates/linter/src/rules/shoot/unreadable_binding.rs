//! Decided by [`crate::neighbors::unreadable_bindings::check_unreadable_bindings`].

rule! {
    name: "shoot/unreadable-binding",
    summary: "A Shoot was not checked against its binding, because the binding cannot be read.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Gap(UndeterminedValue),
    check: Apply,
}
