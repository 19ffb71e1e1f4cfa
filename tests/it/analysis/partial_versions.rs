//! Shoots with an omitted version may run any version that the API server once defaulted it to. A
//! prefix is resolved again by every apply.

use serde_json::Value;

use crate::common::Dir;
use crate::common::diff::json;

const PROFILE: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.0, classification: preview}
    - {version: 1.34.1, classification: supported}
    - {version: 1.33.1, classification: supported}
    - {version: 1.33.0, classification: deprecated}
    - {version: 1.32.9, classification: supported}
    - {version: 1.32.5, classification: deprecated}
  machineImages:
  - name: gl
    updateStrategy: minor
    versions:
    - {version: 2.0.1, architectures: [amd64], cri: [{name: containerd}]}
    - {version: 1.5.0, architectures: [amd64], cri: [{name: containerd}]}
    - {version: 1.4.0, architectures: [amd64], cri: [{name: containerd}]}
    - {version: \"12.0\", architectures: [amd64], cri: [{name: containerd}]}
    - {version: 12.0.1, architectures: [amd64], cri: [{name: containerd}]}
  machineTypes: [{name: small, cpu: \"2\", gpu: \"0\", memory: 8Gi, architecture: amd64}]
  regions: [{name: eu}]
";

fn shoot(kubernetes: &str, image: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {{name: web, namespace: garden-a}}
spec:
  cloudProfile: {{kind: CloudProfile, name: example}}
  region: eu
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - {{name: w, machine: {{type: small, image: {{name: gl{image}}}}}, minimum: 1, maximum: 2}}
  kubernetes: {{{kubernetes}}}
"
    )
}

/// The profile without a version.
fn without(version: &str) -> String {
    let is_it = |line: &&str| line.trim_start().starts_with(&format!("- {{version: {version},"));
    assert_eq!(PROFILE.lines().filter(is_it).count(), 1, "{version}");
    let rest = PROFILE.lines().filter(|line| !is_it(line));
    rest.map(|line| format!("{line}\n")).collect()
}

/// The verdict for removing a version, and whether `uses` marks it as possibly used.
fn check_removal(shoot: &str, version: &str) -> (String, bool) {
    let report = json(PROFILE, &without(version), &[("shoot.yaml", shoot)]);
    let reasons = report["notKnown"].as_array().unwrap();
    for reason in reasons {
        assert_eq!(reason["reason"], "unnamedVersions", "{report:#}");
        let message = reason["message"].as_str().unwrap();
        assert!(message.contains(version.trim_matches('"')), "{message}");
    }
    let verdict = report["verdict"].as_str().unwrap().to_owned();
    assert_eq!(!reasons.is_empty(), verdict == "notKnown", "{report:#}");
    let dir = Dir::with(&[("profile.yaml", PROFILE), ("shoot.yaml", shoot)]);
    let ran = dir.run(&["uses", "-f", "json", "."]);
    let uses: Value = serde_json::from_str(&ran.stdout).unwrap();
    let entries = uses["profiles"][0]["entries"].as_array().unwrap();
    let entry = entries
        .iter()
        .find(|entry| entry["name"] == version.trim_matches('"') && entry["presence"] == "listed");
    (verdict, entry.unwrap()["mayBeUsed"] == true)
}

const ACCEPTED: (&str, bool) = ("accepted", false);
const REJECTED: (&str, bool) = ("refused", false);
/// Applying the old revision has moved the Shoot on. `uses` does not assume that it was applied.
const SUPERSEDED: (&str, bool) = ("accepted", true);
const UNKNOWN: (&str, bool) = ("notKnown", true);

#[test]
fn a_kubernetes_prefix_may_be_any_matching_version() {
    for (written, version, expected) in [
        ("version: 1.33.1", "1.33.0", ACCEPTED),
        ("version: 1.32.5", "1.32.5", REJECTED),
        ("version: '1.32'", "1.32.5", SUPERSEDED),
        ("version: '1.32'", "1.32.9", REJECTED),
        ("version: '1.32'", "1.33.0", ACCEPTED),
        ("version: '1'", "1.32.9", SUPERSEDED),
        ("version: '1'", "1.34.1", REJECTED),
        ("version: ''", "1.32.9", UNKNOWN),
        ("", "1.32.9", UNKNOWN),
        ("", "1.33.0", UNKNOWN),
        // Unless there are exactly two components, only the first is compared.
        ("version: 1.33.0.0", "1.32.9", SUPERSEDED),
        ("version: '1.'", "1.32.9", SUPERSEDED),
        // A preview version is never a default.
        ("", "1.34.0", ACCEPTED),
    ] {
        let shoot = shoot(written, ", version: 2.0.1");
        let (verdict, may) = check_removal(&shoot, version);
        assert_eq!((&*verdict, may), expected, "{written}: {version}");
        let dir = Dir::with(&[("profile.yaml", PROFILE), ("shoot.yaml", &shoot)]);
        let line = ["retire", "kubernetes", version, "-p", ".", "--now", "2026-12-01"];
        let reported = dir.run(&line).stdout;
        let is_reported =
            reported.contains("Shoots with an omitted or partial version may also use it");
        assert_eq!(is_reported, may, "{written}: {version}: {reported}");
    }
}

#[test]
fn a_shoot_may_be_newer_than_its_prefix_resolves_to() {
    let shoot = shoot("version: '1.32'", ", version: 2.0.1");
    let deprecate = |profile: &str| {
        profile.replace("1.32.9, classification: supported", "1.32.9, classification: deprecated")
    };
    let support = |profile: &str| {
        deprecate(profile)
            .replace("1.32.5, classification: deprecated", "1.32.5, classification: supported")
    };
    // The prefix resolves to an older version, or to none.
    for edit in [&support as &dyn Fn(&str) -> String, &deprecate] {
        let old = edit(PROFILE);
        let new = edit(&without("1.32.9"));
        let report = json(&old, &new, &[("shoot.yaml", shoot.as_str())]);
        assert_ne!(report["verdict"], "accepted", "{report:#}");
    }
}

#[test]
fn an_image_prefix_may_be_any_matching_version() {
    for (written, version, expected) in [
        (", version: 2.0.1", "1.4.0", ACCEPTED),
        (", version: 1.4.0", "1.4.0", REJECTED),
        (", version: '1'", "1.4.0", SUPERSEDED),
        (", version: '1'", "1.5.0", REJECTED),
        (", version: '1'", "2.0.1", ACCEPTED),
        (", version: v1", "1.4.0", SUPERSEDED),
        (", version: 1.9.9.9", "1.4.0", SUPERSEDED),
        (", version: ''", "1.4.0", UNKNOWN),
        ("", "2.0.1", UNKNOWN),
        // The profile defines this exact version, so it is not a prefix. But maintenance updates it.
        (", version: '12.0'", "12.0.1", UNKNOWN),
        (", version: '12.0'", "\"12.0\"", REJECTED),
    ] {
        let (verdict, may) = check_removal(&shoot("version: 1.33.1", written), version);
        assert_eq!((&*verdict, may), expected, "{written}: {version}");
    }
}
