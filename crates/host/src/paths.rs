//! Path operations.

use std::path::{Component, Path, PathBuf};

use ignore::gitignore::Gitignore;

/// Whether `patterns` match `path` or one of its parent directories.
pub fn matches_patterns(patterns: &Gitignore, path: &Path) -> bool {
    let path = normalize_path(path);
    !patterns.is_empty()
        && path.starts_with(patterns.path())
        && patterns.matched_path_or_any_parents(&path, path.is_dir()).is_ignore()
}

/// Like [`matches_patterns`] for the normalized path of a file, without asking the file system.
pub fn matches_file(patterns: &Gitignore, path: &Path) -> bool {
    path.starts_with(patterns.path())
        && patterns.matched_path_or_any_parents(path, false).is_ignore()
}

/// Returns the root of the git checkout that contains `directory`.
pub fn find_checkout_root(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|path| path.join(".git").exists())
}

/// Removes `.` and `..` components without resolving symlinks.
pub fn normalize_path(path: &Path) -> PathBuf {
    let mut out = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir if out.file_name().is_some() => drop(out.pop()),
            other => out.push(other),
        }
    }
    out
}

/// Makes a path from the command line absolute, and resolves the links to directories on its way.
///
/// A link inside the checkout stays, because a pull request controls it, and so does one that is
/// part of `cwd`.
pub fn resolve_argument(cwd: &Path, path: impl AsRef<Path>) -> PathBuf {
    follow_links(cwd.to_owned(), path.as_ref(), cwd)
}

/// Returns a value that is equal for all spellings of a path from the command line.
pub fn identify_path(cwd: &Path, path: impl AsRef<Path>) -> PathBuf {
    normalize_path(&resolve_argument(cwd, path))
}

fn follow_links(mut resolved: PathBuf, path: &Path, cwd: &Path) -> PathBuf {
    for part in path.components() {
        resolved.push(part);
        // A cycle of links is no directory, so the recursion ends.
        if !cwd.starts_with(&resolved)
            && let Ok(target) = resolved.read_link()
            && resolved.is_dir()
            && !is_link_in_checkout(&resolved, cwd)
        {
            resolved.pop();
            resolved = follow_links(resolved, &target, cwd);
        }
    }
    resolved
}

fn is_link_in_checkout(link: &Path, cwd: &Path) -> bool {
    let Some(root) = find_checkout_root(cwd).and_then(|root| root.canonicalize().ok()) else {
        return false;
    };
    link.parent()
        .and_then(|parent| parent.canonicalize().ok())
        .is_none_or(|parent| parent.starts_with(root))
}

/// The maximum length of a symlink chain, as on Linux.
const MAX_SYMLINKS: usize = 40;

/// Yields `path`, followed by each target in its chain of symlinks.
pub(super) fn symlink_chain(path: &Path) -> impl Iterator<Item = PathBuf> {
    let follow = |link: &PathBuf| Some(link.with_file_name(link.read_link().ok()?));
    std::iter::successors(Some(path.to_path_buf()), follow).take(MAX_SYMLINKS + 1)
}

/// Whether a file holds the view settings that the macOS Finder writes into any directory.
pub fn is_finder_metadata(path: &str) -> bool {
    path.rsplit('/').next() == Some(".DS_Store")
}
