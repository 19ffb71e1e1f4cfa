//! Extracts the Gardener manifests that other objects contain: a ManagedCloudProfile's spec, an
//! inline object, or YAML text in a Secret or ConfigMap. Each becomes a read-only source of its own,
//! so that findings never quote the rest of a Secret.

mod paused;
mod profiles;
pub mod synchronized;
pub mod wrappers;

use std::sync::Arc;

use cpcap_base::model::object::{self, API_VERSION, DocumentContent, GROUP, ObjectKind};
use cpcap_base::source::{Embedding, ImagePause, Place, Source, Sources, Span};
use cpcap_base::yaml::{self, NodeId, NodeValue, Tree, YamlDocument};
use memchr::memmem;
use serde_json::{Value as Json, json};

use crate::landscape::InputFile;

pub const MANAGED_PROFILE: &str = "ManagedCloudProfile";
/// Stands in for the images that a ManagedCloudProfile's controller adds. Like any template
/// expression, it makes the enclosing list count as incomplete.
pub const SYNCHRONIZED_IMAGES: &str = "{{ machineImageUpdates }}";
/// The same for the Kubernetes versions, which the controller replaces.
pub const SYNCHRONIZED_VERSIONS: &str = "{{ kubernetesUpdate }}";
pub const CONTROLLER_MARKERS: [&str; 2] = [SYNCHRONIZED_IMAGES, SYNCHRONIZED_VERSIONS];
pub const SYNCHRONIZED_HELP: &str =
    "use `--stored FILE` or `--live` to get the entries that the ManagedCloudProfile synchronizes";
/// Stands in for fields that cannot be separated from possibly secret text.
pub const WITHHELD: &str = "{{ withheld }}";
/// How many levels of YAML inside strings are parsed.
const MAX_DEPTH: usize = 3;

/// Returns a source for each manifest that is embedded in `wrapper`.
pub fn extract_manifests(wrapper: InputFile, sources: &mut Sources) -> Vec<Source> {
    let source = sources.get(wrapper.file);
    if wrapper.fault.is_some() || source.is_patch_of().is_some() || !may_embed(source.text()) {
        return Vec::new();
    }
    let mut extractor = ManifestExtractor::default();
    extractor.visit_text(source.text());
    if extractor.manifests.is_empty() {
        return Vec::new();
    }
    // Findings link to an empty copy of the wrapper, which has nothing to quote.
    let mut empty = source.with_text("");
    if empty.rendered_from().is_none_or(<[_]>::is_empty) {
        let origin = sources.add(empty.with_text(""));
        empty = empty.rendered(Arc::new([origin]));
    }
    let to_source = |manifest: EmbeddedManifest| {
        let embedding = manifest
            .span
            .map_or(Embedding::Text, |span| Embedding::Inline(Place { file: wrapper.file, span }));
        let mut source = empty.embedded(&manifest.label, manifest.text, embedding);
        source.lacks_synchronized_entries = manifest.is_synchronized;
        source.pause = manifest.is_paused.then(ImagePause::default);
        source
    };
    extractor.manifests.into_iter().map(to_source).collect()
}

/// Returns the texts of the manifests that are embedded in a document.
pub(crate) fn extract_texts(document: &str) -> Vec<String> {
    let mut extractor = ManifestExtractor::default();
    if may_embed(document) {
        extractor.visit_text(document);
    }
    extractor.manifests.into_iter().map(|manifest| manifest.text).collect()
}

/// Returns whether a placeholder is one that the extraction has inserted.
pub fn is_generated_placeholder(text: &str) -> bool {
    CONTROLLER_MARKERS.contains(&text) || text == WITHHELD
}

/// Returns whether an object holds copies of a Shoot and its profile for the extensions in a seed.
/// Those never reach a garden.
pub fn is_seed_resource(api_version: &str, kind: &str) -> bool {
    kind == "Cluster" && api_version.starts_with("extensions.gardener.cloud/")
}

/// A quick test that avoids parsing ordinary manifests twice.
fn may_embed(text: &str) -> bool {
    let is_nested = |offset: usize| {
        text[offset + GROUP.len()..].starts_with("/v") && !is_top_level(&text[..offset])
    };
    [MANAGED_PROFILE, "Secret", "binaryData"]
        .iter()
        .any(|word| memmem::find(text.as_bytes(), word.as_bytes()).is_some())
        || memmem::find_iter(text.as_bytes(), GROUP).any(is_nested)
}

