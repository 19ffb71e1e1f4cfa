//! Combines the changes that do the same thing to several entries of one list.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages::{join_truncated, join_with_and, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::impact::{
    ArtifactReplacement, ChangeValue, FlavorEffect, Impact, ImpactCause, ImpactDetail,
    ImpactEntryKind, ImpactKind, RejectionScope,
};

use super::availability::{changes_availability, describe_availability};
use super::messages::{MAX_NAMES, value_transition};

/// Up to this many edits of the same kind are listed individually.
pub(super) const MAX_UNGROUPED: usize = 3;

const MAX_EXAMPLES: usize = 3;

/// Equal for changes that differ only in the name of their entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SiblingKey<'a> {
    kind: ImpactKind,
    list: (ImpactEntryKind, &'a str),
    values: Revisions<Option<&'a ChangeValue>>,
    cause: Option<ImpactCause>,
    property: Option<&'static str>,
    rejection_scope: Option<RejectionScope>,
    missing: Option<&'static str>,
    is_used: bool,
    flavor: Option<&'a FlavorEffect>,
    /// The machine types and regions, if the siblings differ in their image versions instead.
    scope: [BTreeSet<&'a str>; 2],
}

impl<'a> SiblingKey<'a> {
    /// Returns `None` if the description of a change to a profile cannot stand for several.
    pub(crate) fn new(impact: &'a Impact<'a>) -> Option<Self> {
        let before = match impact.kind() {
            // The new outcome of maintenance is what matters.
            ImpactKind::Maintenance if impact.after.is_some() => None,
            ImpactKind::Maintenance
            | ImpactKind::Added
            | ImpactKind::Removed
            | ImpactKind::Classification => impact.before.as_ref(),
            ImpactKind::NoArtifact | ImpactKind::Artifact => None,
            _ if impact.is_removed() => None,
            ImpactKind::Changed if impact.property.is_some() => None,
            _ => return None,
        };
        // Each entry can get its own value.
        let is_property = impact.kind() == ImpactKind::Changed;
        let (list, scope) = match &impact.entry {
            Some(entry) => ((entry.list, entry.of), Default::default()),
            None if impact.moves().is_empty() => return None,
            None => (
                (ImpactEntryKind::ImageVersion, ""),
                [&impact.machine_types, &impact.regions]
                    .map(|names| names.iter().copied().collect()),
            ),
        };
        Some(Self {
            kind: impact.kind(),
            list,
            values: Revisions::new(before, if is_property { None } else { impact.after.as_ref() }),
            property: if is_property { impact.property } else { None },
            cause: impact.causes.first().copied(),
            rejection_scope: impact.rejection_scope(),
            missing: impact.missing().map(|missing| missing.why.code()),
            // A classification reads the same whether or not Shoots use the version.
            is_used: !impact.pools.is_empty() && impact.kind() != ImpactKind::Classification,
            flavor: impact.flavor.as_ref(),
            scope,
        })
    }
}

/// A change whose entry stands for one or more entries. Its `pools` are those of the first.
pub(super) struct CombinedChange<'a> {
    pub change: Impact<'a>,
    pub entries: usize,
    /// Replaces the description of `change`, if that cannot stand for the others.
    pub summary: Option<String>,
}

impl<'a> CombinedChange<'a> {
    /// `siblings` is not empty.
    pub(crate) fn new(siblings: &[&Impact<'a>]) -> Self {
        let mut change = siblings[0].clone();
        if siblings.len() == 1 {
            return Self { change, entries: 1, summary: None };
        }
        let entries = siblings.iter().filter_map(|other| other.entry.as_ref());
        let names = collect_distinct(entries.map(|entry| &*entry.name));
        if let Some(entry) = &mut change.entry {
            entry.name = join_truncated(&names, MAX_NAMES - 1, MAX_NAMES).into();
        }
        if siblings.iter().any(|other| other.before != change.before) {
            change.before = None;
        }
        let all = || siblings.iter();
        change.images = collect_distinct(all().flat_map(|other| other.images.iter().copied()));
        change.regions = collect_distinct(all().flat_map(|other| other.regions.iter().copied()));
        change.regions.stable_sort_by(|a, b| compare_naturally(a, b));
        let moves = combine_replacements(siblings, &change.images);
        if let ImpactDetail::NoArtifact(_, replacements) | ImpactDetail::Artifact(replacements) =
            &mut change.what
        {
            *replacements = moves;
        }
        let summary = if changes_availability(&change) {
            Some(describe_availability(siblings))
        } else {
            describe_property_edits(siblings)
        };
        Self { change, entries: names.len(), summary }
    }
}

/// Counts the entries in which one property changes, unless all have the same values.
fn describe_property_edits(siblings: &[&Impact<'_>]) -> Option<String> {
    let first = siblings[0];
    let property = first.property?;
    if first.kind() != ImpactKind::Changed {
        return None;
    }
    let is_same =
        |other: &&Impact<'_>| (&other.before, &other.after) == (&first.before, &first.after);
    if siblings.iter().all(is_same) {
        return None;
    }
    let entries = pluralize(siblings.len(), first.list()?.noun());
    let examples = siblings.iter().take(MAX_EXAMPLES).filter_map(|change| {
        Some(format!("{} ({})", change.entry.as_ref()?, value_transition(change)))
    });
    let examples = join_with_and(&examples.collect::<Vec<_>>());
    Some(match siblings.len() {
        ..=MAX_EXAMPLES => format!("{entries} change `{property}`: {examples}"),
        _ => format!("{entries} change `{property}`, such as {examples}; --expand lists all"),
    })
}

/// Returns the replaced provider images of all siblings, with their index in `images`.
fn combine_replacements<'a>(
    siblings: &[&Impact<'a>],
    images: &[(&'a str, &'a str)],
) -> Vec<ArtifactReplacement<'a>> {
    let positions: HashMap<_, usize> = images.iter().copied().zip(0..).collect();
    let mut moves = Vec::new();
    for change in siblings {
        moves.extend(change.moves().iter().filter_map(|replacement| {
            let image = *positions.get(change.images.get(replacement.image)?)?;
            Some(ArtifactReplacement { image, ..replacement.clone() })
        }));
    }
    moves
}

/// Returns each value once, in order of first appearance.
pub(crate) fn collect_distinct<T: Clone + Ord>(values: impl Iterator<Item = T>) -> Vec<T> {
    let groups = group_by_key(values.map(|value| (value, ())));
    groups.into_iter().map(|(value, _)| value).collect()
}
