//! Decided by [`crate::neighbors::binding_updates::check_binding_moves`].

rule! {
    name: "change/replaced-credentials",
    summary: "A Shoot moves from a SecretBinding to a CredentialsBinding with other credentials.",
    since: "1.6.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: Apply,
}
