//! Finds the manifests that the selected files and directories are, or become.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::{FileId, Sources};

use super::feeding::{narrow_to_fed, narrow_to_subchart};
use crate::inputs::absolute_name;
use crate::landscapes::files::content::contains_gardener_objects;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::workspace::Workspace;
use crate::repository::FileTree;

pub(super) struct SelectedPaths<'a> {
    /// The directories in the tree, from its root.
    pub directories: Vec<String>,
    /// The same for files, with the targets of links among them.
    pub files: Vec<String>,
    absolute_directories: Vec<&'a Path>,
    /// Each absolute path that leads to a selected file, with the path that selects it.
    absolute_files: HashMap<String, String>,
    all: &'a [PathBuf],
}

/// What the landscapes have for the selected paths.
#[derive(Default)]
pub(super) struct FoundManifests {
    in_directories: HashSet<FileId>,
    /// The manifests that are selected files, and all output of the jobs that read one.
    of_files: Vec<FileId>,
    /// The absolute paths of the selected files that a landscape uses.
    pub used_paths: HashSet<String>,
    /// The paths that no landscape uses.
    pub other_paths: Vec<PathBuf>,
    has_empty_release: bool,
}

impl<'a> SelectedPaths<'a> {
    pub(super) fn new(paths: &'a [PathBuf], tree: &FileTree) -> Self {
        let mut selected = Self {
            directories: Vec::new(),
            files: Vec::new(),
            absolute_directories: Vec::new(),
            absolute_files: HashMap::new(),
            all: paths,
        };
        for path in paths {
            let relative = tree.relative_path(path);
            if path.is_dir() {
                selected.absolute_directories.push(path);
                selected.directories.extend(relative);
                continue;
            }
            let name = absolute_name(path);
            selected.absolute_files.insert(name.clone(), name.clone());
            if let Some(relative) = relative.filter(|relative| tree.contains(relative)) {
                let target = tree.real_path(&relative).to_owned();
                if target != relative {
                    let absolute = absolute_name(&tree.root.join(&target));
                    selected.absolute_files.entry(absolute).or_insert(name);
                    selected.files.push(target);
                }
                selected.files.push(relative);
            }
        }
        selected
    }

    pub(super) fn has_file(&self, absolute: &str) -> bool {
        self.absolute_files.contains_key(absolute)
    }

    pub(super) fn has_directory_of(&self, absolute: &str) -> bool {
        self.absolute_directories.iter().any(|directory| Path::new(absolute).starts_with(directory))
    }

    pub(super) fn contains(&self, absolute: &str) -> bool {
        self.has_file(absolute) || self.has_directory_of(absolute)
    }

    /// Whether a landscape may use one of the paths. No renderer is started to find out.
    pub(super) fn may_be_deployed(
        &self,
        read: &[InputFile],
        workspace: &mut Workspace<'_>,
    ) -> bool {
        let loader = &workspace.loader;
        let mut files = self.files.clone();
        files.retain(|path| !loader.is_excluded(path));
        let has_objects = read
            .iter()
            .map(|input| loader.sources.get(input.file))
            .any(|source| self.has_file(source.path()) && contains_gardener_objects(source.text()));
        if !self.directories.is_empty() || !files.is_empty() && has_objects {
            return true;
        }
        let is_deployed = workspace.lists_landscapes() && !files.is_empty()
            || files.iter().any(|path| workspace.may_be_deployed(path));
        workspace.allow_surveys(true);
        is_deployed
    }

    /// Keeps one manifest for a selected file and the links to it, as a search for plain files does.
    pub(super) fn drop_links(
        &self,
        landscape: &mut LandscapeManifests,
        tree: &FileTree,
        sources: &Sources,
    ) {
        if self.files.is_empty() {
            return;
        }
        let list_path =
            |input: &InputFile| tree.relative_path(Path::new(sources.get(input.file).path()));
        let selected: HashSet<&String> = self.files.iter().collect();
        let mut originals: HashSet<String> = landscape.new.iter().filter_map(list_path).collect();
        originals.retain(|path| selected.contains(path));
        landscape.new.retain(|input| {
            list_path(input).is_none_or(|path| {
                let target = tree.real_path(&path);
                target == path || !originals.contains(target)
            })
        });
    }

