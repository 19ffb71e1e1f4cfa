//! Warns about the targets of a plan that a Shoot's machine type cannot boot.

use std::collections::HashSet;

use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::{join_with_and, truncate_list};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::qualified_name;
use cpcap_compare::verdict::{Assessment, ItemContent};
use cpcap_ops::retire::UserForecast;

const MAX_SHOOTS: usize = 3;

/// Leaves out the Shoots that the edit has this risk for. The edit is not the cause if maintenance
/// would update the Shoot anyway, so no risk reports the others.
pub fn describe_unbootable_targets(
    users: &[UserForecast<'_>],
    assessment: Option<&Assessment<'_>>,
) -> Vec<String> {
    let mut reported = HashSet::new();
    for item in assessment.iter().flat_map(|assessment| &assessment.items) {
        if let ItemContent::Risk(risk) = &item.content
            && risk.kind == RiskKind::Unbootable
        {
            reported
                .extend(risk.pools.iter().map(|pool| qualified_name(pool.namespace, pool.shoot)));
        }
    }
    let targets = users.iter().flat_map(|user| {
        user.unbootable.iter().map(|target| (target, user.maintenance.qualified_name()))
    });
    let targets = targets.filter(|(_, shoot)| !reported.contains(shoot));
    let warnings = group_by_key(targets).into_iter().map(|(target, mut shoots)| {
        shoots.dedup();
        format!(
            "warning: maintenance updates {} to {} {}, which does not boot: {}",
            join_with_and(&truncate_list(&shoots, MAX_SHOOTS, "")),
            target.image,
            target.version,
            describe_conflict(&target.conflict)
        )
    });
    warnings.collect()
}
