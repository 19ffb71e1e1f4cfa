//! `cpcap diff`: Shoot changes, shadowed entries, lost upgrade paths, causes and renamed objects.

use std::process::Command;

use crate::common::Dir;
use crate::common::diff::{
    CHILD, PROFILE, SHOOT, diff, find_impacts, find_rejections, json, without,
};
use serde_json::{Value, json};

/// The causes of an impact, for comparing.
fn causes(impact: &Value) -> Vec<&str> {
    impact["causes"].as_array().unwrap().iter().map(|cause| cause.as_str().unwrap()).collect()
}

fn one<'r>(report: &'r Value, kind: &str) -> &'r Value {
    let found = find_impacts(report, kind);
    assert_eq!(found.len(), 1, "{kind}: {report:#}");
    found[0]
}

fn child_with_entries() -> String {
    format!(
        "{CHILD}  machineTypes:\n  - {{name: own.large, cpu: \"8\", gpu: \"0\", memory: 8Gi}}\n  \
         - {{name: m4.large, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {{architecture: \
         [amd64], boot: [bios]}}}}\n"
    )
    .replace(
        "  - name: flatcar\n",
        "  - name: gardenlinux\n    versions:\n    - \
         {version: 1900.0.0, cri: [{name: containerd}], capabilityFlavors: \
         [{architecture: [amd64]}]}\n  - name: flatcar\n",
    )
}

/// The parent after it has added the version and a machine type of [`child_with_entries`].
fn parent_with_same_entries() -> String {
    PROFILE
        .replace(
            "  - {name: m5.large",
            "  - \
             {name: own.large, cpu: \"4\", gpu: \"0\", memory: 8Gi, \
        storage: {class: standard, type: default, size: 50Gi}, \
        capabilities: {architecture: [amd64]}}\n  - {name: m5.large",
        )
        .replace(
            "    - version: 1877.2.0\n      cri: [{name: containerd}]\n",
            "    - {version: 1900.0.0, classification: preview, cri: [{name: containerd}], \
             capabilityFlavors: [{architecture: [amd64], boot: [uefi]}]}\n    - version: \
             1877.2.0\n      cri: [{name: containerd}]\n",
        )
}

fn list_shadow_messages(report: &Value) -> Vec<&str> {
    let notes = report["notes"].as_array().unwrap().iter();
    notes
        .filter(|note| note["rule"] == "namespaced/shadowed-entry")
        .map(|note| note["message"].as_str().unwrap())
        .collect()
}

/// The child stays valid, and its entry replaces the parent's entirely.
#[test]
fn newly_shadowed_entries_are_reported_with_the_lost_fields() {
    let report =
        json(PROFILE, &parent_with_same_entries(), &[("child.yaml", &child_with_entries())]);
    let findings = list_shadow_messages(&report);
    assert_eq!(findings.len(), 2, "{findings:?}");
    assert!(
        findings[0].contains("1900.0.0") && findings[0].contains("`classification` is lost"),
        "{findings:?}"
    );
    assert!(
        findings[1].contains("`own.large` completely replaces the entry in the parent")
            && findings[1].contains("`storage` are lost"),
        "{findings:?}"
    );
    let note = report["notes"]
        .as_array()
        .unwrap()
        .iter()
        .find(|note| note["rule"] == "namespaced/shadowed-entry")
        .unwrap();
    assert_eq!(
        (note["place"]["file"].as_str(), note["related"][0]["place"]["file"].as_str()),
        (Some("child.yaml"), Some("new.yaml"))
    );
}

#[test]
fn an_entry_that_was_shadowed_before_the_change_is_not_reported() {
    let child = child_with_entries();
    let other = PROFILE.replace("1.33.1", "1.33.2");
    assert!(list_shadow_messages(&json(PROFILE, &other, &[("child.yaml", &child)])).is_empty());
}

#[test]
fn shadowed_entries_are_reported_if_the_child_is_on_both_sides() {
    let child = child_with_entries();
    let dir = Dir::with(&[
        ("a/p.yaml", PROFILE),
        ("a/c.yaml", &child),
        ("b/p.yaml", &parent_with_same_entries()),
        ("b/c.yaml", &child),
    ]);
    let ran = dir.run(&["diff", "a", "b", "-f", "json"]);
    assert_eq!(
        list_shadow_messages(&serde_json::from_str(&ran.stdout).unwrap()).len(),
        2,
        "the child on both sides"
    );
}

fn child_in(namespace: &str, spec: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
         {{name: x, namespace: {namespace}}}\nspec:\n  parent: {{kind: CloudProfile, name: \
         aws}}\n{spec}"
    )
}

