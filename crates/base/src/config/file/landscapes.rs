//! The `landscapes` section: the sources that make up each Gardener installation.

use std::collections::{BTreeMap, HashSet};

use schemars::JsonSchema;

use crate::config::file::read::{ConfigEntry, ConfigParser};
use crate::config::file::schema::{ExtraFieldsSchema, Texts, Version};
use crate::config::file::section::{Section, SectionSchema, Setting};
use crate::field_evidence::DeclaredField;
use crate::model::cursor::Spanned;
use crate::release::GardenerRelease;
use crate::yaml::{NodeId, NodeValue};

const SOURCE_KEYS: [&str; 5] = ["path", "kustomize", "helm", "flux", "argo-cd"];

/// A source of manifests.
#[derive(JsonSchema)]
#[schemars(rename = "Source", rename_all = "kebab-case", deny_unknown_fields)]
#[allow(dead_code, reason = "only its schema is used")]
enum SourceSchema {
    /// A plain manifest, or a directory of them.
    Path(String),
    /// A directory to build with Kustomize.
    Kustomize(String),
    /// A chart to render with Helm.
    Helm(SectionSchema<HelmRelease>),
    /// A directory that Flux synchronizes, or a file of Flux Kustomizations and HelmReleases.
    Flux(String),
    /// Argo CD Applications and ApplicationSets.
    ArgoCd(ApplicationsSchema),
}

/// A directory or file with Argo CD Applications and ApplicationSets.
#[derive(JsonSchema)]
#[schemars(rename = "Applications", untagged, deny_unknown_fields)]
#[allow(dead_code, reason = "only its schema is used")]
enum ApplicationsSchema {
    Path(String),
    Selected(SectionSchema<Applications>),
}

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

/// Where Argo CD Applications are defined.
#[derive(Default)]
pub(super) struct Applications {
    path: Option<String>,
    destination: Option<String>,
}

impl Section for LandscapeConfig {
    const NAME: &str = "Landscape";
    const DESCRIPTION: &str = "A Gardener installation.";
    const PREFIX: &str = "landscapes[].";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::required::<String>(
            "name",
            "The name that `--landscape` selects.",
            |parser, node, field, landscape| {
                landscape.name = parser.identifier(node, field).unwrap_or_default();
            },
        ),
        Setting::required::<Vec<SourceSchema>>(
            "sources",
            "Where the manifests come from. Paths are relative to this file, and may be globs.",
            |parser, node, field, landscape| {
                landscape.sources = parser.manifest_sources(node, field);
            },
        ),
        Setting::optional::<Texts>(
            "stored",
            "Exports of this landscape's garden cluster, in addition to the top-level `stored`.",
            |parser, node, field, landscape| {
                landscape.stored = parser.strings(node, field, "paths");
            },
        ),
        Setting::optional::<serde_json::Map<String, serde_json::Value>>(
            "variables",
            "Values for `${NAME}`, `${NAME:=default}` and other placeholders.",
            |parser, node, field, landscape| {
                landscape.variables = Some(parser.variables(node, field));
            },
        ),
        Setting::optional::<Version>(
            "gardener-version",
            "Overrides the top-level `gardener-version`.",
            |parser, node, field, landscape| {
                landscape.gardener_release = parser.version(node, field);
            },
        ),
        Setting::optional::<BTreeMap<String, bool>>(
            "feature-gates",
            "Applied after the top-level `feature-gates`.",
            |parser, node, field, landscape| landscape.feature_gates = parser.gates(node, field),
        ),
        Setting::optional::<ExtraFieldsSchema>(
            "extra-fields",
            "Added to the top-level `extra-fields`.",
            |parser, node, field, landscape| {
                landscape.extra_fields = parser.extra_fields(node, field);
            },
        ),
    ];
}

impl Section for HelmRelease {
    const NAME: &str = "HelmRelease";
    const DESCRIPTION: &str = "The arguments of `helm template`.";
    const PREFIX: &str = "landscapes[].sources[].helm.";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::required::<String>(
            "chart",
            "The chart directory or archive.",
            |parser, node, field, release| {
                release.chart = parser.string(node, field, "a path").unwrap_or_default();
            },
        ),
        Setting::optional::<Texts>(
            "values",
            "Values files. Later files take precedence. One may be a glob, for one release per \
             match.",
            |parser, node, field, release| release.values = parser.texts(node, field, "paths"),
        ),
        Setting::optional::<String>(
            "release",
            "The release name. Default: `release-name`.",
            |parser, node, field, release| release.release = parser.identifier(node, field),
        ),
        Setting::optional::<String>(
            "namespace",
            "The release namespace. Default: `default`.",
            |parser, node, field, release| release.namespace = parser.identifier(node, field),
        ),
        Setting::optional::<Version>(
            "kube-version",
            "The Kubernetes version that the chart sees, such as \"1.33.0\".",
            |parser, node, field, release| release.kube_version = parser.identifier(node, field),
        ),
        Setting::optional::<Texts>(
            "api-versions",
            "API versions that the chart sees in addition to those of Kubernetes and Gardener.",
            |parser, node, field, release| {
                release.api_versions = parser.texts(node, field, "API versions");
            },
        ),
    ];
}

impl Section for Applications {
    const NAME: &str = "SelectedApplications";
    const DESCRIPTION: &str = "The Applications for one cluster.";
    const PREFIX: &str = "landscapes[].sources[].argo-cd.";
    const SETTINGS: &[Setting<Self>] = &[
        Setting::required::<String>(
            "path",
            "The directory or file.",
            |parser, node, field, found| found.path = parser.string(node, field, "a path"),
        ),
        Setting::optional::<String>(
            "destination",
            "Selects the Applications with this `destination.name` or `destination.server`.",
            |parser, node, field, found| {
                found.destination = parser.string(node, field, "a cluster's name or address");
            },
        ),
    ];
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
        let landscape: LandscapeConfig = self.section(item, field);
        if let Some(sources) = self.tree.get(item, "sources")
            && self.tree.items(sources.value).is_empty()
        {
            let message = "a landscape needs at least one source";
            self.problem(self.tree.span(sources.key), &format!("{field}.sources"), message);
        }
        let minor = landscape.gardener_release.map(|release| release.minor());
        let path = format!("{field}.feature-gates");
        self.validate_gates(&landscape.feature_gates, &path, minor);
        landscape
    }

    fn manifest_sources(&mut self, list: NodeId, field: &str) -> Vec<ManifestSource> {
        let items = self.list_items(list, field).into_iter();
        items.filter_map(|(item, path)| self.manifest_source(item, &path)).collect()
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
            _ => Some(ManifestSource::Helm(self.section(node, &path))),
        }
    }

    fn applications(&mut self, item: NodeId, field: &str) -> Option<ManifestSource> {
        let Applications { path, destination } = if self.tree.value(item) == NodeValue::Mapping {
            self.section(item, field)
        } else {
            Applications { path: self.string(item, field, "a path"), destination: None }
        };
        Some(ManifestSource::ArgoCd { path: path?, destination })
    }

    fn texts(&mut self, node: NodeId, field: &str, expected: &str) -> Vec<String> {
        self.strings(node, field, expected).into_iter().map(|text| text.value).collect()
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
