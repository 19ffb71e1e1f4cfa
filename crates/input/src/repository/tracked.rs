//! Finds tracked files that a directory walk skips because they match `.gitignore`.

use std::collections::{BTreeSet, HashSet};
use std::fs::DirEntry;
use std::path::{Path, PathBuf};

use cpcap_host::paths::find_checkout_root;

use crate::repository::git::list_tracked_files;
use crate::repository::is_hidden;
use crate::repository::walk::DirectoryListing;

/// Returns the tracked files that the walk of `root` skipped, unless they are hidden. git does not
/// apply its ignore rules to those. It is only run in a checkout in which something was skipped.
pub(crate) fn find_skipped_tracked_files(listing: &DirectoryListing, root: &Path) -> Vec<PathBuf> {
    let visited: HashSet<&PathBuf> = listing.paths.iter().collect();
    let was_skipped = |child: DirEntry| {
        !is_hidden(&child.file_name().to_string_lossy()) && !visited.contains(&child.path())
    };
    let mut checkouts = BTreeSet::new();
    for directory in &listing.directories {
        if directory.read_dir().into_iter().flatten().flatten().any(was_skipped)
            && let Some(checkout) = find_checkout_root(directory)
        {
            checkouts.insert(if checkout.starts_with(root) { checkout } else { root });
        }
    }
    let mut files = Vec::new();
    for checkout in checkouts {
        let mut names = list_tracked_files(checkout, checkout != root);
        names.retain(|name| !is_hidden(name));
        files.extend(names.iter().map(|name| checkout.join(name)));
    }
    files.retain(|file| !visited.contains(file) && file.symlink_metadata().is_ok());
    files
}
