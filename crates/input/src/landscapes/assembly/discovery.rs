//! Finds the sources of a repository that has no `landscapes` section.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::progress::Step;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::FileId;

use crate::landscapes::assembly::revisions::assemble;
use crate::landscapes::error::SourceError;
use crate::landscapes::files::content::{ObjectIdentity, object_identities};
use crate::landscapes::loading::failures::resolve_failures;
use crate::landscapes::loading::installations::{
    RootOutput, find_separate_roots, list_object_units,
};
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::naming::landscape_name;
use crate::landscapes::loading::placeholders::load_templates;
use crate::landscapes::loading::roots::{DeployerRoot, find_roots};
use crate::landscapes::loading::walk::DeployerWalk;
use crate::landscapes::loading::withdrawn::find_withdrawn;
use crate::landscapes::rendering::kustomize::{Kustomization, is_plain_list};
use crate::landscapes::unit_changes::undeployed_sources::find_undeployed_sources;
use crate::repository::{FileTree, is_manifest_name, is_within, split_path};

/// Marks a destination among the roots. No path starts with it.
const DESTINATION: char = '/';

/// Follows the deployers, builds each kustomization that no other includes, and reads the other files.
///
/// The result is one landscape, unless several roots define the same object, or the
/// deployers name several destinations.
pub(crate) fn discover(
    loader: &mut ManifestLoader<'_>,
    directories: &[String],
) -> Result<Vec<LandscapeManifests>, SourceError> {
    let revisions = loader.revisions();
    let mut roots: BTreeMap<String, Revisions<LoadedSources>> = BTreeMap::new();
    let mut deployer_paths = Revisions::both(BTreeSet::new());
    let mut outputs = Vec::new();
    loader.cache.is_discovering = true;
    for &revision in &revisions {
        let side = revision.side();
        deployer_paths[side] = find_withdrawn(loader, revision);
        let inventory = loader.inventory(revision, "");
        let roots = find_roots(revision.tree, &inventory, &deployer_paths[side]);
        let count = roots.len();
        for (index, (root, DeployerRoot { deployer, entries })) in roots.into_iter().enumerate() {
            if directories.iter().any(|directory| is_within(&root, directory)) {
                let _step = Step::start_nth(format_args!("rendering {root}"), index, count);
                loader.cache.landscape = landscape_name(split_path(&root).1);
                let walked = DeployerWalk::load(loader, revision, deployer, &entries, None);
                for (destination, loaded) in walked.0 {
                    deployer_paths[side].extend(loaded.deployer_paths.iter().cloned());
                    outputs.push(RootOutput {
                        root: root.clone(),
                        destination,
                        is_head: revision.is_head,
                        loaded,
                    });
                }
            }
        }
    }
    for &revision in &revisions {
        for directory in directories {
            loader.reject_damaged_roots(revision, directory);
        }
    }
    loader.cache.landscape.clear();
    let separate = find_separate_roots(&outputs);
    for RootOutput { root, destination, is_head, loaded } in outputs {
        let key = match destination.as_deref().map(landscape_name) {
            Some(name) if separate.contains(&root) => format!("{DESTINATION}{root}-{name}"),
            Some(name) => format!("{DESTINATION}{name}"),
            None => root,
        };
        let side = if is_head { Side::New } else { Side::Old };
        roots.entry(key).or_default()[side].extend(&loaded);
    }
    pair_renamed_roots(loader, &mut roots);
    let undeployed = find_undeployed_sources(loader, &roots);
    let mut shared = Revisions::<LoadedSources>::default();
    for &revision in &revisions {
        let side = revision.side();
        let mut skipped: HashSet<String> = deployer_paths[side].iter().cloned().collect();
        // What a deployer stops reading is removed. What it starts reading may have been applied by
        // other means, unless it had those objects from other files.
        let dropped = deployer_paths[side.other()].difference(&deployer_paths[side]);
        let is_replaced = || {
            let deployed: Vec<InputFile> =
                roots.values().flat_map(|sides| sides[side].manifests.clone()).collect();
            let deployed = loader.identities(&deployed);
            let mut objects =
                dropped.clone().flat_map(|path| object_identities(&revision.tree.read_lossy(path)));
            objects.any(|object| deployed.contains(&object))
        };
        if !skipped.is_empty() && (revision.is_head || is_replaced()) {
            skipped.extend(dropped.cloned());
        }
        skipped.extend(undeployed[side].iter().cloned());
        for directory in directories {
            let mut skipped = skipped.clone();
            skipped.extend(list_bases_of_others(loader, revision, directory, directories));
            let manifests = discover_manifests(loader, revision, directory, skipped);
            shared[side].manifests.extend(manifests);
        }
    }
    resolve_failures(loader, None, false)?;
    let clusters = find_conflicting(loader, &roots);
    for (_, loaded) in roots.iter().filter(|(root, _)| !clusters.contains_key(*root)) {
        shared.old.extend(&loaded.old);
        shared.new.extend(&loaded.new);
    }
    let list_files = |loaded: &LoadedSources| -> Vec<FileId> {
        loaded.manifests.iter().map(|input| input.file).collect()
    };
    if clusters.is_empty() {
        let deployed = roots.values().flat_map(|sides| list_files(&sides.new));
        return Ok(vec![LandscapeManifests {
            deployed_together: deployed.collect(),
            ..assemble(loader, None, shared)
        }]);
    }
    let mut landscapes = Vec::new();
    for (root, name) in &clusters {
        let mut sides = roots.remove(root).unwrap_or_default();
        let deployed = list_files(&sides.new);
        for (side, shared) in [(&mut sides.old, &shared.old), (&mut sides.new, &shared.new)] {
            let unshared_count = side.manifests.len();
            side.extend(shared);
            // A path that names no landscape is shared by all of them.
            let others = side.manifests.split_off(unshared_count).into_iter().filter(|input| {
                let mut parts = loader.sources.get(input.file).place().split('/');
                let owner = parts.find(|part| clusters.values().any(|name| name == part));
                owner.is_none_or(|owner| owner == name)
            });
            side.manifests.extend(others);
        }
        landscapes.push(LandscapeManifests {
            deployed_together: deployed.into_iter().collect(),
            ..assemble(loader, Some(name.clone()), sides)
        });
    }
    Ok(landscapes)
}

