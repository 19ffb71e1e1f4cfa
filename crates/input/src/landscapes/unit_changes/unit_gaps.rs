//! Compares the deployment units of two revisions, and reports the gaps that matter for the change.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::coverage::{NOT_APPLIED, UNRENDERED_EDIT};
use cpcap_base::deployment::{ApplyMode, OwnedObjectKey};
use cpcap_base::source::Source;
use cpcap_base::source::units::{ApplyUnit, LandscapeUnits, RevisionUnits, UnitId};
use serde_json::Value;

use crate::landscapes::deployers::{GapScope, ObjectReference, UnitGap};
use crate::landscapes::files::content::{is_documentation, parse_documents};
use crate::landscapes::loading::loaded::{LoadedSources, LoadedUnit, index_units};
use crate::landscapes::loading::loader::{ManifestLoader, UNRENDERED};
use crate::landscapes::unit_changes::queries::{find_edit, has_gap, has_other_objects};
use crate::landscapes::unit_changes::stalled_units::restore_stalled_units;
use crate::landscapes::unit_changes::unit_dependencies::{UnitGraph, report_broken_dependencies};

/// Records the gaps of the units, and returns how they are applied.
pub(crate) fn compare_units(
    loader: &mut ManifestLoader<'_>,
    old: &LoadedSources,
    new: &mut LoadedSources,
) -> LandscapeUnits {
    report_unit_gaps(loader, &old.units, &new.units);
    restore_stalled_units(loader, old, new);
    let mut current = list_apply_units(&new.units);
    // Objects that only seem new are already there when the dry run is made.
    for unit in &mut current {
        if loader.cache.is_repair && unit.mode == ApplyMode::Flux {
            unit.mode = ApplyMode::ServerForce;
        }
    }
    let previous = RevisionUnits::new(list_apply_units(&old.units));
    let current = RevisionUnits::new(current);
    report_broken_dependencies(
        loader,
        UnitGraph { loaded: &old.units, units: &previous },
        UnitGraph { loaded: &new.units, units: &current },
    );
    LandscapeUnits { old: loader.base.map(|_| previous), new: current }
}

fn report_unit_gaps(
    loader: &mut ManifestLoader<'_>,
    old: &[Arc<LoadedUnit>],
    new: &[Arc<LoadedUnit>],
) {
    let old_units = index_units(old);
    let new_units = index_units(new);
    let mut noted = HashSet::new();
    for unit in new {
        let previous = old_units.get(&unit.apply.id).copied();
        for gap in &unit.gaps {
            // Without a change to compare, the user still needs to know what was not evaluated.
            if loader.base.is_some()
                || !matches!(gap.scope, GapScope::Objects | GapScope::Cause | GapScope::Stopped(_))
            {
                noted.insert((&gap.file, &gap.problem));
                report_unit_gap(loader, gap, unit, previous, true);
            } else if !loader.is_excluded(&gap.file) && noted.insert((&gap.file, &gap.problem)) {
                let message = format!("{} {}", loader.display_name(&gap.file), gap.problem);
                loader.add_note(&gap.file, UNRENDERED, message, &gap.help);
            }
        }
    }
    for unit in old {
        let successor = new_units.get(&unit.apply.id).copied();
        let is_kept = |gap: &UnitGap| successor.is_some_and(|other| has_gap(other, gap));
        for gap in unit.gaps.iter().filter(|gap| !is_kept(gap)) {
            report_unit_gap(loader, gap, unit, successor, false);
        }
    }
    for unit in old.iter().filter(|unit| !unit.children.is_empty()) {
        report_parent(loader, unit, new_units.get(&unit.apply.id).copied(), new);
    }
}

/// The simulated apply sees only Gardener objects, and not what a unit does to other units.
fn report_parent(
    loader: &mut ManifestLoader<'_>,
    old: &LoadedUnit,
    successor: Option<&LoadedUnit>,
    new: &[Arc<LoadedUnit>],
) {
    let UnitId { kind, name, .. } = &old.apply.id;
    let is_kept = |child: &&ObjectReference| {
        let mut children = new.iter().flat_map(|unit| &unit.children);
        children.any(|other| ObjectReference::to(other) == **child)
    };
    match successor {
        Some(unit) if unit.apply.is_suspended && unit.children != old.children => {
            let problem = format!(
                "suspends the {kind} `{name}`, so the edits to what it deploys are not applied"
            );
            loader.add_gap(&unit.file, &problem, "resume it", true);
        }
        None if old.apply.deletes_on_removal => {
            let children: Vec<_> = old.children.iter().map(ObjectReference::to).collect();
            if let Some(child) = children.iter().filter(|child| child.name != *name).find(is_kept) {
                let problem = format!(
                    "no longer has the {kind} `{name}`, whose deletion can delete the {} `{}` and its objects",
                    child.kind, child.name
                );
                let help = "first merge a change that makes it keep its objects when it is deleted";
                loader.add_gap(&old.file, &problem, help, true);
            }
        }
        _ => {}
    }
}

