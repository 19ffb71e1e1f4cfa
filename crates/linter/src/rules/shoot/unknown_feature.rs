//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::components::validate_vpa_feature_gates`]
//! - [`cpcap_gardener::shoot::validation::features::find_available_feature`]
//! - [`cpcap_gardener::shoot::validation::features::validate_feature_gates`]

rule! {
    name: "shoot/unknown-feature",
    summary: "A Shoot configures an unknown feature gate, admission plugin or API.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