/// Compares `PROFILE` with `new`. `garden-a` extends two versions, and `garden-b` adds a machine type.
fn compare_with_two_children(new: &str) -> Value {
    let dates = child_in(
        "garden-a",
        "  kubernetes: \
         {versions: [{version: 1.32.5, expirationDate: \"2030-01-01T00:00:00Z\"}]}\n  \
         machineImages: \
         [{name: gardenlinux, versions: [{version: 1592.9.0, \
        expirationDate: \"2030-01-01T00:00:00Z\"}]}]\n",
    );
    let types = child_in(
        "garden-b",
        "  machineTypes: \
         [{name: own, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {boot: [bios]}}]\n",
    );
    json(PROFILE, new, &[("a.yaml", &dates), ("b.yaml", &types)])
}

#[test]
fn removing_a_kubernetes_version_names_the_child_that_extends_it() {
    let kubernetes = compare_with_two_children(&PROFILE.replace("    - version: 1.32.5\n", ""));
    assert!(
        find_rejections(&kubernetes, "change/removed-in-use")[0]["message"]
            .as_str()
            .unwrap()
            .contains("garden-a/x")
    );
}

#[test]
fn removing_an_image_names_the_child_that_extends_it() {
    let image = compare_with_two_children(&PROFILE.replace("gardenlinux", "other"));
    assert!(
        find_rejections(&image, "change/removed-in-use")
            .iter()
            .any(|entry| entry["message"].as_str().unwrap().contains("garden-a/x"))
    );
}

#[test]
fn removing_a_capability_value_names_only_the_child_that_uses_it() {
    let boot = PROFILE.replace("[uefi, bios]", "[uefi]").replace("boot: [bios]", "boot: [uefi]");
    let value = compare_with_two_children(&boot);
    let message = find_rejections(&value, "change/removed-in-use")[0]["message"].as_str().unwrap();
    assert!(
        message.contains("`bios`")
            && message.contains("garden-b/x")
            && !message.contains("garden-a/x"),
        "{message}"
    );
}

#[test]
fn versions_dropped_on_create_are_listed() {
    let dated = PROFILE.replace(
        "- version: 1.32.5",
        "- version: 1.32.5\n      expirationDate: \"2020-01-01T00:00:00Z\"",
    );
    let dir = Dir::with(&[
        ("old/shoot.yaml", SHOOT),
        ("new/shoot.yaml", SHOOT),
        ("new/profile.yaml", &dated),
    ]);
    let report: Value =
        serde_json::from_str(&dir.run(&["diff", "old", "new", "-f", "json"]).stdout).unwrap();
    let note = &report["notes"][0];
    assert_eq!(note["rule"], "lifecycle/dropped-on-create", "{report:#}");
    assert!(note["message"].as_str().unwrap().contains("1.32.5"), "{note}");
}

#[test]
fn a_deprecated_version_above_all_supported_ones_is_reported() {
    let withdrawn = PROFILE.replace(
        "    - version: 1877.2.0\n      cri",
        "    - version: 1877.2.0\n      classification: deprecated\n      cri",
    );
    let report = json(PROFILE, &withdrawn, &[]);
    assert_eq!(report["notes"][0]["rule"], "lifecycle/deprecated-above-supported", "{report:#}");
}

#[test]
fn shoot_changes_are_reported_per_pool() {
    let changed = SHOOT
        .replacen("m5.large, architecture", "m4.large, architecture", 1)
        .replace("version: 1592.9.0}", "version: 1877.2.0}")
        .replace("- name: green", "- name: red")
        .replace("version: 1.32.5", "version: 1.33.1");
    let report = json(SHOOT, &changed, &[("profile.yaml", PROFILE)]);
    assert_eq!(report["objects"].as_array().unwrap().len(), 1, "the profile does not change");
    let changes: Vec<(&str, &str, &str, &str)> = find_impacts(&report, "changed")
        .into_iter()
        .map(|item| {
            let text = |key: &str| item[key].as_str().unwrap();
            (
                text("list"),
                item["pools"][0]["pool"].as_str().unwrap_or_default(),
                text("before"),
                text("after"),
            )
        })
        .collect();
    assert_eq!(
        changes,
        [
            ("kubernetesVersion", "", "1.32.5", "1.33.1"),
            ("machineType", "blue", "m5.large", "m4.large"),
            ("imageVersion", "blue", "gardenlinux 1592.9.0", "gardenlinux 1877.2.0"),
        ]
    );
    let pool =
        |kind: &str| (one(&report, kind)["list"].clone(), one(&report, kind)["name"].clone());
    assert_eq!(
        (pool("added"), pool("removed")),
        ((json!("workerPool"), json!("red")), (json!("workerPool"), json!("green")))
    );
    assert_eq!(one(&report, "added")["after"], "m5.large with gardenlinux 1877.2.0");
    let artifact = one(&report, "artifact");
    assert_eq!(
        artifact["imageVersions"][0]["artifacts"],
        json!([{"region": "eu", "before": "ami ami-3", "after": "ami ami-2"}])
    );
    assert_eq!(
        (causes(artifact), artifact["regions"].clone()),
        (vec!["changedShoot"], json!(["eu"]))
    );
    assert_eq!(
        (artifact["old"]["file"].as_str(), artifact["new"]["file"].as_str()),
        (Some("old.yaml"), Some("new.yaml"))
    );
    let text = diff(SHOOT, &changed, &[("profile.yaml", PROFILE)], &["--expand"]).stdout;
    assert!(text.contains("~ worker pool blue: machine type: m5.large → m4.large"), "{text}");
    assert!(
        text.contains(
            "~ worker pool blue: \
        provider image changed for m4.large with gardenlinux 1877.2.0 in eu: ami-3"
        ),
        "{text}"
    );
    assert!(text.contains("+ added worker pool red: m5.large with gardenlinux 1877.2.0"), "{text}");
}

