//! Loads the landscapes again with other contents for some files, to see whether those matter.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::Path;

use crate::analysis::landscape::InputFile;
use crate::analysis::landscape::kustomize::is_kustomization;
use crate::analysis::probes::outcome::{ChangedFields, Outcome, subtract};
use crate::base::config::file::LandscapeConfig;
use crate::base::source::rendering::Volatility;
use crate::base::source::{FileId, Source, Sources};
use crate::input::landscapes::assembly::discovery::discover;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::hunks::CodeLines;
use crate::input::landscapes::files::volatility::find_volatility;
use crate::input::landscapes::loading::loader::ManifestLoader;
use crate::input::landscapes::loading::loader::cache::LoaderCache;
use crate::input::landscapes::loading::probe_monitor::{EarlyEnd, ProbeMonitor};
use crate::input::landscapes::loading::sources::load_landscape;
use crate::input::landscapes::rendering::archives::{Member, list_members, pack};
use crate::input::landscapes::scanning::object_filter::ObjectFilter;
use crate::input::repository::FileTree;

/// Other contents for a file of the newer revision.
pub(crate) struct ProbedFile<'p> {
    pub path: &'p str,
    /// The file in that archive.
    pub member: Option<&'p str>,
    pub text: String,
}

impl ProbedFile<'_> {
    fn to_bytes(&self, tree: &FileTree) -> Vec<u8> {
        let contents = self.text.clone().into_bytes();
        let Some(path) = self.member else {
            return contents;
        };
        let mut members = list_members(tree, self.path);
        members.retain(|member| member.path != path);
        members.push(Member { path: path.to_owned(), contents });
        pack(&members).unwrap_or_default()
    }
}

/// A part of the repository that can be loaded on its own.
struct ProbeUnit {
    /// A landscape with one of its sources. `None` stands for everything that discovery finds.
    landscape: Option<LandscapeConfig>,
    unmodified: UnitContents,
}

#[derive(Default)]
struct UnitContents {
    manifests: Vec<FileId>,
    paths: BTreeSet<String>,
    errors: Vec<RenderError>,
}

pub(crate) struct Prober<'p, 'a> {
    original: &'p ManifestLoader<'a>,
    config_directory: &'p str,
    /// Separate from those of the report. Equal texts of a manifest share an ID.
    sources: Sources,
    cache: LoaderCache,
    monitor: ProbeMonitor,
    units: Vec<ProbeUnit>,
    /// Whether the last probe has changed the text of an object, but none of its fields.
    pub is_reformatted: bool,
}

impl<'p, 'a> Prober<'p, 'a> {
    /// Loads the unmodified sources, which reuses the renders of `original`.
    pub(crate) fn new(
        original: &'p ManifestLoader<'a>,
        landscapes: &[LandscapeConfig],
        config_directory: &'p str,
        filter: ObjectFilter,
    ) -> Self {
        let mut prober = Self {
            original,
            config_directory,
            sources: Sources::default(),
            cache: original.cache.for_probes(),
            monitor: ProbeMonitor::new(filter),
            units: Vec::new(),
            is_reformatted: false,
        };
        let mut parts = Vec::from_iter(landscapes.is_empty().then_some(None));
        for landscape in landscapes {
            parts.extend(landscape.sources.iter().map(|source| {
                Some(LandscapeConfig {
                    sources: vec![source.clone()],
                    name: landscape.name.clone(),
                    variables: landscape.variables.clone(),
                    ..LandscapeConfig::default()
                })
            }));
        }
        let mut volatile_files = HashMap::new();
        for landscape in parts {
            let unmodified = prober.load(original.head, landscape.as_ref());
            // Sources share most of their files.
            let is_volatile = |path: &String| {
                let read = || find_volatility(original.head, path) != Volatility::None;
                *volatile_files.entry(path.clone()).or_insert_with(read)
            };
            if unmodified.paths.iter().any(is_volatile) {
                prober.find_volatile_fields(landscape.as_ref(), &unmodified);
            }
            prober.units.push(ProbeUnit { landscape, unmodified });
        }
        prober.monitor.start_probing();
        prober
    }

    /// Returns whether any landscape reads a file.
    pub(crate) fn reads(&self, path: &str) -> bool {
        self.units.iter().any(|unit| unit.unmodified.paths.contains(path))
    }

    /// Compares the objects of the newer revision with those that it would have with `files`.
    pub(crate) fn probe(&mut self, files: &[ProbedFile<'_>]) -> Outcome {
        self.is_reformatted = false;
        if !self.monitor.admit_probe() {
            return Outcome::Undetermined;
        }
        let head = self.original.head;
        let mut tree = head.clone();
        for file in files {
            tree.set_contents(file.path, file.to_bytes(&tree));
        }
        let is_probed = |path: &str| files.iter().any(|file| file.path == head.real_path(path));
        let changes_references = files.iter().any(|file| is_kustomization(file.path));
        self.cache.forget_files(&is_probed);
        let inventories = changes_references.then(|| std::mem::take(&mut self.cache.inventories));
        let units = std::mem::take(&mut self.units);
        let mut outcome = Outcome::Same;
        for unit in &units {
            // No unit reads a deleted file, but each chart may have had it.
            let is_read = |file: &ProbedFile<'_>| {
                unit.unmodified.paths.contains(file.path) || !head.contains(file.path)
            };
            if !outcome.is_different() && files.iter().any(is_read) {
                let probed = self.load(&tree, unit.landscape.as_ref());
                outcome = outcome.max(self.compare(&unit.unmodified, &probed));
            }
        }
        self.units = units;
        self.cache.forget_files(&is_probed);
        if let Some(inventories) = inventories {
            self.cache.inventories = inventories;
        }
        outcome
    }

