//! Walks a directory without the files that git ignores, and refuses ignore files that are unsafe to read.

use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::{fmt, fs};

use cpcap_host::CliError;
use cpcap_host::disk::reject_special_file;
use ignore::{DirEntry, Walk, WalkBuilder};

use crate::repository::Confinement;

/// The files that git, Helm or Flux reads as settings.
const TOOL_SETTINGS: [&str; 4] = [".gitattributes", ".gitmodules", ".helmignore", ".sourceignore"];

/// An ignore file, or a similar one, whose reading might never end.
#[derive(Clone, Debug)]
pub struct UnsafeIgnoreFile {
    pub path: PathBuf,
    pub reason: String,
}

impl fmt::Display for UnsafeIgnoreFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot read {}: {}", self.path.display(), self.reason)
    }
}

impl std::error::Error for UnsafeIgnoreFile {}

impl From<UnsafeIgnoreFile> for CliError {
    fn from(error: UnsafeIgnoreFile) -> Self {
        Self::operation(error)
    }
}

/// Which files a walk leaves out. `.ignore` files have no effect, because git does not read them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum SkippedFiles {
    None,
    /// `.git`, and the files that match git's ignore rules.
    Ignored,
    IgnoredAndHidden,
}

#[derive(Default)]
pub struct DirectoryListing {
    /// The files, links and directories, starting with the root.
    pub paths: Vec<PathBuf>,
    pub(super) directories: Vec<PathBuf>,
    pub errors: Vec<ignore::Error>,
}

impl DirectoryListing {
    fn new(walk: Walk) -> Self {
        let mut listing = Self::default();
        for entry in walk {
            match entry {
                Ok(entry) => {
                    if is_directory(&entry) {
                        listing.directories.push(entry.path().to_owned());
                    }
                    listing.paths.push(entry.into_path());
                }
                Err(error) => listing.errors.push(error),
            }
        }
        listing
    }
}

/// Lists `root` and everything below it that `is_wanted`. Links to directories are not followed.
pub fn walk_directory(
    root: &Path,
    skipped: SkippedFiles,
    is_wanted: impl Fn(&Path) -> bool + Send + Sync + 'static,
) -> Result<DirectoryListing, UnsafeIgnoreFile> {
    let mut builder = WalkBuilder::new(root);
    if skipped == SkippedFiles::None {
        builder.standard_filters(false).filter_entry(move |entry| is_wanted(entry.path()));
        return Ok(DirectoryListing::new(builder.build()));
    }
    let real_root = root.canonicalize().unwrap_or_else(|_| root.to_owned());
    let confinement = Confinement::new(&real_root);
    for directory in real_root.ancestors() {
        check_ignore_files(directory, &confinement)?;
    }
    let failure = Arc::new(OnceLock::new());
    let first_failure = Arc::clone(&failure);
    // The walker reads the ignore files of a directory only after this has accepted it.
    builder.filter_entry(move |entry| {
        if entry.file_name() == ".git" || !is_wanted(entry.path()) {
            return false;
        }
        check_entry(entry, &confinement).map_err(|error| first_failure.set(error)).is_ok()
    });
    builder.ignore(false).hidden(skipped == SkippedFiles::IgnoredAndHidden);
    let listing = DirectoryListing::new(builder.build());
    match failure.get() {
        Some(failure) => Err(failure.clone()),
        None => Ok(listing),
    }
}

fn is_directory(entry: &DirEntry) -> bool {
    entry.file_type().is_some_and(|kind| kind.is_dir())
}

fn check_entry(entry: &DirEntry, confinement: &Confinement) -> Result<(), UnsafeIgnoreFile> {
    if is_directory(entry) {
        return check_ignore_files(entry.path(), confinement);
    }
    if TOOL_SETTINGS.iter().any(|name| entry.file_name() == *name) {
        check_file(entry.path())?;
    }
    Ok(())
}

fn check_ignore_files(directory: &Path, confinement: &Confinement) -> Result<(), UnsafeIgnoreFile> {
    if let Some(git_directory) = find_git_directory(directory) {
        check_file(&git_directory.join("info/exclude"))?;
        check_file(&git_directory.join("info/attributes"))?;
    }
    let gitignore = directory.join(".gitignore");
    check_file(&gitignore)?;
    // A pull request could link to a file in `/proc`, which looks regular and has no end.
    if gitignore.is_symlink() && gitignore.is_file() && confinement.check(&gitignore).is_err() {
        let reason = "it links out of the repository; replace it with a copy".to_owned();
        return Err(UnsafeIgnoreFile { path: gitignore, reason });
    }
    Ok(())
}

fn check_file(path: &Path) -> Result<(), UnsafeIgnoreFile> {
    reject_special_file(path)
        .map_err(|error| UnsafeIgnoreFile { path: path.to_owned(), reason: error.to_string() })
}

/// Returns the directory with git's own files, if `checkout` is the root of one. The work trees of a
/// repository share it.
fn find_git_directory(checkout: &Path) -> Option<PathBuf> {
    let entry = checkout.join(".git");
    let metadata = entry.metadata().ok()?;
    if !metadata.is_file() {
        return Some(entry);
    }
    let link = fs::read_to_string(entry).ok()?;
    let own = checkout.join(link.strip_prefix("gitdir: ")?.trim_end());
    let common = fs::read_to_string(own.join("commondir")).unwrap_or_default();
    Some(own.join(common.trim_end()))
}
