//! Finds the directories of plain manifests that `init` proposes as landscapes.
//!
//! Besides the directories that define the same object, a directory beside them becomes a landscape
//! if it has its own CloudProfile and Shoots.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::object::ObjectKind;

use crate::landscapes::files::content::{ObjectIdentity, object_identities};
use crate::landscapes::init::proposed_policy::is_example_directory;
use crate::landscapes::loading::naming::landscape_name;
use crate::repository::{FileTree, is_within, list_parents, split_path};

/// The directories of each landscape, by its name.
pub(super) type LandscapeDirectories<'t> = BTreeMap<String, Vec<&'t str>>;

/// The files that define each object.
struct Definitions<'t>(BTreeMap<ObjectIdentity, BTreeSet<&'t str>>);

/// Names are unique within a landscape, so directories that define the same object belong to
/// different ones. Copies in examples and in `create_only` directories are no reason to propose any.
pub(super) fn find_landscape_directories<'t>(
    tree: &FileTree,
    files: &[&'t str],
    create_only: &[&str],
) -> LandscapeDirectories<'t> {
    let definitions = Definitions::read(tree, files);
    let mut directories = definitions.find_separating_directories();
    let is_example = |directory: &str| {
        is_example_directory(directory) || create_only.iter().any(|path| is_within(directory, path))
    };
    if directories.iter().filter(|directory| !is_example(directory)).count() < 2 {
        return LandscapeDirectories::new();
    }
    let parents: BTreeSet<&str> = directories.iter().map(|path| split_path(path).0).collect();
    let siblings: BTreeSet<&str> = files
        .iter()
        .flat_map(|file| list_parents(file).skip(1))
        .filter(|directory| parents.contains(split_path(directory).0))
        .collect();
    // A sibling that needs nothing from the others is a landscape too. Any other one is shared.
    directories.extend(siblings.into_iter().filter(|sibling| definitions.is_complete(sibling)));
    let ancestors: BTreeSet<&str> =
        directories.iter().flat_map(|path| list_parents(path)).collect();
    name_directories(directories.difference(&ancestors).copied(), &definitions)
}

/// `profiles/dev` and `shoots/dev` are the landscape `dev`. If `dev/eu` and `live/eu` define the same
/// object, they are named by their whole paths.
fn name_directories<'t>(
    directories: impl Iterator<Item = &'t str>,
    definitions: &Definitions<'_>,
) -> LandscapeDirectories<'t> {
    let mut namesakes = LandscapeDirectories::new();
    for directory in directories {
        namesakes.entry(landscape_name(split_path(directory).1)).or_default().push(directory);
    }
    let mut landscapes = LandscapeDirectories::new();
    for (name, directories) in namesakes {
        let is_one_landscape = !definitions.is_repeated_across(&directories);
        for directory in directories {
            let name = if is_one_landscape { name.clone() } else { landscape_name(directory) };
            landscapes.entry(name).or_default().push(directory);
        }
    }
    landscapes
}

impl<'t> Definitions<'t> {
    fn read(tree: &FileTree, files: &[&'t str]) -> Self {
        let mut definitions: BTreeMap<ObjectIdentity, BTreeSet<&str>> = BTreeMap::new();
        for file in files {
            for object in object_identities(&tree.read_lossy(file)) {
                definitions.entry(object).or_default().insert(file);
            }
        }
        Self(definitions)
    }

    /// Returns, for each copy of a repeated object, the outermost directory with no other copy.
    fn find_separating_directories(&self) -> BTreeSet<&'t str> {
        let mut directories = BTreeSet::new();
        for copies in self.0.values().filter(|copies| copies.len() > 1) {
            let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
            for parent in copies.iter().flat_map(|file| list_parents(file)) {
                *counts.entry(parent).or_default() += 1;
            }
            let separate = |file: &&'t str| list_parents(file).find(|parent| counts[parent] == 1);
            // A copy without a directory of its own is a duplicate, which `lint` reports.
            let separated: Option<Vec<&str>> = copies.iter().map(separate).collect();
            directories.extend(separated.into_iter().flatten());
        }
        directories
    }

    /// Returns whether a directory has both a CloudProfile and a Shoot.
    fn is_complete(&self, directory: &str) -> bool {
        [ObjectKind::CloudProfile, ObjectKind::Shoot].into_iter().all(|kind| {
            let mut objects = self.0.iter().filter(|(object, _)| object.0 == kind);
            objects.any(|(_, copies)| has_copy(directory, copies))
        })
    }

    fn is_repeated_across(&self, directories: &[&str]) -> bool {
        self.0.values().any(|copies| {
            directories.iter().filter(|directory| has_copy(directory, copies)).count() > 1
        })
    }
}

fn has_copy(directory: &str, copies: &BTreeSet<&str>) -> bool {
    copies.iter().any(|file| is_within(file, directory))
}
