//! Renders landscapes as they would be after an edit, without writing it.

mod unrendered_users;

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::sync::Arc;

use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::model::object::GROUP;
use cpcap_base::source::{Source, Sources};
use cpcap_host::{CliError, CliResult, Io};

use crate::landscapes::deployers::Definition;
use crate::landscapes::loading::loader::cache::snapshot::LoaderSnapshot;
use crate::landscapes::reloader::{RandomOutput, Reloaded, Reloader};
use crate::landscapes::rendering::queries::{RenderAnswers, RenderQueries};
use crate::landscapes::scanning::inventory::{Scanner, SourceInventory};
use crate::landscapes::scanning::object_filter::ObjectFilter;
use crate::landscapes::workspace::{Workspace, open_work_tree};
use crate::reader::InputReader;
use crate::repository::FileTree;

pub use unrendered_users::UnrenderedUser;

/// The manifests of a landscape.
pub struct RenderedLandscape {
    /// The manifests by [`Source::path`]. If several have the same path, the keys of all but the last
    /// have a suffix.
    pub manifests: BTreeMap<String, Source>,
    loaded: Reloaded,
}

impl RenderedLandscape {
    /// Returns the text of a manifest, which is empty if there is none at `key`.
    pub fn text(&self, key: &str) -> &str {
        self.manifests.get(key).map_or("", Source::text)
    }

    /// Returns the key of a manifest that was loaded from the same files.
    pub fn find_key(&self, manifest: &Source) -> String {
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
    pub fn find_renamed(&self, key: &str) -> Option<&str> {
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
    pub fn restore_keys(&mut self, before: &Self) {
        for key in before.manifests.keys() {
            if let Some(renamed) = self.find_renamed(key).map(str::to_owned)
                && !before.manifests.contains_key(&renamed)
                && let Some(manifest) = self.manifests.remove(&renamed)
            {
                self.manifests.insert(key.clone(), manifest);
            }
        }
    }

    /// Lists the Gardener objects that its deployers send to a cluster which does not belong to it.
    fn list_foreign_objects(&self, destination: &str) -> Option<Vec<&String>> {
        let usage = self.loaded.destinations.get(destination).filter(|usage| !usage.is_selected)?;
        Some(usage.texts.new.iter().filter(|text| text.contains(GROUP)).collect())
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
pub struct FileUsers {
    /// The landscapes before the edit, each with its name.
    pub landscapes: Vec<(Option<String>, RenderedLandscape)>,
    /// The users whose output is unknown, by the real paths that they read.
    unrendered: HashMap<String, UnrenderedUser>,
    /// Removes the variables and values whose whole effect is in `landscapes`.
    filter: ObjectFilter,
}

impl FileUsers {
    /// Whether two revisions of a manifest differ only in what a deployer renders other manifests with.
    pub fn differs_only_in_inputs(&self, old: &str, new: &str) -> bool {
        match (old, new) {
            ("", only) | (only, "") if self.filter.is_generated_input(only) => true,
            _ => self.filter.read(old) == self.filter.read(new),
        }
    }

    /// Returns a cluster outside of the landscapes that gets other objects after an edit.
    pub fn find_changed_destination<'l>(
        &self,
        before: &'l RenderedLandscape,
        after: &RenderedLandscape,
    ) -> Option<&'l str> {
        before.loaded.destinations.keys().map(String::as_str).find(|name| {
            let is_selected = |(_, landscape): &(_, RenderedLandscape)| {
                landscape.loaded.destinations.get(*name).is_some_and(|usage| usage.is_selected)
            };
            let objects = before.list_foreign_objects(name);
            objects.is_some()
                && objects != after.list_foreign_objects(name)
                && !self.landscapes.iter().any(is_selected)
        })
    }

    /// Whether every file that can use the variables of a deployer has been rendered.
    fn has_rendered(
        &self,
        deployer: &Definition,
        inventory: &SourceInventory,
        tree: &FileTree,
    ) -> bool {
        let is_followed = |path: &str| {
            self.landscapes
                .iter()
                .any(|(_, landscape)| landscape.loaded.followed_paths.contains(path))
        };
        !deployer.targets.is_empty()
            && is_followed(&deployer.file)
            && deployer
                .targets
                .iter()
                .flat_map(|target| inventory.list_inputs(tree, target))
                .all(|file| is_followed(file) || !tree.read_lossy(file).contains("${"))
    }
}

pub struct LandscapePreview<'a> {
    reader: &'a InputReader<'a>,
    snapshot: Arc<LoaderSnapshot>,
    answers: Arc<RenderAnswers>,
    reloader: RefCell<Reloader>,
    /// By the name of the landscape.
    random: RefCell<HashMap<Option<String>, Arc<RandomOutput>>>,
    users: OnceCell<FileUsers>,
}

impl<'a> LandscapePreview<'a> {
    /// Opens the repository that `manifest` was read or rendered from.
    pub fn new(reader: &'a InputReader<'a>, manifest: &Source, io: &Io<'_>) -> CliResult<Self> {
        let cwd = io.cwd.as_path();
        let config = if reader.landscapes().is_empty() { None } else { reader.config() };
        let home = reader.find_start(cwd);
        let directory = manifest.search_root().map(Path::new);
        let elsewhere = directory
            .or(Path::new(manifest.path()).parent())
            .filter(|path| !path.starts_with(&home));
        let start = config.map(|config| config.dir.as_path()).or(elsewhere).unwrap_or(&home);
        let tree = open_work_tree(start, reader.options().max_file_size)?;
        let mut sources = Sources::default();
        let Workspace { loader, config_directory, .. } =
            Workspace::new(None, &tree, cwd, reader, &mut sources, io);
        Ok(Self {
            reader,
            snapshot: Arc::clone(loader.snapshot()),
            answers: Arc::clone(&loader.cache.answers),
            reloader: RefCell::new(Reloader::new(&loader, &config_directory)),
            random: RefCell::default(),
            users: OnceCell::new(),
        })
    }

