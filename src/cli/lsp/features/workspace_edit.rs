//! Maps files to the client's URIs and builds workspace edits.

use std::collections::HashMap;

use lsp_types::{
    DocumentChanges, OneOf, OptionalVersionedTextDocumentIdentifier, TextDocumentEdit, TextEdit,
    Uri, WorkspaceEdit,
};

use crate::base::source::FileId;

/// How the client identifies documents.
pub trait DocumentUris {
    /// The URI of a file, if it has one.
    fn uri(&self, file: FileId) -> Option<Uri>;

    /// The version of an open document.
    fn version(&self, file: FileId) -> Option<i32>;

    /// Whether the client supports versioned edits.
    fn is_versioned(&self) -> bool;
}

/// Builds a workspace edit in the format that the client supports.
pub(super) fn build_workspace_edit(
    names: &dyn DocumentUris,
    all: Vec<(FileId, Vec<TextEdit>)>,
) -> WorkspaceEdit {
    let named = all
        .into_iter()
        .filter_map(|(file, edits)| Some((names.uri(file)?, names.version(file), edits)));
    if names.is_versioned() {
        let document_edit =
            |(uri, version, edits): (Uri, Option<i32>, Vec<TextEdit>)| TextDocumentEdit {
                text_document: OptionalVersionedTextDocumentIdentifier { uri, version },
                edits: edits.into_iter().map(OneOf::Left).collect(),
            };
        return WorkspaceEdit {
            document_changes: Some(DocumentChanges::Edits(named.map(document_edit).collect())),
            ..WorkspaceEdit::default()
        };
    }
    #[allow(clippy::mutable_key_type, reason = "the type of the protocol")]
    let changes: HashMap<Uri, Vec<TextEdit>> = named.map(|(uri, _, edits)| (uri, edits)).collect();
    WorkspaceEdit::new(changes)
}
