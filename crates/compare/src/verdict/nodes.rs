//! Adds the node plan to an assessment, and applies the policy to its risks.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::config::risk::RiskKind;
use cpcap_base::source::Place;

use super::{Assessment, Category, DeniedKind, ItemContent, RiskDecision};
use crate::impact::{AffectedPool, Risk};
use crate::plan::{NodeRisk, PlannedRemoval, ShootEvent, ShootPlan};

pub struct AssessedNodeRisk<'a> {
    pub risk: NodeRisk<'a>,
    pub decision: RiskDecision<'a>,
    pub pools: Vec<AffectedPool<'a>>,
}

impl<'a> Assessment<'a> {
    /// Returns the Shoots with a node risk that is not accepted.
    pub(super) fn add_nodes(&mut self, denied: &mut BTreeSet<DeniedKind>) -> HashSet<Place> {
        let plan = &self.comparison.nodes;
        self.summary.nodes = plan.totals();
        let (steps, mut risks) = plan.arrange_steps();
        risks.extend(self.find_gated_risks(&risks));
        let mut at_risk = HashSet::new();
        for risk in risks {
            let kind = risk.kind();
            // Separates the Shoots of a fleet that are accepted from those that are not.
            for risk in risk.split_by(|pool| self.decide_node_risk(kind, &[pool])) {
                denied.extend(self.exit.denies_risk(kind));
                let pools = risk.affected_pools();
                let decision = self.decide_node_risk(kind, &pools);
                let category = if decision <= RiskDecision::Unaccepted {
                    at_risk.extend(pools.iter().map(|pool| pool.at));
                    Category::Risk
                } else {
                    Category::Accepted
                };
                let risk = AssessedNodeRisk { risk, decision, pools };
                self.add(category, ItemContent::NodeRisk(risk));
            }
        }
        for step in steps {
            self.add(Category::Nodes, ItemContent::NodeStep(step));
        }
        at_risk
    }

    /// The effects that the manifests ask for, in the Shoots for which they need approval.
    fn find_gated_risks(&self, surprises: &[NodeRisk<'a>]) -> Vec<NodeRisk<'a>> {
        let plan = &self.comparison.nodes;
        let is_gated = |kind, shoot: &ShootPlan<'_>| {
            self.exit.denies_risk(kind).is_some() || self.policy.gates(kind, shoot)
        };
        // A rename that the policy decides on already stands for the removal that it implies.
        let renamed: HashSet<_> = surprises
            .iter()
            .filter(|risk| matches!(risk.kind(), RiskKind::ShootRenamed | RiskKind::PoolRenamed))
            .flat_map(|risk| risk.affected_pools().into_iter().map(|pool| (risk.kind(), pool)))
            .filter(|(kind, pool)| {
                self.decide_node_risk(*kind, &[*pool]) != RiskDecision::NotEnforced
            })
            .map(|(_, pool)| (pool.at, pool.pool))
            .collect();
        let is_gated_removal = |kind, shoot: &ShootPlan<'_>, pool: AffectedPool<'a>| {
            self.exit.denies_risk(kind).is_some()
                || self.policy.gates(kind, shoot) && !renamed.contains(&(pool.at, pool.pool))
        };
        let shoots = plan.shoots.iter().filter(|shoot| {
            matches!(shoot.event, ShootEvent::Deleted(_))
                && is_gated_removal(RiskKind::ShootRemoved, shoot, shoot.affected())
        });
        let pools = plan.shoots.iter().flat_map(|shoot| {
            shoot.removed_pools.iter().map(move |removal| PlannedRemoval { shoot, removal })
        });
        let pools = pools.filter(|pool| {
            is_gated_removal(RiskKind::PoolRemoved, pool.shoot, pool.affected_pool())
        });
        let replaced = plan.pools().filter(|pool| {
            pool.may_replace_nodes() && is_gated(RiskKind::NodesReplaced, pool.shoot)
        });
        let mut risks = vec![
            NodeRisk::RemovedShoots(shoots.collect()),
            NodeRisk::RemovedPools(pools.collect()),
        ];
        for mut group in plan.group_hibernations() {
            group.retain(|item| {
                item.change.adds_downtime() && is_gated(RiskKind::ShootHibernated, item.shoot)
            });
            risks.push(NodeRisk::Hibernation(group));
        }
        risks.push(NodeRisk::Replacement(replaced.collect()));
        risks
    }

    pub(super) fn decide_node_risk(
        &self,
        kind: RiskKind,
        pools: &[AffectedPool<'_>],
    ) -> RiskDecision<'a> {
        match self.exit.denies_risk(kind) {
            Some(_) => RiskDecision::Denied,
            None => self.policy.decide(Risk { kind, date: None }, pools),
        }
    }
}
