//! Summarizes what one file defines, so that each is parsed once for both revisions.

use std::collections::HashMap;
use std::sync::Arc;

use cpcap_analysis::neighbors::object::{CONFIG_MAP, SECRET, generates_secret};
use cpcap_analysis::neighbors::references::{ShootReference, find_referenced_kind};
use cpcap_base::yaml;
use serde_json::Value;

use crate::landscapes::deployers::{
    Definition, has_deployer_marker, is_source_object, parse_with_implied_objects,
};
use crate::landscapes::files::content::{
    contains_gardener_objects, find_syntax_error, is_spiff_template, kinds_in, list_at,
    names_gardener_kind, string_at, strings_in,
};
use crate::landscapes::files::mentions::Mentions;
use crate::repository::{FileTree, is_manifest_name, join_path, split_path};

/// What one file defines.
#[derive(Default)]
pub(crate) struct FileSummary {
    pub has_objects: bool,
    pub is_spiff_template: bool,
    pub has_garden: bool,
    pub may_have_gardener_group: bool,
    /// Whether it can be values for a chart, and mentions an API group of Gardener or a deployer.
    pub has_mentioning_values: bool,
    pub deployers: Vec<Definition>,
    /// The paths that are named by objects of deployers which do not parse.
    pub damaged_targets: Vec<String>,
    /// The names of ConfigMaps and Secrets, each with a file that supplies its data.
    pub value_objects: Vec<(String, String)>,
    /// The objects that a Shoot can refer to.
    pub neighbors: Vec<WrittenObject>,
    /// The objects that tell deployers where their files are.
    pub sources: Vec<Value>,
}

/// An object, and a file that defines it or supplies its data.
#[derive(Clone)]
pub(crate) struct WrittenObject {
    pub kind: &'static str,
    /// The name before Kustomize or a deployer changes it.
    pub name: String,
    pub file: String,
}

/// Summaries by path and git object ID, which the revisions share.
pub(crate) type SummaryCache = HashMap<(String, String), Arc<FileSummary>>;

impl FileSummary {
    pub(crate) fn read(tree: &FileTree, path: &str) -> Self {
        let text = tree.read_lossy(path);
        let mentions = Mentions::read_groups(&text);
        let mut summary = Self {
            has_objects: if is_manifest_name(path) {
                contains_gardener_objects(&text)
            } else {
                names_gardener_kind(&text)
            },
            may_have_gardener_group: mentions.may_have_gardener_group,
            ..Self::default()
        };
        summary.is_spiff_template = summary.has_objects && is_spiff_template(&text);
        let may_be_kustomization = text.contains("Generator") || text.contains("patches");
        let mut kinds = ShootReference::ALL.iter().flat_map(|reference| reference.kinds);
        let has_neighbors = kinds.any(|kind| text.contains(kind));
        let has_other_objects = mentions.may_have_gardener_group && !summary.has_objects;
        if !(has_neighbors
            || has_other_objects
            || may_be_kustomization
            || has_deployer_marker(&text))
        {
            return summary;
        }
        let documents = parse_with_implied_objects(&text);
        summary.deployers = Definition::find_all(path, &text, &documents);
        if text.matches("\nkind:").count() + usize::from(text.starts_with("kind:"))
            > documents.len()
        {
            summary.damaged_targets = list_damaged_targets(&text);
        }
        summary.has_garden = documents.iter().any(|document| document["kind"] == "Garden");
        summary.has_mentioning_values =
            mentions.has_group() && documents.iter().all(|document| document["metadata"].is_null());
        for document in &documents {
            let name = string_at(document, "/metadata/name").to_owned();
            if let Some(kind) = find_referenced_kind(string_at(document, "/kind")) {
                summary.neighbors.push(WrittenObject {
                    kind,
                    name: name.clone(),
                    file: path.to_owned(),
                });
            }
            match string_at(document, "/kind") {
                "ConfigMap" | "Secret" => summary.value_objects.push((name, path.to_owned())),
                kind if generates_secret(kind) => {
                    let name =
                        document["spec"]["target"]["name"].as_str().map_or(name, str::to_owned);
                    summary.neighbors.push(WrittenObject {
                        kind: SECRET,
                        name,
                        file: path.to_owned(),
                    });
                }
                _ if is_source_object(document) => summary.sources.push(document.clone()),
                _ => summary.add_generators(path, document),
            }
        }
        summary
    }

    fn add_generators(&mut self, path: &str, kustomization: &Value) {
        for (field, kind) in [("/configMapGenerator", CONFIG_MAP), ("/secretGenerator", SECRET)] {
            for generator in list_at(kustomization, field) {
                let files = ["files", "envs", "env"]
                    .iter()
                    .flat_map(|key| strings_in(&generator[key]))
                    .filter_map(|file| join_path(split_path(path).0, file.rsplit('=').next()?));
                let literals = generator.get("literals").map(|_| path.to_owned());
                let name = string_at(generator, "/name");
                for file in files.clone().chain([path.to_owned()]) {
                    self.neighbors.push(WrittenObject { kind, name: name.to_owned(), file });
                }
                self.value_objects
                    .extend(files.chain(literals).map(|file| (name.to_owned(), file)));
            }
        }
    }
}

/// Lists the words after `chart:` and `path:`, which the parser may not have reached.
fn list_damaged_targets(text: &str) -> Vec<String> {
    let is_separator = |letter: char| letter.is_whitespace() || "{}[],\"'".contains(letter);
    let mut targets = Vec::new();
    for document in yaml::read(text).iter().filter(|document| !document.readable()) {
        let text = text.get(document.span.range()).unwrap_or_default();
        if has_deployer_marker(text) && !is_template(text) {
            let words: Vec<&str> =
                text.split(is_separator).filter(|word| !word.is_empty()).collect();
            let named = words.windows(2).filter(|pair| matches!(pair[0], "chart:" | "path:"));
            targets.extend(named.filter_map(|pair| join_path("", strip_wildcard(pair[1]))));
        }
    }
    targets
}

/// Whether expressions are the reason why a document does not parse. Those of an ApplicationSet are
/// evaluated in the cluster, and so have to be in strings.
fn is_template(text: &str) -> bool {
    let has_control_lines = text.lines().any(|line| line.trim_start().starts_with("{{"));
    let is_set = kinds_in(text).any(|kind| kind == "ApplicationSet");
    has_control_lines || !is_set && text.contains("{{") && find_syntax_error(text).is_none()
}

/// Returns the directory that has all matches of a pattern.
fn strip_wildcard(path: &str) -> &str {
    match path.split_once('*').map(|(start, _)| split_path(start).0) {
        Some(directory) if !directory.is_empty() => directory,
        _ => path,
    }
}
