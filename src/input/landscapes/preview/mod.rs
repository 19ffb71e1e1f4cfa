//! Renders landscapes as they would be after an edit, without writing it.

mod unrendered_users;

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use crate::analysis::probes::volatility::VolatileFields;
use crate::base::model::object::GROUP;
use crate::base::source::rendering::Volatility;
use crate::base::source::{GapEffect, Source, Sources};
use crate::host::{CliResult, Io};
use crate::input::landscapes::deployers::Definition;
use crate::input::landscapes::files::volatility::find_volatility;
use crate::input::landscapes::loading::loader::cache::{LoaderCache, OutputKey};
use crate::input::landscapes::loading::manifests::LandscapeManifests;
use crate::input::landscapes::loading::preview_monitor::{PreviewMonitor, RecordedJob};
use crate::input::landscapes::rendering::queries::{RenderAnswers, RenderQueries};
use crate::input::landscapes::rendering::render::RenderOptions;
use crate::input::landscapes::scanning::inventory::{Scanner, SourceInventory};
use crate::input::landscapes::scanning::object_filter::ObjectFilter;
use crate::input::landscapes::workspace::{Workspace, open_work_tree};
use crate::input::reader::InputReader;
use crate::input::repository::FileTree;

pub(crate) use unrendered_users::UnrenderedUser;

/// The manifests of a landscape.
#[derive(Default)]
pub(crate) struct RenderedLandscape {
    /// The manifests by [`Source::path`]. If several have the same path, the keys of all but the last
    /// have a suffix.
    pub manifests: BTreeMap<String, Source>,
    /// The clusters that belong to it.
    destinations: Vec<String>,
    /// The Gardener objects that its deployers send to other clusters, by destination.
    other_destinations: BTreeMap<String, BTreeSet<String>>,
    /// The real paths of the files that were read or rendered.
    inputs: BTreeSet<String>,
    /// The paths that were read as plain manifests.
    plain_paths: BTreeSet<String>,
    /// The files whose deployer objects were rendered completely.
    followed_paths: HashSet<String>,
    jobs: Vec<RecordedJob>,
}

impl RenderedLandscape {
    /// Returns the text of a manifest, which is empty if there is none at `key`.
    pub(crate) fn text(&self, key: &str) -> &str {
        self.manifests.get(key).map_or("", Source::text)
    }

    /// Returns the key of a manifest that was loaded from the same files.
    pub(crate) fn find_key(&self, manifest: &Source) -> String {
        let path = manifest.path();
        self.manifests
            .range(path.to_owned()..)
            .take_while(|(_, other)| other.path() == path)
            .find(|(_, other)| other.text() == manifest.text())
            .map_or(path, |(key, _)| key)
            .to_owned()
    }

    /// Returns the key of an embedded manifest whose wrapper has another name than in `key`, as a
    /// Secret that is named after its contents has after each edit.
    pub(crate) fn find_renamed(&self, key: &str) -> Option<&str> {
        if self.manifests.contains_key(key) {
            return None;
        }
        let ends = split_at_wrappers(key)?;
        let mut similar =
            self.manifests.keys().filter(|other| split_at_wrappers(other) == Some(ends));
        let only = similar.next()?;
        similar.next().is_none().then_some(only)
    }

    /// Gives each manifest with a renamed wrapper the key that it has in `before`.
    pub(crate) fn restore_keys(&mut self, before: &Self) {
        for key in before.manifests.keys() {
            if let Some(renamed) = self.find_renamed(key).map(str::to_owned)
                && !before.manifests.contains_key(&renamed)
                && let Some(manifest) = self.manifests.remove(&renamed)
            {
                self.manifests.insert(key.clone(), manifest);
            }
        }
    }

    fn add_manifests(&mut self, landscape: &LandscapeManifests, sources: &Sources) {
        for (position, input) in landscape.new.iter().enumerate() {
            let source = sources.get(input.file);
            if let Some(earlier) = self.manifests.insert(source.path().to_owned(), source.clone()) {
                self.manifests.insert(format!("{}\0{position}", source.path()), earlier);
            }
        }
    }
}

/// Returns the first and the last part of the key `FILE#WRAPPER#MANIFEST`.
fn split_at_wrappers(key: &str) -> Option<(&str, &str)> {
    let (file, rest) = key.split_once('#')?;
    let (_, manifest) = rest.rsplit_once('#')?;
    Some((file, manifest))
}

