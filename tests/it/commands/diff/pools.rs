//! `cpcap diff`: how profile changes affect existing worker pools (rejections, missing provider
//! images and maintenance updates), and the output when there are no Shoots.

use crate::common::Dir;
use crate::common::diff::{PROFILE, SHOOT, diff, find_impacts, json};
use serde_json::{Value, json};

/// The profile, extended with a second region, volume types and other pool settings.
fn profile() -> String {
    PROFILE
        .replace(
            "  - name: eu\n    zones: [{name: eu-a}]\n",
            "  - name: us\n    zones: [{name: us-a}]\n  - name: eu\n    zones: [{name: eu-a}, \
             {name: eu-b}]\n",
        )
        .replace("{name: eu, ami: ami-1}", "{name: us, ami: ami-1u}, {name: eu, ami: ami-1}")
        .replace(
            "  - {name: gp3, class: standard}\n",
            "  - {name: gp2, class: standard, minSize: 20Gi}\n  - \
             {name: io1, class: premium}\n",
        )
}

/// The Shoot, with a volume and a zone in each pool.
fn shoot() -> String {
    SHOOT
        .replace("gp3", "gp2")
        .replace("10.250.0.0/19}", "10.250.0.0/19}, {name: eu-b, workers: 10.250.32.0/19}")
        .replace(
            "    - name: green",
            "      kubernetes: {kubelet: {kubeReserved: {cpu: 500m}}}\n    - name: green",
        )
}

fn changed(from: &str, to: &str) -> (String, String) {
    let old = profile();
    let new = old.replace(from, to);
    assert_ne!(old, new, "{from}");
    (old, new)
}

/// The effects of a change on the Shoot.
fn report(from: &str, to: &str) -> Value {
    let (old, new) = changed(from, to);
    let report = json(&old, &new, &[("shoot.yaml", &shoot())]);
    assert_eq!(report["refused"], json!([]));
    report
}

/// The text report, unwrapped.
fn text(from: &str, to: &str, with: &[(&str, &str)]) -> String {
    let (old, new) = changed(from, to);
    diff(&old, &new, with, &[]).stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn one<'r>(report: &'r Value, kind: &str) -> &'r Value {
    let found = find_impacts(report, kind);
    assert_eq!(found.len(), 1, "{kind}: {report:#}");
    found[0]
}

fn pools(impact: &Value) -> Vec<&str> {
    impact["pools"]
        .as_array()
        .unwrap()
        .iter()
        .map(|pool| pool["pool"].as_str().unwrap_or_default())
        .collect()
}

/// An impact's cause, list, entry name and rejected operations.
fn summarize_impact(impact: &Value) -> [&str; 4] {
    let text = |item: &str| impact[item].as_str().unwrap_or_default();
    [impact["causes"][0].as_str().unwrap(), text("list"), text("name"), text("refuses")]
}

fn place(impact: &Value, side: &str) -> (String, u64) {
    (impact[side]["file"].as_str().unwrap().to_owned(), impact[side]["line"].as_u64().unwrap())
}

fn line_of(text: &str, what: &str) -> u64 {
    1 + u64::try_from(text.lines().position(|line| line.contains(what)).unwrap()).unwrap()
}

#[test]
fn an_unusable_machine_type_blocks_only_new_pools() {
    let report = report("{name: m5.large,", "{name: m5.large, usable: false,");
    let impact = one(&report, "impossible");
    assert_eq!(summarize_impact(impact), ["notUsable", "machineType", "m5.large", "newPools"]);
    assert_eq!(pools(impact), ["blue", "green"]);
    let at = line_of(&profile(), "name: m5.large");
    assert_eq!(
        [place(impact, "old"), place(impact, "new")],
        [("old.yaml".to_owned(), at), ("new.yaml".to_owned(), at)]
    );
    assert!(find_impacts(&report, "changed").is_empty(), "the change is already reported");
    let volume = self::report("{name: gp2,", "{name: gp2, usable: false,");
    assert_eq!(
        summarize_impact(one(&volume, "impossible")),
        ["notUsable", "volumeType", "gp2", "newPools"]
    );
    let with = shoot();
    let findings =
        text("{name: m5.large,", "{name: m5.large, usable: false,", &[("shoot.yaml", &with)]);
    let line = "(new.yaml:33:30) effect: existing worker pools are kept, but no other pool can use it \
                cause: machine type m5.large: usable → not usable affects: garden-shop/web \
                (pools blue, green)";
    assert!(findings.contains(line), "{findings}");
    // No pool has this one.
    let other = self::report("{name: io1,", "{name: io1, usable: false,");
    assert!(find_impacts(&other, "impossible").is_empty(), "{other:#}");
    assert_eq!(one(&other, "changed")["name"], "io1");
}

