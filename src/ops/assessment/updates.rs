//! Separates routine maintenance updates from those that a risk describes or prevents.

use std::collections::{BTreeSet, HashSet};

use super::{AssessedRisk, RiskEffect};
use crate::analysis::impact::{AffectedPool, Change, ImpactEntry, ImpactKind, RejectionScope};
use crate::base::config::risk::RiskKind;
use crate::base::source::Place;

/// The updates of the next maintenance window that are not routine.
#[derive(Default)]
pub(crate) struct RiskyUpdates<'a> {
    /// The Shoots whose window is rejected as a whole.
    blocked: HashSet<Place>,
    /// A Shoot, a pool name that is empty for all pools, and the version that they run.
    described: BTreeSet<(Place, &'a str, &'a ImpactEntry<'a>)>,
}

impl<'a> RiskyUpdates<'a> {
    pub(super) fn new(risks: &[AssessedRisk<'a>]) -> Self {
        let mut updates = Self::default();
        let effects = risks.iter().flat_map(|risk| risk.effects.iter().copied());
        for effect in effects.filter(|effect| effect.risk().date.is_none()) {
            let (entries, is_rejected) = match effect {
                RiskEffect::Shoots(risk) => (risk.entries.as_slice(), false),
                RiskEffect::Change(change, _) => (
                    &[][..],
                    change.rejection_scope() == Some(RejectionScope::Webhook),
                ),
            };
            let is_blocked = match effect.risk().kind {
                RiskKind::Unavailable | RiskKind::FlavorChanged | RiskKind::ArtifactChanged => {
                    continue;
                }
                kind => is_rejected || kind == RiskKind::UpdatesBlocked,
            };
            for pool in effect.pools() {
                if is_blocked {
                    updates.blocked.insert(pool.at);
                }
                (updates.described).extend(entries.iter().map(|entry| (pool.at, pool.pool, entry)));
            }
        }
        updates
    }

    /// Whether a change that is no risk in itself happens to `pool` as described.
    pub(crate) fn is_routine(&self, change: &'a Change<'a>, pool: &AffectedPool<'a>) -> bool {
        let is_update = change.kind() == ImpactKind::Maintenance && change.after.is_some();
        let Some(entry) = change.entry.as_ref().filter(|_| is_update) else {
            return true;
        };
        let is_described = |name| self.described.contains(&(pool.at, name, entry));
        !(self.blocked.contains(&pool.at) || is_described(pool.pool) || is_described(""))
    }
}
