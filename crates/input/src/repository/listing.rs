//! Builds a [`FileTree`] from a commit, a work tree or a directory.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_base::threads::lock;

use crate::repository::git::{Commit, GitError, Repository};
use crate::repository::tree::{FileStorage, FileTree, SkipReason, TreeEntry};
use crate::repository::walk::{SkippedFiles, UnsafeIgnoreFile, walk_directory};
use crate::repository::{
    Origin, find_secret_files, find_skipped_tracked_files, is_within, join_path, split_path,
};

const SYMLINK_MODE: &str = "120000";
const SUBMODULE_MODE: &str = "160000";
const MAX_LINK_LENGTH: u64 = 4096;
/// Limits the revisions that manifests can make cpcap open, since each needs a process of git and a listing.
const MAX_REVISIONS: usize = 64;
const MAX_LINK_DEPTH: usize = 16;
/// Limits the files that links add, because nested directory links multiply them.
const MAX_LINKED_FILES: usize = 200_000;

impl FileTree {
    pub fn from_commit(
        repository: &Repository,
        commit: &Commit,
        max_file_size: u64,
    ) -> Result<Self, GitError> {
        repository.reject_unsafe_files()?;
        let mut builder = TreeBuilder::new(repository, max_file_size);
        builder.tree.label = Some(commit.label.clone());
        builder.tree.origin = Arc::new(Origin::new(repository, Some(&commit.name)));
        builder.add_commit(repository, &commit.id, "")?;
        Ok(builder.finish())
    }

    /// Lists a branch, tag or commit of the same repository, if this clone has it.
    pub(crate) fn open_revision(&self, name: &str) -> Option<Arc<Self>> {
        let mut revisions = lock(&self.revisions);
        let is_allowed = revisions.len() < MAX_REVISIONS;
        let open = || {
            let mut commit = is_allowed.then(|| self.origin.resolve(name))??;
            commit.label = name.trim_start_matches("refs/tags/").to_owned();
            let tree = Self::from_commit(&self.origin.repository, &commit, self.max_file_size);
            tree.ok().map(Arc::new)
        };
        revisions.entry(name.to_owned()).or_insert_with(open).clone()
    }

    /// Lists tracked files, and untracked files that git does not ignore. Files outside a sparse
    /// checkout come from the index.
    pub fn from_work_tree(repository: &Repository, max_file_size: u64) -> Result<Self, GitError> {
        repository.reject_unsafe_files()?;
        let mut builder = TreeBuilder::new(repository, max_file_size);
        builder.add_work_tree(repository, "")?;
        Ok(builder.finish())
    }

    /// Lists a directory, which need not be in a checkout, without the untracked files that git ignores.
    pub fn from_directory(root: &Path, max_file_size: u64) -> Result<Self, UnsafeIgnoreFile> {
        let mut builder = TreeBuilder::new(&Repository::at(root), max_file_size);
        let listing = walk_directory(root, SkippedFiles::Ignored, |_| true)?;
        for file in listing.paths.iter().chain(&find_skipped_tracked_files(&listing, root)) {
            if let Some(path) = builder.tree.relative_path(file).filter(|path| !path.is_empty()) {
                builder.add_from_disk(&path, None);
            }
        }
        for error in listing.errors {
            if let ignore::Error::WithPath { path, err } = error
                && let Some(path) = builder.tree.relative_path(&path)
            {
                builder.skip(&path, SkipReason::Unreadable(err.to_string()), None);
            }
        }
        let root = root.canonicalize().unwrap_or_default();
        let paths: Vec<_> = builder.tree.entries.keys().map(|path| root.join(path)).collect();
        let mut entries: Vec<_> = builder.tree.entries.values_mut().collect();
        for index in find_secret_files(&paths) {
            entries[index].is_secret = true;
        }
        Ok(builder.finish())
    }
}

struct TreeBuilder {
    tree: FileTree,
    /// Symbolic links and their targets as written.
    links: Vec<(String, String)>,
    /// Caches which directories are reached through a symbolic link.
    linked_directories: HashMap<String, bool>,
}

/// Parses git's `FIELD FIELD ...<TAB>PATH<NUL>` records.
fn parse_records(listing: &str) -> impl Iterator<Item = (Vec<&str>, &str)> {
    let records = listing.split('\0').filter_map(|record| record.split_once('\t'));
    records.map(|(fields, path)| (fields.split(' ').collect(), path))
}

/// The output of `git ls-files -v --stage --modified --others -z`.
#[derive(Default)]
struct WorkTreeListing<'a> {
    /// The status, mode, ID and stage of each tracked file, and its path.
    index: Vec<(Vec<&'a str>, &'a str)>,
    modified: HashSet<&'a str>,
    untracked: Vec<&'a str>,
}

