//! AWS extension rules for CloudProfile validation and mutation.

mod child;
mod lookup;

use cpcap_gardener::provider::part::{Undecodable, Webhook};

use super::run::{mutated, pointed, undecodable};
use super::{VOCABULARY, validator};

/// The images of a legacy profile.
const IMAGE: &str =
    "  machineImages: [{name: gl, versions: [{version: 1.0.0, architectures: [amd64]}]}]\n";
/// The matching `providerConfig` in legacy format.
const REGION: &str = "    machineImages: \
    [{name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: ami-1}]}]}]\n";
/// One provider flavor.
const FLAVOR: &str = "{capabilities: {architecture: [amd64]}, regions: [{name: eu, ami: ami-1}]}";

/// One version with these fields in `providerConfig`.
fn config(fields: &str) -> String {
    format!("    machineImages: [{{name: gl, versions: [{{version: 1.0.0, {fields}}}]}}]\n")
}

/// A profile with `machineCapabilities` and one image version with these fields.
fn core(fields: &str) -> String {
    format!(
        "{VOCABULARY}  machineImages: [{{name: gl, versions: [{{version: 1.0.0, {fields}}}]}}]\n"
    )
}

/// Validates a capability profile with one version that has `core_fields` in `spec.machineImages`
/// and `fields` in `providerConfig`.
#[track_caller]
fn both(core_fields: &str, fields: &str) -> Vec<String> {
    validator("aws", &core(core_fields), &config(fields))
}

#[test]
fn no_provider_config() {
    assert_eq!(validator("aws", IMAGE, ""), ["FieldValueRequired spec.providerConfig"]);
    assert_eq!(
        validator("aws", IMAGE, "  providerConfig: null\n"),
        ["FieldValueRequired spec.providerConfig"]
    );
}

#[test]
fn decoding_is_strict_and_needs_a_header() {
    let decode_error = |config: &str, webhook| undecodable("aws", config, webhook);
    let unknown = "    machineImages: [{name: gl, image: ami}]\n";
    for webhook in [Webhook::Mutator, Webhook::Validator] {
        assert_eq!(
            decode_error(unknown, webhook),
            Some(Undecodable::UnknownFields(vec!["machineImages[0].image".to_owned()]))
        );
        assert_eq!(
            decode_error(
                "    machineImages: [{name: gl, versions: [{version: 18.04}]}]\n",
                webhook
            ),
            Some(Undecodable::Value)
        );
        assert_eq!(decode_error(REGION, webhook), None);
    }
    let headless = "  providerConfig: {machineImages: []}\n";
    assert_eq!(decode_error(headless, Webhook::Validator), Some(Undecodable::Kind));
    assert_eq!(decode_error(headless, Webhook::Mutator), None);
    let header = |kind| {
        format!(
            "  providerConfig: {{apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1, \
             kind: {kind}}}\n"
        )
    };
    assert_eq!(decode_error(&header("WorkerConfig"), Webhook::Mutator), Some(Undecodable::Kind));
    assert_eq!(decode_error(&header("WorkerConfig"), Webhook::Validator), Some(Undecodable::Kind));
    assert_eq!(decode_error(&header("CloudProfileConfig"), Webhook::Validator), None);
}

#[test]
fn no_provider_images() {
    assert_eq!(
        validator("aws", IMAGE, "    machineImages: []\n"),
        [
            "FieldValueRequired spec.machineImages[0]",
            "FieldValueRequired spec.providerConfig.machineImages"
        ]
    );
    assert!(validator("aws", IMAGE, REGION).is_empty());
}

#[test]
fn name_empty() {
    let named = |name: &str| {
        format!(
            "    machineImages: [{{name: '{name}', versions: [{{version: 1.0.0, regions: [{{name: \
             eu, ami: a}}]}}]}}]\n"
        )
    };
    assert_eq!(
        validator("aws", "", &named("")),
        ["FieldValueRequired spec.providerConfig.machineImages[0].name"]
    );
    assert!(validator("aws", "", &named("gl")).is_empty());
}

#[test]
fn no_versions() {
    let found = validator("aws", "", "    machineImages: [{name: gl, versions: []}]\n");
    assert_eq!(found, ["FieldValueRequired spec.providerConfig.machineImages[0].versions"]);
    assert!(validator("aws", "", REGION).is_empty());
}

