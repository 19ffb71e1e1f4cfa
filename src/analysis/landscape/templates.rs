//! Detects unrendered templates.

use std::collections::BTreeSet;

use crate::base::model::object::{self, Unit};
use crate::base::source::Span;
use crate::base::yaml::{self, Document};

/// The template syntax found in a file.
#[derive(Clone, Copy, Debug)]
pub struct Unrendered {
    /// The expression to report: the first in a broken document, or else in a Gardener object.
    pub marker: yaml::Template,
    /// The index of its document.
    pub document: usize,
    /// Whether the template syntax makes the document unparsable.
    pub broken: bool,
    /// The number of further broken documents or, if none is broken, of further templated lines in
    /// Gardener objects.
    pub more: usize,
}

/// Whether a document fails to parse as a mapping. Leading template directives can turn it into one
/// long scalar.
pub(super) fn is_broken(document: &Document<'_>) -> bool {
    !document.readable()
        || !document
            .tree
            .root()
            .is_some_and(|root| is_structured(&document.tree, root))
}

/// Whether a node is a map, or a list of maps such as Ansible tasks.
pub(super) fn is_structured(tree: &yaml::Tree<'_>, node: yaml::NodeId) -> bool {
    let items = tree.items(node);
    object::is_map(tree, node)
        || !items.is_empty() && items.iter().all(|item| object::is_map(tree, *item))
}

pub(super) fn marker_in(text: &str, document: &Document<'_>) -> Option<yaml::Template> {
    let start = document.span.start as usize;
    let marker = yaml::template(text.get(document.span.range())?)?;
    Some(yaml::Template {
        span: Span::new(
            start + marker.span.start as usize,
            start + marker.span.end as usize,
        ),
        ..marker
    })
}

pub(super) fn unrendered(
    text: &str,
    documents: &[Document<'_>],
    strangers: &BTreeSet<usize>,
) -> Option<Unrendered> {
    // Binary files can contain template delimiters by chance.
    if memchr::memchr(0, text.as_bytes()).is_some() {
        return None;
    }
    // Fast path: most files contain no template syntax.
    yaml::template(text)?;
    let marked = |document: &Document<'_>, broken| {
        marker_in(text, document).map(|marker| Unrendered {
            marker,
            document: document.index,
            broken,
            more: 0,
        })
    };
    let own = || {
        documents
            .iter()
            .filter(|document| !strangers.contains(&document.index))
    };
    let mut broken = own()
        .filter(|document| is_broken(document))
        .filter_map(|document| marked(document, true));
    if let Some(first) = broken.next() {
        let more = broken.count();
        return Some(Unrendered { more, ..first });
    }
    let in_objects = || own().filter(|document| is_ours(document, text));
    let lines = in_objects().filter_map(|document| text.get(document.span.range()));
    let lines: usize = lines.map(|text| yaml::templates(text).count()).sum();
    let first = in_objects().find_map(|document| marked(document, false))?;
    let more = lines.saturating_sub(1);
    Some(Unrendered { more, ..first })
}

/// Whether a document may be a Gardener object. Other objects may contain templates on purpose.
fn is_ours(document: &Document<'_>, text: &str) -> bool {
    let mut units = object::units(&document.tree, text).into_iter();
    units.any(|unit| unit.may_be_ours() || !matches!(unit, Unit::Foreign(_)))
}
