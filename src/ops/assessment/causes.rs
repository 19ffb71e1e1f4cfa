//! Traces a risk to the edit that causes it.

use std::collections::BTreeMap;

use crate::analysis::impact::{
    AffectedPool, Change, ChangeValue, ImpactCause, ImpactEntry, ImpactEntryKind, ImpactKind, Risk,
    ShootRisk,
};
use crate::base::config::risk::RiskKind;
use crate::ops::diff::ComparedObject;

/// What happens to some of the affected Shoots.
#[derive(Clone, Copy)]
pub(crate) enum RiskEffect<'a> {
    Change(&'a Change<'a>, Risk),
    Shoots(&'a ShootRisk<'a>),
}

impl<'a> RiskEffect<'a> {
    pub(crate) fn risk(self) -> Risk {
        match self {
            Self::Change(_, risk) => risk,
            Self::Shoots(&ShootRisk { kind, date, .. }) => Risk { kind, date },
        }
    }

    pub(crate) fn pools(self) -> &'a [AffectedPool<'a>] {
        match self {
            Self::Change(change, _) => &change.pools,
            Self::Shoots(risk) => &risk.pools,
        }
    }
}

/// Identifies a cause within one comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CauseId {
    object: usize,
    /// The position of the edit among the object's changes. Higher numbers are unlisted edits.
    number: usize,
}

impl CauseId {
    pub(super) fn edit<'a>(self, object: ComparedObject<'a>) -> Option<&'a Change<'a>> {
        object.details.changes.get(self.number)
    }
}

/// Finds the causes of the risks of one object.
pub(super) struct CauseFinder<'a> {
    index: usize,
    object: ComparedObject<'a>,
    /// The first edit of each entry.
    edits: BTreeMap<&'a ImpactEntry<'a>, usize>,
    /// The edit of `machineCapabilities`.
    capabilities: Option<usize>,
    unlisted: BTreeMap<UnlistedEdit<'a>, usize>,
}

/// A cause that is not among the changes.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum UnlistedEdit<'a> {
    /// The provider images in `providerConfig` are removed or replaced.
    ImageMapping { is_removal: bool },
    /// Some edit that concerns an entry of a profile, or a worker pool of a Shoot.
    Entry(Option<ImpactEntry<'a>>, &'a str),
}

impl<'a> CauseFinder<'a> {
    pub(crate) fn new(index: usize, object: ComparedObject<'a>) -> Self {
        let (mut edits, mut capabilities) = (BTreeMap::new(), None);
        for (position, change) in object.details.changes.iter().enumerate() {
            if matches!(change.kind(), ImpactKind::Format | ImpactKind::Vocabulary) {
                capabilities.get_or_insert(position);
            } else if let Some(entry) = change.entry.as_ref().filter(|_| is_edit(change)) {
                edits.entry(entry).or_insert(position);
            }
        }
        Self {
            index,
            object,
            edits,
            capabilities,
            unlisted: BTreeMap::new(),
        }
    }

    pub(crate) fn find(&mut self, effect: RiskEffect<'a>) -> CauseId {
        let (entries, kind) = (involved_entries(effect), effect.risk().kind);
        let cause = match effect {
            RiskEffect::Change(change, _) => change.causes.first().copied(),
            RiskEffect::Shoots(_) => self.matching_cause(kind, &entries),
        };
        let pool = (effect.pools().first())
            .filter(|_| self.object.is_shoot())
            .map_or("", |pool| pool.pool);
        let edit = match effect {
            _ if self.object.is_shoot() => self.only_edit(|edit| {
                let edited = edit.pools.first().map_or("", |pool| pool.pool);
                edited.is_empty() || pool.is_empty() || edited == pool
            }),
            RiskEffect::Change(change, _) if is_edit(change) => {
                (change.entry.as_ref()).and_then(|entry| self.edits.get(entry).copied())
            }
            _ => self.profile_edit(cause, &entries),
        };
        let number = edit.unwrap_or_else(|| {
            let next = self.object.details.changes.len() + self.unlisted.len();
            let key = match cause {
                Some(ImpactCause::ChangedProviderPart) => UnlistedEdit::ImageMapping {
                    is_removal: matches!(kind, RiskKind::UpdatesBlocked | RiskKind::NoArtifact),
                },
                _ => UnlistedEdit::Entry(entries.into_iter().next(), pool),
            };
            *self.unlisted.entry(key).or_insert(next)
        });
        CauseId {
            object: self.index,
            number,
        }
    }