#[test]
fn removed_or_restricted_zones_list_their_pools() {
    let report = report("[{name: eu-a}, ", "[");
    let impact = one(&report, "impossible");
    assert_eq!(
        (summarize_impact(impact), pools(impact)),
        (["removedZone", "zone", "eu eu-a", "newPools"], vec!["blue", "green"])
    );
    assert!(find_impacts(&report, "removed").is_empty(), "{report:#}");
    let report = self::report(", {name: eu-b}", "");
    assert!(
        find_impacts(&report, "impossible").is_empty()
            && find_impacts(&report, "removed").len() == 1,
        "nobody is in it: {report:#}"
    );

    let lacks = "{name: eu-a, unavailableMachineTypes: [m4.large, m5.large], unavailableVolumeTypes: [gp2]}";
    let report = self::report("{name: eu-a}", lacks);
    let impact = one(&report, "impossible");
    assert_eq!(
        (summarize_impact(impact), pools(impact)),
        (["unavailableInZone", "zone", "eu eu-a", "newPools"], vec!["blue", "green"])
    );
    assert_eq!(
        (&impact["machineTypes"], &impact["volumeTypes"]),
        (&json!(["m5.large"]), &json!(["gp2"]))
    );
    assert_eq!(
        one(&report, "changed")["machineTypes"],
        json!(["m4.large", "m5.large"]),
        "another type, which nobody has there"
    );
}

#[test]
fn an_added_region_reports_no_removed_zones() {
    // New pools are rejected for their region in the old revision, and for their zone in the new
    // one.
    let new = profile();
    for zones in ["[", "[{name: eu-a, unavailableMachineTypes: [m5.large]}, "] {
        let new = new.replace("[{name: eu-a}, ", zones);
        let old = new.replace("- name: eu\n", "- name: ap\n");
        assert_ne!(old, new);
        let report = json(&old, &new, &[("shoot.yaml", &shoot())]);
        assert!(find_impacts(&report, "impossible").is_empty(), "{report:#}");
        assert_eq!(one(&report, "added")["name"], "eu");
    }
}

#[test]
fn a_larger_minimum_volume_size_blocks_all_updates() {
    let report = report("minSize: 20Gi", "minSize: 100Gi");
    let impact = one(&report, "impossible");
    assert_eq!(
        (summarize_impact(impact), pools(impact).len()),
        (["minimumVolumeSize", "volumeType", "gp2", "everyUpdate"], 2)
    );
    assert_eq!(
        (&impact["before"], &impact["after"]),
        (&json!("minSize 20Gi"), &json!("minSize 100Gi"))
    );
    let with = shoot();
    let findings = text("minSize: 20Gi", "minSize: 100Gi", &[("shoot.yaml", &with)]);
    assert!(
        findings.contains("cannot be updated unless the update also fixes the worker pool"),
        "{findings}"
    );
    // The volumes are large enough for this.
    assert!(find_impacts(&self::report("minSize: 20Gi", "minSize: 50Gi"), "impossible").is_empty());
}

#[test]
fn an_unsatisfied_kubelet_constraint_blocks_all_updates() {
    let from = "version: 1877.2.0\n      cri";
    let to = "version: 1877.2.0\n      kubeletVersionConstraint: '>= 1.33'\n      cri";
    let report = report(from, to);
    let impact = one(&report, "impossible");
    assert_eq!(
        summarize_impact(impact),
        ["kubeletConstraint", "imageVersion", "gardenlinux 1877.2.0", "everyUpdate"]
    );
    assert_eq!(pools(impact), ["green"]);
    // Without Shoots the change itself is the impact.
    let (old, new) = changed(from, to);
    let report = json(&old, &new, &[]);
    assert_eq!(one(&report, "changed")["after"], "kubeletVersionConstraint >= 1.33");
}

