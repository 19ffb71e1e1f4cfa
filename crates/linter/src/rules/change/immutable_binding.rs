//! Decided by [`crate::neighbors::binding_updates::check_binding_edits`].

rule! {
    name: "change/immutable-binding",
    summary: "An update changes the credentials, provider or quotas of a binding.",
    since: "1.6.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: Apply,
}
