//! Describes the changes that are not risks. Those that repeat each other share an entry.

use std::collections::HashSet;

use super::availability::changes_availability;
use super::context::ReportContext;
use super::entry::EntrySubject;
use super::impacts::ChangeDescription;
use super::siblings::{CombinedChange, MAX_UNGROUPED, SiblingKey};
use super::{EntryMarker, ReportEntry, messages};
use crate::analysis::messages::group_by_key;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::finding::Subject;
use crate::compare::impact::{Change, ChangeValue, ImpactCause, ImpactEntryKind, ImpactKind};
use crate::compare::plan::{ChangeState, ComparedObject};
use crate::compare::verdict::{Category, EditKey, ItemContent, unite_pools};

/// In an object with more edits than this, even two of the same kind share an entry.
const MAX_SEPARATE_EDITS: usize = 6;

/// Equal for the changes of an object that can share an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey<'a> {
    Siblings(SiblingKey<'a>),
    /// The same effect on different combinations of machine types and images.
    Similar(ImpactKind, &'a [ImpactCause]),
    Availability,
    /// The effects on machine types and images, in a profile that fails the command.
    Consequences,
    Alone(usize),
}

pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let failing = list_failing_objects(context);
    let items = context.assessment.items.iter().enumerate();
    let changes = items.filter_map(|(index, item)| {
        let ItemContent::Change(object, change) = item.content else {
            return None;
        };
        if !context.expand
            && item.category == Category::Routine
            && is_detail(context, object, change)
        {
            return None;
        }
        let key = match (SiblingKey::new(change), change.kind()) {
            _ if context.expand || object.is_shoot() => GroupKey::Alone(index),
            _ if changes_availability(change) => GroupKey::Availability,
            (None, ImpactKind::Default) if repeats_default_image(object, change) => return None,
            _ if item.category == Category::Routine
                && is_consequence(change)
                && failing.contains(&**object.item.subject()) =>
            {
                GroupKey::Consequences
            }
            (Some(key), _) => GroupKey::Siblings(key),
            (None, ImpactKind::Default | ImpactKind::Changed) => GroupKey::Alone(index),
            (None, kind) => GroupKey::Similar(kind, &change.causes),
        };
        Some(((item.category, object.item.name_at(), key), (object, change)))
    });
    let mut entries = Vec::new();
    for ((category, _, key), group) in group_by_key(changes) {
        let object = group[0].0;
        let changes: Vec<_> = group.into_iter().map(|(_, change)| change).collect();
        let describe = |changes| describe_changes(context, category, object, changes);
        let limit = if count_edits(object) > MAX_SEPARATE_EDITS { 1 } else { MAX_UNGROUPED };
        let is_update = changes[0].kind() == ImpactKind::Maintenance;
        match key {
            GroupKey::Availability => entries.push(describe(&changes)),
            GroupKey::Consequences if changes.len() > 1 => {
                let title = messages::object_title(&object, context.sources);
                let text = "further effects on machine types and images (use --expand)";
                entries.push(ReportEntry {
                    edits: vec![EditKey::Consequences],
                    subject: EntrySubject::if_unique(object),
                    ..ReportEntry::new(category, title, text)
                });
            }
            GroupKey::Siblings(_) if is_update || changes.len() > limit => {
                entries.push(describe(&changes));
            }
            _ => {
                let similar = changes.chunks(1).map(describe).collect();
                entries.extend(ReportEntry::fold(similar, context.expand));
            }
        }
    }
    entries
}

fn list_failing_objects(context: ReportContext<'_>) -> HashSet<&Subject> {
    let failures = context.assessment.items.iter().filter(|item| item.fails);
    failures
        .filter_map(|item| match &item.content {
            ItemContent::Finding(error) if item.category == Category::Error => {
                Some(&*error.subject)
            }
            ItemContent::Risk(risk) => Some(&**risk.object.item.subject()),
            _ => None,
        })
        .collect()
}

/// Whether a change follows from matching machine types with images, rather than being an edit.
fn is_consequence(change: &Change<'_>) -> bool {
    matches!(
        change.kind(),
        ImpactKind::Compatible
            | ImpactKind::Incompatible
            | ImpactKind::Flavor
            | ImpactKind::Artifact
            | ImpactKind::NoArtifact
            | ImpactKind::Default
    )
}

fn count_edits(object: ComparedObject<'_>) -> usize {
    let kinds = object.details.changes.iter().map(Change::kind);
    kinds
        .filter(|kind| {
            matches!(kind, ImpactKind::Added | ImpactKind::Removed | ImpactKind::Classification)
        })
        .count()
}

