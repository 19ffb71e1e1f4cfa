//! The size rules count what the API server adds to a manifest.

use serde_json::{Value, json};

use crate::common::Dir;

/// Returns the `size` rules that report a profile with this many minimal machine types.
fn size_rules(machine_types: usize, mode: &str) -> Vec<Value> {
    let machine_type = |index| json!({"name": format!("type-{index:05}"), "cpu": "2", "gpu": "0", "memory": "8Gi"});
    let profile = json!({
        "apiVersion": "core.gardener.cloud/v1beta1",
        "kind": "CloudProfile",
        "metadata": {"name": "demo"},
        "spec": {"machineTypes": (0..machine_types).map(machine_type).collect::<Value>()},
    })
    .to_string();
    assert!(profile.len() < 1_200_000, "the manifest itself is well below the limit");
    let ran = Dir::with(&[("big.json", profile.as_str())]).run(&[
        "lint",
        "big.json",
        "--select",
        "size",
        "-f",
        "json",
        "--apply-mode",
        mode,
    ]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    report["findings"].as_array().unwrap().iter().map(|finding| finding["rule"].clone()).collect()
}

/// A running API server refused to create a profile of this size.
#[test]
#[ignore = "slow in a debug build"]
fn defaults_count_towards_the_limit() {
    assert_eq!(size_rules(20_000, "client"), ["size/too-large"]);
}

#[test]
#[ignore = "slow in a debug build"]
fn managed_fields_count_only_for_server_side_apply() {
    assert_eq!(size_rules(9_000, "client"), ["size/client-side-apply"]);
    assert_eq!(size_rules(9_000, "server"), ["size/too-large"]);
}
