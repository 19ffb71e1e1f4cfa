//! Decided by [`cpcap_gardener::shoot::validation::api_server::validate_api_server`].

rule! {
    name: "shoot/malformed-kubernetes-version",
    summary: "A three-part Kubernetes version is not a valid semantic version.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    scope: Part,
}
