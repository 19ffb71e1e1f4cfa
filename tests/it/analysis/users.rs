//! `uses`, `retire`, `diff` and `lint --old` agree about an entry's users, after Shoot defaulting.

use serde_json::{Value, json};

use crate::common::Dir;

const PROFILE: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.33.1}
    - {version: 1.32.5}
  machineImages:
  - name: gl
    versions:
    - {version: 2.1.0, architectures: [amd64], cri: [{name: containerd}]}
    - {version: 1.4.0, architectures: [amd64], cri: [{name: containerd}]}
  machineTypes:
  - {name: large, cpu: '2', gpu: '0', memory: 8Gi}
  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}
  regions: [{name: eu, zones: [{name: a}]}]
";

/// A Shoot with the given profile reference, Kubernetes version and pool.
fn shoot(reference: &str, kubernetes: &str, pool: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {{name: web, namespace: garden-a}}
spec:
  cloudProfile: {{{reference}}}
  region: eu
  kubernetes: {{version: \"{kubernetes}\"}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - {{name: w, minimum: 1, maximum: 2, zones: [a], {pool}}}
"
    )
}

const OWN: &str = "kind: CloudProfile, name: example";
const MISSING: &str = "kind: NamespacedCloudProfile, name: mine";
const POOL: &str = "machine: {type: large, image: {name: gl, version: 2.1.0}}";

/// A directory with the profile before and after a removal, and a Shoot.
fn dir(removed: &str, shoot: &str) -> Dir {
    assert!(PROFILE.contains(removed), "{removed}");
    Dir::with(&[("p.yaml", PROFILE), ("q.yaml", &PROFILE.replace(removed, "")), ("s.yaml", shoot)])
}

fn json(dir: &Dir, args: &[&str]) -> Value {
    let ran = dir.run(&[args, &["-f", "json"]].concat());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}{}", ran.stdout, ran.stderr))
}

fn verdict(dir: &Dir) -> Value {
    json(dir, &["diff", "p.yaml", "q.yaml", "--with", "s.yaml"])["verdict"].clone()
}

/// The command line that retires an entry.
fn retiring<'w>(entry: &[&'w str]) -> Vec<&'w str> {
    [&["retire"], entry, &["-p", "p.yaml", "--with", "s.yaml"]].concat()
}

fn retire(dir: &Dir, entry: &[&str]) -> Value {
    json(dir, &retiring(entry))
}

/// The text output of `retire`, unwrapped.
fn retire_text(dir: &Dir, entry: &[&str]) -> String {
    let output = dir.run(&retiring(entry)).stdout;
    output.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The entries of the first profile that `uses` shows.
fn entries(dir: &Dir, paths: &[&str]) -> Vec<Value> {
    let report = json(dir, &[&["uses"], paths].concat());
    report["profiles"][0]["entries"].as_array().unwrap().clone()
}

const OLD_IMAGE: &str =
    "    - {version: 1.4.0, architectures: [amd64], cri: [{name: containerd}]}\n";

/// The API server selects the image first, then the version that matches the prefix.
#[test]
fn a_pool_without_an_image_name_uses_the_default_image() {
    for image in ["{version: \"1\"}", "{name: \"\", version: \"1.4\"}"] {
        let pool = format!("machine: {{type: large, image: {image}}}");
        let dir = dir(OLD_IMAGE, &shoot(OWN, "1.33.1", &pool));
        let resolved = json(&dir, &["resolve", "s.yaml", "-p", "p.yaml"]).to_string();
        assert!(resolved.contains("1.4.0"), "{resolved}");
        assert_eq!(verdict(&dir), "refused", "{image}");
        let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "s.yaml"]);
        assert!(lint.stdout.contains("change/removed-in-use"), "{}", lint.stdout);
        let plan = retire(&dir, &["image", "gl", "1.4.0"]);
        assert_eq!(plan["shoots"][0]["maintenance"]["name"], "web", "{plan}");
        let all = entries(&dir, &["p.yaml", "--with", "s.yaml"]);
        let entry = all.iter().find(|entry| entry["name"] == "1.4.0").unwrap();
        assert_eq!(entry["users"][0]["workerPool"], "w", "{entry}");
        assert!(all.iter().all(|entry| entry["presence"] == "listed"), "{all:?}");
    }
}