impl<'a> WorkTreeListing<'a> {
    fn parse(output: &'a str) -> Self {
        let mut listing = Self::default();
        for record in output.split_terminator('\0') {
            if let Some(path) = record.strip_prefix("? ") {
                listing.untracked.push(path);
                continue;
            }
            for (fields, path) in parse_records(record) {
                // A modified file is listed a second time, with this status.
                if fields[0].eq_ignore_ascii_case("C") {
                    listing.modified.insert(path);
                } else {
                    listing.index.push((fields, path));
                }
            }
        }
        listing
    }
}

/// Returns the checkout that has `commit` of the submodule at `path`, which may have moved since.
fn find_submodule(repository: &Repository, path: &str, commit: &str) -> Option<Repository> {
    let open = |path: &str| {
        repository.submodule(path).filter(|submodule| submodule.resolve(commit).is_ok())
    };
    open(path).or_else(|| {
        let index = repository.text(&["ls-files", "--stage", "-z"]).ok()?;
        let mut submodules =
            parse_records(&index).filter(|(fields, _)| fields[0] == SUBMODULE_MODE);
        submodules.find_map(|(_, path)| open(path))
    })
}

impl TreeBuilder {
    fn new(repository: &Repository, max_file_size: u64) -> Self {
        Self {
            tree: FileTree {
                root: repository.root.clone(),
                label: None,
                max_file_size,
                nested_checkouts: Vec::new(),
                displaced_submodules: Vec::new(),
                origin: Arc::new(Origin::new(repository, None)),
                revisions: Arc::default(),
                entries: BTreeMap::new(),
            },
            links: Vec::new(),
            linked_directories: HashMap::new(),
        }
    }

    fn insert(&mut self, path: &str, storage: FileStorage, id: Option<&str>) {
        self.tree.entries.insert(path.to_owned(), TreeEntry::new(storage, id));
    }

    fn skip(&mut self, path: &str, reason: SkipReason, id: Option<&str>) {
        self.insert(path, FileStorage::Unavailable(reason), id);
    }

    /// Adds the files of a commit. `prefix` is empty, or the path of a submodule followed by `/`.
    fn add_commit(
        &mut self,
        repository: &Repository,
        commit: &str,
        prefix: &str,
    ) -> Result<(), GitError> {
        let blobs = Arc::new(repository.clone());
        let listing = repository.text(&["ls-tree", "-r", "-z", "--full-tree", commit])?;
        repository.prefetch(commit);
        for (fields, name) in parse_records(&listing) {
            let [mode, _, id] = fields[..] else { continue };
            let path = format!("{prefix}{name}");
            if mode != SUBMODULE_MODE {
                self.add_blob(&blobs, &path, mode, id);
            } else if find_submodule(repository, name, id).is_none_or(|submodule| {
                self.add_commit(&submodule, id, &format!("{path}/")).is_err()
            }) {
                self.skip(&path, SkipReason::MissingSubmodule, Some(id));
            }
        }
        self.read_attributes(repository, parse_records(&listing).map(|(_, name)| name), prefix)
    }

    fn add_blob(&mut self, blobs: &Arc<Repository>, path: &str, mode: &str, id: &str) {
        if mode != SYMLINK_MODE {
            self.insert(path, FileStorage::Git(Arc::clone(blobs)), Some(id));
        } else if let Ok(Some(target)) = blobs.read_blob(id, MAX_LINK_LENGTH) {
            self.links.push((path.to_owned(), String::from_utf8_lossy(&target).into_owned()));
        } else {
            self.skip(path, SkipReason::UnresolvedLink, Some(id));
        }
    }

    fn add_work_tree(&mut self, repository: &Repository, prefix: &str) -> Result<(), GitError> {
        let blobs = Arc::new(repository.clone());
        let args =
            ["ls-files", "-v", "--stage", "--modified", "--others", "--exclude-standard", "-z"];
        let listing = repository.text(&args)?;
        let WorkTreeListing { index, modified, untracked } = WorkTreeListing::parse(&listing);
        let is_sparse = index.iter().any(|(fields, _)| fields[0].eq_ignore_ascii_case("S"));
        if is_sparse {
            repository.prefetch("HEAD");
        }
        for &(ref fields, name) in &index {
            let [status, mode, id, _] = fields[..] else {
                continue;
            };
            let path = format!("{prefix}{name}");
            // Any status other than `H` means that git does not compare the file with the index.
            let is_clean = status == "H" && !modified.contains(name);
            if mode == SUBMODULE_MODE {
                match repository.submodule(name) {
                    Some(submodule) => {
                        self.add_work_tree(&submodule, &format!("{path}/"))?;
                        if !submodule.resolve("HEAD").is_ok_and(|commit| commit.id == id) {
                            self.tree.displaced_submodules.push(path);
                        }
                    }
                    None => self.skip(&path, SkipReason::MissingSubmodule, Some(id)),
                }
            } else if is_clean && mode == SYMLINK_MODE {
                // With `core.symlinks=false`, the file on disk only contains the target's name.
                self.add_blob(&blobs, &path, mode, id);
            } else if !self.add_from_disk(&path, is_clean.then_some(id))
                && (is_clean || status.eq_ignore_ascii_case("S"))
            {
                self.add_blob(&blobs, &path, mode, id);
            }
        }
        for name in &untracked {
            match name.strip_suffix('/') {
                Some(name) => self.tree.nested_checkouts.push(format!("{prefix}{name}")),
                None => self.add_untracked(&format!("{prefix}{name}")),
            }
        }
        let tracked = index.iter().map(|(_, name)| *name);
        self.read_attributes(repository, tracked.chain(untracked), prefix)
    }

