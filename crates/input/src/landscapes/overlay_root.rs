//! Finds the files that the build of a directory may read.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_host::CliResult;
use cpcap_host::paths::normalize_path;

use crate::landscapes::files::content::{list_at, parse_documents};
use crate::landscapes::workspace::open_work_tree;
use crate::repository::{FileTree, Repository};

/// Opens the tree of `cwd` if it has `directory`, and otherwise the one that `directory` belongs to.
pub(super) fn open_enclosing_tree(
    directory: &Path,
    cwd: &Path,
    max_file_size: u64,
) -> CliResult<FileTree> {
    if directory.starts_with(cwd) {
        let tree = open_work_tree(cwd, max_file_size)?;
        let is_nested = |checkout: &String| directory.starts_with(tree.root.join(checkout));
        if !tree.nested_checkouts.iter().any(is_nested) {
            return Ok(tree);
        }
    }
    open_work_tree(&enclose_bases(directory, cwd), max_file_size)
}

/// Whether a kustomization builds on files that no tree has: those above `cwd`, outside of git.
pub(crate) fn has_unreachable_base(overlay: &Path, cwd: &Path) -> bool {
    let limit = find_common_ancestor(overlay, cwd);
    list_references(overlay).iter().any(|path| !path.starts_with(&limit))
        && Repository::discover(overlay).is_err()
}

/// Returns the lowest directory that has `overlay` and the files that it builds on.
///
/// A kustomization must not widen what cpcap reads beyond the user's choice. So a reference counts
/// only if it stays within the directory that has both `overlay` and `cwd`.
fn enclose_bases(overlay: &Path, cwd: &Path) -> PathBuf {
    let limit = find_common_ancestor(overlay, cwd);
    let mut root = overlay.to_owned();
    let mut seen = HashSet::new();
    let mut pending = vec![overlay.to_owned()];
    while let Some(path) = pending.pop() {
        if path.starts_with(&limit) && path.exists() && seen.insert(path.clone()) {
            root = find_common_ancestor(&root, &path);
            pending.extend(list_references(&path));
        }
    }
    // The root of the file system is too large to list.
    if root.parent().is_some() { root } else { overlay.to_owned() }
}

fn find_common_ancestor(first: &Path, second: &Path) -> PathBuf {
    first.ancestors().find(|ancestor| second.starts_with(ancestor)).unwrap_or(first).to_owned()
}

/// Lists the resources and components of the kustomization in a directory, if it has one.
fn list_references(directory: &Path) -> Vec<PathBuf> {
    let mut files = KUSTOMIZATION_FILE_NAMES.iter().map(|name| directory.join(name));
    let text = files.find(|file| file.is_file()).and_then(|file| fs::read_to_string(file).ok());
    let mut paths = Vec::new();
    for document in parse_documents(&text.unwrap_or_default()) {
        for list in ["/resources", "/bases", "/components"] {
            let names = list_at(&document, list).iter().filter_map(|name| name.as_str());
            paths.extend(names.map(|name| normalize_path(&directory.join(name))));
        }
    }
    paths
}
