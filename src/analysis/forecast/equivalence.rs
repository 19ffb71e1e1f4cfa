//! Decides which Shoots of a profile share a forecast.

use crate::analysis::landscape::DecodedObject;
use crate::base::yaml::{NodeId, NodeValue, Tree};

/// The `spec` fields that often differ between Shoots, and whose validity depends on neither the
/// profile nor a version. All others count, so a new validation rule needs no change here.
const IGNORED_FIELDS: &[&[&str]] = &[
    &["credentialsBindingName"],
    &["dns", "domain"],
    &["hibernation", "schedules"],
    &["maintenance", "timeWindow"],
    &["monitoring"],
    &["provider", "workers", "annotations"],
    &["provider", "workers", "labels"],
    &["provider", "workers", "maximum"],
    &["provider", "workers", "taints"],
    &["seedName"],
];

/// The fields outside `spec` that can decide whether an update is admitted.
const STATE_FIELDS: &[&[&str]] = &[
    &["metadata", "annotations", "gardener.cloud/operation"],
    &[
        "metadata",
        "annotations",
        "maintenance.gardener.cloud/operation",
    ],
    &["metadata", "deletionTimestamp"],
    &["status", "inPlaceUpdates"],
];

/// Encodes everything that the forecast of a Shoot depends on, apart from its profile.
pub(crate) fn equivalence_key(shoot: &DecodedObject<'_>) -> Vec<u8> {
    let (tree, root) = (&shoot.document.tree, shoot.object.node);
    let mut key = Vec::with_capacity(1024);
    let find = |path: &[&str]| {
        (path.iter()).try_fold(root, |node, name| Some(tree.get(node, name)?.value))
    };
    for path in STATE_FIELDS {
        if let Some(node) = find(path) {
            encode_value(tree, node, &[], &mut key);
        }
        key.push(END);
    }
    if let Some(spec) = find(&["spec"]) {
        encode_value(tree, spec, IGNORED_FIELDS, &mut key);
    }
    key
}

/// These bytes cannot occur in UTF-8.
const END: u8 = 0xFF;
const SEQUENCE: u8 = 0xFE;
const MAPPING: u8 = 0xFD;
const NOT_TEXT: u8 = 0xFC;

fn encode_value(tree: &Tree<'_>, node: NodeId, ignored: &[&[&str]], key: &mut Vec<u8>) {
    match tree.value(node) {
        NodeValue::String(text) => key.extend(text.as_bytes()),
        NodeValue::Sequence => {
            key.push(SEQUENCE);
            for item in tree.items(node) {
                encode_value(tree, *item, ignored, key);
            }
        }
        NodeValue::Mapping => {
            key.push(MAPPING);
            for entry in tree.entries(node) {
                let name = tree.key(entry.key);
                let below: Vec<&[&str]> = (ignored.iter().copied())
                    .filter(|path| path.first() == Some(&name))
                    .map(|path| &path[1..])
                    .collect();
                if below.iter().all(|rest| !rest.is_empty()) {
                    key.extend(name.as_bytes());
                    key.push(END);
                    encode_value(tree, entry.value, &below, key);
                }
            }
        }
        // An unquoted version is read as it is spelled: 1.30 differs from 1.3.
        NodeValue::Float(number) => {
            key.push(NOT_TEXT);
            key.extend(format!("{number}/{}", tree.span(tree.target(node)).len()).as_bytes());
        }
        NodeValue::Int(number) => {
            key.push(NOT_TEXT);
            key.extend(number.to_string().as_bytes());
        }
        NodeValue::Bool(value) => key.extend([NOT_TEXT, if value { b't' } else { b'f' }]),
        NodeValue::Null => key.push(NOT_TEXT),
        NodeValue::Invalid => key.extend([NOT_TEXT, b'?']),
    }
    key.push(END);
}