/// Everything in the repository that may read the files of an edit.
#[derive(Default)]
pub(crate) struct FileUsers {
    /// The landscapes before the edit, each with its name.
    pub landscapes: Vec<(Option<String>, RenderedLandscape)>,
    /// The users whose output is unknown, by the real paths that they read.
    unrendered: HashMap<String, UnrenderedUser>,
    /// Removes the variables and values whose whole effect is in `landscapes`.
    filter: ObjectFilter,
}

impl FileUsers {
    /// Whether two revisions of a manifest differ only in what a deployer renders other manifests with.
    pub(crate) fn differs_only_in_inputs(&self, old: &str, new: &str) -> bool {
        match (old, new) {
            ("", only) | (only, "") if self.filter.is_generated_input(only) => true,
            _ => self.filter.read(old) == self.filter.read(new),
        }
    }

    /// Returns a cluster outside of the landscapes that gets other objects after an edit.
    pub(crate) fn find_changed_destination<'l>(
        &self,
        before: &'l RenderedLandscape,
        after: &RenderedLandscape,
    ) -> Option<&'l str> {
        let changed = before.other_destinations.iter().find(|(destination, texts)| {
            !self.has_destination(destination)
                && after.other_destinations.get(*destination) != Some(texts)
        });
        changed.map(|(destination, _)| destination.as_str())
    }

    /// Whether every file that can use the variables of a deployer has been rendered.
    fn has_rendered(
        &self,
        deployer: &Definition,
        inventory: &SourceInventory,
        tree: &FileTree,
    ) -> bool {
        let is_followed = |path: &str| {
            self.landscapes.iter().any(|(_, landscape)| landscape.followed_paths.contains(path))
        };
        !deployer.targets.is_empty()
            && is_followed(&deployer.file)
            && deployer
                .targets
                .iter()
                .flat_map(|target| inventory.list_inputs(tree, target))
                .all(|file| is_followed(file) || !tree.read_lossy(file).contains("${"))
    }

    /// Whether a cluster belongs to one of the landscapes.
    fn has_destination(&self, name: &str) -> bool {
        self.landscapes
            .iter()
            .flat_map(|(_, landscape)| &landscape.destinations)
            .any(|destination| destination == name)
    }
}

struct LoadedTree {
    landscapes: CliResult<Vec<LandscapeManifests>>,
    sources: Sources,
    cache: LoaderCache,
}

pub(crate) struct LandscapePreview<'a> {
    reader: &'a InputReader<'a>,
    tree: Arc<FileTree>,
    /// See [`PreviewMonitor::focus`].
    focus: Option<Arc<HashSet<String>>>,
    /// A job runs again only if one of its inputs has other contents.
    outputs: RefCell<HashMap<OutputKey, Arc<str>>>,
    answers: Arc<RenderAnswers>,
    /// By the name of the landscape.
    random: RefCell<HashMap<Option<String>, Arc<RandomOutput>>>,
    users: OnceCell<FileUsers>,
}

/// What differs between two renders of an unedited landscape.
#[derive(Default)]
pub(crate) struct RandomOutput {
    pub manifests: BTreeSet<String>,
    pub fields: VolatileFields,
}

impl<'a> LandscapePreview<'a> {
    /// Opens the repository that `manifest` was read or rendered from.
    pub(crate) fn new(
        reader: &'a InputReader<'a>,
        manifest: &Source,
        cwd: &Path,
    ) -> CliResult<Self> {
        let config = if reader.landscapes().is_empty() { None } else { reader.config() };
        let directory = manifest.search_root().map(Path::new);
        let elsewhere =
            directory.or(Path::new(manifest.path()).parent()).filter(|path| !path.starts_with(cwd));
        let start = config.map(|config| config.dir.as_path()).or(elsewhere).unwrap_or(cwd);
        let tree = Arc::new(open_work_tree(start, reader.options().max_file_size)?);
        Ok(Self {
            reader,
            tree,
            focus: None,
            outputs: RefCell::default(),
            answers: Arc::default(),
            random: RefCell::default(),
            users: OnceCell::new(),
        })
    }

