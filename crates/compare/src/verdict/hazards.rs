//! Adds the hazards of a change to an assessment. In a protected Shoot, most of them are risks.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::{Finding, Subject};
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::model::object::qualified_name;
use cpcap_base::source::{Place, Sources};
use cpcap_linter::rules::shoot::hazards::find_hazard_kind;
use cpcap_linter::rules::shoot::unbootable_pool;

use super::protection::{Protection, ShootName};
use super::{Assessment, Category, Coverage, DeniedKind, ItemContent, RiskDecision, unite_pools};
use crate::impact::AffectedPool;
use crate::plan::{ChangedObject, Harm, ShootHazards, read_purpose};

/// The Shoots that suffer each harm, as `namespace/name`.
#[derive(Clone, Debug, Default)]
pub struct HazardTotals(pub BTreeMap<Harm, BTreeSet<String>>);

impl HazardTotals {
    fn add(&mut self, harm: &Harm, shoot: String) {
        self.0.entry(harm.clone()).or_default().insert(shoot);
    }

    pub(super) fn merge(&mut self, other: &Self) {
        for (harm, shoots) in &other.0 {
            self.0.entry(harm.clone()).or_default().extend(shoots.iter().cloned());
        }
    }
}

/// The same harm, with the same decision, in one or more Shoots.
pub struct AssessedHazard<'a> {
    pub harm: Harm,
    /// `None` if it needs no approval.
    pub risk: Option<(RiskKind, RiskDecision<'a>)>,
    /// The message of the lint warning that reports it.
    pub reason: Option<Message>,
    /// The help of that warning.
    pub help: Option<String>,
    /// The first of the Shoots.
    pub shoot: &'a Arc<Subject>,
    /// The edit to that Shoot.
    pub place: Place,
    pub pools: Vec<AffectedPool<'a>>,
}

impl AssessedHazard<'_> {
    pub fn totals(&self) -> HazardTotals {
        let mut totals = HazardTotals::default();
        for pool in &self.pools {
            totals.add(&self.harm, qualified_name(pool.namespace, pool.shoot));
        }
        totals
    }

    fn category(&self) -> Category {
        match self.risk {
            None => Category::Advice,
            Some((_, RiskDecision::Denied | RiskDecision::Unaccepted)) => Category::Risk,
            Some(_) => Category::Accepted,
        }
    }
}

impl<'a> Assessment<'a> {
    /// Adds the hazards that the comparison found. Returns the Shoots with a risk that is not accepted.
    pub(super) fn add_hazards(&mut self, denied: &mut BTreeSet<DeniedKind>) -> HashSet<Place> {
        self.add_undecided_plans();
        let mut assessed = Vec::new();
        for object in &self.comparison.objects {
            let Some(hazards) = &object.hazards else { continue };
            for (harm, place) in &hazards.harms {
                denied.extend(harm.risk().and_then(|kind| self.exit.denies_risk(kind)));
                assessed.push(self.assess_harm(object, harm.clone(), *place));
            }
            for &(kind, place) in &hazards.undetermined {
                if self.find_gate(kind, object.item.subject(), &list_purposes(object))
                    != Protection::Unprotected
                {
                    self.add_undecided_risk(kind, ShootName::new(object.item), place);
                }
            }
            assessed.extend(self.assess_purpose(object, hazards));
        }
        for hazard in &self.comparison.neighbor_hazards {
            let shoot = ShootName::from_subject(&hazard.shoot, hazard.shoot_place);
            assessed.push(self.assess_shoot(
                shoot,
                &[&hazard.purpose],
                hazard.harm.clone(),
                hazard.place,
            ));
        }
        let at_risk = assessed
            .iter()
            .filter(|hazard| hazard.category() == Category::Risk)
            .map(|hazard| hazard.pools[0].at)
            .collect();
        self.add_grouped(assessed);
        at_risk
    }

