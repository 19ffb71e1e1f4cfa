//! Without Shoots, each edit that harms one is a risk, and the advised acceptance covers only that edit.

use std::collections::BTreeSet;

use super::{assert_report, commit, failures, fixture, git, replace_in};
use crate::common::Dir;

const PROFILES: &str = r#"apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  limits: {maxNodesTotal: 500}
  kubernetes:
    versions:
    - {version: 1.35.2, classification: preview}
    - {version: 1.34.3, classification: supported}
    - {version: 1.34.2, classification: deprecated}
    - {version: 1.34.1, classification: deprecated}
  machineTypes:
  - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}
  - {name: m5.xlarge, cpu: "4", gpu: "0", memory: 16Gi, architecture: amd64}
  - {name: m5.2xlarge, cpu: "8", gpu: "0", memory: 32Gi, architecture: amd64}
  - {name: m7g.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: arm64}
  machineImages:
  - name: linux
    versions:
    - {version: 2.3.0, classification: preview, architectures: [amd64, arm64]}
    - {version: 2.2.0, classification: supported, architectures: [amd64, arm64]}
    - {version: 2.1.0, classification: deprecated, architectures: [amd64]}
    - {version: 2.0.0, classification: deprecated, architectures: [amd64]}
  volumeTypes:
  - {name: gp3, class: standard}
  - {name: gp2, class: standard}
  - {name: io1, class: premium}
  regions:
  - name: eu
    accessRestrictions: [{name: eu-only}, {name: audited}, {name: sovereign}]
    zones: [{name: eu-a}, {name: eu-b}, {name: eu-c}]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 2.3.0, regions: [{name: eu, ami: ami-0d000001, architecture: amd64}, {name: eu, ami: ami-0d000002, architecture: arm64}]}
      - {version: 2.2.0, regions: [{name: eu, ami: ami-0c000001, architecture: amd64}, {name: eu, ami: ami-0c000002, architecture: arm64}]}
      - {version: 2.1.0, regions: [{name: eu, ami: ami-0b000001, architecture: amd64}]}
      - {version: 2.0.0, regions: [{name: eu, ami: ami-0a000001, architecture: amd64}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: openstack}
spec:
  type: openstack
  kubernetes: {versions: [{version: 1.35.2, classification: preview}, {version: 1.34.3}, {version: 1.34.2}]}
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  regions: [{name: north}, {name: south}, {name: west}]
  providerConfig:
    apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    keystoneURL: https://keystone.example
    machineImages: [{name: linux, versions: [{version: 1.0.0, image: linux}]}]
    constraints:
      floatingPools: [{name: public}, {name: internal}, {name: "spare-*"}]
      loadBalancerProviders: [{name: amphora}, {name: f5}, {name: ovn}]
"#;

const PROJECT: &str = r#"---
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: shop, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
  volumeTypes: [{name: st1, class: standard}, {name: sc1, class: standard}, {name: io2, class: premium}]
"#;

const OTHER_PROJECT: &str = "---
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: lab, namespace: garden-lab}
spec: {parent: {kind: CloudProfile, name: aws}}
";

/// The text to replace, and its replacement.
type Edit = (&'static str, &'static str);

