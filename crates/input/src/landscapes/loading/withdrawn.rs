//! Finds the deployer objects that a change takes away from the unit that deployed them.
//!
//! A definition that no other deploys normally counts as applied by hand. One that the change moves
//! out of a synced directory does not: the cluster loses it, as if its file had been deleted.

use std::collections::{BTreeSet, HashMap, HashSet};

use crate::landscapes::deployers::{Definition, parse_with_implied_objects};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::roots::list_target_inputs;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::FileTree;

/// A definition, and one that it deploys.
struct Nesting<'i> {
    parent: &'i Definition,
    child: &'i Definition,
}

/// Returns the files of such objects. The base has none.
pub(crate) fn find_withdrawn(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
) -> BTreeSet<String> {
    let base = match loader.base_revision() {
        Some(base) if revision.is_head => base,
        _ => return BTreeSet::new(),
    };
    let old = loader.inventory(base, "");
    let new = loader.inventory(revision, "");
    let before = list_nestings(base.tree, &old);
    let after = list_nestings(revision.tree, &new);
    let was_loose = list_loose(&old, &before);
    let is_loose = list_loose(&new, &after);
    let was_loose: HashSet<&String> = was_loose.iter().map(|definition| &definition.file).collect();
    let is_lost = |nesting: &Nesting<'_>| {
        let is_same = |other: &Nesting<'_>| {
            other.parent.file == nesting.parent.file && is_namesake(other.child, nesting.child)
        };
        !after.iter().any(is_same) && still_syncs(nesting.parent, revision.tree, &new)
    };
    let withdrawn = is_loose.into_iter().filter(|definition| {
        !was_loose.contains(&definition.file)
            && before
                .iter()
                .any(|nesting| is_namesake(nesting.child, definition) && is_lost(nesting))
    });
    let files: BTreeSet<String> = withdrawn.map(|definition| definition.file.clone()).collect();
    loader.cache.deployer_paths.extend(files.iter().cloned());
    files
}

fn is_namesake(definition: &Definition, other: &Definition) -> bool {
    definition.kind == other.kind && definition.name == other.name
}

fn list_nestings<'i>(tree: &'i FileTree, inventory: &'i SourceInventory) -> Vec<Nesting<'i>> {
    let mut by_file: HashMap<&str, Vec<&Definition>> = HashMap::new();
    for definition in &inventory.deployers {
        by_file.entry(&definition.file).or_default().push(definition);
    }
    let mut nestings = Vec::new();
    for parent in inventory.deployers.iter().filter(|definition| definition.kind.is_rendered()) {
        for target in &parent.targets {
            let files = list_target_inputs(tree, inventory, parent, target);
            let children = files.iter().filter_map(|file| by_file.get(file)).flatten();
            nestings.extend(children.map(|&child| Nesting { parent, child }));
        }
    }
    nestings
}

/// Lists the definitions that no other deploys.
fn list_loose<'i>(inventory: &'i SourceInventory, nestings: &[Nesting<'_>]) -> Vec<&'i Definition> {
    let deployed: HashSet<&String> = nestings.iter().map(|nesting| &nesting.child.file).collect();
    let mut definitions: Vec<&Definition> = inventory.deployers.iter().collect();
    definitions.retain(|definition| {
        !deployed.contains(&definition.file) && !inventory.fragments.contains(&definition.file)
    });
    definitions
}

/// Reads the file, because the inventory omits a parent that has lost its last Gardener object.
fn still_syncs(parent: &Definition, tree: &FileTree, inventory: &SourceInventory) -> bool {
    let text = tree.read_lossy(&parent.file);
    let definitions = Definition::find_all(&parent.file, &text, &parse_with_implied_objects(&text));
    let key = (parent.kind, parent.name.clone(), parent.file.clone());
    definitions.iter().any(|definition| is_namesake(definition, parent))
        && !inventory.missing_targets.contains_key(&key)
}
