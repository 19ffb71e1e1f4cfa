//! The server's state and message dispatch.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use cpcap_base::model::time::Time;
use cpcap_base::source::FileId;
use cpcap_linter::lint::LintOutcome;
use lsp_server::{ErrorCode, Message, Notification, Request, RequestId, Response};
use lsp_types::notification::{self as notifications, Notification as _};
use lsp_types::request::{self as requests, Request as _};
use lsp_types::{
    CodeLens, CodeLensParams, CompletionParams, ConfigurationItem, ConfigurationParams,
    DidChangeConfigurationParams, DidChangeTextDocumentParams, DidChangeWatchedFilesParams,
    DidChangeWorkspaceFoldersParams, DidCloseTextDocumentParams, DidOpenTextDocumentParams,
    DidSaveTextDocumentParams, DocumentHighlight, DocumentHighlightParams, DocumentLink,
    DocumentLinkParams, DocumentSymbolParams, Documentation, ExecuteCommandParams,
    FoldingRangeParams, GotoDefinitionParams, HoverContents, HoverParams, InlayHintParams,
    LogMessageParams, MessageType, PrepareRenameResponse, ReferenceParams, RenameParams,
    SelectionRangeParams, TextDocumentPositionParams, Uri,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value as Json;

use crate::capabilities::ClientSupport;
use crate::catalog_files::CatalogStamp;
use crate::environment::ServerEnvironment;
use crate::features::{self, HintOptions};
use crate::folder::{AnalysisScope, LoadedFolder};
use crate::plain_text::strip_markdown;
use crate::rendering::BackgroundRenderer;
use crate::rule_docs::RuleDocFiles;
use crate::uri_spelling::UriSpelling;
use crate::uris;

/// What the main loop does after a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LoopControl {
    Next,
    /// Exit. This is orderly only if `shutdown` came first.
    End {
        in_order: bool,
    },
}

/// A document that is open in the client.
pub(super) struct OpenDocument {
    pub uri: Uri,
    pub version: i32,
    /// The index of its folder.
    pub folder: usize,
    pub file: FileId,
    /// Its file ID in every folder that loads it, including as context.
    pub copies: Vec<(usize, FileId)>,
}

/// The cached findings of a folder.
pub(super) struct CachedFindings {
    /// The time at which they were computed.
    pub computed_at: Time,
    /// The findings in open documents.
    pub outcome: LintOutcome,
    /// The findings in all files, computed on request.
    pub folder_outcome: Option<LintOutcome>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ServerPhase {
    /// Before `initialize`.
    Uninitialized,
    Running,
    /// After `shutdown`.
    Stopping,
}

pub(super) struct LanguageServer<'a> {
    pub environment: ServerEnvironment<'a>,
    phase: ServerPhase,
    pub client: ClientSupport,
    uri_spelling: UriSpelling,
    /// The settings from `initialize`, on which later ones are applied.
    pub initial_options: HintOptions,
    pub options: HintOptions,
    /// The pending `workspace/configuration` request.
    settings_request: Option<RequestId>,
    /// The patterns that are watched besides the manifests in the workspace.
    pub watched: Vec<lsp_types::GlobPattern>,
    pub rule_docs: RuleDocFiles,
    pub renderer: BackgroundRenderer,
    pub folders: Vec<LoadedFolder>,
    /// The open documents, by URI.
    pub open: BTreeMap<String, OpenDocument>,
    /// The folders whose diagnostics need to be published.
    pub dirty_folders: BTreeSet<usize>,
    /// The findings by folder, valid until a file or the date changes.
    pub cached_findings: BTreeMap<usize, CachedFindings>,
    /// Whether files or settings changed. The folders are reloaded once, before the next response.
    stale: bool,
    /// Whether findings may have changed without an edit.
    pub needs_refresh: bool,
    /// The number of full reloads.
    #[cfg(test)]
    pub reloads: usize,
    pub outgoing: Vec<Message>,
    requests: i32,
    /// The warnings last logged for each folder.
    pub warnings: BTreeMap<PathBuf, String>,
}

/// A result or a JSON-RPC error.
type RequestResult = Result<Json, (ErrorCode, String)>;

