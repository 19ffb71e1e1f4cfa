//! Entries lost when merging a child's `providerConfig` into its parent's, and child settings that
//! provider-local does not check.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Operation;
use cpcap_base::finding::Finding;
use cpcap_base::source::{Source, Sources};
use cpcap_linter::lint::lint_with_context;

use crate::settings;

const CAPABILITIES: &str =
    "  machineCapabilities: [{name: architecture, values: [amd64, arm64]}]\n";
const LOST: &str = "provider/lost-in-merge";
const UNCHECKED: &str = "provider/unchecked-in-child";

/// A parent with `gl@1.0.0` and a child that adds `image@1.1.0`, both for two architectures.
struct Family {
    provider_type: &'static str,
    vocabulary: bool,
    image: &'static str,
}

impl Family {
    fn part(&self, images: &str) -> String {
        format!(
            "  providerConfig:\n    apiVersion: \
             {}.provider.extensions.gardener.cloud/v1alpha1\n    kind: CloudProfileConfig\n    \
             machineImages: {images}\n",
            self.provider_type
        )
    }

    fn core(&self, image: &str, version: &str) -> String {
        let architecture_field = if self.vocabulary {
            "capabilityFlavors: [{architecture: [amd64]}, {architecture: [arm64]}]"
        } else {
            "architectures: [amd64, arm64]"
        };
        format!(
            "  machineImages: [{{name: {image}, updateStrategy: major, versions: [{{version: \
             {version}, cri: [{{name: containerd}}], {architecture_field}}}]}}]\n"
        )
    }

    /// The findings of a rule about the child.
    fn lint_child(&self, rule: &str, parent: &str, child: &str) -> Vec<Finding> {
        let parent = format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
             p}}\nspec:\n  type: {}\n  kubernetes: {{versions: [{{version: 1.33.1}}]}}\n{}  \
             machineTypes: [{{name: a, cpu: '1', gpu: '0', memory: 1Gi, architecture: amd64}}]\n  \
             regions: [{{name: eu}}, {{name: us}}]\n{}{}",
            self.provider_type,
            if self.vocabulary { CAPABILITIES } else { "" },
            self.core("gl", "1.0.0"),
            self.part(parent)
        );
        let child =
            crate::child("", &format!("{}{}", self.core(self.image, "1.1.0"), self.part(child)));
        let mut sources = Sources::default();
        let mut input = |name: &str, text: &str| InputFile {
            file: sources.add(Source::new(name, text)),
            fault: None,
        };
        let child = input("child", &child);
        let parent = input("parent", &parent);
        let outcome =
            lint_with_context(&sources, &[child], &[parent], &[], &settings(Operation::Create));
        outcome.findings.into_iter().filter(|finding| finding.rule == rule).collect()
    }
}

/// Two entries of a version, one for each architecture.
fn entries(with_type: &str, version: &str) -> String {
    let one = |architecture: &str| match with_type {
        "aws" => format!(
            "{{version: {version}, regions: [{{name: eu, ami: {architecture}, architecture: \
             {architecture}}}]}}"
        ),
        "openstack" | "stackit" => {
            format!(
                "{{version: {version}, regions: [{{name: eu, id: {architecture}, architecture: \
                 {architecture}}}]}}"
            )
        }
        "alicloud" => {
            format!("{{version: {version}, regions: [{{name: eu, id: {architecture}}}]}}")
        }
        "azure" => format!(
            "{{version: {version}, urn: 'a:b:c:{architecture}', architecture: {architecture}}}"
        ),
        "local" => format!("{{version: {version}, image: {architecture}}}"),
        _ => format!("{{version: {version}, image: {architecture}, architecture: {architecture}}}"),
    };
    format!("{}, {}", one("amd64"), one("arm64"))
}

fn image(name: &str, versions: &str) -> String {
    format!("[{{name: {name}, versions: [{versions}]}}]")
}

const MERGED_BY_VERSION: [&str; 7] =
    ["alicloud", "aws", "ironcore", "ironcore-metal", "local", "openstack", "stackit"];

#[test]
fn a_shared_image_keeps_one_entry_per_version() {
    for with_type in MERGED_BY_VERSION {
        for vocabulary in [false, true] {
            let item = Family { provider_type: with_type, vocabulary, image: "gl" };
            let found = item.lint_child(
                LOST,
                &image("gl", &entries(with_type, "1.0.0")),
                &image("gl", &entries(with_type, "1.1.0")),
            );
            let fields: Vec<String> =
                found.iter().map(|finding| finding.field.to_string()).collect();
            let at = "spec.providerConfig.machineImages[0]";
            let mut expected = [format!("{at}.versions[0]"), format!("{at}.name")];
            expected.sort();
            let mut sorted = fields.clone();
            sorted.sort_unstable();
            assert_eq!(sorted, expected, "{with_type} {vocabulary}");
            assert!(
                found.iter().all(|finding| finding
                    .related
                    .iter()
                    .any(|label| label.text == "this entry is kept")),
                "{with_type} {found:#?}"
            );
        }
    }
}

