//! Loads landscapes again with other contents for some files, and runs only the jobs that read those.
//!
//! This is how `check` finds out whether an edit matters, and how a command verifies its own.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_analysis::probes::volatility::VolatileFields;
use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::rendering::Volatility;
use cpcap_base::source::{FileId, GapEffect, Sources};

use crate::landscapes::assembly::discovery::discover;
use crate::landscapes::assembly::revisions::assemble;
use crate::landscapes::error::SourceError;
use crate::landscapes::loading::failures::describe_fatal;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::loader::cache::snapshot::LoaderSnapshot;
use crate::landscapes::loading::loader::cache::{DestinationUse, LoaderCache};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::probe_monitor::ProbeMonitor;
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::volatility::find_volatility;
use crate::repository::FileTree;

pub(crate) struct Reloader {
    snapshot: Arc<LoaderSnapshot>,
    config_directory: String,
    /// Separate from those of the report. Equal texts of a manifest share an ID.
    pub sources: Sources,
    pub monitor: ProbeMonitor,
    cache: LoaderCache,
    /// The newer revision with the current edits.
    tree: FileTree,
    edited_paths: Vec<String>,
}

/// The result of one load.
#[derive(Default)]
pub(crate) struct Reloaded {
    pub landscapes: Vec<LandscapeManifests>,
    pub errors: Vec<SourceError>,
    /// The HelmReleases that were followed, which are not among the manifests of a landscape.
    releases: Vec<FileId>,
    /// The paths that were read or rendered, and the targets of links among them.
    pub paths: BTreeSet<String>,
    /// The paths that were read as plain manifests.
    pub plain_paths: BTreeSet<String>,
    /// The files whose deployer objects were rendered completely.
    pub followed_paths: BTreeSet<String>,
    pub jobs: Vec<RenderJob>,
    pub destinations: BTreeMap<String, DestinationUse>,
}

/// What differs between two renders of the same files.
#[derive(Default)]
pub struct RandomOutput {
    /// The paths of the manifests.
    pub manifests: BTreeSet<String>,
    pub fields: VolatileFields,
}

impl Reloaded {
    pub(crate) fn list_manifests(&self) -> impl Iterator<Item = FileId> {
        let manifests = self.landscapes.iter().flat_map(|landscape| &landscape.new);
        manifests.map(|input| input.file).chain(self.releases.iter().copied())
    }

    fn take_records(&mut self, loader: &mut ManifestLoader<'_>, landscape: Option<&str>) {
        let tree = loader.head;
        for failure in take(&mut loader.cache.failures) {
            self.errors.push(describe_fatal(loader, failure, landscape, None));
        }
        self.destinations = take(&mut loader.cache.destinations);
        self.plain_paths = take(&mut loader.cache.loaded_paths);
        self.followed_paths = loader.cache.deployer_paths.drain().collect();
        self.paths = &loader.cache.rendered_paths | &self.plain_paths;
        for path in &self.followed_paths {
            self.paths.extend([path, tree.real_path(path)].map(str::to_owned));
        }
        for gap in loader.take_gaps().iter().filter(|gap| gap.effect != GapEffect::Note) {
            if let Some(path) = tree.relative_path(Path::new(loader.sources.get(gap.file).path())) {
                self.followed_paths.remove(tree.real_path(&path));
            }
        }
    }
}

impl Reloader {
    /// Reuses the renders of `original`.
    pub(crate) fn new(original: &ManifestLoader<'_>, config_directory: &str) -> Self {
        let mut cache = original.cache.with_inventories();
        cache.summaries.clone_from(&original.cache.summaries);
        cache.base_jobs.clone_from(&original.cache.base_jobs);
        Self {
            snapshot: Arc::clone(original.snapshot()),
            config_directory: config_directory.to_owned(),
            sources: Sources::default(),
            monitor: ProbeMonitor::default(),
            cache,
            tree: original.head.clone(),
            edited_paths: Vec::new(),
        }
    }

    /// Gives files other contents, in place of the previous edits.
    pub(crate) fn edit(&mut self, files: Vec<(String, Vec<u8>)>) {
        let head = &self.snapshot.head;
        let mut outdated = take(&mut self.edited_paths);
        self.tree = head.clone();
        for (path, contents) in files {
            self.tree.set_contents(&path, contents);
            self.edited_paths.push(path);
        }
        outdated.extend_from_slice(&self.edited_paths);
        self.cache.forget_files(&|path| outdated.iter().any(|file| file == head.real_path(path)));
        if outdated.iter().any(|path| is_kustomization(path)) {
            self.cache.inventories.clear();
        }
    }

    /// Loads a configured landscape, or else everything that discovery finds.
    pub(crate) fn load(&mut self, landscape: Option<&LandscapeConfig>) -> Reloaded {
        self.cache.restart(self.cache.with_inventories());
        self.cache.probe = Some(take(&mut self.monitor));
        let mut loader = self.snapshot.open(&self.tree, &mut self.sources, take(&mut self.cache));
        let mut loaded = Reloaded::default();
        let found = match landscape {
            Some(config) => {
                let head = loader.head_revision();
                let new = load_landscape(&mut loader, head, &self.config_directory, config, false);
                let revisions = Revisions { new, ..Revisions::default() };
                Ok(vec![assemble(&mut loader, Some(config.name.clone()), revisions)])
            }
            None => load_discovered(&mut loader, self.edited_paths.is_empty()),
        };
        match found {
            Ok(landscapes) => loaded.landscapes = landscapes,
            Err(error) => loaded.errors.push(error),
        }
        loaded.take_records(&mut loader, landscape.map(|landscape| landscape.name.as_str()));
        self.cache = loader.cache;
        self.monitor = self.cache.probe.take().unwrap_or_default();
        loaded.releases = take(&mut self.monitor.releases);
        loaded.jobs = take(&mut self.monitor.jobs);
        loaded
    }

    /// Repeats the jobs of the `first` load, except those that the base has too. Without this, a
    /// generated password would make every edit look like a change.
    pub(crate) fn find_random_output(
        &mut self,
        landscape: Option<&LandscapeConfig>,
        first: &Reloaded,
    ) -> RandomOutput {
        let mut random = RandomOutput::default();
        if first.jobs.iter().all(|job| find_volatility(job, &self.tree) == Volatility::None) {
            return random;
        }
        self.cache.repeats_jobs = true;
        let second = self.load(landscape);
        self.cache.repeats_jobs = false;
        for (first, second) in first.list_manifests().zip(second.list_manifests()) {
            let first = self.sources.get(first);
            let second = self.sources.get(second);
            if first.text() != second.text() {
                random.manifests.insert(first.path().to_owned());
                random.fields.learn(first.text(), second.text());
            }
        }
        random
    }
}

/// Later loads follow the references that were found in the unedited files.
fn load_discovered(
    loader: &mut ManifestLoader<'_>,
    is_unedited: bool,
) -> Result<Vec<LandscapeManifests>, SourceError> {
    loop {
        let landscapes = discover(loader, &[String::new()])?;
        if !(is_unedited && loader.restart_for_references(&landscapes, LoaderCache::default())) {
            return Ok(landscapes);
        }
    }
}