#[test]
fn effects_of_the_shoot_and_of_its_profile_are_separate() {
    // The profile reverses its preference order, and the Shoot switches one pool's image version.
    let turned = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let changed = SHOOT.replacen("version: 1592.9.0", "version: 1877.2.0", 1);
    let report = json(&format!("{PROFILE}---\n{SHOOT}"), &format!("{turned}---\n{changed}"), &[]);
    let artifacts = find_impacts(&report, "artifact");
    let pool_part = |name: &str| -> Vec<&Value> {
        let item = |impact: &&&Value| {
            impact["pools"].as_array().unwrap().iter().any(|pool| pool["pool"] == name)
        };
        artifacts.iter().filter(item).copied().collect()
    };
    let blue = pool_part("blue");
    let green = pool_part("green");
    assert_eq!(blue.len(), 1, "{report:#}");
    assert_eq!(causes(blue[0]), ["changedShoot"]);
    // The profile's effect on an unchanged pool is reported once, under the profile.
    assert_eq!(
        green.iter().map(|item| causes(item)).collect::<Vec<_>>(),
        [["reorderedVocabulary"]]
    );
}

#[test]
fn a_changed_shoot_that_loses_its_version_names_the_profile_as_the_cause() {
    let removed =
        without(PROFILE, "    - version: 1877.2.0\n      cri", "    - version: 1592.9.0\n");
    let changed = SHOOT.replacen("m5.large", "m4.large", 1);
    let report = json(&format!("{PROFILE}---\n{SHOOT}"), &format!("{removed}---\n{changed}"), &[]);
    let impossible = one(&report, "impossible");
    assert_eq!(
        (causes(impossible), impossible["pools"][0]["pool"].as_str()),
        (vec!["changedProfile"], Some("green"))
    );
}

#[test]
fn a_reordering_affects_only_the_pool_whose_flavor_changes() {
    let turned = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let report = json(PROFILE, &turned, &[("s.yaml", SHOOT)]);
    let pools = one(&report, "artifact")["pools"].as_array().unwrap();
    let names: Vec<_> = pools.iter().map(|pool| &pool["pool"]).collect();
    // The image version of the pool `blue` has only one flavor.
    assert_eq!(names, ["green"]);
}

#[test]
fn added_and_deleted_shoots_are_not_affected() {
    let turned = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let confirmed = SHOOT.replacen(
        "metadata: {",
        "metadata: {annotations: {confirmation.gardener.cloud/deletion: 'true'}, ",
        1,
    );
    for (old, new, pools) in [
        (PROFILE.to_owned(), format!("{turned}---\n{SHOOT}"), 0),
        (format!("{PROFILE}---\n{confirmed}"), turned.clone(), 0),
        // Without a confirmation, the Shoot keeps running.
        (format!("{PROFILE}---\n{SHOOT}"), turned.clone(), 1),
    ] {
        let report = json(&old, &new, &[]);
        let affected = one(&report, "flavor")["pools"].as_array().map(Vec::len);
        assert_eq!(affected, Some(pools));
    }
}

