//! The name of a flavor is unique, short, and the same in every version.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use serde_json::{Value, json};

use crate::common::Dir;

const CAPABILITIES: usize = 30;
const FLAVORS: usize = 16;
/// The architecture, and at most five further capabilities.
const MAX_WORDS: usize = 6;

fn usual_value(index: usize, are_flags: bool) -> String {
    if are_flags { "off".to_owned() } else { format!("plain{index}") }
}

fn rare_value(index: usize, are_flags: bool) -> String {
    if are_flags { "on".to_owned() } else { format!("special{index}") }
}

/// Most capabilities have their usual value, and some are omitted.
fn generate_flavor(rng: &mut Rng, spread: u8, are_flags: bool) -> Value {
    let mut flavor = json!({"architecture": [if rng.bool() { "amd64" } else { "arm64" }]});
    for index in 0..CAPABILITIES {
        match rng.u8(..spread) {
            0 => {}
            1 => flavor[format!("feature{index}")] = json!([rare_value(index, are_flags)]),
            _ => flavor[format!("feature{index}")] = json!([usual_value(index, are_flags)]),
        }
    }
    flavor
}

#[test]
fn names_are_unique_and_short_with_thirty_capabilities() {
    for seed in 0..30 {
        let are_flags = seed < 20;
        let rng = &mut Rng::with_seed(seed);
        let spread = rng.u8(3..40);
        let flavors: Vec<_> =
            (0..FLAVORS).map(|_| generate_flavor(rng, spread, are_flags)).collect();
        let versions =
            [flavors[..FLAVORS - 3].to_vec(), flavors[3..].iter().rev().cloned().collect()];
        let mut definitions = vec![json!({"name": "architecture", "values": ["amd64", "arm64"]})];
        definitions.extend((0..CAPABILITIES).map(|index| {
            let values = [usual_value(index, are_flags), rare_value(index, are_flags)];
            json!({"name": format!("feature{index}"), "values": values})
        }));
        let profile = json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "metadata": {"name": "demo"},
            "spec": {
                "type": "example", "machineCapabilities": definitions, "regions": [{"name": "eu"}],
                "kubernetes": {"versions": [{"version": "1.34.2"}]},
                "machineTypes": [{
                    "name": "large", "cpu": "2", "gpu": "0", "memory": "8Gi",
                    "capabilities": {"architecture": ["amd64"]},
                }],
                "machineImages": [{"name": "linux", "versions": [
                    {"version": "2.0.0", "capabilityFlavors": versions[0]},
                    {"version": "1.0.0", "capabilityFlavors": versions[1]},
                ]}],
            },
        });
        let dir = Dir::with(&[("profile.yaml", &profile.to_string())]);
        let mut names: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for (version, flavors) in ["2.0.0", "1.0.0"].into_iter().zip(&versions) {
            let image = format!("linux:{version}");
            let ran =
                dir.run(&["match", "profile.yaml", "-m", "large", "-i", &image, "-f", "json"]);
            let listed = find_flavors(&serde_json::from_str(&ran.stdout).unwrap()).unwrap();
            assert_eq!(listed.len(), flavors.len());
            for (flavor, entry) in flavors.iter().zip(listed) {
                let name = entry["name"].as_str().unwrap().to_owned();
                assert!(name.split(' ').count() <= MAX_WORDS, "seed {seed}: {name}");
                names.entry(flavor.to_string()).or_default().insert(name);
            }
        }
        assert!(names.values().all(|names| names.len() == 1), "seed {seed}: {names:#?}");
        assert_eq!(
            BTreeSet::from_iter(names.values()).len(),
            names.len(),
            "seed {seed}: {names:#?}"
        );
    }
}

fn find_flavors(value: &Value) -> Option<Vec<Value>> {
    match value {
        Value::Array(items) => items.iter().find_map(find_flavors),
        Value::Object(fields) => match fields.get("flavors") {
            Some(Value::Array(flavors)) if flavors.iter().all(Value::is_object) => {
                Some(flavors.clone())
            }
            _ => fields.values().find_map(find_flavors),
        },
        _ => None,
    }
}