/// A risk, an edit that has it, and a second edit that has it for another entry.
const WITHDRAWALS: &[(&str, Edit, Edit)] = &[
    ("unavailable", ("1.34.2, class", "1.34.0, class"), ("1.34.1", "1.33.9")),
    // The same version in another profile is another entry.
    ("unavailable", ("1.34.2, class", "1.34.0, class"), (", {version: 1.34.2}", "")),
    (
        "unavailable",
        ("    - {version: 2.1.0, classification: deprecated, architectures: [amd64]}\n", ""),
        ("2.0.0", "2.0.1"),
    ),
    ("unavailable", ("m5.xlarge", "m6i.xlarge"), ("m5.2xlarge", "m6i.2xlarge")),
    ("unavailable", ("  - {name: gp2, class: standard}\n", ""), ("io1", "io3")),
    ("unavailable", (", {name: south}", ""), (", {name: west}", "")),
    ("unavailable", (", {name: eu-b}", ""), (", {name: eu-c}", "")),
    ("unavailable", (", {name: audited}", ""), (", {name: sovereign}", "")),
    ("unavailable", (", {name: \"spare-*\"}", ""), (", {name: internal}", "")),
    ("unavailable", (", {name: f5}", ""), (", {name: ovn}", "")),
    (
        "unavailable",
        ("  type: openstack\n", "  type: openstack\n  limits: {maxNodesTotal: 400}\n"),
        (", {name: west}", ""),
    ),
    ("unavailable", ("{name: st1, class: standard}, ", ""), ("{name: sc1, class: standard}, ", "")),
    ("unavailable", (PROJECT, ""), (OTHER_PROJECT, "")),
    ("artifactChanged", ("ami-0b000001", "ami-0b000009"), ("ami-0a000001", "ami-0a000009")),
    (
        "forcedUpgrade",
        ("1.34.2, class", "1.34.2, expirationDate: '2020-01-01T00:00:00Z', class"),
        ("1.34.1, class", "1.34.1, expirationDate: '2020-01-01T00:00:00Z', class"),
    ),
];

const RELEASE: Edit = ("2.3.0, classification: preview", "2.3.0, classification: supported");

/// A risk, and the edits that lead to it.
const KNOWN_HARM: &[(&str, &[Edit])] = &[
    (
        "noUpgradePath",
        &[("1.34.3, class", "1.34.3, expirationDate: '2099-01-01T00:00:00Z', class")],
    ),
    ("wrongArchitecture", &[RELEASE, ("ami-0d000002", "ami-0d000001")]),
];

fn create_repository(settings: &str) -> Dir {
    let manifests = [PROFILES, PROJECT, OTHER_PROJECT].concat();
    let dir = Dir::with(&[("profiles.yaml", &manifests), (".cpcap.yaml", settings)]);
    commit(&dir);
    dir
}

#[track_caller]
fn edit(dir: &Dir, (old, new): Edit) {
    replace_in(dir, "profiles.yaml", old, new);
}

/// Pastes the acceptances that a command prints into the settings.
#[track_caller]
fn paste_acceptances(dir: &Dir, args: &[&str]) {
    let ran = dir.run(args);
    let output = ran.stdout + &ran.stderr;
    let items = output.lines().map(str::trim).filter(|line| line.starts_with("- {risk: "));
    let items: Vec<_> = items.collect();
    assert!(!items.is_empty() && items.iter().all(|item| item.contains("until: ")), "{output}");
    dir.write(".cpcap.yaml", format!("check:\n  accept:\n  {}\n", items.join("\n  ")));
    git(dir, &["commit", "-qm", "Accept", ".cpcap.yaml"]);
}

fn only(risk: &str) -> BTreeSet<String> {
    BTreeSet::from([risk.to_owned()])
}

#[test]
fn an_acceptance_covers_one_withdrawal_until_its_date() {
    for &(risk, first, second) in WITHDRAWALS {
        let dir = create_repository("{}");
        edit(&dir, first);
        assert_eq!(failures(&dir), only(risk), "{first:?}");
        paste_acceptances(&dir, &["check"]);
        assert_report(&dir, &[], "! Passed", "accepted: TEXT");
        assert_report(&dir, &["--now", "2098-01-01"], "✗ Failed", risk);
        edit(&dir, second);
        assert_eq!(failures(&dir), only(risk), "{second:?}");
    }
}

#[test]
fn an_allowed_withdrawal_gets_no_tick() {
    for &(risk, first, _) in WITHDRAWALS {
        let dir = create_repository("check: {allow-missing: [shoots]}");
        edit(&dir, first);
        assert_report(&dir, &[], "? Passed", risk);
    }
}

#[test]
fn known_harm_fails_until_it_is_accepted() {
    for &(risk, edits) in KNOWN_HARM {
        let dir = create_repository("check: {allow-missing: [shoots]}");
        for step in edits {
            edit(&dir, *step);
        }
        assert!(failures(&dir).contains(risk), "{risk}");
        dir.write(".cpcap.yaml", "{}");
        paste_acceptances(&dir, &["check", "--format", "markdown"]);
        assert_report(&dir, &[], "! Passed", "accepted: TEXT");
    }
}