#[test]
fn version_empty() {
    for nothing in ["", "version: '', ", "version: null, "] {
        let found = validator(
            "aws",
            "",
            &format!(
                "    machineImages: [{{name: gl, versions: [{{{nothing}regions: [{{name: eu, ami: \
                 a}}]}}]}}]\n"
            ),
        );
        assert_eq!(
            found,
            ["FieldValueRequired spec.providerConfig.machineImages[0].versions[0].version"]
        );
    }
    assert!(validator("aws", "", REGION).is_empty());
}

#[test]
fn both_formats() {
    let amd64 = "capabilityFlavors: [{architecture: [amd64]}]";
    let fields = format!("regions: [{{name: '', ami: ''}}], capabilityFlavors: [{FLAVOR}]");
    // The contents of the formats are not checked.
    assert_eq!(
        both(amd64, &fields),
        ["FieldValueForbidden spec.providerConfig.machineImages[0].versions[0].regions"]
    );
    assert!(both(amd64, &format!("capabilityFlavors: [{FLAVOR}]")).is_empty());
    assert!(both(amd64, "regions: [{name: eu, ami: a}]").is_empty());
}

#[test]
fn flavors_must_match_capability_definitions() {
    let at = "spec.providerConfig.machineImages[0].versions[0].capabilityFlavors[0].capabilities";
    let found = |capabilities: &str| {
        let flavor = format!(
            "capabilityFlavors: [{{capabilities: {capabilities}, regions: [{{name: eu, ami: a}}]}}]"
        );
        validator("aws", VOCABULARY, &config(&flavor))
    };
    assert_eq!(
        found("{architecture: [amd64], disk: [nvme]}"),
        [format!("FieldValueNotSupported {at}")]
    );
    assert_eq!(
        found("{architecture: [amd64], boot: [uefi, grub]}"),
        [format!("FieldValueNotSupported {at}.boot[1]")]
    );
    for not_one in [
        "{}",
        "{architecture: []}",
        "{architecture: [amd64, arm64]}",
        "{architecture: [amd64, amd64]}",
    ] {
        assert_eq!(found(not_one), [format!("FieldValueInvalid {at}.architecture")], "{not_one}");
    }
    assert!(found("{architecture: [amd64], boot: [uefi]}").is_empty());
    assert!(found("{architecture: [amd64], boot: []}").is_empty());
}

#[test]
fn a_single_architecture_may_be_omitted() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}]\n";
    for any in ["{}", "{architecture: []}", "{architecture: [amd64, amd64]}"] {
        let flavor = format!(
            "capabilityFlavors: [{{capabilities: {any}, regions: [{{name: eu, ami: a}}]}}]"
        );
        assert!(validator("aws", core, &config(&flavor)).is_empty(), "{any}");
    }
}

#[test]
fn flavor_without_regions() {
    let found = |regions: &str| {
        validator(
            "aws",
            VOCABULARY,
            &config(&format!(
                "capabilityFlavors: [{{capabilities: {{architecture: [amd64]}}, regions: \
                 {regions}}}]"
            )),
        )
    };
    assert_eq!(
        found("[]"),
        ["FieldValueRequired \
             spec.providerConfig.machineImages[0].versions[0].capabilityFlavors[0].regions"]
    );
    assert!(found("[{name: eu, ami: a}]").is_empty());
}

#[test]
fn legacy_format_without_regions() {
    for core in ["", VOCABULARY] {
        let found = validator("aws", core, &config("regions: []"));
        assert_eq!(
            found,
            ["FieldValueRequired spec.providerConfig.machineImages[0].versions[0].regions"]
        );
        assert!(validator("aws", core, REGION).is_empty());
    }
}

#[test]
fn region_name_empty() {
    let at = "spec.providerConfig.machineImages[0].versions[0]";
    assert_eq!(
        validator("aws", "", &config("regions: [{name: '', ami: a}]")),
        [format!("FieldValueRequired {at}.regions[0].name")]
    );
    let flavor = |name| {
        format!(
            "capabilityFlavors: [{{capabilities: {{architecture: [amd64]}}, regions: [{{name: \
             '{name}', ami: a}}]}}]"
        )
    };
    let found = validator("aws", VOCABULARY, &config(&flavor("")));
    assert_eq!(found, [format!("FieldValueRequired {at}.capabilityFlavors[0].regions[0].name")]);
    assert!(validator("aws", VOCABULARY, &config(&flavor("eu"))).is_empty());
}

