//! Finds the operation of a JSON patch that sets, removes or misses a field. No marker shows that,
//! because the operation has the field in its `path`.

use cpcap_base::finding::Finding;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Place, Span};
use cpcap_base::yaml::{NodeId, Tree};

use super::SourceMap;
use crate::embedded::string_field;

impl SourceMap<'_> {
    /// Returns the only operation that sets the field at `place` to its rendered value: its `path` for a
    /// key, and its `value` for a value.
    pub(super) fn find_setting_operation(&self, place: Place) -> Option<Place> {
        let (pointer, value, is_key) = self.files.with_tree(place, |tree| {
            let path = FieldPath::at(tree, place.span.start);
            let node = path.find_node(tree, tree.root()?)?;
            let is_key = place.span.start < tree.span(node).start;
            Some((path.to_pointer(), tree.to_json(node), is_key))
        })?;
        self.find_only_operation(place.file, &pointer, |tree, operation, rest| {
            let written = tree.get(operation, "value")?.value;
            let is_match = matches!(string_field(tree, operation, "op")?, "add" | "replace")
                && rest.is_empty()
                && tree.to_json(written) == value;
            let node = if is_key { tree.get(operation, "path")?.value } else { written };
            (is_match && !tree.is_collection(node)).then_some(node)
        })
    }

    /// Returns the operation that removes the field which a finding misses.
    pub(super) fn find_field_removal(&self, finding: &Finding) -> Option<Place> {
        let place = finding.place;
        self.files.with_tree(place, |tree| {
            finding.field.find_node(tree, tree.root()?).is_none().then_some(())
        })?;
        self.find_removal(place.file, &finding.field, str::is_empty)
    }

    /// Returns the operation that removes an item of the list at `place`, if its origin has more items.
    pub(super) fn find_item_removal(&self, place: Place, name: &str) -> Option<Place> {
        let read_list = |place: Place| {
            self.files.with_inner_tree(place, |tree| {
                let count = tree.items(tree.locate(place.span.start)?.value?).len();
                Some((count, FieldPath::at(tree, place.span.start)))
            })
        };
        let (count, list) = read_list(place)?;
        let is_item = |rest: &str| rest.strip_prefix('/').is_some_and(is_index);
        let operation = self.find_removal(place.file, &list, is_item)?;
        let (written, _) = read_list(self.find_probed_origin(place, name)?)?;
        (written > count).then_some(operation)
    }

    /// Returns the unchanged operation that has set the value at `old`, if a change moves that value
    /// away from its index, to `new`.
    pub(super) fn find_shifted_operation(&self, old: Place, new: Option<Place>) -> Option<Place> {
        let locate = |place: Place| {
            self.files.with_tree(place, |tree| Some(FieldPath::at(tree, place.span.start)))
        };
        self.sources.get(old.file).rendered_from()?;
        if locate(old) == locate(new?) {
            return None;
        }
        let operation = self.find_setting_operation(old)?;
        self.sources.change_of(operation.file).is_none().then_some(operation)
    }

    /// Whether `place` is in an operation of a JSON patch that addresses an entry by its index.
    pub(super) fn is_in_indexed_operation(&self, place: Place) -> bool {
        let has_index = self.files.with_inner_tree(place, |tree| {
            let path = string_field(tree, find_operation(tree, place)?, "path")?;
            Some(path.split('/').any(is_index))
        });
        has_index == Some(true)
    }

    /// `accepts` gets what the `path` of the operation has after `field`.
    fn find_removal(
        &self,
        manifest: FileId,
        field: &FieldPath,
        accepts: impl Fn(&str) -> bool,
    ) -> Option<Place> {
        self.find_only_operation(manifest, &field.to_pointer(), |tree, operation, rest| {
            let is_match = string_field(tree, operation, "op")? == "remove" && accepts(rest);
            is_match.then_some(tree.get(operation, "path")?.value)
        })
    }

    /// Passes each operation whose `path` starts with `pointer` to `select`, with the rest of that path.
    pub(super) fn find_only_operation(
        &self,
        manifest: FileId,
        pointer: &str,
        select: impl Fn(&Tree<'_>, NodeId, &str) -> Option<NodeId>,
    ) -> Option<Place> {
        let mut found = Vec::new();
        for &file in self.sources.get(manifest).rendered_from().filter(|_| !pointer.is_empty())? {
            for start in
                memchr::memmem::find_iter(self.sources.get(file).text().as_bytes(), pointer)
            {
                let mention = Place { file, span: Span::at(start) };
                let span = self.files.with_inner_tree(mention, |tree| {
                    let operation = find_operation(tree, mention)?;
                    let rest = string_field(tree, operation, "path")?.strip_prefix(pointer)?;
                    Some(tree.span(select(tree, operation, rest)?))
                });
                found.extend(span.map(|span| Place { file, span }));
            }
        }
        let [only] = found[..] else { return None };
        Some(only)
    }
}

/// Returns the outermost list item around `place`.
pub(super) fn find_operation(tree: &Tree<'_>, place: Place) -> Option<NodeId> {
    let step = tree.way_to(place.span.start).into_iter().next()?;
    step.key().is_none().then_some(step.node())
}

pub(super) fn is_index(segment: &str) -> bool {
    segment.parse::<usize>().is_ok()
}
