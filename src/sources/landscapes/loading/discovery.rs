//! Finds the sources of a repository that has no `landscapes` section.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use crate::analysis::landscape::InputFile;
use crate::base::revisions::{Revisions, Side};
use crate::base::source::FileId;
use crate::sources::landscapes::deployers::{ARGO_CD, Definition, Deployer};
use crate::sources::landscapes::error::SourceError;
use crate::sources::landscapes::files::content::{ObjectIdentity, object_identities};
use crate::sources::landscapes::loading::installations::{
    RootOutput, find_separate_roots, list_object_units,
};
use crate::sources::landscapes::loading::loaded::LoadedSources;
use crate::sources::landscapes::loading::loader::{LandscapeManifests, ManifestLoader, Revision};
use crate::sources::landscapes::loading::naming::landscape_name;
use crate::sources::landscapes::loading::walk::DeployerWalk;
use crate::sources::landscapes::rendering::kustomize::Kustomization;
use crate::sources::landscapes::scanning::inventory::SourceInventory;
use crate::sources::repository::{FileTree, is_within, split_path};

/// Marks a destination among the roots. No path starts with it.
const DESTINATION: char = '/';

/// Where a deployer starts.
pub(crate) struct DeployerRoot {
    pub deployer: &'static dyn Deployer,
    /// A directory, or some of its files.
    pub entries: Vec<String>,
}

/// Returns the definitions that no other deploys, or that deploy themselves, by directory. Those in
/// the `withdrawn` files are left out.
pub(crate) fn find_roots(
    tree: &FileTree,
    inventory: &SourceInventory,
    withdrawn: &BTreeSet<String>,
) -> BTreeMap<String, DeployerRoot> {
    let mut definitions: Vec<_> = inventory.deployers.iter().collect();
    definitions.retain(|definition| {
        definition.kind.is_rendered()
            && !definition.targets.is_empty()
            && !inventory.fragments.contains(&definition.file)
    });
    let mut roots = BTreeMap::new();
    let mut deployed = HashSet::new();
    let whole = |directory: &str, deployer| {
        let entries = vec![directory.to_owned()];
        (directory.to_owned(), DeployerRoot { deployer, entries })
    };
    for definition in &definitions {
        for target in &definition.targets {
            let inputs = list_target_inputs(tree, inventory, definition, target);
            if inputs.contains(&definition.file.as_str()) {
                roots.extend([whole(target, definition.kind.deployer())]);
            }
            deployed.extend(inputs);
        }
    }
    for chart in
        inventory.application_charts.roots.iter().filter(|chart| inventory.is_relevant(chart))
    {
        roots.extend([whole(chart, ARGO_CD)]);
    }
    // A chart that contains its own Application has only one meaning if it has no other values.
    for definition in
        inventory.deployers.iter().filter(|found| found.kind.deployer().has_destinations())
    {
        if let Some(chart) = inventory.find_chart(&definition.file)
            && !definition.is_from_chart
            && definition.values_files.iter().all(|file| split_path(file) == (chart, "values.yaml"))
            && !inventory.deployers.iter().any(|other| {
                inventory.find_chart(&other.file) != Some(chart)
                    && other.targets.iter().any(|target| target == chart)
            })
        {
            roots.extend([whole(chart, definition.kind.deployer())]);
        }
    }
    let mut files: BTreeMap<&String, &'static dyn Deployer> = definitions
        .iter()
        .map(|definition| (&definition.file, definition.kind.deployer()))
        .collect();
    files.retain(|file, _| !deployed.contains(file.as_str()) && !withdrawn.contains(*file));
    let mut included = HashSet::new();
    for root in
        inventory.root_kustomizations().filter(|root| !deployed.contains(root.file.as_str()))
    {
        if let Some(deployer) = root.inputs.iter().find_map(|path| files.get(path)) {
            roots.extend([whole(root.directory(), *deployer)]);
            included.extend(&root.inputs);
        }
    }
    for (file, deployer) in files.into_iter().filter(|(file, _)| !included.contains(file)) {
        let directory = split_path(file).0;
        let entries = Vec::new();
        let root = roots.entry(directory.to_owned()).or_insert(DeployerRoot { deployer, entries });
        // A file that the kustomization beside it does not list is not deployed.
        if root.entries.first().is_none_or(|entry| entry != directory) {
            root.entries.push(file.clone());
        }
    }
    roots
}

/// Lists the files that a definition deploys from one of its targets, unless that is a chart.
pub(crate) fn list_target_inputs<'t>(
    tree: &'t FileTree,
    inventory: &'t SourceInventory,
    definition: &Definition,
    target: &String,
) -> Vec<&'t str> {
    if inventory.chart_directories.contains(target) {
        return Vec::new();
    }
    let mut inputs = inventory.list_inputs(tree, target);
    if definition.shallow_targets.contains(target) {
        inputs.retain(|file| split_path(file).0 == target);
    }
    inputs
}

