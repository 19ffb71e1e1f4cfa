//! Compares the committed exports with those of the base, because a pull request can edit them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::export::{HEAD_BYTES, MAX_BYTES, decode_head, is_export};
use cpcap_base::config::file::Configuration;
use cpcap_base::model::cursor::Spanned;
use cpcap_compare::changed_files::PolicyChange;
use cpcap_input::exports::{ExportOrigin, ExportPlan, ExportRequest, Precedence, is_documentation};
use cpcap_input::landscapes::Workspace;
use cpcap_input::repository::{Confinement, FileTree, is_manifest_name, split_path};
use cpcap_input::{inputs, settings};
use glob::{MatchOptions, Pattern};

/// What a change does to the exports that the check reads.
#[derive(Default)]
pub(super) struct ExportChange {
    pub policy_changes: Vec<PolicyChange>,
    /// The exports as the base has them, if they differ and can be read a second time.
    pub base_requests: Option<Vec<ExportRequest>>,
}

/// The two revisions, and where the paths of their exports start.
pub(super) struct ExportComparison<'a> {
    base: &'a FileTree,
    head: &'a FileTree,
    plan: &'a ExportPlan,
    base_config: Option<&'a Configuration>,
    /// The directory of the base's configuration file, in the tree.
    base_directory: &'a str,
    cwd: &'a Path,
}

impl<'a> ExportComparison<'a> {
    pub(super) fn new(
        base: &'a FileTree,
        head: &'a FileTree,
        plan: &'a ExportPlan,
        workspace: &'a Workspace<'_>,
        cwd: &'a Path,
    ) -> Self {
        Self {
            base,
            head,
            plan,
            base_config: workspace.base_config.as_ref().map(|(config, _)| config),
            base_directory: workspace.base_config_directory(),
            cwd,
        }
    }

    /// Returns the exports of the base that no longer exist, which must not be taken for manifests.
    pub(super) fn list_deleted(&self) -> Vec<String> {
        let requests = self.list_base_requests();
        let files = requests.iter().flat_map(|request| self.list_files(self.base, request));
        files.filter(|path| !self.head.contains(path)).map(str::to_owned).collect()
    }

    pub(super) fn compare(&self) -> ExportChange {
        let base = self.base;
        let head = self.head;
        let base_requests = self.list_base_requests();
        let old: BTreeSet<&str> =
            base_requests.iter().flat_map(|request| self.list_files(base, request)).collect();
        let mut added = BTreeSet::new();
        for request in &self.plan.requests {
            // A pipeline may write a fresh export into the checkout, which is no part of the change.
            let is_committed = !self.list_files(base, request).is_empty();
            added.extend(self.list_files(head, request).into_iter().filter(|path| {
                !base.contains(path) && (is_committed || head.object_id(path).is_some())
                    || !old.contains(path) && base.contains(path) && !base.is_unchanged(head, path)
            }));
        }
        let mut change = ExportChange::default();
        for path in old.union(&added).filter(|path| !base.is_unchanged(head, path)) {
            let description = match (base.contains(path), head.contains(path)) {
                (false, _) => "an export of the live objects was added",
                (_, false) => "a committed export of the live objects was removed",
                _ => "the committed export of the live objects changed",
            };
            change.policy_changes.push(PolicyChange {
                file: self.display_name(path),
                description: description.to_owned(),
            });
        }
        let summarize = |requests: &[ExportRequest]| -> Vec<_> {
            requests
                .iter()
                .map(|request| (request.origin.clone(), request.landscape.clone()))
                .collect()
        };
        let differs = !change.policy_changes.is_empty()
            || summarize(&base_requests) != summarize(&self.plan.requests);
        let is_repeatable =
            |request: &ExportRequest| matches!(request.origin, ExportOrigin::Path(_));
        if differs && base_requests.iter().all(is_repeatable) {
            let requests =
                base_requests.iter().flat_map(|request| self.read_from_base(request, &added));
            change.base_requests = Some(requests.collect::<Vec<_>>()).filter(|all| !all.is_empty());
        }
        change
    }

    /// Returns the exports that the base configures for one of its landscapes.
    pub(super) fn list_former(&self, landscape: &str) -> Vec<ExportRequest> {
        let mut requests = self.list_base_requests();
        requests.retain(|request| {
            request.setting.is_some() && request.landscape.as_deref() == Some(landscape)
        });
        let read = |request| self.read_from_base(request, &BTreeSet::new());
        requests.iter().flat_map(read).collect()
    }