    /// Returns the names of all landscapes, whichever the command line selects.
    pub(crate) fn names(&self, io: &Io<'_>) -> CliResult<Vec<Option<String>>> {
        Ok(match self.reader.landscapes() {
            [] => {
                let landscapes = self.load(None, &self.tree, io).landscapes?;
                landscapes.into_iter().map(|landscape| landscape.name).collect()
            }
            configs => configs.iter().map(|config| Some(config.name.clone())).collect(),
        })
    }

    /// Finds the users of `files`, which must include all that later previews edit. `loaded` has the
    /// manifests and the exports of the command. Renders only if the command does.
    pub(crate) fn find_users(
        &mut self,
        files: &[&Source],
        loaded: &[&Source],
        io: &Io<'_>,
    ) -> CliResult<()> {
        let inventory = self.scan(io);
        // With deployers, the output of one job can define another.
        if inventory.deployers.is_empty() {
            let paths = files.iter().filter_map(|file| self.real_path(file)).collect();
            self.focus = Some(Arc::new(paths));
        }
        let mut users = self.render_users(&inventory, io)?;
        self.add_unrendered_users(&mut users, &inventory, loaded, io);
        self.users = users.into();
        Ok(())
    }

    /// Returns the result of [`Self::find_users`], or else the landscapes that can be rendered.
    pub(crate) fn users(&self, io: &Io<'_>) -> &FileUsers {
        self.users.get_or_init(|| self.render_users(&self.scan(io), io).unwrap_or_default())
    }

    fn scan(&self, io: &Io<'_>) -> SourceInventory {
        let args = self.reader.options();
        let options = RenderOptions::new(args.landscapes.render_timeout, args.max_file_size, io);
        let queries = RenderQueries { options: &options, answers: &self.answers };
        let renderer = self.reader.renders().then_some(queries);
        // An excluded overlay is not checked, but it still changes with its base.
        let scanner =
            Scanner { origin: &self.tree.origin, renderer, is_excluded: &|_| false, listed: &[] };
        scanner.scan(&self.tree, "")
    }

    fn render_users(&self, inventory: &SourceInventory, io: &Io<'_>) -> CliResult<FileUsers> {
        let mut users = FileUsers { filter: ObjectFilter::new(inventory), ..FileUsers::default() };
        let names = if self.reader.renders() { self.names(io)? } else { Vec::new() };
        for name in names {
            match self.render_tree(name.as_deref(), &self.tree, io) {
                (landscape, Ok(())) => users.landscapes.push((name, landscape)),
                (landscape, Err(error)) => {
                    let user = UnrenderedUser::Failed(error.to_string());
                    users.add_unrendered(&self.tree, &landscape.inputs, &user);
                }
            }
        }
        for deployer in &inventory.deployers {
            if !users.has_rendered(deployer, inventory, &self.tree) {
                users.filter.keep_inputs(deployer);
            }
        }
        for deployer in &inventory.other_deployers {
            users.filter.keep_inputs(deployer);
        }
        Ok(users)
    }

    /// Loads a configured landscape, or else what `--render` finds anywhere in the repository.
    fn load(&self, name: Option<&str>, tree: &FileTree, io: &Io<'_>) -> LoadedTree {
        let mut options = self.reader.options().clone();
        options.landscapes.landscape = None;
        let reader = self.reader.with_options(&options);
        let mut sources = Sources::default();
        let mut workspace = Workspace::new(None, tree, &io.cwd, &reader, &mut sources, io);
        workspace.loader.cache.outputs = self.outputs.take();
        workspace.loader.cache.answers = Arc::clone(&self.answers);
        workspace.loader.cache.preview = Some(PreviewMonitor {
            unedited: Arc::clone(&self.tree),
            focus: self.focus.clone(),
            jobs: Vec::new(),
        });
        let landscapes = match name {
            Some(name) if !reader.landscapes().is_empty() => {
                workspace.load_named(name).map(|landscape| vec![landscape])
            }
            _ => workspace.load_rendered(&[String::new()]),
        };
        let mut cache = std::mem::take(&mut workspace.loader.cache);
        self.outputs.replace(std::mem::take(&mut cache.outputs));
        LoadedTree { landscapes, sources, cache }
    }

