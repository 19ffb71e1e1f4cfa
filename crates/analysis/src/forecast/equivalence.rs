//! Decides which Shoots of a profile share a forecast.

use crate::landscape::DecodedObject;
use Ignored::{Below, Value};
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use cpcap_gardener::shoot::validation::BindingSuccessor;

/// The fields whose values often differ between Shoots, and decide nothing that depends on the
/// profile or on a version. Every other field counts, as does the presence of these, so a new
/// validation rule can only make a forecast wrong by reading one of these values.
const IGNORED_VALUES: Ignored = Below(&[
    (
        "metadata",
        Below(&[
            (
                "annotations",
                Below(&[
                    ("gardener.cloud/created-by", Value),
                    ("gardener.cloud/timestamp", Value),
                    ("kubectl.kubernetes.io/last-applied-configuration", Value),
                ]),
            ),
            ("creationTimestamp", Value),
            ("generation", Value),
            ("labels", Value),
            ("managedFields", Value),
            ("name", Value),
            ("namespace", Value),
            ("resourceVersion", Value),
            ("uid", Value),
        ]),
    ),
    (
        "spec",
        Below(&[
            ("credentialsBindingName", Value),
            ("dns", Below(&[("domain", Value)])),
            ("hibernation", Below(&[("schedules", Value)])),
            ("maintenance", Below(&[("timeWindow", Value)])),
            ("monitoring", Value),
            ("provider", Below(&[("workers", IGNORED_IN_POOL)])),
        ]),
    ),
    ("status", IGNORED_IN_STATUS),
]);

const IGNORED_IN_POOL: Ignored =
    Below(&[("annotations", Value), ("labels", Value), ("maximum", Value), ("taints", Value)]);

const IGNORED_IN_STATUS: Ignored = Below(&[
    ("advertisedAddresses", Value),
    ("clusterIdentity", Value),
    ("conditions", Value),
    ("constraints", Value),
    ("gardener", Value),
    ("lastErrors", Value),
    ("lastHibernationTriggerTime", Value),
    ("lastMaintenance", Value),
    (
        "lastOperation",
        Below(&[("description", Value), ("lastUpdateTime", Value), ("progress", Value)]),
    ),
    ("networking", Below(&[("egressCIDRs", Value)])),
    ("observedGeneration", Value),
    ("retryCycleStartTime", Value),
    ("technicalID", Value),
    ("uid", Value),
]);

/// The part of a field that the key leaves out.
#[derive(Clone, Copy)]
enum Ignored {
    Value,
    /// These fields of a mapping, or of each mapping in a list.
    Below(&'static [(&'static str, Ignored)]),
}

/// Encodes everything that the forecast of a Shoot depends on, apart from its profile.
pub fn equivalence_key(shoot: &DecodedObject<'_>) -> Vec<u8> {
    let mut key = Vec::with_capacity(1024);
    encode_value(&shoot.document.tree, shoot.object.node, IGNORED_VALUES, &mut key);
    key.push(matches!(shoot.find_binding_successor(), BindingSuccessor::Impossible).into());
    key
}

/// These bytes cannot occur in UTF-8.
const END: u8 = 0xFF;
const SEQUENCE: u8 = 0xFE;
const MAPPING: u8 = 0xFD;
const NOT_TEXT: u8 = 0xFC;

fn encode_value(tree: &Tree<'_>, node: NodeId, ignored: Ignored, key: &mut Vec<u8>) {
    let Below(fields) = ignored else {
        key.push(END);
        return;
    };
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
                let below = fields.iter().find(|(field, _)| *field == name);
                key.extend(name.as_bytes());
                key.push(END);
                let ignored = below.map_or(Below(&[]), |(_, ignored)| *ignored);
                encode_value(tree, entry.value, ignored, key);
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
