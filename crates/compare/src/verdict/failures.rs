//! The consequences that make a command fail, for the first line of its report.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Place, Sources};
use cpcap_gardener::nodes::HibernationKind;

use super::causes::RiskEffect;
use super::coverage::find_gap;
use super::edit_keys::EntryName;
use super::releases::ReleaseTotals;
use super::timeline::ShootId;
use super::{AssessedItem, Assessment, Category, HazardTotals, ItemContent, RiskDecision};
use crate::changed_files::DELETED_IN_USE;
use crate::impact::{AffectedPool, ShootRisk};
use crate::plan::NodeRisk;

/// The errors, risks and failing gaps of one or more landscapes, by consequence.
#[derive(Clone, Debug, Default)]
pub struct Failures {
    failing: Consequences,
    /// The risks that the policy accepts, unless the timeline or the node plan states them.
    accepted: Consequences,
    /// The risks that are neither accepted nor a reason to fail, as in `diff`.
    open: Consequences,
    /// The other risks to Shoots that are not in the input.
    potential: Consequences,
}

/// The scopes by kind, and by whether they are updates after the next window.
type Consequences = BTreeMap<(FailureKind, bool), FailureScope>;

/// Describes the cause of an item, or of one effect of a risk.
pub(crate) type DescribeCause<'a> =
    fn(&AssessedItem<'a>, Option<&RiskEffect<'a>>, &Sources) -> String;

/// Most important first, except that the loss of a cluster precedes everything else.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailureKind {
    /// The API server rejects the removal of an entry that Shoots use.
    RemovedInUse(EntryName),
    Rejected,
    DeletedInUse,
    Risk(RiskKind),
    /// An error that does not keep the API server from accepting the object.
    NewError,
    /// A risk to Shoots that are not in the input.
    UnseenRisk(RiskKind),
    /// The deployer does not apply an edit.
    NotApplied,
    /// Something that decides the result could not be checked.
    Unknown(CoverageGap),
}

impl FailureKind {
    /// Whether the change is known to be rejected or to harm a Shoot.
    fn is_harm(&self) -> bool {
        !matches!(self, Self::NewError | Self::UnseenRisk(_) | Self::NotApplied | Self::Unknown(_))
    }

    fn deletes_cluster(&self) -> bool {
        matches!(self, Self::Risk(RiskKind::ShootRenamed | RiskKind::ShootRemoved))
    }
}

/// What a failure concerns. There is no default, because every failure has a cause.
#[derive(Clone, Debug)]
pub struct FailureScope {
    /// The kind and name of each object with an error.
    pub objects: BTreeSet<(String, String)>,
    pub hazards: HazardTotals,
    pub shoots: BTreeSet<ShootId>,
    /// The cause of the earliest harm.
    pub cause: String,
    /// Whether `cause` explains only some of the objects and Shoots.
    pub is_partly_explained: bool,
    /// Whether all of its risks concern only accelerated networking.
    pub is_networking: bool,
    /// Whether all of its risks only move the hours of a hibernation.
    pub moves_hibernation: bool,
    /// The releases that lead to risks.
    pub releases: ReleaseTotals,
    /// The Shoots that are harmed after each lifecycle date. `None` means now, or in the next window.
    dates: BTreeMap<Option<Time>, BTreeSet<ShootId>>,
}

impl FailureScope {
    /// The date after which the first Shoot is harmed, unless that is imminent.
    pub fn first_date(&self) -> Option<Time> {
        *self.dates.first_key_value()?.0
    }

    /// Whether some Shoots are harmed only after a later date than the first one.
    pub fn has_later_shoots(&self) -> bool {
        let mut dates = self.dates.values();
        dates.next().is_some_and(|first| dates.any(|later| !later.is_subset(first)))
    }

