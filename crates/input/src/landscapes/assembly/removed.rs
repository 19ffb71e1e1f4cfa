//! Finds the objects that a change deletes together with their landscape.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::revisions::Revisions;

use crate::landscapes::assembly::revisions::assemble;
use crate::landscapes::files::content::ObjectIdentity;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::rendering::rendered::link_rendered_revisions;

/// A landscape that the change keeps or adds.
pub(crate) struct RemainingLandscape<'m> {
    pub manifests: &'m LandscapeManifests,
    /// Whether it has an export in common with the removed landscape.
    pub is_same_garden: bool,
}

/// Loads a landscape that only the base configures, if the newer revision no longer defines some
/// of its objects. The others count as unchanged.
pub(crate) fn load_removed(
    loader: &mut ManifestLoader<'_>,
    directory: &str,
    landscape: &LandscapeConfig,
    remaining: &[RemainingLandscape<'_>],
) -> Option<LandscapeManifests> {
    let old = load_landscape(loader, loader.base_revision()?, directory, landscape, false);
    let unlisted = load_landscape(loader, loader.head_revision(), directory, landscape, false);
    // Sources that are gone do not render, and the landscape no longer has to be complete.
    loader.cache.failures.clear();
    loader.cache.is_repair = false;
    loader.take_gaps();
    let mut successors = unlisted.manifests;
    loader.add_embedded(&mut successors);
    for other in remaining {
        // An object that another garden already had only shares the name.
        let namesakes = if other.is_same_garden {
            BTreeSet::new()
        } else {
            loader.identities(&other.manifests.old)
        };
        let is_successor = |input: &&InputFile| !defines_only(loader, **input, &namesakes);
        successors.extend(other.manifests.new.iter().filter(is_successor));
    }
    let defined = loader.identities(&successors);
    let mut unchanged = LoadedSources::default();
    unchanged.extend(&old);
    let mut manifests =
        assemble(loader, Some(landscape.name.clone()), Revisions::new(old, unchanged));
    manifests.new.retain(|input| defines_only(loader, *input, &defined));
    if manifests.new.len() == manifests.old.len() {
        return None;
    }
    // A file may lose only some of its objects.
    let mut missing = &loader.identities(&manifests.old) - &loader.identities(&manifests.new);
    for input in successors {
        let objects = loader.identities(&[input]);
        if !objects.is_disjoint(&missing) {
            missing = &missing - &objects;
            manifests.new.push(input);
        }
    }
    link_rendered_revisions(&manifests.old, &manifests.new, loader.sources);
    manifests.is_removed = true;
    Some(manifests)
}

fn defines_only(
    loader: &ManifestLoader<'_>,
    input: InputFile,
    objects: &BTreeSet<ObjectIdentity>,
) -> bool {
    loader.identities(&[input]).is_subset(objects)
}
