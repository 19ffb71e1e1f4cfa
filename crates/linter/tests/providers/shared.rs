//! An image reference shared by two architectures is reported in both formats, but only for
//! providers with single-architecture images.

use crate::{lint_object, profile};

const RULE: &str = "provider/shared-artifact";
const CORE: &str = "{architecture: [amd64]}, {architecture: [arm64]}";

/// The image reference and line of each finding for a `providerConfig` with these versions.
fn shared(with_type: &str, versions: &str) -> Vec<(String, u32)> {
    let part = format!(
        "    apiVersion: {with_type}.provider.extensions.gardener.cloud/v1alpha1\n    kind: \
         CloudProfileConfig\n    machineImages:\n    - name: gl\n      versions:\n{versions}"
    );
    let (_, findings) = lint_object(&profile(with_type, CORE, &part));
    findings
        .into_iter()
        .filter(|finding| finding.rule == RULE)
        .map(|finding| {
            let related = &finding.related[..];
            assert!(
                matches!(related, [first] if first.place.span < finding.place.span),
                "{finding:?}"
            );
            assert_eq!(finding.error_type, None);
            (finding.value.unwrap(), finding.place.span.start)
        })
        .collect()
}

/// Image references for both architectures, in each of the provider's formats.
fn written(with_type: &str, [amd64, arm64]: [&str; 2]) -> Vec<String> {
    let flavors = |amd64: &str, arm64: &str| {
        format!(
            "      - version: 1.0.0\n        capabilityFlavors:\n        - {{capabilities: \
             {{architecture: [amd64]}}, {amd64}}}\n        - {{capabilities: {{architecture: \
             [arm64]}}, {arm64}}}\n"
        )
    };
    let regional = |field: &str| {
        let region = |id: &str| format!("regions: [{{name: eu, {field}: {id}}}]");
        flavors(&region(amd64), &region(arm64))
    };
    let by_region = |field: &str| {
        format!(
            "      - {{version: 1.0.0, regions: [{{name: eu, {field}: {amd64}}}, {{name: eu, \
             {field}: {arm64}, architecture: arm64}}]}}\n"
        )
    };
    let plain = |field: &str| flavors(&format!("{field}: {amd64}"), &format!("{field}: {arm64}"));
    let by_version = |field: &str| {
        format!(
            "      - {{version: 1.0.0, {field}: {amd64}}}\n      - {{version: 1.0.0, {field}: \
             {arm64}, architecture: arm64}}\n"
        )
    };
    match with_type {
        "aws" => vec![regional("ami"), by_region("ami")],
        "openstack" | "stackit" => vec![regional("id"), by_region("id")],
        "alicloud" => vec![regional("id")],
        "gcp" | "ironcore-metal" => vec![plain("image"), by_version("image")],
        "azure" => vec![plain("urn"), by_version("communityGalleryImageID"), plain("id")],
        "local" => vec![plain("image")],
        other => panic!("{other}"),
    }
}

#[test]
fn an_image_shared_by_two_architectures_is_reported() {
    for with_type in ["aws", "openstack", "stackit", "alicloud", "gcp", "azure"] {
        for text in written(with_type, ["a:b:c:1", "a:b:c:1"]) {
            let findings = shared(with_type, &text);
            assert_eq!(findings.len(), 1, "{with_type}: {text}");
            assert_eq!(findings[0].0, "a:b:c:1");
        }
        for text in written(with_type, ["a:b:c:1", "a:b:c:2"]) {
            assert_eq!(shared(with_type, &text), [], "{with_type}: {text}");
        }
        // Empty references are missing, not shared.
        for text in written(with_type, ["''", "''"]) {
            assert_eq!(shared(with_type, &text), [], "{with_type}: {text}");
        }
    }
}

#[test]
fn multi_architecture_images_are_not_reported() {
    for with_type in ["local", "ironcore-metal"] {
        for text in written(with_type, ["registry/gl:1", "registry/gl:1"]) {
            assert_eq!(shared(with_type, &text), [], "{with_type}: {text}");
        }
    }
    // The API server already rejects a flavor with two architectures, and an OpenStack image name
    // does not identify a single image.
    let both = "      - version: 1.0.0\n        capabilityFlavors:\n        - {capabilities: \
                {architecture: [amd64, arm64]}, regions: [{name: eu, ami: x}]}\n        - \
                {capabilities: {architecture: [arm64]}, regions: [{name: eu, ami: x}]}\n";
    assert_eq!(shared("aws", both), []);
    let name = "      - version: 1.0.0\n        image: gl\n";
    assert_eq!(shared("openstack", name), []);
    // An architecture that cannot be read is not the default one.
    let unread = "      - {version: 1.0.0, regions: [{name: eu, ami: x, architecture: arm64}, \
                  {name: eu, ami: x, architecture: {}}]}\n";
    assert_eq!(shared("aws", unread), []);
}
