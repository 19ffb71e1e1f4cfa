//! GCP extension rules for validating and merging NamespacedCloudProfiles.

use serde_json::Value;

use super::{ARM64, FLAVOR, IMAGE, OLD};
use crate::providers::run::{merged, mutated_child, pointed_in_child};
use crate::providers::{VOCABULARY, child_validator};

const AT: &str = "spec.providerConfig.machineImages";

/// Whether the parent defines `machineCapabilities`.
#[derive(Clone, Copy)]
enum Format {
    Legacy,
    Capabilities,
}

/// The spec and `providerConfig` of a parent with `gl@1.0.0`.
fn parent(format: Format) -> (String, String) {
    let spec = match format {
        Format::Legacy => IMAGE.to_owned(),
        Format::Capabilities => format!("{VOCABULARY}{IMAGE}"),
    };
    (spec, super::config(OLD))
}

/// The errors of a child under the parent.
#[track_caller]
fn child(format: Format, core: &str, config: &str) -> Vec<String> {
    let (parent_core, parent_config) = parent(format);
    child_validator("gcp", &parent_core, &parent_config, core, config)
}

/// An image with one version in `spec.machineImages`.
fn child_image(image: &str, fields: &str) -> String {
    format!("  machineImages: [{{name: {image}, versions: [{{version: 2.0.0, {fields}}}]}}]\n")
}

/// The `providerConfig` entries for that version.
fn child_config(image: &str, entries: &[&str]) -> String {
    let entries: Vec<String> =
        entries.iter().map(|fields| format!("{{version: 2.0.0, {fields}}}")).collect();
    format!("    machineImages: [{{name: {image}, versions: [{}]}}]\n", entries.join(", "))
}

/// Replaces the child's version with the parent's.
fn with_parent_version(text: &str) -> String {
    text.replace("2.0.0", "1.0.0")
}

const LISTED: &str = "architectures: [amd64]";
const AMD64_FLAVORS: &str =
    "capabilityFlavors: [{image: x, capabilities: {architecture: [amd64]}}]";
const ARM64_FLAVORS: &str =
    "capabilityFlavors: [{image: x, capabilities: {architecture: [arm64]}}]";

#[test]
fn missing_config_is_treated_as_empty() {
    assert!(child(Format::Legacy, "", "").is_empty());
    assert!(child(Format::Capabilities, "", "    machineImages: []\n").is_empty());
}