#[test]
fn ami_empty() {
    let at = "spec.providerConfig.machineImages[0].versions[0]";
    assert_eq!(
        validator("aws", "", &config("regions: [{name: eu}]")),
        [format!("FieldValueRequired {at}.regions[0].ami")]
    );
    let flavor = |ami| {
        format!(
            "capabilityFlavors: [{{capabilities: {{architecture: [amd64]}}, regions: [{{name: eu, \
             ami: '{ami}'}}]}}]"
        )
    };
    let found = validator("aws", VOCABULARY, &config(&flavor("")));
    assert_eq!(found, [format!("FieldValueRequired {at}.capabilityFlavors[0].regions[0].ami")]);
    assert!(validator("aws", VOCABULARY, &config(&flavor("anything"))).is_empty());
}

#[test]
fn architecture_in_the_regions_of_a_flavor() {
    let found = |architecture: &str| {
        let regions = format!("regions: [{{name: eu, ami: a{architecture}}}]");
        validator(
            "aws",
            VOCABULARY,
            &config(&format!(
                "capabilityFlavors: [{{capabilities: {{architecture: [amd64]}}, {regions}}}]"
            )),
        )
    };
    let at = "spec.providerConfig.machineImages[0].versions[0].capabilityFlavors[0].regions[0].architecture";
    assert_eq!(found(", architecture: amd64"), [format!("FieldValueForbidden {at}")]);
    assert_eq!(found(", architecture: ''"), [format!("FieldValueForbidden {at}")]);
    assert!(found("").is_empty());
}

#[test]
fn unknown_architecture() {
    let found = |architecture: &str| {
        validator("aws", "", &config(&format!("regions: [{{name: eu, ami: a{architecture}}}]")))
    };
    let at = "spec.providerConfig.machineImages[0].versions[0].regions[0].architecture";
    assert_eq!(found(", architecture: riscv"), [format!("FieldValueNotSupported {at}")]);
    // An explicit empty string does not default to amd64.
    assert_eq!(found(", architecture: ''"), [format!("FieldValueNotSupported {at}")]);
    assert!(found("").is_empty());
    assert!(found(", architecture: arm64").is_empty());
}

#[test]
fn capability_definitions_do_not_matter() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}]\n";
    assert!(
        validator("aws", core, &config("regions: [{name: eu, ami: a, architecture: arm64}]"))
            .is_empty()
    );
}

#[test]
fn flavors_without_capabilities() {
    let flavors = format!("capabilityFlavors: [{FLAVOR}]");
    let at = "spec.providerConfig.machineImages[0].versions[0]";
    let found = validator("aws", "", &config(&flavors));
    assert_eq!(
        found,
        [
            format!("FieldValueForbidden {at}.capabilityFlavors"),
            format!("FieldValueRequired {at}.regions")
        ]
    );
    let found =
        validator("aws", "", &config(&format!("regions: [{{name: eu, ami: a}}], {flavors}")));
    assert_eq!(found, [format!("FieldValueForbidden {at}.capabilityFlavors")]);
    assert!(validator("aws", VOCABULARY, &config(&flavors)).is_empty());
}

#[test]
fn image_not_in_provider_config() {
    let core = |image: &str| {
        format!(
            "{VOCABULARY}  machineImages: [{{name: {image}, versions: [{{version: 1.0.0, \
             capabilityFlavors: [{{architecture: [amd64]}}]}}]}}]\n"
        )
    };
    for config in [REGION, &config(&format!("capabilityFlavors: [{FLAVOR}]"))] {
        assert_eq!(
            validator("aws", &core("other"), config),
            ["FieldValueRequired spec.machineImages[0]"]
        );
        assert!(validator("aws", &core("gl"), config).is_empty());
    }
    assert_eq!(pointed("aws", &core("other"), REGION), ["other"]);
}

#[test]
fn images_without_versions_need_no_mapping() {
    assert!(
        validator("aws", "  machineImages: [{name: other, versions: []}]\n", REGION).is_empty()
    );
}

