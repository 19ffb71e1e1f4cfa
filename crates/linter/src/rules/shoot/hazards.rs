//! The rules about harmful settings that the API server accepts.

use cpcap_gardener::shoot::validation::HazardKind;

use super::{
    disabled_addon, failing_nodes, failing_reconciliation, skipped_rotation, unusable_network_range,
};
use crate::rules::Rule;

pub(crate) fn hazard_rule(kind: HazardKind) -> &'static Rule {
    match kind {
        HazardKind::FailingNodes => &failing_nodes::RULE,
        HazardKind::FailingReconciliation => &failing_reconciliation::RULE,
        HazardKind::DisabledAddon => &disabled_addon::RULE,
        HazardKind::UnusableRange => &unusable_network_range::RULE,
        HazardKind::SkippedRotation => &skipped_rotation::RULE,
    }
}

/// Returns the kind of harm that the named rule warns about.
pub fn find_hazard_kind(rule: &str) -> Option<HazardKind> {
    HazardKind::ALL.into_iter().find(|kind| hazard_rule(*kind).name == rule)
}
