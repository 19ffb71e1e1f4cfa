//! A set of files whose contents are read on demand.

use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::fs::File;
use std::io::{self, Read};
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use cpcap_host::disk;
use cpcap_host::paths::{identify_path, is_finder_metadata};
use cpcap_host::process::ProcessError;

use crate::repository::git::Repository;
use crate::repository::{Confinement, Origin, is_manifest_name, is_within, split_path};
use crate::values;

/// Why the contents of a path are unavailable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SkipReason {
    TooLarge(u64),
    MissingSubmodule,
    UnresolvedLink,
    Filtered,
    Unreadable(String),
}

impl SkipReason {
    /// Describes how to make the contents available.
    pub(crate) fn help(&self) -> &'static str {
        match self {
            Self::TooLarge(_) => "raise the limit with --max-file-size",
            Self::MissingSubmodule => {
                "run `git submodule update --init --recursive` with full history"
            }
            Self::UnresolvedLink => "link to a file in the repository",
            Self::Filtered => {
                "unlock the repository, or install the filter and check the file out again"
            }
            Self::Unreadable(_) => "make the file readable",
        }
    }
}

impl fmt::Display for SkipReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLarge(limit) => write!(f, "it is larger than {}", values::format_size(*limit)),
            Self::MissingSubmodule => f.write_str("the submodule's commit is not available"),
            Self::UnresolvedLink => {
                f.write_str("the symbolic link is broken or leaves the repository")
            }
            Self::Filtered => {
                f.write_str("it is encoded by a git filter, such as git-crypt or LFS")
            }
            Self::Unreadable(reason) => f.write_str(reason),
        }
    }
}

impl std::error::Error for SkipReason {}

impl From<io::Error> for SkipReason {
    fn from(error: io::Error) -> Self {
        Self::Unreadable(disk::describe_io_error(&error))
    }
}

#[derive(Clone)]
pub(super) enum FileStorage {
    Disk,
    Git(Arc<Repository>),
    Memory(Arc<[u8]>),
    Unavailable(SkipReason),
}

#[derive(Clone)]
pub(super) struct TreeEntry {
    pub storage: FileStorage,
    /// The git object ID, unless the file is untracked or modified.
    pub id: Option<String>,
    /// The real path of a file that is reached through a symbolic link.
    pub link_target: Option<String>,
    /// For a file with a clean/smudge filter, its path within its own repository or submodule.
    pub filter_path: Option<String>,
    pub is_secret: bool,
    /// Whether git replaces CRLF when it stores the file, provided that it is text.
    pub is_stored_with_lf: bool,
    pub is_untracked: bool,
}

impl TreeEntry {
    pub(crate) fn new(storage: FileStorage, id: Option<&str>) -> Self {
        Self {
            storage,
            id: id.map(str::to_owned),
            link_target: None,
            filter_path: None,
            is_secret: false,
            is_stored_with_lf: false,
            is_untracked: false,
        }
    }
}

/// The files of one revision, with submodules and symbolic links expanded.
#[derive(Clone)]
pub struct FileTree {
    pub root: PathBuf,
    /// The name of the revision. `None` for files on disk.
    pub label: Option<String>,
    pub max_file_size: u64,
    /// Untracked git repositories in the work tree, whose files are not listed.
    pub nested_checkouts: Vec<String>,
    /// The submodules that are checked out at another commit than the index records.
    pub displaced_submodules: Vec<String>,
    pub origin: Arc<Origin>,
    /// The other revisions that have been opened, by name.
    pub(super) revisions: Arc<Mutex<HashMap<String, Option<Arc<Self>>>>>,
    pub(super) entries: BTreeMap<String, TreeEntry>,
}

impl FileTree {
    /// Gives `path`, and every link to it, other contents. Nothing is written.
    pub(crate) fn set_contents(&mut self, path: &str, bytes: Vec<u8>) {
        let entry = TreeEntry {
            is_stored_with_lf: self.is_stored_with_lf(path),
            is_secret: self.is_secret(path),
            ..TreeEntry::new(FileStorage::Memory(bytes.into()), None)
        };
        let path = self.real_path(path).to_owned();
        for link in self.entries.values_mut() {
            if link.link_target.as_ref() == Some(&path) {
                link.storage = entry.storage.clone();
                link.id = None;
            }
        }
        self.entries.insert(path, entry);
    }