#[test]
fn unshared_images_and_appending_providers_lose_nothing() {
    for with_type in MERGED_BY_VERSION {
        for vocabulary in [false, true] {
            let item = Family { provider_type: with_type, vocabulary, image: "own" };
            let found = item.lint_child(
                LOST,
                &image("gl", &entries(with_type, "1.0.0")),
                &image("own", &entries(with_type, "1.1.0")),
            );
            assert!(found.is_empty(), "{with_type} {found:#?}");
        }
    }
    for with_type in ["azure", "gcp"] {
        for vocabulary in [false, true] {
            let item = Family { provider_type: with_type, vocabulary, image: "gl" };
            let found = item.lint_child(
                LOST,
                &image("gl", &entries(with_type, "1.0.0")),
                &image("gl", &entries(with_type, "1.1.0")),
            );
            assert!(found.is_empty(), "{with_type} {found:#?}");
        }
    }
}

/// One finding covers all entries of a version: it names each version and each architecture once.
#[test]
fn each_lost_entry_is_reported_once() {
    for (architectures, names) in [
        (["arm64", "amd64", "amd64"], "`amd64` and `arm64`"),
        (["amd64", "amd64", "arm64"], "`amd64`"),
    ] {
        let item = Family { provider_type: "ironcore-metal", vocabulary: false, image: "gl" };
        let all = |version: &str| {
            let entries = architectures.iter().enumerate();
            entries
                .map(|(at, name)| {
                    format!("{{version: {version}, image: i{at}, architecture: {name}}}")
                })
                .collect::<Vec<_>>()
                .join(", ")
        };
        let found = item.lint_child(LOST, &image("gl", &all("1.0.0")), &image("gl", &all("1.1.0")));
        assert_eq!(found.len(), 2, "{found:#?}");
        for finding in &found {
            let named = ["1.0.0", "1.1.0"].map(|version| finding.message.matches(version).count());
            assert!(named == [0, 1] || named == [1, 0], "{}", finding.message);
            assert!(
                finding.message.ends_with(&format!("provider images for {names}")),
                "{}",
                finding.message
            );
            assert!(
                finding.related.iter().any(|label| label.text.contains("dropped")),
                "{finding:#?}"
            );
        }
    }
}

#[test]
fn every_provider_drops_the_first_duplicate_image() {
    for with_type in MERGED_BY_VERSION.into_iter().chain(["azure", "gcp"]) {
        let item = Family { provider_type: with_type, vocabulary: false, image: "own" };
        let one =
            |version: &str| format!("{{name: own, versions: [{}]}}", entries(with_type, version));
        let found = item.lint_child(LOST, "[]", &format!("[{}, {}]", one("1.1.0"), one("1.2.0")));
        assert_eq!(found.len(), 1, "{with_type} {found:#?}");
        assert!(found[0].message.contains("twice"), "{}", found[0].message);
    }
}

#[test]
fn an_equal_entry_is_not_a_loss() {
    let item = Family { provider_type: "aws", vocabulary: false, image: "gl" };
    let one = "{version: 1.1.0, regions: [{name: eu, ami: a}]}";
    assert!(
        item.lint_child(LOST, &image("gl", ""), &image("gl", &format!("{one}, {one}"))).is_empty()
    );
    let other = one.replace("eu", "us");
    assert_eq!(
        item.lint_child(LOST, &image("gl", ""), &image("gl", &format!("{one}, {other}"))).len(),
        1
    );
    // One mistake has one finding.
    assert!(
        item.lint_child(
            "provider/repeated-entry",
            &image("gl", ""),
            &image("gl", &format!("{one}, {other}"))
        )
        .is_empty()
    );
}

#[test]
fn errors_that_provider_local_misses_in_children_are_reported() {
    let output = |vocabulary: bool, versions: &str| {
        let item = Family { provider_type: "local", vocabulary, image: "gl" };
        let found = item.lint_child(UNCHECKED, &image("gl", ""), &image("gl", versions));
        found
            .into_iter()
            .map(|finding| {
                finding.field.to_string().replace("spec.providerConfig.machineImages[0]", "")
            })
            .collect::<Vec<_>>()
    };
    let flavor = |architecture: &str| {
        format!("{{image: i, capabilities: {{architecture: [{architecture}]}}}}")
    };
    let flavors =
        |list: &[String]| format!("{{version: 1.1.0, capabilityFlavors: [{}]}}", list.join(", "));
    let both = [flavor("amd64"), flavor("arm64")];
    assert_eq!(output(true, "{version: 1.1.0, image: i}"), [".versions[0].image"]);
    assert_eq!(output(true, "{version: 1.1.0, image: ''}"), [".versions[0].image"]);
    assert!(output(true, &flavors(&both)).is_empty());
    assert_eq!(
        output(true, &flavors(&[flavor("riscv")])),
        [".versions[0].capabilityFlavors[0].capabilities.architecture[0]"]
    );
    assert_eq!(
        output(true, &flavors(&[flavor("amd64, arm64")])),
        [".versions[0].capabilityFlavors[0].capabilities.architecture"]
    );
    assert!(output(false, "{version: 1.1.0, image: i}").is_empty());
    assert!(output(false, &flavors(&both[..1])).is_empty());
    assert_eq!(output(false, &flavors(&both)), [".versions[0].capabilityFlavors"]);
    assert_eq!(output(false, "{version: 1.1.0}"), [".versions[0].image"]);
    assert_eq!(output(false, ""), [".versions"]);
}
