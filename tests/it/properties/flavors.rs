//! For generated releases, the flavor that a report names is the one that `match` selects.

use std::collections::BTreeMap;

use fastrand::Rng;
use serde_json::{Value, json};

use super::forecasts::NOW;
use crate::common::Dir;

const CAPABILITIES: [(&str, &[&str]); 2] =
    [("bootMode", &["uefi", "bios"]), ("storage", &["nvme", "scsi", "ide"])];
const AWS: &str = "aws.provider.extensions.gardener.cloud/v1alpha1";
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

fn build_shoot(machine_type: &str, is_regional: bool) -> String {
    let mut shoot = json!({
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
    if is_regional {
        let provider = &mut shoot["spec"]["provider"];
        provider["type"] = json!("aws");
        provider["workers"][0]["zones"] = json!(["eu-a"]);
        provider["workers"][0]["volume"] = json!({"type": "gp3", "size": "50Gi"});
        provider["infrastructureConfig"] = json!({
            "apiVersion": AWS, "kind": "InfrastructureConfig",
            "networks": {"vpc": {"cidr": "10.250.0.0/16"}, "zones": [{
                "name": "eu-a", "workers": "10.250.0.0/19", "public": "10.250.32.0/20", "internal": "10.250.48.0/20",
            }]},
        });
    }
    format!("---\n{shoot}\n")
}

/// Turns a profile into one for AWS. An AMI ends with the index of its flavor, and the flavors in
/// `gaps` lack the Shoots' region in the second version.
fn add_provider_images(profile: &mut Value, gaps: &[bool]) {
    let spec = &mut profile["spec"];
    let versions: Vec<_> = items(&spec["machineImages"][0]["versions"])
        .enumerate()
        .map(|(position, version)| {
            let flavors: Vec<_> = items(&version["capabilityFlavors"])
                .enumerate()
                .map(|(index, flavor)| {
                    let regions = [
                        json!({"name": "eu", "ami": format!("ami-e{position}{index}")}),
                        json!({"name": "us", "ami": format!("ami-a{position}{index}")}),
                    ];
                    let skipped = usize::from(position == 1 && gaps[index]);
                    json!({"capabilities": flavor, "regions": regions[skipped..]})
                })
                .collect();
            json!({"version": version["version"], "capabilityFlavors": flavors})
        })
        .collect();
    spec["type"] = json!("aws");
    spec["regions"] = json!([{"name": "us"}, {"name": "eu", "zones": [{"name": "eu-a"}]}]);
    spec["volumeTypes"] = json!([{"name": "gp3", "class": "standard"}]);
    spec["providerConfig"] = json!({
        "apiVersion": AWS, "kind": "CloudProfileConfig",
        "machineImages": [{"name": "linux", "versions": versions}],
    });
}

/// Returns the index of the flavor whose AMI an answer of `match` names.
fn read_flavor_of_ami(answer: &Value) -> Option<usize> {
    answer.to_string().split_once("ami-e")?.1[1..2].parse().ok()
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
#[ignore = "slow sweep"]
fn a_report_names_the_flavor_that_match_selects() {
    let outcomes = compare_releases(false);
    assert!(outcomes.len() == 4 && outcomes.values().all(|count| *count >= 10), "{outcomes:?}");
}

#[test]
#[ignore = "slow sweep"]
fn a_report_names_the_flavor_that_match_selects_in_a_region_with_gaps() {
    let outcomes = compare_releases(true);
    assert!(outcomes.len() == 5 && outcomes.values().all(|count| *count >= 10), "{outcomes:?}");
}

/// Returns how often each outcome occurs.
fn compare_releases(is_regional: bool) -> BTreeMap<&'static str, usize> {
    let mut outcomes = BTreeMap::<&str, usize>::new();
    for seed in 0..80 {
        let rng = &mut Rng::with_seed(seed);
        let machines = MACHINE_TYPES.map(|name| {
            json!({"name": name, "cpu": "2", "gpu": "0", "memory": "8Gi", "capabilities": generate_capabilities(rng)})
        });
        let versions = ["1.0.0", "1.1.0"].map(|version| generate_version(rng, version));
        let dir = Dir::new();
        let gaps = [rng.bool(), false, rng.bool()];
        for (file, versions) in [("old.json", &versions[..1]), ("new.json", &versions)] {
            let mut profile = build_profile(&machines, versions);
            if is_regional {
                add_provider_images(&mut profile, &gaps);
            }
            dir.write(file, profile.to_string());
        }
        dir.write("shoots.yaml", MACHINE_TYPES.map(|name| build_shoot(name, is_regional)).concat());
        let report = run_json(&dir, "diff old.json new.json --with shoots.yaml");
        for (name, machine) in MACHINE_TYPES.iter().zip(&machines) {
            let context = format!("seed {seed}, machine type {name}: {report:#}");
            let [before, after] = ["1.0.0", "1.1.0"].map(|version| {
                let command = format!(
                    "match new.json --machine-type {name} --image linux:{version} --region eu"
                );
                run_json(&dir, &command)["profiles"][0]["answers"][0].clone()
            });
            let find_flavor = |answer: &Value, version: &Value| {
                let preferred = usize::try_from(answer["selection"]["selected"].as_u64()?).ok()?;
                let index = if is_regional { read_flavor_of_ami(answer)? } else { preferred };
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
            if read_flavor_of_ami(&after).is_some_and(|used| after["selection"]["selected"] != used)
            {
                *outcomes.entry("fallback").or_default() += 1;
            }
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
    outcomes
}
