//! Locates a removal whose effect shows in a file that the change does not touch.

use std::path::{Component, Path, PathBuf};

use super::{Reach, SourceMap};
use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::base::source::{FileChange, FileId, Place};

impl SourceMap<'_> {
    /// Returns the line at which `manifest` drops its part of an entry that another object has too,
    /// such as the parent profile or the stored Shoot. `entry` is the name in that object.
    pub(crate) fn locate_dropped_entry(&self, manifest: FileId, entry: Place) -> Option<Place> {
        let FileChange::After { old } = self.sources.change_of(manifest)? else {
            return None;
        };
        if !self.uses_diff || self.find_edit(entry, &[], Reach::Entry).is_some() {
            return None;
        }
        let name = self.sources.get(entry.file).slice(entry.span);
        let name = name.trim_matches(['"', '\'']);
        let mentions =
            |file, span| list_words(self.sources.get(file).slice(span)).any(|word| word == name);
        let edits = self.files.edits(manifest)?;
        let mut removals = edits.iter().filter(|edit| edit.new.is_none());
        let edit = removals
            .clone()
            .find(|edit| edit.old.is_some_and(|extent| mentions(old, extent.whole)))
            .or_else(|| {
                removals.find(|edit| edit.parent.is_some_and(|span| mentions(manifest, span)))
            })?;
        self.locate_value_edit(edit, old, manifest)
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
            let (directory, name) = source.path().rsplit_once('/')?;
            if !KUSTOMIZATION_FILE_NAMES.contains(&name) {
                return None;
            }
            let lists_origin = |text: &str| {
                list_words(text).any(|word| origin.starts_with(resolve_path(directory, word)))
            };
            let (lines, current) = (self.files.lines(file), self.sources.get(new));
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

fn resolve_path(directory: &str, relative: &str) -> PathBuf {
    let mut path = PathBuf::from(directory);
    for component in Path::new(relative).components() {
        match component {
            Component::ParentDir => drop(path.pop()),
            Component::Normal(name) => path.push(name),
            _ => {}
        }
    }
    path
}
