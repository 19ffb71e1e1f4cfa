//! Converts the harmful settings that the API server accepts into findings.

use crate::analysis::landscape::DecodedObject;
use crate::base::finding::{Finding, Severity};
use crate::check::rules::shoot::violations::report_violation_as;
use crate::check::rules::shoot::{
    failing_nodes, failing_reconciliation, skipped_rotation, unusable_network_range,
};
use crate::gardener::shoot::validation::{Hazard, HazardKind};

/// `findings` ends with the Shoot's other findings. A value that has an error gets no warning.
pub(super) fn add_hazards(
    item: &DecodedObject<'_>,
    hazards: &[Hazard],
    findings: &mut Vec<Finding>,
) {
    for Hazard { kind, warning } in hazards {
        let own = findings.iter().rev();
        let mut own = own.take_while(|finding| finding.subject == *item.subject());
        let is_rejection = |finding: &Finding| {
            finding.severity == Severity::Error
                && (finding.place.span == warning.span || finding.field == warning.manifest_path)
        };
        if own.any(is_rejection) {
            continue;
        }
        let rule = match kind {
            HazardKind::FailingNodes => &failing_nodes::RULE,
            HazardKind::FailingReconciliation => &failing_reconciliation::RULE,
            HazardKind::UnusableRange => &unusable_network_range::RULE,
            HazardKind::SkippedRotation => &skipped_rotation::RULE,
        };
        report_violation_as(rule, warning, item, None, false, findings);
    }
}
