//! Traces a location in a manifest to the source line that produces it, or that changed it.
//!
//! Helm and Kustomize do not record where a value came from, so `probed` asks them with markers.
//! Where that gives no answer, `origins` guesses by the text and the surroundings of the scalars in
//! the renderer's inputs, and `trials` tests the guesses. Between two revisions of a repository,
//! the diff is further evidence: `value_edits` finds what changed in the manifest, and an edited
//! value comes from one of the `changed_lines`.

mod bases;
mod causing_line;
mod changed_lines;
mod distortions;
mod dropped;
mod empty_data;
mod files;
mod guesses;
mod index;
mod lost_entries;
mod operations;
mod origins;
mod overlays;
mod planned;
mod probed;
mod quoting;
mod relocation;
mod rendered_value;
mod source_fixes;
mod trials;
mod value_edits;
mod variables;
mod wrapper;

use std::cmp::Reverse;

use cpcap_base::finding::Finding;
use cpcap_base::source::{Embedding, FileChange, FileId, Place, Sources};

pub use changed_lines::compare_sources;
use files::FileCache;
pub use guesses::{EditedInputs, Guess};
use origins::{OriginSearch, start_of};
pub use rendered_value::{RenderedValue, find_identity};
use rendered_value::{find_scalar_value, list_enclosures};
pub use source_fixes::SourceFix;
use value_edits::{EditedValue, Extent};

pub struct SourceMap<'s> {
    sources: &'s Sources,
    files: FileCache<'s>,
    /// Whether a location without an origin moves to the start of its template or kustomization.
    needs_file: bool,
}

/// How far from a location an edit is searched for.
#[derive(Clone, Copy, PartialEq)]
pub enum Reach {
    /// In the entry that the location names, and among the requested fields of its list item.
    Entry,
    /// Also around it, if there is only one. An edit to a profile affects its other entries.
    Surroundings,
}

impl<'s> SourceMap<'s> {
    pub fn new(sources: &'s Sources) -> Self {
        Self { sources, files: FileCache::new(sources), needs_file: sources.has_revisions() }
    }

    /// Leaves no location in rendered text, because CI services can annotate only files.
    pub fn for_annotations(sources: &'s Sources) -> Self {
        Self { needs_file: true, ..Self::new(sources) }
    }

    /// Returns the origin of a rendered key or value, in the same revision if it is in the base.
    pub fn trace(&self, place: Place) -> Option<Place> {
        if let Some(outer) = self.unwrap_inline(place) {
            return self.trace(outer).or(Some(outer));
        }
        let origin = self.find_likely_origin(place).or_else(|| self.find_required_file(place))?;
        Some(self.narrow(origin))
    }

    /// Returns the changed source line that a location stands for, or else its origin. If the entry
    /// at `place` has several edits, the one to the earliest of `fields` is chosen.
    pub fn locate_edit(&self, place: Place, fields: &[&str], reach: Reach) -> Place {
        let edit = self.find_edit(place, fields, reach);
        edit.or_else(|| self.trace(place)).unwrap_or(place)
    }

    /// Returns the line of the new revision at which something of the base is removed or replaced.
    pub fn locate_removal(&self, old: Place) -> Option<Place> {
        let old = self.find_outer(old);
        let change = self.sources.change_of(old.file)?;
        if !change.is_in_base() {
            return None;
        }
        // An edit elsewhere has moved the entry away from the index of a patch.
        let shifted = || {
            let origin = self.trace(old)?;
            (self.sources.change_of(origin.file).is_none() && self.is_in_indexed_operation(origin))
                .then_some(origin)
        };
        self.find_deleted_origin(old).or_else(shifted).or_else(|| {
            let FileChange::Before { new } = change else {
                return self.find_dropped_overlay(old).or_else(|| self.find_dropped_resource(old));
            };
            self.search(old, new, |search, path| search.guess_edit(path.last()?))
        })
    }

    /// Returns the line that replaces the origin of `old`, if the change deletes that.
    fn find_deleted_origin(&self, old: Place) -> Option<Place> {
        let origin = self.trace(old).unwrap_or(old);
        let FileChange::Before { new } = self.sources.change_of(origin.file)? else {
            return None;
        };
        let lines = self.files.lines(origin.file);
        let span = lines.find_replacement(origin.span, self.sources.get(new))?;
        Some(Place { file: new, span })
    }

