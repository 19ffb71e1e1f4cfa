//! Finds the dependencies that a change breaks, so that a unit with Gardener objects waits forever.

use std::cell::LazyCell;
use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::coverage::NOT_APPLIED;
use cpcap_base::source::units::{ApplyUnit, RevisionUnits, UnitId};

use crate::landscapes::deployers::{Definition, has_deployer_marker, parse_with_implied_objects};
use crate::landscapes::loading::loaded::{LoadedUnit, index_units};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::unit_changes::queries::has_other_objects;
use crate::repository::{FileTree, is_manifest_name};

/// The units of one revision.
#[derive(Clone, Copy)]
pub(crate) struct UnitGraph<'u> {
    pub loaded: &'u [Arc<LoadedUnit>],
    pub units: &'u RevisionUnits,
}

impl<'u> UnitGraph<'u> {
    /// A namespace that a manifest leaves out matches any.
    fn defines(self, id: &UnitId) -> bool {
        self.list_namesakes(id).any(|other| {
            other.namespace == id.namespace || other.namespace.is_empty() || id.namespace.is_empty()
        })
    }

    fn list_namesakes(self, id: &UnitId) -> impl Iterator<Item = &'u UnitId> {
        let ids = self.loaded.iter().map(|unit| &unit.apply.id);
        ids.filter(move |other| other.kind == id.kind && other.name == id.name)
    }

    fn waits_for(self, unit: &ApplyUnit, id: &UnitId) -> bool {
        let dependencies = self.units.list_dependencies(unit);
        dependencies.iter().any(|other| other.id == *id)
    }

    /// Lists the units that lead to Gardener objects, and those that they wait for.
    fn list_needed(self) -> Vec<&'u LoadedUnit> {
        let mut needed = HashSet::new();
        for unit in self.loaded.iter().filter(|unit| unit.has_objects()) {
            let dependencies = self.units.list_dependencies(&unit.apply);
            needed.extend(dependencies.into_iter().map(|other| &other.id));
            needed.insert(&unit.apply.id);
        }
        let units = self.loaded.iter().map(|unit| &**unit);
        units.filter(|unit| needed.remove(&unit.apply.id)).collect()
    }
}

pub(crate) fn report_broken_dependencies(
    loader: &mut ManifestLoader<'_>,
    old: UnitGraph<'_>,
    new: UnitGraph<'_>,
) {
    let Some(base) = loader.base else { return };
    if loader.cache.probe.is_some() {
        return;
    }
    let head = loader.head;
    let needed = new.list_needed();
    // The units that lead to no Gardener object may be in directories that were not loaded.
    let edited = LazyCell::new(|| list_written(base, head.changed_files(base)));
    let written = LazyCell::new(|| list_written(head, head.files_in("")));
    for unit in &needed {
        for id in unit.apply.after.iter().filter(|id| !new.defines(id)) {
            let key = (id.kind, id.name.clone());
            let was_defined = old.defines(id);
            let is_added = !old.loaded.iter().any(|unit| unit.apply.after.contains(id));
            if id.name.contains("${") || !(was_defined || is_added || edited.contains(&key)) {
                continue;
            }
            let waiting = format!("makes {} wait for {id}", unit.apply.id);
            if !written.contains(&key) && (was_defined || edited.contains(&key)) {
                let problem = format!("{waiting}, which the change removes or renames");
                let help = "update `dependsOn`";
                loader.add_gap_with_code(&unit.file, NOT_APPLIED, &problem, help, true);
            } else if was_defined
                || is_added && (!written.contains(&key) || new.list_namesakes(id).next().is_some())
            {
                let message = format!(
                    "{} {waiting}, which the repository does not deploy. Unless it exists in the cluster, nothing is applied",
                    loader.display_name(&unit.file)
                );
                let help = "check the name and namespace in `dependsOn`";
                loader.add_note(&unit.file, NOT_APPLIED, message, help);
            }
        }
    }
    report_new_cycle(loader, old, new, &needed);
}

fn report_new_cycle(
    loader: &mut ManifestLoader<'_>,
    old: UnitGraph<'_>,
    new: UnitGraph<'_>,
    needed: &[&LoadedUnit],
) {
    let previous = index_units(old.loaded);
    let closes_cycle = |unit: &&&LoadedUnit| {
        let id = &unit.apply.id;
        let before = previous.get(&unit.apply.id);
        new.waits_for(&unit.apply, id)
            && before.is_none_or(|before| {
                before.apply.after != unit.apply.after && !old.waits_for(&before.apply, id)
            })
    };
    let Some(first) = needed.iter().find(closes_cycle) else {
        return;
    };
    // The simulated apply rejects an edited object that waits for the cycle.
    let is_rejected = needed.iter().any(|unit| {
        new.waits_for(&unit.apply, &first.apply.id)
            && previous.get(&unit.apply.id).is_some_and(|before| {
                before.apply.members == unit.apply.members
                    && before.children == unit.children
                    && has_other_objects(loader, unit, before)
            })
    });
    if !is_rejected {
        let problem = format!(
            "makes {} wait for itself, because its dependencies form a cycle",
            first.apply.id
        );
        let help = "remove one of them from `dependsOn`";
        loader.add_gap_with_code(&first.file, NOT_APPLIED, &problem, help, true);
    }
}

/// Returns the kind and name of each deployer object in `files`.
fn list_written(tree: &FileTree, files: Vec<&str>) -> HashSet<(&'static str, String)> {
    let mut written = HashSet::new();
    for file in files.into_iter().filter(|file| is_manifest_name(file)) {
        let text = tree.read_lossy(file);
        if has_deployer_marker(&text) {
            let objects = parse_with_implied_objects(&text);
            let found = objects.iter().filter_map(|object| Definition::from_object(file, object));
            written.extend(found.map(|definition| (definition.kind.name, definition.name)));
        }
    }
    written
}
