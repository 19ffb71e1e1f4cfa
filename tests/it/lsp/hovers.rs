//! Hovers on worker pools, image versions and flavors.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::client::Client;
use super::{ENCODINGS, after_in};
use crate::common::{Dir, golden, root};

/// A Shoot with a single-line worker pool, preceded by characters whose length depends on the
/// position encoding.
pub fn shoot(name: &str, profile: &str, provider: &str, region: &str, machine: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: {name}, namespace: garden-x}}\nspec:\n  \
         cloudProfile: {{kind: CloudProfile, name: {profile}}}\n  region: {region}\n  kubernetes: {{version: \"1.34\"}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n  \
         provider:\n    type: {provider}\n    workers:\n    \
         - {{annotations: {{team: \"ü😀\"}}, name: blue, machine: {{type: {machine}}}, minimum: 1, maximum: 2}}\n"
    )
}

fn hovered(client: &mut Client, uri: &str, text: &str, mark: &str, bytes: bool) -> String {
    let position = after_in(text, mark, bytes);
    let params = json!({"textDocument": {"uri": uri}, "position": position});
    let answer = client.call("textDocument/hover", &params);
    match &answer["result"] {
        Value::Null => "nothing".to_owned(),
        item => item["contents"]["value"].as_str().unwrap().to_owned(),
    }
}

/// The providers of `testdata/fixtures/regions`, each with a Shoot of its profile.
pub const PROVIDERS: [(&str, &str, &str); 3] = [
    ("aws", "eu-west-1", "m7i.large"),
    ("gcp", "europe-west1", "n2-standard-2"),
    ("openstack", "north", "g.large"),
];

pub fn landscape() -> Dir {
    let dir = Dir::new();
    for (provider, region, machine) in PROVIDERS {
        let name = format!("testdata/fixtures/regions/{provider}.yaml");
        let profile = std::fs::read_to_string(root().join(name)).unwrap();
        let zoned = format!("- {{name: {region}, zones: [{{name: a}}]}}");
        let profile = profile.replacen(&format!("- {{name: {region}}}"), &zoned, 1)
            + "  volumeTypes: [{name: ssd, class: standard}]\n";
        dir.write(&format!("{provider}.yaml"), profile);
        let text = shoot(&format!("of-{provider}"), provider, provider, region, machine);
        let text = crate::common::shoot::with_provider_config(&text, provider, "a")
            .replace("maximum: 2", "maximum: 2, zones: [a], volume: {type: ssd, size: 50Gi}");
        dir.write(&format!("of-{provider}.yaml"), text);
    }
    dir
}

#[test]
fn entries_are_explained_for_every_provider() {
    let dir = landscape();
    for (encoding, bytes) in ENCODINGS {
        let mut client =
            Client::new(dir.path(), &json!({"general": {"positionEncodings": [encoding]}}));
        let mut page = String::new();
        let mut show = |file: &str, marks: &[&str]| {
            let path = dir.path().join(file);
            let text = std::fs::read_to_string(&path).unwrap();
            let uri = client.open(&path, &text);
            for mark in marks {
                let findings = hovered(&mut client, &uri, &text, mark, bytes);
                let line = mark.rsplit('\n').next().unwrap().trim();
                writeln!(page, "# {file}: {line}\n{findings}\n").unwrap();
            }
        };
        show(
            "aws.yaml",
            &[
                "version: 3.0",
                "version: 2.1",
                "version: 1.0.0, classification: deprecated, capabilityFl",
                "version: 3.0.0\n      capabilityFl",
                "- {architecture: [amd64], storageAccess: [NV",
                "- {architecture: [amd64], storageAccess: [SC",
                "      - version: 3.0.0\n        capabilityFl",
                "        - capab",
                "version: 1.34",
                "name: m4",
            ],
        );
        for (provider, _, machine) in PROVIDERS {
            let machine = format!("type: {machine}");
            show(&format!("of-{provider}.yaml"), &["name: bl", &machine, "version: \"1.3"]);
        }
        show("gcp.yaml", &["{version: 2.0", "{version: 1.0.0, im"]);
        show("openstack.yaml", &["{version: 2.0", "{version: 1.1"]);
        golden(root().join("testdata/golden/lsp/hover.txt"), &page);
    }
}