#[test]
fn provider_images_are_validated() {
    let found =
        child(Format::Legacy, &child_image("gl", LISTED), &child_config("gl", &["image: ''"]));
    assert_eq!(found, [format!("FieldValueRequired {AT}[0].versions[0].image")]);
    // Validation uses the parent's capability definitions.
    let found = child(
        Format::Capabilities,
        &child_image("gl", LISTED),
        &child_config("gl", &[AMD64_FLAVORS]),
    );
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn unmapped_image() {
    assert_eq!(
        child(Format::Legacy, &child_image("other", LISTED), ""),
        [format!("FieldValueRequired {AT}")]
    );
    assert!(
        child(Format::Legacy, &child_image("other", LISTED), &child_config("other", &[OLD]))
            .is_empty()
    );
}

#[test]
fn unmapped_version() {
    assert_eq!(
        child(Format::Capabilities, &child_image("gl", LISTED), ""),
        [format!("FieldValueRequired {AT}")]
    );
    assert!(
        child(Format::Capabilities, &child_image("gl", LISTED), &child_config("gl", &[OLD]))
            .is_empty()
    );
}

#[test]
fn version_of_the_parent_is_not_compared() {
    assert!(
        child(Format::Capabilities, &with_parent_version(&child_image("gl", LISTED)), "")
            .is_empty()
    );
    // It is not compared even if it has an entry, although that entry is forbidden.
    let found = child(
        Format::Capabilities,
        &with_parent_version(&child_image("gl", LISTED)),
        &with_parent_version(&child_config("gl", &[ARM64_FLAVORS])),
    );
    assert_eq!(found, [format!("FieldValueForbidden {AT}[0].versions[0]")]);
}

#[test]
fn legacy_missing_architecture() {
    assert_eq!(
        child(Format::Legacy, &child_image("gl", LISTED), ""),
        [format!("FieldValueRequired {AT}")]
    );
    let core = child_image("gl", "architectures: [amd64, arm64]");
    assert_eq!(
        child(Format::Legacy, &core, &child_config("gl", &[OLD])),
        [format!("FieldValueRequired {AT}")]
    );
    let (parent_core, parent_config) = parent(Format::Legacy);
    let at = pointed_in_child(
        "gcp",
        [&parent_core, &core],
        [&parent_config, &child_config("gl", &[OLD])],
    );
    assert_eq!(at, ["arm64"]);
    assert!(child(Format::Legacy, &core, &child_config("gl", &[OLD, ARM64])).is_empty());
}

#[test]
fn excess_flavor_of_the_first_entry_with_flavors() {
    let core = child_image("gl", "capabilityFlavors: [{architecture: [amd64]}]");
    let two = format!(
        "capabilityFlavors: [{FLAVOR}, {{image: x, capabilities: {{architecture: [arm64]}}}}]"
    );
    assert_eq!(
        child(Format::Capabilities, &core, &child_config("gl", &[&two])),
        [format!("FieldValueForbidden {AT}")]
    );
    assert!(child(Format::Capabilities, &core, &child_config("gl", &[AMD64_FLAVORS])).is_empty());
    // Others are not checked.
    assert!(
        child(Format::Capabilities, &core, &child_config("gl", &[AMD64_FLAVORS, ARM64_FLAVORS]))
            .is_empty()
    );
}

#[test]
fn missing_flavor() {
    let core =
        child_image("gl", "capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]");
    assert_eq!(
        child(Format::Capabilities, &core, &child_config("gl", &[AMD64_FLAVORS])),
        [format!("FieldValueRequired {AT}")]
    );
    let both = format!(
        "capabilityFlavors: [{{image: x, capabilities: {{architecture: [arm64]}}}}, {FLAVOR}]"
    );
    assert!(child(Format::Capabilities, &core, &child_config("gl", &[&both])).is_empty());
}

#[test]
fn excess_architecture_of_the_legacy_format() {
    let core = child_image("gl", "capabilityFlavors: [{architecture: [amd64]}]");
    assert_eq!(
        child(Format::Capabilities, &core, &child_config("gl", &[OLD, ARM64])),
        [format!("FieldValueForbidden {AT}")]
    );
    let (parent_core, parent_config) = parent(Format::Capabilities);
    let at = pointed_in_child(
        "gcp",
        [&parent_core, &core],
        [&parent_config, &child_config("gl", &[OLD, ARM64])],
    );
    assert_eq!(at, ["arm64"]);
    assert!(child(Format::Capabilities, &core, &child_config("gl", &[OLD])).is_empty());
    // Versions of the parent too.
    let found = child(
        Format::Capabilities,
        &with_parent_version(&core),
        &with_parent_version(&child_config("gl", &[ARM64])),
    );
    assert_eq!(
        found,
        [format!("FieldValueForbidden {AT}"), format!("FieldValueForbidden {AT}[0].versions[0]")]
    );
}

#[test]
fn missing_architecture_of_the_legacy_format() {
    let core =
        child_image("gl", "capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]");
    assert_eq!(
        child(Format::Capabilities, &core, &child_config("gl", &[OLD])),
        [format!("FieldValueRequired {AT}")]
    );
    assert!(child(Format::Capabilities, &core, &child_config("gl", &[OLD, ARM64])).is_empty());
}

#[test]
fn version_is_in_the_parent() {
    let found = child(
        Format::Legacy,
        &with_parent_version(&child_image("gl", LISTED)),
        &with_parent_version(&child_config("gl", &[OLD])),
    );
    assert_eq!(found, [format!("FieldValueForbidden {AT}[0].versions[0]")]);
    assert!(
        child(Format::Legacy, &child_image("gl", LISTED), &child_config("gl", &[OLD])).is_empty()
    );
}

#[test]
fn image_not_in_the_child() {
    assert_eq!(
        child(Format::Legacy, "", &child_config("other", &[OLD])),
        [format!("FieldValueRequired {AT}[0]")]
    );
    assert!(
        child(Format::Legacy, &child_image("other", LISTED), &child_config("other", &[OLD]))
            .is_empty()
    );
}

#[test]
fn version_not_in_the_child() {
    let core = "  machineImages: [{name: other, versions: []}]\n";
    let invalid = format!("FieldValueInvalid {AT}[0].versions[0]");
    // Under a legacy parent, it is also reported as an extra entry.
    assert_eq!(
        child(Format::Legacy, core, &child_config("other", &[OLD])),
        [format!("FieldValueForbidden {AT}"), invalid.clone()]
    );
    assert_eq!(child(Format::Capabilities, core, &child_config("other", &[OLD])), [invalid]);
}

#[test]
fn legacy_excess_architecture() {
    let config = child_config("gl", &[OLD, ARM64]);
    assert_eq!(
        child(Format::Legacy, &child_image("gl", LISTED), &config),
        [format!("FieldValueForbidden {AT}")]
    );
    assert!(
        child(Format::Legacy, &child_image("gl", "architectures: [arm64, amd64]"), &config)
            .is_empty()
    );
}

#[test]
fn omitted_legacy_architectures_make_every_entry_extra() {
    let found =
        child(Format::Legacy, &child_image("gl", "architectures: []"), &child_config("gl", &[OLD]));
    assert_eq!(found, [format!("FieldValueForbidden {AT}")]);
}

#[test]
fn mutator_writes_the_flavors_of_a_child() {
    let (core, config) = parent(Format::Capabilities);
    let child_core = child_image("gl", "architectures: [arm64]");
    let found = mutated_child(
        "gcp",
        [&core, &child_core],
        [&config, &child_config("gl", &[AMD64_FLAVORS])],
    );
    assert_eq!(found, ["gl@2.0.0 {architecture: [amd64]}"]);
    let (core, config) = parent(Format::Legacy);
    assert_eq!(
        mutated_child("gcp", [&core, &child_core], [&config, &child_config("gl", &[OLD])]),
        ["gl@2.0.0 "]
    );
}

#[test]
fn merging_appends_duplicate_versions() {
    let (core, config) = parent(Format::Legacy);
    let images = merged(
        "gcp",
        [&core, ""],
        [&config, &with_parent_version(&child_config("gl", &["image: x", ARM64]))],
    );
    let versions: Vec<String> =
        images[0]["versions"].as_array().unwrap().iter().map(Value::to_string).collect();
    assert_eq!(
        versions,
        [
            r#"{"architecture":"amd64","image":"i/amd64","version":"1.0.0"}"#,
            r#"{"architecture":"amd64","image":"x","version":"1.0.0"}"#,
            r#"{"architecture":"arm64","image":"i/arm64","version":"1.0.0"}"#
        ]
    );
}

#[test]
fn merging_fills_in_the_architecture_of_the_legacy_format_only() {
    let (core, config) = parent(Format::Capabilities);
    let images = merged("gcp", [&core, ""], [&config, &child_config("gl", &[AMD64_FLAVORS])]);
    assert_eq!(images[0]["versions"][0]["architecture"], "amd64");
    assert_eq!(
        images[0]["versions"][1].to_string(),
        r#"{"capabilityFlavors":[{"capabilities":{"architecture":["amd64"]},"image":"x"}],"image":"","version":"2.0.0"}"#
    );
}
