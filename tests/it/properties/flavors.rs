//! For generated releases, the flavor that a report names is the one that `match` selects.

use std::collections::BTreeMap;

use fastrand::Rng;
use serde_json::{Value, json};

use super::forecasts::NOW;
use crate::common::Dir;

const CAPABILITIES: [(&str, &[&str]); 2] =
    [("bootMode", &["uefi", "bios"]), ("storage", &["nvme", "scsi", "ide"])];
const MACHINE_TYPES: [&str; 4] = ["a", "b", "c", "d"];

fn generate_capabilities(rng: &mut Rng) -> Value {
    let mut capabilities = json!({"architecture": ["amd64"]});
    for (name, values) in CAPABILITIES {
        let mut stated: Vec<_> = values.iter().filter(|_| rng.bool()).collect();
        stated.sort_unstable();
        if !stated.is_empty() {
            capabilities[name] = json!(stated);
        }
    }
    capabilities
}

fn generate_version(rng: &mut Rng, version: &str) -> Value {
    let flavors: Vec<_> = (0..rng.u8(1..4)).map(|_| generate_capabilities(rng)).collect();
    json!({"version": version, "capabilityFlavors": flavors})
}

fn build_profile(machine_types: &[Value], versions: &[Value]) -> Value {
    let mut definitions = vec![json!({"name": "architecture", "values": ["amd64"]})];
    definitions.extend(CAPABILITIES.map(|(name, values)| json!({"name": name, "values": values})));
    json!({
        "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "metadata": {"name": "demo"},
        "spec": {
            "type": "example", "machineCapabilities": definitions, "machineTypes": machine_types,
            "machineImages": [{"name": "linux", "versions": versions}],
            "kubernetes": {"versions": [{"version": "1.34.2"}]}, "regions": [{"name": "eu"}],
        },
    })
}

fn build_shoot(machine_type: &str) -> String {
    let shoot = json!({
        "apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot",
        "metadata": {"name": machine_type, "namespace": "garden-a"},
        "spec": {
            "cloudProfile": {"kind": "CloudProfile", "name": "demo"}, "region": "eu",
            "credentialsBindingName": "cloud", "kubernetes": {"version": "1.34.2"},
            "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
            "provider": {"type": "example", "workers": [{
                "name": machine_type, "minimum": 1, "maximum": 2,
                "machine": {"type": machine_type, "image": {"name": "linux", "version": "1.0.0"}},
            }]},
        },
    });
    format!("---\n{shoot}\n")
}

fn run_json(dir: &Dir, command: &str) -> Value {
    let args: Vec<_> = command.split(' ').chain([NOW, "--format=json"]).collect();
    let ran = dir.run(&args);
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{command}: {}", ran.stderr))
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The position of the most preferred value of each capability that both support.
fn rank_values(flavor: &Value, machine: &Value) -> [Option<usize>; 2] {
    CAPABILITIES.map(|(name, values)| {
        let supports = |owner: &Value, value: &str| {
            owner[name].is_null() || items(&owner[name]).any(|stated| stated == value)
        };
        values.iter().position(|value| supports(flavor, value) && supports(machine, value))
    })
}

#[test]
fn a_report_names_the_flavor_that_match_selects() {
    let mut outcomes = BTreeMap::<&str, usize>::new();
    for seed in 0..80 {
        let rng = &mut Rng::with_seed(seed);
        let machines = MACHINE_TYPES.map(|name| {
            json!({"name": name, "cpu": "2", "gpu": "0", "memory": "8Gi", "capabilities": generate_capabilities(rng)})
        });
        let versions = ["1.0.0", "1.1.0"].map(|version| generate_version(rng, version));
        let dir = Dir::new();
        dir.write("old.json", build_profile(&machines, &versions[..1]).to_string());
        dir.write("new.json", build_profile(&machines, &versions).to_string());
        dir.write("shoots.yaml", MACHINE_TYPES.map(build_shoot).concat());
        let report = run_json(&dir, "diff old.json new.json --with shoots.yaml");
        for (name, machine) in MACHINE_TYPES.iter().zip(&machines) {
            let context = format!("seed {seed}, machine type {name}: {report:#}");
            let [before, after] = ["1.0.0", "1.1.0"].map(|version| {
                let command = format!(
                    "match new.json --machine-type {name} --image linux --version {version}"
                );
                run_json(&dir, &command)["profiles"][0]["answers"][0].clone()
            });
            let find_flavor = |answer: &Value, version: &Value| {
                let index = usize::try_from(answer["selection"]["selected"].as_u64()?).ok()?;
                Some(version["capabilityFlavors"][index].clone())
            };
            let Some(old) = find_flavor(&before, &versions[0]) else { continue };
            let named = items(&report["timeline"])
                .flat_map(|event| items(&event["update"]["flavors"]))
                .find(|entry| entry["pool"] == *name);
            let Some(new) = find_flavor(&after, &versions[1]) else {
                if items(&after["flavors"]).all(|flavor| flavor["compatible"] == false) {
                    let is_left_behind = items(&report["findings"]).any(|finding| {
                        finding["rule"] == "check/release"
                            && items(&finding["shoots"])
                                .any(|shoot| *shoot == format!("garden-a/{name}"))
                    });
                    assert!(named.is_none() && is_left_behind, "{context}");
                    *outcomes.entry("left behind").or_default() += 1;
                }
                continue;
            };
            let old_ranks = rank_values(&old, &machine["capabilities"]);
            let new_ranks = rank_values(&new, &machine["capabilities"]);
            let has_risk = |risk: &str| {
                items(&report["findings"]).any(|finding| {
                    finding["risk"] == risk
                        && items(&finding["shoots"])
                            .any(|shoot| *shoot == format!("garden-a/{name}"))
                })
            };
            let is_worse = old_ranks.iter().zip(&new_ranks).any(|(old, new)| new > old);
            assert!(
                has_risk("capabilityOmitted") || has_risk("flavorDowngraded") == is_worse,
                "{context}"
            );
            let outcome = if let Some(named) = named {
                assert_eq!(named["flavor"], new, "{context}");
                assert_ne!(old, new, "{context}");
                if is_worse { "worse" } else { "other" }
            } else {
                assert_eq!(old_ranks, new_ranks, "{context}");
                "same"
            };
            *outcomes.entry(outcome).or_default() += 1;
        }
    }
    assert!(outcomes.len() == 4 && outcomes.values().all(|count| *count >= 10), "{outcomes:?}");
}