#[test]
fn shrinking_a_machine_type_below_the_reserved_resources_blocks_pools() {
    let report = report("{name: m5.large, cpu: \"2\"", "{name: m5.large, cpu: 500m");
    let impact = one(&report, "impossible");
    assert_eq!(
        (summarize_impact(impact), pools(impact)),
        (["reservedResources", "machineType", "m5.large", "everyUpdate"], vec!["blue"])
    );
    let change = one(&report, "changed");
    assert_eq!(
        (&change["before"], &change["after"], pools(change).len()),
        (&json!("cpu 2"), &json!("cpu 500m"), 2)
    );
}

#[test]
fn modified_entries_are_reported_without_shoots() {
    for (from, to, list, name, before, after) in [
        (
            "{name: m5.large,",
            "{name: m5.large, usable: false,",
            "machineType",
            "m5.large",
            "usable",
            "not usable",
        ),
        (
            "{name: m5.large, cpu: \"2\"",
            "{name: m5.large, cpu: \"4\"",
            "machineType",
            "m5.large",
            "cpu 2",
            "cpu 4",
        ),
        ("minSize: 20Gi", "minSize: 30Gi", "volumeType", "gp2", "minSize 20Gi", "minSize 30Gi"),
        (
            "{name: eu-a}",
            "{name: eu-a, unavailableVolumeTypes: [gp2]}",
            "zone",
            "eu eu-a",
            "available",
            "unavailable",
        ),
    ] {
        let (old, new) = changed(from, to);
        let report = json(&old, &new, &[]);
        let impact = one(&report, "changed");
        let words = ["list", "name", "before", "after"].map(|item| impact[item].as_str().unwrap());
        assert_eq!(words, [list, name, before, after]);
    }
    let (old, new) = changed("cpu: \"2\"", "cpu: 2000m");
    assert!(find_impacts(&json(&old, &new, &[]), "changed").is_empty(), "it is as much");
}

#[test]
fn a_changed_limit_is_reported() {
    let limited = |limit: u8| {
        profile().replace(
            "  machineImages:\n  - name: gardenlinux\n    update",
            &format!(
                "  limits: {{maxNodesTotal: {limit}}}\n  machineImages:\n  - name: \
                gardenlinux\n    update"
            ),
        )
    };
    for (old, new, before) in
        [(profile(), limited(40), Value::Null), (limited(20), limited(40), json!("20"))]
    {
        let report = json(&old, &new, &[]);
        let impact = one(&report, "changed");
        assert_eq!(
            (&impact["list"], &impact["before"], &impact["after"]),
            (&json!("limit"), &before, &json!("40"))
        );
    }
    // A Shoot that grows towards the limit.
    let report = json(
        &shoot(),
        &shoot().replacen("minimum: 2", "minimum: 3", 1),
        &[("profile.yaml", &limited(20))],
    );
    let impact = one(&report, "changed");
    assert_eq!(
        (&impact["before"], &impact["after"]),
        (&json!("at least 4 nodes of 20"), &json!("at least 5 nodes of 20"))
    );
    let report = json(
        &shoot(),
        &shoot().replacen("minimum: 2", "minimum: 3", 1),
        &[("profile.yaml", &profile())],
    );
    assert!(find_impacts(&report, "changed").is_empty(), "without a limit it does not matter");
}

#[test]
fn removed_regions_and_volume_types_name_their_pools() {
    let report = report("  - name: eu\n    zones: [{name: eu-a}, {name: eu-b}]\n", "");
    let impact = one(&report, "impossible");
    assert_eq!(
        (summarize_impact(impact)[1..3].to_vec(), pools(impact)),
        (vec!["region", "eu"], vec!["blue", "green"])
    );
    assert!(find_impacts(&report, "removed").is_empty(), "{report:#}");
    let report = self::report("  - {name: gp2, class: standard, minSize: 20Gi}\n", "");
    let impact = one(&report, "impossible");
    assert_eq!(summarize_impact(impact), ["changedLists", "volumeType", "gp2", "newPools"]);
    assert_eq!(pools(impact), ["blue", "green"]);
    assert!(find_impacts(&report, "removed").is_empty(), "{report:#}");
}

#[test]
fn provider_image_changes_affect_pools_in_their_region_and_list_it_first() {
    let from = "{name: us, ami: ami-1u}, {name: eu, ami: ami-1}";
    let to = "{name: us, ami: ami-8u}, {name: eu, ami: ami-8}";
    let report = report(from, to);
    let impact = one(&report, "artifact");
    assert_eq!((&impact["regions"], pools(impact)), (&json!(["eu", "us"]), vec!["green"]));
    assert_eq!(impact["imageVersions"][0]["artifacts"][0]["region"], "eu");
    let report = self::report("ami: ami-1u", "ami: ami-8u");
    assert!(pools(one(&report, "artifact")).is_empty(), "it is in another region");
}

