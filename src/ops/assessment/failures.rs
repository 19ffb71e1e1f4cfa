//! The consequences that make a command fail, for the first line of its report.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use super::causes::RiskEffect;
use super::edit_keys::EntryName;
use super::mistakes::summarize_finding;
use super::releases::ReleaseTotals;
use super::timeline::ShootId;
use super::{AssessedItem, Assessment, Category, HazardTotals, ItemContent};
use crate::analysis::impact::{AffectedPool, ImpactCause, ImpactEntry, ImpactEntryKind};
use crate::base::config::risk::RiskKind;
use crate::base::finding::Finding;
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::source::Place;
use crate::ops::changed_files::DELETED_IN_USE;
use crate::ops::diff::NodeRisk;

/// The errors and risks of one or more landscapes, by consequence.
#[derive(Clone, Debug, Default)]
pub(crate) struct Failures {
    failing: Consequences,
    /// The risks that the policy accepts, unless the timeline or the node plan states them.
    accepted: Consequences,
}

/// The scopes by kind, and by whether they are updates after the next window.
type Consequences = BTreeMap<(FailureKind, bool), FailureScope>;

/// Most important first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FailureKind {
    /// The API server rejects the removal of an entry that Shoots use.
    RemovedInUse(EntryName),
    Rejected,
    DeletedInUse,
    Risk(RiskKind),
    /// An error that does not keep the API server from accepting the object.
    NewError,
}

/// What a failure concerns.
#[derive(Clone, Debug, Default)]
pub(crate) struct FailureScope {
    /// The kind and name of each object with an error, or of each unit that deletes Shoots.
    pub objects: BTreeSet<(String, String)>,
    /// The profile entries that risks are about.
    pub entries: BTreeSet<EntryName>,
    pub hazards: HazardTotals,
    pub shoots: BTreeSet<ShootId>,
    /// What is wrong with the first profile that has an error.
    pub profile_error: Option<String>,
    /// The most likely cause of each risk.
    pub causes: BTreeSet<Option<ImpactCause>>,
    /// The releases that lead to risks.
    pub releases: ReleaseTotals,
    /// The lifecycle date of each risk. `None` means now, or in the next window.
    dates: BTreeSet<Option<Time>>,
}

impl FailureScope {
    /// The date after which the first Shoot is harmed, unless that is imminent.
    pub(crate) fn first_date(&self) -> Option<Time> {
        self.dates.first().copied().flatten()
    }

    fn for_risk(landscape: Option<&str>, RiskEffect { risk, changes }: &RiskEffect<'_>) -> Self {
        let mut scope = Self::default();
        scope.dates.insert(risk.date);
        scope.causes.insert(changes.first().and_then(|change| change.causes.first().copied()));
        scope.entries.extend(risk.entries.first().map(EntryName::new));
        scope.shoots.extend(risk.pools.iter().map(|pool| ShootId::new(landscape, pool)));
        if let Some(release) = &risk.release {
            scope.releases.add_impact(landscape, release, &risk.pools);
        }
        scope
    }

    fn merge(&mut self, other: Self) {
        self.profile_error = self.profile_error.take().or(other.profile_error);
        self.causes.extend(other.causes);
        self.releases.merge(other.releases);
        self.hazards.merge(&other.hazards);
        self.objects.extend(other.objects);
        self.entries.extend(other.entries);
        self.shoots.extend(other.shoots);
        self.dates.extend(other.dates);
    }
}