    /// Locates the removed entry that a finding about its list refers to.
    fn find_rejected_removal(&self, finding: &Finding) -> Option<Place> {
        let [place, old] =
            [finding.place, finding.related.first()?.place].map(|place| self.find_outer(place));
        let is_removed = self.sources.change_of(old.file)?
            == FileChange::Before { new: place.file }
            && !self.is_edited(place)
            && self.is_edited(old);
        if is_removed { self.locate_removal(old) } else { None }
    }

    fn find_edit(&self, place: Place, fields: &[&str], reach: Reach) -> Option<Place> {
        let place = self.find_outer(place);
        let old_file = match self.sources.change_of(place.file)? {
            FileChange::After { old } => old,
            FileChange::Before { .. } | FileChange::Removed => return self.locate_removal(place),
            FileChange::Added => return None,
        };
        let edits = self.files.edits(place.file)?;
        if let Some(edit) = edits.iter().find(|edit| covers(edit.new, place)) {
            let old = edit.old.map(|old| Place { file: old_file, span: old.focus });
            let shifted = old.and_then(|old| self.find_shifted_operation(old, Some(place)));
            return Some(shifted.unwrap_or_else(|| self.locate_new_value(place)));
        }
        let enclosures =
            self.files.with_tree(place, |tree| Some(list_enclosures(tree, place.span.start)))?;
        let mut is_in_item = true;
        for enclosure in enclosures {
            let inside = Vec::from_iter(edits.iter().filter(|edit| edit.is_in(enclosure.span)));
            let best = inside
                .iter()
                .min_by_key(|edit| (Reverse(rate_field(&edit.key, fields)), edit.new.is_none()));
            if let Some(edit) = best {
                let is_requested = is_in_item && rate_field(&edit.key, fields).is_some();
                let is_only_edit = reach == Reach::Surroundings && inside.len() == 1;
                if !(enclosure.is_named || is_requested || is_only_edit) {
                    break;
                }
                return self.locate_value_edit(edit, old_file, place.file);
            }
            is_in_item &= !enclosure.is_item;
        }
        None
    }

    fn locate_value_edit(&self, edit: &EditedValue, old: FileId, new: FileId) -> Option<Place> {
        let at = |file, extent: Extent| Place { file, span: extent.focus };
        if let Some(before) = edit.old
            && let Some(operation) =
                self.find_shifted_operation(at(old, before), edit.new.map(|after| at(new, after)))
        {
            return Some(operation);
        }
        match edit.new {
            Some(extent) => Some(self.locate_new_value(at(new, extent))),
            None => self.locate_removal(at(old, edit.old?)),
        }
    }

    fn locate_new_value(&self, place: Place) -> Place {
        self.trace(place).unwrap_or_else(|| self.narrow(place))
    }

    /// Whether the change adds, removes or replaces the value at `place`.
    fn is_edited(&self, place: Place) -> bool {
        let Some(change) = self.sources.change_of(place.file) else {
            return false;
        };
        self.files.edits(place.file).is_none_or(|edits| {
            let side = |edit: &EditedValue| {
                if change.is_in_base() { edit.old } else { edit.new }
            };
            edits.iter().any(|edit| covers(side(edit), place))
        })
    }

    fn find_likely_origin(&self, place: Place) -> Option<Place> {
        self.sources.get(place.file).rendered_from()?.first()?;
        let place = self.find_value(place);
        let is_edited = self.is_edited(place);
        if is_edited
            && self.sources.has_planned_edits
            && let Some(FileChange::After { old }) = self.sources.change_of(place.file)
        {
            return self.find_planned_origin(place, old);
        }
        self.search(place, place.file, |search, path| {
            let origin = search.find_likely(path.last()?, is_edited);
            let is_confirmed = origin.is_some_and(|origin| origin.is_edited);
            let change = if is_edited { self.sources.change_of(place.file) } else { None };
            let edit = match change {
                // An edit elsewhere has moved another entry to the index of this patch.
                _ if origin.is_some_and(|origin| self.is_in_indexed_operation(origin.place)) => {
                    None
                }
                Some(FileChange::After { old }) if !is_confirmed => self
                    .find_removed_override(place, old)
                    .or_else(|| search.guess_edit(path.last()?)),
                // The change may give another object the value that this one now gets by default.
                Some(FileChange::After { old }) if origin.is_some_and(Guess::is_foreign) => self
                    .find_removed_override(place, old)
                    .filter(|line| !self.files.lines(line.file).touches(line.span)),
                Some(FileChange::Added) if origin.is_none() => search.guess_edit(path.last()?),
                _ => None,
            };
            if edit.is_some() {
                return edit;
            }
            let mut enclosing = path.iter().rev();
            let origin =
                origin.or_else(|| enclosing.find_map(|value| search.find_likely(value, is_edited)));
            origin.map(|origin| origin.place)
        })
    }