#[test]
fn a_profile_switch_is_reported() {
    let child = format!(
        "{CHILD}  limits: {{maxNodesTotal: 100}}\n  machineTypes:\n  - {{name: m5.large, cpu: \
         \"2\", gpu: \"0\", memory: 8Gi, capabilities: {{architecture: [amd64], boot: [bios]}}}}\n"
    );
    let moved = SHOOT
        .replace("{kind: CloudProfile, name: aws}", "{kind: NamespacedCloudProfile, name: shop}");
    let report = json(SHOOT, &moved, &[("profile.yaml", PROFILE), ("child.yaml", &child)]);
    let profile = one(&report, "changed");
    let text = |key: &str| profile[key].as_str().unwrap();
    assert_eq!(
        (text("list"), text("before"), text("after")),
        ("profile", "CloudProfile aws", "NamespacedCloudProfile shop")
    );
    let flavor = one(&report, "flavor");
    assert_eq!(
        (causes(flavor), flavor["pools"][0]["pool"].as_str()),
        (vec!["changedShoot"], Some("green"))
    );
}

#[test]
fn the_legacy_profile_reference_is_no_switch() {
    let old_way =
        SHOOT.replace("cloudProfile: {kind: CloudProfile, name: aws}", "cloudProfileName: aws");
    assert!(
        find_impacts(&json(SHOOT, &old_way, &[("profile.yaml", PROFILE)]), "changed").is_empty()
    );
}

#[test]
fn shoot_changes_are_reported_without_the_profile() {
    let report = json(SHOOT, &SHOOT.replacen("m5.large", "m4.large", 1), &[]);
    assert_eq!(one(&report, "changed")["after"], "m4.large");
    assert!(
        find_impacts(&report, "impossible").is_empty()
            && find_impacts(&report, "flavor").is_empty()
    );
}

/// A Shoot that omits an image, an architecture and a patch version.
fn shoot_with_defaults() -> String {
    SHOOT
        .replace(
            "machine: \
             {type: m5.large, architecture: amd64, image: {name: gardenlinux, version: 1877.2.0}}",
            "machine: {type: m5.large}",
        )
        .replace("version: 1.32.5", "version: \"1.32\"")
}

#[test]
fn pools_are_compared_after_defaulting() {
    let short = shoot_with_defaults();
    let report =
        json(PROFILE, &PROFILE.replace("[uefi, bios]", "[bios, uefi]"), &[("shoot.yaml", &short)]);
    assert_eq!(
        one(&report, "flavor")["pools"],
        json!([{"namespace": "garden-shop", "shoot": "web", "pool": "green", "file": "shoot.yaml"}])
    );
}

#[test]
fn the_kubernetes_version_is_compared_after_defaulting() {
    let short = shoot_with_defaults();
    let report = json(
        PROFILE,
        &PROFILE
            .replace("    - version: 1.32.5\n", "    - version: 1.32.6\n    - version: 1.32.5\n"),
        &[("shoot.yaml", &short)],
    );
    let moves = one(&report, "maintenance");
    assert_eq!(
        (moves["name"].as_str(), moves["after"].as_str()),
        (Some("1.32.5"), Some("1.32.6")),
        "{report:#}"
    );
}

/// A profile whose older image version expires, and can be updated in place.
fn profile_with_expiring_image() -> String {
    PROFILE
        .replacen(
            "    - version: 1592.9.0\n",
            "    - version: 1592.9.0\n      expirationDate: \"2030-01-01T00:00:00Z\"\n      \
             inPlaceUpdates: {supported: true}\n",
            1,
        )
        .replace(
            "    - version: 1877.2.0\n      cri",
            "    - version: 1877.2.0\n      inPlaceUpdates: \
             {supported: true, minVersionForUpdate: 1592.0.0}\n      cri",
        )
}

#[test]
fn a_kubelet_constraint_can_end_an_upgrade_path() {
    let ends = profile_with_expiring_image();
    let with = [("s.yaml", SHOOT)];
    // The only update target requires a newer kubelet than the pool's cluster has.
    let kubelet = ends.replace(
        "1592.0.0}\n      cri",
        "1592.0.0}\n      kubeletVersionConstraint: \">= 1.33\"\n      cri",
    );
    let report = json(&ends, &kubelet, &with);
    let dead_ends = one(&report, "stuck");
    assert_eq!(
        (&dead_ends["name"], &dead_ends["kubernetes"]),
        (&json!("gardenlinux 1592.9.0"), &json!(["1.32.5"])),
        "{report:#}"
    );
    assert_eq!(
        dead_ends["pools"],
        json!([{"namespace": "garden-shop", "shoot": "web", "pool": "blue", "file": "s.yaml"}])
    );
    let text = diff(&ends, &kubelet, &with, &["--expand"]).stdout;
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        text.contains(
            "no upgrade path for image version gardenlinux 1592.9.0 on machine types `m4.large`, `m5.large` with Kubernetes 1.32.5."
        ),
        "{text}"
    );
    let newer = SHOOT.replace("version: 1.32.5", "version: 1.33.1");
    assert_eq!(one(&json(&ends, &kubelet, &[("s.yaml", &newer)]), "stuck")["pools"], json!([]));
}

