//! A project maintains its NamespacedCloudProfile, and has the parent only in an export.

use std::fs;

use super::{assert_report, commit, fixture, replace_in};
use crate::common::Dir;

const CHILD: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
  limits: {maxNodesTotal: 60}
  kubernetes:
    versions:
    - {version: 1.32.9, expirationDate: '2091-01-01T00:00:00Z'}
  machineTypes:
  - {name: own.large, cpu: '2', gpu: '0', memory: 8Gi}
  machineImages:
  - name: fips
    updateStrategy: major
    versions:
    - {version: 7.1.0, cri: [{name: containerd}]}
    - {version: 7.0.0, cri: [{name: containerd}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: fips
      versions:
      - {version: 7.1.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: [{name: eu-west-1, ami: ami-71}]}]}
      - {version: 7.0.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: [{name: eu-west-1, ami: ami-70}]}]}
";
const PARENT_REFERENCE: &str = "kind: CloudProfile, name: aws";
const CHILD_REFERENCE: &str = "kind: NamespacedCloudProfile, name: team";

fn repository(edit_shoot: fn(String) -> String) -> Dir {
    let parent = fixture("profile.yaml")
        .replace("1.32.9}", "1.32.9, expirationDate: '2090-01-01T00:00:00Z'}")
        .replace("  providerConfig:", "  - name: us-east-1\n  providerConfig:");
    let shoot = edit_shoot(fixture("shoot.yaml").replace(PARENT_REFERENCE, CHILD_REFERENCE));
    let dir = Dir::with(&[
        (".cpcap.yaml", "stored: live.yaml"),
        ("live.yaml", &format!("{parent}---\n{CHILD}---\n{shoot}")),
        ("child.yaml", CHILD),
        ("shoot.yaml", &shoot),
    ]);
    commit(&dir);
    dir
}

#[track_caller]
fn retire(dir: &Dir, arguments: &str) -> String {
    let ran =
        dir.run(&Vec::from_iter(["retire", "--write"].into_iter().chain(arguments.split(' '))));
    assert_eq!(ran.exit.code(), 0, "{arguments}: {}{}", ran.stdout, ran.stderr);
    fs::read_to_string(dir.path().join("child.yaml")).unwrap()
}

#[test]
fn an_unused_entry_or_an_ended_extension_is_removed() {
    for (arguments, name, lines) in [
        ("image fips 7.0.0", "7.0.0", 2),
        ("image fips 7", "fips", 11),
        ("machine-type own.*", "own.large", 2),
        ("kubernetes 1.32.9 --now 2091-02-01", "1.32.9", 3),
    ] {
        let edited = retire(&repository(|shoot| shoot.replace("1.32.9", "1.33.4")), arguments);
        assert!(!edited.contains(name), "{edited}");
        assert_eq!(edited.lines().count() + lines, CHILD.lines().count(), "{edited}");
    }
}

#[test]
fn an_entry_in_use_gets_a_notice_period() {
    let dir = repository(|shoot| {
        shoot.replace("m5.", "own.").replace("gardenlinux, version: 2.", "fips, version: 7.")
    });
    assert_eq!(retire(&dir, "kubernetes 1.32.9"), CHILD);
    assert_eq!(
        retire(&dir, "kubernetes 1.32.9 --notice 2090-06-01").replace('"', "'"),
        CHILD.replace("2091-01", "2090-06")
    );
    assert!(retire(&dir, "image fips 7.0.0").contains("7.0.0, classification: deprecated"));
    assert!(retire(&dir, "machine-type own.large").contains("usable: false"));
}

#[test]
fn a_child_can_be_removed_as_its_last_shoot_leaves() {
    let dir = repository(|shoot| shoot);
    fs::remove_file(dir.path().join("child.yaml")).unwrap();
    assert_report(&dir, &[], "✗", "garden-shop/web");
    replace_in(&dir, "shoot.yaml", CHILD_REFERENCE, PARENT_REFERENCE);
    assert_eq!(dir.run(&["check"]).exit.code(), 0);
}

#[test]
fn a_limit_below_the_maximum_names_the_shoot() {
    let dir = repository(|shoot| shoot);
    replace_in(&dir, "child.yaml", "Total: 60", "Total: 2");
    assert_report(&dir, &[], "✓", "maxNodesTotal");
    replace_in(&dir, "child.yaml", "Total: 2", "Total: 1");
    assert_report(&dir, &[], "!", "the autoscaler of garden-shop/web");
}

#[test]
fn an_own_image_is_expected_only_in_the_regions_that_it_had() {
    for (ami, is_reported) in [("ami-71}", false), ("ami-70}", true)] {
        let dir = repository(|shoot| shoot);
        replace_in(&dir, "child.yaml", ami, &format!("{ami}, {{name: us-east-1, ami: ami-9}}"));
        assert_eq!(dir.run(&["lint"]).stdout.contains("provider/no-artifact"), is_reported);
    }
}