impl<'a> LanguageServer<'a> {
    pub(crate) fn new(environment: ServerEnvironment<'a>) -> Self {
        Self {
            environment,
            phase: ServerPhase::Uninitialized,
            client: ClientSupport::default(),
            uri_spelling: UriSpelling::default(),
            initial_options: HintOptions::default(),
            options: HintOptions::default(),
            settings_request: None,
            watched: Vec::new(),
            rule_docs: RuleDocFiles::default(),
            renderer: BackgroundRenderer::default(),
            folders: Vec::new(),
            open: BTreeMap::new(),
            dirty_folders: BTreeSet::new(),
            cached_findings: BTreeMap::new(),
            stale: false,
            needs_refresh: false,
            #[cfg(test)]
            reloads: 0,
            outgoing: Vec::new(),
            requests: 0,
            warnings: BTreeMap::new(),
        }
    }

    /// Whether diagnostics are waiting to be published.
    pub(crate) fn has_pending_diagnostics(&self) -> bool {
        self.stale || self.needs_refresh || !self.dirty_folders.is_empty()
    }

    /// Takes the queued messages for the client.
    pub(crate) fn take_outgoing(&mut self) -> Vec<Message> {
        let mut messages = std::mem::take(&mut self.outgoing);
        for message in &mut messages {
            self.uri_spelling.restore(message);
        }
        messages
    }

    /// Handles one message. A panic fails that request but not the server.
    pub(crate) fn handle_message(
        &mut self,
        mut message: Message,
        is_cancelled: impl Fn(&RequestId) -> bool,
    ) -> LoopControl {
        self.uri_spelling.normalize(&mut message);
        match message {
            Message::Request(request) => {
                let id = request.id.clone();
                let result = if is_cancelled(&id) {
                    Err((ErrorCode::RequestCanceled, "request cancelled".to_owned()))
                } else {
                    catch_unwind(AssertUnwindSafe(|| self.handle_request(request))).unwrap_or_else(
                        |_| Err((ErrorCode::InternalError, INTERNAL_ERROR.to_owned())),
                    )
                };
                self.outgoing.push(Message::Response(match result {
                    Ok(value) => Response::new_ok(id, value),
                    Err((code, reason)) => Response::new_err(id, code as i32, reason),
                }));
                LoopControl::Next
            }
            Message::Notification(notification)
                if notification.method == notifications::Exit::METHOD =>
            {
                LoopControl::End { in_order: self.phase == ServerPhase::Stopping }
            }
            Message::Notification(notification) => {
                if self.phase == ServerPhase::Running
                    && catch_unwind(AssertUnwindSafe(|| self.handle_notification(notification)))
                        .is_err()
                {
                    self.log(MessageType::ERROR, INTERNAL_ERROR);
                }
                LoopControl::Next
            }
            // Only the response with the settings matters.
            Message::Response(response) => {
                if self.settings_request.as_ref() == Some(&response.id) {
                    self.settings_request = None;
                    if let Ok(Json::Array(sections)) = response.response_result {
                        sections.iter().for_each(|settings| self.configure(settings));
                    }
                }
                LoopControl::Next
            }
        }
    }

    fn handle_request(&mut self, request: Request) -> RequestResult {
        if self.phase == ServerPhase::Running && request.method != requests::Shutdown::METHOD {
            self.reload_if_stale();
            self.invalidate_earlier_days();
        }
        match (self.phase, request.method.as_str()) {
            (ServerPhase::Uninitialized, requests::Initialize::METHOD) => {
                let result = self.initialize(parse_params(request.params)?);
                self.phase = ServerPhase::Running;
                to_response(result)
            }
            (ServerPhase::Uninitialized, _) => {
                Err((ErrorCode::ServerNotInitialized, "the server is not initialized".to_owned()))
            }
            (ServerPhase::Stopping, _) => {
                Err((ErrorCode::InvalidRequest, "the server is shutting down".to_owned()))
            }
            (ServerPhase::Running, requests::Initialize::METHOD) => {
                Err((ErrorCode::InvalidRequest, "the server is already initialized".to_owned()))
            }
            (ServerPhase::Running, requests::Shutdown::METHOD) => {
                self.phase = ServerPhase::Stopping;
                Ok(Json::Null)
            }
            (ServerPhase::Running, requests::DocumentDiagnosticRequest::METHOD) => {
                to_response(self.document_report(&parse_params(request.params)?))
            }
            (ServerPhase::Running, requests::WorkspaceDiagnosticRequest::METHOD) => {
                to_response(self.workspace_report(&parse_params(request.params)?))
            }
            (ServerPhase::Running, requests::CodeActionRequest::METHOD) => {
                to_response(self.actions(&parse_params(request.params)?))
            }
            (ServerPhase::Running, requests::ExecuteCommand::METHOD) => {
                let params: ExecuteCommandParams = parse_params(request.params)?;
                let rule = params.arguments.first().and_then(Json::as_str);
                match rule {
                    Some(rule) if params.command == features::SHOW_PAGE => self.show_page(rule),
                    _ => return Err((ErrorCode::InvalidParams, NO_COMMAND.to_owned())),
                }
                Ok(Json::Null)
            }
            (ServerPhase::Running, _) => self.handle_position_request(request),
        }
    }

