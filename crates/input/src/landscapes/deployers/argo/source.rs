//! One item of an Application's `sources`: where it is, and which tool renders it.

use serde_json::{Value, json};

use crate::landscapes::deployers::argo::application::Application;
use crate::landscapes::deployers::argo::repository::GitLocation;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::repository::{FileTree, join_path};

/// A placeholder for the ID of the commit, which does not exist before the merge.
const COMMIT: &str = "abcdefabcdefabcdefabcdefabcdefabcdefabcd";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SourceType {
    Helm,
    Kustomize,
    Directory,
    Plugin,
}

pub(super) struct ApplicationSource<'a> {
    pub application: &'a Application,
    /// The source, with the overrides in its directory once those have been read.
    pub spec: Value,
    /// The directory, unless the source is a remote chart or only supplies values.
    pub path: Option<String>,
    pub override_files: Vec<String>,
}

impl<'a> ApplicationSource<'a> {
    pub(crate) fn new(application: &'a Application, spec: &Value) -> Self {
        let path = string_at(spec, "/path");
        let has_files = string_at(spec, "/chart").is_empty()
            && (!path.is_empty() || string_at(spec, "/ref").is_empty());
        Self {
            application,
            spec: spec.clone(),
            path: if has_files { join_path("", path.trim_start_matches('/')) } else { None },
            override_files: Vec::new(),
        }
    }

    pub(crate) fn location(&self) -> GitLocation<'_> {
        locate(&self.spec)
    }

    /// Returns whether the directory is in this repository, or in one that may be a mirror of it.
    pub(crate) fn may_be_local(&self, context: &SourceContext<'_>) -> bool {
        let location = self.location();
        let tree = context.tree;
        match (self.path.as_deref(), location.is_own(context)) {
            (None, _) => false,
            // Every repository has a root, so that path alone does not identify this one.
            (Some(""), None) => {
                let detected = detect_type(tree, "");
                location.names_checkout(context)
                    || location.follows_change(context)
                        && detected != SourceType::Directory
                        && detected == self.find_type(tree)
            }
            (Some(""), Some(is_own)) => is_own,
            (Some(path), _) => tree.has_files_in(path),
        }
    }

    /// Applies the `.argocd-source*.yaml` files in the directory.
    pub(crate) fn read_overrides(&mut self, tree: &FileTree) {
        let Some(directory) = &self.path else { return };
        let application_file = format!(".argocd-source-{}.yaml", self.application.name());
        for name in [".argocd-source.yaml", &application_file] {
            let Some(file) = join_path(directory, name).filter(|file| tree.contains(file)) else {
                continue;
            };
            if let Some(Value::Object(mut patch)) = parse_documents(&tree.read_lossy(&file)).pop() {
                for key in ["repoURL", "path", "chart", "targetRevision"] {
                    patch.remove(key);
                }
                merge_patch(&mut self.spec, &patch.into());
            }
            self.override_files.push(file);
        }
    }

    pub(crate) fn find_type(&self, tree: &FileTree) -> SourceType {
        let explicit = [
            ("helm", SourceType::Helm),
            ("kustomize", SourceType::Kustomize),
            ("directory", SourceType::Directory),
        ];
        match explicit.into_iter().find(|(key, _)| !is_zero(&self.spec[key])) {
            _ if self.spec["plugin"].is_object() => SourceType::Plugin,
            Some((_, source_type)) => source_type,
            None => detect_type(tree, self.path.as_deref().unwrap_or_default()),
        }
    }

    /// Replaces `$NAME` and `${NAME}` with the variables of Argo CD's build environment.
    pub(crate) fn expand_variables(&self, mut text: &str) -> String {
        let mut expanded = String::new();
        while let Some((before, rest)) = text.split_once('$') {
            let braced = rest.strip_prefix('{').and_then(|rest| rest.split_once('}'));
            let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            let (name, after) = match rest.strip_prefix('$') {
                Some(after) => ("", after),
                None => braced.unwrap_or_else(|| rest.split_at(end.unwrap_or(rest.len()))),
            };
            expanded.extend([before, self.read_variable(name)]);
            text = after;
        }
        expanded + text
    }

    fn read_variable(&self, name: &str) -> &str {
        match name {
            "" => "$",
            "ARGOCD_APP_NAME" => self.application.name(),
            "ARGOCD_APP_NAMESPACE" => self.application.namespace().unwrap_or_default(),
            "ARGOCD_APP_PROJECT_NAME" => string_at(&self.application.object, "/spec/project"),
            "ARGOCD_APP_REVISION" => COMMIT,
            "ARGOCD_APP_REVISION_SHORT" => &COMMIT[..7],
            "ARGOCD_APP_REVISION_SHORT_8" => &COMMIT[..8],
            "ARGOCD_APP_SOURCE_PATH" => string_at(&self.spec, "/path"),
            "ARGOCD_APP_SOURCE_REPO_URL" => self.location().url,
            "ARGOCD_APP_SOURCE_TARGET_REVISION" => self.location().revision,
            _ => "",
        }
    }
}

pub(super) fn locate(source: &Value) -> GitLocation<'_> {
    GitLocation {
        url: string_at(source, "/repoURL"),
        revision: string_at(source, "/targetRevision"),
    }
}

fn detect_type(tree: &FileTree, directory: &str) -> SourceType {
    if Kustomization::find(tree, directory).is_some() {
        SourceType::Kustomize
    } else if join_path(directory, CHART_FILE).is_some_and(|file| tree.contains(&file)) {
        SourceType::Helm
    } else {
        SourceType::Directory
    }
}

/// Argo CD drops a section in which nothing is set.
pub(super) fn is_zero(value: &Value) -> bool {
    match value {
        Value::Object(entries) => entries.values().all(is_zero),
        value => [json!(null), json!(false), json!(""), json!([])].contains(value),
    }
}

/// Applies a JSON merge patch.
fn merge_patch(target: &mut Value, patch: &Value) {
    let Value::Object(entries) = patch else {
        return patch.clone_into(target);
    };
    let mut merged = target.as_object().cloned().unwrap_or_default();
    for (key, value) in entries {
        match value {
            Value::Null => drop(merged.remove(key)),
            _ => merge_patch(merged.entry(key).or_insert(Value::Null), value),
        }
    }
    *target = merged.into();
}
