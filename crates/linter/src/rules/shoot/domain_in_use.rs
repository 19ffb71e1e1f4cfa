//! Decided by [`crate::neighbors::domains::check_domains`].

rule! {
    name: "shoot/domain-in-use",
    summary: "A Shoot's DNS domain overlaps that of another Shoot.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}