#[test]
fn a_lost_in_place_path_does_not_affect_pools_with_rolling_updates() {
    let ends = profile_with_expiring_image();
    let with = [("s.yaml", SHOOT)];
    let later = ends.replace("minVersionForUpdate: 1592.0.0", "minVersionForUpdate: 1600.0.0");
    let report = json(&ends, &later, &with);
    let dead_ends = one(&report, "stuck");
    assert_eq!(
        (&dead_ends["inPlace"], &dead_ends["kubernetes"], &dead_ends["pools"]),
        (&json!(true), &Value::Null, &json!([])),
        "{report:#}"
    );
}

fn compare_with_shoot(new: &str, args: &[&str]) -> Value {
    let ran = diff(PROFILE, new, &[("s.yaml", SHOOT)], &[&["-f", "json"], args].concat());
    serde_json::from_str(&ran.stdout).unwrap()
}

fn maintenance_causes<'r>(report: &'r Value, name: &str) -> Vec<&'r str> {
    let impacts = find_impacts(report, "maintenance");
    impacts.into_iter().find(|impact| impact["name"] == name).map(causes).unwrap_or_default()
}

#[test]
fn an_expiration_date_changes_maintenance_only_once_it_has_passed() {
    let dated = PROFILE.replace(
        "- version: 1.32.5",
        "- version: 1.32.5\n      expirationDate: \"2030-01-01T00:00:00Z\"",
    );
    assert!(maintenance_causes(&compare_with_shoot(&dated, &[]), "1.32.5").is_empty());
    assert_eq!(
        maintenance_causes(
            &compare_with_shoot(&dated, &["--against-now", "2031-01-01T00:00:00Z"]),
            "1.32.5"
        ),
        ["changedDates"]
    );
}

#[test]
fn a_classification_can_change_maintenance() {
    let preview = PROFILE.replace(
        "    - version: 1877.2.0\n      cri",
        "    - version: 1877.2.0\n      classification: preview\n      cri",
    );
    assert_eq!(
        maintenance_causes(&compare_with_shoot(&preview, &[]), "gardenlinux 1592.9.0"),
        ["changedDates"]
    );
}

#[test]
fn an_added_version_can_change_maintenance() {
    let added = PROFILE
        .replace("    - version: 1.32.5\n", "    - version: 1.32.6\n    - version: 1.32.5\n");
    assert_eq!(maintenance_causes(&compare_with_shoot(&added, &[]), "1.32.5"), ["changedLists"]);
}

#[test]
fn the_update_strategy_can_change_maintenance() {
    let strategy = PROFILE.replace("updateStrategy: major", "updateStrategy: minor");
    assert_eq!(
        maintenance_causes(&compare_with_shoot(&strategy, &[]), "gardenlinux 1592.9.0"),
        ["changedStrategy"]
    );
}

#[test]
fn a_kubelet_constraint_can_change_maintenance() {
    let kubelet = PROFILE.replace(
        "    - version: 1877.2.0\n      cri",
        "    - version: 1877.2.0\n      kubeletVersionConstraint: \">= 1.33\"\n      cri",
    );
    assert_eq!(
        maintenance_causes(&compare_with_shoot(&kubelet, &[]), "gardenlinux 1592.9.0"),
        ["changedConditions"]
    );
}

#[test]
fn a_machine_type_can_change_maintenance() {
    let line = PROFILE.lines().find(|line| line.contains("name: m5.large")).unwrap();
    let typed = PROFILE.replace("values: [uefi, bios]", "values: [uefi, bios, net]").replace(
        line,
        &line.replace("architecture: [amd64]", "architecture: [amd64], boot: [bios]"),
    );
    let typed_old = PROFILE.replace("values: [uefi, bios]", "values: [uefi, bios, net]");
    let other = typed.replace("boot: [bios]}}\n  - {name: m4", "boot: [net]}}\n  - {name: m4");
    let report = json(&typed_old, &other, &[("s.yaml", SHOOT)]);
    assert_eq!(
        maintenance_causes(&report, "gardenlinux 1877.2.0"),
        ["changedMachineType"],
        "{report:#}"
    );
    assert!(
        find_impacts(&report, "impossible")
            .iter()
            .all(|item| causes(item) == ["changedMachineType"]),
        "{report:#}"
    );
}

