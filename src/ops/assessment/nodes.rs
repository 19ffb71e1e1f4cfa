//! Adds the node plan to an assessment, and applies the policy to its risks.

use std::collections::{BTreeSet, HashSet};

use super::{Assessment, Category, DeniedKind, ItemContent, RiskDecision};
use crate::analysis::impact::{AffectedPool, Risk};
use crate::analysis::messages::group_by_key;
use crate::base::config::risk::RiskKind;
use crate::base::source::Place;
use crate::ops::diff::{NodeRisk, PlannedPool, ShootEvent};

pub(crate) struct AssessedNodeRisk<'a> {
    pub risk: NodeRisk<'a>,
    pub decision: RiskDecision<'a>,
    pub pools: Vec<AffectedPool<'a>>,
}

impl<'a> Assessment<'a> {
    /// Returns the Shoots with a node risk that is not accepted.
    pub(super) fn add_nodes(&mut self, denied: &mut BTreeSet<DeniedKind>) -> HashSet<Place> {
        let plan = &self.comparison.nodes;
        // The headline counts deleted Shoots instead of their nodes.
        let stays =
            |pool: &PlannedPool<'_>| !matches!(pool.shoot.event, ShootEvent::Deleted { .. });
        self.summary.nodes = plan.pools().filter(stays).collect();
        let (steps, mut risks) = plan.arrange_steps();
        let is_denied = self.exit.denies_risk(RiskKind::NodesReplaced).is_some();
        let needs_approval = |pool: &PlannedPool<'_>| {
            pool.may_replace_nodes()
                && (is_denied || self.policy.denies_node_replacement(pool.shoot.item))
        };
        risks.push(NodeRisk::Replacement(
            plan.pools().filter(needs_approval).collect(),
        ));
        let mut at_risk = HashSet::new();
        for risk in risks {
            denied.extend(
                (self.exit.denies_risk(risk.kind())).filter(|_| !risk.affected_pools().is_empty()),
            );
            for risk in self.split_by_decision(risk) {
                let pools = risk.affected_pools();
                let decision = self.decide_node_risk(risk.kind(), &pools);
                let category = if decision <= RiskDecision::Unaccepted {
                    at_risk.extend(pools.iter().map(|pool| pool.at));
                    Category::Risk
                } else {
                    Category::Accepted
                };
                let risk = AssessedNodeRisk {
                    risk,
                    decision,
                    pools,
                };
                self.add(category, ItemContent::NodeRisk(risk));
            }
        }
        for step in steps {
            self.add(Category::Nodes, ItemContent::NodeStep(step));
        }
        at_risk
    }

    fn decide_node_risk(&self, kind: RiskKind, pools: &[AffectedPool<'_>]) -> RiskDecision<'a> {
        match self.exit.denies_risk(kind) {
            Some(_) => RiskDecision::Denied,
            None => self.policy.decide(Risk { kind, date: None }, pools),
        }
    }

    /// Separates the Shoots of a fleet that are accepted from those that are not.
    fn split_by_decision(&self, risk: NodeRisk<'a>) -> Vec<NodeRisk<'a>> {
        let kind = risk.kind();
        let (pools, rebuild): (_, fn(_) -> _) = match risk {
            NodeRisk::ProfileRollout(pools) => (pools, NodeRisk::ProfileRollout),
            NodeRisk::Replacement(pools) => (pools, NodeRisk::Replacement),
            single => return vec![single],
        };
        let decide =
            |pool: PlannedPool<'a>| (self.decide_node_risk(kind, &[pool.affected_pool()]), pool);
        let groups = group_by_key(pools.into_iter().map(decide)).into_iter();
        groups.map(|(_, pools)| rebuild(pools)).collect()
    }
}
