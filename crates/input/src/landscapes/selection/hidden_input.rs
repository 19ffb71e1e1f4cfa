//! Decides whether the manifests that a search has found are all that a directory has.
//!
//! The searches in text only save discovery in a repository of plain manifests. They never decide
//! that an unread file has no user of a profile.

use std::collections::HashSet;

use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_base::config::file::NAME;
use cpcap_base::model::object::GROUP;
use cpcap_base::source::Source;
use cpcap_host::paths::matches_patterns;

use crate::inputs::absolute_name;
use crate::landscapes::deployers::has_deployer_marker;
use crate::landscapes::files::content::is_documentation;
use crate::landscapes::rendering::kustomize::is_plain_list;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::reader::InputReader;
use crate::repository::{FileTree, is_manifest_name, split_path};

/// Whether discovery may find other objects in `tree` than the `read` files have as they are written.
/// With `--no-config`, only an overlay among those counts.
pub fn has_hidden_input(
    tree: &FileTree,
    read: &[&Source],
    needs_users: bool,
    reader: &InputReader<'_>,
) -> bool {
    let has_overlay = read.iter().any(|source| is_overlay(source));
    if has_overlay || reader.options().file.no_config {
        return has_overlay;
    }
    if read.iter().any(|source| is_chart_or_deployer(source)) {
        return true;
    }
    let root = absolute_name(&tree.root);
    let read: HashSet<&str> = read
        .iter()
        .filter_map(|source| Some(source.path().strip_prefix(&root)?.trim_start_matches('/')))
        .collect();
    let is_unread = |path: &&str| {
        if read.contains(tree.real_path(path)) || is_documentation(path) {
            return false;
        }
        let absolute = tree.root.join(path);
        split_path(path).1 != NAME
            && !matches_patterns(reader.exclude(), &absolute)
            && !reader.exports().paths().iter().any(|export| absolute.starts_with(export))
    };
    let is_unreadable = |path: &str| {
        is_manifest_name(path) && tree.root.join(path).is_file() && tree.read(path).is_err()
    };
    let may_have_objects =
        |path: &str| needs_users || tree.read_lossy(path).contains(GROUP) || is_unreadable(path);
    let mut unread = tree.files_in("").into_iter().filter(is_unread);
    // Among the manifests, these are directories that cannot be listed.
    let mut unavailable = tree.manifests_in("").into_iter().filter(|path| !is_manifest_name(path));
    unread.any(|path| is_kustomization(path) || may_have_objects(path))
        || unavailable.any(|path| is_unread(&path))
}

fn is_overlay(source: &Source) -> bool {
    is_kustomization(source.path()) && !is_plain_list(source.text())
}

fn is_chart_or_deployer(source: &Source) -> bool {
    split_path(source.path()).1 == CHART_FILE || has_deployer_marker(source.text())
}