    fn new(cause: String) -> Self {
        Self {
            objects: BTreeSet::new(),
            hazards: HazardTotals::default(),
            shoots: BTreeSet::new(),
            cause,
            is_partly_explained: false,
            is_networking: false,
            moves_hibernation: false,
            releases: ReleaseTotals::default(),
            dates: BTreeMap::new(),
        }
    }

    fn for_risk(landscape: Option<&str>, risk: &ShootRisk<'_>, cause: String) -> Self {
        let mut scope = Self::new(cause);
        scope.is_networking = risk.is_networking;
        scope.shoots.extend(risk.pools.iter().map(|pool| ShootId::new(landscape, pool)));
        scope.dates.insert(risk.date, scope.shoots.clone());
        if let Some(release) = &risk.release {
            scope.releases.add_impact(landscape, release, &risk.pools);
        }
        scope
    }

    fn merge(&mut self, mut other: Self) {
        if other.first_date() < self.first_date() {
            std::mem::swap(self, &mut other);
        }
        let is_covered =
            other.objects.is_subset(&self.objects) && other.shoots.is_subset(&self.shoots);
        self.is_partly_explained |=
            !is_covered && (other.is_partly_explained || other.cause != self.cause);
        self.is_networking &= other.is_networking;
        self.moves_hibernation &= other.moves_hibernation;
        self.releases.merge(other.releases);
        self.hazards.merge(&other.hazards);
        self.objects.extend(other.objects);
        self.shoots.extend(other.shoots);
        for (date, shoots) in other.dates {
            self.dates.entry(date).or_default().extend(shoots);
        }
    }
}

impl Failures {
    pub fn new<'a>(
        assessment: &Assessment<'a>,
        sources: &Sources,
        describe_cause: DescribeCause<'a>,
    ) -> Self {
        let mut failures = Self::default();
        let rejections =
            assessment.comparison.refused.iter().map(|error| (error.rule, error.place)).collect();
        // An error in a merged profile follows from another one, which is the better cause.
        let (derived, direct): (Vec<_>, Vec<_>) = assessment.list_shown(false).partition(|item| {
            matches!(&item.content, ItemContent::Finding(error) if error.field.after(["status"]).is_some())
        });
        for item in direct.into_iter().chain(derived) {
            let consequences = match &item.content {
                _ if item.fails => &mut failures.failing,
                ItemContent::Risk(risk) if risk.pools.is_empty() => match risk.decision {
                    RiskDecision::Accepted(_) => &mut failures.accepted,
                    RiskDecision::Unaccepted if risk.is_known() => &mut failures.open,
                    _ => &mut failures.potential,
                },
                ItemContent::Risk(_) | ItemContent::NodeRisk(_)
                    if item.category == Category::Risk =>
                {
                    &mut failures.open
                }
                _ if item.category != Category::Accepted => continue,
                ItemContent::Risk(risk) if !risk.is_scheduled() => &mut failures.accepted,
                ItemContent::NodeRisk(node) if !node.risk.kind().is_opt_in() => {
                    &mut failures.accepted
                }
                ItemContent::SkippedStage(..) => &mut failures.accepted,
                _ => continue,
            };
            if let ItemContent::Risk(risk) = &item.content {
                for effect in &risk.effects {
                    let is_later = risk.kind.is_update() && effect.risk.date.is_some();
                    let kind = if risk.pools.is_empty() {
                        FailureKind::UnseenRisk(risk.kind)
                    } else {
                        FailureKind::Risk(risk.kind)
                    };
                    let cause = describe_cause(item, Some(effect), sources);
                    let scope =
                        FailureScope::for_risk(assessment.policy.landscape, effect.risk, cause);
                    add_scope(consequences, (kind, is_later), scope);
                }
            } else if let Some((gap, _)) = find_gap(item, sources) {
                let kind = match gap {
                    CoverageGap::NotApplied => FailureKind::NotApplied,
                    _ => FailureKind::Unknown(gap),
                };
                let scope = FailureScope::new(describe_cause(item, None, sources));
                add_scope(consequences, (kind, false), scope);
            } else if let Some((kind, scope)) =
                find_consequence(assessment, item, &rejections, describe_cause(item, None, sources))
            {
                add_scope(consequences, (kind, false), scope);
            }
        }
        failures
    }

    /// Adds the failures of another landscape.
    pub fn merge(&mut self, other: Self) {
        for (consequences, added) in [
            (&mut self.failing, other.failing),
            (&mut self.accepted, other.accepted),
            (&mut self.open, other.open),
            (&mut self.potential, other.potential),
        ] {
            for (kind, scope) in added {
                add_scope(consequences, kind, scope);
            }
        }
    }

    pub fn most_important(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.failing)
    }

    pub fn most_important_accepted(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.accepted)
    }

    pub fn most_important_open(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.open)
    }

    pub fn most_important_potential(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.potential)
    }
}

