//! Decides what to load from one or two revisions, based on the flags and the configuration file.

pub(crate) mod parts;
pub(crate) mod target_branch;

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::ALLOW_MISSING;
use cpcap_base::config::file::{Configuration, HelmRelease, LandscapeConfig, ManifestSource, NAME};
use cpcap_base::coverage::{EMPTY_LANDSCAPE, NO_OBJECTS};
use cpcap_base::progress::{Count, Step};
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::{GapEffect, InputGap, Source, Sources};
use cpcap_compare::changed_files::{ChangeReview, ChangedFile, PolicyChange};
use cpcap_host::paths::normalize_path;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_ops::check::UnreadContent;

use crate::flags::InputArgs;
use crate::landscapes::assembly::discovery::discover;
use crate::landscapes::assembly::removed::{RemainingLandscape, load_removed};
use crate::landscapes::assembly::revisions::assemble;
use crate::landscapes::coverage::gaps::unlisted_patches::note_unlisted_patches;
use crate::landscapes::coverage::gaps::unlisted_values::find_former_values_gaps;
use crate::landscapes::coverage::gaps::{find_gaps, note_displaced_submodules};
use crate::landscapes::coverage::other_landscapes::{LandscapeSettings, list_changed_landscapes};
use crate::landscapes::coverage::reach::{CheckScope, trace_changed_paths};
use crate::landscapes::coverage::review::{find_added_suppressions, find_nested_configs};
use crate::landscapes::coverage::unrendered_edits::note_unrendered_edits;
use crate::landscapes::deployers::{self, Deployer};
use crate::landscapes::files::content::{contains_gardener_objects, names_gardener_kind};
use crate::landscapes::files::data_tree::list_types;
use crate::landscapes::loading::destinations::find_unselected_destinations;
use crate::landscapes::loading::failures::resolve_failures;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::loader::{ManifestLoader, Revision, SKIPPED};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::search::{GapSearch, LoadMode};
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::rendering::render::RenderOptions;
use crate::landscapes::scanning::mirrors::resolve_release;
use crate::landscapes::unit_changes::deployer_gaps::find_deployer_gaps;
use crate::landscapes::unit_changes::destination_aliases::find_destination_aliases;
use crate::landscapes::unit_changes::undeployed_sources::find_unlisted_sources;
use crate::landscapes::unit_changes::unit_gaps::note_undeployed_edits;
use crate::reader::InputReader;
use crate::repository::{
    FileTree, Repository, is_hidden, is_manifest_name, is_within, join_path, split_path,
};
use crate::settings;

/// Lists the git work tree that contains `directory`, or else `directory` itself.
pub(crate) fn open_work_tree(directory: &Path, max_file_size: u64) -> CliResult<FileTree> {
    let directory = normalize_path(directory);
    if let Ok(repository) = Repository::discover(&directory) {
        let tree =
            FileTree::from_work_tree(&repository, max_file_size).map_err(CliError::operation)?;
        // The directory itself may be ignored.
        if tree.relative_path(&directory).is_some_and(|path| tree.has_files_in(&path)) {
            return Ok(tree);
        }
    }
    Ok(FileTree::from_directory(&directory, max_file_size)?)
}

/// A revision to load manifests from, and optionally an older one to compare it with.
pub struct Workspace<'a> {
    pub(super) loader: ManifestLoader<'a>,
    args: &'a InputArgs,
    landscapes: &'a [LandscapeConfig],
    /// The directory of the configuration file, or the root if the file is outside the tree.
    pub(super) config_directory: String,
    /// The paths of the configuration file in the base and in the newer revision.
    config_files: Revisions<Option<String>>,
    /// The former and the current name of each renamed landscape.
    renames: Vec<Revisions<String>>,
    /// The discovered landscapes that change, but are not selected.
    unselected: BTreeSet<String>,
    /// The landscapes that `--landscape` leaves out, as far as they were loaded.
    pub(super) unselected_manifests: Vec<LandscapeManifests>,
    /// What the deployers of the configured landscapes apply.
    deployed: Revisions<LoadedSources>,
    /// The configuration file as of the base revision, with its text.
    pub base_config: Option<(Configuration, String)>,
}