    /// Returns the names of all landscapes, whichever the command line selects.
    pub fn names(&self) -> CliResult<Vec<Option<String>>> {
        if let configs @ [_, ..] = self.reader.landscapes() {
            return Ok(configs.iter().map(|config| Some(config.name.clone())).collect());
        }
        let landscapes = self.render(None, std::iter::empty())?.loaded.landscapes;
        Ok(landscapes.into_iter().map(|landscape| landscape.name).collect())
    }

    /// Finds the users of `files`, which must include all that later previews edit. `loaded` has the
    /// manifests and the exports of the command. Renders only if the command does.
    pub fn find_users(&mut self, files: &[&Source], loaded: &[&Source]) -> CliResult<()> {
        let inventory = self.scan();
        // With deployers, the output of one job can define another.
        if inventory.deployers.is_empty() {
            let paths = files.iter().filter_map(|file| self.real_path(file)).collect();
            self.reloader.get_mut().monitor.focus = Some(paths);
        }
        let mut users = self.render_users(&inventory)?;
        self.add_unrendered_users(&mut users, &inventory, loaded);
        self.users = users.into();
        Ok(())
    }

    /// Returns the result of [`Self::find_users`], or else the landscapes that can be rendered.
    pub fn users(&self) -> &FileUsers {
        self.users.get_or_init(|| self.render_users(&self.scan()).unwrap_or_default())
    }

    fn scan(&self) -> SourceInventory {
        let LoaderSnapshot { head, options, .. } = &*self.snapshot;
        let queries = RenderQueries { options, answers: &self.answers };
        let renderer = self.reader.renders().then_some(queries);
        // An excluded overlay is not checked, but it still changes with its base.
        let scanner = Scanner {
            origin: &head.origin,
            renderer,
            is_excluded: &|_| false,
            needs_survey: &|_| true,
            listed: &[],
        };
        scanner.scan(head, "")
    }