/// Whether the timeline or a parent profile states a change, or it only names the provider image
/// that a Shoot's edit, or another flavor, selects.
fn is_detail(context: ReportContext<'_>, object: ComparedObject<'_>, change: &Change<'_>) -> bool {
    match change.kind() {
        ImpactKind::Maintenance => {
            matches!(change.after, Some(ChangeValue::Target(_))) && change.missing().is_none()
        }
        ImpactKind::Artifact => {
            let is_cause = |other: &Change<'_>| {
                other.kind() == ImpactKind::Flavor
                    && change.images.iter().all(|image| other.images.contains(image))
                    && change.machine_types.iter().all(|name| other.machine_types.contains(name))
            };
            object.is_shoot() || object.details.changes.iter().any(is_cause)
        }
        ImpactKind::Default if object.state == ChangeState::Same => {
            let objects = context.assessment.comparison.objects();
            let parents = objects.take_while(|parent| parent.state != ChangeState::Same);
            let mut changes = parents.flat_map(|parent| &parent.details.changes);
            changes.any(|other| other.kind() == ImpactKind::Default && other.after == change.after)
        }
        _ => false,
    }
}

/// Whether the default version of an image changes exactly as the default image does.
fn repeats_default_image(object: ComparedObject<'_>, change: &Change<'_>) -> bool {
    let is_same = |other: &Change<'_>| {
        (other.kind(), other.images.is_empty()) == (ImpactKind::Default, true)
            && (&other.before, &other.after) == (&change.before, &change.after)
            && other.machine_types == change.machine_types
    };
    !change.images.is_empty() && object.details.changes.iter().any(is_same)
}

/// Whether a different flavor is known to select the same provider images.
fn keeps_provider_images(object: ComparedObject<'_>, change: &Change<'_>) -> bool {
    let are_known = |profiles: [&EffectiveProfile<'_>; 2]| {
        profiles.iter().all(|profile| profile.artifacts.is_some())
    };
    change.kind() == ImpactKind::Flavor
        && !change.pools.is_empty()
        && object.profiles.is_some_and(are_known)
        && object.details.changes.iter().all(|other| other.moves().is_empty())
}

/// Describes one change, or several siblings.
pub(super) fn describe_changes<'a>(
    context: ReportContext<'a>,
    category: Category,
    object: ComparedObject<'a>,
    changes: &[&'a Change<'a>],
) -> ReportEntry {
    let combined = CombinedChange::new(changes);
    let description = ChangeDescription::new(object, &combined, context.expand);
    let change = &combined.change;
    let title = messages::object_title(&object, context.sources);
    let mut entry = ReportEntry {
        location: context.location(change.new.or(change.old)),
        edits: changes.iter().map(|change| EditKey::for_change(object, change)).collect(),
        subject: EntrySubject::if_unique(object),
        ..ReportEntry::new(category, title, description.text())
    };
    if category == Category::Routine {
        entry.marker = match change.kind() {
            ImpactKind::Added | ImpactKind::Compatible => EntryMarker::Added,
            ImpactKind::Removed | ImpactKind::Incompatible | ImpactKind::NoArtifact => {
                EntryMarker::Removed
            }
            _ => EntryMarker::Changed,
        };
    }
    let is_relabeled = keeps_provider_images(object, change);
    let unchanged = is_relabeled.then(|| "the provider images stay the same".to_owned());
    entry.add_detail("effect", description.effect().or(unchanged));
    // The edit that moves a default is usually the entry above it.
    let is_version_edit = |other: &Change<'_>| {
        matches!(other.kind(), ImpactKind::Added | ImpactKind::Removed | ImpactKind::Classification)
            && other.list() == Some(ImpactEntryKind::ImageVersion)
    };
    if category == Category::Routine
        && !context.expand
        && change.kind() == ImpactKind::Default
        && object.details.changes.iter().any(is_version_edit)
    {
        entry.location.clear();
    } else {
        entry.add_detail("cause", description.cause());
    }
    if !object.is_shoot() && !object.is_removed_in_use() {
        let risks = &context.assessment.risks;
        let lists: Vec<Vec<_>> = changes
            .iter()
            .map(|change| {
                let is_listed = |pool: &_| {
                    category != Category::Routine || risks.is_routine(object, change, pool)
                };
                change.pools.iter().copied().filter(is_listed).collect()
            })
            .collect();
        let pools = unite_pools(lists.iter().map(Vec::as_slice));
        entry.add_affected(&pools, context.sources, context.expand);
    }
    entry
}
