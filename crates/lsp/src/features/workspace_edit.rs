//! Maps files to the client's URIs and builds workspace edits.

use std::collections::HashMap;

use cpcap_base::finding::Edit;
use cpcap_base::source::FileId;
use cpcap_edit::Protection;
use lsp_types::{
    DocumentChanges, OneOf, OptionalVersionedTextDocumentIdentifier, TextDocumentEdit, TextEdit,
    Uri, WorkspaceEdit,
};

use super::PositionConverter;

/// How the client identifies documents.
pub(crate) trait DocumentUris {
    /// The URI of a file, if it has one.
    fn uri(&self, file: FileId) -> Option<Uri>;

    /// The version of an open document.
    fn version(&self, file: FileId) -> Option<i32>;

    /// Why the commands would refuse to write a file.
    fn find_protection(&self, file: FileId) -> Option<Protection>;

    /// Whether the client supports versioned edits.
    fn is_versioned(&self) -> bool;
}

pub(super) fn to_text_edits(edits: &[Edit], positions: PositionConverter<'_>) -> Vec<TextEdit> {
    let convert = |edit: &Edit| TextEdit::new(positions.range(edit.span), edit.text.clone());
    edits.iter().map(convert).collect()
}

/// Builds a workspace edit in the format that the client supports.
pub(super) fn build_workspace_edit(
    uris: &dyn DocumentUris,
    file_edits: Vec<(FileId, Vec<TextEdit>)>,
) -> WorkspaceEdit {
    let documents = file_edits
        .into_iter()
        .filter_map(|(file, edits)| Some((uris.uri(file)?, uris.version(file), edits)));
    if uris.is_versioned() {
        let document_edit =
            |(uri, version, edits): (Uri, Option<i32>, Vec<TextEdit>)| TextDocumentEdit {
                text_document: OptionalVersionedTextDocumentIdentifier { uri, version },
                edits: edits.into_iter().map(OneOf::Left).collect(),
            };
        return WorkspaceEdit {
            document_changes: Some(DocumentChanges::Edits(documents.map(document_edit).collect())),
            ..WorkspaceEdit::default()
        };
    }
    #[allow(clippy::mutable_key_type, reason = "the type of the protocol")]
    let changes: HashMap<Uri, Vec<TextEdit>> =
        documents.map(|(uri, _, edits)| (uri, edits)).collect();
    WorkspaceEdit::new(changes)
}