    fn render_users(&self, inventory: &SourceInventory) -> CliResult<FileUsers> {
        let tree = &self.snapshot.head;
        let mut users = FileUsers { filter: ObjectFilter::new(inventory), ..FileUsers::default() };
        let names = if self.reader.renders() { self.names()? } else { Vec::new() };
        for name in names {
            let landscape = self.load(name.as_deref(), Vec::new());
            if let Some(error) = landscape.loaded.errors.first() {
                let user = UnrenderedUser::Failed(error.to_string());
                users.add_unrendered(tree, &landscape.loaded.paths, &user);
            } else {
                users.landscapes.push((name, landscape));
            }
        }
        for deployer in &inventory.deployers {
            if !users.has_rendered(deployer, inventory, tree) {
                users.filter.keep_inputs(deployer);
            }
        }
        for deployer in &inventory.other_deployers {
            users.filter.keep_inputs(deployer);
        }
        Ok(users)
    }

    /// Loads a landscape in which the `edited` files have new contents.
    pub fn render<'s>(
        &self,
        name: Option<&str>,
        edited: impl Iterator<Item = (&'s Source, &'s str)>,
    ) -> CliResult<RenderedLandscape> {
        let files = edited.filter_map(|(source, text)| {
            let path = self.real_path(source).filter(|path| self.snapshot.head.contains(path))?;
            Some((path, source.encoding().encode(text).to_vec()))
        });
        let mut landscape = self.load(name, files.collect());
        let error = std::mem::take(&mut landscape.loaded.errors).into_iter().next();
        error.map_or(Ok(landscape), |error| Err(CliError::operation(error)))
    }

    pub fn find_random_output(&self, name: Option<&str>) -> Arc<RandomOutput> {
        let compare_renders = || {
            let first = self.load(name, Vec::new()).loaded;
            Arc::new(self.reloader.borrow_mut().find_random_output(self.find_config(name), &first))
        };
        let mut known = self.random.borrow_mut();
        Arc::clone(known.entry(name.map(str::to_owned)).or_insert_with(compare_renders))
    }

    fn find_config(&self, name: Option<&str>) -> Option<&'a LandscapeConfig> {
        self.reader.landscapes().iter().find(|config| name == Some(&config.name))
    }

    fn load(&self, name: Option<&str>, edits: Vec<(String, Vec<u8>)>) -> RenderedLandscape {
        let mut reloader = self.reloader.borrow_mut();
        reloader.edit(edits);
        let loaded = reloader.load(self.find_config(name));
        let landscape = loaded.landscapes.iter().find(|landscape| landscape.name() == name);
        let mut manifests = BTreeMap::new();
        for (position, input) in landscape.iter().flat_map(|found| &found.new).enumerate() {
            let source = reloader.sources.get(input.file);
            if let Some(earlier) = manifests.insert(source.path().to_owned(), source.clone()) {
                manifests.insert(format!("{}\0{position}", source.path()), earlier);
            }
        }
        RenderedLandscape { manifests, loaded }
    }

    fn real_path(&self, file: &Source) -> Option<String> {
        let tree = &self.snapshot.head;
        let path = tree.relative_path(Path::new(file.path()))?;
        Some(tree.real_path(&path).to_owned())
    }

    /// Whether `file` is located in the repository.
    pub fn contains(&self, file: &Source) -> bool {
        self.real_path(file).is_some()
    }

    /// Whether a landscape reads `file`, directly or through a symbolic link.
    pub fn is_input(&self, landscape: &RenderedLandscape, file: &Source) -> bool {
        self.real_path(file).is_some_and(|path| landscape.loaded.paths.contains(&path))
    }

    /// Returns a user of `file` on which the effect of an edit is unknown.
    pub fn find_unrendered_user(&self, file: &Source) -> Option<&UnrenderedUser> {
        self.users.get()?.unrendered.get(&self.real_path(file)?)
    }
}