#[test]
fn a_missing_provider_image_is_reported_with_reason_and_location() {
    let old = profile();
    let new = old
        .replace(", {name: eu, ami: ami-1}", "")
        .replace("{name: eu, ami: ami-2}", "{name: us, ami: ami-2}");
    let with = shoot();
    let report = json(&old, &new, &[("shoot.yaml", &with)]);
    let profiles = (old, new);
    let missing = find_impacts(&report, "noArtifact");
    let impact = *missing.iter().find(|item| item["machineTypes"] == json!(["m5.large"])).unwrap();
    let words = ["noArtifact", "refuses"].map(|item| impact[item].as_str().unwrap());
    assert_eq!((words, pools(impact)), (["notInRegion", "webhook"], vec!["green"]));
    assert_eq!(impact["regions"], json!(["eu"]));
    assert_eq!(
        impact["imageVersions"][0]["artifacts"],
        json!([{"region": "eu", "before": "ami ami-1"}])
    );
    assert_eq!(
        place(impact, "new"),
        ("new.yaml".to_owned(), line_of(&profiles.1, "version: 1877.2.0")),
        "the version, as there is nothing else"
    );
    // A new ambiguity is reported at the flavors.
    let twin = "        - capabilities: {architecture: [amd64], boot: [uefi]}\n          regions: \
        [{name: eu, ami: ami-9}]\n";
    let (old, new) = changed(
        "        - capabilities: {architecture: [amd64], boot: [bios]}\n          regions: \
         [{name: eu, ami: ami-2}]\n",
        twin,
    );
    let ran = json(&old, &new, &[("shoot.yaml", &shoot())]);
    let missing = find_impacts(&ran, "noArtifact");
    let ambiguous = missing.iter().find(|item| item["noArtifact"] == "ambiguous").unwrap();
    assert_eq!(
        (pools(ambiguous), ambiguous["new"]["file"].as_str()),
        (vec!["green"], Some("new.yaml"))
    );
    let findings = diff(&profiles.0, &profiles.1, &[("shoot.yaml", &with)], &[]).stdout;
    let findings = findings.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        findings.contains(
            "provider image is missing for m5.large with gardenlinux 1877.2.0 in eu: ami-1 → none "
        ),
        "{findings}"
    );
    assert!(
        findings.contains("the provider-aws webhook rejects such Shoots")
            && findings.contains("affects: garden-shop/web (pools blue, green)"),
        "{findings}"
    );
    // The Shoot cannot be updated any more.
    let ran = diff(&profiles.0, &profiles.1, &[("shoot.yaml", &with)], &[]);
    assert_eq!(i32::from(ran.exit.code()), 1, "{findings}");
    assert!(findings.contains("garden-shop/web can no longer be updated"), "{findings}");
    // Without Shoots, the change passes.
    let unused = diff(&profiles.0, &profiles.1, &[], &[]);
    assert_eq!(i32::from(unused.exit.code()), 0, "{}", unused.stdout);
}

