//! The `landscapes` section: the sources that make up each Gardener installation.

use std::collections::HashSet;

use crate::config::file::read::{ConfigEntry, ConfigParser};
use crate::field_evidence::DeclaredField;
use crate::model::cursor::Spanned;
use crate::release::GardenerRelease;
use crate::yaml::{NodeId, NodeValue};

const LANDSCAPE_KEYS: [&str; 7] =
    ["name", "sources", "stored", "variables", "gardener-version", "feature-gates", "extra-fields"];
const SOURCE_KEYS: [&str; 5] = ["path", "kustomize", "helm", "flux", "argo-cd"];
const HELM_KEYS: [&str; 6] =
    ["chart", "values", "release", "namespace", "kube-version", "api-versions"];

/// A Gardener installation. References between objects resolve within it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LandscapeConfig {
    /// The name that `--landscape` selects.
    pub name: String,
    /// Where its manifests come from.
    pub sources: Vec<ManifestSource>,
    /// Values for `${NAME}`. `None` disables substitution.
    pub variables: Option<Vec<(String, String)>>,
    /// Overrides the top-level `gardener-version`.
    pub gardener_release: Option<Spanned<GardenerRelease>>,
    /// Applied after the top-level `feature-gates`.
    pub feature_gates: Vec<Spanned<(String, bool)>>,
    /// Added to the top-level `extra-fields`.
    pub extra_fields: Vec<DeclaredField>,
    /// Exports of this landscape's garden cluster.
    pub stored: Vec<Spanned<String>>,
}

/// A source of manifests. Paths are relative to the configuration file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ManifestSource {
    /// A plain manifest, or a directory of them.
    Path(String),
    /// A directory to build with Kustomize.
    Kustomize(String),
    /// A chart to render with Helm.
    Helm(HelmRelease),
    /// A directory that Flux synchronizes, or a file of Flux Kustomizations and HelmReleases.
    Flux(String),
    /// The Argo CD Applications and ApplicationSets in a directory or file.
    ArgoCd {
        /// Where they are defined.
        path: String,
        /// Selects those with this `destination.name` or `destination.server`.
        destination: Option<String>,
    },
}

/// The arguments of `helm template`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HelmRelease {
    /// The chart directory or archive.
    pub chart: String,
    /// Values files. Later files take precedence.
    pub values: Vec<String>,
    /// The release name.
    pub release: Option<String>,
    /// The release namespace.
    pub namespace: Option<String>,
    /// The Kubernetes version that the chart sees.
    pub kube_version: Option<String>,
    /// The API versions that the chart sees in addition to those of Kubernetes and Gardener.
    pub api_versions: Vec<String>,
}

impl ConfigParser<'_, '_> {
    pub(super) fn landscapes(&mut self, node: NodeId, field: &str) -> Vec<LandscapeConfig> {
        let mut names = HashSet::new();
        let mut landscapes = Vec::new();
        for (item, path) in self.list_items(node, field) {
            let landscape = self.landscape(item, &path);
            if !landscape.name.is_empty() && !names.insert(landscape.name.clone()) {
                let message = format!("duplicate landscape `{}`", landscape.name);
                self.problem(self.tree.span(item), &path, message);
            }
            landscapes.push(landscape);
        }
        landscapes
    }

    fn landscape(&mut self, item: NodeId, field: &str) -> LandscapeConfig {
        let mut landscape = LandscapeConfig::default();
        for ConfigEntry { key, node, span } in self.entries(item, field, &LANDSCAPE_KEYS) {
            let path = format!("{field}.{key}");
            match key {
                "name" => landscape.name = self.identifier(node, &path).unwrap_or_default(),
                "sources" => {
                    let items = self.list_items(node, &path);
                    if items.is_empty() {
                        self.problem(span, &path, "a landscape needs at least one source");
                    }
                    for (item, path) in items {
                        landscape.sources.extend(self.manifest_source(item, &path));
                    }
                }
                "extra-fields" => landscape.extra_fields = self.extra_fields(node, &path),
                "stored" => landscape.stored = self.strings(node, &path, "paths"),
                "variables" => landscape.variables = Some(self.variables(node, &path)),
                "gardener-version" => landscape.gardener_release = self.version(node, &path),
                _ => landscape.feature_gates = self.gates(node, &path),
            }
        }
        self.require(item, field, &["name", "sources"]);
        let minor = landscape.gardener_release.map(|release| release.minor());
        let path = format!("{field}.feature-gates");
        self.validate_gates(&landscape.feature_gates, &path, minor);
        landscape
    }

