//! Tracks open documents and serves diagnostics and code actions for them.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

use cpcap_base::model::time::Time;
use cpcap_base::source::FileId;
use cpcap_linter::lint::LintOutcome;
use lsp_types::notification::PublishDiagnostics;
use lsp_types::request as requests;
use lsp_types::{
    CodeActionOrCommand, CodeActionParams, CodeActionTriggerKind, DidChangeTextDocumentParams,
    DocumentDiagnosticParams, DocumentDiagnosticReport, FullDocumentDiagnosticReport, MessageType,
    PublishDiagnosticsParams, RelatedFullDocumentDiagnosticReport, ShowDocumentParams,
    TextDocumentPositionParams, Uri,
};
use serde_json::Value as Json;

use super::folder::AnalysisScope;
use super::server::{CachedFindings, INTERNAL_ERROR, LanguageServer, OpenDocument};
use super::uris::ClientDocuments;
use crate::features::{self, ActionRequest, DocumentAnalysis, DocumentUris, FileRewrites};
use crate::{config, uris};

impl LanguageServer<'_> {
    pub(super) fn open(&mut self, uri: Uri, version: i32, text: &str) {
        let path = uris::to_path(&uri);
        let folder = self.find_or_add_folder(path.as_deref(), &uri);
        // An untitled buffer uses its URI as a name and is analysed alone.
        let name = path.clone().unwrap_or_else(|| uri.as_str().into());
        let file = self.folders[folder].find_or_add_file(&name, self.environment);
        let mut copies = Vec::new();
        for (index, folder) in self.folders.iter().enumerate() {
            let file = path.as_deref().and_then(|path| folder.find_file(path));
            copies.extend(file.map(|file| (index, file)));
        }
        if !copies.contains(&(folder, file)) {
            copies.push((folder, file));
        }
        let open = OpenDocument { uri, version, folder, file, copies };
        self.set_contents(&open.copies, text);
        self.open.insert(open.uri.as_str().to_owned(), open);
    }

    /// The innermost workspace folder that contains a file. Otherwise creates an ad hoc folder for
    /// its directory, or for the buffer alone.
    fn find_or_add_folder(&mut self, path: Option<&Path>, uri: &Uri) -> usize {
        let folders = || self.folders.iter().enumerate();
        let find_innermost = |path: &Path| {
            let searched = folders()
                .filter(|(_, folder)| folder.is_workspace && path.starts_with(&folder.root));
            searched.max_by_key(|(_, folder)| folder.depth())
        };
        let root = match path {
            Some(path) => path.parent().map_or_else(PathBuf::new, Into::into),
            None => self.environment.cwd.join(uri.as_str()),
        };
        let find_ad_hoc =
            || folders().find(|(_, folder)| !folder.is_workspace && folder.root == root);
        match path.and_then(find_innermost).or_else(find_ad_hoc) {
            Some((index, _)) => index,
            None => self.add_folder(&root, false),
        }
    }

    /// Updates a document in every folder that loads it.
    fn set_contents(&mut self, copies: &[(usize, FileId)], text: &str) {
        for (folder, file) in copies {
            self.folders[*folder].set_contents(*file, text);
            self.invalidate(*folder);
        }
    }

    pub(super) fn change(&mut self, params: DidChangeTextDocumentParams) {
        let Some(open) = self.open.get_mut(params.text_document.uri.as_str()) else {
            return;
        };
        open.version = params.text_document.version;
        let folder = open.folder;
        let file = open.file;
        let copies = open.copies.clone();
        let source = self.folders[folder].sources.get(file);
        let text = features::apply_changes(source, params.content_changes, self.client.encoding);
        self.set_contents(&copies, text.text());
    }

    pub(super) fn close(&mut self, uri: &Uri) {
        let Some(open) = self.open.remove(uri.as_str()) else {
            return;
        };
        if !self.client.pulls {
            self.publish(open.uri.clone(), None, Vec::new());
        }
        // Revert to the contents on disk.
        let path = uris::to_path(&open.uri).unwrap_or_else(|| open.uri.as_str().into());
        for (folder, file) in open.copies {
            self.folders[folder].restore(file, &path, self.environment);
            self.invalidate(folder);
        }
        // Open context files do not keep an ad hoc folder alive.
        if !self.folders[open.folder].is_workspace
            && self.documents_in(open.folder).next().is_none()
        {
            self.remove_folder(open.folder);
        }
    }

    /// Drops an ad hoc folder after its last document is closed.
    fn remove_folder(&mut self, folder: usize) {
        let removed = self.folders.remove(folder);
        self.warnings.remove(&removed.root);
        // Later folders shift down by one.
        let moved = |index: usize| if index > folder { index - 1 } else { index };
        let others = |index: &usize| *index != folder;
        self.dirty_folders =
            std::mem::take(&mut self.dirty_folders).into_iter().filter(others).map(moved).collect();
        let cached = std::mem::take(&mut self.cached_findings)
            .into_iter()
            .filter(|(index, _)| others(index));
        self.cached_findings = cached.map(|(index, cached)| (moved(index), cached)).collect();
        for open in self.open.values_mut() {
            open.folder = moved(open.folder);
            open.copies.retain(|(index, _)| others(index));
            open.copies.iter_mut().for_each(|(index, _)| *index = moved(*index));
        }
    }

    fn documents_in(&self, folder: usize) -> impl Iterator<Item = &OpenDocument> {
        self.open.values().filter(move |open| open.folder == folder)
    }

    pub(super) fn invalidate(&mut self, folder: usize) {
        self.cached_findings.remove(&folder);
        self.dirty_folders.insert(folder);
    }

    /// The findings in a folder's open documents. Cached.
    pub(super) fn outcome(&mut self, folder: usize) -> &LintOutcome {
        let files: Vec<FileId> = self.documents_in(folder).map(|open| open.file).collect();
        let folders = &self.folders;
        let clock = self.environment.clock;
        let cached = self.cached_findings.entry(folder).or_insert_with(|| {
            let now = clock();
            CachedFindings {
                computed_at: now,
                outcome: folders[folder].lint_files(&files, now),
                folder_outcome: None,
            }
        });
        &cached.outcome
    }

    /// The reference time for a folder, kept consistent with its cached findings.
    pub(super) fn now(&self, folder: usize) -> Time {
        let now = (self.environment.clock)();
        match self.cached_findings.get(&folder) {
            Some(cached) if cached.computed_at.day() == now.day() => cached.computed_at,
            _ => now,
        }
    }

    /// Invalidates findings from an earlier day, since versions may have expired.
    pub(super) fn invalidate_earlier_days(&mut self) {
        if self.cached_findings.is_empty() {
            return;
        }
        let today = (self.environment.clock)().day();
        let old =
            self.cached_findings.iter().filter(|(_, cached)| cached.computed_at.day() != today);
        let old: Vec<usize> = old.map(|(folder, _)| *folder).collect();
        self.needs_refresh |= !old.is_empty();
        old.into_iter().for_each(|folder| self.invalidate(folder));
    }

    /// Publishes diagnostics, or asks a pull client to refresh.
    pub(super) fn publish_diagnostics(&mut self) {
        if catch_unwind(AssertUnwindSafe(|| self.reload_if_stale())).is_err() {
            self.log(MessageType::ERROR, INTERNAL_ERROR);
        }
        let folders = std::mem::take(&mut self.dirty_folders);
        // A client refreshes the edited document by itself, but not the others.
        if std::mem::take(&mut self.needs_refresh) || self.open.len() > 1 {
            self.refresh();
        }
        if self.client.pulls {
            return;
        }
        let mut reports = Vec::new();
        for folder in folders {
            let published = catch_unwind(AssertUnwindSafe(|| {
                self.outcome(folder);
                let published = |open: &OpenDocument| {
                    let diagnostics = self.diagnostics(open);
                    (open.uri.clone(), Some(open.version), diagnostics)
                };
                self.documents_in(folder).map(published).collect::<Vec<_>>()
            }));
            match published {
                Ok(published) => reports.extend(published),
                Err(_) => self.log(MessageType::ERROR, INTERNAL_ERROR),
            }
        }
        for (uri, version, diagnostics) in reports {
            self.publish(uri, version, diagnostics);
        }
    }

    /// Asks the client to refresh everything that depends on other files.
    fn refresh(&mut self) {
        if self.client.pulls && self.client.refreshes {
            self.request::<requests::WorkspaceDiagnosticRefresh>(&Json::Null);
        }
        self.refresh_hints();
    }

    fn publish(&mut self, uri: Uri, version: Option<i32>, diagnostics: Vec<lsp_types::Diagnostic>) {
        let params = PublishDiagnosticsParams { uri, diagnostics, version };
        self.notify::<PublishDiagnostics>(params);
    }

    /// The diagnostics of an open document, from its folder's cached findings.
    pub(super) fn diagnostics(&self, open: &OpenDocument) -> Vec<lsp_types::Diagnostic> {
        if let Some(path) = uris::to_path(&open.uri).filter(|path| config::is_config(path)) {
            let source = self.folders[open.folder].sources.get(open.file);
            return config::diagnose_config(&path, source, self.client.encoding);
        }
        let Some(cached) = self.cached_findings.get(&open.folder) else {
            return Vec::new();
        };
        let sources = &self.folders[open.folder].sources;
        let uris = self.document_uris(open.folder);
        let mut diagnostics = features::diagnostics(
            &cached.outcome.findings,
            open.file,
            sources,
            &uris,
            self.client.encoding,
        );
        self.folders[open.folder].rendered.add_diagnostics(
            sources.get(open.file),
            self.client.encoding,
            &mut diagnostics,
        );
        diagnostics
    }

    pub(super) fn document_uris(&self, folder: usize) -> ClientDocuments<'_> {
        let open = self.documents_in(folder);
        ClientDocuments {
            open: open.map(|open| (open.file, (&open.uri, open.version))).collect(),
            versioned: self.client.versioned,
            sources: &self.folders[folder].sources,
            rendered_inputs: &self.folders[folder].rendered.inputs,
        }
    }

    pub(super) fn document_report(
        &mut self,
        params: &DocumentDiagnosticParams,
    ) -> DocumentDiagnosticReport {
        let mut items = Vec::new();
        if let Some(folder) =
            self.open.get(params.text_document.uri.as_str()).map(|open| open.folder)
        {
            self.outcome(folder);
            if let Some(open) = self.open.get(params.text_document.uri.as_str()) {
                items = self.diagnostics(open);
            }
        }
        DocumentDiagnosticReport::Full(RelatedFullDocumentDiagnosticReport {
            related_documents: None,
            full_document_diagnostic_report: FullDocumentDiagnosticReport {
                result_id: None,
                items,
            },
        })
    }

    pub(super) fn actions(&mut self, params: &CodeActionParams) -> Vec<CodeActionOrCommand> {
        if !self.client.action_literals {
            return Vec::new();
        }
        let uri = &params.text_document.uri;
        let Some(folder) = self.open.get(uri.as_str()).map(|open| open.folder) else {
            return Vec::new();
        };
        self.outcome(folder);
        let (Some(open), Some(cached)) =
            (self.open.get(uri.as_str()), self.cached_findings.get(&folder))
        else {
            return Vec::new();
        };
        let outcome = &cached.outcome;
        let loaded = &self.folders[folder];
        let findings = outcome.findings.iter().filter(|finding| finding.place.file == open.file);
        let findings: Vec<_> = findings.zip(self.diagnostics(open)).collect();
        let uris = self.document_uris(folder);
        let request = ActionRequest {
            range: params.range,
            only: params.context.only.as_deref(),
            shown: &params.context.diagnostics,
            names: &uris,
            by_person: params.context.trigger_kind != Some(CodeActionTriggerKind::AUTOMATIC),
            shows_pages: self.client.shows_documents,
        };
        let now = self.now(folder);
        let rewrites = FileRewrites {
            fixed: &|| loaded.fixed(open.file, outcome.clone(), now),
            migrated: &|| loaded.migrated(open.file, now),
        };
        self.with_analysis(uri, AnalysisScope::File, |analysis| {
            features::actions(&request, &findings, analysis, &rewrites)
        })
        .unwrap_or_default()
        .into_iter()
        .map(CodeActionOrCommand::CodeAction)
        .collect()
    }

    /// Opens a rule's documentation in the client.
    pub(super) fn show_page(&mut self, rule: &str) {
        if !self.client.shows_documents {
            return;
        }
        let Some(uri) = self.rule_docs.uri(rule) else {
            return;
        };
        let external = Some(!uri.as_str().starts_with("file:"));
        self.request::<requests::ShowDocument>(&ShowDocumentParams {
            uri,
            external,
            take_focus: Some(true),
            selection: None,
        });
    }

    pub(super) fn links(&self, uri: &Uri) -> Option<Vec<lsp_types::DocumentLink>> {
        let uris = self.document_uris(self.open.get(uri.as_str())?.folder);
        self.with_analysis(uri, AnalysisScope::Folder, |analysis| features::links(analysis, &uris))
    }

    /// Analyses an open document.
    pub(super) fn with_analysis<T>(
        &self,
        uri: &Uri,
        scope: AnalysisScope,
        consume: impl FnOnce(&DocumentAnalysis<'_>) -> T,
    ) -> Option<T> {
        let open = self.open.get(uri.as_str())?;
        let folder = &self.folders[open.folder];
        folder.with_analysis(open.file, scope, self.client.encoding, self.now(open.folder), consume)
    }

    /// Analyses an open document with the rendered profiles, and converts a position to an offset.
    pub(super) fn in_landscape<T>(
        &self,
        params: &TextDocumentPositionParams,
        consume: impl FnOnce(&DocumentAnalysis<'_>, u32) -> T,
    ) -> Option<T> {
        self.with_analysis(&params.text_document.uri, AnalysisScope::Landscape, |analysis| {
            consume(analysis, analysis.positions.byte(params.position))
        })
    }

    /// Analyses an open document and its folder, and converts a position to an offset.
    pub(super) fn at_position<T>(
        &self,
        params: &TextDocumentPositionParams,
        consume: impl FnOnce(&DocumentAnalysis<'_>, u32, &dyn DocumentUris) -> T,
    ) -> Option<T> {
        let uri = &params.text_document.uri;
        let uris = self.document_uris(self.open.get(uri.as_str())?.folder);
        self.with_analysis(uri, AnalysisScope::Folder, |analysis| {
            consume(analysis, analysis.positions.byte(params.position), &uris)
        })
    }
}
