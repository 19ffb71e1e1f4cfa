//! How the manifests were loaded, and where to look for files that were left out.

use crate::inputs;
use crate::repository::{FileTree, is_within};
use crate::settings::relative_path;

/// How the manifests were loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LoadMode {
    /// As plain files, without running a renderer.
    Plain,
    /// By rendering the sources that were found.
    Discovered,
    /// From the `landscapes` section.
    Configured,
    /// From one of several configured landscapes.
    Selected,
}

/// The part of a tree to search for gaps.
#[derive(Clone, Copy)]
pub(crate) struct GapSearch<'a> {
    pub mode: LoadMode,
    pub directory: &'a str,
    /// The directory that suggested paths are relative to.
    pub config_directory: &'a str,
    /// The paths that the user asked about. Empty means all.
    pub selected: &'a [String],
}

impl GapSearch<'_> {
    pub(crate) fn selects(&self, path: &str) -> bool {
        self.selected.is_empty() || self.selected.iter().any(|selected| is_within(path, selected))
    }

    /// Spells `path` as the configuration file would.
    pub(crate) fn config_path(&self, tree: &FileTree, path: &str) -> String {
        inputs::format_path(&relative_path(
            &tree.root.join(self.config_directory),
            &tree.root.join(path),
        ))
    }
}