/// Whether the value after `before` is the `apiVersion` of a YAML document, or the first member of
/// a JSON file.
fn is_top_level(before: &str) -> bool {
    let before = before.trim_end_matches(['"', '\'']);
    if let Some(before) = before.strip_suffix("apiVersion: ") {
        return before.is_empty() || before.ends_with('\n');
    }
    let before = before.trim_end().strip_suffix(r#""apiVersion":"#);
    before.is_some_and(|before| before.trim() == "{")
}

struct EmbeddedManifest {
    /// `Kind/namespace/name`
    label: String,
    text: String,
    /// The location of the object, if it is written as part of the wrapper's own YAML.
    span: Option<Span>,
    /// Whether the controller of a ManagedCloudProfile adds entries to it.
    is_synchronized: bool,
    /// Whether that controller keeps the stored images.
    is_paused: bool,
}

#[derive(Default)]
struct ManifestExtractor {
    manifests: Vec<EmbeddedManifest>,
    /// The objects that contain the manifests, if they are wanted.
    wrappers: Option<Vec<wrappers::Wrapper>>,
    /// The number of strings that enclose the current node.
    depth: usize,
}

impl ManifestExtractor {
    fn visit_text(&mut self, text: &str) {
        for document in yaml::read(text) {
            let tree = &document.tree;
            let Some(root) = tree.root().filter(|root| object::is_map(tree, *root)) else {
                continue;
            };
            let items = tree.get(root, "items").map(|entry| tree.items(entry.value));
            let may_be_manifest = |unit: &DocumentContent<'_>| match unit {
                DocumentContent::Object(_) => true,
                DocumentContent::Unknown(unknown) => unknown.may_be_ours(),
                DocumentContent::Foreign(_) | DocumentContent::List(_) => false,
            };
            if self.depth > 0
                && items.is_none()
                && tree.get(root, "metadata").is_some()
                && object::classify_document(tree, text).iter().any(may_be_manifest)
            {
                let label = object_label(tree, root);
                let text = quotable_text(&document, text);
                self.manifests.push(EmbeddedManifest {
                    label,
                    text,
                    span: None,
                    is_synchronized: false,
                    is_paused: false,
                });
            } else if document.readable() {
                for node in items.unwrap_or(&[root]) {
                    // The file's own Shoots, profiles and lists are read directly.
                    let kind = string_field(tree, *node, "kind");
                    let is_list = kind.is_some_and(|kind| kind.ends_with("List"));
                    let is_read_directly =
                        self.depth == 0 && (is_list || is_supported(tree, *node));
                    if kind.is_some() && !is_read_directly {
                        let known = self.manifests.len();
                        self.visit_node(tree, *node);
                        self.record_wrapper(tree, *node, known);
                    }
                }
            }
        }
    }

    fn visit_node(&mut self, tree: &Tree<'_>, node: NodeId) {
        // An alias is visited at its anchor.
        if tree.target(node) != node {
            return;
        }
        match tree.value(node) {
            NodeValue::String(text) => self.visit_string(text),
            NodeValue::Sequence => {
                tree.items(node).iter().for_each(|item| self.visit_node(tree, *item));
            }
            NodeValue::Mapping => self.visit_map(tree, node),
            _ => {}
        }
    }

    fn visit_string(&mut self, text: &str) {
        if self.depth < MAX_DEPTH && (text.contains(GROUP) || may_embed(text)) {
            self.depth += 1;
            self.visit_text(text);
            self.depth -= 1;
        }
    }

    fn visit_map(&mut self, tree: &Tree<'_>, node: NodeId) {
        let kind = string_field(tree, node, "kind").unwrap_or_default();
        if kind == MANAGED_PROFILE || is_supported(tree, node) {
            // Without both fields, this is a reference to an object.
            if tree.get(node, "metadata").and(tree.get(node, "spec")).is_some() {
                let mut object = tree.to_json(node);
                let (mut is_synchronized, mut is_paused) = (false, false);
                if kind == MANAGED_PROFILE {
                    is_paused = object["spec"]["machineImagesPaused"] == true;
                    let profile = to_cloud_profile(&object);
                    is_synchronized = profile["spec"] != object["spec"]["cloudProfile"];
                    object = profile;
                }
                self.manifests.push(EmbeddedManifest {
                    label: object_label(tree, node),
                    text: yaml::write(&object).unwrap_or_else(|_| format!("{object:#}")),
                    span: (self.depth == 0).then(|| tree.span(node)),
                    is_synchronized,
                    is_paused,
                });
            }
            return;
        }
        // These contain patterns and partial objects, which are never applied as they are.
        if matches!(
            kind,
            "Kustomization" | "Component" | "Composition" | "CustomResourceDefinition"
        ) || kind.ends_with("Policy")
            || is_seed_resource(string_field(tree, node, "apiVersion").unwrap_or_default(), kind)
        {
            return;
        }
        for entry in tree.entries(node) {
            match (kind, tree.key(entry.key)) {
                // Annotations and status only repeat what was applied earlier.
                (_, "metadata" | "status") => {}
                (_, key) if key == "patch" || key.starts_with("patches") => {}
                ("Secret", "data") | ("ConfigMap", "binaryData") => {
                    for text in tree
                        .entries(entry.value)
                        .filter_map(|data| decode_base64(tree.value(data.value)))
                    {
                        self.visit_string(&text);
                    }
                }
                _ => self.visit_node(tree, entry.value),
            }
        }
    }
}

