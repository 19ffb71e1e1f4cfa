//! Provider-specific messages, and which entry a finding points to.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Operation;
use cpcap_base::source::{Source, Sources};
use cpcap_linter::lint::lint_with_context;

use crate::{BOTH, HEADER, OWN, child, lint_object, messages, profile, settings, versions};

#[test]
fn the_extension_rejects_an_undecodable_provider_config() {
    let text = versions("aws", BOTH, "{version: 1, regons: [{name: eu, ami: a}]}");
    let found = lint_object(&text).1;
    let is_from_extension = |rule: &str| {
        found
            .iter()
            .filter(|finding| finding.rule == rule)
            .all(|finding| finding.origin == cpcap_base::finding::Origin::Provider)
    };
    assert!(
        found.len() > 1
            && is_from_extension("schema/wrong-type")
            && is_from_extension("schema/unknown-field"),
        "{found:#?}"
    );
    let nothing = versions("vsphere", BOTH, "").replace("    kind: CloudProfileConfig\n", "");
    let found = lint_object(&nothing).1;
    let kind: Vec<_> =
        found.iter().filter(|finding| finding.rule == "provider/wrong-kind").collect();
    assert!(
        !kind.is_empty()
            && kind
                .iter()
                .all(|finding| finding.message.contains("; the API server still admits the ")),
        "{found:#?}"
    );
}

#[test]
fn a_version_without_images_does_not_mention_other_regions() {
    let legacy: String = versions("openstack", "", "{version: 1.0.0}")
        .replace(", capabilityFlavors: []", "")
        .replace(", capabilities: {architecture: [amd64], disk: [fast]}", "")
        .replace(", capabilities: {architecture: [amd64], disk: [slow]}", "")
        .lines()
        .filter(|line| !line.contains("machineCapabilities"))
        .map(|line| format!("{line}\n"))
        .collect();
    let found = messages(&legacy, "provider/no-artifact");
    assert!(
        !found.is_empty()
            && found
                .iter()
                .all(|message| message.contains("lists no provider image for the version")
                    && !message.contains("other regions")),
        "{found:?}"
    );
    // An error that the extension reports is not repeated.
    let found =
        messages(&versions("aws", BOTH, "{version: 1.0.0, regions: []}"), "provider/no-artifact");
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn ambiguous_images_are_one_finding_per_version() {
    let flavor =
        "{regions: [{name: eu, ami: a}], capabilities: {architecture: [amd64], disk: [fast]}}";
    let other = flavor.replace("fast", "slow");
    let text = versions(
        "aws",
        "",
        &format!(
            "{{version: 0.9.0}}, {{version: 1.0.0, capabilityFlavors: [{flavor}, {flavor}, \
             {other}, {other}]}}"
        ),
    );
    let direct = text
        .replace("name: gl, versions: [{version: 1.0.0", "name: gl, versions: [{version: 3.0.0");
    let found: Vec<_> = lint_object(&direct)
        .1
        .into_iter()
        .filter(|finding| finding.rule == "provider/ambiguous-artifacts")
        .collect();
    assert_eq!(found.len(), 1, "{found:#?}");
    assert_eq!(
        (found[0].field.to_string().as_str(), found[0].related.len()),
        ("spec.providerConfig.machineImages[0].versions[1]", 2)
    );
    assert!(
        found[0].message.ends_with(
            "Its webhook accepts the profile but rejects every Shoot that uses the version"
        ),
        "{}",
        found[0].message
    );
}

#[test]
fn duplicate_entry_messages_name_the_entry_that_is_used() {
    let twice = "{version: 1.0.0, image: i}, {version: 1.0.0, image: j}";
    let found = messages(&versions("gcp", BOTH, twice), "provider/repeated-entry");
    assert!(found[0].contains("the webhook validates all entries, and"), "{found:?}");
    let twice = "{version: 1.0.0, regions: [{name: eu, ami: a}]}";
    let found =
        messages(&versions("aws", BOTH, &format!("{twice}, {twice}")), "provider/repeated-entry");
    assert!(found[0].contains("the webhook validates the last entry, and"), "{found:?}");
    let images = format!(
        "{}    machineImages: [{{name: gl, versions: [{twice}]}}, {{name: gl, versions: \
         [{twice}]}}]\n",
        HEADER.replace("local", "aws")
    );
    let found = messages(&profile("aws", BOTH, &images), "provider/repeated-entry");
    assert!(found[0].contains("the first with matching flavors"), "{found:?}");
}

#[test]
fn both_formats_message_names_the_fields_present() {
    let flavors = "capabilityFlavors: [{regions: [{name: eu, id: a}], capabilities: \
        {architecture: [amd64]}}]";
    let found = messages(
        &versions(
            "openstack",
            BOTH,
            &format!("{{version: 1.0.0, image: i, regions: [{{name: eu, id: b}}], {flavors}}}"),
        ),
        "provider/both-formats",
    );
    assert!(
        found[0].contains("has both `regions` and") && !found[0].contains("no field"),
        "{found:?}"
    );
    let flavors = "capabilityFlavors: [{urn: 'a:b:c:d', capabilities: {architecture: [amd64]}}]";
    let found = messages(
        &versions("azure", BOTH, &format!("{{version: 1.0.0, id: '', {flavors}}}")),
        "provider/both-formats",
    );
    assert!(found[0].contains("has both `id` and"), "{found:?}");
}

#[test]
fn flavors_removed_by_the_webhook_are_reported_as_removed() {
    let text = versions("openstack", BOTH, "{version: 1.0.0, image: i}");
    let found = messages(&text, "provider/overwritten-flavors");
    assert!(found[0].contains("the OpenStack webhook removes the flavors"), "{found:?}");
    let found = messages(&text, "capability/missing-flavors");
    assert!(found[0].contains("The OpenStack webhook removed the profile's flavors"), "{found:?}");
}

#[test]
fn findings_about_derived_flavors_of_a_child_point_at_its_provider_config() {
    let header = HEADER.replace("local", "aws");
    let regions = "regions: [{name: eu, ami: a}]";
    let parent = versions("aws", "", &format!("{{version: 1.0.0, {regions}}}"));
    let part = format!(
        "{header}    machineImages: [{{name: own, versions: [{{version: 1.0.0, capabilityFlavors: \
         [{{{regions}, capabilities: {{architecture: [amd64], disk: [fats]}}}}]}}]}}]\n"
    );
    let text = child("", &format!("{OWN}  providerConfig:\n{part}"));
    let mut sources = Sources::default();
    let mut input = |name: &str, text: &str| InputFile {
        file: sources.add(Source::new(name, text)),
        fault: None,
    };
    let inputs = [input("object", &text), input("parent", &parent)];
    let outcome =
        lint_with_context(&sources, &inputs[..1], &inputs[1..], &[], &settings(Operation::Create));
    let value: Vec<_> =
        outcome.findings.iter().filter(|finding| finding.message.contains("fats")).collect();
    assert!(
        value.iter().any(|finding| finding.place.span.start as usize > text.find("providerConfig").unwrap()),
        "{value:#?}"
    );
}

#[test]
fn messages_are_provider_specific() {
    let metal = profile("metal", BOTH, "").replace("  providerConfig:\n", "");
    let found = messages(&metal, "provider/missing-config");
    assert!(
        !found[0].contains("machineImages") && !found[0].contains("provider image"),
        "{found:?}"
    );
    let flavors = "{version: 1.0.0, capabilityFlavors: [{regions: [{name: eu, ami: a, architecture: ignore}], capabilities: {architecture: [amd64]}}]}";
    let found = messages(&versions("aws", BOTH, flavors), "provider/ignored-architecture");
    assert!(found[0].ends_with("| leave the field out"), "{found:?}");
}

/// A legacy profile with one version and one machine type of this architecture. `config` is the
/// version's `providerConfig` entry.
fn legacy(with_type: &str, architecture: &str, config: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         p}}\nspec:\n  type: {with_type}\n  kubernetes: {{versions: [{{version: 1.33.1}}]}}\n  \
         machineImages: [{{name: gl, versions: [{{version: 1.0.0, architectures: \
         [{architecture}]}}]}}]\n  machineTypes: [{{name: a, cpu: '1', gpu: '0', memory: 1Gi, \
         architecture: {architecture}}}]\n  regions: [{{name: eu}}]\n  providerConfig:\n    \
         apiVersion: {with_type}.provider.extensions.gardener.cloud/v1alpha1\n    kind: \
         CloudProfileConfig\n    machineImages: [{{name: gl, versions: [{config}]}}]\n"
    )
}

