//! Tests the rows of the release table. Behaviours have transcripts in `testdata/cases/releases`.

use std::fmt::Write as _;
use std::fs;

use cpcap_base::config::release::ReleaseEffect::{
    AddsField, Introduces, NotSimulated, RemovesField, SupportsKubernetes,
};
use cpcap_base::config::release::{CHANGES, GardenerRelease};
use serde_json::{Value, json};

use crate::common::{Dir, golden, root};

/// Builds an object that has only the field at `path`.
fn manifest(kind: &str, path: &str, value: Value) -> String {
    let mut object = path.rsplit('.').fold(value, |inner, step| match step.strip_suffix("[]") {
        Some(list) => json!({list: [inner]}),
        None => json!({step: inner}),
    });
    object["apiVersion"] = json!("core.gardener.cloud/v1beta1");
    object["kind"] = json!(kind);
    object["metadata"] = json!({"name": "example"});
    object.to_string()
}

fn lint(manifest: &str, minor: u64, rules: &str) -> Vec<Value> {
    let version = format!("--gardener-version=1.{minor}");
    let ran = Dir::with(&[("object.json", manifest)]).run(&[
        "lint",
        "--format=json",
        "--select",
        rules,
        &version,
        "object.json",
    ]);
    let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    report["findings"].as_array().unwrap().clone()
}

#[test]
fn each_field_is_known_on_one_side_of_its_release() {
    let rules = "schema/unknown-field,schema/renamed-field,schema/misplaced-field";
    for change in CHANGES {
        let minor = change.release.minor();
        let (kinds, path, known, unknown) = match change.effect {
            AddsField(kinds, path) => (kinds, path, minor, minor - 1),
            RemovesField(kinds, path, _) => (kinds, path, minor - 1, minor),
            _ => continue,
        };
        for kind in kinds {
            let manifest = manifest(kind, path, Value::Null);
            assert_eq!(json!(lint(&manifest, known, rules)), json!([]), "{path}");
            let findings = lint(&manifest, unknown, rules);
            assert_eq!(findings.len(), 1, "{path}");
            assert_eq!(findings[0]["field"], path.replace("[]", "[0]"));
            let message = findings[0]["message"].as_str().unwrap();
            let release = if change.release.is_newer_than_known() {
                format!("release after {}", GardenerRelease::NEWEST)
            } else {
                format!("Gardener 1.{minor}")
            };
            assert!(message.contains(&release), "{message}");
        }
    }
}

#[test]
fn kubernetes_support_changes_with_the_release() {
    for (kubernetes, supported, unsupported) in [
        ("1.35.0", 136, 135),
        ("1.30.9", 140, 141),
        ("1.31", 141, 142),
        ("1.36.1", 145, 144),
        ("1.32.7", 153, 154),
    ] {
        let shoot = manifest("Shoot", "spec.kubernetes.version", json!(kubernetes));
        let counts = [supported, unsupported]
            .map(|minor| lint(&shoot, minor, "lifecycle/unsupported-kubernetes").len());
        assert_eq!(counts, [0, 1], "{kubernetes}");
    }
}

#[test]
fn each_behavior_has_a_transcript_on_both_sides_of_its_release() {
    let transcript =
        fs::read_to_string(root().join("testdata/cases/releases/behaviors/case.md")).unwrap();
    assert!(CHANGES.is_sorted_by_key(|change| change.release));
    for change in CHANGES {
        let Introduces(behavior, _) = change.effect else {
            continue;
        };
        let title = format!("{behavior:?}\n");
        let section =
            transcript.split("\n## ").find(|section| section.starts_with(&title)).expect(&title);
        let previous = GardenerRelease::new(change.release.minor() - 1, 0);
        for release in [previous, change.release].iter().chain(change.backports) {
            assert!(section.contains(&format!("--gardener-version {release}")), "{title}{release}");
        }
    }
}

#[test]
fn the_language_server_uses_the_configured_release() {
    let profile = manifest("CloudProfile", "spec.controlPlane", json!({}));
    for (version, is_reported) in [("1.149", true), ("1.150", false)] {
        let dir = Dir::with(&[(".cpcap.yaml", &format!("gardener-version: v{version}"))]);
        let mut client = crate::lsp::client::Client::new(dir.path(), &json!({}));
        client.open(&dir.path().join("unsaved.json"), &profile);
        let published = client.wait_for_notification("textDocument/publishDiagnostics").to_string();
        assert_eq!(
            published.contains("requires Gardener 1.150 or later"),
            is_reported,
            "{published}"
        );
        client.call("shutdown", &Value::Null);
        client.notify("exit", &Value::Null);
        assert!(client.end().success());
    }
}

#[test]
fn the_reference_shows_the_table() {
    let path = root().join("docs/gardener/releases.md");
    let page = fs::read_to_string(&path).unwrap();
    let header = "| Release | Change |\n";
    let mut expected = format!("{}{header}| --- | --- |\n", page.split_once(header).unwrap().0);
    for change in CHANGES {
        let description = match change.effect {
            Introduces(_, text) => text.to_owned(),
            AddsField(kinds, path) => format!("{}: adds `{path}`.", kinds.join(", ")),
            RemovesField(kinds, path, _) => format!("{}: removes `{path}`.", kinds.join(", ")),
            SupportsKubernetes(oldest, newest) => {
                format!("Supports Kubernetes 1.{oldest} to 1.{newest}.")
            }
            NotSimulated(text) => format!("{text} *Not simulated.*"),
        };
        let releases: Vec<String> =
            [change.release].iter().chain(change.backports).map(ToString::to_string).collect();
        let label = if change.release.is_newer_than_known() {
            format!("After {}", GardenerRelease::NEWEST)
        } else {
            releases.join(", ")
        };
        writeln!(expected, "| {label} | {description} |").unwrap();
    }
    golden(path, &expected);
}
