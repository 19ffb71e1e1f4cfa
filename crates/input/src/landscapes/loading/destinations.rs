//! Assigns the clusters that Argo CD deploys to to landscapes.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::config::file::{ManifestSource, NAME};
use cpcap_base::sort::StableSort as _;

use crate::landscapes::deployers::{Deployer, normalize_destination};
use crate::landscapes::loading::installations::{
    RootOutput, find_separate_roots, list_object_units,
};
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::naming::landscape_name;
use crate::landscapes::loading::roots::{DeployerRoot, find_roots};
use crate::landscapes::loading::walk::{DeployerWalk, WalkResult};
use crate::landscapes::loading::withdrawn::find_withdrawn;
use crate::repository::{is_within, split_path};

/// Loads what the Applications in `path` deploy to `selected`, or else to their only destination.
pub(crate) fn load_applications(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    deployer: &'static dyn Deployer,
    path: &str,
    selected: Option<&str>,
    variables: Option<&[(String, String)]>,
) -> LoadedSources {
    let withdrawn = find_withdrawn(loader, revision);
    let mut roots = find_roots(revision.tree, &loader.inventory(revision, ""), &withdrawn);
    roots.retain(|directory, root| is_within(directory, path) && root.deployer.has_destinations());
    let mut entries: Vec<String> = roots.into_values().flat_map(|root| root.entries).collect();
    if entries.is_empty() && !path.is_empty() {
        entries.push(path.to_owned());
    }
    let WalkResult(parts) = DeployerWalk::load(loader, revision, deployer, &entries, variables);
    loader.reject_damaged_roots(revision, path);
    let mut result = LoadedSources::default();
    let mut names = Vec::new();
    let selected = selected.map(normalize_destination);
    for (destination, mut loaded) in parts {
        let unit = list_object_units(&loaded).next();
        let is_selected =
            selected.zip(destination.as_deref()).is_none_or(|(selected, name)| selected == name);
        let Some((destination, unit)) = destination.zip(unit) else {
            // A ConfigMap in another cluster is not the one that a Shoot refers to.
            let has_neighbors = loaded.units.iter().any(|unit| !unit.apply.neighbors.is_empty());
            if has_neighbors && !is_selected {
                loaded.manifests.clear();
            }
            result.extend(&loaded);
            continue;
        };
        let known = loader.cache.destinations.entry(destination.clone());
        let known = known.or_default();
        known.is_selected |= is_selected && revision.is_head;
        known.file.clone_from(&unit.file);
        let texts =
            loaded.manifests.iter().map(|input| loader.sources.get(input.file).text().to_owned());
        known.texts[revision.side()].extend(texts);
        if is_selected {
            names.push((destination, unit.file.clone()));
            result.extend(&loaded);
        }
    }
    names.stable_sort_by_key(|(_, file)| loader.is_changed(file));
    if let [(first, _), .., (second, file)] = &names[..]
        && revision.is_head
    {
        let problem =
            format!("deploys to `{second}`, and other Applications of its landscape to `{first}`");
        let help = format!(
            "give each destination a landscape in {NAME}, with `argo-cd: {{path: PATH, destination: NAME}}`"
        );
        loader.add_gap(file, &problem, &help, true);
    }
    result
}

/// Reports the destinations that the sources lead to, but that none of them selects.
pub(crate) fn find_unselected_destinations(loader: &mut ManifestLoader<'_>) {
    for (name, known) in std::mem::take(&mut loader.cache.destinations) {
        if !known.is_selected && !known.texts.new.is_empty() {
            let problem = format!("deploys to `{name}`, which belongs to no landscape");
            let help =
                format!("add one with the source `argo-cd: {{path: PATH, destination: {name}}}`");
            loader.add_gap(&known.file, &problem, &help, known.texts.is_changed());
        }
    }
}

/// Returns a source for each destination with Gardener objects, by the name of its landscape.
pub(crate) fn propose_applications(
    loader: &mut ManifestLoader<'_>,
) -> BTreeMap<String, ManifestSource> {
    let revision = loader.head_revision();
    let mut outputs = Vec::new();
    let mut roots = find_roots(revision.tree, &loader.inventory(revision, ""), &BTreeSet::new());
    roots.retain(|_, root| root.deployer.has_destinations());
    for (root, DeployerRoot { deployer, entries }) in &roots {
        let parts = DeployerWalk::load(loader, revision, *deployer, entries, None).0;
        outputs.extend(parts.into_iter().map(|(destination, loaded)| RootOutput {
            root: root.clone(),
            destination,
            is_head: true,
            loaded,
        }));
    }
    loader.cache.failures.clear();
    let is_split = !find_separate_roots(&outputs).is_empty();
    let mut destinations: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for root in roots.keys() {
        // The whole repository, so that a new Application is found wherever it is.
        let path = if is_split { root.as_str() } else { "" };
        let root_outputs = outputs.iter().filter(|output| output.root == *root);
        let used = root_outputs.filter(|output| list_object_units(&output.loaded).next().is_some());
        let names = used.filter_map(|output| output.destination.as_deref());
        destinations.entry(path).or_default().extend(names);
    }
    let mut sources = BTreeMap::new();
    for (path, names) in destinations {
        let source = |destination: Option<&str>| ManifestSource::ArgoCd {
            path: path.to_owned(),
            destination: destination.map(str::to_owned),
        };
        let is_taken = sources.contains_key(&landscape_name(split_path(path).1));
        let label = if is_taken { path } else { split_path(path).1 };
        if names.len() > 1 {
            for name in names {
                sources.insert(landscape_name(&format!("{label}-{name}")), source(Some(name)));
            }
        } else {
            let only = if is_split { None } else { names.first().copied() };
            sources.insert(landscape_name(only.unwrap_or(label)), source(None));
        }
    }
    sources
}