/// Dots in a template expression are not version separators, and it is not listed as an entry.
#[test]
fn a_template_is_not_a_version_prefix() {
    let version = "1.32.{{ .Values.patch }}";
    let image = "1.4.{{ .Values.patch }}";
    let pool =
        format!("machine: {{type: \"{{{{ .m }}}}\", image: {{name: gl, version: \"{image}\"}}}}");
    let newest = "    - {version: 1.33.1}\n";
    for removed in [newest, OLD_IMAGE] {
        let dir = dir(removed, &shoot(OWN, version, &pool));
        assert_eq!(verdict(&dir), "notKnown", "{removed}");
        let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "s.yaml"]);
        assert!(!lint.stdout.contains("removed-in-use"), "{}", lint.stdout);
        assert!(lint.stderr.contains("cannot determine"), "{}", lint.stderr);
        let all = entries(&dir, &["p.yaml", "--with", "s.yaml"]);
        for entry in &all {
            let is_named = entry["name"] == "gl";
            let users = entry["users"].as_array().unwrap();
            assert_eq!(users.is_empty(), !is_named, "{entry}");
            assert!(!entry["name"].as_str().unwrap().contains("{{"), "{entry}");
        }
    }
}

/// A child's machine type shadows the parent's, so its Shoots do not use the parent's.
#[test]
fn retire_keeps_the_machine_type_of_a_child() {
    let child = "\
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: mine, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: example}
  machineTypes: [{name: small, cpu: '4', gpu: '0', memory: 9Gi}]
";
    let child_part = shoot(MISSING, "1.33.1", &POOL.replace("large", "small"));
    let small = "  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}\n";
    let dir = dir(small, &format!("{child}---\n{child_part}"));
    let plan = retire(&dir, &["machine-type", "small"]);
    assert_eq!(plan["state"], "removable", "{plan}");
    assert_eq!(plan["namespacedCloudProfiles"], json!([]));
    let write = [&retiring(&["machine-type", "small"])[..], &["--write"]].concat();
    let ran = dir.run(&write);
    assert_eq!(ran.exit.code(), 0, "{}{}", ran.stdout, ran.stderr);
    let [profile, with] =
        ["p.yaml", "s.yaml"].map(|name| std::fs::read_to_string(dir.path().join(name)).unwrap());
    assert!(!profile.contains("small") && with.contains("small"));
}

/// The API server accepts the removal, but the pool is still affected.
#[test]
fn a_pool_uses_its_own_kubernetes_version() {
    // The prefix no longer resolves, so the next apply of the Shoot is rejected.
    for (own, expected) in [("1.32.5", "accepted"), ("1.32", "refused")] {
        let pool = format!("{POOL}, kubernetes: {{version: \"{own}\"}}");
        let dir = dir("    - {version: 1.32.5}\n", &shoot(OWN, "1.33.1", &pool));
        assert_eq!(verdict(&dir), expected, "{own}");
        let report = json(&dir, &["diff", "p.yaml", "q.yaml", "--with", "s.yaml"]);
        let impacts = report["objects"][0]["impacts"].as_array().unwrap();
        let removed = impacts.iter().find(|impact| impact["kind"] == "removed").unwrap();
        let users = removed["pools"].as_array().unwrap();
        assert_eq!(users.len(), 1, "{removed}");
    }
}

#[test]
fn shoots_of_missing_profiles_do_not_prove_an_entry_unused() {
    let removed = "    - {version: 1.32.5}\n";
    for reference in ["kind: CloudProfile, name: other", MISSING] {
        let dir = dir(removed, &shoot(reference, "1.33.1", POOL));
        assert_eq!(verdict(&dir), "notKnown", "{reference}");
        assert_eq!(retire(&dir, &["kubernetes", "1.32.5"])["state"], "announce");
        let output = retire_text(&dir, &["kubernetes", "1.32.5"]);
        assert!(output.contains("so usage is unknown"), "{output}");
    }
}

