//! Locates an edit that a command has made only to the rendered output, in memory.
//!
//! No input has the new text yet, so an input that resembles it belongs to something else.

use cpcap_base::source::{FileId, Place};

use super::{SourceMap, covers};

impl SourceMap<'_> {
    /// Returns the origin of the value that the edit replaces, or of the entry or list that it extends.
    pub(super) fn find_planned_origin(&self, place: Place, old: FileId) -> Option<Place> {
        let edits = self.files.edits(place.file)?;
        let edit = edits.iter().find(|edit| covers(edit.new, place))?;
        if let Some(replaced) = edit.old {
            return self.find_likely_origin(Place { file: old, span: replaced.focus });
        }
        let added = edit.new?.whole;
        self.search(place, place.file, |search, path| {
            let mut enclosing = path.iter().rev().filter(|value| !added.contains(value.span));
            let origin = enclosing.find_map(|value| search.find_likely(value, false))?;
            Some(origin.place)
        })
    }
}
