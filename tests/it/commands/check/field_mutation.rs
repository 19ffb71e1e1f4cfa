//! Changes each field of a wrapper, and omits each field of a new image version.

use super::mutation::mutate;
use super::{commit, fixture, report_with};
use crate::common::Dir;

/// `PROFILE` stands for a CloudProfile, and `SPEC` for its `spec`.
const WRAPPERS: [&str; 4] = [
    "apiVersion: cloudprofilesync.cobaltcore.dev/v1alpha1
kind: ManagedCloudProfile
metadata:
  annotations:
    owner: platform
  name: aws
spec:
  machineImagesPaused: false
  machineImageUpdates:
  - imageName: gardenlinux
    source:
      glance:
        namePrefix: gardenlinux-
        keepLatest: 3
        regions:
        - north
  kubernetesUpdate:
    expirationThreshold: 24h
  garbageCollection:
    enabled: true
  cloudProfile:
SPEC",
    "apiVersion: kubernetes.crossplane.io/v1alpha2
kind: Object
metadata:
  name: profile
spec:
  deletionPolicy: Orphan
  managementPolicies:
  - Observe
  providerConfigRef:
    name: garden
  forProvider:
    manifest:
PROFILE",
    "apiVersion: v1
kind: Secret
metadata:
  name: profile
  namespace: garden
type: Opaque
stringData:
  profile.yaml: |
PROFILE",
    "apiVersion: v1
kind: ConfigMap
metadata:
  name: profile
  labels:
    deploy: garden
immutable: false
data:
  profile.yaml: |
PROFILE",
];

fn check(old: &str, new: &str) -> String {
    let dir = Dir::with(&[("a.yaml", old)]);
    commit(&dir);
    dir.write("a.yaml", new);
    report_with(&dir, &[])
}

#[test]
fn each_field_of_a_wrapper_is_a_change_to_review() {
    let profile = fixture("profile.yaml");
    let indent =
        |text: &str| text.lines().flat_map(|line| ["      ", line, "\n"]).collect::<String>();
    let fill = |wrapper: &str| {
        let (_, spec) = profile.split_once("\nspec:\n").unwrap();
        wrapper.replace("PROFILE", &indent(&profile)).replace("SPEC", &indent(spec))
    };
    for wrapper in WRAPPERS {
        let old = fill(wrapper);
        // The name of a ManagedCloudProfile is that of its profile.
        let lines = wrapper.lines().filter(|line| *line != "  name: aws");
        for (line, mutated) in lines.filter_map(|line| Some((line, mutate(line)?))) {
            let report = check(&old, &fill(&wrapper.replacen(line, &mutated, 1)));
            assert!(
                report.starts_with('?') && report.contains("whose effect on the Gardener objects"),
                "{mutated}: {report}"
            );
        }
        let report = check(&old, &format!("# A comment.\n{old}"));
        assert!(report.starts_with('✓'), "{report}");
    }
}

#[test]
fn each_field_that_a_new_image_version_omits_is_named() {
    const FIELDS: &str = "classification: preview, architectures: [amd64, arm64], \
        cri: [{name: containerd, containerRuntimes: [{type: gvisor}]}], \
        inPlaceUpdates: {supported: true, minVersionForUpdate: 1.0.0}, \
        kubeletVersionConstraint: '>= 1.34'";
    let profile = |added: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: example}}
spec:
  type: example
  kubernetes: {{versions: [{{version: 1.34.1}}, {{version: 1.33.4}}]}}
  machineTypes:
  - {{name: small, cpu: '2', gpu: '0', memory: 8Gi}}
  - {{name: ampere, cpu: '2', gpu: '0', memory: 8Gi, architecture: arm64}}
  regions: [{{name: eu}}]
  machineImages:
  - name: linux
    versions:
    {added}
    - {{version: 1.1.0, {FIELDS}}}
    - {{version: 1.0.0, architectures: [amd64, arm64]}}
"
        )
    };
    let release =
        |fields: &str| check(&profile(""), &profile(&format!("- {{version: 1.2.0, {fields}}}")));
    assert!(release(FIELDS).starts_with('✓'), "{}", release(FIELDS));
    for (omitted, name) in [
        ("classification: preview, ", "1.2.0"),
        ("architectures: [amd64, arm64], ", "ampere"),
        ("cri: [{name: containerd, containerRuntimes: [{type: gvisor}]}], ", "runtime gvisor"),
        (", containerRuntimes: [{type: gvisor}]", "runtime gvisor"),
        ("inPlaceUpdates: {supported: true, minVersionForUpdate: 1.0.0}, ", "in-place updates"),
        ("supported: true, ", "in-place updates"),
        (", minVersionForUpdate: 1.0.0", "minVersionForUpdate"),
        (", kubeletVersionConstraint: '>= 1.34'", "kubelet constraint"),
    ] {
        let report = release(&FIELDS.replace(omitted, ""));
        assert!(!report.starts_with('✓') && report.contains(name), "{omitted}: {report}");
    }
}
