//! Detects unrendered templates.

use std::collections::BTreeSet;

use crate::base::model::object::{self, DocumentContent};
use crate::base::source::Span;
use crate::base::yaml::{self, YamlDocument};

/// The template syntax found in a file.
#[derive(Clone, Copy, Debug)]
pub struct UnrenderedTemplate {
    /// The expression to report: the first in a broken document, or else in a Gardener object.
    pub marker: yaml::TemplateMarker,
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
pub(super) fn is_broken(document: &YamlDocument<'_>) -> bool {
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

pub(super) fn find_marker(text: &str, document: &YamlDocument<'_>) -> Option<yaml::TemplateMarker> {
    let start = document.span.start as usize;
    let marker = yaml::template(text.get(document.span.range())?)?;
    Some(yaml::TemplateMarker {
        span: Span::new(
            start + marker.span.start as usize,
            start + marker.span.end as usize,
        ),
        ..marker
    })
}

pub(super) fn find_template(
    text: &str,
    documents: &[YamlDocument<'_>],
    foreign_documents: &BTreeSet<usize>,
) -> Option<UnrenderedTemplate> {
    // Binary files can contain template delimiters by chance.
    if memchr::memchr(0, text.as_bytes()).is_some() {
        return None;
    }
    // Fast path: most files contain no template syntax.
    yaml::template(text)?;
    let marked = |document: &YamlDocument<'_>, broken| {
        find_marker(text, document).map(|marker| UnrenderedTemplate {
            marker,
            document: document.index,
            broken,
            more: 0,
        })
    };
    let own = || {
        documents
            .iter()
            .filter(|document| !foreign_documents.contains(&document.index))
    };
    let mut broken = own()
        .filter(|document| is_broken(document))
        .filter_map(|document| marked(document, true));
    if let Some(first) = broken.next() {
        let more = broken.count();
        return Some(UnrenderedTemplate { more, ..first });
    }
    let in_objects = || own().filter(|document| may_be_gardener_object(document, text));
    let lines = in_objects().filter_map(|document| text.get(document.span.range()));
    let lines: usize = lines.map(|text| yaml::templates(text).count()).sum();
    let first = in_objects().find_map(|document| marked(document, false))?;
    let more = lines.saturating_sub(1);
    Some(UnrenderedTemplate { more, ..first })
}

/// Whether a document may be a Gardener object. Other objects may contain templates on purpose.
fn may_be_gardener_object(document: &YamlDocument<'_>, text: &str) -> bool {
    let mut units = object::classify_document(&document.tree, text).into_iter();
    units.any(|unit| unit.may_be_ours() || !matches!(unit, DocumentContent::Foreign(_)))
}