#[test]
fn an_ironcore_entry_without_an_architecture_matches_no_pool() {
    let (rules, findings) = lint_object(&legacy("ironcore", "amd64", "{version: 1.0.0, image: i}"));
    assert_eq!(rules, ["provider/no-artifact"], "{findings:#?}");
    assert!(findings[0].message.contains("has no architecture"), "{}", findings[0].message);
    assert!(
        lint_object(&legacy(
            "ironcore",
            "amd64",
            "{version: 1.0.0, image: i, architecture: amd64}"
        ))
        .0
        .is_empty()
    );
}

#[test]
fn legacy_alicloud_images_are_amd64_only() {
    let config = "{version: 1.0.0, regions: [{name: eu, id: i}]}";
    let (rules, findings) = lint_object(&legacy("alicloud", "arm64", config));
    assert_eq!(rules, ["provider/ignored-architecture"], "{findings:#?}");
    assert_eq!(findings[0].field, "spec.machineImages[0].versions[0].architectures[0]");
    assert!(lint_object(&legacy("alicloud", "amd64", config)).0.is_empty());
}

/// AWS rejects such a Shoot, so it never gets stuck creating machines.
#[test]
fn machine_creation_fails_only_for_providers_without_a_shoot_webhook() {
    let aws = include_str!("../../../../testdata/fixtures/artifacts/profile.yaml");
    let openstack = aws
        .replace("type: aws", "type: openstack")
        .replace("aws.provider", "openstack.provider")
        .replace("ami:", "id:");
    let [aws, openstack] = [aws, &openstack].map(|text| messages(text, "provider/no-artifact"));
    assert_eq!((aws.len(), openstack.len()), (1, 1), "{aws:?} {openstack:?}");
    assert!(
        aws[0].contains(
            "only in other regions. As a result, the extension's webhook rejects Shoots that use this combination |"
        ),
        "{aws:?}"
    );
    assert!(!aws[0].contains("admitted") && !aws[0].contains("hang"), "{aws:?}");
    assert!(
        openstack[0]
            .contains("machine creation fails there, and deleting an affected Shoot may hang"),
        "{openstack:?}"
    );
}
