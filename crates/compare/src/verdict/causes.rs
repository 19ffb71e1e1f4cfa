//! Traces a risk to the edit that causes it.

use std::collections::BTreeMap;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::model::version::Version;

use crate::impact::{Impact, ImpactCause, ImpactEntry, ImpactEntryKind, ImpactKind, ShootRisk};
use crate::plan::ChangedObject;

/// What happens to some of the affected Shoots.
pub struct RiskEffect<'a> {
    pub risk: &'a ShootRisk<'a>,
    /// The changes that lead to it, most severe first. They help to find and describe its cause.
    pub changes: Vec<&'a Impact<'a>>,
}

/// Identifies a cause within one comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CauseId {
    object: usize,
    /// The position of the edit among the object's changes. Higher numbers are unlisted edits.
    number: usize,
}

impl CauseId {
    pub(super) fn edit<'a>(self, object: &'a ChangedObject<'a>) -> Option<&'a Impact<'a>> {
        object.impacts.get(self.number)
    }
}

/// Finds the causes of the risks of one object.
pub(super) struct CauseFinder<'a> {
    index: usize,
    object: &'a ChangedObject<'a>,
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
    pub(crate) fn new(index: usize, object: &'a ChangedObject<'a>) -> Self {
        let mut edits = BTreeMap::new();
        let mut capabilities = None;
        for (position, change) in object.impacts.iter().enumerate() {
            if matches!(change.kind(), ImpactKind::Format | ImpactKind::Vocabulary) {
                capabilities.get_or_insert(position);
            } else if let Some(entry) = &change.entry
                && is_edit(change)
            {
                edits.entry(entry).or_insert(position);
            }
        }
        Self { index, object, edits, capabilities, unlisted: BTreeMap::new() }
    }

    pub(crate) fn find(&mut self, effect: &RiskEffect<'a>) -> CauseId {
        let change = effect.changes.first().copied();
        let kind = effect.risk.kind;
        let cause = change.and_then(|change| change.causes.first().copied());
        let entries = list_suspected_entries(effect);
        let pool = match effect.risk.pools.first() {
            Some(affected) if self.object.is_shoot() => affected.pool,
            _ => "",
        };
        let edit = match change {
            _ if self.object.is_shoot() => self.only_edit(|edit| {
                let edited = edit.pools.first().map_or("", |pool| pool.pool);
                edited.is_empty() || pool.is_empty() || edited == pool
            }),
            Some(change) if is_edit(change) => {
                let entry = change.entry.as_ref();
                entry.and_then(|entry| self.edits.get(entry).copied())
            }
            _ => self.profile_edit(cause, &entries),
        };
        let number = edit.unwrap_or_else(|| {
            let next = self.object.impacts.len() + self.unlisted.len();
            let key = match cause {
                // The other effects of a flavor are grouped by its version, so these are too.
                Some(ImpactCause::ChangedProviderPart)
                    if !matches!(kind, RiskKind::FlavorChanged | RiskKind::MaintenanceFails) =>
                {
                    UnlistedEdit::ImageMapping {
                        is_removal: matches!(kind, RiskKind::UpdatesBlocked | RiskKind::NoArtifact),
                    }
                }
                _ => UnlistedEdit::Entry(entries.into_iter().next(), pool),
            };
            *self.unlisted.entry(key).or_insert(next)
        });
        CauseId { object: self.index, number }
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
                | ImpactCause::ChangedStrategy,
            ) => None,
            Some(ImpactCause::ChangedConditions) => self.only_edit(|edit| {
                edit.causes.contains(&ImpactCause::KubeletConstraint)
                    && edit.entry.as_ref().is_some_and(|entry| entries.contains(entry))
            }),
            _ => entries.iter().find_map(|entry| self.edits.get(entry).copied()).or_else(|| {
                // The edit of another version is not the cause if this one gets a different image.
                let is_remapped =
                    cause.is_none() && entries.iter().any(|entry| self.is_remapped(entry));
                self.only_edit(|edit| !is_remapped && may_change_target(edit, entries))
            }),
        }
    }

    /// Whether `providerConfig` gives an image version another provider image.
    fn is_remapped(&self, entry: &ImpactEntry<'_>) -> bool {
        self.object.impacts.iter().any(|change| {
            change.causes.contains(&ImpactCause::ChangedProviderPart)
                && change.images.iter().any(|image| image.0 == entry.of && image.1 == entry.name)
        })
    }

    /// Returns the position of the edit that `matches`, if there is exactly one.
    fn only_edit(&self, matches: impl Fn(&Impact<'_>) -> bool) -> Option<usize> {
        let changes = self.object.impacts.iter().enumerate();
        let mut edits = changes.filter(|(_, change)| is_edit(change) && matches(change));
        let (position, _) = edits.next()?;
        edits.next().is_none().then_some(position)
    }
}

/// Whether a change describes an edit of an entry, rather than a consequence of one.
fn is_edit(impact: &Impact<'_>) -> bool {
    impact.entry.is_some()
        && matches!(
            impact.kind(),
            ImpactKind::Impossible
                | ImpactKind::Removed
                | ImpactKind::Changed
                | ImpactKind::Classification
                | ImpactKind::Added
        )
}

/// Whether an edit concerns a version that maintenance could update one of `entries` to.
fn may_change_target(edit: &Impact<'_>, entries: &[ImpactEntry<'_>]) -> bool {
    let is_higher = |edited: &ImpactEntry<'_>, entry: &ImpactEntry<'_>| {
        (edited.list, edited.of) == (entry.list, entry.of)
            && Version::parse(&edited.name) > Version::parse(&entry.name)
    };
    let edited = edit.entry.as_ref();
    edited.is_some_and(|edited| entries.iter().any(|entry| is_higher(edited, entry)))
}

/// Returns the entries whose edit can have this effect, most likely first.
fn list_suspected_entries<'a>(effect: &RiskEffect<'a>) -> Vec<ImpactEntry<'a>> {
    let change = effect.changes.first();
    let machines = change
        .filter(|change| change.causes.first() == Some(&ImpactCause::ChangedMachineType))
        .into_iter()
        .flat_map(|change| &change.machine_types)
        .map(|name| ImpactEntry::new(ImpactEntryKind::MachineType, *name));
    // The next window names its previous target, which the change may have removed.
    let previous = change.and_then(|change| {
        let entry = change.entry.as_ref()?;
        let target = change.before.as_ref()?.target()?;
        Some(ImpactEntry::nested(entry.list, entry.of, target.to_owned()))
    });
    let entries = effect.risk.entries.iter().cloned();
    let release = effect.risk.causing_release().map(|release| release.effect.entry());
    release.into_iter().chain(machines).chain(entries).chain(previous).collect()
}