    /// Locates the deleted line that set the previous value, and so hid a default.
    fn find_removed_override(&self, place: Place, old: FileId) -> Option<Place> {
        let edits = self.files.edits(place.file)?;
        let edit = edits.iter().find(|edit| covers(edit.new, place))?;
        self.find_deleted_origin(Place { file: old, span: edit.old?.focus })
    }

    /// Searches the inputs of `rendered` for the scalar at `place`, and for what encloses it.
    fn search<T>(
        &self,
        place: Place,
        rendered: FileId,
        find: impl FnOnce(&OriginSearch<'_, 's>, &[RenderedValue<'_>]) -> Option<T>,
    ) -> Option<T> {
        let source = self.sources.get(rendered);
        let inputs = source.rendered_from().filter(|inputs| !inputs.is_empty())?;
        let wrapper = self.find_plain_wrapper(rendered).map(|file| [file]);
        let inputs = wrapper.as_ref().map_or(inputs, |wrapper| wrapper);
        self.files.with_tree(place, |tree| {
            let path = RenderedValue::list_path(tree, place.span.start);
            find(&OriginSearch::new(&self.files, source, inputs, path.last()?), &path)
        })
    }

    /// Returns the file that has a manifest in a string. Its input is only an empty copy of that.
    fn find_plain_wrapper(&self, embedded: FileId) -> Option<FileId> {
        // An excerpt of the extracted manifest shows more than one of a masked Secret.
        if !self.needs_file {
            return None;
        }
        let source = self.sources.get(embedded);
        let (Some(Embedding::Text), Some([copy])) = (source.embedding, source.rendered_from())
        else {
            return None;
        };
        let name = self.sources.get(*copy).name();
        let wrapper =
            self.sources.iter().find(|(_, other)| other.name() == name && !other.text().is_empty());
        wrapper.map(|(file, _)| file)
    }

    /// Returns the template that produces a rendered object, or else the entry file of its job.
    fn find_entry_file(&self, place: Place) -> Option<FileId> {
        let entry = *self.sources.get(place.file).rendered_from()?.first()?;
        Some(self.find_template(place).unwrap_or(entry))
    }

    /// Returns the start of that file, if no location may stay in rendered text.
    fn find_required_file(&self, place: Place) -> Option<Place> {
        self.needs_file.then(|| self.find_entry_file(place).map(start_of))?
    }

    /// Maps a location in an inline manifest to the object that contains it.
    fn unwrap_inline(&self, place: Place) -> Option<Place> {
        let Some(Embedding::Inline(object)) = self.sources.get(place.file).embedding else {
            return None;
        };
        let span = self.files.with_tree(place, |tree| {
            self.files.with_tree(object, |outer| {
                wrapper::locate_in_wrapper(tree, place.span, outer, object.span)
            })
        })?;
        Some(Place { span, ..object })
    }

    /// Returns the scalar value of the key at `place`, or else `place`.
    fn find_value(&self, place: Place) -> Place {
        self.files.with_tree(place, |tree| find_scalar_value(tree, place)).unwrap_or(place)
    }

    fn find_outer(&self, place: Place) -> Place {
        self.unwrap_inline(place).unwrap_or(place)
    }

    fn narrow(&self, place: Place) -> Place {
        let span = self.files.lines(place.file).narrow(place.span);
        Place { span, ..place }
    }
}

fn covers(extent: Option<Extent>, place: Place) -> bool {
    extent.is_some_and(|extent| extent.whole.range().contains(&place.span.range().start))
}

/// Rates how well the key of an edit matches one of the field paths. Higher is better.
fn rate_field(key: &str, fields: &[&str]) -> Option<(bool, Reverse<usize>)> {
    let matches = fields.iter().enumerate().filter_map(|(rank, field)| {
        let is_last = field
            .strip_suffix(key)
            .is_some_and(|parent| parent.is_empty() || parent.ends_with('.'));
        let is_part = field.split(['.', '[']).any(|part| part == key);
        (is_last || is_part).then_some((is_last, Reverse(rank)))
    });
    matches.max()
}
