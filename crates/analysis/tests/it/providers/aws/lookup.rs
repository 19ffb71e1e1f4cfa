//! AWS: AMI lookup for workers.

use super::{FLAVOR, IMAGE, REGION, config, core};
use crate::providers::run::look_up;
use crate::providers::validator;

fn machine_types(core: &str) -> String {
    format!(
        "{core}  machineTypes: [{{name: any}}, {{name: arm, architecture: arm64}}, {{name: bios, \
         capabilities: {{architecture: [amd64], boot: [bios]}}}}]\n"
    )
}

fn worker<'a>(region: &'a str, machine_type: &'a str) -> [&'a str; 5] {
    ["gl", "1.0.0", region, machine_type, "amd64"]
}

#[test]
fn lookup_reports_what_is_missing() {
    let core = machine_types(IMAGE);
    let find = |worker| look_up("aws", &core, REGION, worker);
    assert_eq!(find(worker("eu", "any")), "ami ami-1 {architecture: [amd64]}");
    assert_eq!(find(["other", "1.0.0", "eu", "any", "amd64"]), "no image");
    assert_eq!(find(["gl", "1.0", "eu", "any", "amd64"]), "no version");
    assert_eq!(find(worker("us", "any")), "only elsewhere");
    assert_eq!(find(worker("eu", "none")), "unknown machine type");
    assert_eq!(
        find(["gl", "1.0.0", "eu", "any", "arm64"]),
        r#"incompatible in [["architecture"]]"#
    );
}

#[test]
fn lookup_uses_the_last_mapping_of_a_region() {
    let twice = config("regions: [{name: eu, ami: a}, {name: eu, ami: b}]");
    assert_eq!(
        look_up("aws", &machine_types(IMAGE), &twice, worker("eu", "any")),
        "ami b {architecture: [amd64]}"
    );
    let flavor = "capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: \
        [{name: eu, ami: a}, {name: eu, ami: b}]}]";
    let core = machine_types(&core("capabilityFlavors: [{architecture: [amd64]}]"));
    assert_eq!(
        look_up("aws", &core, &config(flavor), worker("eu", "any")),
        "ami b {architecture: [amd64]}"
    );
}

#[test]
fn lookup_merges_duplicate_versions_and_tries_the_next_image() {
    let core = machine_types(IMAGE);
    let entries = "    machineImages: \
        [{name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: a}]}, \
        {version: 1.0.0, regions: [{name: eu, ami: b, architecture: arm64}]}]}]\n";
    assert_eq!(
        look_up("aws", &core, entries, worker("eu", "any")),
        "ami a {architecture: [amd64]}"
    );
    assert_eq!(
        look_up("aws", &core, entries, ["gl", "1.0.0", "eu", "any", "arm64"]),
        "ami b {architecture: [arm64]}"
    );
    let images = "    machineImages: \
        [{name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: a}]}]}, \
        {name: gl, versions: [{version: 1.0.0, regions: [{name: us, ami: b}]}]}]\n";
    assert_eq!(look_up("aws", &core, images, worker("us", "any")), "ami b {architecture: [amd64]}");
}

#[test]
fn a_flavor_without_an_architecture_is_unusable() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}]\n  machineTypes: \
        [{name: any}]\n\x20 machineImages: [{name: gl, versions: [{version: 1.0.0}]}]\n";
    let flavors = config("capabilityFlavors: [{regions: [{name: eu, ami: a}]}]");
    assert!(validator("aws", core, &flavors).is_empty());
    assert_eq!(look_up("aws", core, &flavors, worker("eu", "any")), "no architecture");
    let message = config(&format!("capabilityFlavors: [{FLAVOR}]"));
    assert_eq!(
        look_up("aws", core, &message, worker("eu", "any")),
        "ami ami-1 {architecture: [amd64]}"
    );
}

#[test]
fn equal_flavors_are_ambiguous() {
    let core = machine_types(&core("capabilityFlavors: [{architecture: [amd64]}]"));
    let twice = config(&format!("capabilityFlavors: [{FLAVOR}, {FLAVOR}]"));
    assert_eq!(look_up("aws", &core, &twice, worker("eu", "any")), "2 flavors alike");
}

#[test]
fn lookup_defaults_to_the_pool_architecture() {
    let core = core("capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]");
    let core = format!("{core}  machineTypes: [{{name: uefi, capabilities: {{boot: [uefi]}}}}]\n");
    let flavor = |architecture: &str, ami: &str| {
        format!(
            "{{capabilities: {{architecture: [{architecture}]}}, regions: [{{name: eu, ami: \
             {ami}}}]}}"
        )
    };
    let config =
        config(&format!("capabilityFlavors: [{}, {}]", flavor("amd64", "a"), flavor("arm64", "b")));
    assert_eq!(
        look_up("aws", &core, &config, worker("eu", "uefi")),
        "ami a {architecture: [amd64]}"
    );
    assert_eq!(
        look_up("aws", &core, &config, ["gl", "1.0.0", "eu", "uefi", "arm64"]),
        "ami b {architecture: [arm64]}"
    );
}

#[test]
fn a_region_may_lack_the_better_flavor() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}, \
        {name: boot, values: [uefi, bios]}]\n  machineTypes: [{name: any}]\n\x20 machineImages: \
        [{name: gl, versions: [{version: 1.0.0}]}]\n";
    let flavors = config(
        "capabilityFlavors: [{capabilities: {architecture: [amd64], boot: [uefi]}, regions: \
         [{name: eu, ami: a}]}, {capabilities: {architecture: [amd64], boot: [bios]}, regions: \
         [{name: eu, ami: b}, {name: us, ami: c}]}]",
    );
    assert_eq!(
        look_up("aws", core, &flavors, worker("eu", "any")),
        "ami a {architecture: [amd64], boot: [uefi]}"
    );
    assert_eq!(
        look_up("aws", core, &flavors, worker("us", "any")),
        "ami c {architecture: [amd64], boot: [bios]}"
    );
}

#[test]
fn values_are_compared_one_capability_at_a_time() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}, \
        {name: c1, values: [a, b]}, {name: c2, values: [x, z]}]\n\x20 machineTypes: \
        [{name: any}]\n  machineImages: [{name: gl, versions: [{version: 1.0.0}]}]\n";
    let flavors = config(
        "capabilityFlavors: [{capabilities: {architecture: [amd64], c1: [a], c2: [x]}, regions: \
         [{name: eu, ami: f1}]}, {capabilities: {architecture: [amd64], c1: [a, b], c2: [z]}, \
         regions: [{name: eu, ami: f2}]}]",
    );
    assert_eq!(
        look_up("aws", core, &flavors, worker("eu", "any")),
        "ami f2 {architecture: [amd64], c1: [a, b], c2: [z]}"
    );
}

#[test]
fn lookup_treats_architecture_ignore_as_unset() {
    assert_eq!(
        look_up(
            "aws",
            &machine_types(IMAGE),
            &config("regions: [{name: eu, ami: a, architecture: ignore}]"),
            worker("eu", "any")
        ),
        "ami a {architecture: [amd64]}"
    );
}
