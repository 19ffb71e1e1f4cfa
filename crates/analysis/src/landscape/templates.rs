//! Detects unrendered templates.

use std::collections::BTreeSet;

use cpcap_base::model::object::{self, DocumentContent};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Source, Span};
use cpcap_base::text::Substitution;
use cpcap_base::yaml::{self, YamlDocument};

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

/// Parses a file whose values may be unquoted placeholders. The templates of other tools are left as
/// they are if a directory search found them.
pub(super) fn read_documents(source: &Source) -> Vec<YamlDocument<'_>> {
    let text = source.text();
    let is_known = |content: &DocumentContent<'_>| match content {
        DocumentContent::Object(_) => true,
        DocumentContent::Foreign(foreign) => {
            !source.was_searched() && foreign.kind.is_some() && !content.may_be_ours()
        }
        DocumentContent::Unknown(_) | DocumentContent::List(_) => false,
    };
    yaml::accept_placeholders(source.read_documents(), text, source.substitution, &|document| {
        let contents = object::classify_document(&document.tree, text);
        !contents.is_empty() && contents.iter().all(is_known)
    })
}

/// Whether a document fails to parse as a mapping. Leading template directives can turn it into one
/// long scalar.
pub(super) fn is_broken(document: &YamlDocument<'_>) -> bool {
    !document.readable()
        || !document.tree.root().is_some_and(|root| is_structured(&document.tree, root))
}

/// Whether a node is a map, or a list of maps such as Ansible tasks.
pub(super) fn is_structured(tree: &yaml::Tree<'_>, node: yaml::NodeId) -> bool {
    let items = tree.items(node);
    object::is_map(tree, node)
        || !items.is_empty() && items.iter().all(|item| object::is_map(tree, *item))
}

pub(super) fn find_marker(text: &str, document: &YamlDocument<'_>) -> Option<yaml::TemplateMarker> {
    let text = text.get(document.span.range())?;
    let marker = yaml::template(text).or_else(|| find_leading_comment(text))?;
    Some(locate_marker(marker, document))
}

/// Finds a Jinja comment at the start of a document, which would otherwise be taken for JSON.
fn find_leading_comment(text: &str) -> Option<yaml::TemplateMarker> {
    let comment = text.trim_start().lines().next().filter(|line| line.starts_with("{#"))?;
    let start = text.len() - text.trim_start().len();
    let span = Span::new(start, start + comment.len());
    Some(yaml::TemplateMarker { engine: yaml::TemplateEngine::Jinja, span })
}

/// Makes the span of a marker relative to the file instead of its document.
fn locate_marker(
    marker: yaml::TemplateMarker,
    document: &YamlDocument<'_>,
) -> yaml::TemplateMarker {
    let start = document.span.start as usize;
    let range = marker.span.range();
    yaml::TemplateMarker { span: Span::new(start + range.start, start + range.end), ..marker }
}

/// Lists the first placeholder of each line that has one.
fn list_markers(text: &str, document: &YamlDocument<'_>) -> Vec<yaml::TemplateMarker> {
    let tree = &document.tree;
    let mut markers = Vec::new();
    if tree.substitution >= Substitution::Expressions {
        let expressions = yaml::templates(text.get(document.span.range()).unwrap_or_default());
        markers.extend(expressions.map(|marker| locate_marker(marker, document)));
    }
    let ids = tree.ids();
    let placeholders = ids.flat_map(|id| tree.locate_placeholders(id, text, tree.substitution));
    markers.extend(placeholders.map(|placeholder| yaml::TemplateMarker {
        engine: yaml::TemplateEngine::Shell,
        span: Span::new(placeholder.range.start, placeholder.range.end),
    }));
    markers.stable_sort_by_key(|marker| marker.span.start);
    let mut previous = None;
    markers.retain(|marker| {
        let start = marker.span.start as usize;
        let previous = previous.replace(start);
        previous.is_none_or(|previous| text[previous..start].contains('\n'))
    });
    markers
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
    if yaml::template(text).is_none() && !yaml::may_have_markers(text) {
        return None;
    }
    let marked = |marker, document: &YamlDocument<'_>, broken| UnrenderedTemplate {
        marker,
        document: document.index,
        broken,
        more: 0,
    };
    let candidates =
        || documents.iter().filter(|document| !foreign_documents.contains(&document.index));
    let mut broken = candidates()
        .filter(|document| is_broken(document))
        .filter_map(|document| Some(marked(find_marker(text, document)?, document, true)));
    if let Some(first) = broken.next() {
        let more = broken.count();
        return Some(UnrenderedTemplate { more, ..first });
    }
    let objects = candidates().filter(|document| may_be_gardener_object(document, text));
    let mut lines = objects.flat_map(|document| {
        list_markers(text, document).into_iter().map(move |marker| marked(marker, document, false))
    });
    let first = lines.next()?;
    let more = lines.count();
    Some(UnrenderedTemplate { more, ..first })
}

/// Whether a document may be a Gardener object. Other objects may contain templates on purpose.
fn may_be_gardener_object(document: &YamlDocument<'_>, text: &str) -> bool {
    object::classify_document(&document.tree, text)
        .into_iter()
        .any(|unit| unit.may_be_ours() || !matches!(unit, DocumentContent::Foreign(_)))
}
