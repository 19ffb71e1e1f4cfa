//! The consequences that make a command fail, for the first line of its report.

use std::collections::{BTreeMap, BTreeSet};

use super::edit_keys::EntryName;
use super::timeline::ShootId;
use super::{Assessment, Category, ItemContent};
use crate::analysis::impact::AffectedPool;
use crate::base::config::risk::RiskKind;
use crate::base::finding::Finding;
use crate::base::model::time::Time;

/// The errors and risks of one or more landscapes, by consequence.
#[derive(Clone, Debug, Default)]
pub(crate) struct Failures(BTreeMap<FailureKind, FailureScope>);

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
    /// The kind and name of each object with an error.
    pub objects: BTreeSet<(String, String)>,
    /// The profile entries that risks are about.
    pub entries: BTreeSet<EntryName>,
    pub shoots: BTreeSet<ShootId>,
    /// The lifecycle date of each risk. `None` means now, or in the next window.
    dates: BTreeSet<Option<Time>>,
}

impl FailureScope {
    /// The date after which the first Shoot is harmed, unless that is imminent.
    pub(crate) fn first_date(&self) -> Option<Time> {
        self.dates.first().copied().flatten()
    }
}

impl Failures {
    pub(crate) fn new(assessment: &Assessment<'_>) -> Self {
        let mut failures = Self::default();
        let landscape = assessment.policy.landscape;
        let mut add = |kind, pools: &[AffectedPool<'_>], object: Option<(String, String)>, date| {
            let scope = failures.0.entry(kind).or_default();
            let shoots = pools.iter().map(|pool| ShootId::new(landscape, pool));
            scope.shoots.extend(shoots);
            scope.objects.extend(object);
            scope.dates.insert(date);
        };
        for item in assessment.items.iter().filter(|item| item.fails) {
            match &item.content {
                ItemContent::Finding(error) if item.category == Category::Error => {
                    let (kind, users) = classify_error(assessment, error);
                    let subject = &error.subject;
                    let object = subject.kind.as_ref();
                    let object = object.map(|kind| (kind.clone(), subject.qualified()));
                    add(kind, users, object, None);
                }
                ItemContent::Change(object, change) if item.category == Category::Error => {
                    let object = &object.item.object;
                    let name = (object.kind.as_str().to_owned(), object.qualified());
                    add(FailureKind::DeletedInUse, &change.pools, Some(name), None);
                }
                ItemContent::Risk(risk) => {
                    let dates = risk.effects.iter().map(|effect| effect.risk.date);
                    let date = dates.min().flatten();
                    add(FailureKind::Risk(risk.kind), &risk.pools, None, date);
                }
                ItemContent::NodeRisk(node) => {
                    add(FailureKind::Risk(node.risk.kind()), &node.pools, None, None);
                }
                _ => {}
            }
        }
        for item in assessment.items.iter().filter(|item| item.fails) {
            if let ItemContent::Risk(risk) = &item.content {
                let entries = risk
                    .effects
                    .iter()
                    .filter_map(|effect| effect.risk.entries.first());
                let scope = failures.0.entry(FailureKind::Risk(risk.kind)).or_default();
                scope.entries.extend(entries.map(EntryName::new));
            }
        }
        failures
    }

    /// Adds the failures of another landscape.
    pub(crate) fn merge(&mut self, other: Self) {
        for (kind, added) in other.0 {
            let scope = self.0.entry(kind).or_default();
            scope.objects.extend(added.objects);
            scope.entries.extend(added.entries);
            scope.shoots.extend(added.shoots);
            scope.dates.extend(added.dates);
        }
    }

    pub(crate) fn most_important(&self) -> Option<(&FailureKind, &FailureScope)> {
        self.0.first_key_value()
    }
}

fn classify_error<'a>(
    assessment: &Assessment<'a>,
    error: &Finding,
) -> (FailureKind, &'a [AffectedPool<'a>]) {
    if let Some(removal) = assessment.rejected_removal(error)
        && let Some(entry) = removal.entry.as_ref().filter(|_| !removal.pools.is_empty())
    {
        return (
            FailureKind::RemovedInUse(EntryName::new(entry)),
            &removal.pools,
        );
    }
    let mut rejections = assessment.comparison.diff.refused.iter();
    if rejections.any(|rejection| (rejection.rule, rejection.place) == (error.rule, error.place)) {
        (FailureKind::Rejected, &[])
    } else {
        (FailureKind::NewError, &[])
    }
}
