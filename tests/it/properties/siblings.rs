//! The projects of one parent share results, but each gets the answers that it gets alone.

use serde_json::Value;

use crate::common::Dir;

const PROVIDER: &str =
    "apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1, kind: CloudProfileConfig";

/// The boot mode of each project's machine type, and the boot mode of its own version 4.0.0.
const PROJECTS: [(&str, Option<&str>); 6] = [
    ("legacy-bios", None),
    ("legacy-bios", Some("uefi")),
    ("uefi", None),
    ("legacy-bios", None),
    ("uefi", Some("uefi")),
    ("uefi", None),
];

fn machine_type(name: &str, mode: &str) -> String {
    format!(
        "{{name: {name}, cpu: '2', gpu: '0', memory: 8Gi, capabilities: {{bootMode: [{mode}]}}}}"
    )
}

fn provider_version(version: &str, mode: &str, ami: u8) -> String {
    format!(
        "{{version: {version}, capabilityFlavors: [{{\
         capabilities: {{architecture: [amd64], bootMode: [{mode}]}}, \
         regions: [{{name: eu, ami: ami-0000000000000000{ami}}}]}}]}}"
    )
}

/// Version 2.0.0 has the image `ami`.
fn parent(ami: u8) -> String {
    let types = [machine_type("old", "legacy-bios"), machine_type("new", "uefi")].join(", ");
    let images = [
        provider_version("1.0.0", "legacy-bios", 1),
        provider_version("2.0.0", "uefi", ami),
        provider_version("3.0.0", "uefi", 3),
    ]
    .join(", ");
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: aws}}
spec:
  type: aws
  regions: [{{name: eu, zones: [{{name: eu-a}}]}}]
  kubernetes: {{versions: [{{version: 1.35.0}}]}}
  machineCapabilities:
  - {{name: architecture, values: [amd64]}}
  - {{name: bootMode, values: [uefi, legacy-bios]}}
  machineTypes: [{types}]
  machineImages: [{{name: linux, versions: [{{version: 1.0.0}}, {{version: 2.0.0}}, {{version: 3.0.0}}]}}]
  providerConfig: {{{PROVIDER}, machineImages: [{{name: linux, versions: [{images}]}}]}}
"
    )
}

/// The project's own version, if it has one, has the image `ami`.
fn project(index: usize, ami: u8) -> String {
    let (mode, image_mode) = PROJECTS[index];
    let mut text = format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {{name: aws, namespace: garden-p{index}, labels: {{revision: r{ami}}}}}
spec:
  parent: {{kind: CloudProfile, name: aws}}
  machineTypes: [{}]
",
        machine_type(&format!("own{index}"), mode)
    );
    if let Some(mode) = image_mode {
        let version = provider_version("4.0.0", mode, ami);
        text += &format!(
            "  machineImages: [{{name: linux, versions: [{{version: 4.0.0, classification: preview, \
             cri: [{{name: containerd}}], \
             capabilityFlavors: [{{architecture: [amd64], bootMode: [{mode}]}}]}}]}}]
  providerConfig: {{{PROVIDER}, machineImages: [{{name: linux, versions: [{version}]}}]}}
"
        );
    }
    text
}

fn write_landscape(projects: &[usize]) -> Dir {
    let dir = Dir::new();
    for (side, ami) in [("old", 5), ("new", 7)] {
        dir.write(&format!("{side}/parent.yaml"), parent(ami));
        for &index in projects {
            dir.write(&format!("{side}/p{index}.yaml"), project(index, ami + 1));
        }
    }
    dir
}

fn assert_equal_alone(answer: fn(&Dir, usize) -> String) {
    let all = Vec::from_iter(0..PROJECTS.len());
    let together = write_landscape(&all);
    let lint = together.run(&["lint", "new", "-f", "compact"]).stdout;
    assert!(!lint.contains("error["), "{lint}");
    for index in all {
        assert_eq!(answer(&together, index), answer(&write_landscape(&[index]), index), "{index}");
    }
}

#[test]
fn a_machine_type_runs_as_many_versions_as_without_siblings() {
    assert_equal_alone(|dir, index| {
        let table = dir.run(&["table", "new"]).stdout;
        let own = format!("own{index}");
        let line = table.lines().find(|line| line.contains(&own));
        let line = line.unwrap_or_else(|| panic!("{table}"));
        let (mode, own_mode) = PROJECTS[index];
        let running = if mode == "uefi" { 2 } else { 1 } + usize::from(own_mode == Some(mode));
        let versions = 3 + usize::from(own_mode.is_some());
        assert!(line.contains(&format!("{running} of {versions}")), "{table}");
        line[line.find(&own).unwrap()..].to_owned()
    });
}

#[test]
fn an_edit_changes_the_same_provider_images_as_without_siblings() {
    assert_equal_alone(|dir, index| {
        let report = dir.run(&["diff", "old", "new", "-f", "json"]).stdout;
        let report: Value = serde_json::from_str(&report).unwrap();
        let mut objects = report["objects"].as_array().unwrap().iter();
        let namespace = format!("garden-p{index}");
        let object = objects.find(|object| object["namespace"] == *namespace).unwrap();
        let impacts = object["impacts"].to_string();
        // Only a machine type with UEFI runs the versions whose images change.
        assert_eq!(
            impacts.contains(&format!("own{index}")),
            PROJECTS[index].0 == "uefi",
            "{impacts}"
        );
        impacts
    });
}
