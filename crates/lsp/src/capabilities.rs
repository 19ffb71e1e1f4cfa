//! Negotiates client and server capabilities.

use lsp_types::{
    CodeActionKind, CodeActionOptions, CodeActionProviderCapability, CodeLensOptions,
    CompletionOptions, DiagnosticOptions, DiagnosticServerCapabilities, DocumentLinkOptions,
    ExecuteCommandOptions, OneOf, RenameOptions, ServerCapabilities, TextDocumentSyncCapability,
    TextDocumentSyncKind, TextDocumentSyncOptions, WorkDoneProgressOptions,
    WorkspaceFoldersServerCapabilities, WorkspaceServerCapabilities,
};
use serde::de::DeserializeOwned;
use serde_json::Value as Json;

use crate::features::{self, PositionEncoding};
use crate::plain_text;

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
    /// Supports `textDocument/didSave`.
    pub saves: bool,
    /// Supports snippet completions.
    pub snippets: bool,
    /// Prefers plain text to Markdown in hovers.
    pub plain_hovers: bool,
    /// Prefers plain text to Markdown in completion documentation.
    pub plain_documentation: bool,
    /// Supports nested document symbols.
    pub nests_symbols: bool,
    /// Supports code actions that are no commands.
    pub action_literals: bool,
    /// Supports `textDocument/prepareRename`.
    pub prepares_rename: bool,
    /// Supports `window/showDocument`.
    pub shows_documents: bool,
    /// Supports `workspace/configuration`.
    pub configures: bool,
    /// Supports registering for configuration changes.
    pub registers_settings: bool,
}

impl ClientSupport {
    /// Reads the JSON directly: `lsp-types` names one flag differently from the protocol, and its
    /// decoder for all capabilities is slow to compile.
    pub(crate) fn new(raw: &Json) -> Self {
        let encodings = read_list(raw, "/general/positionEncodings");
        let prefers_plain_text =
            |pointer| plain_text::is_preferred(read_list(raw, pointer).as_deref());
        let is_set = |pointer| raw.pointer(pointer) == Some(&Json::Bool(true));
        Self {
            encoding: PositionEncoding::of(&encodings.unwrap_or_default()),
            pulls: raw["textDocument"]["diagnostic"].is_object(),
            refreshes: is_set("/workspace/diagnostics/refreshSupport"),
            refreshes_hints: is_set("/workspace/inlayHint/refreshSupport"),
            refreshes_lenses: is_set("/workspace/codeLens/refreshSupport"),
            versioned: is_set("/workspace/workspaceEdit/documentChanges"),
            watches: is_set("/workspace/didChangeWatchedFiles/dynamicRegistration"),
            watches_anywhere: is_set("/workspace/didChangeWatchedFiles/relativePatternSupport"),
            saves: is_set("/textDocument/synchronization/didSave"),
            snippets: is_set("/textDocument/completion/completionItem/snippetSupport"),
            plain_hovers: prefers_plain_text("/textDocument/hover/contentFormat"),
            plain_documentation: prefers_plain_text(
                "/textDocument/completion/completionItem/documentationFormat",
            ),
            nests_symbols: is_set("/textDocument/documentSymbol/hierarchicalDocumentSymbolSupport"),
            action_literals: raw["textDocument"]["codeAction"]["codeActionLiteralSupport"]
                .is_object(),
            prepares_rename: is_set("/textDocument/rename/prepareSupport"),
            shows_documents: is_set("/window/showDocument/support"),
            configures: is_set("/workspace/configuration"),
            registers_settings: is_set("/workspace/didChangeConfiguration/dynamicRegistration"),
        }
    }

    fn describe_synchronization(self) -> TextDocumentSyncCapability {
        if !self.saves {
            return TextDocumentSyncKind::INCREMENTAL.into();
        }
        TextDocumentSyncCapability::Options(TextDocumentSyncOptions {
            open_close: Some(true),
            change: Some(TextDocumentSyncKind::INCREMENTAL),
            save: Some(true.into()),
            ..TextDocumentSyncOptions::default()
        })
    }

    /// An action carries its edit, which a command cannot.
    fn describe_actions(self) -> Option<CodeActionProviderCapability> {
        let kinds =
            vec![CodeActionKind::QUICKFIX, CodeActionKind::REFACTOR_REWRITE, features::FIX_ALL];
        let options =
            CodeActionOptions { code_action_kinds: Some(kinds), ..CodeActionOptions::default() };
        self.action_literals.then_some(CodeActionProviderCapability::Options(options))
    }

    fn describe_rename(self) -> OneOf<bool, RenameOptions> {
        if !self.prepares_rename {
            return OneOf::Left(true);
        }
        OneOf::Right(RenameOptions {
            prepare_provider: Some(true),
            work_done_progress_options: WorkDoneProgressOptions::default(),
        })
    }

    /// The capabilities to announce to this client.
    pub(crate) fn server_capabilities(self) -> ServerCapabilities {
        ServerCapabilities {
            position_encoding: Some(self.encoding.kind()),
            text_document_sync: Some(self.describe_synchronization()),
            diagnostic_provider: Some(DiagnosticServerCapabilities::Options(DiagnosticOptions {
                identifier: Some("cpcap".to_owned()),
                inter_file_dependencies: true,
                workspace_diagnostics: true,
                ..DiagnosticOptions::default()
            })),
            code_action_provider: self.describe_actions(),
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
            rename_provider: Some(self.describe_rename()),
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

fn read_list<T: DeserializeOwned>(raw: &Json, pointer: &str) -> Option<Vec<T>> {
    serde_json::from_value(raw.pointer(pointer)?.clone()).ok()
}