#[test]
fn a_maintenance_target_without_a_provider_image_is_reported() {
    let added = "    versions:\n    - {version: 2000.0.0, cri: [{name: containerd}], \
        capabilityFlavors: [{architecture: [amd64], boot: [uefi]}]}\n    - version: \
        1877.2.0\n      cri";
    let (old, new) = changed("    versions:\n    - version: 1877.2.0\n      cri", added);
    let report = json(&old, &new, &[("shoot.yaml", &shoot())]);
    let moves = find_impacts(&report, "maintenance");
    assert!(!moves.is_empty());
    for impact in moves {
        let words = ["after", "noArtifact", "refuses"].map(|item| impact[item].as_str().unwrap());
        assert_eq!(
            (words, &impact["regions"]),
            (["2000.0.0", "noVersion", "webhook"], &json!(["eu"]))
        );
    }
    // `maintain` does not report success either.
    let dir = Dir::with(&[("profile.yaml", &new), ("shoot.yaml", &shoot())]);
    let ran = dir.run(&["maintain", "shoot.yaml", "--with", "profile.yaml", "-f", "markdown"]);
    let findings = "no version changes: in pool blue, gardenlinux 2000.0.0 has no provider image";
    assert!(
        ran.stdout.contains("| fails |") && ran.stdout.contains(findings),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
}

#[test]
fn a_new_pool_kubernetes_version_is_compared_with_the_control_plane_version() {
    let own = SHOOT
        .replace("    - name: green", "      kubernetes: {version: 1.31.13}\n    - name: green");
    let report = json(SHOOT, &own, &[("profile.yaml", &profile())]);
    let impact = one(&report, "changed");
    assert_eq!(
        (&impact["before"], &impact["after"], pools(impact)),
        (&json!("1.32.5"), &json!("1.31.13"), vec!["blue"])
    );
    let same = SHOOT
        .replace("    - name: green", "      kubernetes: {version: 1.32.5}\n    - name: green");
    assert!(
        find_impacts(&json(SHOOT, &same, &[("profile.yaml", &profile())]), "changed").is_empty()
    );
}

#[test]
fn shoot_zone_volume_and_auto_update_changes_are_reported() {
    let shoot = shoot();
    let new = shoot
        .replacen("zones: [eu-a]", "zones: [eu-a, eu-b]", 1)
        .replacen("size: 50Gi", "size: 60Gi", 1)
        .replace(
            "  provider:\n",
            "  maintenance: \
            {autoUpdate: {kubernetesVersion: false, machineImageVersion: true}}\n  provider:\n",
        );
    let report = json(&shoot, &new, &[("profile.yaml", &profile())]);
    let changed: Vec<[&str; 3]> = find_impacts(&report, "changed")
        .into_iter()
        .map(|item| ["list", "before", "after"].map(|key| item[key].as_str().unwrap()))
        .collect();
    let findings = [
        ["autoUpdate", "Kubernetes version and machine images", "machine images"],
        ["zone", "eu-a", "eu-a, eu-b"],
        ["volume", "50Gi", "60Gi"],
    ];
    assert_eq!(changed, findings);
}

/// An Azure machine type that no longer requires basic networking gets accelerated networking. This
/// changes the machines although the image is the same.
#[test]
fn accelerated_networking_changes_are_reported() {
    let profile = |capabilities: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: azure}}
spec:
  type: azure
  kubernetes: {{versions: [{{version: 1.33.1}}]}}
  machineCapabilities:
  - {{name: architecture, values: [amd64]}}
  - {{name: azure-networking, values: [accelerated, basic]}}
  machineImages:
  - name: gl
    versions:
    - {{version: 1.0.0, cri: [{{name: containerd}}], capabilityFlavors: [{{architecture: [amd64]}}]}}
  machineTypes:
  - {{name: Standard_B, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {{architecture: [amd64]{capabilities}}}}}
  regions: [{{name: eu}}]
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countFaultDomains: [{{region: eu, count: 2}}]
    countUpdateDomains: [{{region: eu, count: 5}}]
    machineImages:
    - name: gl
      versions:
      - {{version: 1.0.0, capabilityFlavors: [{{urn: 'a:b:c:d', capabilities: {{architecture: [amd64]}}}}]}}
"
        )
    };
    let shoot = SHOOT
        .replace("name: aws", "name: azure")
        .replace("type: aws", "type: azure")
        .replace("1.32.5", "1.33.1")
        .replace("m5.large", "Standard_B")
        .replace("gardenlinux, version: 1592.9.0", "gl, version: 1.0.0")
        .replace("gardenlinux, version: 1877.2.0", "gl, version: 1.0.0");
    let basic = profile(", azure-networking: [basic]");
    let both = profile("");
    let on = "urn a:b:c:d, accelerated networking on";
    for (old, new, texts) in
        [(&basic, &both, ["urn a:b:c:d", on]), (&both, &basic, [on, "urn a:b:c:d"])]
    {
        let report = json(old, new, &[("shoot.yaml", &shoot)]);
        let impact = one(&report, "artifact");
        let moved = &impact["imageVersions"][0]["artifacts"][0];
        assert_eq!(
            [&moved["before"], &moved["after"]],
            texts.map(Value::from).each_ref(),
            "{report:#}"
        );
        assert_eq!(impact["pools"].as_array().unwrap().len(), 2, "{report:#}");
    }
    let report = json(&both, &both, &[("shoot.yaml", &shoot)]);
    assert!(find_impacts(&report, "artifact").is_empty(), "{report:#}");
}
