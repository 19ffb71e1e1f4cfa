//! The library's entrance, `ManifestSet`.

use std::fs;

use cpcap::finding::Severity;
use cpcap::model::time::Time;
use cpcap::{ImageQuery, ManifestSet};

use crate::common::{golden, root};

const AWS: &str = "testdata/fixtures/regions/aws.yaml";
const CHILD: &str = "testdata/fixtures/regions/child.yaml";

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

fn describe(manifests: &ManifestSet, query: &ImageQuery<'_>) -> String {
    match manifests.select_image(query) {
        Ok(image) => format!("{:?} {:?}", image.flavor(), image.provider_image()),
        Err(error) => error.to_string(),
    }
}

#[test]
fn findings_have_a_location() {
    let text = read("testdata/examples/valid.yaml");
    let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
    let text = text.replace("updateStrategy: minor", "updateStrategy: never");
    let manifests = ManifestSet::new().with_file("a.yaml", &text);
    let locations: Vec<_> = manifests
        .lint(now)
        .iter()
        .filter(|finding| finding.severity == Severity::Error)
        .map(|finding| manifests.location(finding))
        .collect();
    assert_eq!(locations, ["a.yaml:43:21"]);
}

#[test]
fn images_depend_on_the_machine_type_and_region() {
    let manifests = ManifestSet::new().with_file("aws.yaml", &read(AWS));
    let mut page = String::new();
    for (machine_type, version, region) in [
        ("m7i.large", "3.0.0", "eu-west-1"),
        ("m7i.large", "3.0.0", "us-east-1"),
        ("m7g.large", "2.1.0", "eu-west-1"),
        ("m7g.large", "3.0.0", "us-east-1"),
        ("m7g.large", "3.0.0", "ap-south-1"),
        ("m7g.large", "1.0.0", "eu-west-1"),
        ("m7i.larg", "3.0.0", "eu-west-1"),
        ("m7i.large", "3", "eu-west-1"),
        ("m7i.large", "3.0.0", "eu-wset-1"),
    ] {
        let result =
            describe(&manifests, &ImageQuery::new(machine_type, "gardenlinux", version, region));
        page += &format!("{machine_type} {version} {region}\n  {result}\n");
    }
    golden("testdata/golden/library/images.txt", &page);
}

#[test]
fn the_profile_must_be_unique_and_readable() {
    let query = ImageQuery::new("m4.large", "gardenlinux", "4.0.0", "eu-west-1");
    let child = ManifestSet::new().with_file("child.yaml", &read(CHILD));
    let both = child.clone().with_file("aws.yaml", &read(AWS));
    let results = [
        describe(&ManifestSet::new(), &query),
        describe(&ManifestSet::new().with_file("a.yaml", "kind: [CloudProfile"), &query),
        describe(&child, &query),
        describe(&both, &query),
        describe(&both, &query.clone().in_profile("gcp")),
        describe(&both, &query.in_profile("garden-x/mine")),
    ];
    golden("testdata/golden/library/profiles.txt", &(results.join("\n") + "\n"));
}

#[test]
fn sources_keep_the_deployment_that_they_are_created_for() {
    let mut deployment = cpcap::source::Sources::default().deployment().clone();
    deployment.objects_exist = true;
    assert!(cpcap::source::Sources::for_deployment(deployment).deployment().objects_exist);
}
