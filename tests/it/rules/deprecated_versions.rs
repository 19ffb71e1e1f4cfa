//! `lint` findings about deprecated versions above supported ones agree with simulated maintenance.

use crate::common::Dir;
use serde_json::Value;

/// A profile with these versions of an image.
fn profile(vocabulary: bool, versions: &str) -> String {
    let machine_capabilities = if vocabulary {
        "  machineCapabilities: [{name: architecture, values: [amd64, arm64]}, \
         {name: boot, values: [bios, uefi]}]\n"
    } else {
        ""
    };
    let machine = if vocabulary {
        "capabilities: {architecture: [amd64], boot: [bios]}"
    } else {
        "architecture: amd64"
    };
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: example}}
spec:
  type: example
{machine_capabilities}  kubernetes: {{versions: [{{version: 1.33.1}}]}}
  machineImages: [{{name: linux, versions: [{versions}]}}]
  machineTypes: [{{name: small, cpu: \"2\", gpu: \"0\", memory: 8Gi, {machine}}}]
  regions: [{{name: europe}}]
"
    )
}

fn shoot(strategy: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {{name: mine, namespace: garden-p}}
spec:
  cloudProfile: {{kind: CloudProfile, name: example}}
  region: europe
  kubernetes: {{version: 1.33.1}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers: [{{name: a, minimum: 1, maximum: 3, updateStrategy: {strategy}, machine: {{type: small, image: {{name: linux, version: 1.0.0}}}}}}]
"
    )
}

/// The finding's message, and whether maintenance updates the Shoot to a deprecated version.
fn lint_and_maintain(profile: &str, shoot: &str) -> (Option<String>, bool) {
    let dir = Dir::with(&[("profile.yaml", profile), ("shoot.yaml", shoot)]);
    let args = [
        "lint",
        "--level=note",
        "--format=json",
        "--now=2026-11-27T00:00:00Z",
        "--old=shoot.yaml",
        "--feature-gate=InPlaceNodeUpdates=true",
    ];
    let args = args.into_iter().chain(["profile.yaml", "shoot.yaml"]);
    let ran = dir.run(&args.collect::<Vec<_>>());
    let report: Value = serde_json::from_str(&ran.stdout)
        .unwrap_or_else(|_| panic!("{}{}", ran.stdout, ran.stderr));
    let findings = report["findings"].as_array().unwrap();
    let item = |rule: &str| findings.iter().find(|finding| finding["rule"] == rule);
    let message = item("lifecycle/deprecated-above-supported")
        .map(|finding| finding["message"].as_str().unwrap().to_owned());
    (message, item("shoot/maintained-onto-deprecated").is_some())
}

#[test]
fn incompatible_versions_are_ignored() {
    let updates = "inPlaceUpdates: {supported: true, minVersionForUpdate: 0.1.0}";
    for (vocabulary, all, excludes) in [
        (false, "architectures: [amd64]", "architectures: [arm64]"),
        (
            false,
            "architectures: [amd64]",
            "architectures: [amd64], kubeletVersionConstraint: \"< 1.33\"",
        ),
        (
            true,
            "capabilityFlavors: [{architecture: [amd64]}]",
            "capabilityFlavors: [{architecture: [arm64]}]",
        ),
        (
            true,
            "capabilityFlavors: [{architecture: [amd64]}]",
            "capabilityFlavors: [{architecture: [amd64], boot: [uefi]}]",
        ),
        (
            true,
            "capabilityFlavors: [{architecture: [amd64]}]",
            "capabilityFlavors: [{architecture: [amd64]}], kubeletVersionConstraint: \"< 1.33\"",
        ),
    ] {
        for strategy in ["AutoRollingUpdate", "AutoInPlaceUpdate"] {
            let versions = |better: &str, worse: &str| {
                let version = |number: &str, state: &str, compatible: &str| {
                    format!(
                        "{{version: {number}, classification: {state}, {compatible}, {updates}}}"
                    )
                };
                let all = [
                    version("1.0.0", "supported", all),
                    version("1.5.0", "deprecated", worse),
                    version("2.0.0", "supported", better),
                ];
                profile(vocabulary, &all.join(", "))
            };
            let shoot = shoot(strategy);
            for (better, worse, moves) in [
                (all, all, false),
                (excludes, all, true),
                (all, excludes, false),
                (excludes, excludes, false),
            ] {
                let (message, shoot_part) = lint_and_maintain(&versions(better, worse), &shoot);
                assert_eq!(
                    (message.is_some(), shoot_part),
                    (moves, moves),
                    "{better} / {worse}: {message:?}"
                );
            }
        }
    }
}

#[test]
fn the_affected_subset_of_pools_is_named() {
    let updates = "inPlaceUpdates: {supported: true, minVersionForUpdate: 0.1.0}";
    let versions = format!(
        "{{version: 1.0.0, classification: supported, {updates}}}, {{version: 1.5.0, \
         classification: deprecated, {updates}}}, {{version: 2.0.0, classification: supported}}"
    );
    let item = profile(false, &versions);
    let (message, moves) = lint_and_maintain(&item, &shoot("AutoInPlaceUpdate"));
    assert!(
        moves
            && message
                .as_deref()
                .is_some_and(|message| message.contains("that are updated in place")),
        "{message:?}"
    );
    assert!(!lint_and_maintain(&item, &shoot("AutoRollingUpdate")).1);
    let two = item.replace(
        "machineTypes: [",
        "machineTypes: [{name: arm, cpu: \"2\", gpu: \"0\", memory: 8Gi, architecture: arm64}, ",
    );
    let both = "architectures: [amd64, arm64]";
    let two = two.replace(
        &versions,
        &format!(
            "{{version: 1.0.0, classification: supported, \
        {both}}}, {{version: 1.5.0, classification: deprecated, {both}}}, {{version: 2.0.0, \
        classification: supported, architectures: [arm64]}}"
        ),
    );
    let (message, moves) = lint_and_maintain(&two, &shoot("AutoRollingUpdate"));
    assert!(
        moves
            && message
                .as_deref()
                .is_some_and(|message| message.contains("with machine type `small`")),
        "{message:?}"
    );
}

/// Each statement about a version must be true for all pools that it lists.
#[test]
fn versions_that_affect_different_pools_are_reported_separately() {
    let both = "architectures: [amd64, arm64]";
    let one = "architectures: [amd64]";
    let version = |number: &str, state: &str, compatible: &str| {
        format!("{{version: {number}, classification: {state}, {compatible}}}")
    };
    let arm =
        "machineTypes: [{name: arm, cpu: \"2\", gpu: \"0\", memory: 8Gi, architecture: arm64}, ";
    for (second, groups) in [
        // `arm` pools are updated from the first version, and `small` pools from the second.
        (
            one,
            vec![
                ("from `1.0.0` (supported)", "compatible with pools with machine type `arm`"),
                ("from `1.1.0` (supported)", "there is no newer supported version"),
            ],
        ),
        (both, vec![("from `1.1.0` (supported)", "there is no newer supported version")]),
    ] {
        let all = [
            version("1.0.0", "supported", both),
            version("1.1.0", "supported", second),
            version("1.2.0", "deprecated", both),
        ];
        let dir = Dir::with(&[(
            "profile.yaml",
            profile(false, &all.join(", ")).replace("machineTypes: [", arm).as_str(),
        )]);
        let ran = dir.run(&[
            "lint",
            "--level=note",
            "--format=json",
            "--now=2026-11-27T00:00:00Z",
            "profile.yaml",
        ]);
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        let reported: Vec<&str> = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|finding| finding["rule"] == "lifecycle/deprecated-above-supported")
            .map(|finding| finding["message"].as_str().unwrap())
            .collect();
        assert_eq!(reported.len(), groups.len(), "{reported:#?}");
        for (from, reason) in groups {
            assert!(
                reported.iter().any(|message| message.contains(from) && message.contains(reason)),
                "{from}, {reason}: {reported:#?}"
            );
        }
    }
}

