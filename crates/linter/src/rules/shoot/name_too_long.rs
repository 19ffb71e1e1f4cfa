//! Decided by:
//!
//! - [`cpcap_gardener::shoot::validation::admission::validate_name_length`]
//! - [`cpcap_gardener::shoot::validation::admission::warn_about_name_length`]

use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::SHOOT;
use cpcap_base::finding::{Finding, Severity};

rule! {
    name: "shoot/name-too-long",
    summary: "The name of a new Shoot exceeds the length limit.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    scope: Part,
}

/// Whether a finding is the warning, which does not apply to a Shoot that exists.
pub(crate) fn assumes_new_shoot(finding: &Finding) -> bool {
    finding.severity == Severity::Warning && finding.rule == RULE.name
}

/// Whether a finding is that warning, and an export has the Shoot.
pub(crate) fn is_refuted_by_export(finding: &Finding, neighbors: &Neighbors<'_>) -> bool {
    if !assumes_new_shoot(finding) {
        return false;
    }
    let namespace = finding.subject.namespace.as_deref().unwrap_or_default();
    let name = finding.subject.name.as_deref().unwrap_or_default();
    let mut copies = neighbors.manifests.find(SHOOT, namespace, name).iter();
    !neighbors.stored.find(SHOOT, namespace, name).is_empty()
        || copies.any(|copy| copy.get("metadata.uid").is_set())
}
