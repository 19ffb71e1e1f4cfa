//! Compares the removal of a pool that two field managers own with what kube-apiserver does.
#![cfg(unix)]

use serde_json::{Value, json};

use super::dry_run::{edit, profile, shoot};
use super::live::definition;
use crate::common::Dir;
use crate::common::cluster::Cluster;

/// Serves Shoots whose pools are merged by name, as Gardener's are.
fn start_cluster() -> Cluster {
    let object = |properties: Value| json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true, "properties": properties});
    let pool = edit(object(json!({"name": {"type": "string"}})), "/required", json!(["name"]));
    let workers = json!({"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"], "items": pool});
    let provider = object(json!({"workers": workers}));
    let schema = object(json!({"spec": object(json!({"provider": provider}))}));
    let cluster = Cluster::start();
    let pointer = "/spec/versions/0/schema/openAPIV3Schema";
    cluster.create(&[edit(definition("Shoot", "Namespaced"), pointer, schema)]);
    cluster.wait_for(&["get", "shoots"]);
    cluster
}

#[test]
#[ignore = "requires kubectl, kube-apiserver and etcd"]
fn a_removed_pool_loses_the_fields_that_only_the_applier_owns() {
    let cluster = start_cluster();
    let apply = |shoot: &Value| {
        let command = "apply --server-side --force-conflicts --field-manager=pipeline \
                       --validate=false --filename=-";
        cluster.kubectl(&Vec::from_iter(command.split(' ')), &shoot.to_string()).unwrap();
        let name = shoot["metadata"]["name"].as_str().unwrap();
        let path =
            format!("/apis/core.gardener.cloud/v1beta1/namespaces/garden-shop/shoots/{name}");
        cluster.kubectl(&["get", "--raw", &path], "").unwrap()
    };
    for (name, edits, start, part) in [
        ("same", json!({}), "!", "has no effect"),
        ("size", json!({"/volume/size": "80Gi"}), "✗", "removes only `volume.size`"),
        ("maximum", json!({"/maximum": 5}), "✗", "removes only `maximum`"),
        ("limits", json!({"/minimum": 3, "/maximum": 5}), "!", "pool batch: removes 3–5 nodes"),
        ("labels", json!({"/labels": {"team": "a"}}), "!", "removes only `labels`"),
    ] {
        let new = shoot(name);
        let main = &new["spec"]["provider"]["workers"][0];
        let with_pool =
            |pool: &Value| edit(new.clone(), "/spec/provider/workers", json!([main, pool]));
        let mut pool = edit(main.clone(), "/name", "batch");
        pool["volume"] = json!({"size": "50Gi", "encrypted": true});
        cluster.create(&[with_pool(&pool)]);
        let edits = edits.as_object().unwrap();
        for (pointer, value) in edits {
            pool = edit(pool, pointer, value.clone());
        }
        let old = with_pool(&pool);
        let dir = Dir::with(&[
            ("old.yaml", &format!("---\n{}\n---\n{old}", profile(&["small"]))),
            ("new.yaml", &format!("---\n{}\n---\n{new}", profile(&["small"]))),
            ("live.json", &apply(&old)),
        ]);

        let stored: Value = serde_json::from_str(&apply(&new)).unwrap();
        for pointer in edits.keys() {
            let (parent, key) = pointer.rsplit_once('/').unwrap();
            pool.pointer_mut(parent).unwrap().as_object_mut().unwrap().remove(key);
        }
        assert_eq!(stored["spec"], with_pool(&pool)["spec"]);

        let command =
            "check --rendered old.yaml new.yaml --stored live.json --apply-mode server-force";
        let report = dir.run(&Vec::from_iter(command.split(' '))).stdout;
        let report = Vec::from_iter(report.split_whitespace()).join(" ");
        assert!(report.starts_with(start) && report.contains(part), "{report}");
        assert_eq!(report.contains("would not reach the cluster"), edits.is_empty(), "{report}");
        assert!(!report.contains("help: raise"), "{report}");
    }
}
