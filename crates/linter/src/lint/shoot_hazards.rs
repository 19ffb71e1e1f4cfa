//! Converts the harmful settings that the API server accepts into findings.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, Severity};
use cpcap_gardener::shoot::validation::Hazard;

use crate::rules::shoot::hazards::hazard_rule;
use crate::rules::shoot::violations::report_violation_as;

/// `findings` ends with the Shoot's other findings. A value that has an error gets no warning.
pub(super) fn add_hazards(
    item: &DecodedObject<'_>,
    hazards: &[Hazard],
    findings: &mut Vec<Finding>,
) {
    for Hazard { kind, warning } in hazards {
        let mut shoot_findings =
            findings.iter().rev().take_while(|finding| finding.subject == *item.subject());
        let is_rejection = |finding: &Finding| {
            finding.severity == Severity::Error
                && (finding.place.span == warning.span || finding.field == warning.manifest_path)
        };
        if shoot_findings.any(is_rejection) {
            continue;
        }
        report_violation_as(hazard_rule(*kind), warning, item, None, false, findings);
    }
}
