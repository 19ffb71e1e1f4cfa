//! Adds the plain manifests to the landscapes that `init` proposes.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::messages::join_truncated;
use cpcap_base::config::file::ManifestSource;
use cpcap_base::model::object::ObjectKind;

use crate::landscapes::files::content::object_identities;
use crate::landscapes::init::grouping::ProposedLandscape;
use crate::landscapes::init::proposed_directories::LandscapeDirectories;
use crate::repository::{FileTree, is_within, split_path};

/// Turns `directories` into landscapes, and leaves in `plain` the files that are in none of them.
pub(super) fn take_plain_landscapes(
    directories: LandscapeDirectories<'_>,
    plain: &mut Vec<&str>,
    rendered: &HashSet<&str>,
) -> Vec<ProposedLandscape> {
    let mut landscapes = Vec::new();
    for (name, directories) in directories {
        let mut paths = Vec::new();
        for directory in directories {
            let files = plain.extract_if(.., |file| is_within(file, directory)).collect();
            if rendered.iter().any(|file| is_within(file, directory)) {
                paths.append(&mut plain_sources(files, rendered));
            } else {
                paths.push(directory);
            }
        }
        let sources = paths.into_iter().map(|path| ManifestSource::Path(path.to_owned())).collect();
        landscapes.push(ProposedLandscape { name, sources, objects: BTreeSet::new() });
    }
    landscapes
}

/// Returns the directories of plain manifests, or single files where a directory holds more.
pub(super) fn plain_sources<'t>(mut files: Vec<&'t str>, rendered: &HashSet<&str>) -> Vec<&'t str> {
    let mixed: HashSet<&str> = rendered
        .iter()
        .flat_map(|path| path.match_indices('/').map(move |(end, _)| &path[..end]))
        .collect();
    for path in &mut files {
        let directory = split_path(path).0;
        if !directory.is_empty() && !mixed.contains(directory) {
            *path = directory;
        }
    }
    files.sort_unstable();
    files.dedup();
    files
}

pub(super) fn add_plain_sources(landscapes: &mut [ProposedLandscape], plain: &[&str]) {
    let owners: Vec<Option<&str>> = plain.iter().map(|path| find_owner(path, landscapes)).collect();
    for ProposedLandscape { name, sources, .. } in landscapes {
        let mut proposed: Vec<&str> = Vec::new();
        for (path, owner) in plain.iter().zip(&owners) {
            if owner.is_none_or(|owner| owner == name)
                && !proposed.iter().any(|parent| is_within(path, parent))
            {
                sources.push(ManifestSource::Path((*path).to_owned()));
                proposed.push(path);
            }
        }
    }
}

/// Returns the landscape that a path names. Any other path is shared by all of them.
fn find_owner<'p>(path: &'p str, landscapes: &[ProposedLandscape]) -> Option<&'p str> {
    path.split('/').find(|part| landscapes.iter().any(|landscape| landscape.name == *part))
}

/// A CloudProfile that no other file repeats may be shared, or belong to a further landscape.
pub(super) fn describe_shared_profiles(
    tree: &FileTree,
    plain: &[&str],
    landscapes: &[ProposedLandscape],
) -> Option<String> {
    if landscapes.is_empty() {
        return None;
    }
    let has_profile = |path: &str| {
        let objects = object_identities(&tree.read_lossy(path));
        objects.iter().any(|object| object.0 == ObjectKind::CloudProfile)
    };
    let shared =
        plain.iter().filter(|path| find_owner(path, landscapes).is_none() && has_profile(path));
    let files: Vec<String> = shared.map(|path| format!("`{path}`")).collect();
    (!files.is_empty()).then(|| {
        format!(
            "every landscape gets the CloudProfiles in {}; move any that belong to another \
             installation to a landscape of their own",
            join_truncated(&files, 3, 3)
        )
    })
}