    /// Loads a landscape in which the `edited` files have new contents.
    pub(crate) fn render<'s>(
        &self,
        name: Option<&str>,
        edited: impl Iterator<Item = (&'s Source, &'s str)>,
        io: &Io<'_>,
    ) -> CliResult<RenderedLandscape> {
        let mut tree = FileTree::clone(&self.tree);
        for (source, text) in edited {
            if let Some(path) = self.real_path(source).filter(|path| tree.contains(path)) {
                tree.set_contents(&path, source.encoding().encode(text).to_vec());
            }
        }
        let (landscape, result) = self.render_tree(name, &tree, io);
        result.map(|()| landscape)
    }

    pub(crate) fn find_random_output(&self, name: Option<&str>, io: &Io<'_>) -> Arc<RandomOutput> {
        let compare_renders = || {
            let mut random = RandomOutput::default();
            let first = self.render(name, std::iter::empty(), io).unwrap_or_default();
            let mut inputs = first.jobs.iter().flat_map(|job| &job.inputs);
            if inputs.any(|path| find_volatility(&self.tree, path) != Volatility::None) {
                let outputs = self.outputs.take();
                let second = self.render(name, std::iter::empty(), io).unwrap_or_default();
                self.outputs.replace(outputs);
                for (key, source) in first.manifests {
                    random.fields.learn(source.text(), second.text(&key));
                    random.manifests.extend((source.text() != second.text(&key)).then_some(key));
                }
            }
            Arc::new(random)
        };
        let mut known = self.random.borrow_mut();
        Arc::clone(known.entry(name.map(str::to_owned)).or_insert_with(compare_renders))
    }

    /// A landscape that fails has no manifests, but lists the files that it has read.
    fn render_tree(
        &self,
        name: Option<&str>,
        tree: &FileTree,
        io: &Io<'_>,
    ) -> (RenderedLandscape, CliResult<()>) {
        let LoadedTree { landscapes, sources, cache } = self.load(name, tree, io);
        let mut rendered = RenderedLandscape {
            plain_paths: cache.loaded_paths,
            followed_paths: cache.deployer_paths,
            jobs: cache.preview.map(|monitor| monitor.jobs).unwrap_or_default(),
            ..RenderedLandscape::default()
        };
        for (destination, mut usage) in cache.destinations {
            if usage.is_selected {
                rendered.destinations.push(destination);
            } else {
                usage.texts.new.retain(|text| text.contains(GROUP));
                rendered.other_destinations.insert(destination, usage.texts.new);
            }
        }
        rendered.inputs = rendered
            .jobs
            .iter()
            .flat_map(|job| &job.inputs)
            .chain(&rendered.plain_paths)
            .chain(&rendered.followed_paths)
            .map(|path| tree.real_path(path).to_owned())
            .collect();
        for landscape in landscapes.iter().flatten() {
            if landscape.name() == name {
                rendered.add_manifests(landscape, &sources);
            }
            for gap in landscape.gaps.iter().filter(|gap| gap.effect != GapEffect::Note) {
                if let Some(path) = self.real_path(sources.get(gap.file)) {
                    rendered.followed_paths.remove(&path);
                }
            }
        }
        // The source of a gap is blank, and does not mean that its file was read.
        for (_, source) in sources.iter().filter(|(_, source)| !source.text().trim().is_empty()) {
            rendered.inputs.extend(self.real_path(source));
        }
        (rendered, landscapes.map(drop))
    }

    fn real_path(&self, file: &Source) -> Option<String> {
        let path = self.tree.relative_path(Path::new(file.path()))?;
        Some(self.tree.real_path(&path).to_owned())
    }

    /// Whether `file` is located in the repository.
    pub(crate) fn contains(&self, file: &Source) -> bool {
        self.real_path(file).is_some()
    }

    /// Whether a landscape reads `file`, directly or through a symbolic link.
    pub(crate) fn is_input(&self, landscape: &RenderedLandscape, file: &Source) -> bool {
        self.real_path(file).is_some_and(|path| landscape.inputs.contains(&path))
    }

    /// Returns a user of `file` on which the effect of an edit is unknown.
    pub(crate) fn find_unrendered_user(&self, file: &Source) -> Option<&UnrenderedUser> {
        self.users.get()?.unrendered.get(&self.real_path(file)?)
    }
}
