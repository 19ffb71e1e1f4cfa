//! Finds the NamespacedCloudProfiles that can share one merge, because they have the same parent and
//! the same overrides. A merged profile holds a copy of its parent.

use std::collections::HashMap;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::parents::{ParentIndex, as_namespaced};
use crate::base::model::cursor::Cursor;
use crate::base::source::{Place, Sources, Span};

#[derive(PartialEq, Eq, Hash)]
struct MergeKey<'a> {
    parent: ObjectId<'a>,
    /// As text, so that a position in one child corresponds to a position in the others.
    fields: Vec<(&'a str, &'a str)>,
}

/// The first child with each merge.
#[derive(Default)]
pub(crate) struct EqualChildren<'a> {
    first: HashMap<MergeKey<'a>, &'a DecodedObject<'a>>,
}

fn list_fields<'a>(item: &'a DecodedObject<'_>) -> Vec<(&'a str, Cursor<'a>)> {
    item.cursor().field("spec").map(|name, value| (*name, value)).value
}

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
        if !is_regular {
            return item;
        }
        let Some(nearest) =
            as_namespaced(item).and_then(|child| parents.find(item, child, sources))
        else {
            return item;
        };
        let fields = list_fields(item);
        let key = MergeKey {
            parent: nearest.parent.item.object_id(),
            fields: fields
                .iter()
                .map(|(name, value)| (*name, item.source.slice(value.span())))
                .collect(),
        };
        let first = *self.first.entry(key).or_insert(item);
        let spec = first.cursor().field("spec");
        // An alias can stand for different values in equal texts.
        let is_equal = fields.iter().all(|(name, value)| spec.field(name).same_as(*value))
            && first.release() == item.release();
        if is_equal { first } else { item }
    }
}

/// Moves a place in the spec of `first` to the same position in `item`, which shares its merge.
pub(crate) fn translate_place(
    place: &mut Place,
    first: &DecodedObject<'_>,
    item: &DecodedObject<'_>,
) {
    let contains = |span: Span| span.to(place.span) == span;
    if place.file != first.file || !contains(first.cursor().field("spec").span()) {
        return;
    }
    let spec = item.cursor().field("spec");
    let field = list_fields(first).into_iter().find(|(_, value)| contains(value.span()));
    let span = field.map_or(spec.at(), |(name, value)| {
        let from = value.span();
        let to = spec.field(name).span();
        if first.source.slice(from) != item.source.slice(to) {
            return to;
        }
        let start = to.range().start + place.span.range().start - from.range().start;
        Span::new(start, start + place.span.len())
    });
    *place = Place { file: item.file, span };
}
