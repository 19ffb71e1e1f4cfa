//! Initialisation: workspace folders, client settings and file watchers.

use std::path::Path;

use cpcap_analysis::garden::may_contain_garden;
use lsp_types::notification::{self as notifications, Notification as _};
use lsp_types::request as requests;
use lsp_types::{
    DidChangeWatchedFilesRegistrationOptions, FileChangeType, FileEvent, FileSystemWatcher,
    GlobPattern, MessageType, OneOf, Registration, RegistrationParams, RelativePattern,
    Unregistration, UnregistrationParams, Uri, WorkspaceFolder,
};
use serde_json::{Value as Json, json};

use super::folder::LoadedFolder;
use super::server::{LanguageServer, OpenDocument};
use crate::capabilities::ClientSupport;
use crate::{config, uris};

/// The files to watch.
const FILES: &str = "**/*.{yaml,yml,json}";

/// The registration ID of the watchers that depend on the settings.
const EXTERNAL_WATCHER_ID: &str = "files around";

/// The parameters of `initialize` that the server reads.
#[derive(serde::Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct InitializeParams {
    capabilities: serde_json::Map<String, Json>,
    #[serde(default)]
    client_info: Json,
    initialization_options: Option<Json>,
    workspace_folders: Option<Vec<WorkspaceFolder>>,
    /// Older clients know no folders.
    root_uri: Option<Uri>,
}

impl InitializeParams {
    /// VS Code opens untrusted workspaces, and older versions of the extension do not say so.
    fn is_trusted(&self) -> bool {
        let declared = self
            .initialization_options
            .as_ref()
            .and_then(|options| options["workspaceTrusted"].as_bool());
        declared.unwrap_or(!self.is_vs_code())
    }

    /// Each build of VS Code has its own name, but all use one client library, which names its Markdown parser.
    fn is_vs_code(&self) -> bool {
        let name = self.client_info["name"].as_str().unwrap_or_default().to_lowercase();
        let markdown = self.capabilities.get("general").map(|general| &general["markdown"]);
        name.contains("code")
            || name.contains("codium")
            || markdown.is_some_and(|markdown| {
                markdown["parser"] == "marked" && markdown["version"] == "1.1.0"
            })
    }
}

