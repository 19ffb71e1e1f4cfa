//! Compares the node plan of `cpcap diff` with the machine deployments that Gardener generated.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::Dir;

/// The action, whether kubelet restarts, and the sizes of the zones.
type PoolResult = (Value, bool, Value);

pub fn agrees(case: &Value) -> Result<(), String> {
    let text = |key: &str| case["input"][key].as_str().unwrap();
    let [old, new] =
        ["old", "object"].map(|key| format!("{}\n---\n{}", text("profile"), text(key)));
    let dir = Dir::with(&[("old.yaml", &old), ("new.yaml", &new)]);
    let gates: Vec<String> = case["gates"]
        .as_object()
        .unwrap()
        .iter()
        .map(|(name, on)| format!("--feature-gate={name}={on}"))
        .collect();
    let mut args = vec!["diff", "old.yaml", "new.yaml", "--format=json", "--apply-mode=replace"];
    args.extend(["--now", case["now"].as_str().unwrap()]);
    args.extend(gates.iter().map(String::as_str));
    let report: Value = serde_json::from_str(&dir.run(&args).stdout).unwrap();

    let reported = reported_pools(&report);
    let recorded = affected_pools(case);
    if reported == recorded {
        Ok(())
    } else {
        Err(format!("reported {reported:?}, recorded {recorded:?}"))
    }
}

fn reported_pools(report: &Value) -> BTreeMap<&str, PoolResult> {
    let bounds = |size: &Value| match size {
        Value::Null => Value::Null,
        size => json!([size["minimum"], size["maximum"]]),
    };
    let pools = report["nodes"].as_array().unwrap().iter().map(|pool| {
        let zones = pool["zones"].as_array().unwrap().iter().map(|zone| {
            let sizes = json!({"before": bounds(&zone["before"]), "after": bounds(&zone["after"])});
            (zone["name"].as_str().unwrap(), sizes)
        });
        let result = (pool["action"].clone(), pool["kubeletRestart"] == true, zones.collect());
        (pool["pool"].as_str().unwrap(), result)
    });
    pools.collect()
}

fn affected_pools(case: &Value) -> BTreeMap<&str, PoolResult> {
    let restarted = case["kubeletRestart"].as_array().unwrap();
    case["expect"]["pools"]
        .as_object()
        .unwrap()
        .iter()
        .filter_map(|(name, pool)| {
            let restarts = restarted.iter().any(|pool| pool == name);
            let mut zones = pool["zones"].as_object().unwrap().values();
            let is_affected = pool["action"] != "none"
                || restarts
                || zones.any(|zone| zone["before"] != zone["after"]);
            is_affected
                .then(|| (name.as_str(), (pool["action"].clone(), restarts, pool["zones"].clone())))
        })
        .collect()
}