fn add_scope(consequences: &mut Consequences, key: (FailureKind, bool), scope: FailureScope) {
    if let Some(known) = consequences.get_mut(&key) {
        known.merge(scope);
    } else {
        consequences.insert(key, scope);
    }
}

/// Returns the earliest harm, and of several at the same time the most severe one.
fn find_earliest(consequences: &Consequences) -> Option<(&FailureKind, &FailureScope)> {
    consequences.iter().map(|((kind, _), scope)| (kind, scope)).min_by_key(|(kind, scope)| {
        (!kind.deletes_cluster(), !kind.is_harm(), scope.first_date(), *kind)
    })
}

/// The rule and the place of each error that makes the API server reject an object.
type Rejections = HashSet<(&'static str, Place)>;

fn find_consequence<'a>(
    assessment: &Assessment<'a>,
    item: &AssessedItem<'a>,
    rejections: &Rejections,
    cause: String,
) -> Option<(FailureKind, FailureScope)> {
    let mut scope = FailureScope::new(cause);
    let (kind, pools) = match &item.content {
        ItemContent::Finding(error) if item.category == Category::Error => {
            let kind = error.subject.kind.clone();
            let name = error.subject.qualified();
            scope.objects.extend(kind.map(|kind| (kind, name)));
            classify_error(assessment, error, rejections)
        }
        ItemContent::Change(object, change) if item.category == Category::Error => {
            let object = &object.item.object;
            scope.objects.insert((object.kind.as_str().to_owned(), object.qualified()));
            (FailureKind::DeletedInUse, change.pools.as_slice())
        }
        ItemContent::NodeRisk(node) => {
            scope.moves_hibernation = matches!(&node.risk, NodeRisk::Hibernation(group)
                if matches!(group[0].change.kind, HibernationKind::Moved { .. }));
            (FailureKind::Risk(node.risk.kind()), node.pools.as_slice())
        }
        ItemContent::Hazard(hazard) => {
            scope.hazards = hazard.totals();
            (FailureKind::Risk(hazard.harm.risk()?), hazard.pools.as_slice())
        }
        ItemContent::SkippedStage(..) => (FailureKind::Risk(RiskKind::StageSkipped), &[][..]),
        _ => return None,
    };
    let landscape = assessment.policy.landscape;
    scope.shoots = pools.iter().map(|pool| ShootId::new(landscape, pool)).collect();
    Some((kind, scope))
}

fn classify_error<'a>(
    assessment: &Assessment<'a>,
    error: &Finding,
    rejections: &Rejections,
) -> (FailureKind, &'a [AffectedPool<'a>]) {
    if let Some(removal) = assessment.rejected_removal(error)
        && let Some(entry) = &removal.entry
        && !removal.pools.is_empty()
    {
        return (FailureKind::RemovedInUse(EntryName::new(entry)), &removal.pools);
    }
    if error.rule == DELETED_IN_USE {
        return (FailureKind::DeletedInUse, &[]);
    }
    if rejections.contains(&(error.rule, error.place)) {
        (FailureKind::Rejected, &[])
    } else {
        (FailureKind::NewError, &[])
    }
}
