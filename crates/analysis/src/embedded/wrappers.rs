//! Lists the fields of the objects that contain Gardener manifests, apart from those manifests.

use std::collections::BTreeMap;

use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use serde_json::Value as Json;

use super::{
    MANAGED_PROFILE, ManifestExtractor, is_supported, may_embed, object_label, string_field,
};

/// The deployers account for the fields of their own objects.
const DEPLOYER_DOMAINS: [&str; 2] = ["fluxcd.io/", "argoproj.io/"];
/// Helm charts set these to their version.
const VERSION_LABELS: [&str; 3] = ["helm.sh/chart", "app.kubernetes.io/version", "chart"];

/// An object that contains Gardener manifests.
pub struct Wrapper {
    /// `Kind/namespace/name`
    pub label: String,
    /// The labels of the manifests.
    pub manifests: Vec<String>,
    /// The scalar values by path, each with its location.
    pub fields: BTreeMap<String, (Json, Span)>,
    /// Its location. `None` if it is written inside a string, to which the other spans then refer.
    pub span: Option<Span>,
}

pub fn list_wrappers(text: &str) -> Vec<Wrapper> {
    let mut extractor =
        ManifestExtractor { wrappers: Some(Vec::new()), ..ManifestExtractor::default() };
    if may_embed(text) {
        extractor.visit_text(text);
    }
    extractor.wrappers.unwrap_or_default()
}

impl ManifestExtractor {
    /// Records the object at `node` if it has added manifests to the `known` ones.
    pub(super) fn record_wrapper(&mut self, tree: &Tree<'_>, node: NodeId, known: usize) {
        let Some(wrappers) = &mut self.wrappers else { return };
        let api_version = string_field(tree, node, "apiVersion").unwrap_or_default();
        if self.manifests.len() == known
            || DEPLOYER_DOMAINS.iter().any(|domain| api_version.contains(domain))
        {
            return;
        }
        let mut wrapper = Wrapper {
            label: object_label(tree, node),
            manifests: self.manifests[known..].iter().map(|found| found.label.clone()).collect(),
            fields: BTreeMap::new(),
            span: (self.depth == 0).then(|| tree.span(node)),
        };
        wrapper.add_fields(tree, node, "", false);
        wrappers.push(wrapper);
    }
}

impl Wrapper {
    /// `is_managed` says whether `node` is in a ManagedCloudProfile.
    fn add_fields(&mut self, tree: &Tree<'_>, node: NodeId, path: &str, is_managed: bool) {
        match tree.value(node) {
            NodeValue::Null => {}
            NodeValue::String(text) if has_manifests(text) => {}
            NodeValue::Mapping if is_supported(tree, node) && tree.get(node, "spec").is_some() => {}
            NodeValue::Mapping => {
                let kind = string_field(tree, node, "kind").unwrap_or_default();
                let is_managed = is_managed || kind == MANAGED_PROFILE;
                let separator = if path.is_empty() { "" } else { "." };
                for entry in tree.entries(node) {
                    let key = tree.key(entry.key);
                    let is_skipped = match (kind, key) {
                        // Each entry is a manifest, or belongs to another object.
                        ("Secret" | "ConfigMap", "data" | "stringData" | "binaryData") => true,
                        (_, "status") => !kind.is_empty(),
                        (_, "cloudProfile") => is_managed,
                        _ => path.ends_with("labels") && VERSION_LABELS.contains(&key),
                    };
                    if !is_skipped {
                        let path = format!("{path}{separator}{key}");
                        self.add_fields(tree, entry.value, &path, is_managed);
                    }
                }
                if tree.entries(node).next().is_none() && !path.contains("metadata") {
                    self.fields.insert(path.to_owned(), (tree.to_json(node), tree.span(node)));
                }
            }
            NodeValue::Sequence => {
                let mut index = 0;
                for item in tree.items(node) {
                    let count = self.fields.len();
                    self.add_fields(tree, *item, &format!("{path}[{index}]"), is_managed);
                    // Adding a manifest to the list does not move the other items.
                    index += usize::from(self.fields.len() > count);
                }
            }
            _ => drop(self.fields.insert(path.to_owned(), (tree.to_json(node), tree.span(node)))),
        }
    }

    /// Returns the paths of the fields that differ from those of `other`.
    pub fn list_differences<'w>(&'w self, other: &'w Self) -> Vec<&'w str> {
        let read = |wrapper: &'w Self, path: &str| wrapper.fields.get(path).map(|(value, _)| value);
        let removed = other.fields.keys().filter(|path| !self.fields.contains_key(*path));
        let paths = self.fields.keys().chain(removed).map(String::as_str);
        paths.filter(|path| read(self, path) != read(other, path)).collect()
    }
}

fn has_manifests(text: &str) -> bool {
    let mut extractor = ManifestExtractor::default();
    extractor.visit_string(text);
    !extractor.manifests.is_empty()
}