    fn handle_position_request(&mut self, request: Request) -> RequestResult {
        match request.method.as_str() {
            requests::HoverRequest::METHOD => {
                let params: HoverParams = parse_params(request.params)?;
                let position = params.text_document_position_params;
                let mut hover = self.in_landscape(&position, features::hover).flatten();
                if self.client.plain_hovers
                    && let Some(hover) = &mut hover
                    && let HoverContents::Markup(content) = &mut hover.contents
                {
                    strip_markdown(content);
                }
                to_response(hover)
            }
            requests::Completion::METHOD => {
                let params: CompletionParams = parse_params(request.params)?;
                let position = params.text_document_position;
                let with_placeholders = self.client.snippets;
                let mut items = self.in_landscape(&position, |analysis, byte| {
                    features::completions(analysis, byte, with_placeholders)
                });
                for item in items.iter_mut().flatten() {
                    if self.client.plain_documentation
                        && let Some(Documentation::MarkupContent(content)) = &mut item.documentation
                    {
                        strip_markdown(content);
                    }
                }
                to_response(items)
            }
            requests::GotoDefinition::METHOD => {
                let params: GotoDefinitionParams = parse_params(request.params)?;
                let position = params.text_document_position_params;
                to_response(self.at_position(&position, features::definitions))
            }
            requests::References::METHOD => {
                let params: ReferenceParams = parse_params(request.params)?;
                let declared = params.context.include_declaration;
                to_response(
                    self.at_position(&params.text_document_position, |analysis, byte, uris| {
                        features::references(analysis, byte, declared, uris)
                    }),
                )
            }
            requests::PrepareRenameRequest::METHOD => {
                let position: TextDocumentPositionParams = parse_params(request.params)?;
                let result = self.at_position(&position, |analysis, byte, _| {
                    features::renamable(analysis, byte)
                });
                to_response(result.flatten().map(|(range, placeholder)| {
                    PrepareRenameResponse::RangeWithPlaceholder { range, placeholder }
                }))
            }
            requests::Rename::METHOD => {
                let params: RenameParams = parse_params(request.params)?;
                let edit = self
                    .at_position(&params.text_document_position, |analysis, byte, uris| {
                        features::rename(analysis, byte, &params.new_name, uris)
                    });
                to_response(
                    edit.transpose()
                        .map_err(|error| (ErrorCode::RequestFailed, error.to_string()))?,
                )
            }
            requests::DocumentHighlightRequest::METHOD => {
                let params: DocumentHighlightParams = parse_params(request.params)?;
                let position = params.text_document_position_params;
                let highlight = |range| DocumentHighlight { range, kind: None };
                let result = self.at_position(&position, |analysis, byte, _| {
                    features::highlights(analysis, byte)
                });
                to_response(
                    result.unwrap_or_default().into_iter().map(highlight).collect::<Vec<_>>(),
                )
            }
            _ => self.handle_document_request(request),
        }
    }

