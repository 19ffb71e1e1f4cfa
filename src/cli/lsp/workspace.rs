//! Workspace diagnostics, which include files that are not open.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use lsp_types::{
    Diagnostic, FullDocumentDiagnosticReport, UnchangedDocumentDiagnosticReport, Uri,
    WorkspaceDiagnosticParams, WorkspaceDiagnosticReport, WorkspaceDocumentDiagnosticReport,
    WorkspaceFullDocumentDiagnosticReport, WorkspaceUnchangedDocumentDiagnosticReport,
};

use super::server::{LanguageServer, OpenDocument};
use crate::base::source::FileId;
use crate::cli::lsp::features::{self, DocumentUris};

impl LanguageServer<'_> {
    /// Reports each file that has or previously had diagnostics. Unchanged results are not resent.
    pub(super) fn workspace_report(
        &mut self,
        params: &WorkspaceDiagnosticParams,
    ) -> WorkspaceDiagnosticReport {
        let known = params.previous_result_ids.iter();
        let mut known: BTreeMap<&str, &str> = known
            .map(|previous| (previous.uri.as_str(), previous.value.as_str()))
            .collect();
        let mut items = Vec::new();
        for (uri, version, found) in self.all_diagnostics() {
            let before = known.remove(uri.as_str());
            if before.is_none() && found.is_empty() {
                continue;
            }
            let id = result_id_for(&found);
            items.push(if before == Some(&id) {
                unchanged(uri, version, id)
            } else {
                full(uri, version, found, id)
            });
        }
        // Clear the diagnostics of deleted files.
        let nothing = result_id_for(&[]);
        known.retain(|_, id| *id != nothing);
        for uri in known.into_keys().filter_map(|uri| uri.parse().ok()) {
            items.push(full(uri, None, Vec::new(), nothing.clone()));
        }
        WorkspaceDiagnosticReport { items }
    }

    /// The diagnostics of every file, using the buffers of open documents.
    fn all_diagnostics(&mut self) -> Vec<(Uri, Option<i64>, Vec<Diagnostic>)> {
        let mut all: BTreeMap<String, (Uri, Option<i64>, Vec<Diagnostic>)> = BTreeMap::new();
        for folder in 0..self.folders.len() {
            self.outcome(folder);
            if !self.folders[folder].searched {
                continue;
            }
            let folders = &self.folders;
            let Some(known) = self.known.get_mut(&folder) else {
                continue;
            };
            let lint_folder = || folders[folder].lint_all_files(known.at);
            let whole = known.whole.get_or_insert_with(lint_folder);
            let mut by_file: BTreeMap<FileId, Vec<_>> = BTreeMap::new();
            for finding in &whole.findings {
                let found = by_file.entry(finding.place.file).or_default();
                found.push(finding.clone());
            }
            let (here, texts) = (&self.folders[folder], self.texts(folder));
            let encoding = self.client.encoding;
            for file in here.files() {
                let Some(uri) = texts.uri(file) else {
                    continue;
                };
                let findings = by_file.remove(&file).unwrap_or_default();
                let found = features::diagnostics(&findings, file, &here.sources, &texts, encoding);
                all.insert(uri.as_str().to_owned(), (uri, None, found));
            }
        }
        let open_report = |open: &OpenDocument| {
            let version = Some(i64::from(open.version));
            (open.uri.clone(), version, self.diagnostics(open))
        };
        for (name, open) in &self.open {
            all.insert(name.clone(), open_report(open));
        }
        all.into_values().collect()
    }
}

fn full(
    uri: Uri,
    version: Option<i64>,
    items: Vec<Diagnostic>,
    id: String,
) -> WorkspaceDocumentDiagnosticReport {
    WorkspaceDocumentDiagnosticReport::Full(WorkspaceFullDocumentDiagnosticReport {
        uri,
        version,
        full_document_diagnostic_report: FullDocumentDiagnosticReport {
            result_id: Some(id),
            items,
        },
    })
}

fn unchanged(
    uri: Uri,
    version: Option<i64>,
    result_id: String,
) -> WorkspaceDocumentDiagnosticReport {
    WorkspaceDocumentDiagnosticReport::Unchanged(WorkspaceUnchangedDocumentDiagnosticReport {
        uri,
        version,
        unchanged_document_diagnostic_report: UnchangedDocumentDiagnosticReport { result_id },
    })
}

/// A result ID derived from the content, so that equal diagnostics have equal IDs.
fn result_id_for(found: &[Diagnostic]) -> String {
    let mut hasher = DefaultHasher::new();
    let text = serde_json::to_string(found).unwrap_or_default();
    text.hash(&mut hasher);
    format!("{:x}", hasher.finish())
}
