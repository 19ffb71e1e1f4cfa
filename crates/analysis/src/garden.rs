//! Reads what gardener-operator knows about the API server: its feature gates from the `Garden`
//! resources, and its version from the `gardener-info` ConfigMap.

use cpcap_base::config::gate_names;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::release::GardenerRelease;
use cpcap_base::source::{Place, Sources};
use cpcap_base::yaml;

use crate::landscape::{InputFile, parse_files};
use crate::neighbors::object::{CONFIG_MAP, list_objects};

pub const INFO_NAME: &str = "gardener-info";
pub const INFO_NAMESPACE: &str = "gardener-system-public";
const API_GROUP: &str = "operator.gardener.cloud/";
const GATES_PATH: [&str; 5] =
    ["spec", "virtualCluster", "gardener", "gardenerAPIServer", "featureGates"];

/// What one Garden says about a feature gate that affects validation.
pub struct GardenGate {
    pub name: &'static str,
    pub is_set: bool,
    /// `None` if the gate is not set, or not a boolean.
    pub enabled: Option<bool>,
    pub place: Place,
}

/// A quick test that avoids parsing every file twice.
pub fn may_contain_garden(text: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), API_GROUP.as_bytes()).is_some()
}

/// Returns one entry for each Garden and known gate.
pub fn read_garden_gates(sources: &Sources, inputs: &[InputFile]) -> Vec<GardenGate> {
    let mut gates = Vec::new();
    for input in inputs {
        let text = sources.get(input.file).text();
        if !may_contain_garden(text) {
            continue;
        }
        for document in yaml::read(text).iter().filter(|document| document.readable()) {
            let Some(root) = document.tree.root() else {
                continue;
            };
            let root = Cursor::new(&document.tree, text, root);
            let items = root.field("items").list(|item| item).value;
            for garden in items.into_iter().chain([root]).filter(|object| is_garden(*object)) {
                let section = GATES_PATH.into_iter().fold(garden, Cursor::field);
                gates.extend(gate_names().map(|name| {
                    let value = section.field(name);
                    GardenGate {
                        name,
                        is_set: value.is_set(),
                        enabled: *value.boolean(),
                        place: Place { file: input.file, span: value.at() },
                    }
                }));
            }
        }
    }
    gates
}

/// The version in a stored `gardener-info` ConfigMap.
pub struct PublishedVersion {
    /// `None` if the ConfigMap has no version that cpcap understands.
    pub release: Option<GardenerRelease>,
    pub place: Place,
}

/// Reads the first export that has the ConfigMap. A manifest does not count, because a pull request
/// can edit it unnoticed.
pub fn read_published_version(sources: &Sources, inputs: &[InputFile]) -> Option<PublishedVersion> {
    let exports = &sources.deployment().stored_files;
    let may_have_version = |input: &&InputFile| {
        let source = sources.get(input.file);
        exports.contains(&input.file.0)
            && !source.has_stored_shoots()
            && memchr::memmem::find(source.text().as_bytes(), INFO_NAMESPACE.as_bytes()).is_some()
    };
    inputs.iter().filter(may_have_version).find_map(|input| {
        let files = parse_files(sources, &[*input]);
        let info = files.iter().flat_map(list_objects).find(|object| {
            (object.kind, object.namespace, object.name) == (CONFIG_MAP, INFO_NAMESPACE, INFO_NAME)
        })?;
        let data = info.get("data.gardenerAPIServer");
        Some(PublishedVersion {
            release: parse_published_version(data.string().value),
            place: info.place(data.at()),
        })
    })
}

fn parse_published_version(text: &str) -> Option<GardenerRelease> {
    let documents = yaml::read(text);
    let tree = &documents.first()?.tree;
    let version = Cursor::new(tree, text, tree.root()?).field("version");
    // A development build has a suffix, such as `-dev`.
    version.string().split(['-', '+']).next()?.parse().ok()
}

fn is_garden(object: Cursor<'_>) -> bool {
    *object.field("kind").string() == "Garden"
        && object.field("apiVersion").string().starts_with(API_GROUP)
}