    fn manifest_source(&mut self, item: NodeId, field: &str) -> Option<ManifestSource> {
        if self.tree.entries(item).count() != 1 {
            let message = "a source has exactly one of the keys `path`, `kustomize`, `helm`, `flux` and `argo-cd`";
            self.problem(self.tree.span(item), field, message);
            return None;
        }
        let ConfigEntry { key, node, .. } = self.entries(item, field, &SOURCE_KEYS).pop()?;
        let path = format!("{field}.{key}");
        match key {
            "path" => self.string(node, &path, "a path").map(ManifestSource::Path),
            "flux" => self.string(node, &path, "a path").map(ManifestSource::Flux),
            "argo-cd" => self.applications(node, &path),
            "kustomize" => self.string(node, &path, "a directory").map(ManifestSource::Kustomize),
            _ => Some(ManifestSource::Helm(self.helm_release(node, &path))),
        }
    }

    fn applications(&mut self, item: NodeId, field: &str) -> Option<ManifestSource> {
        let mut path = None;
        let mut destination = None;
        if self.tree.value(item) == NodeValue::Mapping {
            for ConfigEntry { key, node, .. } in self.entries(item, field, &["path", "destination"])
            {
                let field = format!("{field}.{key}");
                match key {
                    "path" => path = self.string(node, &field, "a path"),
                    _ => destination = self.string(node, &field, "a cluster's name or address"),
                }
            }
            self.require(item, field, &["path"]);
        } else {
            path = self.string(item, field, "a path");
        }
        Some(ManifestSource::ArgoCd { path: path?, destination })
    }

    fn helm_release(&mut self, item: NodeId, field: &str) -> HelmRelease {
        let mut release = HelmRelease::default();
        for ConfigEntry { key, node, .. } in self.entries(item, field, &HELM_KEYS) {
            let path = format!("{field}.{key}");
            match key {
                "chart" => release.chart = self.string(node, &path, "a path").unwrap_or_default(),
                "values" => {
                    let files = self.strings(node, &path, "paths");
                    release.values = files.into_iter().map(|file| file.value).collect();
                }
                "kube-version" => release.kube_version = self.identifier(node, &path),
                "api-versions" => {
                    let versions = self.strings(node, &path, "API versions");
                    release.api_versions = versions.into_iter().map(|text| text.value).collect();
                }
                "release" => release.release = self.identifier(node, &path),
                _ => release.namespace = self.identifier(node, &path),
            }
        }
        self.require(item, field, &["chart"]);
        release
    }

    fn variables(&mut self, map: NodeId, field: &str) -> Vec<(String, String)> {
        let mut variables = Vec::new();
        for ConfigEntry { key, node, .. } in self.entries(map, field, &[]) {
            let value = match self.tree.value(node) {
                NodeValue::String(text) => Some(text.to_owned()),
                _ => self.string(node, &format!("{field}.{key}"), "a string or a number"),
            };
            variables.extend(value.map(|value| (key.to_owned(), value)));
        }
        variables
    }

    /// Reads a name that is safe to use as a command-line argument and as a file name.
    fn identifier(&mut self, node: NodeId, field: &str) -> Option<String> {
        let name = self.string(node, field, "a name")?;
        let is_valid = name.starts_with(|first: char| first.is_ascii_alphanumeric())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
        if !is_valid {
            let help = "use letters, digits, `-`, `_` and `.`, starting with a letter or digit";
            let message = format!("invalid name `{name}`");
            self.report(self.tree.span(node), field, message, Some(help));
        }
        is_valid.then_some(name)
    }
}
