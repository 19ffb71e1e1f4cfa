//! Derives the released results of a retirement from its `Diff`. Commands read the assessment.

use std::collections::BTreeSet;

use crate::base::model::object::qualified_name;
use crate::compare::impact::{Change, Impact, ImpactKind};
use crate::ops::retire::{Retirement, RetirementDetails};

impl<'a> Retirement<'a> {
    /// The maintenance failures that the next edit causes for other versions.
    pub fn fails(&self) -> impl Iterator<Item = &'a Impact<'a>> {
        let objects = self.diff.into_iter().flat_map(|diff| &diff.objects);
        objects.flat_map(|object| &object.impacts).filter(|impact| self.is_new_failure(impact))
    }

    /// Whether an impact is about the retired entry.
    fn is_own_impact(&self, impact: &Impact<'_>) -> bool {
        let entry = impact.entry.as_ref();
        entry.is_some_and(|entry| (entry.of, &*entry.name) == (self.entry.image, self.entry.name))
    }

    fn is_new_failure(&self, impact: &Impact<'_>) -> bool {
        let change = Change::from(impact.clone());
        let fails = match change.kind() {
            ImpactKind::Stuck => change.before.is_none() && change.after.is_some(),
            ImpactKind::Maintenance => change.fails(),
            _ => false,
        };
        fails && !self.is_own_impact(impact) && (!change.pools.is_empty() || !self.knows_shoots)
    }
}

impl RetirementDetails {
    /// Rebuilds the details from the plan that a caller of the library passes in.
    pub(crate) fn from_released(plan: &Retirement<'_>) -> Self {
        let pools = plan.fails().flat_map(|failure| &failure.pools);
        let shoots: BTreeSet<String> =
            pools.map(|pool| qualified_name(pool.namespace, pool.shoot)).collect();
        Self {
            breaks_maintenance: plan.fails().next().is_some(),
            needs_force: !shoots.is_empty(),
            failing_shoots: shoots.into_iter().collect(),
            ..Self::default()
        }
    }
}
