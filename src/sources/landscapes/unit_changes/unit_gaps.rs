//! Compares the deployment units of two revisions, and reports the gaps that matter for the change.

use std::collections::HashSet;
use std::rc::Rc;

use serde_json::Value;

use crate::base::coverage::{NOT_APPLIED, UNRENDERED_EDIT};
use crate::base::deployment::{ApplyMode, OwnedObjectKey};
use crate::base::source::Source;
use crate::base::source::units::{ApplyUnit, LandscapeUnits, RevisionUnits, UnitId};
use crate::sources::landscapes::deployers::{GapScope, ObjectReference, UnitGap};
use crate::sources::landscapes::files::content::{
    contains_gardener_objects, is_documentation, parse_documents,
};
use crate::sources::landscapes::loading::loaded::{LoadedSources, LoadedUnit, index_units};
use crate::sources::landscapes::loading::loader::{ManifestLoader, UNRENDERED};
use crate::sources::landscapes::unit_changes::unit_dependencies::UnitGraph;

impl ManifestLoader<'_> {
    /// Records the gaps of the units, and returns how they are applied.
    pub(crate) fn compare_units(
        &mut self,
        old: &LoadedSources,
        new: &mut LoadedSources,
    ) -> LandscapeUnits {
        self.report_unit_gaps(&old.units, &new.units);
        self.restore_stalled_units(old, new);
        let mut current = list_apply_units(&new.units);
        // Objects that only seem new are already there when the dry run is made.
        for unit in &mut current {
            if self.cache.is_repair && unit.mode == ApplyMode::Flux {
                unit.mode = ApplyMode::ServerForce;
            }
        }
        let previous = RevisionUnits::new(list_apply_units(&old.units));
        let current = RevisionUnits::new(current);
        self.report_broken_dependencies(
            UnitGraph { loaded: &old.units, units: &previous },
            UnitGraph { loaded: &new.units, units: &current },
        );
        LandscapeUnits { old: self.base.map(|_| previous), new: current }
    }

    fn report_unit_gaps(&mut self, old: &[Rc<LoadedUnit>], new: &[Rc<LoadedUnit>]) {
        let old_units = index_units(old);
        let new_units = index_units(new);
        let mut noted = HashSet::new();
        for unit in new {
            let previous = old_units.get(&unit.apply.id).copied();
            for gap in &unit.gaps {
                // Without a change to compare, the user still needs to know what was not evaluated.
                if self.base.is_some()
                    || !matches!(
                        gap.scope,
                        GapScope::Objects
                            | GapScope::Cause
                            | GapScope::Stopped(_)
                            | GapScope::Defect { has_rule: false }
                    )
                {
                    self.report_unit_gap(gap, unit, previous, true);
                } else if !self.is_excluded(&gap.file) && noted.insert((&gap.file, &gap.problem)) {
                    let message = format!("{} {}", self.display_name(&gap.file), gap.problem);
                    self.add_note(&gap.file, UNRENDERED, message, &gap.help);
                }
            }
        }
        for unit in old {
            let successor = new_units.get(&unit.apply.id).copied();
            let is_kept = |gap: &UnitGap| successor.is_some_and(|other| has_gap(other, gap));
            for gap in unit.gaps.iter().filter(|gap| !is_kept(gap)) {
                self.report_unit_gap(gap, unit, successor, false);
            }
        }
        for unit in old.iter().filter(|unit| !unit.children.is_empty()) {
            self.report_parent(unit, new_units.get(&unit.apply.id).copied(), new);
        }
    }

    /// The simulated apply sees only Gardener objects, and not what a unit does to other units.
    fn report_parent(
        &mut self,
        old: &LoadedUnit,
        successor: Option<&LoadedUnit>,
        new: &[Rc<LoadedUnit>],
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
                self.add_gap(&unit.file, &problem, "resume it", true);
            }
            None if old.apply.deletes_on_removal => {
                let children: Vec<_> = old.children.iter().map(ObjectReference::to).collect();
                if let Some(child) =
                    children.iter().filter(|child| child.name != *name).find(is_kept)
                {
                    let problem = format!(
                        "no longer has the {kind} `{name}`, whose deletion can delete the {} `{}` and its objects",
                        child.kind, child.name
                    );
                    let help =
                        "first merge a change that makes it keep its objects when it is deleted";
                    self.add_gap(&old.file, &problem, help, true);
                }
            }
            _ => {}
        }
    }

    /// `other` is the same unit in the other revision.
    fn report_unit_gap(
        &mut self,
        gap: &UnitGap,
        unit: &LoadedUnit,
        other: Option<&LoadedUnit>,
        is_head: bool,
    ) {
        if self.is_excluded(&gap.file) {
            return;
        }
        let is_edited = other.is_some_and(|other| !has_gap(other, gap));
        let has_objects = LoadedUnit::has_objects;
        let changes_objects = || match other {
            Some(other) => self.has_other_objects(unit, other),
            None => has_objects(unit),
        };
        let is_blocking = match &gap.scope {
            GapScope::Objects => is_edited && has_objects(unit) || changes_objects(),
            GapScope::Member(key) => {
                is_head
                    && self.base.is_some()
                    && other.is_none_or(|other| {
                        is_edited || self.find_member(unit, key) != self.find_member(other, key)
                    })
            }
            GapScope::Cause => is_edited && is_head,
            GapScope::Stopped(paths) => {
                is_head && (is_edited || other.is_none() || self.find_edit(paths).is_some())
            }
            GapScope::Defect { has_rule } => {
                let is_added = is_edited || other.is_none();
                if is_head && is_added && !has_rule {
                    self.add_gap_with_code(&gap.file, NOT_APPLIED, &gap.problem, &gap.help, true);
                } else if !is_added && changes_objects() {
                    let message = format!("{} {}", self.display_name(&gap.file), gap.problem);
                    self.add_note(&gap.file, NOT_APPLIED, message, &gap.help);
                }
                return;
            }
            GapScope::Frozen(_) => {
                let differs = |old: &UnitGap| old.cause == gap.cause && old.scope != gap.scope;
                if other.is_some_and(|other| other.gaps.iter().any(differs)) {
                    let message = format!("{} {}", self.display_name(&gap.file), gap.problem);
                    self.add_note(&gap.file, NOT_APPLIED, message, &gap.help);
                }
                return;
            }
            // The unit no longer reads that file, and has its own gap if that is a problem.
            GapScope::Edit if !is_head && !self.is_changed(&gap.file) => false,
            GapScope::Edit => is_edited && has_objects(unit) && other.is_some_and(has_objects),
            GapScope::Addition => is_edited && is_head && has_objects(unit),
            GapScope::Cached(paths) => {
                if other.is_some()
                    && !is_edited
                    && let Some(file) = self.find_edit(paths)
                    && changes_objects()
                {
                    let problem =
                        format!("is edited, but {} {}", self.display_name(&gap.file), gap.problem);
                    self.add_gap_with_code(&file, NOT_APPLIED, &problem, &gap.help, true);
                }
                return;
            }
            GapScope::Unrendered(paths) => {
                let is_added_or_removed = other.is_none() && self.base.is_some();
                // This gap also accounts for the values files that nothing else reads.
                for path in paths.iter().filter(|path| **path != gap.file) {
                    if self.base.is_some()
                        && self.head.contains(path)
                        && !self.cache.values_paths.contains(path)
                        && !self.cache.loaded_paths.contains(path)
                        && self.find_edit(std::slice::from_ref(path)).is_some()
                    {
                        let reason =
                            format!("is read by {}, which was not rendered", unit.apply.id);
                        self.cache.unchecked.entry(path.clone()).or_insert(reason);
                    }
                }
                is_edited && is_head || is_added_or_removed || self.find_edit(paths).is_some()
            }
        };
        if is_blocking || matches!(gap.scope, GapScope::Unrendered(_)) {
            self.add_gap(&gap.file, &gap.problem, &gap.help, is_blocking);
        }
    }

    fn find_member(&self, unit: &LoadedUnit, key: &OwnedObjectKey) -> Option<Value> {
        let sources = unit.manifests.iter().map(|input| self.sources.get(input.file));
        let texts = sources.map(Source::text).filter(|text| text.contains(&key.name));
        texts
            .flat_map(parse_documents)
            .find(|object| object["kind"] == key.kind && object["metadata"]["name"] == key.name)
    }

    /// Returns an edited file in one of `paths`.
    pub(crate) fn find_edit(&self, paths: &[String]) -> Option<String> {
        let trees = std::iter::once(self.head).chain(self.base);
        trees
            .flat_map(|tree| paths.iter().flat_map(|path| tree.files_in(path)))
            .find(|file| {
                !is_documentation(file) && !self.is_excluded(file) && self.has_changed_data(file)
            })
            .map(str::to_owned)
    }

    pub(crate) fn has_other_objects(&self, unit: &LoadedUnit, other: &LoadedUnit) -> bool {
        let list_own = |own: &LoadedUnit, other: &LoadedUnit| {
            let shared: HashSet<_> = other.manifests.iter().map(|input| input.file).collect();
            let files = own.manifests.iter().filter(|input| !shared.contains(&input.file));
            let documents =
                files.flat_map(|input| parse_documents(self.sources.get(input.file).text()));
            let mut objects: Vec<String> = documents.map(|object| object.to_string()).collect();
            objects.retain(|text| contains_gardener_objects(text));
            objects.extend(own.children.iter().map(Value::to_string));
            objects.sort_unstable();
            objects
        };
        list_own(unit, other) != list_own(other, unit)
    }

    /// Notes the edits to files that a deployer passes over, unless something else deploys them.
    pub(crate) fn note_undeployed_edits(&mut self) {
        let mut undeployed = std::mem::take(&mut self.cache.undeployed);
        undeployed.retain(|path, _| {
            !self.cache.loaded_paths.contains(path)
                && !self.cache.consumers.contains_key(path)
                && !self.is_excluded(path)
                && !is_documentation(path)
                && self.has_changed_data(path)
        });
        for (path, reason) in undeployed {
            let problem = format!("is not deployed, because {reason}");
            let message =
                format!("{} {problem}, so the edit was not checked", self.display_name(&path));
            self.add_note(&path, UNRENDERED_EDIT, message, "");
            self.cache.unchecked.entry(path).or_insert(problem);
        }
    }
}

pub(crate) fn has_gap(unit: &LoadedUnit, gap: &UnitGap) -> bool {
    unit.gaps.iter().any(|own| own.cause == gap.cause)
}

/// Two sources of a landscape can lead to the same unit.
fn list_apply_units(units: &[Rc<LoadedUnit>]) -> Vec<ApplyUnit> {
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