    fn handle_document_request(&mut self, request: Request) -> RequestResult {
        match request.method.as_str() {
            requests::DocumentSymbolRequest::METHOD => {
                let params: DocumentSymbolParams = parse_params(request.params)?;
                let uri = params.text_document.uri;
                let symbols = self.with_analysis(&uri, AnalysisScope::File, features::symbols);
                if self.client.nests_symbols {
                    return to_response(symbols);
                }
                to_response(symbols.map(|symbols| features::flatten_symbols(symbols, None, &uri)))
            }
            requests::FoldingRangeRequest::METHOD => {
                let params: FoldingRangeParams = parse_params(request.params)?;
                to_response(self.with_analysis(
                    &params.text_document.uri,
                    AnalysisScope::File,
                    features::folds,
                ))
            }
            requests::DocumentLinkRequest::METHOD => {
                let params: DocumentLinkParams = parse_params(request.params)?;
                to_response(self.links(&params.text_document.uri))
            }
            requests::DocumentLinkResolve::METHOD => {
                let mut link: DocumentLink = parse_params(request.params)?;
                if let Some(rule) = link.data.as_ref().and_then(Json::as_str) {
                    link.target = self.rule_docs.uri(rule);
                }
                to_response(link)
            }
            requests::InlayHintRequest::METHOD => {
                let params: InlayHintParams = parse_params(request.params)?;
                let uri = params.text_document.uri;
                // Hints for Shoots need their profiles from other files.
                let has_shoots =
                    self.with_analysis(&uri, AnalysisScope::File, features::has_shoots)
                        == Some(true);
                let scope = if has_shoots { AnalysisScope::Landscape } else { AnalysisScope::File };
                to_response(self.with_analysis(&uri, scope, |analysis| {
                    features::hints(analysis, params.range, self.options)
                }))
            }
            requests::CodeLensRequest::METHOD => {
                let params: CodeLensParams = parse_params(request.params)?;
                if !self.options.uses {
                    return to_response(Vec::<CodeLens>::new());
                }
                to_response(self.with_analysis(
                    &params.text_document.uri,
                    AnalysisScope::Folder,
                    features::lenses,
                ))
            }
            requests::SelectionRangeRequest::METHOD => {
                let params: SelectionRangeParams = parse_params(request.params)?;
                to_response(self.with_analysis(
                    &params.text_document.uri,
                    AnalysisScope::File,
                    |analysis| features::selections(analysis, &params.positions),
                ))
            }
            method => Err((ErrorCode::MethodNotFound, format!("unsupported method {method}"))),
        }
    }

    fn handle_notification(&mut self, notification: Notification) {
        if notification.method.starts_with("textDocument/") {
            self.reload_if_stale();
        }
        match notification.method.as_str() {
            notifications::Initialized::METHOD => {
                self.watch();
                self.watch_settings();
                self.request_settings();
            }
            notifications::DidOpenTextDocument::METHOD => {
                if let Ok(params) = parse_params::<DidOpenTextDocumentParams>(notification.params) {
                    let document = params.text_document;
                    self.open(document.uri, document.version, &document.text);
                }
            }
            notifications::DidChangeTextDocument::METHOD => {
                if let Ok(params) = parse_params::<DidChangeTextDocumentParams>(notification.params)
                {
                    self.change(params);
                }
            }
            notifications::DidSaveTextDocument::METHOD => {
                if let Ok(params) = parse_params::<DidSaveTextDocumentParams>(notification.params) {
                    self.render_after_save(&params.text_document.uri);
                }
            }
            notifications::DidCloseTextDocument::METHOD => {
                if let Ok(params) = parse_params::<DidCloseTextDocumentParams>(notification.params)
                {
                    self.close(&params.text_document.uri);
                }
            }
            notifications::DidChangeWorkspaceFolders::METHOD => {
                if let Ok(params) =
                    parse_params::<DidChangeWorkspaceFoldersParams>(notification.params)
                {
                    let removed: Vec<PathBuf> = to_folder_paths(&params.event.removed);
                    let mut roots = self.workspace_roots();
                    roots.retain(|root| !removed.contains(root));
                    roots.extend(to_folder_paths(&params.event.added));
                    self.set_folders(&roots);
                }
            }
            notifications::DidChangeWatchedFiles::METHOD => {
                let params = parse_params::<DidChangeWatchedFilesParams>(notification.params);
                for change in params.iter().flat_map(|params| &params.changes) {
                    self.render_after_save(&change.uri);
                }
                let is_known = |params: DidChangeWatchedFilesParams| {
                    let changes = &params.changes;
                    !changes.is_empty()
                        && changes.iter().all(|change| self.is_already_loaded(change))
                };
                self.stale |= !params.is_ok_and(is_known);
            }
            notifications::DidChangeConfiguration::METHOD => {
                if self.client.configures {
                    self.request_settings();
                } else if let Ok(params) =
                    parse_params::<DidChangeConfigurationParams>(notification.params)
                {
                    self.configure(&params.settings);
                }
                self.stale = true;
            }
            _ => {}
        }
    }

