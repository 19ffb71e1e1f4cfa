//! Path operations.

use std::path::{Component, Path, PathBuf};

use ignore::gitignore::Gitignore;

/// Whether `patterns` match `path` or one of its parent directories.
pub(crate) fn matches_patterns(patterns: &Gitignore, path: &Path) -> bool {
    let path = normalize_path(path);
    !patterns.is_empty()
        && path.starts_with(patterns.path())
        && patterns.matched_path_or_any_parents(&path, path.is_dir()).is_ignore()
}

/// Returns the root of the git checkout that contains `directory`.
pub(crate) fn find_checkout_root(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|path| path.join(".git").exists())
}

/// Removes `.` and `..` components without resolving symlinks.
pub(crate) fn normalize_path(path: &Path) -> PathBuf {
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
