//! The files of a git revision, a work tree or a plain directory, behind one interface.
//!
//! Paths are relative to the root and use `/`. The root itself is the empty string.

mod base;
mod batch;
mod confinement;
mod filters;
mod git;
mod listing;
mod origin;
mod settings;
mod tracked;
mod tree;
mod walk;

pub(crate) use base::NewerCommits;
pub use base::find_base;
pub use confinement::Confinement;
pub(crate) use filters::find_secret_files;
pub use git::{Commit, Repository, ref_names};
pub(crate) use origin::{Origin, normalize_url};
pub(crate) use tracked::find_skipped_tracked_files;
pub use tree::FileTree;
pub(crate) use tree::SkipReason;
pub use walk::{SkippedFiles, walk_directory};

/// Resolves `path` against `directory`. Returns `None` if it is absolute or leaves the root.
pub(crate) fn join_path(directory: &str, path: &str) -> Option<String> {
    if path.starts_with('/') || cfg!(windows) && path.contains([':', '\\']) {
        return None;
    }
    let mut parts = Vec::new();
    for part in directory.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." => {
                parts.pop()?;
            }
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

/// Splits a path into its directory and file name.
pub fn split_path(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// Returns the directories that contain `path`, starting with the root.
pub(crate) fn list_parents(path: &str) -> impl Iterator<Item = &str> {
    std::iter::once("").chain(path.match_indices('/').map(|(end, _)| &path[..end]))
}

/// Returns whether `path` is `directory` or is inside it.
pub(crate) fn is_within(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory);
    directory.is_empty() || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns whether the name of a file, or of one of its directories, starts with a dot.
pub(crate) fn is_hidden(path: &str) -> bool {
    path.split('/').any(|part| part.starts_with('.'))
}

/// Returns whether a path has the wildcards of a glob.
pub(crate) fn is_pattern(path: &str) -> bool {
    path.contains(['*', '?', '['])
}

pub fn is_manifest_name(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, extension)| {
        ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
    })
}