#[test]
fn version_not_in_provider_config() {
    let core = |version: &str| {
        format!(
            "{VOCABULARY}  machineImages: [{{name: gl, versions: [{{version: {version}, \
             capabilityFlavors: [{{architecture: [amd64]}}]}}]}}]\n"
        )
    };
    assert_eq!(
        validator("aws", &core("'1.0'"), REGION),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
    assert_eq!(
        validator("aws", &core("v1.0.0"), REGION),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
    assert!(validator("aws", &core("1.0.0"), REGION).is_empty());
}

#[test]
fn flavor_without_a_matching_provider_flavor() {
    let two = "capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]";
    let flavors = format!("capabilityFlavors: [{FLAVOR}]");
    assert_eq!(
        both(two, &flavors),
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[1]"]
    );
    assert!(both("capabilityFlavors: [{architecture: [amd64]}]", &flavors).is_empty());
    // Flavors are equal if they have the same values in any order.
    assert!(
        both("capabilityFlavors: [{architecture: [amd64], boot: [bios, uefi]}]", &flavors)
            .is_empty()
    );
    let found = both("capabilityFlavors: [{architecture: [amd64], boot: [uefi]}]", &flavors);
    assert_eq!(
        found,
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]"]
    );
}

#[test]
fn omitted_flavors_imply_one_with_all_values() {
    let found = both("cri: [{name: containerd}]", &format!("capabilityFlavors: [{FLAVOR}]"));
    assert_eq!(
        found,
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]"]
    );
}

#[test]
fn flavors_are_compared_even_if_regions_are_set() {
    let fields = format!(
        "regions: [{{name: eu, ami: a, architecture: arm64}}], capabilityFlavors: [{FLAVOR}]"
    );
    assert_eq!(
        both("capabilityFlavors: [{architecture: [arm64]}]", &fields),
        [
            "FieldValueForbidden spec.providerConfig.machineImages[0].versions[0].regions",
            "FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]",
        ]
    );
}

#[test]
fn architecture_without_region() {
    let fields = "regions: [{name: eu, ami: a}]";
    let flavors = |list: &str| format!("capabilityFlavors: {list}");
    let found = both(&flavors("[{architecture: [amd64]}, {architecture: [arm64]}]"), fields);
    assert_eq!(
        found,
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[1]"]
    );
    // Other capabilities do not matter, and every architecture of a flavor does.
    assert!(both(&flavors("[{architecture: [amd64], boot: [uefi]}]"), fields).is_empty());
    let found = both(&flavors("[{boot: [uefi]}]"), fields);
    assert_eq!(
        found,
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]"]
    );
    assert!(
        both(
            &flavors("[{boot: [uefi]}]"),
            "regions: [{name: eu, ami: a}, {name: us, ami: b, architecture: arm64}]"
        )
        .is_empty()
    );
}

#[test]
fn neither_format() {
    assert_eq!(
        both(
            "capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]",
            "regions: []"
        ),
        [
            "FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]",
            "FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[1]",
            "FieldValueRequired spec.providerConfig.machineImages[0].versions[0].regions",
        ]
    );
    assert!(
        both("capabilityFlavors: [{architecture: [amd64]}]", "regions: [{name: eu, ami: a}]")
            .is_empty()
    );
}

