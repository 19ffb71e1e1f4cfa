//! Reads the API server's feature gates from the `Garden` resources of gardener-operator.

use crate::analysis::landscape::InputFile;
use crate::base::config::gate_names;
use crate::base::model::cursor::Cursor;
use crate::base::source::{Place, Sources};
use crate::base::yaml;

const API_GROUP: &str = "operator.gardener.cloud/";
const GATES_PATH: [&str; 5] = [
    "spec",
    "virtualCluster",
    "gardener",
    "gardenerAPIServer",
    "featureGates",
];

/// What one Garden says about a feature gate that affects validation.
pub(crate) struct GardenGate {
    pub name: &'static str,
    pub is_set: bool,
    /// `None` if the gate is not set, or not a boolean.
    pub enabled: Option<bool>,
    pub place: Place,
}

/// A quick test that avoids parsing every file twice.
pub(crate) fn may_contain_garden(text: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), API_GROUP.as_bytes()).is_some()
}

/// Returns one entry for each Garden and known gate.
pub(crate) fn read_garden_gates(sources: &Sources, inputs: &[InputFile]) -> Vec<GardenGate> {
    let mut gates = Vec::new();
    for input in inputs {
        let text = sources.get(input.file).text();
        if !may_contain_garden(text) {
            continue;
        }
        for document in yaml::read(text)
            .iter()
            .filter(|document| document.readable())
        {
            let Some(root) = document.tree.root() else {
                continue;
            };
            let root = Cursor::new(&document.tree, text, root);
            let items = root.field("items").list(|item| item).value;
            for garden in items
                .into_iter()
                .chain([root])
                .filter(|object| is_garden(*object))
            {
                let section = GATES_PATH.into_iter().fold(garden, Cursor::field);
                gates.extend(gate_names().map(|name| {
                    let value = section.field(name);
                    GardenGate {
                        name,
                        is_set: value.is_set(),
                        enabled: *value.boolean(),
                        place: Place {
                            file: input.file,
                            span: value.at(),
                        },
                    }
                }));
            }
        }
    }
    gates
}

fn is_garden(object: Cursor<'_>) -> bool {
    *object.field("kind").string() == "Garden"
        && object.field("apiVersion").string().starts_with(API_GROUP)
}