impl ManifestLoader<'_> {
    /// Follows the deployers, builds each kustomization that no other includes, and reads the other files.
    ///
    /// The result is one landscape, unless several roots define the same object, or the
    /// deployers name several destinations.
    pub(crate) fn discover(
        &mut self,
        directories: &[String],
    ) -> Result<Vec<LandscapeManifests>, SourceError> {
        let revisions = self.revisions();
        let mut roots: BTreeMap<String, Revisions<LoadedSources>> = BTreeMap::new();
        let mut deployer_paths = Revisions::both(BTreeSet::new());
        let mut outputs = Vec::new();
        self.cache.is_discovering = true;
        for &revision in &revisions {
            let side = revision.side();
            deployer_paths[side] = self.find_withdrawn(revision);
            let inventory = self.inventory(revision, "");
            for (root, DeployerRoot { deployer, entries }) in
                find_roots(revision.tree, &inventory, &deployer_paths[side])
            {
                if directories.iter().any(|directory| is_within(&root, directory)) {
                    self.cache.landscape = landscape_name(split_path(&root).1);
                    let walked = DeployerWalk::load(self, revision, deployer, &entries, None);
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
        self.cache.landscape.clear();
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
        self.pair_renamed_roots(&mut roots);
        let undeployed = self.find_undeployed_sources(&roots);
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
                let deployed = self.identities(&deployed);
                let mut objects = dropped
                    .clone()
                    .flat_map(|path| object_identities(&revision.tree.read_lossy(path)));
                objects.any(|object| deployed.contains(&object))
            };
            if !skipped.is_empty() && (revision.is_head || is_replaced()) {
                skipped.extend(dropped.cloned());
            }
            skipped.extend(undeployed[side].iter().cloned());
            for directory in directories {
                let manifests = self.discover_manifests(revision, directory, skipped.clone());
                shared[side].manifests.extend(manifests);
            }
        }
        self.resolve_failures(None, false)?;
        let clusters = self.find_conflicting(&roots);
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
                ..self.assemble(None, shared)
            }]);
        }
        let mut landscapes = Vec::new();
        for (root, name) in &clusters {
            let mut sides = roots.remove(root).unwrap_or_default();
            let deployed = list_files(&sides.new);
            for (side, shared) in [(&mut sides.old, &shared.old), (&mut sides.new, &shared.new)] {
                let own = side.manifests.len();
                side.extend(shared);
                // A path that names no landscape is shared by all of them.
                let others = side.manifests.split_off(own).into_iter().filter(|input| {
                    let mut parts = self.sources.get(input.file).place().split('/');
                    let owner = parts.find(|part| clusters.values().any(|name| name == part));
                    owner.is_none_or(|owner| owner == name)
                });
                side.manifests.extend(others);
            }
            landscapes.push(LandscapeManifests {
                deployed_together: deployed.into_iter().collect(),
                ..self.assemble(Some(name.clone()), sides)
            });
        }
        Ok(landscapes)
    }

    /// Compares a root that only the base has with the new root that shares the most objects with it.
    fn pair_renamed_roots(&self, roots: &mut BTreeMap<String, Revisions<LoadedSources>>) {
        let only_in = |side: Side| -> Vec<(String, BTreeSet<ObjectIdentity>)> {
            let roots = roots.iter().filter(|(_, sides)| {
                self.base.is_some() && sides[side.other()].deployer_paths.is_empty()
            });
            roots
                .map(|(root, sides)| (root.clone(), self.identities(&sides[side].manifests)))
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
        &self,
        roots: &BTreeMap<String, Revisions<LoadedSources>>,
    ) -> BTreeMap<String, String> {
        let mut owners: BTreeMap<(Side, ObjectIdentity), BTreeSet<&str>> = BTreeMap::new();
        for (root, sides) in roots.iter().filter(|_| roots.len() > 1) {
            for side in Side::BOTH {
                for identity in self.identities(&sides[side].manifests) {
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
            let is_unique =
                conflicting.iter().filter(|other| split_path(other).1 == last).count() == 1;
            landscape_name(if is_unique { last } else { root })
        };
        conflicting.iter().map(|root| ((*root).to_owned(), name(root))).collect()
    }

    pub(crate) fn identities(&self, manifests: &[InputFile]) -> BTreeSet<ObjectIdentity> {
        let texts = manifests.iter().map(|input| self.sources.get(input.file).text());
        texts.flat_map(object_identities).collect()
    }

    fn discover_manifests(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        mut skipped: HashSet<String>,
    ) -> Vec<InputFile> {
        let revisions = self.revisions();
        let inventories: Vec<_> =
            revisions.iter().map(|other| self.inventory(*other, directory)).collect();
        let inventory = self.inventory(revision, directory);
        // A kustomization that had Gardener objects in either revision is built in both.
        let has_objects = |directory: &str| {
            revisions.iter().zip(&inventories).any(|(other, inventory)| {
                let root = inventory.kustomizations.get(directory);
                root.is_some_and(|root| inventory.builds_gardener_objects(other.tree, root))
            })
        };
        let is_built = |root: &&Kustomization| {
            !skipped.contains(&root.file)
                && (self.options.allow_remote && root.has_remote_reference()
                    || has_objects(root.directory()))
        };
        let roots: Vec<&Kustomization> = inventory.root_kustomizations().filter(is_built).collect();
        let mut manifests = Vec::new();
        for root in roots {
            manifests.extend(self.render_kustomization(revision, root.directory()));
            skipped.extend(root.inputs.iter().cloned());
            // A file that was dropped from a kustomization is no longer deployed, even if it still exists.
            let previous = inventories.get(1).filter(|_| revision.is_head);
            let previous = previous.and_then(|base| base.kustomizations.get(root.directory()));
            skipped.extend(previous.into_iter().flat_map(|root| root.inputs.iter().cloned()));
        }
        skipped.extend(inventory.fragments.iter().cloned());
        manifests.extend(self.load_plain(revision, directory, &skipped));
        manifests.extend(self.load_templates(revision, directory, &skipped));
        manifests
    }
}