#[test]
fn legacy_version_not_in_provider_config() {
    let other = "    machineImages: \
        [{name: gl, versions: [{version: 2.0.0, regions: [{name: eu, ami: ami-1}]}]}]\n";
    assert_eq!(
        validator("aws", IMAGE, other),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
    assert!(validator("aws", IMAGE, REGION).is_empty());
}

#[test]
fn legacy_unknown_architecture() {
    let core = |list: &str| {
        format!(
            "  machineImages: [{{name: gl, versions: [{{version: 1.0.0, architectures: \
             {list}}}]}}]\n"
        )
    };
    assert_eq!(
        validator("aws", &core("[amd64, riscv]"), REGION),
        [
            "FieldValueNotSupported spec.machineImages[0].versions[0].architectures",
            "FieldValueRequired spec.machineImages[0].versions[0]"
        ]
    );
    assert!(validator("aws", &core("[amd64]"), REGION).is_empty());
}

#[test]
fn legacy_architecture_without_region() {
    let core = |list: &str| {
        format!(
            "  machineImages: [{{name: gl, versions: [{{version: 1.0.0, architectures: \
             {list}}}]}}]\n"
        )
    };
    assert_eq!(
        validator("aws", &core("[amd64, arm64]"), REGION),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
    assert_eq!(pointed("aws", &core("[amd64, arm64]"), REGION), ["arm64"]);
    assert!(validator("aws", &core("[amd64]"), REGION).is_empty());
    // Without architectures the server fills in amd64.
    assert!(
        validator("aws", "  machineImages: [{name: gl, versions: [{version: 1.0.0}]}]\n", REGION)
            .is_empty()
    );
    // Any region will do.
    let regions = config("regions: [{name: eu, ami: a}, {name: us, ami: b, architecture: arm64}]");
    assert!(validator("aws", &core("[amd64, arm64]"), &regions).is_empty());
}

#[test]
fn the_last_duplicate_entry_wins() {
    let twice = |first: &str, second: &str| {
        format!(
            "    machineImages: [{{name: gl, versions: [{{version: 1.0.0, regions: [{first}]}}, \
             {{version: 1.0.0, regions: [{second}]}}]}}]\n"
        )
    };
    let amd64 = "{name: eu, ami: a}";
    let arm64 = "{name: eu, ami: b, architecture: arm64}";
    assert!(validator("aws", IMAGE, &twice(arm64, amd64)).is_empty());
    assert_eq!(
        validator("aws", IMAGE, &twice(amd64, arm64)),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
    let images = |first: &str, second: &str| {
        let image = |region: &str| {
            format!("{{name: gl, versions: [{{version: 1.0.0, regions: [{region}]}}]}}")
        };
        format!("    machineImages: [{}, {}]\n", image(first), image(second))
    };
    assert!(validator("aws", IMAGE, &images(arm64, amd64)).is_empty());
    assert_eq!(
        validator("aws", IMAGE, &images(amd64, arm64)),
        ["FieldValueRequired spec.machineImages[0].versions[0]"]
    );
}

#[test]
fn errors_point_at_the_value_or_at_the_nearest_key() {
    let at = |fields: &str| pointed("aws", "", &config(fields));
    assert_eq!(at("regions: [{name: eu, ami: a, architecture: riscv}]"), ["riscv"]);
    assert_eq!(at("regions: [{name: eu, ami: ''}]"), ["''"]);
    assert_eq!(at("regions: [{name: eu}]"), ["name: eu"]);
    assert_eq!(at("regions: []"), ["regions"]);
    let flavor = config(
        "capabilityFlavors: [{capabilities: {architecture: [amd64], boot: [grub]}, regions: \
         [{name: eu, ami: a}]}]",
    );
    assert_eq!(pointed("aws", VOCABULARY, &flavor), ["grub"]);
}

#[test]
fn the_mutator_overwrites_flavors() {
    let two = core("capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]");
    assert_eq!(
        mutated("aws", &two, &config(&format!("capabilityFlavors: [{FLAVOR}]"))),
        ["gl@1.0.0 {architecture: [amd64]}"]
    );
    // Legacy profiles are not mutated.
    let legacy = "  machineImages: [{name: gl, versions: [{version: 1.0.0}]}]\n";
    assert_eq!(
        mutated("aws", legacy, &config(&format!("capabilityFlavors: [{FLAVOR}]"))),
        ["gl@1.0.0 "]
    );
}

#[test]
fn unused_provider_entries_are_accepted() {
    let extra = "    machineImages: \
        [{name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: a}, \
        {name: eu, ami: b, architecture: arm64}]}, \
        {version: 2.0.0, regions: [{name: eu, ami: a}]}]}, \
        {name: other, versions: [{version: 1.0.0, regions: [{name: xx, ami: a}]}]}]\n";
    assert!(validator("aws", IMAGE, extra).is_empty());
}

#[test]
fn regions_are_not_compared() {
    let core = format!(
        "{}  regions: [{{name: eu}}, {{name: us}}]\n",
        core("capabilityFlavors: [{architecture: [amd64]}]")
    );
    assert!(
        validator(
            "aws",
            &core,
            &config("regions: [{name: nowhere, ami: a}, {name: nowhere, ami: b}]")
        )
        .is_empty()
    );
}

#[test]
fn equal_flavors_are_accepted() {
    assert!(
        both(
            "capabilityFlavors: [{architecture: [amd64]}]",
            &format!("capabilityFlavors: [{FLAVOR}, {FLAVOR}]")
        )
        .is_empty()
    );
}

#[test]
fn an_empty_list_equals_only_an_empty_list() {
    let empty = "capabilityFlavors: [{capabilities: {architecture: [amd64], boot: []}, regions: \
        [{name: eu, ami: a}]}]";
    assert!(both("capabilityFlavors: [{architecture: [amd64], boot: []}]", empty).is_empty());
    let found = both("capabilityFlavors: [{architecture: [amd64]}]", empty);
    assert_eq!(
        found,
        ["FieldValueRequired spec.machineImages[0].versions[0].capabilityFlavors[0]"]
    );
}

#[test]
fn core_and_provider_flavors_have_different_syntax() {
    let bare = config("capabilityFlavors: [{architecture: [amd64]}]");
    let decode_error = undecodable("aws", &bare, Webhook::Validator);
    assert_eq!(
        decode_error,
        Some(Undecodable::UnknownFields(vec![
            "machineImages[0].versions[0].capabilityFlavors[0].architecture".to_owned()
        ]))
    );
}

#[test]
fn architecture_ignore_is_treated_as_unset() {
    assert!(
        validator("aws", IMAGE, &config("regions: [{name: eu, ami: a, architecture: ignore}]"))
            .is_empty()
    );
    let flavor = "capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: \
        [{name: eu, ami: a, architecture: ignore}]}]";
    assert!(both("capabilityFlavors: [{architecture: [amd64]}]", flavor).is_empty());
}

#[test]
fn mutator_copies_flavors_unchanged() {
    let flavors =
        "capabilityFlavors: [{capabilities: {boot: [grub, grub]}, regions: []}, {regions: []}]";
    assert_eq!(
        mutated("aws", &core("architectures: [amd64]"), &config(flavors)),
        ["gl@1.0.0 {boot: [grub, grub]} {}"]
    );
}

#[test]
fn mutator_creates_one_flavor_per_architecture() {
    let regions = "regions: [{name: eu, ami: a, architecture: arm64}, {name: eu, ami: b}, \
        {name: us, ami: c, architecture: arm64}]";
    let found = mutated("aws", &core("capabilityFlavors: []"), &config(regions));
    assert_eq!(found, ["gl@1.0.0 {architecture: [amd64]} {architecture: [arm64]}"]);
}

#[test]
fn mutator_prefers_flavors_and_skips_entries_in_neither_format() {
    let written = core("capabilityFlavors: [{boot: [uefi]}]");
    let fields = format!(
        "regions: [{{name: eu, ami: a, architecture: arm64}}], capabilityFlavors: [{FLAVOR}]"
    );
    assert_eq!(mutated("aws", &written, &config(&fields)), ["gl@1.0.0 {architecture: [amd64]}"]);
    assert_eq!(mutated("aws", &written, &config("regions: []")), ["gl@1.0.0 {boot: [uefi]}"]);
    assert_eq!(mutated("aws", &written, ""), ["gl@1.0.0 {boot: [uefi]}"]);
}

#[test]
fn mutator_lets_the_last_of_several_entries_win_and_rewrites_the_first_core_version() {
    let core = format!(
        "{VOCABULARY}  machineImages: [{{name: gl, versions: [{{version: 1.0.0}}, {{version: \
         1.0.0}}]}}]\n"
    );
    let config = "    machineImages: \
        [{name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: a}]}, \
        {version: 1.0.0, regions: [{name: eu, ami: a, architecture: arm64}]}, \
        {version: 1.0.0}]}]\n";
    assert_eq!(mutated("aws", &core, config), ["gl@1.0.0 {architecture: [arm64]}", "gl@1.0.0 "]);
}

#[test]
fn a_flavor_without_capabilities() {
    let core = "  machineCapabilities: [{name: architecture, values: [amd64]}]\n  machineImages: \
        [{name: gl, versions: [{version: 1.0.0}]}]\n";
    assert!(
        validator("aws", core, &config("capabilityFlavors: [{regions: [{name: eu, ami: a}]}]"))
            .is_empty()
    );
}

#[test]
fn flavors_are_derived_from_the_legacy_format() {
    let regions = config("regions: [{name: eu, ami: a}, {name: eu, ami: b, architecture: arm64}]");
    assert_eq!(
        mutated("aws", &core("capabilityFlavors: []"), &regions),
        ["gl@1.0.0 {architecture: [amd64]} {architecture: [arm64]}"]
    );
    let derived = core("capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]");
    assert!(validator("aws", &derived, &regions).is_empty());
}

#[test]
fn a_flavor_without_an_architecture() {
    let flavors = config("capabilityFlavors: [{regions: [{name: eu, ami: a}]}]");
    let found = validator("aws", &core("capabilityFlavors: [{}]"), &flavors);
    assert_eq!(
        found,
        ["FieldValueInvalid \
            spec.providerConfig.machineImages[0].versions[0].capabilityFlavors[0].capabilities.architecture"]
    );
    assert_eq!(mutated("aws", &core("capabilityFlavors: []"), &flavors), ["gl@1.0.0 {}"]);
}
