//! Fails for a deployer's object that does not parse, because the objects that it deploys are missing.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::secrets::mentions_secrets;

use super::{ManifestLoader, Revision};
use crate::landscapes::deployers::Definition;
use crate::landscapes::error::{RenderError, SourceFailure};
use crate::landscapes::loading::loader::renderings::JobResult;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, is_within, split_path};

impl ManifestLoader<'_> {
    /// Examines the files that are deployed from `entries`. One matters only if it names a source
    /// of Gardener objects.
    pub(crate) fn reject_damaged_deployers(
        &mut self,
        revision: Revision<'_>,
        entries: &[String],
        inventory: &SourceInventory,
    ) {
        let mut damaged = inventory.damaged_deployers.clone();
        damaged.retain(|(_, target)| inventory.is_needed(target));
        damaged.dedup_by(|one, other| one.0 == other.0);
        if damaged.is_empty() {
            return;
        }
        let applied = list_applied_files(revision.tree, entries, inventory);
        for (path, target) in &damaged {
            // A build that has read the file has failed already.
            if applied.contains(path.as_str()) && self.is_unrendered(path) {
                self.reject_file(revision, path, target);
            }
        }
    }

    /// Examines the files in `directory`, any of which may be a deployer's starting point. A
    /// comparison reports those that the change edits as gaps.
    pub(crate) fn reject_damaged_roots(&mut self, revision: Revision<'_>, directory: &str) {
        let inventory = self.inventory(revision, "");
        for (path, target) in &inventory.damaged_deployers {
            let is_reported = |failure: &SourceFailure| {
                failure.file == *path && failure.is_head == revision.is_head
            };
            if is_within(path, directory)
                && inventory.is_needed(target)
                && !inventory.fragments.contains(path)
                && self.is_unrendered(path)
                && (self.base.is_none() || !self.is_changed(path))
                && !self.cache.failures.iter().any(is_reported)
            {
                self.reject_file(revision, path, target);
            }
        }
    }

    fn reject_file(&mut self, revision: Revision<'_>, path: &str, target: &str) {
        let tree = revision.tree;
        let Ok(input) = self.read(revision, path, false) else { return };
        if tree.files_in(target).iter().any(|file| mentions_secrets(&tree.read_lossy(file))) {
            self.sources.mark_as_feeding_secrets(input.file);
        }
        let job = RenderJob::copy(path, "");
        let rendering = self
            .is_original(revision)
            .then(|| self.describe_rendering(&job, Arc::from([input.file]), JobResult::Refused));
        self.cache.failures.push(SourceFailure {
            changed_inputs: Vec::new(),
            rendering,
            fingerprint: path.to_owned(),
            is_head: revision.is_head,
            is_changed: self.is_changed(path),
            file: path.to_owned(),
            error: RenderError::InvalidYaml(path.to_owned()),
        });
    }
}

/// Follows the objects of deployers as they are written, since a walk skips those that lead to nothing.
fn list_applied_files<'t>(
    tree: &'t FileTree,
    entries: &'t [String],
    inventory: &'t SourceInventory,
) -> HashSet<&'t str> {
    let mut applied = HashSet::new();
    let mut targets: Vec<(&String, bool)> = entries.iter().map(|entry| (entry, false)).collect();
    let mut definitions: Vec<&Definition> =
        inventory.deployers.iter().chain(&inventory.other_deployers).collect();
    while !targets.is_empty() {
        for (target, is_shallow) in targets.drain(..) {
            let files = inventory.list_inputs(tree, target).into_iter();
            applied.extend(files.filter(|file| !is_shallow || split_path(file).0 == target));
        }
        for definition in
            definitions.extract_if(.., |definition| applied.contains(definition.file.as_str()))
        {
            let directories = definition
                .targets
                .iter()
                .filter(|target| !inventory.chart_directories.contains(*target));
            targets.extend(
                directories.map(|target| (target, definition.shallow_targets.contains(target))),
            );
        }
    }
    applied
}
