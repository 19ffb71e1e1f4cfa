//! Retires each capability value of generated profiles, and compares the result with a model of matching.

use fastrand::Rng;
use serde_json::{Map, Value, json};

use crate::common::Dir;

const DEFINITIONS: [(&str, &[&str]); 3] = [
    ("architecture", &["amd64", "arm64"]),
    ("generation", &["gen3", "gen2", "gen1"]),
    ("network", &["fast", "plain"]),
];

fn generate_capabilities(rng: &mut Rng) -> Value {
    let mut capabilities = Map::new();
    let architecture = if rng.u8(..5) == 0 { "arm64" } else { "amd64" };
    capabilities.insert("architecture".to_owned(), json!([architecture]));
    for (name, values) in &DEFINITIONS[1..] {
        let chosen: Vec<_> = values.iter().filter(|_| rng.u8(..3) > 0).collect();
        if !chosen.is_empty() && rng.bool() {
            capabilities.insert((*name).to_owned(), json!(chosen));
        }
    }
    Value::Object(capabilities)
}

fn generate_profile(rng: &mut Rng) -> Value {
    let machine_types: Vec<Value> = (0..rng.usize(1..4))
        .map(|number| {
            let capabilities = generate_capabilities(rng);
            json!({"name": format!("m{number}"), "cpu": "2", "gpu": "0", "memory": "8Gi", "capabilities": capabilities})
        })
        .collect();
    let mut versions = Vec::new();
    let mut references = Vec::new();
    for version in ["2.0.0", "1.0.0"] {
        let mut flavors: Vec<Value> = (0..3).map(|_| generate_capabilities(rng)).collect();
        flavors.sort_by_key(Value::to_string);
        flavors.dedup();
        let images: Vec<Value> = (flavors.iter().enumerate())
            .map(|(number, flavor)| json!({"image": format!("i{number}:{version}"), "capabilities": flavor}))
            .collect();
        versions.push(json!({"version": version, "capabilityFlavors": flavors}));
        references.push(json!({"version": version, "capabilityFlavors": images}));
    }
    json!({
        "apiVersion": "core.gardener.cloud/v1beta1",
        "kind": "CloudProfile",
        "metadata": {"name": "local"},
        "spec": {
            "type": "local",
            "regions": [{"name": "local"}],
            "kubernetes": {"versions": [{"version": "1.35.0"}]},
            "machineCapabilities": DEFINITIONS.map(|(name, values)| json!({"name": name, "values": values})),
            "machineTypes": machine_types,
            "machineImages": [{"name": "linux", "versions": versions}],
            "providerConfig": {
                "apiVersion": "local.provider.extensions.gardener.cloud/v1alpha1",
                "kind": "CloudProfileConfig",
                "machineImages": [{"name": "linux", "versions": references}],
            },
        },
    })
}

/// A Shoot that runs no machine type of the profile. With it, the input shows that no pool is affected.
const WORKERLESS_SHOOT: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s, namespace: garden-a}
spec:
  cloudProfile: {name: local}
  region: local
  kubernetes: {version: 1.35.0}
  provider: {type: local}
";

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

/// The values of each defined capability. An omitted one has all.
fn list_values<'v>(spec: &'v Value, capabilities: &'v Value) -> Vec<&'v [Value]> {
    let lookup = |definition: &'v Value| {
        let own = capabilities.get(definition["name"].as_str().unwrap());
        items(own.unwrap_or(&definition["values"]))
    };
    items(&spec["machineCapabilities"]).iter().map(lookup).collect()
}

/// The flavors in `providerConfig`, which must be those of `machineImages`.
fn list_flavors(spec: &Value) -> Vec<&Value> {
    fn flatten(images: &Value) -> Vec<&Value> {
        let versions = items(&images[0]["versions"]);
        versions.iter().flat_map(|version| items(&version["capabilityFlavors"])).collect()
    }
    let provided = flatten(&spec["providerConfig"]["machineImages"]);
    let capabilities: Vec<_> = provided.iter().map(|flavor| &flavor["capabilities"]).collect();
    assert_eq!(capabilities, flatten(&spec["machineImages"]));
    provided
}

fn has_image(spec: &Value, machine_type: &Value) -> bool {
    let own = list_values(spec, &machine_type["capabilities"]);
    list_flavors(spec).iter().any(|flavor| {
        let offered = list_values(spec, &flavor["capabilities"]);
        own.iter()
            .zip(offered)
            .all(|(own, offered)| own.iter().any(|value| offered.contains(value)))
    })
}

fn assert_nothing_is_lost_or_claimed(old: &Value, new: &Value) {
    assert_eq!(items(&old["machineTypes"]).len(), items(&new["machineTypes"]).len());
    for (before, after) in items(&old["machineTypes"]).iter().zip(items(&new["machineTypes"])) {
        assert!(!has_image(old, before) || has_image(new, after), "{before}\n{old}\n{new}");
    }
    let old_flavors = list_flavors(old);
    for flavor in list_flavors(new) {
        let original = old_flavors.iter().find(|old| old["image"] == flavor["image"]).unwrap();
        let before = list_values(old, &original["capabilities"]);
        for (after, before) in list_values(new, &flavor["capabilities"]).into_iter().zip(before) {
            assert!(!after.is_empty(), "{new}");
            assert!(after.iter().all(|value| before.contains(value)), "{flavor}\n{old}\n{new}");
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn retiring_a_value_takes_no_image_away_and_claims_no_value() {
    let mut rng = Rng::with_seed(7);
    let mut written = 0;
    let mut refused = 0;
    for _ in 0..120 {
        let old = generate_profile(&mut rng);
        let text =
            if rng.bool() { serde_yaml::to_string(&old).unwrap() } else { format!("{old:#}\n") };
        for (name, values) in DEFINITIONS {
            for value in values {
                let dir = Dir::with(&[("profile.yaml", &text), ("shoot.yaml", WORKERLESS_SHOOT)]);
                let ran = dir.run(&["retire", "capability", &format!("{name}={value}"), "--write"]);
                let edited = std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
                if edited == text {
                    assert_eq!(ran.exit.code(), 1, "{name}={value}\n{text}\n{}", ran.stderr);
                    refused += 1;
                    continue;
                }
                assert!(!edited.contains(value), "{name}={value}\n{edited}");
                let documents = cpcap_base::yaml::read(&edited);
                let tree = &documents[0].tree;
                let new = tree.to_json(tree.root().unwrap());
                assert_nothing_is_lost_or_claimed(&old["spec"], &new["spec"]);
                written += 1;
            }
        }
    }
    assert!(written > 150 && refused > 150, "{written} written, {refused} refused");
}
