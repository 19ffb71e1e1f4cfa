//! Reads the inputs of each rendering for suspicions. A file that several of them use is parsed once.

use std::collections::HashMap;

use super::keys::Keys;
use super::maps::{Map, find_editable_root};
use super::operations::{suspect_operations, suspect_paths};
use super::output::has_word;
use super::suspicions::{Suspicion, suspect_duplicates, suspect_numbers};
use super::targets::suspect_targets;
use super::vocabulary::{Subcharts, collect_template_words, list_gardener_fields};
use crate::analysis::landscape::kustomize::is_kustomization;
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileChange, FileId, Place, Sources};
use crate::base::yaml::{self, YamlDocument};

pub(super) struct InputReader<'s> {
    sources: &'s Sources,
    documents: HashMap<FileId, Vec<YamlDocument<'s>>>,
}

impl<'s> InputReader<'s> {
    pub(super) fn new(sources: &'s Sources) -> Self {
        Self { sources, documents: HashMap::new() }
    }

    /// In a change, leaves out the suspicions that the base has too.
    pub(super) fn list_new_suspicions(&mut self, rendering: &Rendering) -> Vec<Suspicion> {
        let sources = self.sources;
        if !sources.has_revisions() {
            return self.list_suspicions(rendering, &|file| file);
        }
        if rendering.data.iter().all(|data| sources.change_of(data.file).is_none()) {
            return Vec::new();
        }
        let mut suspicions = self.list_suspicions(rendering, &|file| file);
        suspicions.retain(|suspicion| sources.change_of(suspicion.place.file).is_some());
        if suspicions.is_empty() {
            return suspicions;
        }
        let in_base = |file| match sources.change_of(file) {
            Some(FileChange::After { old }) => old,
            _ => file,
        };
        for old in self.list_suspicions(rendering, &in_base) {
            let is_same = |new: &Suspicion| {
                sources.change_of(new.place.file) == Some(FileChange::After { old: old.place.file })
                    && new.values == old.values
                    && read_unquoted(new.place, sources) == read_unquoted(old.place, sources)
            };
            if let Some(position) = suspicions.iter().position(is_same) {
                suspicions.remove(position);
            }
        }
        suspicions
    }

    /// `select` chooses the revision of each file.
    fn list_suspicions(
        &mut self,
        rendering: &Rendering,
        select: &dyn Fn(FileId) -> FileId,
    ) -> Vec<Suspicion> {
        let sources = self.sources;
        for file in rendering.data.iter().map(|data| select(data.file)) {
            self.documents.entry(file).or_insert_with(|| yaml::read(sources.get(file).text()));
        }
        let subcharts = Subcharts::read(rendering, sources);
        let mut words = collect_template_words(rendering, sources);
        words.extend(subcharts.switches.iter().map(String::as_str));
        let is_field =
            |key: &str| words.contains(key) || list_gardener_fields(key).next().is_some();
        let output = || rendering.output.iter().map(|file| sources.get(*file).text());
        let has_exponent =
            output().any(|text| memchr::memmem::find(text.as_bytes(), b"e+0").is_some());
        let mut maps = Vec::new();
        let mut suspicions = Vec::new();
        for data in &rendering.data {
            let file = select(data.file);
            let is_built = rendering.inputs.first() == Some(&data.file)
                && is_kustomization(sources.get(data.file).path());
            for document in &self.documents[&file] {
                if is_built && document.readable() {
                    suspect_targets(file, &document.tree, rendering, sources, &mut suspicions);
                }
                let Some(node) = find_editable_root(document, rendering) else {
                    continue;
                };
                let known = maps.len();
                let root = Map {
                    file,
                    tree: &document.tree,
                    node,
                    key: "",
                    owner: data.defaults_of.as_deref().unwrap_or_default(),
                    parent: None,
                    is_list_item: false,
                    is_default: data.defaults_of.is_some(),
                };
                root.collect(&is_field, &mut maps);
                for map in &maps[known..] {
                    suspect_numbers(map, has_exponent, &mut suspicions);
                    // With another `kind`, Kustomize could take an object for a plugin.
                    if !document.problems.is_empty() && (rendering.is_helm || !map.has("kind")) {
                        suspect_duplicates(map, sources, &mut suspicions);
                    }
                }
            }
        }
        if rendering.is_helm {
            let keys = Keys::new(&maps, &words, &subcharts.names, rendering, sources);
            keys.suspect_unread(&|key| output().any(|text| has_word(text, key)), &mut suspicions);
            if rendering.output.is_empty() {
                keys.suspect_scalars(&mut suspicions);
            }
        } else {
            suspect_operations(&maps, sources, &mut suspicions);
            if rendering.output.is_empty() {
                suspect_paths(&maps, sources, &mut suspicions);
            }
        }
        suspicions
    }
}

/// Quotes do not make another key, as when a file is converted to JSON.
fn read_unquoted(place: Place, sources: &Sources) -> &str {
    sources.get(place.file).slice(place.span).trim_matches(['"', '\''])
}
