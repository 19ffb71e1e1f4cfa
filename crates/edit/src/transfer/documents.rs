//! Parses the source files of an edit, including the YAML in their strings.

use cpcap_base::finding::Edit;
use cpcap_base::source::{FileId, Place, Span};
use cpcap_base::yaml::{self, Location, NodeId, Tree, YamlDocument};

use super::SourceEdit;
use crate::layout::SourceLayout;

/// A document of a source file, or of a block scalar in it, such as an inline Kustomize patch.
pub(super) struct SourceDocument<'t> {
    pub file: FileId,
    /// The offset of the parsed text in the file.
    pub offset: u32,
    text: &'t str,
    document: YamlDocument<'t>,
}

impl<'t> SourceDocument<'t> {
    /// `masked` is the result of [`yaml::mask_expressions`] for `text`.
    pub(crate) fn parse_all(file: FileId, text: &'t str, masked: &'t str) -> Vec<Self> {
        let parse = |text: &'t str, masked: &'t str, offset: u32| {
            let documents = yaml::read(masked).into_iter().filter(YamlDocument::readable);
            documents.map(move |document| Self { file, offset, text, document })
        };
        let mut documents: Vec<Self> = parse(text, masked, 0).collect();
        let blocks = Vec::from_iter(documents.iter().flat_map(|outer| outer.tree().list_blocks()));
        for block in blocks {
            let content = text.get(block.range()).unwrap_or_default();
            documents.extend(parse(content, &masked[block.range()], block.start));
        }
        documents
    }

    /// Converts a span of this document, which may be inside a block scalar, to one of its file.
    pub(crate) fn to_file_span(&self, span: Span) -> Span {
        Span { start: span.start + self.offset, end: span.end + self.offset }
    }

    pub(super) fn to_source_edit(&self, edit: Edit) -> SourceEdit {
        (self.file, Edit { span: self.to_file_span(edit.span), ..edit })
    }

    /// Returns the key or value at `place`, if it is in this document.
    pub(super) fn locate(&self, place: Place) -> Option<Location> {
        let offset =
            place.span.start.checked_sub(self.offset).filter(|_| place.file == self.file)?;
        let location = self.tree().locate(offset)?;
        (self.to_file_span(self.tree().span(location.node)) == place.span).then_some(location)
    }

    /// Whether the lines of a node have a template expression.
    pub(crate) fn has_expression(&self, node: NodeId) -> bool {
        let span = self.tree().span(node).range();
        let rest = self.text.get(span.end..).unwrap_or_default().lines().next();
        self.text.get(span).into_iter().chain(rest).any(|text| text.contains("{{"))
    }

    pub(crate) fn layout(&self) -> SourceLayout<'_> {
        SourceLayout::for_document(self.text, &self.document)
    }

    pub(crate) fn tree(&self) -> &Tree<'_> {
        &self.document.tree
    }
}