impl LanguageServer<'_> {
    pub(super) fn initialize(&mut self, params: InitializeParams) -> Json {
        self.renderer.is_trusted = params.is_trusted();
        self.client = ClientSupport::new(&Json::Object(params.capabilities));
        if let Some(settings) = &params.initialization_options {
            self.configure(settings);
            self.initial_options = self.options;
        }
        let roots: Vec<Uri> = match (params.workspace_folders, params.root_uri) {
            (Some(folders), _) => folders.into_iter().map(|folder| folder.uri).collect(),
            (None, root) => root.into_iter().collect(),
        };
        for root in &roots {
            if let Some(path) = uris::to_path(root) {
                self.add_folder(&path, true);
            } else {
                let message = format!("cannot read {}: not a local folder", root.as_str());
                self.log(MessageType::WARNING, &message);
            }
        }
        json!({
            "capabilities": self.client.server_capabilities(),
            "serverInfo": {"name": "cpcap", "version": env!("CARGO_PKG_VERSION")},
        })
    }

    /// Applies client settings on top of the initialisation options.
    pub(super) fn configure(&mut self, settings: &Json) {
        let (options, warnings) = self.initial_options.with(settings);
        for warning in warnings {
            self.log(MessageType::WARNING, &warning);
        }
        if std::mem::replace(&mut self.options, options) != options {
            self.refresh_hints();
        }
    }

    /// Asks the client to refresh inlay hints and code lenses.
    pub(super) fn refresh_hints(&mut self) {
        if self.client.refreshes_hints {
            self.request::<requests::InlayHintRefreshRequest>(&Json::Null);
        }
        if self.client.refreshes_lenses {
            self.request::<requests::CodeLensRefresh>(&Json::Null);
        }
    }

    /// Whether a file event needs no reload, such as when an open document is saved.
    pub(super) fn is_already_loaded(&self, change: &FileEvent) -> bool {
        let Some(path) = uris::to_path(&change.uri) else {
            return false;
        };
        if change.typ != FileChangeType::CHANGED || config::is_config(&path) {
            return false;
        }
        let mut is_loaded = false;
        for (index, folder) in self.folders.iter().enumerate() {
            let Some(file) = folder.find_file(&path) else {
                continue;
            };
            // An open buffer takes precedence over the file.
            let is_open = |document: &OpenDocument| document.copies.contains(&(index, file));
            let is_open = self.open.values().any(is_open);
            if folder.has_embedded_manifests()
                || may_contain_garden(folder.sources.get(file).text())
                || !folder.is_saved(file)
                || !(is_open || folder.matches_disk(file, &path, self.environment))
            {
                return false;
            }
            is_loaded = true;
        }
        is_loaded
    }

    /// Registers the file watchers.
    pub(super) fn watch(&mut self) {
        if !self.client.watches {
            return;
        }
        // An editor reports no saves of a template or a `Kustomization`, whose language is not YAML.
        let globs = [FILES, "**/.cpcap.yaml", "**/*.tpl", "**/Kustomization"];
        let patterns = globs.map(|glob| GlobPattern::String(glob.to_owned()));
        self.register_files("files", patterns.to_vec());
        self.watch_other_files();
    }

    /// Registers watchers for the machine catalogs, and for context files outside the workspace.
    pub(super) fn watch_other_files(&mut self) {
        if !self.client.watches {
            return;
        }
        let mut patterns = Vec::new();
        for pattern in self.folders.iter().flat_map(|folder| self.list_patterns(folder)) {
            if !patterns.contains(&pattern) {
                patterns.push(pattern);
            }
        }
        if patterns == self.watched {
            return;
        }
        if !self.watched.is_empty() {
            let unregistration = Unregistration {
                id: EXTERNAL_WATCHER_ID.to_owned(),
                method: notifications::DidChangeWatchedFiles::METHOD.to_owned(),
            };
            self.request::<requests::UnregisterCapability>(&UnregistrationParams {
                unregisterations: vec![unregistration],
            });
        }
        self.watched.clone_from(&patterns);
        if !patterns.is_empty() {
            self.register_files(EXTERNAL_WATCHER_ID, patterns);
        }
    }

    fn list_patterns(&self, folder: &LoadedFolder) -> Vec<GlobPattern> {
        let watch_below = |directory: &Path, pattern: &str| {
            let base_uri = OneOf::Right(uris::from_path(directory)?);
            let pattern = RelativePattern { base_uri, pattern: pattern.to_owned() };
            self.client.watches_anywhere.then_some(GlobPattern::Relative(pattern))
        };
        // A single file is watched through its directory.
        let watch_file = |path: &Path| watch_below(path.parent()?, path.file_name()?.to_str()?);
        let external = folder.external_paths.iter().filter_map(|path| {
            if path.is_file() { watch_file(path) } else { watch_below(path, FILES) }
        });
        let catalogs = folder.catalogs.iter().map(|catalog| &catalog.path).filter_map(|path| {
            if !path.starts_with(&folder.root) {
                return watch_file(path);
            }
            Some(GlobPattern::String(format!("**/{}", path.file_name()?.to_str()?)))
        });
        external.chain(catalogs).collect()
    }

    fn register_files(&mut self, id: &str, patterns: Vec<GlobPattern>) {
        let watcher = |glob_pattern| FileSystemWatcher { glob_pattern, kind: None };
        let options = DidChangeWatchedFilesRegistrationOptions {
            watchers: patterns.into_iter().map(watcher).collect(),
        };
        let options = serde_json::to_value(options).ok();
        self.register(id, notifications::DidChangeWatchedFiles::METHOD, options);
    }

    /// Registers for configuration changes.
    pub(super) fn watch_settings(&mut self) {
        if self.client.registers_settings {
            let options = json!({"section": crate::features::SECTION});
            let method = notifications::DidChangeConfiguration::METHOD;
            self.register("settings", method, Some(options));
        }
    }

    fn register(&mut self, id: &str, method: &str, register_options: Option<Json>) {
        let registration =
            Registration { id: id.to_owned(), method: method.to_owned(), register_options };
        self.request::<requests::RegisterCapability>(&RegistrationParams {
            registrations: vec![registration],
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn vs_code_has_to_declare_its_trust() {
        for (client, trust, expected) in [
            ("Neovim", None, true),
            ("Neovim", Some(false), false),
            ("VSCodium", None, false),
            ("Code - OSS", None, false),
            ("Visual Studio Code", None, false),
            ("Visual Studio Code", Some(true), true),
        ] {
            let params = json!({"capabilities": {}, "clientInfo": {"name": client}, "initializationOptions": {"workspaceTrusted": trust}});
            assert_eq!(
                serde_json::from_value::<InitializeParams>(params).unwrap().is_trusted(),
                expected,
                "{client}"
            );
        }
    }

    #[test]
    fn a_build_of_vs_code_is_recognized_by_its_client_library() {
        let general = json!({"markdown": {"parser": "marked", "version": "1.1.0"}});
        let params = json!({"capabilities": {"general": general}, "clientInfo": {"name": "Other"}});
        assert!(!serde_json::from_value::<InitializeParams>(params).unwrap().is_trusted());
    }
}