/// Only a CloudProfile that could be the parent is affected, regardless of document order.
#[test]
fn orphaned_shoots_affect_only_possible_parents() {
    let orphan = shoot(MISSING, "1.32.5", POOL).replace("name: web", "name: stray");
    let deleted = orphan.replace(
        "namespace: garden-a",
        "namespace: garden-a, deletionTimestamp: \"2026-01-01T00:00:00Z\"",
    );
    let other_type = orphan.replace("    type: example\n", "    type: another\n");
    let own = shoot(OWN, "1.33.1", POOL);
    for (orphan, may) in [(&orphan, true), (&deleted, false), (&other_type, false)] {
        let both = [format!("{own}---\n{orphan}"), format!("{orphan}---\n{own}")];
        let [one, other] = both.map(|text| {
            let dir = dir("    - {version: 1.32.5}\n", &text);
            let state = retire(&dir, &["kubernetes", "1.32.5"])["state"].clone();
            assert_eq!(state == "removable", !may, "{text}");
            assert_eq!(verdict(&dir) == "accepted", !may, "{text}");
            entries(&dir, &["p.yaml", "--with", "s.yaml"])
        });
        assert_eq!(one, other);
        let open = one.iter().filter(|entry| entry["mayBeUsed"] == true);
        let open: Vec<&str> = open.map(|entry| entry["name"].as_str().unwrap()).collect();
        let expected = ["1.33.1", "1.32.5", "gl", "2.1.0", "1.4.0", "large"];
        assert_eq!(open, expected[..if may { 6 } else { 0 }], "{orphan}");
    }
    // An entry that the profile does not define is never marked as possibly used.
    let unlisted =
        [&own, &orphan].map(|text| text.replace("1.33.1", "1.30.0").replace("1.32.5", "1.30.0"));
    let dir = dir("    - {version: 1.32.5}\n", &unlisted.join("---\n"));
    let all = entries(&dir, &["p.yaml", "--with", "s.yaml"]);
    let entry = all.iter().find(|entry| entry["name"] == "1.30.0").unwrap();
    assert_eq!((&entry["presence"], &entry["mayBeUsed"]), (&json!("missing"), &Value::Null));
    // A profile in a different landscape is not affected.
    let land = Dir::with(&[("a/p.yaml", PROFILE), ("a/s.yaml", &orphan), ("b/p.yaml", PROFILE)]);
    for (place, may) in [("a/p.yaml", true), ("b/p.yaml", false)] {
        let listed = entries(&land, &[place, "--with", "."]);
        assert_eq!(listed.iter().any(|entry| entry["mayBeUsed"] == true), may, "{place}");
        let args = ["retire", "kubernetes", "1.32.5", "-p", place, "--with", "."];
        let dangling = json(&land, &args)["dangling"].as_array().unwrap().len();
        assert_eq!(dangling, usize::from(may), "{place}");
    }
}

#[test]
fn retire_reports_both_unreadable_fields_and_documents() {
    let own = shoot(OWN, "1.33.1", POOL);
    let marked = own.replace("name: web", "name: marked").replace("1.33.1", "{{ .v }}");
    let broken = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nspec: [\n";
    let value = "Cannot determine spec.kubernetes.version of Shoot garden-a/marked (s.yaml:";
    let text = "Unreadable documents may also use it";
    for (texts, expected) in [
        (vec![&own], [false, false]),
        (vec![&own, &marked], [true, false]),
        (vec![&own, &marked, &broken.to_owned()], [true, true]),
    ] {
        let texts: Vec<&str> = texts.iter().map(|text| text.as_str()).collect();
        let dir = dir("    - {version: 1.32.5}\n", &texts.join("---\n"));
        let output = retire_text(&dir, &["kubernetes", "1.32.5"]);
        assert_eq!([output.contains(value), output.contains(text)], expected, "{output}");
    }
}
