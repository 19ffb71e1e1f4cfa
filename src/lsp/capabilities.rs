//! Negotiates client and server capabilities.

use lsp_types::{
    ClientCapabilities, CodeActionKind, CodeActionOptions, CodeActionProviderCapability,
    CodeLensOptions, CompletionOptions, DiagnosticOptions, DiagnosticServerCapabilities,
    DocumentLinkOptions, ExecuteCommandOptions, OneOf, RenameOptions, ServerCapabilities,
    TextDocumentSyncCapability, TextDocumentSyncKind, WorkDoneProgressOptions,
    WorkspaceFoldersServerCapabilities, WorkspaceServerCapabilities,
};
use serde_json::Value as Json;

use crate::lsp::features::{self, PositionEncoding};
use crate::lsp::plain_text;

/// The client capabilities that the server adapts to.
#[derive(Clone, Copy, Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "each is a capability of the protocol")]
pub(super) struct ClientSupport {
    pub encoding: PositionEncoding,
    /// Supports pull diagnostics.
    pub pulls: bool,
    /// Supports refresh requests for diagnostics, inlay hints and code lenses, respectively.
    pub refreshes: bool,
    pub refreshes_hints: bool,
    pub refreshes_lenses: bool,
    /// Supports versioned workspace edits.
    pub versioned: bool,
    /// Can watch files inside the workspace, and outside it, respectively.
    pub watches: bool,
    pub watches_anywhere: bool,
    /// Supports snippet completions.
    pub snippets: bool,
    /// Prefers plain text to Markdown in hovers.
    pub plain_hovers: bool,
    /// Prefers plain text to Markdown in completion documentation.
    pub plain_documentation: bool,
    /// Supports `window/showDocument`.
    pub shows_documents: bool,
    /// Supports `workspace/configuration`.
    pub configures: bool,
    /// Supports registering for configuration changes.
    pub registers_settings: bool,
}

impl ClientSupport {
    /// `raw` is the same data as JSON. The flags are read from it, because `lsp-types` names one of
    /// them differently from the protocol.
    pub(crate) fn new(client: &ClientCapabilities, raw: &Json) -> Self {
        let available = client.general.as_ref();
        let available = available.and_then(|general| general.position_encodings.as_deref());
        let text = client.text_document.as_ref();
        let is_set = |pointer| raw.pointer(pointer) == Some(&Json::Bool(true));
        Self {
            encoding: PositionEncoding::of(available.unwrap_or_default()),
            pulls: text.is_some_and(|text| text.diagnostic.is_some()),
            refreshes: is_set("/workspace/diagnostics/refreshSupport"),
            refreshes_hints: is_set("/workspace/inlayHint/refreshSupport"),
            refreshes_lenses: is_set("/workspace/codeLens/refreshSupport"),
            versioned: is_set("/workspace/workspaceEdit/documentChanges"),
            watches: is_set("/workspace/didChangeWatchedFiles/dynamicRegistration"),
            watches_anywhere: is_set("/workspace/didChangeWatchedFiles/relativePatternSupport"),
            snippets: is_set("/textDocument/completion/completionItem/snippetSupport"),
            plain_hovers: plain_text::is_preferred(
                text.and_then(|text| text.hover.as_ref()?.content_format.as_deref()),
            ),
            plain_documentation: plain_text::is_preferred(
                text.and_then(|text| text.completion.as_ref()?.completion_item.as_ref())
                    .and_then(|item| item.documentation_format.as_deref()),
            ),
            shows_documents: is_set("/window/showDocument/support"),
            configures: is_set("/workspace/configuration"),
            registers_settings: is_set("/workspace/didChangeConfiguration/dynamicRegistration"),
        }
    }

    /// The capabilities to announce to this client.
    pub(crate) fn server_capabilities(self) -> ServerCapabilities {
        ServerCapabilities {
            position_encoding: Some(self.encoding.kind()),
            text_document_sync: Some(TextDocumentSyncCapability::Kind(
                TextDocumentSyncKind::INCREMENTAL,
            )),
            diagnostic_provider: Some(DiagnosticServerCapabilities::Options(DiagnosticOptions {
                identifier: Some("cpcap".to_owned()),
                inter_file_dependencies: true,
                workspace_diagnostics: true,
                ..DiagnosticOptions::default()
            })),
            code_action_provider: Some(CodeActionProviderCapability::Options(CodeActionOptions {
                code_action_kinds: Some(vec![
                    CodeActionKind::QUICKFIX,
                    CodeActionKind::REFACTOR_REWRITE,
                    features::FIX_ALL,
                ]),
                ..CodeActionOptions::default()
            })),
            execute_command_provider: Some(ExecuteCommandOptions {
                commands: vec![features::SHOW_PAGE.to_owned()],
                ..ExecuteCommandOptions::default()
            }),
            hover_provider: Some(true.into()),
            completion_provider: Some(CompletionOptions {
                trigger_characters: Some(vec![" ".to_owned(), "[".to_owned(), ",".to_owned()]),
                ..CompletionOptions::default()
            }),
            definition_provider: Some(OneOf::Left(true)),
            references_provider: Some(OneOf::Left(true)),
            rename_provider: Some(OneOf::Right(RenameOptions {
                prepare_provider: Some(true),
                work_done_progress_options: WorkDoneProgressOptions::default(),
            })),
            document_highlight_provider: Some(OneOf::Left(true)),
            document_symbol_provider: Some(OneOf::Left(true)),
            document_link_provider: Some(DocumentLinkOptions {
                resolve_provider: Some(true),
                work_done_progress_options: WorkDoneProgressOptions::default(),
            }),
            folding_range_provider: Some(true.into()),
            selection_range_provider: Some(true.into()),
            inlay_hint_provider: Some(OneOf::Left(true)),
            code_lens_provider: Some(CodeLensOptions { resolve_provider: None }),
            workspace: Some(WorkspaceServerCapabilities {
                workspace_folders: Some(WorkspaceFoldersServerCapabilities {
                    supported: Some(true),
                    change_notifications: Some(OneOf::Left(true)),
                }),
                file_operations: None,
            }),
            ..ServerCapabilities::default()
        }
    }
}