    fn find_changed_fields(
        &self,
        unmodified: &UnitContents,
        probed: &UnitContents,
    ) -> ChangedFields {
        let only_in = |contents: &UnitContents, other: &UnitContents| -> Vec<&Source> {
            let shared: HashSet<&FileId> = other.manifests.iter().collect();
            let files = contents.manifests.iter().filter(|file| !shared.contains(file));
            files.map(|file| self.sources.get(*file)).collect()
        };
        let (mut unmodified, probed) = (only_in(unmodified, probed), only_in(probed, unmodified));
        // A probe ends at the first difference, so the objects of later jobs only seem to be lost.
        let paths: HashSet<&str> = probed.iter().map(|source| source.path()).collect();
        let is_paired = |source: &&Source| paths.contains(source.path());
        if unmodified.iter().any(is_paired) {
            unmodified.retain(is_paired);
        }
        let read = |source: &Source| self.monitor.filter.read(source.text());
        let [before, after] =
            [unmodified, probed].map(|sources| Vec::from_iter(sources.into_iter().flat_map(read)));
        ChangedFields::between(&before, &after)
    }

    fn load(&mut self, head: &FileTree, landscape: Option<&LandscapeConfig>) -> UnitContents {
        self.cache.probe = Some(std::mem::take(&mut self.monitor));
        let mut loader =
            self.original.fork(head, &mut self.sources, std::mem::take(&mut self.cache));
        let mut contents = UnitContents::default();
        let mut manifests: Vec<InputFile> = Vec::new();
        if let Some(landscape) = landscape {
            let revision = loader.head_revision();
            let loaded =
                load_landscape(&mut loader, revision, self.config_directory, landscape, false);
            manifests = loaded.manifests;
            loader.add_embedded(&mut manifests);
        } else {
            match discover(&mut loader, &[String::new()]) {
                Ok(found) => {
                    manifests.extend(found.into_iter().flat_map(|landscape| landscape.new));
                }
                Err(failure) => contents.errors.push(*failure.error),
            }
        }
        loader.take_gaps();
        self.cache = loader.cache;
        let cache = &mut self.cache;
        self.monitor = cache.probe.take().unwrap_or_default();
        // Without the reference to it, a patch would pass for a plain manifest.
        let original = &self.original.cache;
        manifests.retain(|input| {
            let path = head.relative_path(Path::new(self.sources.get(input.file).path()));
            !path.is_some_and(|path| {
                original.rendered_paths.contains(&path) && !original.loaded_paths.contains(&path)
            })
        });
        manifests.append(&mut self.monitor.releases);
        contents.manifests = manifests.iter().map(|input| input.file).collect();
        let failures = cache.failures.drain(..);
        contents.errors.extend(failures.map(|failure| failure.error));
        contents.paths.append(&mut cache.rendered_paths);
        contents.paths.append(&mut cache.loaded_paths);
        contents.paths.extend(cache.deployer_paths.drain());
        contents
    }

    /// Renders the jobs that the change affects a second time. Without this, a generated password
    /// would confirm every edit.
    fn find_volatile_fields(&mut self, landscape: Option<&LandscapeConfig>, first: &UnitContents) {
        let outputs = self.cache.outputs.clone();
        let unaffected = &self.cache.base_outputs;
        self.cache.outputs.retain(|key, _| unaffected.contains(key));
        let second = self.load(self.original.head, landscape);
        self.cache.outputs = outputs;
        for (first, second) in first.manifests.iter().zip(&second.manifests) {
            let [first, second] = [first, second].map(|file| self.sources.get(*file).text());
            self.monitor.filter.volatile.learn(first, second);
        }
    }

    fn compare(&mut self, unmodified: &UnitContents, probed: &UnitContents) -> Outcome {
        match self.monitor.take_end() {
            Some(EarlyEnd::Difference) => {
                return Outcome::Different(self.find_changed_fields(unmodified, probed));
            }
            Some(EarlyEnd::Limit) => return Outcome::Undetermined,
            None => {}
        }
        if probed.errors.len() > unmodified.errors.len() {
            return if probed.errors.iter().any(RenderError::is_defect) {
                Outcome::Broken
            } else {
                Outcome::Undetermined
            };
        }
        let [before, after] = [unmodified, probed].map(|contents| {
            Vec::from_iter(contents.manifests.iter().map(|file| self.sources.get(*file).text()))
        });
        let removed = subtract(&before, &after);
        let added = subtract(&after, &before);
        let filter = &self.monitor.filter;
        let code = |texts: &[&str]| {
            let mut stable = texts.to_vec();
            stable.retain(|text| !filter.is_volatile(text));
            let lines = CodeLines::new(&stable.join("\n"));
            lines.significant().collect::<Vec<_>>().join("\n")
        };
        if filter.summarize(removed.iter().copied()) != filter.summarize(added.iter().copied()) {
            return Outcome::Different(self.find_changed_fields(unmodified, probed));
        }
        self.is_reformatted |= code(&removed) != code(&added);
        Outcome::Same
    }
}
