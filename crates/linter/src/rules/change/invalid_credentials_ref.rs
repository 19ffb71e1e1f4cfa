//! Decided by [`crate::neighbors::credentials_refs::check_credentials_refs`].

rule! {
    name: "change/invalid-credentials-ref",
    summary: "A change adds or starts to use a CredentialsBinding whose `credentialsRef` is missing, incomplete or unsupported.",
    since: "1.7.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: Apply,
}
