//! Describes the changes that are not risks. Those that repeat each other share an entry.

use std::collections::HashSet;

use cpcap_base::finding::Subject;
use cpcap_base::grouping::group_by_key;
use cpcap_compare::impact::{
    ChangeValue, FlavorEffect, Impact, ImpactCause, ImpactEntryKind, ImpactKind,
};
use cpcap_compare::plan::{ChangeState, ChangedObject};
use cpcap_compare::verdict::{Category, EditKey, ItemContent, unite_pools};

use super::availability::changes_availability;
use super::context::ReportContext;
use super::entry::EntrySubject;
use super::flavors::describe_flavor_effect;
use super::impacts::ChangeDescription;
use super::projects::{describe_claims, describe_overrides};
use super::siblings::{CombinedChange, MAX_UNGROUPED, SiblingKey};
use super::{DetailLabel, EntryMarker, ReportEntry, messages};

/// In an object with more edits than this, even two of the same kind share an entry.
const MAX_SEPARATE_EDITS: usize = 6;

/// Equal for the changes of an object that can share an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey<'a> {
    Siblings(SiblingKey<'a>),
    /// The same effect on different combinations of machine types and images.
    Similar(ImpactKind, &'a [ImpactCause]),
    /// The same machine types get the same other flavor, in different image versions.
    Selection(ImpactKind, Option<&'a FlavorEffect>, &'a [&'a str]),
    Availability,
    /// The effects on machine types and images, in a profile that fails the command.
    Consequences,
    Alone(usize),
}

pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let failing = list_failing_objects(context);
    let items = context.items().enumerate();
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
            (None, ImpactKind::Flavor | ImpactKind::Compatible | ImpactKind::Incompatible) => {
                GroupKey::Selection(change.kind(), change.flavor.as_ref(), &change.machine_types)
            }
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
            GroupKey::Availability | GroupKey::Selection(..) => entries.push(describe(&changes)),
            GroupKey::Consequences if changes.len() > 1 => {
                let title = messages::object_title(object, context.sources);
                let text = "further effects on machine types and images (use --expand)";
                entries.push(ReportEntry {
                    edits: vec![EditKey::Consequences],
                    subject: Some(EntrySubject::for_object(object)),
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
            ItemContent::Risk(risk) if !risk.pools.is_empty() => {
                Some(&**risk.object.item.subject())
            }
            _ => None,
        })
        .collect()
}

/// Whether a change follows from matching machine types with images, rather than being an edit.
fn is_consequence(impact: &Impact<'_>) -> bool {
    matches!(
        impact.kind(),
        ImpactKind::Compatible
            | ImpactKind::Incompatible
            | ImpactKind::Flavor
            | ImpactKind::Artifact
            | ImpactKind::NoArtifact
            | ImpactKind::Default
    )
}

fn count_edits(object: &ChangedObject<'_>) -> usize {
    let kinds = object.impacts.iter().map(Impact::kind);
    kinds
        .filter(|kind| {
            matches!(kind, ImpactKind::Added | ImpactKind::Removed | ImpactKind::Classification)
        })
        .count()
}

/// Whether the timeline or a parent profile states a change, or it only names the provider image
/// that a Shoot's edit, or another flavor, selects, or only the notation of a flavor differs.
fn is_detail(context: ReportContext<'_>, object: &ChangedObject<'_>, impact: &Impact<'_>) -> bool {
    match impact.kind() {
        ImpactKind::Maintenance => {
            matches!(impact.after, Some(ChangeValue::Target(_))) && impact.missing().is_none()
        }
        ImpactKind::Flavor => matches!(impact.flavor, Some(FlavorEffect::Relabeled(_))),
        ImpactKind::Artifact => {
            let causes = object.impacts.iter().filter(|other| {
                other.kind() == ImpactKind::Flavor
                    && !matches!(other.flavor, Some(FlavorEffect::Relabeled(_)))
                    && other.overlaps(impact)
            });
            let versions: HashSet<_> = causes.flat_map(|other| &other.images).collect();
            object.is_shoot() || impact.images.iter().all(|image| versions.contains(image))
        }
        ImpactKind::Default if object.state == ChangeState::Same => {
            let objects = context.assessment.comparison.objects.iter();
            let parents = objects.take_while(|parent| parent.state != ChangeState::Same);
            let mut changes = parents.flat_map(|parent| &parent.impacts);
            changes.any(|other| other.kind() == ImpactKind::Default && other.after == impact.after)
        }
        _ => false,
    }
}

/// Whether the default version of an image changes exactly as the default image does.
fn repeats_default_image(object: &ChangedObject<'_>, impact: &Impact<'_>) -> bool {
    let is_same = |other: &Impact<'_>| {
        (other.kind(), other.images.is_empty()) == (ImpactKind::Default, true)
            && (&other.before, &other.after) == (&impact.before, &impact.after)
            && other.machine_types == impact.machine_types
    };
    !impact.images.is_empty() && object.impacts.iter().any(is_same)
}

/// Describes one change, or several siblings.
pub(super) fn describe_changes<'a>(
    context: ReportContext<'a>,
    category: Category,
    object: &'a ChangedObject<'a>,
    impacts: &[&'a Impact<'a>],
) -> ReportEntry {
    let combined = CombinedChange::new(impacts);
    let description = ChangeDescription::new(object, &combined, context.expand);
    let impact = &combined.change;
    let title = messages::object_title(object, context.sources);
    let mut entry = ReportEntry {
        location: context.location(impact.new.or(impact.old)),
        edits: impacts.iter().map(|impact| EditKey::for_change(object, impact)).collect(),
        subject: Some(EntrySubject::for_object(object)),
        ..ReportEntry::new(category, title, description.text())
    };
    if impact.kind() == ImpactKind::Added
        && let Some(flavors) = impact.flavor.as_ref().and_then(describe_flavor_effect)
    {
        entry.merged_text = Some(entry.text.clone());
        entry.added_flavors.clone_from(&impact.flavor);
        entry.text += &format!(", {flavors}");
    }
    if category == Category::Routine {
        entry.marker = match impact.kind() {
            ImpactKind::Added | ImpactKind::Compatible => EntryMarker::Added,
            ImpactKind::Removed | ImpactKind::Incompatible | ImpactKind::NoArtifact => {
                EntryMarker::Removed
            }
            _ => EntryMarker::Changed,
        };
    }
    entry.add_detail(DetailLabel::Effect, description.effect());
    entry.add_detail(DetailLabel::Cause, context.explain_indirect_removal(object, impact));
    let projects = &object.projects;
    entry.add_detail(DetailLabel::Projects, describe_claims(projects, impact, context.expand));
    entry.add_detail(DetailLabel::Overrides, describe_overrides(projects, impacts, context.expand));
    if let Some(FlavorEffect::Incompatible(reason)) = &impact.flavor {
        entry.add_detail(DetailLabel::Reason, reason.clone());
    }
    if let Some(reason) = impact.flavor.as_ref().and_then(FlavorEffect::boot_failure) {
        entry.marker = EntryMarker::Warning;
        entry.add_detail(DetailLabel::Reason, Some(reason.to_owned()));
    }
    if impact.is_repair {
        entry.add_detail(
            DetailLabel::Repair,
            Some("the previous image does not boot on them".to_owned()),
        );
    }
    // The edit that moves a default is usually the entry above it.
    let is_version_edit = |other: &Impact<'_>| {
        matches!(other.kind(), ImpactKind::Added | ImpactKind::Removed | ImpactKind::Classification)
            && other.list() == Some(ImpactEntryKind::ImageVersion)
    };
    if category == Category::Routine
        && !context.expand
        && impact.kind() == ImpactKind::Default
        && object.impacts.iter().any(is_version_edit)
    {
        entry.location = None;
    } else {
        entry.add_detail(DetailLabel::Cause, description.cause());
    }
    if !object.is_shoot() && !object.is_removed_in_use() {
        let risks = &context.assessment.risks;
        let lists: Vec<Vec<_>> = impacts
            .iter()
            .map(|impact| {
                let is_listed = |pool: &_| {
                    category != Category::Routine || risks.is_routine(object, impact, pool)
                };
                impact.pools.iter().copied().filter(is_listed).collect()
            })
            .collect();
        let pools = unite_pools(lists.iter().map(Vec::as_slice));
        entry.add_affected(&pools, context.sources, context.expand);
    }
    entry
}