/// `other` is the same unit in the other revision.
fn report_unit_gap(
    loader: &mut ManifestLoader<'_>,
    gap: &UnitGap,
    unit: &LoadedUnit,
    other: Option<&LoadedUnit>,
    is_head: bool,
) {
    if loader.is_excluded(&gap.file) {
        return;
    }
    let is_edited = other.is_some_and(|other| !has_gap(other, gap));
    let has_objects = LoadedUnit::has_objects;
    let changes_objects = || match other {
        Some(other) => has_other_objects(loader, unit, other),
        None => has_objects(unit),
    };
    let is_blocking = match &gap.scope {
        GapScope::Objects | GapScope::UnknownField => {
            is_edited && has_objects(unit) || changes_objects()
        }
        GapScope::Invalid if !is_head => {
            if other.is_some() && unit.manifests.is_empty() {
                note_repair(loader, gap);
            }
            return;
        }
        GapScope::Invalid => {
            let is_blamed = is_edited || other.is_none() || loader.has_changed_data(&gap.file);
            if !is_blamed && changes_objects() {
                let message = format!("{} {}", loader.display_name(&gap.file), gap.problem);
                loader.add_note_at(
                    &gap.file,
                    gap.line.unwrap_or(1),
                    NOT_APPLIED,
                    message,
                    &gap.help,
                );
            }
            is_blamed
        }
        GapScope::Member(key) => {
            is_head
                && loader.base.is_some()
                && other.is_none_or(|other| {
                    is_edited || find_member(loader, unit, key) != find_member(loader, other, key)
                })
        }
        GapScope::Cause => is_edited && is_head,
        GapScope::Stopped(paths) => {
            is_head && (is_edited || other.is_none() || find_edit(loader, paths).is_some())
        }
        GapScope::Defect { has_rule } => {
            let is_added = is_edited || other.is_none();
            if is_head && is_added && !has_rule {
                loader.add_gap_with_code(&gap.file, NOT_APPLIED, &gap.problem, &gap.help, true);
            } else if !is_added && changes_objects() {
                let message = format!("{} {}", loader.display_name(&gap.file), gap.problem);
                loader.add_note(&gap.file, NOT_APPLIED, message, &gap.help);
            }
            return;
        }
        GapScope::Frozen(_) => {
            let differs = |old: &UnitGap| old.cause == gap.cause && old.scope != gap.scope;
            if other.is_some_and(|other| other.gaps.iter().any(differs)) {
                let message = format!("{} {}", loader.display_name(&gap.file), gap.problem);
                loader.add_note(&gap.file, NOT_APPLIED, message, &gap.help);
            }
            return;
        }
        // The unit no longer reads that file, and has its own gap if that is a problem.
        GapScope::Edit if !is_head && !loader.is_changed(&gap.file) => false,
        GapScope::Edit => is_edited && has_objects(unit) && other.is_some_and(has_objects),
        GapScope::Addition => is_edited && is_head && has_objects(unit),
        GapScope::Cached(paths) => {
            if other.is_some()
                && !is_edited
                && let Some(file) = find_edit(loader, paths)
                && changes_objects()
            {
                let problem =
                    format!("is edited, but {} {}", loader.display_name(&gap.file), gap.problem);
                loader.add_gap_with_code(&file, NOT_APPLIED, &problem, &gap.help, true);
            }
            return;
        }
        GapScope::Unrendered(paths) => {
            let is_added_or_removed = other.is_none() && loader.base.is_some();
            // This gap also accounts for the values files that nothing else reads.
            for path in paths.iter().filter(|path| **path != gap.file) {
                if loader.base.is_some()
                    && loader.head.contains(path)
                    && !loader.cache.values_paths.contains(path)
                    && !loader.cache.loaded_paths.contains(path)
                    && find_edit(loader, std::slice::from_ref(path)).is_some()
                {
                    let reason = format!("is read by {}, which was not rendered", unit.apply.id);
                    loader.cache.unchecked.entry(path.clone()).or_insert(reason);
                }
            }
            is_edited && is_head || is_added_or_removed || find_edit(loader, paths).is_some()
        }
    };
    if is_blocking || matches!(gap.scope, GapScope::Unrendered(_)) {
        loader.add_unit_gap(gap, is_blocking);
    }
}

/// The base had an invalid object, so what the cluster has is unknown.
fn note_repair(loader: &mut ManifestLoader<'_>, gap: &UnitGap) {
    loader.cache.is_repair = true;
    let message = format!(
        "{} is invalid in the base, so it is unknown what it had deployed",
        loader.display_name(&gap.file)
    );
    loader.add_note(&gap.file, UNRENDERED, message, "");
}

fn find_member(
    loader: &ManifestLoader<'_>,
    unit: &LoadedUnit,
    key: &OwnedObjectKey,
) -> Option<Value> {
    let sources = unit.manifests.iter().map(|input| loader.sources.get(input.file));
    let texts = sources.map(Source::text).filter(|text| text.contains(&key.name));
    texts
        .flat_map(parse_documents)
        .find(|object| object["kind"] == key.kind && object["metadata"]["name"] == key.name)
}

/// Notes the edits to files that a deployer passes over, unless something else deploys them.
pub(crate) fn note_undeployed_edits(loader: &mut ManifestLoader<'_>) {
    let mut undeployed = std::mem::take(&mut loader.cache.undeployed);
    undeployed.retain(|path, _| {
        !loader.cache.loaded_paths.contains(path)
            && !loader.cache.consumers.contains_key(path)
            && !loader.is_excluded(path)
            && !is_documentation(path)
            && loader.has_changed_data(path)
    });
    for (path, reason) in undeployed {
        let problem = format!("is not deployed, because {reason}");
        let message =
            format!("{} {problem}, so the edit was not checked", loader.display_name(&path));
        loader.add_note(&path, UNRENDERED_EDIT, message, "");
        loader.cache.unchecked.entry(path).or_insert(problem);
    }
}

/// Two sources of a landscape can lead to the same unit.
fn list_apply_units(units: &[Arc<LoadedUnit>]) -> Vec<ApplyUnit> {
    let mut seen = HashSet::new();
    let units = units.iter().map(|unit| &unit.apply);
    units
        .filter(|unit| {
            seen.insert((
                &unit.id,
                unit.members.iter().map(|member| &member.key).collect::<Vec<_>>(),
            ))
        })
        .cloned()
        .collect()
}
