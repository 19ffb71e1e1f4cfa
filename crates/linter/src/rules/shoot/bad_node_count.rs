//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::NodeCount`].

rule! {
    name: "shoot/bad-node-count",
    summary: "A worker pool's `minimum` or `maximum` is negative, or `minimum` exceeds `maximum`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&["minimum", "maximum"]),
}
