//! Compares `check --live` and `--server-dry-run` with `kubectl apply` on a real Gardener API server.
#![cfg(unix)]

mod garden;

use cpcap::cli::Exit;
use serde_json::Value;

use crate::common::garden_changes::{GardenChange, Manifests};
use garden::Garden;

#[test]
#[ignore = "needs gardener-apiserver, kube-apiserver, etcd, kubectl and openssl"]
fn agrees_on_single_objects() {
    compare_with_apply("single-object.yaml");
}

#[test]
#[ignore = "needs gardener-apiserver, kube-apiserver, etcd, kubectl and openssl"]
fn agrees_on_changes_to_several_objects() {
    compare_with_apply("multi-object.yaml");
}

#[test]
#[ignore = "needs gardener-apiserver, kube-apiserver, etcd, kubectl and openssl"]
fn agrees_on_batches() {
    compare_with_apply("batches.yaml");
}

#[test]
#[ignore = "needs gardener-apiserver, kube-apiserver, etcd, kubectl and openssl"]
fn agrees_on_new_references() {
    compare_with_apply("references.yaml");
}

/// Each change has its own project and CloudProfile, so that all can share a server.
fn compare_with_apply(file: &str) {
    let changes = GardenChange::read_all(file, |position| format!("p{position}"));
    assert!(!changes.is_empty());
    let garden = Garden::start();
    for change in &changes {
        garden.deploy(&Manifests::new(), &change.old, change.mode()).expect(&change.title);
    }
    let before = garden.export();
    let mut differences = Vec::new();
    for change in &changes {
        differences.extend(check_verdicts(&garden, change));
    }
    assert!(garden.export() == before, "a check has modified the garden");
    for change in &changes {
        let result = apply(&garden, change);
        if change.entry["apply"] != result {
            differences.push(format!("{}: kubectl apply {result}", change.title));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

fn check_verdicts(garden: &Garden, change: &GardenChange) -> Vec<String> {
    let title = &change.title;
    let repository = change.create_repository();
    let user = change.entry["user"].as_str().unwrap_or("admin");
    let check =
        ["check", "--base=main", "--live", "--apply-mode", change.mode(), "--context", user];
    let mut differences = Vec::new();

    if change.entry["needsDryRun"] != true {
        let ran = garden.cluster.run(&repository, &check);
        let expected = if change.is_accepted() { Exit::Success } else { Exit::Findings };
        if ran.exit != expected {
            differences.push(format!("{title}: --live\n{}{}", ran.stdout, ran.stderr));
        }
    }

    let ran = garden.cluster.run(&repository, &[&check[..], &["--server-dry-run"]].concat());
    println!("# {title}\n{}{}", ran.stdout, ran.stderr);
    let report = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_right = report.starts_with(change.allowed_verdicts())
        && report.contains(change.entry["report"].as_str().unwrap_or_default())
        && !report.contains("last-applied-configuration")
        && (ran.exit == Exit::Failure) == (user != "admin");
    if !is_right {
        differences.push(format!("{title}: --server-dry-run\n{}{}", ran.stdout, ran.stderr));
    }
    differences
}

fn apply(garden: &Garden, change: &GardenChange) -> &'static str {
    if let Err(error) = garden.deploy(&change.old, &change.new, change.mode()) {
        println!("# {}: {}", change.title, error.trim().lines().last().unwrap_or_default());
        return "fails";
    }
    for shoot in change.new.values().filter(|object| object["kind"] == "Shoot") {
        let name = shoot["metadata"]["name"].as_str().unwrap();
        let namespace = shoot["metadata"]["namespace"].as_str().unwrap();
        let get = ["get", "shoot", name, "--namespace", namespace, "--output=json"];
        let stored = garden.cluster.kubectl(&get, "").unwrap();
        if count_pools(&stored.parse().unwrap()) < count_pools(shoot) {
            return "loses a pool";
        }
    }
    "succeeds"
}

fn count_pools(shoot: &Value) -> usize {
    shoot["spec"]["provider"]["workers"].as_array().unwrap().len()
}