    pub(super) fn request<R: requests::Request>(&mut self, params: &impl Serialize) -> RequestId {
        self.requests += 1;
        let id: RequestId = self.requests.into();
        let request = Request::new(id.clone(), R::METHOD.to_owned(), params);
        self.outgoing.push(Message::Request(request));
        id
    }

    pub(super) fn notify<N: notifications::Notification>(&mut self, params: N::Params) {
        let notification = Notification::new(N::METHOD.to_owned(), params);
        self.outgoing.push(Message::Notification(notification));
    }

    /// Requests the client's settings, if it supports that.
    fn request_settings(&mut self) {
        if self.client.configures {
            let item =
                ConfigurationItem { scope_uri: None, section: Some(features::SECTION.to_owned()) };
            let params = ConfigurationParams { items: vec![item] };
            self.settings_request = Some(self.request::<requests::WorkspaceConfiguration>(&params));
        }
    }

    pub(super) fn log(&mut self, typ: MessageType, message: &str) {
        let params = LogMessageParams { typ, message: message.to_owned() };
        self.notify::<notifications::LogMessage>(params);
    }

    pub(super) fn add_folder(&mut self, path: &Path, searched: bool) -> usize {
        let (mut folder, warnings) = LoadedFolder::read(path, searched, self.environment);
        if folder.renders {
            match self.renderer.results.get(path) {
                Some(rendered) => folder.set_rendered(Rc::clone(rendered)),
                None => self.renderer.schedule(path, None),
            }
        } else if searched {
            self.renderer.results.remove(path);
        }
        // Do not repeat the same warnings on every reload.
        let previous = self.warnings.insert(path.to_owned(), warnings.clone());
        if previous.as_ref() != Some(&warnings) && !warnings.is_empty() {
            self.log(MessageType::WARNING, warnings.trim_end());
        }
        self.folders.push(folder);
        self.folders.len() - 1
    }

    /// Reloads the folders if anything changed on disk, keeping the open buffers.
    pub(super) fn reload_if_stale(&mut self) {
        let mut catalogs = self.folders.iter().flat_map(|folder| &folder.catalogs);
        if std::mem::take(&mut self.stale) || catalogs.any(CatalogStamp::is_outdated) {
            self.needs_refresh = true;
            self.set_folders(&self.workspace_roots());
        }
    }

    /// The roots of all folders except the ad hoc ones.
    fn workspace_roots(&self) -> Vec<PathBuf> {
        let folders = self.folders.iter().filter(|folder| folder.is_workspace);
        folders.map(|folder| folder.root.clone()).collect()
    }

    /// Replaces the set of workspace folders.
    fn set_folders(&mut self, roots: &[PathBuf]) {
        let text_of = |open: &OpenDocument| {
            let source = self.folders.get(open.folder)?.sources.get(open.file);
            Some((open.uri.clone(), open.version, source.text().to_owned()))
        };
        let texts: Vec<(Uri, i32, String)> = self.open.values().filter_map(text_of).collect();
        self.renderer.results.retain(|root, _| roots.contains(root));
        self.folders.clear();
        self.open.clear();
        self.cached_findings.clear();
        self.stale = false;
        #[cfg(test)]
        {
            self.reloads += 1;
        }
        self.dirty_folders.clear();
        for root in roots {
            self.add_folder(root, true);
        }
        self.watch_other_files();
        for (uri, version, text) in texts {
            // A panic on one document must not lose the others.
            if catch_unwind(AssertUnwindSafe(|| self.open(uri, version, &text))).is_err() {
                self.log(MessageType::ERROR, INTERNAL_ERROR);
            }
        }
    }
}

const NO_COMMAND: &str = "unknown command";

/// The message that the client gets after a panic. The details go to stderr.
pub(super) const INTERNAL_ERROR: &str =
    "internal error in cpcap; please report it with the file and the server's stderr output";

fn parse_params<T: DeserializeOwned>(params: Json) -> Result<T, (ErrorCode, String)> {
    serde_json::from_value(params).map_err(|error| (ErrorCode::InvalidParams, error.to_string()))
}

fn to_response(result: impl Serialize) -> RequestResult {
    serde_json::to_value(result).map_err(|error| (ErrorCode::InternalError, error.to_string()))
}

fn to_folder_paths(folders: &[lsp_types::WorkspaceFolder]) -> Vec<PathBuf> {
    folders.iter().filter_map(|folder| uris::to_path(&folder.uri)).collect()
}