#[test]
fn the_update_strategy_limits_what_is_reported() {
    for (strategy, reached) in [
        ("patch", [true, false, false]),
        ("minor", [true, true, false]),
        ("major", [true, true, true]),
    ] {
        for (deprecated, moves) in ["1.0.1", "1.1.0", "2.0.0"].into_iter().zip(reached) {
            let versions = format!(
                "{{version: 1.0.0, classification: supported}}, {{version: {deprecated}, \
                 classification: deprecated}}"
            );
            let item = profile(false, &versions)
                .replace("{name: linux, ", &format!("{{name: linux, updateStrategy: {strategy}, "));
            let (message, shoot_part) = lint_and_maintain(&item, &shoot("AutoRollingUpdate"));
            assert_eq!((message.is_some(), shoot_part), (moves, moves), "{strategy} {deprecated}");
        }
    }
}

/// The API server rejects a duplicate image, and maintenance finds only one of the two. Both orders
/// are tested.
#[test]
fn a_duplicate_image_causes_no_panic() {
    let moved =
        "{version: 1.0.0, classification: supported}, {version: 1.1.0, classification: deprecated}";
    let other = "{version: 1.0.0, classification: supported}";
    for lists in [[moved, other], [other, moved], [moved, moved]] {
        let twice =
            profile(false, &format!("{}]}}, {{name: linux, versions: [{}", lists[0], lists[1]));
        let dir = Dir::with(&[("profile.yaml", &twice)]);
        let ran = dir.run(&[
            "lint",
            "--level=note",
            "--format=json",
            "--now=2026-11-27T00:00:00Z",
            "profile.yaml",
        ]);
        let report: Value = serde_json::from_str(&ran.stdout)
            .unwrap_or_else(|_| panic!("{}{}", ran.stdout, ran.stderr));
        let findings = report["findings"].as_array().unwrap();
        assert!(
            findings.iter().any(|finding| finding["type"] == "FieldValueDuplicate"),
            "{}",
            ran.stdout
        );
    }
}