/// Removes line wrapping.
fn joined(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Compares with `cpcap resolve` on a Shoot that has only this pool.
#[test]
fn worker_pool_hovers_match_resolve() {
    let dir = landscape();
    let mut client = Client::new(dir.path(), &json!({}));
    for (provider, ..) in PROVIDERS {
        let file = format!("of-{provider}.yaml");
        let now = ["--now", "2026-11-27T00:00:00Z"];
        let all = ["resolve", &file, "--with", "."];
        let ran = dir.run(&[&all[..], &now].concat());
        let path = dir.path().join(&file);
        let text = std::fs::read_to_string(&path).unwrap();
        let uri = client.open(&path, &text);
        let findings = hovered(&mut client, &uri, &text, "name: bl", false);
        // Skip table rows, which wrap in a hover but not in a terminal.
        let is_row = |line: &str| line.trim_start().starts_with(['P', 'b']);
        for line in ran.stdout.lines().filter(|line| !is_row(line)) {
            assert!(joined(&findings).contains(&joined(line)), "{line}\n{findings}");
        }
    }
}

/// An unsaved profile edit is immediately visible in the Shoot's hovers.
#[test]
fn hovers_reflect_unsaved_edits() {
    let dir = landscape();
    let mut client = Client::new(dir.path(), &json!({}));
    let path = dir.path().join("of-aws.yaml");
    let text = std::fs::read_to_string(&path).unwrap();
    let uri = client.open(&path, &text);
    let before = hovered(&mut client, &uri, &text, "name: bl", false);
    assert!(before.contains("3.0.0*"), "{before}");
    let profile = dir.path().join("aws.yaml");
    let edited = std::fs::read_to_string(&profile).unwrap();
    let edited = edited.replacen("- version: 3.0.0\n", "- version: 3.0.9\n", 1);
    client.open(&profile, &edited);
    let after = hovered(&mut client, &uri, &text, "name: bl", false);
    assert!(after.contains("3.0.9*") && !after.contains("3.0.0*"), "{after}");
}

/// Every pool's hover shows the Shoot's verdict and the pool that causes it.
#[test]
fn valid_pools_point_to_the_invalid_one() {
    let bad = "    - {name: red, machine: {type: gone}, minimum: 1, maximum: 2}\n";
    let text = super::SHOOT.to_owned() + bad;
    let profile = super::PROFILE.replace("clasification", "classification");
    let dir = Dir::with(&[("profile.yaml", &profile), ("web.yaml", &text)]);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("web.yaml"), &text);
    let findings = joined(&hovered(&mut client, &uri, &text, "- name: bl", false));
    assert!(findings.contains("The API server would reject the Shoot."), "{findings}");
    let reason = "worker pool `red`: spec.provider.workers[1].machine.type: ";
    assert!(findings.contains(reason), "{findings}");
    let findings = joined(&hovered(&mut client, &uri, &text, "{name: re", false));
    assert_eq!(findings.matches("machine.type: ").count(), 1, "{findings}");
}

#[test]
fn a_flavor_that_loses_to_ambiguous_ones_is_never_selected() {
    let text = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: p}\nspec:\n  type: local\n  \
        machineCapabilities:\n  - {name: architecture, values: [amd64]}\n  - {name: disk, values: [fast, slow]}\n  \
        machineTypes:\n  - {name: any, cpu: \"1\", gpu: \"0\", memory: 1Gi, capabilities: {architecture: [amd64]}}\n  \
        machineImages:\n  - name: linux\n    versions:\n    - version: 1.0.0\n      capabilityFlavors:\n      \
        - {disk: [fast]}\n      - {disk: [fast]}\n      - {disk: [slow]}\n";
    let dir = Dir::with(&[("p.yaml", text)]);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("p.yaml"), text);
    let tie = "2 flavors (amd64 fast) are ambiguous";
    let findings = joined(&hovered(&mut client, &uri, text, "- {disk: [slo", false));
    assert!(
        findings.contains(&format!("compatible with any, but other flavors are preferred: {tie}"))
            && findings.contains(
                "is never selected: every compatible machine type prefers a different flavor"
            ),
        "{findings}"
    );
    let findings = joined(&hovered(&mut client, &uri, text, "- {disk: [fas", false));
    assert!(
        findings.contains(&format!("for any: {tie}")) && !findings.contains("never selected"),
        "{findings}"
    );
}

#[test]
fn counts_are_not_formatted_as_sizes() {
    let dir = Dir::with(&[("profile.yaml", super::PROFILE)]);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("profile.yaml"), super::PROFILE);
    for (mark, example) in [("    cp", "`4`"), ("    gp", "`4`"), ("    memo", "`16Gi`")] {
        let findings = hovered(&mut client, &uri, super::PROFILE, mark, false);
        assert!(findings.contains(&format!("such as {example}")), "{findings}");
    }
}

#[test]
fn hovers_name_the_error_that_they_depend_on() {
    let shoot = super::SHOOT.replace("1.0.0", "2.0.0");
    let dir = Dir::with(&[("profile.yaml", super::PROFILE), ("web.yaml", super::SHOOT)]);
    let mut client = Client::new(dir.path(), &json!({}));
    for (file, text, mark) in [
        ("web.yaml", shoot.as_str(), "- name: bl"),
        ("profile.yaml", super::PROFILE, "version: 2.0."),
        ("profile.yaml", super::PROFILE, "name: lar"),
    ] {
        let uri = client.open(&dir.path().join(file), text);
        let hover = joined(&hovered(&mut client, &uri, text, mark, false));
        assert!(hover.contains("no result for") && hover.contains("profile.yaml:44:7"), "{hover}");
    }
}