impl<'a> Workspace<'a> {
    /// File names are shown relative to `display_root`.
    pub fn new(
        base: Option<&'a FileTree>,
        head: &'a FileTree,
        display_root: &'a Path,
        reader: &'a InputReader<'a>,
        sources: &'a mut Sources,
        io: &Io<'_>,
    ) -> Self {
        let args = reader.options();
        let config = reader.config();
        let config_file = match config {
            Some(config) => head.locate(config.name(), &io.cwd),
            None => (!args.file.no_config).then(|| NAME.to_owned()),
        };
        let exports = reader.exports().paths().iter();
        // The change may add or remove a configuration file that hides one further up.
        let is_searched = args.file.config.is_none() && config_file.is_some();
        let base_file = match (base, head.relative_path(&io.cwd)) {
            (Some(base), Some(cwd)) if is_searched => find_config(base, &cwd),
            _ => config_file.clone(),
        };
        let mut options =
            RenderOptions::new(args.landscapes.render_timeout, args.max_file_size, io);
        options.allow_remote = args.landscapes.allow_remote;
        options.reads_plain_lists = reader.discovers_on_demand();
        let config_directory = config
            .and_then(|config| head.relative_path(&normalize_path(&config.dir)))
            .unwrap_or_default();
        let mut cache = LoaderCache::default();
        cache.has_one_landscape = reader.landscapes().len() == 1;
        cache.configured_releases = list_releases(reader.landscapes(), &config_directory).collect();
        Self {
            loader: ManifestLoader {
                head,
                base,
                sources,
                display_root,
                exclude: reader.exclude(),
                ignored: exports.filter_map(|path| head.relative_path(path)).collect(),
                options,
                cache,
            },
            args,
            landscapes: reader.landscapes(),
            config_directory,
            base_config: base
                .zip(base_file.as_ref().or(config_file.as_ref()))
                .map(|(base, path)| parse_config(base.read_lossy(path))),
            config_files: Revisions::new(
                base_file,
                if config.is_some() { config_file } else { None },
            ),
            renames: Vec::new(),
            unselected: BTreeSet::new(),
            unselected_manifests: Vec::new(),
            deployed: Revisions::default(),
        }
    }

    /// Loads the configured landscapes or, without any, what it finds in `directories`. That
    /// includes the units which deploy the objects that their Shoots refer to.
    pub fn load_rendered(&mut self, directories: &[String]) -> CliResult<Vec<LandscapeManifests>> {
        loop {
            let checkpoint = self.loader.cache.checkpoint();
            let landscapes = self.load_known_sources(directories)?;
            if !self.loader.restart_for_references(&landscapes, checkpoint) {
                return Ok(landscapes);
            }
            self.deployed = Revisions::default();
        }
    }

