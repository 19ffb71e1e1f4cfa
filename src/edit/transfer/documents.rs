//! Parses the source files of an edit, including the YAML in their strings.

use crate::base::source::{FileId, Place, Span};
use crate::base::yaml::{self, NodeId, NodeKind, Style, Tree, TreeStep, YamlDocument};
use crate::edit::layout::SourceLayout;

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
        let mut blocks = Vec::new();
        for source in &documents {
            let layout = source.layout();
            for node in layout.tree.ids() {
                if let NodeKind::Scalar { style: Style::Literal, .. } = layout.tree.node(node).kind
                {
                    blocks.push(layout.block_scalar_content(node));
                }
            }
        }
        for block in blocks {
            documents.extend(parse(
                text.get(block.range()).unwrap_or_default(),
                masked.get(block.range()).unwrap_or_default(),
                block.start,
            ));
        }
        documents
    }

    /// Converts a span of this document, which may be inside a block scalar, to one of its file.
    pub(crate) fn to_file_span(&self, span: Span) -> Span {
        Span { start: span.start + self.offset, end: span.end + self.offset }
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

/// A key or value in a [`SourceDocument`].
pub(super) struct SourceScalar {
    pub document: usize,
    pub node: NodeId,
    /// Set if it is a key.
    pub value: Option<NodeId>,
    /// The collections around it, innermost first.
    pub collections: Vec<NodeId>,
}

pub(super) fn find_scalar(documents: &[SourceDocument<'_>], place: Place) -> Option<SourceScalar> {
    documents.iter().enumerate().find_map(|(position, document)| {
        if document.file != place.file {
            return None;
        }
        let offset = place.span.start.checked_sub(document.offset)?;
        let tree = document.tree();
        let mut node = tree.root()?;
        let mut value = None;
        let mut collections = Vec::new();
        for step in tree.way_to(offset) {
            collections.insert(0, node);
            node = match step {
                TreeStep::Item(_, item) => item,
                TreeStep::Key(key) => {
                    let (_, child) = *tree.written_pairs(node).iter().find(|pair| pair.0 == key)?;
                    value = (offset < tree.span(key).end).then_some(child);
                    value.map_or(child, |_| key)
                }
            };
        }
        let scalar = SourceScalar { document: position, node, value, collections };
        (document.to_file_span(tree.span(node)) == place.span).then_some(scalar)
    })
}