#[test]
fn a_changed_default_reports_the_correct_cause() {
    let line = PROFILE.lines().find(|line| line.contains("name: m5.large")).unwrap();
    let only = line.replace("architecture: [amd64]", "architecture: [amd64], boot: [uefi]");
    let old = PROFILE
        .replace("      - architecture: [amd64]\n        boot: [uefi]\n", "")
        .replace("boot: [uefi]}\n", "boot: [bios]}\n");
    let report = json(&old, &old.replace(line, &only), &[]);
    let defaults = find_impacts(&report, "default");
    assert!(
        !defaults.is_empty()
            && defaults.iter().all(|entry| causes(entry) == ["changedMachineType"]),
        "{report:#}"
    );
}

#[test]
fn lost_upgrade_paths_are_reported_without_shoots() {
    // Remove the only newer image version and the only next minor version. The remaining versions
    // have expiration dates.
    let dated = PROFILE
        .replace(
            "- version: 1.32.5",
            "- version: 1.32.5\n      expirationDate: \"2030-01-01T00:00:00Z\"",
        )
        .replacen(
            "    - version: 1592.9.0\n",
            "    - version: 1592.9.0\n      expirationDate: \"2031-01-01T00:00:00Z\"\n",
            1,
        );
    let removed =
        without(&dated, "    - version: 1877.2.0\n      cri", "    - version: 1592.9.0\n")
            .replace("    - version: 1.33.1\n", "");
    let report = json(&dated, &removed, &[]);
    let dead_ends: Vec<(&str, &str, &str, Vec<&str>)> = find_impacts(&report, "stuck")
        .into_iter()
        .map(|item| {
            (
                item["name"].as_str().unwrap(),
                item["after"].as_str().unwrap(),
                item["fault"].as_str().unwrap(),
                causes(item),
            )
        })
        .collect();
    assert_eq!(
        dead_ends,
        [
            ("1.32.5", "2030-01-01T00:00:00Z", "noNextMinor", vec!["changedLists"]),
            ("gardenlinux 1592.9.0", "2031-01-01T00:00:00Z", "cannotForce", vec!["changedLists"]),
        ]
    );
    assert_eq!(find_impacts(&report, "stuck")[1]["machineTypes"], json!(["m4.large", "m5.large"]));
    // Reverting the change restores the upgrade path.
    let back = json(&removed, &dated, &[]);
    assert_eq!(
        find_impacts(&back, "stuck")
            .iter()
            .filter(|item| item["before"].is_string() && item["after"].is_null())
            .count(),
        2,
        "{back:#}"
    );
}

#[test]
fn an_expiration_date_on_the_latest_version_ends_the_upgrade_path() {
    let ends = PROFILE.replace(
        "- version: 1.33.1",
        "- version: 1.33.1\n      expirationDate: \"2030-01-01T00:00:00Z\"",
    );
    let last = json(PROFILE, &ends, &[("s.yaml", &SHOOT.replace("1.32.5", "1.33.1"))]);
    let dead_ends = one(&last, "stuck");
    assert_eq!(
        (dead_ends["name"].as_str(), causes(dead_ends)),
        (Some("1.33.1"), vec!["changedDates"])
    );
    assert_eq!(dead_ends["pools"][0]["shoot"], "web");
    assert_eq!(
        (dead_ends["old"]["line"].as_u64(), dead_ends["new"]["line"].as_u64()),
        (Some(9), Some(9))
    );
    let text =
        diff(PROFILE, &ends, &[], &[]).stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        text.contains(
            "no upgrade path for Kubernetes 1.33.1 (new.yaml:9:16) when: after 2030-01-01T00:00:00Z"
        ),
        "{text}"
    );
    assert_eq!(diff(PROFILE, &ends, &[], &["--deny-impact", "stuck"]).exit.code(), 1);
}

/// A profile in which each machine type has one `boot` value.
fn profile_without_choices() -> String {
    PROFILE.replace("name: m5.large, cpu", "name: m6.large, cpu").replace(
        "capabilities: {architecture: [amd64]}}",
        "capabilities: {architecture: [amd64], boot: [uefi]}}",
    )
}

#[test]
fn harmless_reordering_is_reported_in_one_line() {
    let alone = profile_without_choices();
    let turned = alone.replace("values: [uefi, bios]", "values: [bios, uefi]");
    let report = json(&alone, &turned, &[]);
    assert_eq!(report["counts"], json!({"vocabulary": 1}));
    let text = diff(&alone, &turned, &[], &[]).stdout;
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        text.contains(
            "reordered (uefi, bios → bios, uefi) (new.yaml:14:11) effect: every machine type keeps \
             its image"
        ),
        "{text}"
    );
}

#[test]
fn a_reordering_lists_the_affected_machine_types() {
    let report = json(PROFILE, &PROFILE.replace("[uefi, bios]", "[bios, uefi]"), &[]);
    assert_eq!(one(&report, "vocabulary")["machineTypes"], json!(["m5.large"]));
}

