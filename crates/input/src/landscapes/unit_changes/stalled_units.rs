//! Keeps the objects of the base for the units that cannot apply the change.
//!
//! Each such unit has a blocking gap. Its objects must not also seem to be deleted or updated.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::source::FileId;
use cpcap_base::source::units::UnitId;

use crate::landscapes::deployers::{Definition, DeployerKind, GapScope, ObjectReference, UnitGap};
use crate::landscapes::loading::loaded::{LoadedSources, LoadedUnit, index_units};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::unit_changes::queries::{find_edit, has_gap, has_other_objects};

pub(crate) fn restore_stalled_units(
    loader: &mut ManifestLoader<'_>,
    old: &LoadedSources,
    new: &mut LoadedSources,
) {
    // A probe asks what an edit does to the render.
    if loader.base.is_none() || loader.cache.probe.is_some() {
        return;
    }
    let stalled = list_stalled(loader, &old.units, &new.units);
    if stalled.is_empty() {
        return;
    }
    let ids: HashSet<&UnitId> = stalled.iter().map(|unit| &unit.apply.id).collect();
    let (replaced, kept): (Vec<_>, Vec<_>) =
        std::mem::take(&mut new.units).into_iter().partition(|unit| ids.contains(&unit.apply.id));
    let unapplied = &list_files(&replaced) - &list_files(&kept);
    new.manifests.retain(|input| !unapplied.contains(&input.file));
    // A manifest that was moved may be read by other means.
    let defined = loader.identities(&new.manifests);
    let previous = list_files(&stalled);
    let restored = old.manifests.iter().filter(|input| {
        previous.contains(&input.file) && loader.identities(&[**input]).is_disjoint(&defined)
    });
    new.manifests.extend(restored);
    new.units = [kept, stalled].concat();
}

/// Returns the units of the base that stay as they are.
fn list_stalled(
    loader: &mut ManifestLoader<'_>,
    old: &[Arc<LoadedUnit>],
    new: &[Arc<LoadedUnit>],
) -> Vec<Arc<LoadedUnit>> {
    let inventory = loader.inventory(loader.head_revision(), "");
    let successors = index_units(new);
    let has_missing_path = |unit: &LoadedUnit| {
        let UnitId { kind, name, .. } = unit.apply.owner();
        DeployerKind::named(kind).is_some_and(|kind| {
            let key = (kind, name.clone(), unit.file.clone());
            // The unit of a rendered object has the file of its parent.
            let is_rendered = |definition: &Definition| {
                definition.is_from_chart && definition.kind == kind && definition.name == *name
            };
            inventory.missing_targets.contains_key(&key)
                || inventory.obstructed.iter().any(is_rendered)
        })
    };
    // The units of a generator that no longer runs lose their names.
    let previous = index_units(old);
    let is_failure = |gap: &UnitGap| {
        matches!(gap.scope, GapScope::Invalid | GapScope::Stopped(_) | GapScope::Unrendered(_))
            && !loader.is_excluded(&gap.file)
    };
    let failed_generators: HashSet<&UnitId> = new
        .iter()
        .filter(|unit| unit.manifests.is_empty() && !previous.contains_key(&unit.apply.id))
        .filter(|unit| unit.gaps.iter().any(is_failure))
        .filter_map(|unit| unit.apply.generator.as_ref())
        .collect();
    let is_stalled = |unit: &LoadedUnit| {
        let successor = successors.get(&unit.apply.id);
        successor.is_none_or(|successor| successor.manifests.is_empty())
            && (has_missing_path(unit) || failed_generators.contains(unit.apply.owner()))
            || successor.is_some_and(|successor| stops_applying(loader, unit, successor))
    };
    let (mut stalled, mut orphans): (Vec<_>, Vec<_>) =
        old.iter().cloned().partition(|unit| is_stalled(unit));
    // The deployer objects that those have applied stay too.
    orphans.retain(|unit| !successors.contains_key(&unit.apply.id));
    let mut next = 0;
    while let Some(parent) = stalled.get(next).cloned() {
        for child in parent.children.iter().map(ObjectReference::to) {
            stalled.extend(orphans.extract_if(.., |unit| {
                let owner = unit.apply.owner();
                owner.kind == child.kind && owner.name == child.name
            }));
        }
        next += 1;
    }
    stalled
}

/// Returns whether a unit is no longer rendered, or keeps its copy of the edited files.
fn stops_applying(loader: &ManifestLoader<'_>, old: &LoadedUnit, new: &LoadedUnit) -> bool {
    let is_cause = |gap: &UnitGap| match &gap.scope {
        GapScope::Cause | GapScope::Stopped(_) | GapScope::Unrendered(_) => {
            new.manifests.is_empty() && !has_gap(old, gap)
        }
        GapScope::Invalid => new.manifests.is_empty(),
        GapScope::Cached(paths) => {
            has_gap(old, gap)
                && find_edit(loader, paths).is_some()
                && has_other_objects(loader, new, old)
        }
        _ => false,
    };
    new.gaps.iter().any(|gap| is_cause(gap) && !loader.is_excluded(&gap.file))
}

fn list_files(units: &[Arc<LoadedUnit>]) -> HashSet<FileId> {
    let manifests = units.iter().flat_map(|unit| &unit.manifests);
    manifests.map(|input| input.file).collect()
}
