//! Proposes the sources that have no Gardener object, but supply one that a Shoot refers to.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::{LandscapeConfig, ManifestSource};

use crate::landscapes::init::grouping::ProposedLandscape;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::roots::find_roots;
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::scanning::inventory::list_referenced_names;

/// Adds those that no landscape reads yet. Each can refer to further objects.
pub(crate) fn add_supplier_sources(
    loader: &mut ManifestLoader<'_>,
    landscapes: &mut [ProposedLandscape],
) {
    let names: Vec<String> = landscapes.iter().map(|landscape| landscape.name.clone()).collect();
    let mut tried = BTreeSet::new();
    loop {
        let manifests: Vec<_> =
            landscapes.iter().flat_map(|landscape| load(loader, &landscape.sources)).collect();
        let referenced = list_referenced_names(&manifests, loader.sources);
        if !referenced.is_subset(&loader.cache.referenced.names) {
            let mut followed = loader.cache.referenced.clone();
            followed.names.extend(referenced);
            loader.cache.restart(LoaderCache::default());
            loader.cache.referenced = followed;
            continue;
        }
        let count = tried.len();
        for Candidate { file, source } in list_candidates(loader) {
            let cache = &loader.cache;
            let is_read = cache.loaded_paths.contains(&file)
                || cache.rendered_paths.contains(&file)
                || cache.deployer_paths.contains(&file);
            if is_read
                || !tried.insert(file.clone())
                || load(loader, std::slice::from_ref(&source)).is_empty()
            {
                continue;
            }
            // A path that names no landscape is shared by all of them.
            let owner = file.split('/').find(|part| names.iter().any(|name| name == part));
            for landscape in &mut *landscapes {
                if owner.is_none_or(|owner| owner == landscape.name) {
                    landscape.sources.push(source.clone());
                }
            }
        }
        if tried.len() == count {
            return;
        }
    }
}

/// Returns nothing if a source fails.
fn load(loader: &mut ManifestLoader<'_>, sources: &[ManifestSource]) -> Vec<InputFile> {
    let landscape = LandscapeConfig { sources: sources.to_vec(), ..LandscapeConfig::default() };
    let loaded = load_landscape(loader, loader.head_revision(), "", &landscape, false);
    let failures = std::mem::take(&mut loader.cache.failures);
    if failures.is_empty() { loaded.manifests } else { Vec::new() }
}

struct Candidate {
    /// A file that the source reads.
    file: String,
    source: ManifestSource,
}

/// Lists deployers, then kustomizations, then manifests, because each can include the next.
fn list_candidates(loader: &mut ManifestLoader<'_>) -> Vec<Candidate> {
    let inventory = loader.inventory(loader.head_revision(), "");
    let mut candidates = Vec::new();
    for root in find_roots(loader.head, &inventory, &BTreeSet::new()).into_values() {
        if root.deployer.has_destinations() {
            continue;
        }
        for entry in root.entries {
            let file = inventory
                .kustomizations
                .get(&entry)
                .map_or(&entry, |kustomization| &kustomization.file)
                .clone();
            candidates
                .extend(root.deployer.to_source(entry).map(|source| Candidate { file, source }));
        }
    }
    for root in inventory.root_kustomizations() {
        let source = ManifestSource::Kustomize(root.directory().to_owned());
        candidates.push(Candidate { file: root.file.clone(), source });
    }
    for file in inventory.neighbors.iter().map(|object| &object.file) {
        if !inventory
            .kustomizations
            .values()
            .any(|kustomization| kustomization.inputs.contains(file))
        {
            candidates
                .push(Candidate { file: file.clone(), source: ManifestSource::Path(file.clone()) });
        }
    }
    candidates.retain(|candidate| {
        inventory.suppliers.files.contains(&candidate.file)
            && !inventory.is_relevant(&candidate.file)
    });
    candidates
}