    fn load_known_sources(&mut self, directories: &[String]) -> CliResult<Vec<LandscapeManifests>> {
        let selected = self.args.landscapes.landscape.as_ref();
        let directory = self.config_directory.clone();
        let mut loaded = Vec::new();
        if self.landscapes.is_empty() {
            loaded = discover(&mut self.loader, directories).map_err(CliError::operation)?;
            if let Some(name) = selected {
                let others = loaded.extract_if(.., |landscape| landscape.name() != Some(name));
                self.unselected_manifests = others.collect();
                let others = self.unselected_manifests.iter();
                let changed = others.filter(|landscape| landscape.old != landscape.new);
                self.unselected = changed.filter_map(|landscape| landscape.name.clone()).collect();
                if loaded.is_empty() {
                    self.find_landscape(name)?;
                }
            }
            for directory in directories {
                self.find_gaps(LoadMode::Discovered, directory, &[]);
            }
        } else if let Some(name) = selected {
            let _step = Step::start(format_args!("rendering {name}"));
            loaded.push(self.load_landscape(self.find_landscape(name)?)?);
            let mode = match self.landscapes {
                [_] if self.loader.base.is_some() => LoadMode::Configured,
                _ if self.loader.cache.selection.needs_users => {
                    self.account_for_other_landscapes(name);
                    LoadMode::Configured
                }
                _ => LoadMode::Selected,
            };
            self.find_gaps(mode, &directory, &[]);
        } else {
            for (index, landscape) in self.landscapes.iter().enumerate() {
                let name = format_args!("rendering {}", landscape.name);
                let _step = Step::start_nth(name, index, self.landscapes.len());
                loaded.push(self.load_landscape(landscape)?);
            }
            find_unselected_destinations(&mut self.loader);
            self.find_gaps(LoadMode::Configured, &directory, &[]);
        }
        find_destination_aliases(&mut self.loader, &loaded);
        // A file outside the landscapes may hide a user in any of them.
        for gap in self.loader.take_gaps() {
            if gap.effect == GapEffect::MayHideUsers {
                for landscape in loaded.iter_mut().skip(1) {
                    landscape.gaps.push(InputGap { is_repeated: true, ..gap.clone() });
                }
            }
            loaded[0].gaps.push(gap);
        }
        Ok(loaded)
    }

    /// Accounts for the changed files, after `landscapes` have been loaded, and adds notes to those.
    /// Appends the removed landscapes whose objects the change deletes.
    pub fn review_change(
        &mut self,
        landscapes: &mut Vec<LandscapeManifests>,
        allows_templates: bool,
    ) -> ChangeReview {
        let step = Step::start("tracing the changed files");
        step.set_count(Count::Renders(0));
        note_unrendered_edits(&mut self.loader, self.landscapes, &self.config_directory);
        note_unlisted_patches(&mut self.loader);
        note_undeployed_edits(&mut self.loader);
        self.note_missing_objects(landscapes);
        landscapes[0].gaps.append(&mut self.loader.take_gaps());
        let Revisions { old, new } = &self.config_files;
        let mut policy_changes =
            find_nested_configs(&self.loader, Revisions::new(old.as_deref(), new.as_deref()));
        let file = self.loader.display_name(new.as_deref().unwrap_or(NAME));
        policy_changes.extend(self.renames.iter().map(|Revisions { old, new }| PolicyChange {
            file: file.clone(),
            description: format!(
                "the landscape `{old}` was renamed to `{new}`, and is compared with it"
            ),
        }));
        let selected = self.args.landscapes.landscape.as_deref();
        let mut deleted = Vec::new();
        if selected.is_none() {
            for landscape in &self.removed_landscapes() {
                let manifests = self.load_removed(landscape, landscapes);
                let effect = match manifests {
                    Some(_) => "together with objects that it defined",
                    None => "and its objects are not compared",
                };
                policy_changes.push(PolicyChange {
                    file: file.clone(),
                    description: format!(
                        "the landscape `{}` was removed, {effect}",
                        landscape.name
                    ),
                });
                deleted.extend(manifests);
            }
        }
        landscapes.append(&mut deleted);
        let mut seen = HashSet::new();
        for landscape in &*landscapes {
            policy_changes.extend(
                find_added_suppressions(landscape, self.loader.sources)
                    .into_iter()
                    .filter(|change| seen.insert(change.clone())),
            );
        }
        // What the base could not load for a removed landscape is no gap of this change.
        self.loader.take_gaps();
        let files = self.trace_changed_files(landscapes, allows_templates);
        landscapes[0].gaps.append(&mut self.loader.take_gaps());
        for gap in landscapes.iter_mut().flat_map(|landscape| &mut landscape.gaps) {
            if gap.is_template && gap.effect == GapEffect::Blocking && !allows_templates {
                gap.help +=
                    &format!(". To let such edits pass, add `templates` to {ALLOW_MISSING}");
            }
        }
        let mut unchecked_landscapes = std::mem::take(&mut self.unselected);
        if let Some(selected) = selected {
            let old = LandscapeSettings {
                landscapes: self.base_landscapes(),
                directory: self.base_config_directory(),
            };
            let new = LandscapeSettings {
                landscapes: self.landscapes,
                directory: &self.config_directory,
            };
            unchecked_landscapes.extend(list_changed_landscapes(
                &self.loader,
                Revisions { old, new },
                selected,
            ));
        }
        ChangeReview { files, policy_changes, unchecked_landscapes }
    }

