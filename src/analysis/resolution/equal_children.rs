//! Finds the NamespacedCloudProfiles that can share one merge, because they have the same parent and
//! the same overrides. A merged profile holds a copy of its parent.

use std::collections::HashMap;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::parents::{ParentIndex, as_namespaced};
use crate::base::source::{Place, Sources, Span};

#[derive(PartialEq, Eq, Hash)]
struct MergeKey<'a> {
    parent: ObjectId<'a>,
    /// As text, so that a position in one child corresponds to a position in the others.
    spec: &'a str,
}

/// The first child with each merge.
#[derive(Default)]
pub(crate) struct EqualChildren<'a>(HashMap<MergeKey<'a>, &'a DecodedObject<'a>>);

impl<'a> EqualChildren<'a> {
    /// Returns the first profile so far that has the effective spec of `item`. That may be `item`.
    pub(crate) fn find_first(
        &mut self,
        item: &'a DecodedObject<'a>,
        parents: &ParentIndex<'a>,
        sources: &Sources,
    ) -> &'a DecodedObject<'a> {
        // Anything else is reported, or validated differently, for each child.
        let is_regular = item.shape.is_empty()
            && item.unread.is_empty()
            && item.document.problems.is_empty()
            && !item.object.meta.is_deleted();
        let Some(nearest) = as_namespaced(item)
            .filter(|_| is_regular)
            .and_then(|child| parents.find(item, child, sources))
        else {
            return item;
        };
        let spec = item.cursor().field("spec");
        let key = MergeKey {
            parent: nearest.parent.item.object_id(),

            spec: item.source.slice(spec.span()),
        };
        let first = *self.0.entry(key).or_insert(item);
        // An alias can stand for different values in equal texts.
        let is_equal =
            first.cursor().field("spec").same_as(spec) && first.release() == item.release();
        if is_equal { first } else { item }
    }
}

/// Moves a place in the spec of `first` to the same position in the equal child `item`.
pub(crate) fn translate_place(
    place: &mut Place,
    first: &DecodedObject<'_>,
    item: &DecodedObject<'_>,
) {
    let from = first.cursor().field("spec").span();
    if place.file == first.file && from.to(place.span) == from {
        let offset = place.span.range().start - from.range().start;
        let start = item.cursor().field("spec").span().range().start + offset;
        *place = Place { file: item.file, span: Span::new(start, start + place.span.len()) };
    }
}