    /// Adds the hazards that the new lint `warnings` report.
    pub fn add_harmful_settings(&mut self, warnings: &[Finding], sources: &Sources) {
        let objects = self.comparison.objects.iter().filter(|object| object.is_shoot());
        let shoots = group_by_key(objects.map(|shoot| (shoot.item.object.qualified(), shoot)));
        let shoots: HashMap<_, _> = shoots.into_iter().collect();
        let mut assessed = Vec::new();
        for warning in warnings {
            let Some(harm) = find_reported_harm(warning) else { continue };
            let name = warning.subject.qualified();
            let namesakes = shoots.get(&name).map_or(&[][..], Vec::as_slice);
            // The warning about a rendered Shoot points to a source file.
            let in_file = namesakes.iter().find(|shoot| shoot.item.file == warning.place.file);
            self.summary.hazards.add(&harm, name);
            if let Some(shoot) = in_file.or(namesakes.first()) {
                let hazard = self.assess_harm(shoot, harm, warning.place);
                assessed.push(AssessedHazard {
                    reason: Some(warning.to_message()),
                    help: warning.help.clone(),
                    ..hazard
                });
            }
        }
        // The warning is the entry of a hazard that needs no approval.
        assessed.retain(|hazard| hazard.risk.is_some());
        self.add_grouped(assessed);
        let added = Coverage::new(self, sources);
        if let Some(coverage) = &mut self.summary.coverage {
            coverage.extend(added.gaps().iter().cloned());
        }
    }

    fn assess_purpose(
        &mut self,
        object: &'a ChangedObject<'a>,
        hazards: &ShootHazards<'_>,
    ) -> Option<AssessedHazard<'a>> {
        let place = hazards.purpose_place;
        let protection = hazards
            .purposes
            .map(|purpose| self.policy.find_protection(object.item.subject(), &[purpose]));
        match (protection.old, protection.new) {
            (Protection::Unprotected, _) | (_, Protection::Protected) => {}
            (Protection::Protected, Protection::Unprotected) => {
                return Some(self.assess_harm(object, Harm::ProtectionRemoved, place));
            }
            _ if hazards.purposes.is_changed()
                && !self.policy.policy.protect.purposes.is_empty() =>
            {
                self.add_undecided_risk(
                    RiskKind::ProtectionRemoved,
                    ShootName::new(object.item),
                    place,
                );
            }
            _ => {}
        }
        None
    }

    /// Whether the Shoot is protected from a risk, by any setting or flag.
    fn find_gate(&self, kind: RiskKind, shoot: &Subject, purposes: &[&str]) -> Protection {
        if self.exit.denies_risk(kind).is_some()
            || self.policy.policy.fail_on.contains(&kind.code())
        {
            return Protection::Protected;
        }
        if kind.is_exposure() && !self.policy.policy.protect.exposure {
            return Protection::Unprotected;
        }
        self.policy.find_protection(shoot, purposes)
    }

    fn assess_harm(
        &mut self,
        object: &'a ChangedObject<'a>,
        harm: Harm,
        place: Place,
    ) -> AssessedHazard<'a> {
        self.assess_shoot(ShootName::new(object.item), &list_purposes(object), harm, place)
    }

    fn assess_shoot(
        &mut self,
        shoot: ShootName<'a>,
        purposes: &[&str],
        harm: Harm,
        place: Place,
    ) -> AssessedHazard<'a> {
        let pools = vec![shoot.affected];
        let mut risk = None;
        if let Some(kind) = harm.risk() {
            match self.find_gate(kind, shoot.subject, purposes) {
                Protection::Protected => risk = Some((kind, self.decide_node_risk(kind, &pools))),
                Protection::Unknown => self.add_undecided_risk(kind, shoot, place),
                Protection::Unprotected => {}
            }
        }
        AssessedHazard { harm, risk, reason: None, help: None, shoot: shoot.subject, place, pools }
    }

    fn add_grouped(&mut self, hazards: Vec<AssessedHazard<'a>>) {
        let keyed = hazards.into_iter().map(|hazard| {
            ((hazard.harm.clone(), hazard.risk.clone(), hazard.reason.clone()), hazard)
        });
        for (_, mut group) in group_by_key(keyed) {
            let pools = unite_pools(group.iter().map(|hazard| hazard.pools.as_slice()));
            let hazard = AssessedHazard { pools, ..group.swap_remove(0) };
            self.summary.hazards.merge(&hazard.totals());
            self.add(hazard.category(), ItemContent::Hazard(hazard));
        }
    }
}

fn find_reported_harm(warning: &Finding) -> Option<Harm> {
    if warning.rule == unbootable_pool::RULE.name {
        return Some(Harm::Unbootable);
    }
    find_hazard_kind(warning.rule).map(Harm::Setting)
}

/// The purposes of a Shoot before and after the change.
fn list_purposes<'a>(shoot: &ChangedObject<'a>) -> Vec<&'a str> {
    match &shoot.hazards {
        Some(hazards) => Vec::from_iter(hazards.purposes),
        None => vec![read_purpose(shoot.item)],
    }
}
