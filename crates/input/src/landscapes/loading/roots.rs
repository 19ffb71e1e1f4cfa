//! Finds the deployer objects at which a deployment starts.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use crate::landscapes::deployers::{ARGO_CD, Definition, Deployer};
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, split_path};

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
    let mut definitions: Vec<_> =
        inventory.deployers.iter().chain(&inventory.suppliers.deployers).collect();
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
    for chart in inventory.deployer_charts.roots.iter().filter(|chart| inventory.is_relevant(chart))
    {
        roots.extend([whole(chart, ARGO_CD)]);
    }
    // A chart that contains its own Application has only one meaning if it has no other values.
    for definition in &inventory.deployers {
        if !definition.kind.deployer().has_destinations() {
            continue;
        }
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