    fn profile_edit(
        &self,
        cause: Option<ImpactCause>,
        entries: &[ImpactEntry<'a>],
    ) -> Option<usize> {
        match cause {
            Some(
                ImpactCause::FirstMigration
                | ImpactCause::BackToLegacy
                | ImpactCause::ReorderedVocabulary
                | ImpactCause::RemovedValue
                | ImpactCause::AddedValue,
            ) => self.capabilities,
            // These edits are not listed as changes. Another edit of the entry is not the cause.
            Some(
                ImpactCause::ChangedProviderPart
                | ImpactCause::ChangedFlavors
                | ImpactCause::ChangedMachineType
                | ImpactCause::ChangedStrategy
                | ImpactCause::ChangedConditions,
            ) => None,
            _ => (entries.iter())
                .find_map(|entry| self.edits.get(entry).copied())
                .or_else(|| {
                    // An edit of another version can take away the upgrade path.
                    let entry = entries.first()?;
                    self.only_edit(|edit| {
                        (edit.entry.as_ref()).is_some_and(|edited| {
                            (edited.list, edited.of) == (entry.list, entry.of)
                        })
                    })
                }),
        }
    }

    /// Returns the cause of a change with the same kind of risk for one of `entries`.
    fn matching_cause(&self, kind: RiskKind, entries: &[ImpactEntry<'a>]) -> Option<ImpactCause> {
        self.object.details.changes.iter().find_map(|change| {
            let risk = change.risk.filter(|risk| risk.kind == kind)?;
            let involved = involved_entries(RiskEffect::Change(change, risk));
            let is_match = entries.iter().any(|entry| involved.contains(entry));
            change.causes.first().copied().filter(|_| is_match)
        })
    }

    /// Returns the position of the edit that `matches`, if there is exactly one.
    fn only_edit(&self, matches: impl Fn(&Change<'_>) -> bool) -> Option<usize> {
        let changes = self.object.details.changes.iter().enumerate();
        let mut edits = changes.filter(|(_, change)| is_edit(change) && matches(change));
        let (position, _) = edits.next()?;
        edits.next().is_none().then_some(position)
    }
}

/// Whether a change describes an edit of an entry, rather than a consequence of one.
fn is_edit(change: &Change<'_>) -> bool {
    change.entry.is_some()
        && matches!(
            change.kind(),
            ImpactKind::Impossible
                | ImpactKind::Removed
                | ImpactKind::Changed
                | ImpactKind::Classification
                | ImpactKind::Added
        )
}

/// Returns the entries whose edit can have this effect, most likely first.
fn involved_entries(effect: RiskEffect<'_>) -> Vec<ImpactEntry<'_>> {
    let change = match effect {
        RiskEffect::Shoots(risk) => return risk.entries.clone(),
        RiskEffect::Change(change, _) => change,
    };
    let mut entries: Vec<_> = change.entry.iter().cloned().collect();
    if let Some(entry) = &change.entry {
        let values = [&change.after, &change.before].into_iter().flatten();
        let targets = values.filter_map(ChangeValue::target);
        entries.extend(targets.map(|name| ImpactEntry::nested(entry.list, entry.of, name)));
        if change.missing().is_some() && entries.len() > 1 {
            // It is the target that lacks a provider image.
            entries.swap(0, 1);
        }
    }
    let images = (change.images.iter()).map(|&(image, version)| {
        ImpactEntry::nested(ImpactEntryKind::ImageVersion, image, version)
    });
    let machines = (change.machine_types.iter())
        .map(|name| ImpactEntry::new(ImpactEntryKind::MachineType, *name));
    if change.causes.first() == Some(&ImpactCause::ChangedMachineType) {
        entries.splice(..0, machines);
    }
    entries.extend(images);
    entries
}
