//! Counts the pools and machine types that each effect of a release reaches, across landscapes.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_base::model::object::qualified_name;

use crate::impact::{AffectedPool, ReleaseEffect, ReleaseImpact};

/// The effects of the released versions, most important first.
#[derive(Clone, Debug, Default)]
pub struct ReleaseTotals(pub BTreeMap<ReleaseEffect, ReleaseScope>);

/// What an effect reaches.
#[derive(Clone, Debug, Default)]
pub struct ReleaseScope {
    pub machine_types: MachineTypeList,
    /// The changed capabilities that one of the pools' machine types omits.
    pub omitted_by_machines: BTreeSet<String>,
    /// The names of the pools, by landscape and Shoot.
    pub shoots: BTreeMap<(Option<String>, String), BTreeSet<String>>,
}

impl ReleaseTotals {
    pub(super) fn add_impact(
        &mut self,
        landscape: Option<&str>,
        impact: &ReleaseImpact<'_>,
        pools: &[AffectedPool<'_>],
    ) {
        let scope = self.add(landscape, impact.effect.clone(), pools);
        scope.machine_types.merge(impact.list_machine_types());
    }

    pub(super) fn add(
        &mut self,
        landscape: Option<&str>,
        effect: ReleaseEffect,
        pools: &[AffectedPool<'_>],
    ) -> &mut ReleaseScope {
        let scope = self.0.entry(effect).or_default();
        for pool in pools {
            let shoot = (landscape.map(str::to_owned), qualified_name(pool.namespace, pool.shoot));
            scope.shoots.entry(shoot).or_default().insert(pool.pool.to_owned());
        }
        scope
    }

    pub(super) fn merge(&mut self, other: Self) {
        for (effect, added) in other.0 {
            let scope = self.0.entry(effect).or_default();
            scope.machine_types.merge(added.machine_types);
            scope.omitted_by_machines.extend(added.omitted_by_machines);
            for (shoot, pools) in added.shoots {
                scope.shoots.entry(shoot).or_default().extend(pools);
            }
        }
    }
}
