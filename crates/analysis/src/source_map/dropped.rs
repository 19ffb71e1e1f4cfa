//! Locates a removal whose effect shows in a file that the change does not touch.

use std::path::Path;

use cpcap_base::source::{FileChange, Place};

use super::rendered_value::QUOTES;
use super::{Reach, SourceMap, rate_field};
use crate::landscape::kustomize::{find_directory, join_paths, normalize_path};

impl SourceMap<'_> {
    /// Returns the line at which `object` drops its part of an entry that another object has too,
    /// such as the parent profile or the stored Shoot. `entry` is the name in that object.
    pub fn locate_dropped_entry(&self, object: Place, entry: Place) -> Option<Place> {
        let manifest = object.file;
        let FileChange::After { old } = self.sources.change_of(manifest)? else {
            return None;
        };
        if self.find_edit(entry, &[], Reach::Entry).is_some() {
            return None;
        }
        let name = self.sources.slice(entry).trim_matches(QUOTES);
        let mentions =
            |file, span| list_words(self.sources.get(file).slice(span)).any(|word| word == name);
        let edits = self.files.edits(manifest)?;
        let mut removals =
            edits.iter().filter(|edit| edit.new.is_none() && edit.is_in(object.span));
        let edit = removals
            .clone()
            .find(|edit| edit.old.is_some_and(|extent| mentions(old, extent.whole)))
            .or_else(|| {
                removals.find(|edit| edit.parent.is_some_and(|span| mentions(manifest, span)))
            })?;
        self.locate_value_edit(edit, old, manifest)
    }

    /// Returns the line at which the change edits one of `fields` in `object`.
    pub fn locate_field_edit(&self, object: Place, fields: &[&str]) -> Option<Place> {
        let FileChange::After { old } = self.sources.change_of(object.file)? else {
            return None;
        };
        let edits = self.files.edits(object.file)?;
        let (_, edit) = edits
            .iter()
            .filter(|edit| edit.is_in(object.span))
            .filter_map(|edit| Some((rate_field(&edit.key, fields)?, edit)))
            .max_by_key(|(rating, _)| *rating)?;
        self.locate_value_edit(edit, old, object.file)
    }

    /// Returns the line at which one of a removed Shoot's own kustomizations renames it, or stops
    /// listing its overlay.
    pub(super) fn find_dropped_overlay(&self, old: Place) -> Option<Place> {
        let inputs = self.sources.get(old.file).rendered_from()?;
        let overlay_files = self.search(old, old.file, |_, path| {
            Some(self.files.list_own_files(inputs, path.last()?))
        })?;
        let directories: Vec<_> = overlay_files
            .iter()
            .filter_map(|file| find_directory(self.sources.get(*file).path()))
            .map(normalize_path)
            .collect();
        overlay_files.iter().find_map(|&file| {
            let FileChange::Before { new } = self.sources.change_of(file)? else {
                return None;
            };
            let source = self.sources.get(file);
            let directory = find_directory(source.path())?;
            let edits = self.files.edits(file)?;
            let edit = edits.iter().find(|edit| {
                let removed = edit.old.map_or("", |extent| source.slice(extent.whole));
                matches!(&*edit.key, "namePrefix" | "nameSuffix" | "namespace")
                    || list_words(removed)
                        .any(|word| directories.contains(&join_paths(directory, word)))
            })?;
            self.locate_value_edit(edit, file, new)
        })
    }

    /// Returns the line at which a kustomization stops listing the unchanged origin of `old`.
    pub(super) fn find_dropped_resource(&self, old: Place) -> Option<Place> {
        let origin = self.trace(old).unwrap_or(old).file;
        if self.sources.change_of(origin).is_some() {
            return None;
        }
        let origin = Path::new(self.sources.get(origin).path());
        self.sources.changes().find_map(|(file, change)| {
            let (FileChange::Before { new }, source) = (change, self.sources.get(file)) else {
                return None;
            };
            let directory = find_directory(source.path())?;
            let lists_origin = |text: &str| {
                list_words(text).any(|word| origin.starts_with(join_paths(directory, word)))
            };
            let lines = self.files.lines(file);
            let current = self.sources.get(new);
            let line = lines.lines().find(|line| lists_origin(source.slice(*line)))?;
            let span = lines.find_replacement(line, current)?;
            Some(Place { file: new, span })
        })
    }
}

fn list_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| character.is_whitespace() || ",[]{}\"'".contains(character))
        .filter(|word| !word.is_empty())
}