#[test]
fn consecutive_upgrades_fail_with_and_without_shoots() {
    let expire =
        |version: &str, date: &str| format!("{version}, expirationDate: '{date}T00:00:00Z'}}");
    for (date, expected) in [("2098-01-01", 1), ("2098-01-02", 1), ("2098-01-03", 0)] {
        for shoot in [String::new(), fixture("shoot.yaml").replace("1.32.9", "1.31.7")] {
            let profile =
                fixture("profile.yaml").replace("1.31.7}", &expire("1.31.7", "2098-01-01"));
            let dir = Dir::with(&[("profiles.yaml", &profile), ("shoot.yaml", &shoot)]);
            commit(&dir);
            replace_in(&dir, "profiles.yaml", "1.32.9}", &expire("1.32.9", date));
            assert_eq!(
                Vec::from_iter(failures(&dir)),
                ["consecutiveUpgrades"][..expected],
                "{date}"
            );
        }
    }
}

#[test]
fn a_shoot_whose_profile_is_unknown_was_still_given() {
    let dir = create_repository("{}");
    let shoot = fixture("shoot.yaml");
    dir.write("shoot.yaml", format!("{}spec: ${{SPEC}}\n", shoot.split_once("spec:").unwrap().0));
    commit(&dir);
    edit(&dir, ("m5.xlarge", "m6i.xlarge"));
    let report = dir.run(&["check"]).stdout;
    assert!(report.starts_with("✗") && !report.contains("no Shoots were given"), "{report}");
}

#[test]
fn harmless_edits_pass() {
    for step in [
        RELEASE,
        ("Total: 500", "Total: 600"),
        ("1.34.2, class", "1.34.2, expirationDate: '2099-01-01T00:00:00Z', class"),
        (
            "    - {version: 1.35.2,",
            "    - {version: 1.35.1, classification: preview, expirationDate: '2099-01-01T00:00:00Z'}
    - {version: 1.35.2,",
        ),
    ] {
        let dir = create_repository("{}");
        edit(&dir, step);
        assert_eq!(failures(&dir), BTreeSet::new(), "{step:?}");
    }
}

#[test]
fn a_patch_may_inherit_a_dead_end_but_not_add_one() {
    let dir = create_repository("{}");
    let patch = "{version: 1.34.4, expirationDate: '2099-01-01T00:00:00Z'}, {version: 1.34.3}";
    edit(&dir, ("{version: 1.34.3}", patch));
    assert_eq!(failures(&dir), only("noUpgradePath"));
    commit(&dir);
    let patch = "{version: 1.34.5, expirationDate: '2099-01-01T00:00:00Z'}, {version: 1.34.4";
    edit(&dir, ("{version: 1.34.4", patch));
    assert_eq!(failures(&dir), BTreeSet::new());
}

#[test]
fn the_acceptance_that_retire_advises_passes_the_check() {
    let dir = create_repository("{}");
    let retire = ["retire", "kubernetes", "1.34.2", "-p", "aws", "--notice", "3d", "--write"];
    paste_acceptances(&dir, &retire);
    assert_report(&dir, &[], "! Passed", "accepted: Retire Kubernetes version 1.34.2");
}

#[test]
fn an_acceptance_of_entries_covers_no_known_shoot() {
    let settings = "check: {accept: [{risk: forcedUpgrade, entries: ['*'], reason: Unused}]}";
    let profile = fixture("profile.yaml");
    let shoot = fixture("shoot.yaml");
    let dir =
        Dir::with(&[("profile.yaml", &profile), ("shoot.yaml", &shoot), (".cpcap.yaml", settings)]);
    commit(&dir);
    let ran = dir.run(&["retire", "kubernetes", "1.32.9", "--notice", "3d", "--write"]);
    assert_eq!(failures(&dir), only("forcedUpgrade"), "{}", ran.stderr);
}
