//! Accounts for the commits that only the target branch has, by loading them like a change.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::Configuration;
use cpcap_base::coverage::{TARGET_MISSING, TARGET_NEEDED};
use cpcap_base::progress::{Count, Step};
use cpcap_base::revisions::Revisions;
use cpcap_base::shell::quote_argument;
use cpcap_base::source::Sources;
use cpcap_compare::changed_files::Reach;

use super::{Workspace, list_releases, parse_config};
use crate::landscapes::coverage::moved_target::{
    TargetChange, find_changed_object, list_edited_sources, note_moved_target,
};
use crate::landscapes::files::content::is_documentation;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::scanning::inventory::{ReferencedNames, list_referenced_names};
use crate::repository::{FileTree, NewerCommits, Repository, is_within};

/// A target branch that has moved, and the settings to load it with.
pub struct MovedTarget<'a> {
    pub repository: &'a Repository,
    pub commits: &'a NewerCommits,
    /// The `with` paths of the configuration file, relative to `cwd`.
    pub context_paths: Vec<PathBuf>,
    pub cwd: &'a Path,
    pub allows_templates: bool,
}

impl Workspace<'_> {
    /// Notes that the target branch has moved. That is a gap if the merge may have another result.
    pub fn note_newer_commits(
        &mut self,
        target: &MovedTarget<'_>,
        landscapes: &mut [LandscapeManifests],
        context: &LandscapeManifests,
    ) {
        let change = self.find_target_change(target, landscapes, context);
        note_moved_target(&mut self.loader, target.commits, change.as_ref());
        landscapes[0].gaps.append(&mut self.loader.take_gaps());
    }

    /// Notes that the clone lacks the target branch. That is a gap if its newer commits could matter.
    pub fn note_missing_target(
        &mut self,
        branch: &str,
        landscapes: &mut [LandscapeManifests],
        context: &LandscapeManifests,
    ) {
        let loader = &self.loader;
        let referenced = self.list_references(landscapes);
        let is_needed = !list_edited_sources(loader, loader).is_empty()
            || landscapes.iter().chain([context]).any(|landscape| {
                find_changed_object(landscape, &referenced, loader.sources).is_some()
            });
        let code = if is_needed { TARGET_NEEDED } else { TARGET_MISSING };
        let message =
            format!("the clone lacks the target branch {branch}, which may have newer commits");
        let help = format!(
            "set `GIT_DEPTH: \"0\"`, or run `git fetch origin {}`",
            quote_argument(&format!("+{branch}:refs/remotes/origin/{branch}"))
        );
        self.loader.add_note("", code, message, &help);
        landscapes[0].gaps.append(&mut self.loader.take_gaps());
    }

    fn list_references(&self, landscapes: &[LandscapeManifests]) -> ReferencedNames {
        let manifests: Vec<InputFile> =
            landscapes.iter().flat_map(|landscape| &landscape.new).copied().collect();
        list_referenced_names(&manifests, self.loader.sources)
    }

    fn find_target_change(
        &self,
        target: &MovedTarget<'_>,
        landscapes: &[LandscapeManifests],
        context: &LandscapeManifests,
    ) -> Option<TargetChange> {
        let loader = &self.loader;
        let edited_sources = list_edited_sources(loader, loader);
        let mut loaded = landscapes.iter().chain([context]);
        if edited_sources.is_empty()
            && loaded.clone().all(|landscape| landscape.old == landscape.new)
        {
            return None;
        }
        let Ok(tip) =
            FileTree::from_commit(target.repository, &target.commits.tip, self.args.max_file_size)
        else {
            return Some(TargetChange::Unknown);
        };
        let mut paths = tip.changed_files(loader.base?);
        paths.retain(|path| !is_documentation(path) || loader.cache.rendered_paths.contains(*path));
        if paths.is_empty() {
            return None;
        }
        let config =
            self.config_files.old.as_ref().map(|path| parse_config(tip.read_lossy(path)).0);
        let mut sources = Sources::default();
        let mut workspace = self.fork(&tip, config.as_ref(), &mut sources);

        let referenced = self.list_references(landscapes);
        if loaded
            .any(|landscape| find_changed_object(landscape, &referenced, loader.sources).is_some())
        {
            if config.as_ref().is_some_and(|config| self.reads_other_files(config)) {
                return Some(TargetChange::Unknown);
            }
            if let Some(change) = workspace.compare_with_base(target, &paths, &referenced) {
                return Some(change);
            }
        }
        // An edit without an effect of its own, such as one in a branch of a template, can have one
        // together with another edit to the same source.
        let is_separate =
            edited_sources.is_disjoint(&list_edited_sources(loader, &workspace.loader));
        (!is_separate).then_some(TargetChange::Unknown)
    }

    /// Whether the target's `exclude` or `with` brings in files that the base's does not. Those
    /// would be missed, because all revisions are loaded with the settings of the change.
    fn reads_other_files(&self, new: &Configuration) -> bool {
        self.base_config.as_ref().is_some_and(|(old, _)| {
            let keeps_exclusions = old
                .exclude
                .iter()
                .all(|pattern| new.exclude.iter().any(|kept| kept.value == pattern.value));
            let has_known_context = new
                .with
                .iter()
                .all(|path| old.with.iter().any(|old_path| old_path.value == path.value));
            !keeps_exclusions || !has_known_context
        })
    }

    /// Returns a workspace with the same base, and `tip` as its newer revision.
    fn fork<'f>(
        &'f self,
        tip: &'f FileTree,
        config: Option<&'f Configuration>,
        sources: &'f mut Sources,
    ) -> Workspace<'f> {
        let selected = self.args.landscapes.landscape.as_ref();
        let config = config.filter(|config| {
            let mut landscapes = config.landscapes.iter();
            landscapes.any(|landscape| selected.is_none_or(|name| *name == landscape.name))
        });
        // The change may be the one that adds the landscapes.
        let (landscapes, directory) = match config {
            Some(config) => (&config.landscapes[..], self.base_config_directory()),
            None => (self.landscapes, self.config_directory.as_str()),
        };
        let mut cache = LoaderCache::default();
        cache.referenced = self.loader.cache.referenced.clone();
        cache.configured_releases = list_releases(landscapes, directory).collect();
        cache.answers.clone_from(&self.loader.cache.answers);
        Workspace {
            loader: self.loader.snapshot().open(tip, sources, cache),
            args: self.args,
            landscapes,
            config_directory: directory.to_owned(),
            config_files: self.config_files.clone(),
            renames: Vec::new(),
            unselected: BTreeSet::new(),
            unselected_manifests: Vec::new(),
            deployed: Revisions::default(),
            // Parsed again, because loading has renamed the landscapes that the change renames.
            base_config: self.base_config.as_ref().map(|(_, text)| parse_config(text.clone())),
        }
    }

    /// Loads both revisions, which differ in `paths`. Returns `None` if no object can differ.
    fn compare_with_base(
        &mut self,
        target: &MovedTarget<'_>,
        paths: &[&str],
        referenced: &ReferencedNames,
    ) -> Option<TargetChange> {
        let step = Step::start("reading the target branch");
        step.set_count(Count::Renders(0));
        let Ok(context) = self.take_context(&mut target.context_paths.clone(), target.cwd) else {
            return Some(TargetChange::Unknown);
        };
        let Ok(landscapes) = self.load_rendered(&[String::new()]) else {
            return Some(TargetChange::Unknown);
        };
        let change = landscapes
            .iter()
            .chain([&context])
            .find_map(|manifests| find_changed_object(manifests, referenced, self.loader.sources));
        if change.is_some() {
            return change;
        }
        let is_export =
            |path: &&str| self.loader.ignored.iter().any(|ignored| is_within(path, ignored));
        let removes_landscape =
            self.args.landscapes.landscape.is_none() && !self.removed_landscapes().is_empty();
        let may_differ = removes_landscape
            || paths.iter().any(is_export)
            || self
                .trace_changed_files(&landscapes, target.allows_templates)
                .iter()
                .any(|file| matches!(file.reach, Reach::Unreached(_)));
        may_differ.then_some(TargetChange::Unknown)
    }
}
