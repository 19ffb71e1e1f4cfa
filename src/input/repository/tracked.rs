//! Finds tracked files that a directory search skips because they match `.gitignore`.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use crate::host::paths::find_checkout_root;
use crate::input::repository::git::tracked_ignored_files;
use crate::input::repository::{is_hidden, is_manifest_name};

/// Returns the tracked files in `root` that are not hidden and were not `visited`.
///
/// git is only run if the search skipped a manifest or a subdirectory of one of `directories`.
pub(crate) fn skipped_tracked_files(
    root: &Path,
    directories: &[PathBuf],
    visited: &HashSet<PathBuf>,
) -> Vec<PathBuf> {
    let mut children = directories
        .iter()
        .flat_map(|directory| directory.read_dir().into_iter().flatten().flatten());
    let was_skipped = |child: std::fs::DirEntry| {
        let name = child.file_name().to_string_lossy().into_owned();
        !name.starts_with('.')
            && !visited.contains(&child.path())
            && (is_manifest_name(&name) || child.path().is_dir())
    };
    if find_checkout_root(root).is_none() || !children.any(was_skipped) {
        return Vec::new();
    }
    tracked_ignored_files(root)
        .into_iter()
        .filter(|name| !is_hidden(name))
        .map(|name| root.join(name))
        .collect()
}