#[test]
fn a_reordering_and_an_added_value_are_separate_impacts() {
    let alone = profile_without_choices();
    let more =
        json(&alone, &alone.replace("values: [uefi, bios]", "values: [bios, uefi, net]"), &[]);
    let findings: Vec<Vec<&str>> =
        find_impacts(&more, "vocabulary").into_iter().map(causes).collect();
    assert_eq!(findings, [["reorderedVocabulary"], ["addedValue"]]);
}

#[test]
fn two_files_with_one_object_each_are_compared_whatever_their_names() {
    let other = PROFILE
        .replace("  name: aws\n", "  name: aws-next\n")
        .replace("[uefi, bios]", "[bios, uefi]");
    let report = json(PROFILE, &other, &[]);
    let object = &report["objects"][0];
    assert_eq!(
        (object["change"].as_str(), object["comparedWith"]["name"].as_str()),
        (Some("renamed"), Some("aws"))
    );
    assert!(
        report["refused"].as_array().unwrap().is_empty(),
        "applying it makes a second object: {report:#}"
    );
    assert_eq!(find_impacts(&report, "flavor").len(), 1);
    let ran = diff(PROFILE, &other, &[], &[]);
    assert_eq!(ran.exit.code(), 0);
    assert!(
        ran.stdout.contains("CloudProfile aws-next was compared with aws. The names differ"),
        "{}",
        ran.stdout
    );
    assert!(ran.stdout.contains("1 object renamed"), "{}", ran.stdout);
}

#[test]
fn a_rename_in_a_directory_is_a_removal_and_an_addition() {
    let other = PROFILE
        .replace("  name: aws\n", "  name: aws-next\n")
        .replace("[uefi, bios]", "[bios, uefi]");
    let dir = Dir::with(&[("a/p.yaml", PROFILE), ("b/p.yaml", &other)]);
    let report: Value =
        serde_json::from_str(&dir.run(&["diff", "a", "b", "-f", "json"]).stdout).unwrap();
    let changes: Vec<&str> = report["objects"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["change"].as_str().unwrap())
        .collect();
    assert_eq!(changes, ["removed", "added"]);
}

#[test]
fn lint_pairs_with_the_only_stored_object_and_reports_it() {
    let other = PROFILE.replace("  name: aws\n", "  name: aws-next\n");
    let dir = Dir::with(&[
        ("old.yaml", PROFILE),
        ("new.yaml", &other),
        ("a/p.yaml", PROFILE),
        ("b/p.yaml", &other),
        ("b/s.yaml", SHOOT),
    ]);
    let ran = dir.run(&[
        "lint",
        "--old",
        "old.yaml",
        "new.yaml",
        "--select",
        "change/immutable-metadata",
    ]);
    assert_eq!(ran.exit.code(), 1);
    assert!(ran.stdout.contains("compared with the only live CloudProfile"), "{}", ran.stdout);
    let ran = dir.run(&["lint", "--old", "a", "b", "--select", "change/immutable-metadata"]);
    assert_eq!(ran.exit.code(), 0, "objects in directories are paired by name: {}", ran.stdout);
}

#[test]
fn a_missing_git_executable_is_reported() {
    let dir = Dir::with(&[("p.yaml", PROFILE)]);
    let ran = Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .args(["diff", "--git", "main"])
        .current_dir(dir.path())
        .env("PATH", dir.path())
        .output()
        .unwrap();
    let output = String::from_utf8_lossy(&ran.stderr).into_owned();
    assert_eq!((ran.status.code(), ran.stdout.is_empty()), (Some(2), true), "{output}");
    assert!(output.contains("`git` was not found in PATH"), "{output}");
}

#[test]
fn zone_pinning_and_access_restrictions_list_affected_shoots() {
    let allowing = PROFILE
        .replace(
            "    zones: [{name: eu-a}]\n",
            "    zones: [{name: eu-a}]\n    accessRestrictions: [{name: eu-only}]\n",
        )
        .replace("  type: aws\n", "  type: aws\n  controlPlane: {allowZonePinning: true}\n");
    let shoot = SHOOT.replace(
        "  region: eu\n",
        "  region: eu\n  controlPlane: {zones: [eu-a]}\n  accessRestrictions: [{name: eu-only}]\n",
    );
    let other = SHOOT.replace("name: web,", "name: other,");
    let with = [("shoot.yaml", shoot.as_str()), ("other.yaml", &other)];
    let report = json(&allowing, PROFILE, &with);
    let setting = one(&report, "changed");
    let removed = one(&report, "removed");
    assert_eq!(
        ["list", "name", "before", "after"].map(|entry| setting[entry].as_str().unwrap()),
        ["setting", "allowZonePinning", "true", "false"]
    );
    assert_eq!(
        ["list", "name"].map(|entry| removed[entry].as_str().unwrap()),
        ["accessRestriction", "eu eu-only"]
    );
    for impact in [setting, removed] {
        let pools = impact["pools"].as_array().unwrap();
        assert_eq!(pools.len(), 1, "{impact:#}");
        assert_eq!(pools[0]["shoot"], "web");
    }
    for args in [&[][..], &["-f", "markdown"]] {
        let printed = diff(&allowing, PROFILE, &with, args).stdout;
        for output in ["allowZonePinning", "eu-only of region eu", "garden-shop/web"] {
            assert!(printed.contains(output), "{output}: {printed}");
        }
    }
    let report = json(PROFILE, &allowing, &[]);
    assert_eq!(one(&report, "added")["list"], "accessRestriction");
}