fn decode_base64(value: NodeValue<'_>) -> Option<String> {
    let NodeValue::String(encoded) = value else {
        return None;
    };
    String::from_utf8(yaml::base64(encoded.bytes().filter(|byte| !byte.is_ascii_whitespace()))?)
        .ok()
}

/// The text of an embedded document. If a `---` is missing, the other manifest may be a Secret, so
/// only the lines that show the mistake are kept.
fn quotable_text(document: &YamlDocument<'_>, text: &str) -> String {
    let text = text.get(document.span.range()).unwrap_or_default();
    let headers: Vec<&str> = text
        .split_inclusive('\n')
        .filter(|line| line.starts_with("apiVersion:") || line.starts_with("kind:"))
        .collect();
    if headers.len() > 2 {
        format!("{}\nmetadata: '{WITHHELD}'\nspec: '{WITHHELD}'\n", headers.concat().trim_end())
    } else {
        text.to_owned()
    }
}

/// The CloudProfile that the controller of a ManagedCloudProfile creates.
fn to_cloud_profile(managed: &Json) -> Json {
    let mut spec = managed["spec"]["cloudProfile"].clone();
    let updates = managed["spec"]["machineImageUpdates"].as_array();
    if updates.is_some_and(|updates| !updates.is_empty()) && spec.is_object() {
        mark_images_incomplete(&mut spec);
        match &mut spec["providerConfig"] {
            config @ Json::Object(_) => mark_images_incomplete(config),
            config @ Json::Null => *config = json!(SYNCHRONIZED_IMAGES),
            _ => {}
        }
    }
    let names = ["kubernetesUpdate", "kubernetesVersionUpdateConfig"];
    if names.iter().any(|name| managed["spec"][name].is_object()) && spec.is_object() {
        spec["kubernetes"] = json!({"versions": [SYNCHRONIZED_VERSIONS]});
    }
    json!({"apiVersion": API_VERSION, "kind": "CloudProfile", "metadata": {"name": managed["metadata"]["name"]}, "spec": spec})
}

/// The controller can add both images and versions of existing images. `owner` is a JSON object.
fn mark_images_incomplete(owner: &mut Json) {
    let append_marker = |list: &mut Json| match list {
        Json::Array(items) => items.push(json!(SYNCHRONIZED_IMAGES)),
        Json::Null => *list = json!([SYNCHRONIZED_IMAGES]),
        _ => {}
    };
    let images = &mut owner["machineImages"];
    for image in images.as_array_mut().into_iter().flatten().filter(|image| image.is_object()) {
        append_marker(&mut image["versions"]);
    }
    append_marker(images);
}

fn is_supported(tree: &Tree<'_>, node: NodeId) -> bool {
    string_field(tree, node, "apiVersion").is_some_and(object::is_of_group)
        && string_field(tree, node, "kind").and_then(ObjectKind::from_name).is_some()
}

fn object_label(tree: &Tree<'_>, node: NodeId) -> String {
    let metadata = |name| string_field(tree, tree.get(node, "metadata")?.value, name);
    let parts = [string_field(tree, node, "kind"), metadata("namespace"), metadata("name")];
    let parts: Vec<&str> = parts.into_iter().flatten().collect();
    parts
        .join("/")
        .replace(|character: char| !character.is_alphanumeric() && !"/-".contains(character), "_")
}

pub fn string_field<'t>(tree: &'t Tree<'_>, map: NodeId, name: &str) -> Option<&'t str> {
    tree.string(tree.get(map, name)?.value)
}