    fn trace_changed_files(
        &mut self,
        landscapes: &[LandscapeManifests],
        allows_templates: bool,
    ) -> Vec<ChangedFile> {
        let selected = self.args.landscapes.landscape.as_deref();
        let scope = CheckScope {
            directory: if self.landscapes.is_empty() { "" } else { &self.config_directory },
            selected: if self.landscapes.len() > 1 { selected } else { None },
            allows_templates,
        };
        trace_changed_paths(&mut self.loader, landscapes, scope)
    }

    fn load_removed(
        &mut self,
        landscape: &LandscapeConfig,
        loaded: &[LandscapeManifests],
    ) -> Option<LandscapeManifests> {
        let (config, _) = self.base_config.as_ref()?;
        let shares_export = |other: &LandscapeConfig| {
            !config.stored.is_empty()
                || other
                    .stored
                    .iter()
                    .any(|path| landscape.stored.iter().any(|export| export.value == path.value))
        };
        let remaining: Vec<_> = loaded
            .iter()
            .zip(self.landscapes)
            .map(|(manifests, other)| RemainingLandscape {
                manifests,
                is_same_garden: shares_export(other),
            })
            .collect();
        let directory = self.base_config_directory().to_owned();
        load_removed(&mut self.loader, &directory, landscape, &remaining)
    }

    /// Records a gap for a repository in which nothing is visible. A template counts as visible.
    fn note_missing_objects(&mut self, landscapes: &mut [LandscapeManifests]) {
        let has_objects = |landscape: &LandscapeManifests| {
            let mut manifests = landscape.new.iter().chain(&landscape.old);
            manifests
                .any(|input| contains_gardener_objects(self.loader.sources.get(input.file).text()))
                || landscape
                    .gaps
                    .iter()
                    .any(|gap| gap.effect == GapEffect::Blocking || gap.is_template)
        };
        if !landscapes.iter().any(has_objects) {
            for landscape in landscapes {
                landscape.gaps.retain(|gap| gap.code != EMPTY_LANDSCAPE);
            }
            let message =
                "cpcap sees no CloudProfile, NamespacedCloudProfile or Shoot in this repository";
            let help = format!(
                "list their sources under `landscapes` in {NAME}, or render them and use `cpcap check --rendered OLD NEW`"
            );
            self.loader.add_note("", NO_OBJECTS, message.to_owned(), &help);
        }
    }

    /// Reads both revisions of a file that no landscape has loaded. Returns `None` without a base.
    pub fn read_contents(&mut self, path: &str) -> Option<Revisions<UnreadContent>> {
        let revisions = Revisions::new(self.loader.base_revision()?, self.loader.head_revision());
        Some(revisions.map(|revision| {
            let text =
                if is_manifest_name(path) { revision.tree.read_lossy(path) } else { String::new() };
            UnreadContent {
                types: list_types(&text),
                text,
                objects: self
                    .loader
                    .inventory(revision, "")
                    .neighbors
                    .iter()
                    .filter(|object| object.file == path)
                    .map(|object| (object.kind, object.name.clone()))
                    .collect(),
            }
        }))
    }

    /// Returns the directory of the base's configuration file.
    pub fn base_config_directory(&self) -> &str {
        let file = self.config_files.old.as_deref();
        file.map_or("", |file| split_path(file).0)
    }

