//! Applies the policy to the expiration dates of a profile whose Shoots were read only in part.

use cpcap_analysis::landscape::fleet::describe_partial_fleet;
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;

use super::{LandscapePolicy, RiskDecision};
use crate::impact::find_expiration_risk;
use crate::plan::Comparison;

/// Whether `note` is about a profile change that would fail if an unseen Shoot were affected.
pub(super) fn depends_on_unseen_shoots(
    note: &Finding,
    comparison: &Comparison<'_>,
    sources: &Sources,
    policy: LandscapePolicy<'_>,
) -> bool {
    comparison.objects.iter().any(|object| {
        let mut risks = object.impacts.iter().filter_map(find_expiration_risk);
        object.item.subject_id() == note.subject_id()
            && describe_partial_fleet(object.item, sources).is_some()
            && risks.any(|risk| policy.decide(risk.risk(), &[]) == RiskDecision::Unaccepted)
    })
}
