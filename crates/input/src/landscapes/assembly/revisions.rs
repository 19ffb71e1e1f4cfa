//! Pairs the two revisions of one landscape.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::revisions::Revisions;

use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::overlaps::find_repeated;
use crate::landscapes::loading::placeholders::classify_markers;
use crate::landscapes::rendering::rendered::link_rendered_revisions;
use crate::landscapes::unit_changes::unit_gaps::compare_units;

/// Combines the newer and the older revision of a landscape.
pub(crate) fn assemble(
    loader: &mut ManifestLoader<'_>,
    name: Option<String>,
    Revisions { old, mut new }: Revisions<LoadedSources>,
) -> LandscapeManifests {
    let units = compare_units(loader, &old, &mut new);
    let repeated = find_repeated(loader, &old.releases, &new.releases);
    let [new, old] = [new, old].map(|LoadedSources { mut manifests, .. }| {
        let mut seen = HashSet::new();
        manifests.retain(|input| seen.insert(input.file));
        loader.add_embedded(&mut manifests);
        manifests
    });
    if loader.base.is_some() {
        link_rendered_revisions(&old, &new, loader.sources);
        classify_markers(loader, &old, &new);
    }
    loader.report_helm_features(Revisions::new(&old, &new));
    loader.report_encrypted_objects(&new);
    LandscapeManifests {
        name,
        deployed_together: new.iter().map(|input| input.file).collect(),
        old,
        new,
        gaps: Vec::new(),
        apply_mode: None,
        units: Arc::new(units),
        repeated,
        is_removed: false,
    }
}