impl Failures {
    pub(crate) fn new(assessment: &Assessment<'_>) -> Self {
        let mut failures = Self::default();
        let rejections = assessment
            .comparison
            .diff
            .refused
            .iter()
            .map(|error| (error.rule, error.place))
            .collect();
        for item in &assessment.items {
            let consequences = match &item.content {
                _ if item.fails => &mut failures.failing,
                _ if item.category != Category::Accepted => continue,
                ItemContent::Risk(risk) if !risk.is_scheduled() && !risk.pools.is_empty() => {
                    &mut failures.accepted
                }
                ItemContent::NodeRisk(node) if !node.risk.kind().is_opt_in() => {
                    &mut failures.accepted
                }
                ItemContent::SkippedStage(..) => &mut failures.accepted,
                _ => continue,
            };
            if let ItemContent::Risk(risk) = &item.content {
                for effect in &risk.effects {
                    let is_later = risk.kind.is_update() && effect.risk.date.is_some();
                    let key = (FailureKind::Risk(risk.kind), is_later);
                    let scope = FailureScope::for_risk(assessment.policy.landscape, effect);
                    consequences.entry(key).or_default().merge(scope);
                }
            } else if let Some((kind, scope)) = find_consequence(assessment, item, &rejections) {
                consequences.entry((kind, false)).or_default().merge(scope);
            }
        }
        failures
    }

    /// Adds the failures of another landscape.
    pub(crate) fn merge(&mut self, other: Self) {
        for (own, added) in
            [(&mut self.failing, other.failing), (&mut self.accepted, other.accepted)]
        {
            for (kind, scope) in added {
                own.entry(kind).or_default().merge(scope);
            }
        }
    }

    pub(crate) fn most_important(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.failing)
    }

    pub(crate) fn most_important_accepted(&self) -> Option<(&FailureKind, &FailureScope)> {
        find_earliest(&self.accepted)
    }
}

/// Returns the earliest harm, and of several at the same time the most severe one.
fn find_earliest(consequences: &Consequences) -> Option<(&FailureKind, &FailureScope)> {
    consequences
        .iter()
        .map(|((kind, _), scope)| (kind, scope))
        .min_by_key(|(kind, scope)| (**kind == FailureKind::NewError, scope.first_date(), *kind))
}

/// The rule and the place of each error that makes the API server reject an object.
type Rejections = HashSet<(&'static str, Place)>;

fn find_consequence<'a>(
    assessment: &Assessment<'a>,
    item: &AssessedItem<'a>,
    rejections: &Rejections,
) -> Option<(FailureKind, FailureScope)> {
    let mut scope = FailureScope::default();
    let (kind, pools) = match &item.content {
        ItemContent::Finding(error) if item.category == Category::Error => {
            let kind = error.subject.kind.clone();
            let name = error.subject.qualified();
            scope.objects.extend(kind.map(|kind| (kind, name)));
            // An error in the merged profile follows from another one.
            if error.subject.kind().ends_with(ObjectKind::CloudProfile.as_str())
                && error.field.after(["status"]).is_none()
            {
                scope.profile_error = summarize_finding(error);
            }
            classify_error(assessment, error, rejections)
        }
        ItemContent::Change(object, change) if item.category == Category::Error => {
            let object = &object.item.object;
            scope.objects.insert((object.kind.as_str().to_owned(), object.qualified()));
            (FailureKind::DeletedInUse, change.pools.as_slice())
        }
        ItemContent::NodeRisk(node) => {
            if let NodeRisk::Handover(shoots) = &node.risk {
                let unit = shoots[0].former_unit;
                scope.objects.insert((unit.kind.to_owned(), unit.name.clone()));
            }
            (FailureKind::Risk(node.risk.kind()), node.pools.as_slice())
        }
        ItemContent::Hazard(hazard) => {
            scope.hazards = hazard.totals();
            (FailureKind::Risk(hazard.harm.risk()?), hazard.pools.as_slice())
        }
        ItemContent::SkippedStage(stage, _) => {
            let list = match stage.image.as_str() {
                "" => ImpactEntryKind::KubernetesVersion,
                _ => ImpactEntryKind::ImageVersion,
            };
            let entry = ImpactEntry::nested(list, &stage.image, stage.version.as_str());
            scope.entries.insert(EntryName::new(&entry));
            (FailureKind::Risk(RiskKind::StageSkipped), &[][..])
        }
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
        && let Some(entry) = removal.entry.as_ref().filter(|_| !removal.pools.is_empty())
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
