//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::hazards::find_hazards`]
//! - [`crate::neighbors::subnets::check_shared_networks`]

rule! {
    name: "shoot/unusable-network-range",
    summary: "A network range is too small, is reserved, or overlaps a default or another Shoot's range.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Hazard,
    check: ShootError,
    scope: Part,
}
