//! What the HTML and Markdown pages of all commands have in common.

use crate::common::Dir;

const PROFILES: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: child, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: example}
  kubernetes: {versions: [{version: 1.99.0, expirationDate: '2030-01-01T00:00:00Z'}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes: {versions: [{version: 1.34.2}]}
  machineImages:
  - name: linux
    versions: [{version: 2.0.0}, {version: 1.0.0, expirationDate: '2020-01-01T00:00:00Z'}]
  machineTypes: [{name: large, cpu: '2', gpu: '0', memory: 8Gi}]
  regions: [{name: eu}]
";

fn create_landscape(profiles: &str) -> Dir {
    let config = "landscapes: [{name: canary, sources: [{path: garden}]}]\n";
    Dir::with(&[(".cpcap.yaml", config), ("garden/profiles.yaml", profiles)])
}

#[track_caller]
fn assert_order(page: &str, parts: [&str; 3]) {
    let positions = parts.map(|part| page.find(part).unwrap_or_else(|| panic!("{part}: {page}")));
    assert!(positions.is_sorted(), "{parts:?}: {page}");
}

const ORDER: [&str; 3] = ["andscape canary", "CloudProfile example", "garden-shop/child"];

#[test]
fn a_page_names_its_landscape_and_lists_parents_first() {
    let dir = create_landscape(&PROFILES.replace("1.99.0", "1.34.2"));
    for (command, format) in [
        ("table", "html"),
        ("table", "markdown"),
        ("maintain", "html"),
        ("maintain", "markdown"),
        ("uses", "markdown"),
    ] {
        assert_order(&dir.run(&[command, "-f", format]).stdout, ORDER);
    }
    let comment = dir.run(&["lint", "-f", "markdown"]).stdout;
    assert!(comment.contains("cpcap lint in landscape canary\n"), "{comment}");
}

#[test]
fn the_report_lists_a_rejected_child_after_its_parent() {
    let dir = create_landscape(PROFILES);
    dir.run(&["report", "-o", "site"]);
    let read = |name: &str| std::fs::read_to_string(dir.path().join("site").join(name)).unwrap();
    assert_order(&read("index.html"), ORDER);
    assert!(read("example.html").contains("<h1>CloudProfile example in landscape canary</h1>"));
}

#[test]
fn an_expired_version_is_not_green() {
    let dir = create_landscape(PROFILES.split_once("---\n").unwrap().1);
    let page = dir.run(&["table", "-f", "html"]).stdout;
    assert!(page.contains(r#"<td class="yes">✓</td><td class="expired">✓</td>"#), "{page}");
}