    /// Makes a file also appear at `to`, as a link would. Nothing is written.
    pub(crate) fn add_copy(&mut self, from: &str, to: &str) {
        if let Some(mut entry) = self.entries.get(from).cloned() {
            entry.link_target.get_or_insert_with(|| from.to_owned());
            self.entries.insert(to.to_owned(), entry);
        }
    }

    /// Lists `path` itself if it is a file, or the files inside it, in order.
    pub fn files_in<'t>(&'t self, path: &str) -> Vec<&'t str> {
        let from = self.entries.range::<str, _>((Bound::Included(path), Bound::Unbounded));
        from.map(|(file, _)| file.as_str())
            .take_while(|file| file.starts_with(path))
            .filter(|file| is_within(file, path))
            .collect()
    }

    /// Lists the YAML and JSON files in `path`, and unavailable directories that may contain some.
    /// A link to a manifest in the same directory is omitted, because it would be a duplicate.
    pub(crate) fn manifests_in<'t>(&'t self, path: &str) -> Vec<&'t str> {
        let mut files = self.files_in(path);
        files.retain(|file| {
            let target = self.real_path(file);
            let is_alias = target != *file
                && is_manifest_name(target)
                && split_path(target).0 == split_path(file).0;
            *file == path
                || is_manifest_name(file) && !is_alias
                || self.is_unavailable_directory(file)
        });
        files
    }

    fn is_unavailable_directory(&self, path: &str) -> bool {
        match self.entries.get(path).map(|entry| &entry.storage) {
            Some(FileStorage::Unavailable(reason)) => {
                *reason == SkipReason::MissingSubmodule || self.root.join(path).is_dir()
            }
            _ => false,
        }
    }

    /// Returns whether `path` is a file, or a directory with files.
    pub fn has_files_in(&self, path: &str) -> bool {
        let prefix = format!("{path}/");
        let mut following = self.entries.range(prefix.clone()..);
        path.is_empty() && !self.entries.is_empty()
            || self.contains(path)
            || following.next().is_some_and(|(file, _)| file.starts_with(&prefix))
    }

    /// Returns the git object ID of a file, unless it is untracked or modified.
    pub fn object_id(&self, path: &str) -> Option<&str> {
        self.entries.get(path)?.id.as_deref()
    }

    /// Lists the files that were added, modified or deleted since `base`, in order.
    pub(crate) fn changed_files<'t>(&'t self, base: &'t Self) -> Vec<&'t str> {
        let deleted = base.entries.keys().filter(|path| !self.contains(path));
        let mut paths: Vec<&str> = self.entries.keys().chain(deleted).map(String::as_str).collect();
        paths.retain(|path| !base.is_unchanged(self, path) && !is_finder_metadata(path));
        paths.sort_unstable();
        paths
    }

    pub fn contains(&self, path: &str) -> bool {
        self.entries.contains_key(path)
    }

    pub(crate) fn is_untracked(&self, path: &str) -> bool {
        self.entries.get(path).is_some_and(|entry| entry.is_untracked)
    }

    /// Whether git decrypts a file, so that its values count as the data of a Secret.
    pub(crate) fn is_secret(&self, path: &str) -> bool {
        self.entries.get(path).is_some_and(|entry| entry.is_secret)
    }

    fn is_stored_with_lf(&self, path: &str) -> bool {
        self.entries.get(path).is_some_and(|entry| entry.is_stored_with_lf)
    }

    /// Resolves symbolic links in the path of a file.
    pub fn real_path<'t>(&'t self, path: &'t str) -> &'t str {
        self.entries.get(path).and_then(|entry| entry.link_target.as_deref()).unwrap_or(path)
    }

    /// Converts a normalized absolute path. Returns `None` if it is outside the tree.
    pub fn relative_path(&self, path: &Path) -> Option<String> {
        let path = path.strip_prefix(&self.root).ok()?.to_string_lossy();
        Some(path.replace(std::path::MAIN_SEPARATOR, "/"))
    }

    /// Like [`Self::relative_path`], for any path that is absolute or relative to `cwd`.
    pub fn locate(&self, path: impl AsRef<Path>, cwd: &Path) -> Option<String> {
        self.relative_path(&identify_path(cwd, path))
    }

    /// Returns whether `path` has the same contents in both trees, or exists in neither.
    pub fn is_unchanged(&self, other: &Self, path: &str) -> bool {
        match (self.entries.get(path), other.entries.get(path)) {
            (Some(left), Some(right)) => match (&left.id, &right.id) {
                (Some(left), Some(right)) => left == right,
                _ => self
                    .read_normalized(path)
                    .is_ok_and(|bytes| other.read_normalized(path) == Ok(bytes)),
            },
            (left, right) => left.is_none() && right.is_none(),
        }
    }

    /// Returns the ID of a file whose contents are exactly those that git stores under it.
    pub(crate) fn find_object_id(&self, path: &str) -> Option<&str> {
        let entry = self.entries.get(path).filter(|entry| entry.filter_path.is_none())?;
        entry.id.as_deref().filter(|_| !matches!(entry.storage, FileStorage::Unavailable(_)))
    }

    /// Reads a file as it would be checked out.
    pub(crate) fn read(&self, path: &str) -> Result<Vec<u8>, SkipReason> {
        self.read_up_to(path, self.max_file_size)
    }

    /// Like [`Self::read`], with the line endings that a commit has, and so a deployer sees.
    pub(crate) fn read_normalized(&self, path: &str) -> Result<Vec<u8>, SkipReason> {
        let bytes = self.read(path)?;
        if !self.is_stored_with_lf(path) || !bytes.contains(&b'\r') || bytes.contains(&0) {
            return Ok(bytes);
        }
        let kept = (0..bytes.len()).filter(|index| !bytes[*index..].starts_with(b"\r\n"));
        Ok(kept.map(|index| bytes[index]).collect())
    }

    /// Like [`Self::read`], with another size limit.
    pub fn read_up_to(&self, path: &str, limit: u64) -> Result<Vec<u8>, SkipReason> {
        let entry =
            self.entries.get(path).ok_or_else(|| io::Error::from(io::ErrorKind::NotFound))?;
        let bytes = match &entry.storage {
            FileStorage::Unavailable(reason) => return Err(reason.clone()),
            FileStorage::Disk => self.read_from_disk(self.real_path(path), limit)?,
            FileStorage::Memory(bytes) => bytes.to_vec(),
            FileStorage::Git(repository) => {
                let id = entry.id.as_deref().unwrap_or_default();
                let stored = repository.read_blob(id, limit)?.ok_or(SkipReason::TooLarge(limit))?;
                match &entry.filter_path {
                    None => stored,
                    Some(path) => {
                        repository.read_filtered(id, path, limit).map_err(|error| match error {
                            ProcessError::TooMuchOutput => SkipReason::TooLarge(limit),
                            _ => SkipReason::Filtered,
                        })?
                    }
                }
            }
        };
        // git passes the stored bytes through when the filter is not installed.
        let is_opaque = || {
            is_manifest_name(path)
                && !bytes.is_empty()
                && (bytes.contains(&0) || !bytes.contains(&b':'))
        };
        if bytes.starts_with(b"\0GITCRYPT")
            || bytes.starts_with(b"version https://git-lfs")
            || entry.filter_path.is_some() && is_opaque()
        {
            return Err(SkipReason::Filtered);
        }
        Ok(bytes)
    }

    /// Reads a file as text. An unavailable file is empty.
    pub(crate) fn read_lossy(&self, path: &str) -> String {
        cpcap_base::yaml::decode_text(self.read_normalized(path).unwrap_or_default())
            .unwrap_or_else(|(_, text)| text)
    }

    /// Reads a regular file from disk even if git ignores it, unless it resolves outside the root.
    pub(crate) fn read_ignored(&self, path: &str) -> Option<Vec<u8>> {
        let absolute = self.root.join(path);
        Confinement::at(&self.root).check(&absolute).ok()?;
        absolute.is_file().then(|| self.read_from_disk(path, self.max_file_size).ok())?
    }

    fn read_from_disk(&self, path: &str, limit: u64) -> Result<Vec<u8>, SkipReason> {
        let mut file = File::open(self.root.join(path))?;
        if file.metadata()?.len() > limit {
            return Err(SkipReason::TooLarge(limit));
        }
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        Ok(bytes)
    }
}
