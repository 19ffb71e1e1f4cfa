//! Workspace diagnostics, which include files that are not open.

use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hash, Hasher};

use cpcap_base::source::FileId;
use lsp_types::{
    Diagnostic, FullDocumentDiagnosticReport, UnchangedDocumentDiagnosticReport, Uri,
    WorkspaceDiagnosticParams, WorkspaceDiagnosticReport, WorkspaceDocumentDiagnosticReport,
    WorkspaceFullDocumentDiagnosticReport, WorkspaceUnchangedDocumentDiagnosticReport,
};

use super::server::{LanguageServer, OpenDocument};
use crate::features::{self, DocumentUris};

impl LanguageServer<'_> {
    /// Reports each file that has or previously had diagnostics. Unchanged results are not resent.
    pub(super) fn workspace_report(
        &mut self,
        params: &WorkspaceDiagnosticParams,
    ) -> WorkspaceDiagnosticReport {
        let mut previous_ids: BTreeMap<&str, &str> = params
            .previous_result_ids
            .iter()
            .map(|previous| (previous.uri.as_str(), previous.value.as_str()))
            .collect();
        let mut items = Vec::new();
        for (uri, version, diagnostics) in self.all_diagnostics() {
            let before = previous_ids.remove(uri.as_str());
            if before.is_none() && diagnostics.is_empty() {
                continue;
            }
            let id = result_id_for(&diagnostics);
            items.push(if before == Some(&id) {
                build_unchanged_report(uri, version, id)
            } else {
                build_full_report(uri, version, diagnostics, id)
            });
        }
        // Clear the diagnostics of deleted files.
        let empty_id = result_id_for(&[]);
        previous_ids.retain(|_, id| *id != empty_id);
        for uri in previous_ids.into_keys().filter_map(|uri| uri.parse().ok()) {
            items.push(build_full_report(uri, None, Vec::new(), empty_id.clone()));
        }
        WorkspaceDiagnosticReport { items }
    }

    /// The diagnostics of every file, using the buffers of open documents.
    fn all_diagnostics(&mut self) -> Vec<(Uri, Option<i64>, Vec<Diagnostic>)> {
        let mut reports: BTreeMap<String, (Uri, Option<i64>, Vec<Diagnostic>)> = BTreeMap::new();
        for folder in 0..self.folders.len() {
            self.outcome(folder);
            if !self.folders[folder].is_workspace {
                continue;
            }
            let folders = &self.folders;
            let Some(cached) = self.cached_findings.get_mut(&folder) else {
                continue;
            };
            let lint_folder = || folders[folder].lint_all_files(cached.computed_at);
            let whole = cached.folder_outcome.get_or_insert_with(lint_folder);
            let mut by_file: HashMap<FileId, Vec<_>> = HashMap::new();
            for finding in &whole.findings {
                let items = by_file.entry(finding.place.file).or_default();
                items.push(finding.clone());
            }
            let loaded = &self.folders[folder];
            let uris = self.document_uris(folder);
            let encoding = self.client.encoding;
            for file in loaded.files() {
                let Some(uri) = uris.uri(file) else {
                    continue;
                };
                let findings = by_file.remove(&file).unwrap_or_default();
                let mut items =
                    features::diagnostics(&findings, file, &loaded.sources, &uris, encoding);
                loaded.rendered.add_diagnostics(loaded.sources.get(file), encoding, &mut items);
                reports.insert(uri.as_str().to_owned(), (uri, None, items));
            }
        }
        let open_report = |open: &OpenDocument| {
            let version = Some(i64::from(open.version));
            (open.uri.clone(), version, self.diagnostics(open))
        };
        for (name, open) in &self.open {
            reports.insert(name.clone(), open_report(open));
        }
        reports.into_values().collect()
    }
}

fn build_full_report(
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

fn build_unchanged_report(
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
fn result_id_for(diagnostics: &[Diagnostic]) -> String {
    let mut hasher = DefaultHasher::new();
    let text = serde_json::to_string(diagnostics).unwrap_or_default();
    text.hash(&mut hasher);
    format!("{:x}", hasher.finish())
}
