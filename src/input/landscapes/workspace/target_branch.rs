//! Accounts for the commits that only the target branch has.

use super::{Workspace, parse_config};
use crate::analysis::landscape::InputFile;
use crate::base::revisions::Revisions;
use crate::input::landscapes::coverage::moved_target::{
    TargetChange, find_changed_object, find_target_change, note_moved_target,
};
use crate::input::landscapes::coverage::other_landscapes::LandscapeSettings;
use crate::input::landscapes::loading::manifests::LandscapeManifests;
use crate::input::landscapes::scanning::inventory::{ReferencedNames, list_referenced_names};
use crate::input::repository::{FileTree, NewerCommits, Repository};

impl Workspace<'_> {
    /// Notes that the target branch has moved. That is a gap if both branches change an object.
    pub(crate) fn note_newer_commits(
        &mut self,
        repository: &Repository,
        commits: &NewerCommits,
        landscapes: &mut [LandscapeManifests],
        context: &LandscapeManifests,
    ) {
        let manifests: Vec<InputFile> =
            landscapes.iter().flat_map(|landscape| &landscape.new).copied().collect();
        let referenced = list_referenced_names(&manifests, self.loader.sources);
        let changes_objects = landscapes.iter().chain([context]).any(|landscape| {
            find_changed_object(&landscape.old, &landscape.new, &referenced, self.loader.sources)
                .is_some()
        });
        let change = changes_objects
            .then(|| self.compare_target(repository, commits, &referenced))
            .flatten();
        note_moved_target(&mut self.loader, commits, change.as_ref());
        landscapes[0].gaps.append(&mut self.loader.take_gaps());
    }

    fn compare_target(
        &self,
        repository: &Repository,
        commits: &NewerCommits,
        referenced: &ReferencedNames,
    ) -> Option<TargetChange> {
        let Ok(tip) = FileTree::from_commit(repository, &commits.tip, self.args.max_file_size)
        else {
            return Some(TargetChange::Unknown);
        };
        let config =
            self.config_files.old.as_ref().map(|path| parse_config(tip.read_lossy(path)).0);
        // Both revisions are loaded with one `exclude`, which hides what another one brings in.
        if let Some(((old, _), new)) = self.base_config.as_ref().zip(config.as_ref())
            && !old
                .exclude
                .iter()
                .all(|pattern| new.exclude.iter().any(|kept| kept.value == pattern.value))
        {
            return Some(TargetChange::Unknown);
        }
        let tip_landscapes = config.as_ref().map_or(&[][..], |config| &config.landscapes);
        // The change may be the one that adds the settings.
        let settings = Revisions::new(self.base_landscapes(), tip_landscapes).map(|landscapes| {
            if landscapes.is_empty() {
                LandscapeSettings { landscapes: self.landscapes, directory: &self.config_directory }
            } else {
                LandscapeSettings { landscapes, directory: self.base_config_directory() }
            }
        });
        find_target_change(
            &self.loader,
            &tip,
            settings,
            self.args.landscapes.landscape.as_deref(),
            referenced,
        )
    }
}