/// Compares a root that only the base has with the new root that shares the most objects with it.
fn pair_renamed_roots(
    loader: &ManifestLoader<'_>,
    roots: &mut BTreeMap<String, Revisions<LoadedSources>>,
) {
    let only_in = |side: Side| -> Vec<(String, BTreeSet<ObjectIdentity>)> {
        let roots = roots.iter().filter(|(_, sides)| {
            loader.base.is_some() && sides[side.other()].deployer_paths.is_empty()
        });
        roots
            .map(|(root, sides)| (root.clone(), loader.identities(&sides[side].manifests)))
            .collect()
    };
    let mut added = only_in(Side::New);
    let removed = only_in(Side::Old);
    for (old, objects) in removed {
        let overlaps = added.iter().map(|(_, new)| new.intersection(&objects).count()).zip(0..);
        if let Some((1.., index)) = overlaps.max()
            && let Some(former) = roots.remove(&old)
        {
            roots.entry(added.remove(index).0).or_default().old = former.old;
        }
    }
}

/// Returns the roots that are landscapes of their own, each with a unique name.
fn find_conflicting(
    loader: &ManifestLoader<'_>,
    roots: &BTreeMap<String, Revisions<LoadedSources>>,
) -> BTreeMap<String, String> {
    if roots.len() < 2 {
        return BTreeMap::new();
    }
    let mut owners: BTreeMap<(Side, ObjectIdentity), BTreeSet<&str>> = BTreeMap::new();
    for (root, sides) in roots {
        for side in Side::BOTH {
            for identity in loader.identities(&sides[side].manifests) {
                owners.entry((side, identity)).or_default().insert(root);
            }
        }
    }
    let mut conflicting: BTreeSet<&str> =
        owners.into_values().filter(|roots| roots.len() > 1).flatten().collect();
    let has_objects = |loaded: &LoadedSources| list_object_units(loaded).next().is_some();
    let destinations: Vec<&str> = roots
        .iter()
        .filter(|(root, sides)| root.starts_with(DESTINATION) && sides.iter().any(has_objects))
        .map(|(root, _)| root.as_str())
        .collect();
    if destinations.len() > 1 {
        conflicting.extend(destinations);
    }
    let name = |root: &str| {
        let last = split_path(root).1;
        let is_unique = conflicting.iter().filter(|other| split_path(other).1 == last).count() == 1;
        landscape_name(if is_unique { last } else { root })
    };
    conflicting.iter().map(|root| ((*root).to_owned(), name(root))).collect()
}

