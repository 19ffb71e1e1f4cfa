//! Decides whether other contents for some files change any object in the landscapes.

use std::collections::HashSet;
use std::path::Path;

use cpcap_analysis::probes::outcome::{ChangedFields, Outcome};
use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::pairing::subtract;
use cpcap_base::source::{FileId, Source};

use crate::landscapes::files::hunks::CodeLines;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::probe_monitor::EarlyEnd;
use crate::landscapes::reloader::{Reloaded, Reloader};
use crate::landscapes::scanning::object_filter::ObjectFilter;

/// A part of the repository that can be loaded on its own.
struct ProbeUnit {
    /// A landscape with one of its sources. `None` stands for everything that discovery finds.
    landscape: Option<LandscapeConfig>,
    unmodified: Reloaded,
}

pub(crate) struct Prober<'p, 'a> {
    original: &'p ManifestLoader<'a>,
    reloader: Reloader,
    units: Vec<ProbeUnit>,
    /// Whether the last probe has changed the text of an object, but none of its fields.
    pub is_reformatted: bool,
}

impl<'p, 'a> Prober<'p, 'a> {
    /// Loads the unmodified sources.
    pub(crate) fn new(
        original: &'p ManifestLoader<'a>,
        landscapes: &[LandscapeConfig],
        config_directory: &str,
        mut filter: ObjectFilter,
    ) -> Self {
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
        let mut reloader = Reloader::new(original, config_directory);
        let mut units = Vec::new();
        for landscape in parts {
            let unmodified = reloader.load(landscape.as_ref());
            let random = reloader.find_random_output(landscape.as_ref(), &unmodified);
            filter.volatile.extend(random.fields);
            units.push(ProbeUnit { landscape, unmodified });
        }
        reloader.monitor.start_probing(filter);
        Self { original, reloader, units, is_reformatted: false }
    }

    /// Returns whether any landscape reads a file.
    pub(crate) fn reads(&self, path: &str) -> bool {
        self.units.iter().any(|unit| unit.unmodified.paths.contains(path))
    }

    /// Compares the objects of the newer revision with those that it would have with other contents for `files`.
    pub(crate) fn probe(&mut self, files: Vec<(String, Vec<u8>)>) -> Outcome {
        self.is_reformatted = false;
        if !self.reloader.monitor.admit_probe() {
            return Outcome::Undetermined;
        }
        let head = self.original.head;
        let paths: Vec<String> = files.iter().map(|(path, _)| path.clone()).collect();
        self.reloader.edit(files);
        let units = std::mem::take(&mut self.units);
        let mut outcome = Outcome::Same;
        for unit in &units {
            // No unit reads a deleted file, but each chart may have had it.
            let is_read =
                |path: &String| unit.unmodified.paths.contains(path) || !head.contains(path);
            if !outcome.is_different() && paths.iter().any(is_read) {
                let probed = self.reloader.load(unit.landscape.as_ref());
                outcome = outcome.max(self.compare(&unit.unmodified, &probed));
            }
        }
        self.units = units;
        outcome
    }

    /// Lists the manifests of `loaded`, except the `skipped` ones.
    fn list_manifests(&self, loaded: &Reloaded, skipped: &HashSet<FileId>) -> Vec<&Source> {
        let ManifestLoader { head, cache, .. } = self.original;
        // Without the reference to it, a patch would pass for a plain manifest.
        let is_patch = |source: &Source| {
            head.relative_path(Path::new(source.path())).is_some_and(|path| {
                cache.rendered_paths.contains(&path) && !cache.loaded_paths.contains(&path)
            })
        };
        let files = loaded.list_manifests().filter(|file| !skipped.contains(file));
        files
            .map(|file| self.reloader.sources.get(file))
            .filter(|source| !is_patch(source))
            .collect()
    }

    fn find_changed_fields(&self, unmodified: &Reloaded, probed: &Reloaded) -> ChangedFields {
        let mut before = self.list_manifests(unmodified, &probed.list_manifests().collect());
        let after = self.list_manifests(probed, &unmodified.list_manifests().collect());
        // A probe ends at the first difference, so the objects of later jobs only seem to be lost.
        let paths: HashSet<&str> = after.iter().map(|source| source.path()).collect();
        let is_paired = |source: &&Source| paths.contains(source.path());
        if before.iter().any(is_paired) {
            before.retain(is_paired);
        }
        let filter = &self.reloader.monitor.filter;
        let read = |sources: &[&Source]| {
            Vec::from_iter(sources.iter().flat_map(|source| filter.read(source.text())))
        };
        ChangedFields::between(&read(&before), &read(&after))
    }

    fn compare(&mut self, unmodified: &Reloaded, probed: &Reloaded) -> Outcome {
        match self.reloader.monitor.take_end() {
            Some(EarlyEnd::Difference) => {
                return Outcome::Different(self.find_changed_fields(unmodified, probed));
            }
            Some(EarlyEnd::Limit) => return Outcome::Undetermined,
            None => {}
        }
        if probed.errors.len() > unmodified.errors.len() {
            return if probed.errors.iter().any(|failure| failure.error.is_defect()) {
                Outcome::Broken
            } else {
                Outcome::Undetermined
            };
        }
        let list_texts = |loaded| {
            Vec::from_iter(
                self.list_manifests(loaded, &HashSet::new()).into_iter().map(Source::text),
            )
        };
        let before = list_texts(unmodified);
        let after = list_texts(probed);
        let removed = subtract(&before, &after);
        let added = subtract(&after, &before);
        let filter = &self.reloader.monitor.filter;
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