    /// Uses the files that the command has read already.
    pub(crate) fn adopt_files(&mut self, inputs: &[InputFile]) {
        let loader = &mut self.loader;
        for input in inputs {
            let absolute = Path::new(loader.sources.get(input.file).path());
            if let Some(path) = loader.head.relative_path(absolute) {
                loader.cache.adopt_file(Side::New, path, *input);
            }
        }
    }

    /// Uses two files that the command has read already as the revisions of `path`.
    pub(crate) fn adopt_revisions(&mut self, path: &str, inputs: Revisions<InputFile>) {
        for side in Side::BOTH {
            self.loader.cache.adopt_file(side, path.to_owned(), inputs[side]);
        }
        self.loader.sources.record_change(Some(inputs.old.file), Some(inputs.new.file));
    }

    pub(crate) fn lists_landscapes(&self) -> bool {
        !self.landscapes.is_empty()
    }

    /// Keeps files of either revision out of the landscapes.
    pub fn ignore_paths(&mut self, paths: Vec<String>) {
        self.loader.ignored.extend(paths);
    }

    fn find_landscape(&self, name: &str) -> CliResult<&'a LandscapeConfig> {
        self.landscapes.iter().find(|landscape| landscape.name == name).ok_or_else(|| {
            let names: Vec<&str> =
                self.landscapes.iter().map(|landscape| landscape.name.as_str()).collect();
            CliError::usage(if names.is_empty() {
                format!(
                    "--landscape requires a `landscapes` section in {NAME}; `cpcap init` writes one"
                )
            } else {
                format!("unknown landscape `{name}` (available: {})", names.join(", "))
            })
        })
    }

    fn load_landscape(&mut self, landscape: &LandscapeConfig) -> CliResult<LandscapeManifests> {
        let head = self.loader.head_revision();
        let new = load_landscape(&mut self.loader, head, &self.config_directory, landscape, false);
        // The base is rendered as it was defined then, because a changed source list is a change too.
        let previous = self.find_previous(landscape, &new);
        let old = self.loader.base_revision().map(|base| match &previous {
            Some(previous) => self.load_previous(base, previous),
            None => {
                let is_adoption = self.base_landscapes().is_empty();
                load_landscape(
                    &mut self.loader,
                    base,
                    &self.config_directory,
                    landscape,
                    is_adoption,
                )
            }
        });
        let loader = &mut self.loader;
        resolve_failures(loader, Some(&landscape.name), previous.is_none())
            .map_err(CliError::operation)?;
        let old = old.unwrap_or_default();
        self.deployed.old.extend_deployed(&old);
        self.deployed.new.extend_deployed(&new);
        let mut manifests =
            assemble(loader, Some(landscape.name.clone()), Revisions::new(old, new));
        let mut texts = manifests
            .new
            .iter()
            .chain(&manifests.old)
            .map(|input| loader.sources.get(input.file).text());
        if loader.base.is_some() && !loader.has_gaps() && !texts.any(contains_gardener_objects) {
            let message = format!(
                "the landscape `{}` has no CloudProfile, NamespacedCloudProfile or Shoot",
                landscape.name
            );
            loader.add_note(
                self.config_files.new.as_deref().unwrap_or(NAME),
                EMPTY_LANDSCAPE,
                message,
                "",
            );
        }
        manifests.gaps = loader.take_gaps();
        Ok(manifests)
    }

    fn load_previous(&mut self, base: Revision<'_>, landscape: &LandscapeConfig) -> LoadedSources {
        let directory = self.config_files.old.as_deref().map_or("", |file| split_path(file).0);
        load_landscape(&mut self.loader, base, directory, landscape, false)
    }

    fn base_landscapes(&self) -> &[LandscapeConfig] {
        self.base_config.as_ref().map_or(&[], |(config, _)| &config.landscapes)
    }

    fn removed_landscapes(&self) -> Vec<LandscapeConfig> {
        let is_kept =
            |old: &LandscapeConfig| self.landscapes.iter().any(|new| new.name == old.name);
        self.base_landscapes()
            .iter()
            .filter(|old| !is_kept(old) && !self.landscapes.is_empty())
            .cloned()
            .collect()
    }

    /// Returns the base's definition of a landscape: the one with the same name, or else the removed
    /// one that shares the most objects with it.
    fn find_previous(
        &mut self,
        landscape: &LandscapeConfig,
        new: &LoadedSources,
    ) -> Option<LandscapeConfig> {
        let base = self.loader.base_revision()?;
        if let Some(previous) = self.base_landscapes().iter().find(|old| old.name == landscape.name)
        {
            return Some(previous.clone());
        }
        let objects = self.loader.identities(&new.manifests);
        let failures = self.loader.cache.failures.len();
        let mut overlaps = Vec::new();
        for removed in self.removed_landscapes() {
            let old = self.load_previous(base, &removed);
            let overlap = self.loader.identities(&old.manifests).intersection(&objects).count();
            overlaps.extend((overlap > 0).then_some((overlap, removed.name)));
        }
        self.loader.cache.failures.truncate(failures);
        let (_, name) = overlaps.into_iter().max()?;
        let previous =
            self.base_config.as_mut()?.0.landscapes.iter_mut().find(|old| old.name == name)?;
        previous.name.clone_from(&landscape.name);
        self.renames.push(Revisions::new(name, landscape.name.clone()));
        Some(previous.clone())
    }

    /// Reads all manifests without rendering. Hidden directories are read only if they are `selected`.
    pub fn load_plain(&mut self, selected: &[String]) -> CliResult<LandscapeManifests> {
        self.loader.cache.is_plain = true;
        let is_visible = |path: &str| {
            self.args.no_ignore
                || !is_hidden(path)
                || selected
                    .iter()
                    .any(|parent| is_within(path, parent) && !is_hidden(&path[parent.len()..]))
        };
        let loader = &mut self.loader;
        let mut manifests = LandscapeManifests::default();
        let mut sides = Revisions::new(&mut manifests.old, &mut manifests.new);
        for revision in loader.revisions() {
            let inputs = &mut *sides[revision.side()];
            let tree = revision.tree;
            let inventory = loader.inventory(revision, "");
            let mut paths = tree.manifests_in("");
            paths.extend(selected.iter().map(String::as_str).filter(|path| tree.contains(path)));
            paths.sort_unstable();
            paths.dedup();
            for path in paths {
                if selected.iter().any(|named| named == path) {
                    inputs.push(loader.read_required(revision, path, true)?);
                } else if loader.is_excluded(path)
                    || inventory.is_in_gardener_chart(path) && tree.read_lossy(path).contains("{{")
                {
                    // A template is reported with its chart.
                } else if is_visible(path) {
                    inputs.extend(loader.read_or_skip(revision, path));
                } else if names_gardener_kind(&tree.read_lossy(path)) {
                    let is_blocking = selected.is_empty() && loader.is_changed(path);
                    let problem = "was skipped: it is hidden";
                    let help = "use --no-ignore";
                    loader.add_gap_with_code(path, SKIPPED, problem, help, is_blocking);
                }
            }
            loader.add_embedded(inputs);
        }
        manifests.gaps = self.unrendered_files(selected);
        Ok(manifests)
    }

    /// Finds the patches, kustomizations, charts and values files that a plain comparison misses.
    pub fn unrendered_files(&mut self, selected: &[String]) -> Vec<InputGap> {
        self.loader.cache.is_plain = true;
        self.find_gaps(LoadMode::Plain, "", selected);
        self.loader.take_gaps()
    }

    fn find_gaps(&mut self, mode: LoadMode, directory: &str, selected: &[String]) {
        let search =
            GapSearch { mode, directory, config_directory: &self.config_directory, selected };
        let sources = self.landscapes.iter().flat_map(|landscape| &landscape.sources);
        let followed: Vec<&str> =
            sources.filter_map(deployers::find_configured).map(Deployer::name).collect();
        // If the base has no landscapes, all of its files counted, including those that are now gone.
        let searches_base = mode != LoadMode::Configured || self.base_landscapes().is_empty();
        note_displaced_submodules(&mut self.loader, directory);
        find_deployer_gaps(&mut self.loader, search, &followed);
        if mode == LoadMode::Configured && !followed.is_empty() {
            find_unlisted_sources(&mut self.loader, &self.deployed, directory);
        }
        for revision in self.loader.revisions() {
            if mode != LoadMode::Selected && (searches_base || revision.is_head) {
                find_gaps(&mut self.loader, revision, search);
            } else if mode == LoadMode::Configured {
                let configured = self.list_base_values_files();
                find_former_values_gaps(&mut self.loader, revision, search, &configured);
            }
        }
    }

    /// Returns the values files that the landscapes of the base pass to Helm.
    fn list_base_values_files(&self) -> HashSet<String> {
        let releases = list_releases(self.base_landscapes(), self.base_config_directory());
        releases.flat_map(|release| release.values).collect()
    }

    /// Keeps untracked inputs and outputs that the command line names out of the landscapes.
    pub fn ignore_files<'p>(&mut self, paths: impl Iterator<Item = &'p PathBuf>, cwd: &Path) {
        let head = self.loader.head;
        let base = self.loader.base;
        let paths = paths.filter_map(|path| head.locate(path, cwd));
        self.loader
            .ignored
            .extend(paths.filter(|path| base.is_none_or(|base| !base.has_files_in(path))));
    }

    /// Reads those `paths` that exist in the newer revision from both, and removes them from the list.
    pub fn take_context(
        &mut self,
        paths: &mut Vec<PathBuf>,
        cwd: &Path,
    ) -> CliResult<LandscapeManifests> {
        let head = self.loader.head;
        let loader = &mut self.loader;
        let mut tree_paths = Vec::new();
        paths.retain(|path| {
            let path = head.locate(path, cwd);
            let path = path.filter(|path| !head.manifests_in(path).is_empty());
            path.map(|path| tree_paths.push(path)).is_none()
        });
        // The other paths are read from disk, and may be separate checkouts.
        let others = paths.iter().filter_map(|path| head.locate(path, cwd));
        loader.ignored.extend(others.filter(|path| !path.is_empty()));
        let mut context = LandscapeManifests::default();
        let mut sides = Revisions::new(&mut context.old, &mut context.new);
        for revision in loader.revisions() {
            let inputs = &mut *sides[revision.side()];
            let mut files: Vec<&str> =
                tree_paths.iter().flat_map(|path| revision.tree.manifests_in(path)).collect();
            files.sort_unstable();
            files.dedup();
            files.retain(|file| !loader.ignored.iter().any(|ignored| ignored == file));
            for path in files {
                loader.cache.loaded_paths.insert(path.to_owned());
                inputs.push(loader.read_required(revision, path, false)?);
            }
        }
        Ok(context)
    }
}

/// Lists the `helm` sources of a configuration file in `directory`, with paths from the root.
fn list_releases(
    landscapes: &[LandscapeConfig],
    directory: &str,
) -> impl Iterator<Item = HelmRelease> {
    landscapes.iter().flat_map(|landscape| &landscape.sources).filter_map(
        move |source| match source {
            ManifestSource::Helm(release) => Some(resolve_release(directory, release)),
            _ => None,
        },
    )
}

/// Returns the configuration file that applies in `directory`.
fn find_config(tree: &FileTree, mut directory: &str) -> Option<String> {
    loop {
        match join_path(directory, NAME).filter(|path| tree.contains(path)) {
            None if !directory.is_empty() => directory = split_path(directory).0,
            file => return file,
        }
    }
}

/// Parses an earlier revision of the configuration file. Invalid settings are ignored.
fn parse_config(text: String) -> (Configuration, String) {
    let mut sources = Sources::default();
    let file = sources.add(Source::new(NAME, &text));
    let (config, _) = settings::validate_config(InputFile { file, fault: None }, &sources);
    (config.unwrap_or_default(), text)
}
