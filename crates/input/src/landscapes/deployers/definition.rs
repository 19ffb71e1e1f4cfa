//! What a deployer's object deploys, as far as its file shows without a render.

use std::sync::Arc;

use cpcap_base::config::file::HelmRelease;
use serde_json::Value;

use crate::landscapes::deployers::objects::ObjectReference;
use crate::landscapes::files::content::{
    has_gardener_name, has_gardener_values, refers_to_gardener_kind,
};
use crate::repository::{is_manifest_name, join_path, split_path};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct DeployerKind {
    /// The API group, or `None` if definitions are not Kubernetes objects.
    pub group: Option<&'static str>,
    pub name: &'static str,
    /// The name in messages.
    pub label: &'static str,
}

/// A definition that deploys a directory or a chart.
#[derive(Clone, Debug)]
pub(crate) struct Definition {
    pub kind: DeployerKind,
    pub file: String,
    pub name: String,
    /// Whether Helm rendered it from `file`.
    pub is_from_chart: bool,
    /// Whether it has the targets of another definition, which it patches.
    pub is_patch: bool,
    /// Whether it has a target only from a field that does not decode.
    pub is_malformed: bool,
    /// The Kubernetes object that it was read from, or null.
    pub object: Arc<Value>,
    /// Why it is unknown what it is meant to deploy. Completes a sentence that starts with its name.
    pub obstacle: Option<String>,
    /// The paths that it reads from a repository which is certainly not this one.
    pub foreign_targets: Vec<String>,
    /// The directories and charts that it deploys, if they are in this repository.
    pub targets: Vec<String>,
    /// The targets whose subdirectories it does not read.
    pub shallow_targets: Vec<String>,
    /// The `helm` sources that would render its charts alike.
    pub releases: Vec<HelmRelease>,
    /// The names and addresses of what it deploys, if that is elsewhere.
    pub remotes: Vec<String>,
    /// The repository that `targets` are in, if no git remote has its URL. This may be a fork of it.
    pub upstream: Option<String>,
    /// The source object that `targets` are relative to.
    pub source: Option<ObjectReference>,
    /// The files that define its source objects or parameters.
    pub source_files: Vec<String>,
    /// Globs for the values files that it reads.
    pub values_files: Vec<String>,
    /// The ConfigMaps and Secrets that it reads.
    pub value_objects: Vec<String>,
    /// Whether it substitutes variables in its targets.
    pub has_variables: bool,
    /// The patches and inline values that can modify Gardener objects. Null if there are none.
    pub overrides: Value,
    /// The other settings that decide what is deployed.
    pub settings: Value,
}

impl Definition {
    pub(super) fn new(kind: DeployerKind, file: &str, name: &str) -> Self {
        Self {
            kind,
            file: file.to_owned(),
            name: name.to_owned(),
            is_from_chart: false,
            is_patch: false,
            is_malformed: false,
            object: Arc::default(),
            obstacle: None,
            foreign_targets: Vec::new(),
            targets: Vec::new(),
            shallow_targets: Vec::new(),
            releases: Vec::new(),
            remotes: Vec::new(),
            upstream: None,
            source: None,
            source_files: Vec::new(),
            values_files: Vec::new(),
            value_objects: Vec::new(),
            has_variables: false,
            overrides: Value::Null,
            settings: Value::Null,
        }
    }

    /// A template cannot be parsed, so every path in it counts, and so does every change.
    pub(super) fn from_template(kind: DeployerKind, file: &str, text: &str) -> Self {
        let (directory, name) = split_path(file);
        let mut definition = Self::new(kind, file, name);
        // The paths in an object are relative to the repository.
        let base = kind.group.map_or(directory, |_| "");
        for line in text.lines() {
            let line = line.trim_start_matches([' ', '-']);
            let (key, value) = line.split_once(": ").unwrap_or(("", line));
            let value = value.trim().trim_matches(['"', '\'']);
            if matches!(key, "chart" | "path") && !value.starts_with("{{") {
                definition.add_target(base, value);
            }
            definition.add_values_file(base, value);
        }
        definition.overrides = text.into();
        definition
    }

    /// For a path with a placeholder, adds the directory that contains all candidates.
    pub(super) fn add_target(&mut self, directory: &str, path: &str) {
        let fixed = match path.find(['{', '$', '*']) {
            Some(end) => split_path(&path[..end]).0,
            None => path,
        };
        self.targets.extend(join_path(directory, fixed));
    }

    pub(super) fn add_values_file(&mut self, directory: &str, path: &str) {
        if !is_manifest_name(path.trim_end_matches(".gotmpl")) || path.contains('\n') {
            return;
        }
        let mut parts = path.split("{{");
        let mut pattern = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.split_once("}}").map_or("", |(_, rest)| rest);
            pattern = format!("{}*{rest}", pattern.trim_end_matches('*'));
        }
        self.values_files.extend(join_path(directory, &pattern));
    }

    pub(super) fn separate_remotes(&mut self, is_remote: impl Fn(&str) -> bool) {
        let remotes = self.targets.extract_if(.., |target| is_remote(target));
        self.remotes.extend(remotes);
    }

    /// Names the definition in a message.
    pub(crate) fn describe(&self) -> String {
        format!("the {} `{}`", self.kind.label, self.name)
    }

    /// Returns whether the definition only patches another one of the same name.
    pub(crate) fn is_partial(&self) -> bool {
        self.targets.is_empty() && self.remotes.is_empty()
    }

    /// Returns whether it is a patch for a deployer's object, or a template for one.
    pub(crate) fn is_fragment(&self) -> bool {
        self.is_patch || self.kind.group.is_some() && self.object.is_null()
    }

    /// Returns whether the overrides contain a Gardener object, or a patch for one.
    pub(crate) fn refers_to_gardener_kind(&self) -> bool {
        refers_to_gardener_kind(&self.overrides.to_string())
    }

    /// Returns whether names or values suggest that something remote has Gardener objects.
    pub(crate) fn suggests_gardener_objects(&self) -> bool {
        let mut names = self.remotes.iter().chain(&self.targets);
        names.any(|name| has_gardener_name(name))
            || has_gardener_values(&self.overrides.to_string())
    }
}