#[test]
fn a_child_names_its_parent_as_the_cause() {
    let less = without(PROFILE, "    - version: 1877.2.0", "    - version: 1592.9.0");
    // A child reports the effects on the machine types that it adds.
    let child = format!(
        "{CHILD}  machineTypes:\n  - {{name: own.large, cpu: \"8\", gpu: \"0\", memory: 8Gi, \
         capabilities: {{architecture: [amd64], boot: [bios]}}}}\n"
    );
    let report = json(PROFILE, &less, &[("child.yaml", &child)]);
    let objects = report["objects"].as_array().unwrap();
    let item = |kind: &str| {
        let object = objects.iter().find(|object| object["kind"] == kind);
        let impacts = object.unwrap_or_else(|| panic!("{report:#}"))["impacts"].as_array();
        let defaults = impacts.unwrap().iter().filter(|item| item["kind"] == "default");
        defaults.map(causes).collect::<Vec<_>>()
    };
    assert!(!item("CloudProfile").is_empty() && !item("NamespacedCloudProfile").is_empty());
    assert!(item("CloudProfile").iter().all(|causes| causes[0] == "changedLists"));
    assert!(item("NamespacedCloudProfile").iter().all(|causes| causes[0] == "changedParent"));
}

#[test]
fn a_changed_provider_config_is_named_as_the_cause() {
    let (core, part) = PROFILE.split_once("  providerConfig:").unwrap();
    let at = core.lines().count();
    let part = part.replace(
        "{architecture: [amd64], boot: [bios]}\n          regions: [{name: eu, ami: ami-3}]",
        "{architecture: [amd64], boot: [uefi]}\n          regions: [{name: eu, ami: ami-3}]",
    );
    let other = format!("{core}  providerConfig:{part}");
    let report = json(PROFILE, &other, &[]);
    let impact = one(&report, "incompatible");
    assert_eq!(causes(impact), ["changedProviderPart"]);
    assert!(usize::try_from(impact["new"]["line"].as_u64().unwrap()).unwrap() > at, "{impact:#}");
}

/// A pool that omits its version has a stored version that the manifest does not show.
#[test]
fn pools_without_a_version_may_use_a_removed_version() {
    let less = without(PROFILE, "    - version: 1592.9.0", "  machineTypes:");
    let less = &less[..less.rfind("      - version: 1592.9.0").unwrap()];
    let open = |image: &str| {
        SHOOT
            .replace(", image: {name: gardenlinux, version: 1592.9.0}", image)
            .replace(", image: {name: gardenlinux, version: 1877.2.0}", image)
    };
    for (shoot, verdict) in [
        (open(""), "notKnown"),
        (open(", image: {name: gardenlinux}"), "notKnown"),
        (open(", image: {name: gardenlinux, version: 1877.2.0}"), "accepted"),
    ] {
        let report = json(PROFILE, less, &[("shoot.yaml", &shoot)]);
        assert_eq!(report["verdict"], verdict, "{report:#}");
        if verdict == "notKnown" {
            let unknown = &report["notKnown"][0];
            assert_eq!(unknown["reason"], "unnamedVersions");
            let message = unknown["message"].as_str().unwrap();
            assert!(
                message.contains("removes version 1592.9.0 of image gardenlinux")
                    && message.contains("2 worker pools whose exact version is unknown"),
                "{message}"
            );
        }
        let dir = Dir::with(&[("profile.yaml", PROFILE), ("shoot.yaml", &shoot)]);
        let used: Value =
            serde_json::from_str(&dir.run(&["uses", "--unused", "-f", "json", "."]).stdout)
                .unwrap();
        let entries = used["profiles"][0]["entries"].as_array().unwrap();
        let entry = entries.iter().find(|entry| entry["name"] == "1592.9.0");
        assert_eq!(entry.unwrap()["mayBeUsed"] == true, verdict == "notKnown");
    }
}