    /// Returns the flags, and the settings of the base, in order of precedence.
    fn list_base_requests(&self) -> Vec<ExportRequest> {
        let mut requests = self.plan.requests.clone();
        let Some(config) = self.base_config else {
            return requests;
        };
        requests.retain(|request| request.setting.is_none());
        let to_request = |path: &Spanned<String>, landscape: Option<&String>| {
            let path = self.base.root.join(self.base_directory).join(&path.value);
            Confinement::at(&self.base.root).require_inside(&path).ok()?;
            Some(ExportRequest {
                origin: ExportOrigin::Path(settings::relative_path(self.cwd, &path)),
                landscape: landscape.cloned(),
                precedence: landscape
                    .map_or(Precedence::TopLevelSetting, |_| Precedence::LandscapeSetting),
                setting: Some(self.base.label.clone().unwrap_or_default()),
            })
        };
        for landscape in &config.landscapes {
            requests.extend(
                landscape.stored.iter().filter_map(|path| to_request(path, Some(&landscape.name))),
            );
        }
        requests.extend(config.stored.iter().filter_map(|path| to_request(path, None)));
        let with = config.with.iter().filter_map(|path| to_request(path, None));
        requests.extend(with.filter(|request| self.is_export_in_base(request)));
        requests
    }

    /// Returns whether a path in `with` is an export, rather than manifests.
    fn is_export_in_base(&self, request: &ExportRequest) -> bool {
        let is_current = |other: &ExportRequest| other.origin == request.origin;
        self.plan.requests.iter().any(is_current)
            || self
                .locate(request)
                .is_some_and(|path| self.read(&path).is_some_and(|bytes| has_export_header(&bytes)))
    }

    fn locate(&self, request: &ExportRequest) -> Option<String> {
        match &request.origin {
            ExportOrigin::Path(path) => self.head.locate(path, self.cwd),
            _ => None,
        }
    }

    /// Expands a file, a directory or a glob in one revision.
    fn list_files<'t>(&self, tree: &'t FileTree, request: &ExportRequest) -> Vec<&'t str> {
        let Some(path) = self.locate(request) else {
            return Vec::new();
        };
        let mut files = tree.files_in(&path);
        if files.is_empty()
            && let Some(end) = path.find(['*', '?', '['])
            && let Ok(pattern) = Pattern::new(&path)
        {
            let options = MatchOptions { require_literal_separator: true, ..MatchOptions::new() };
            files = tree.files_in(split_path(&path[..end]).0);
            files.retain(|file| {
                let ends = file.match_indices('/').map(|(end, _)| end).chain([file.len()]);
                ends.map(|end| &file[..end]).any(|part| pattern.matches_with(part, options))
            });
        }
        files.retain(|file| {
            !is_documentation(Path::new(file)) && !split_path(file).1.starts_with(".git")
        });
        files
    }

    /// Replaces a path with its files in the base, and with those on disk that git does not track.
    fn read_from_base(
        &self,
        request: &ExportRequest,
        added: &BTreeSet<&str>,
    ) -> Vec<ExportRequest> {
        let mut origins = Vec::new();
        for path in self.list_files(self.base, request) {
            let label = self.base.label.as_deref().unwrap_or_default();
            let is_export = |bytes: &Vec<u8>| {
                is_manifest_name(path) || path.ends_with(".gz") || has_export_header(bytes)
            };
            origins.extend(self.read(path).filter(is_export).map(|bytes| {
                ExportOrigin::Committed {
                    name: format!("{label}:{}", self.display_name(path)),
                    bytes: bytes.into(),
                }
            }));
        }
        if let ExportOrigin::Path(path) = &request.origin {
            for (name, file) in inputs::find_files(path, self.cwd).unwrap_or_default() {
                let path = self.head.locate(&file, self.cwd);
                let is_tracked = |path: String| self.base.contains(&path) || added.contains(&*path);
                if !path.is_some_and(is_tracked) && !is_documentation(&file) {
                    origins.push(ExportOrigin::Path(PathBuf::from(name)));
                }
            }
        }
        let with_origin = |origin| ExportRequest { origin, ..request.clone() };
        origins.into_iter().map(with_origin).collect()
    }

    /// `--max-file-size` does not apply to exports.
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        self.base.read_up_to(path, MAX_BYTES).ok()
    }

    fn display_name(&self, path: &str) -> String {
        inputs::format_path(&settings::relative_path(self.cwd, &self.head.root.join(path)))
    }
}

fn has_export_header(bytes: &[u8]) -> bool {
    let length = usize::try_from(HEAD_BYTES).map_or(bytes.len(), |limit| limit.min(bytes.len()));
    is_export(&decode_head(&bytes[..length]))
}