/// Lists the files that the kustomizations of the other `directories` build on. A base that is named
/// beside its overlay is not deployed on its own.
fn list_bases_of_others(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    directories: &[String],
) -> Vec<String> {
    let is_apart = |other: &&String| !is_within(other, directory) && !is_within(directory, other);
    let mut files = Vec::new();
    for other in directories.iter().filter(is_apart) {
        for root in loader.inventory(revision, other).root_kustomizations() {
            files.extend(root.inputs.iter().filter(|path| is_within(path, directory)).cloned());
        }
    }
    files
}

/// Whether the output of a build is the manifests in its directory.
fn only_lists_manifests(root: &Kustomization, tree: &FileTree) -> bool {
    root.problems.is_empty()
        && root.resources.iter().all(|path| is_manifest_name(path))
        && root.fragments().all(|path| is_plain_list(&tree.read_lossy(path)))
}

fn discover_manifests(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    mut skipped: HashSet<String>,
) -> Vec<InputFile> {
    let revisions = loader.revisions();
    let inventories: Vec<_> =
        revisions.iter().map(|other| loader.inventory(*other, directory)).collect();
    let inventory = loader.inventory(revision, directory);
    // A kustomization that has Gardener objects, or objects that they refer to, in either revision
    // is built in both.
    let has_objects = |directory: &str| {
        revisions.iter().zip(&inventories).any(|(other, inventory)| {
            let root = inventory.kustomizations.get(directory);
            root.is_some_and(|root| {
                inventory.builds_gardener_objects(other.tree, root)
                    || root.problems.is_empty() && inventory.suppliers.files.contains(&root.file)
            })
        })
    };
    let is_read_as_written = |directory: &str| {
        loader.options.reads_plain_lists
            && revisions.iter().zip(&inventories).all(|(other, inventory)| {
                let root = inventory.kustomizations.get(directory);
                root.is_none_or(|root| only_lists_manifests(root, other.tree))
            })
    };
    let is_built = |root: &&Kustomization| {
        !skipped.contains(&root.file)
            && !is_read_as_written(root.directory())
            && (loader.options.allow_remote && root.has_remote_reference()
                || has_objects(root.directory()))
    };
    let roots: Vec<&Kustomization> = inventory.root_kustomizations().filter(is_built).collect();
    let mut manifests = Vec::new();
    for (index, root) in roots.iter().enumerate() {
        let name = format_args!("rendering {}", root.directory());
        let _step = Step::start_nth(name, index, roots.len());
        manifests.extend(loader.render_kustomization(revision, root.directory()));
        skipped.extend(root.inputs.iter().cloned());
        // A file that was dropped from a kustomization is no longer deployed, even if it still exists.
        if revision.is_head
            && let Some(base) = inventories.get(1)
            && let Some(previous) = base.kustomizations.get(root.directory())
        {
            skipped.extend(previous.inputs.iter().cloned());
        }
    }
    skipped.extend(inventory.fragments.iter().cloned());
    manifests.extend(loader.load_plain(revision, directory, &skipped));
    manifests.extend(load_templates(loader, revision, directory, &skipped));
    manifests
}
