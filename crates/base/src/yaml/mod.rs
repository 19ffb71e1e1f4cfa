//! Parses YAML and JSON as kubectl does, into trees with source spans (`docs/gardener/reading.md`).
//! No other module uses the parser and serializer crates.

mod alias;
mod blocks;
mod build;
mod comment;
mod copy;
mod decode;
mod json;
mod locate;
mod masking;
mod merge;
mod number;
mod placeholder;
mod portable;
mod problem;
mod quick;
mod repair;
mod resolve;
mod sops;
mod split;
mod template;
mod text;
mod to_json;
mod tokens;
mod tree;
mod view;
mod write;

#[cfg(test)]
mod tests;

pub(crate) use blocks::isolate_blocks;
pub use blocks::parse_strings;
pub use comment::{Comment, all_comments, comments};
pub use copy::EditStep;
pub use decode::{decode_text, decode_with_encoding};
pub use json::looks_like_json;
pub use locate::{Location, TreeStep};
pub use masking::{accept_placeholders, read_with_placeholders};
pub use placeholder::{
    find_placeholders, may_have_markers, replace_placeholders, scan_placeholders,
};
pub use problem::{ProblemKind, SyntaxProblem};
pub use resolve::base64;
pub use sops::has_sops_metadata;
pub use template::{
    TemplateEngine, TemplateMarker, mask_expressions, may_be_template, template, templates,
};
pub use text::{TextError, detect_utf16};
pub use to_json::{JsonSizes, merge_json};
pub(crate) use tree::key_bit;
pub use tree::{MappingEntry, NodeId, NodeKind, NodeValue, Style, Tree};
pub use write::{AnnotationStep, annotate, write};

use crate::sort::StableSort as _;
use crate::text::Span;

/// One YAML or JSON document.
#[derive(Debug, PartialEq)]
pub struct YamlDocument<'s> {
    /// The zero-based index in the file, not counting empty chunks.
    pub index: usize,
    /// Its bytes: the whole chunk between two separator lines, or the JSON value.
    pub span: Span,
    pub tree: Tree<'s>,
    /// Syntax problems, in source order.
    pub problems: Vec<SyntaxProblem>,
    /// Read as JSON. The server then sees duplicate keys itself; in YAML kubectl silently keeps the
    /// last.
    pub json: bool,
    /// Parsing stopped early, and the tree is partial.
    pub incomplete: bool,
    /// The fast parser was used. The result is the same either way.
    pub quick: bool,
}

impl<'s> YamlDocument<'s> {
    /// An empty document that represents a file with an encoding error.
    #[must_use]
    pub fn undecodable(text: &'s str, problem: TextError) -> Self {
        let span = match problem {
            // Lossy decoding preserves offsets up to the first invalid byte.
            TextError::Utf8 { offset } => Span::at(offset),
            TextError::Utf16 { .. } => Span::at(0),
        };
        Self {
            index: 0,
            span: Span::new(0, text.len()),
            tree: Tree::default(),
            problems: vec![SyntaxProblem::new(ProblemKind::Encoding(problem), span)],
            json: false,
            incomplete: true,
            quick: false,
        }
    }

    /// Drops the reference to the text, so that the document can be stored beside it.
    pub(crate) fn detach(mut self) -> YamlDocument<'static> {
        let tree = std::mem::take(&mut self.tree);
        self.with_tree(tree.move_to(""))
    }

    /// Borrows a detached document. `text` is what it was parsed from.
    pub(crate) fn attach(&'s self, text: &'s str) -> Self {
        self.with_tree(self.tree.borrow_for(text))
    }

    fn with_tree<'t>(&self, tree: Tree<'t>) -> YamlDocument<'t> {
        YamlDocument {
            index: self.index,
            span: self.span,
            tree,
            problems: self.problems.clone(),
            json: self.json,
            incomplete: self.incomplete,
            quick: self.quick,
        }
    }

    /// The JSON that kubectl would send, or `None` if the document is empty.
    pub fn to_json(&self) -> Option<serde_json::Value> {
        Some(self.tree.to_json(self.tree.root()?))
    }

    /// Whether kubectl would parse and send the document.
    #[must_use]
    pub fn readable(&self) -> bool {
        !self.problems.iter().any(|problem| problem.kind.rejects())
    }
}

/// Parses all documents as `kubectl apply` does (`docs/gardener/reading.md#documents`): as JSON if
/// the input starts with `{`, otherwise as YAML. Never fails: problems are recorded in each
/// document, and parsing continues with the next.
#[must_use]
pub fn read(text: &str) -> Vec<YamlDocument<'_>> {
    read_with(text, |text, chunk| {
        quick::parse_chunk(text, chunk).unwrap_or_else(|_| build::build_document(text, chunk))
    })
}

/// Whether `text`, written without quotes, is read as the same string.
pub fn reads_as_string(text: &str) -> bool {
    read(text).first().is_some_and(|document| {
        let tree = &document.tree;
        tree.root().is_some_and(|root| tree.value(root) == NodeValue::String(text))
    })
}

/// Parses with the general parser only. Tests use it as the reference for the fast parser.
#[doc(hidden)]
#[must_use]
pub fn read_by_parser(text: &str) -> Vec<YamlDocument<'_>> {
    read_with(text, build::build_document)
}

fn read_with<'s>(
    text: &'s str,
    chunk_reader: impl Fn(&'s str, Span) -> YamlDocument<'s>,
) -> Vec<YamlDocument<'s>> {
    let mut documents = Vec::new();
    let mut yaml_start = 0;
    let mut json_error = None;
    if looks_like_json(text) {
        match json::parse_stream(text, &mut documents) {
            json::JsonStreamEnd::Done => return documents,
            json::JsonStreamEnd::Separator(offset) => yaml_start = offset,
            json::JsonStreamEnd::NotJson(problem) => json_error = Some(problem),
        }
    }
    for chunk in split::split_chunks(text, yaml_start) {
        let mut document = chunk_reader(text, chunk.span);
        document.problems.extend(chunk.separator);
        if let Some(json) = json_error.take() {
            // kubectl tries JSON first and shows that reason when both fail.
            if let Some(problem) = document
                .problems
                .iter_mut()
                .find(|problem| matches!(problem.kind, ProblemKind::Syntax(_)))
            {
                *problem = SyntaxProblem { related: Some(problem.span), ..json };
            } else if ["//", "/*"]
                .iter()
                .any(|comment| text[json.span.range().start..].starts_with(comment))
                && !document.readable()
            {
                // For JSON with a comment, the YAML error would be misleading.
                document.problems.retain(|problem| !problem.kind.rejects());
                document.problems.push(json);
            }
        }
        document.problems.stable_sort_by_key(|problem| problem.span);
        let empty =
            document.tree.root().is_none_or(|root| document.tree.value(root) == NodeValue::Null);
        if empty && document.problems.is_empty() {
            continue;
        }
        document.index = documents.len();
        documents.push(document);
    }
    documents
}
