//! Decided by [`crate::neighbors::extensions::check_extension_types`].

rule! {
    name: "shoot/unregistered-type",
    summary: "A Shoot needs an extension that is not registered in the garden.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}