    pub(super) fn find_manifests(
        &self,
        landscapes: &[LandscapeManifests],
        sources: &Sources,
    ) -> FoundManifests {
        let mut found = self.find_by_files(landscapes, sources);
        // Beside an empty release, manifests that no landscape lists are read as plain files.
        let has_gaps = landscapes.iter().any(|landscape| !landscape.gaps.is_empty());
        for path in self.all {
            let is_used = if self.absolute_directories.contains(&path.as_path()) {
                let manifests = find_in_directory(path, landscapes, sources);
                found.in_directories.extend(&manifests);
                !manifests.is_empty()
            } else {
                found.used_paths.contains(&absolute_name(path))
            };
            if is_used {
                continue;
            }
            if !has_gaps && renders_nothing(path, sources) {
                found.has_empty_release = true;
                found.used_paths.insert(absolute_name(path));
            } else {
                found.other_paths.push(path.clone());
            }
        }
        found
    }

    fn find_by_files(
        &self,
        landscapes: &[LandscapeManifests],
        sources: &Sources,
    ) -> FoundManifests {
        let mut found = FoundManifests::default();
        if self.absolute_files.is_empty() {
            return found;
        }
        let mut record = |file: &FileId| {
            let path = self.absolute_files.get(sources.get(*file).path());
            found.used_paths.extend(path.cloned());
            path.is_some()
        };
        // The objects of a job share one list of origins, so its address is a cheap memoisation key.
        let mut jobs = HashMap::new();
        for input in landscapes.iter().flat_map(|landscape| &landscape.new) {
            let origins = sources.get(input.file).rendered_from().unwrap_or_default();
            let is_fed = *jobs
                .entry(origins.as_ptr())
                .or_insert_with(|| origins.iter().filter(|file| record(file)).count() > 0);
            if record(&input.file) || is_fed {
                found.of_files.push(input.file);
            }
        }
        found
    }
}

impl FoundManifests {
    pub(super) fn is_empty(&self) -> bool {
        self.in_directories.is_empty() && self.of_files.is_empty() && !self.has_empty_release
    }

    /// Lists the manifests without asking a renderer which of its objects a file feeds.
    pub(super) fn list_candidates(&self) -> HashSet<FileId> {
        self.in_directories.iter().chain(&self.of_files).copied().collect()
    }

    pub(super) fn select(&self, paths: &SelectedPaths<'_>, sources: &Sources) -> HashSet<FileId> {
        let mut fed = self.of_files.clone();
        fed.retain(|file| !self.in_directories.contains(file));
        let inputs: HashSet<&str> = paths.absolute_files.keys().map(String::as_str).collect();
        narrow_to_fed(&mut fed, &inputs, sources);
        self.in_directories.iter().copied().chain(fed).collect()
    }
}

/// Returns the path of a manifest from the root, or that of its target if it is a link.
pub(super) fn find_real_path(
    input: InputFile,
    tree: &FileTree,
    sources: &Sources,
) -> Option<String> {
    let path = tree.relative_path(Path::new(sources.get(input.file).path()))?;
    Some(tree.real_path(&path).to_owned())
}

fn find_in_directory(
    directory: &Path,
    landscapes: &[LandscapeManifests],
    sources: &Sources,
) -> Vec<FileId> {
    let find = |path: &Path| -> Vec<FileId> {
        landscapes.iter().flat_map(|landscape| landscape.files_in(path, sources)).collect()
    };
    let mut files = find(directory);
    // The path may be a link within the repository, whose target the sources name.
    if files.is_empty()
        && let Ok(target) = directory.canonicalize()
    {
        files = find(&target);
    }
    narrow_to_subchart(&mut files, directory, sources);
    files
}

/// Whether a release without objects has an input in `path`. Its templates are no plain files.
pub(crate) fn renders_nothing(path: &Path, sources: &Sources) -> bool {
    let empty = sources
        .renderings
        .iter()
        .filter(|rendering| rendering.is_helm && rendering.output.is_empty());
    empty
        .flat_map(|rendering| rendering.inputs.iter())
        .any(|file| Path::new(sources.get(*file).path()).starts_with(path))
}