    fn add_untracked(&mut self, path: &str) {
        self.add_from_disk(path, None);
        if let Some(entry) = self.tree.entries.get_mut(path) {
            entry.is_untracked = true;
        }
    }

    /// Adds a file or link, and returns whether it exists.
    fn add_from_disk(&mut self, path: &str, id: Option<&str>) -> bool {
        if self.is_linked_directory(split_path(path).0) {
            return false;
        }
        let absolute = self.tree.root.join(path);
        match absolute.symlink_metadata() {
            Ok(metadata) if metadata.is_file() => self.insert(path, FileStorage::Disk, id),
            Ok(metadata) if metadata.is_symlink() => {
                let target = absolute.read_link().unwrap_or_default();
                self.links.push((
                    path.to_owned(),
                    target.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"),
                ));
            }
            Err(_) if id.is_none() && path.contains(char::REPLACEMENT_CHARACTER) => {
                self.skip(
                    path,
                    SkipReason::Unreadable("its name is not valid UTF-8".to_owned()),
                    None,
                );
            }
            Err(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
                self.skip(path, error.into(), None);
            }
            _ => return false,
        }
        true
    }

    fn is_linked_directory(&mut self, directory: &str) -> bool {
        if let Some(is_linked) = self.linked_directories.get(directory) {
            return *is_linked;
        }
        let is_linked = !directory.is_empty()
            && (self.tree.root.join(directory).is_symlink()
                || self.is_linked_directory(split_path(directory).0));
        self.linked_directories.insert(directory.to_owned(), is_linked);
        is_linked
    }

    /// Marks the files that git converts between the repository and the work tree.
    fn read_attributes<'n>(
        &mut self,
        repository: &Repository,
        names: impl Iterator<Item = &'n str>,
        prefix: &str,
    ) -> Result<(), GitError> {
        let names: Vec<&str> = names.collect();
        let attributes =
            repository.read_attributes(&names).map_err(|error| GitError::Process(error.into()))?;
        let converts_all = repository.settings().converts_line_endings;
        for (name, attributes) in names.into_iter().zip(attributes) {
            if let Some(entry) = self.tree.entries.get_mut(&format!("{prefix}{name}")) {
                entry.filter_path = attributes.has_filter.then(|| name.to_owned());
                entry.is_secret = attributes.is_secret;
                entry.is_stored_with_lf = attributes.is_text.unwrap_or(converts_all);
            }
        }
        Ok(())
    }

    /// Replaces each link with the files that it points to. Links never resolve outside the tree.
    fn finish(mut self) -> FileTree {
        let limit = self.tree.entries.len() + MAX_LINKED_FILES;
        let mut unresolved = std::mem::take(&mut self.links);
        let mut directories = Vec::new();
        // Each round resolves one more level of links that point to, or contain, other links.
        for _ in 0..MAX_LINK_DEPTH {
            let count = self.tree.entries.len();
            unresolved.append(&mut directories);
            unresolved.retain(|(link, target)| {
                let is_resolved = self.tree.entries.len() < limit && self.expand_link(link, target);
                if is_resolved && !self.tree.contains(link) {
                    directories.push((link.clone(), target.clone()));
                }
                !is_resolved
            });
            if self.tree.entries.len() == count {
                break;
            }
        }
        for (link, target) in &unresolved {
            self.skip(link, SkipReason::UnresolvedLink, Some(target));
        }
        self.tree
    }

    fn expand_link(&mut self, link: &str, target: &str) -> bool {
        let Some(target) = join_path(split_path(link).0, target) else {
            return false;
        };
        // A link to one of its parent directories leads to no new files.
        if is_within(link, &target) {
            return link != target;
        }
        let mut copies = Vec::new();
        for file in self.tree.files_in(&target) {
            let mut entry = self.tree.entries[file].clone();
            entry.link_target.get_or_insert_with(|| file.to_owned());
            copies.push((format!("{link}{}", &file[target.len()..]), entry));
        }
        let exists = !copies.is_empty();
        self.tree.entries.extend(copies);
        exists
    }
}
