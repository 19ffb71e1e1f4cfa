//! Completion in flow-style YAML and in the middle of words.

use serde_json::{Value, json};

use super::client::{Client, apply_text_edits};
use super::{ENCODINGS, PROFILE, SHOOT, after_in};
use crate::common::Dir;

/// A Shoot in flow style.
const BRACKETS: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: shop}
  region: eu
  kubernetes: {version: 1.32.0}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: \"ü😀\", machine: {type: small, image: {name: linux, version: 1.0.0}}, zones: [eu-a], minimum: 1}
";

/// Removes the cursor marker `|`, and returns the text and the completions at that position.
fn completed(name: &str, marked: &str) -> (String, Vec<Value>) {
    let [before, rest] = [0, 1].map(|at| marked.split('|').nth(at).unwrap());
    let text = format!("{before}{rest}");
    let mut all = None;
    for (encoding, bytes) in ENCODINGS {
        let dir = Dir::with(&[("profile.yaml", PROFILE), (name, &text)]);
        let can = json!({"general": {"positionEncodings": [encoding]}});
        let mut client = Client::new(dir.path(), &can);
        let uri = client.open(&dir.path().join(name), &text);
        let params = json!({
            "textDocument": {"uri": uri},
            "position": after_in(&text, before, bytes),
        });
        let answer = client.call("textDocument/completion", &params);
        if !bytes {
            all = answer["result"].as_array().cloned();
        }
    }
    (text, all.unwrap_or_default())
}

fn labels(all: &[Value]) -> Vec<&str> {
    all.iter().map(|item| item["label"].as_str().unwrap()).collect()
}

/// Replaces `old` with `new`, which contains the cursor marker `|`.
fn marked(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "{old}");
    text.replacen(old, new, 1)
}

#[test]
fn flow_collections_have_completions() {
    for (old, new, wanted) in [
        ("{type: small,", "{type: |,", &["small", "large"][..]),
        ("{type: small,", "{type: sm|all,", &["small", "large"]),
        ("{version: 1.32.0}", "{version: |}", &["1.32.0", "1.31.1"]),
        ("name: shop}", "name: |}", &["shop"]),
        ("{name: linux, version", "{name: |, version", &["linux"]),
        ("version: 1.0.0}", "version: |}", &["1.0.0"]),
        ("zones: [eu-a]", "zones: [|]", &["eu-a"]),
        ("zones: [eu-a]", "zones: [eu-a, |]", &[]),
        ("zones: [eu-a]", "zones: [eu|-a]", &["eu-a"]),
        ("zones: [eu-a]", "zones: [eu-b,\n        |]", &["eu-a"]),
        (
            "kind: CloudProfile, name",
            "kind: \"|\", name",
            &["CloudProfile", "NamespacedCloudProfile"],
        ),
    ] {
        let (_, all) = completed("web.yaml", &marked(BRACKETS, old, new));
        let mut found = labels(&all);
        let mut wanted = wanted.to_vec();
        found.sort_unstable();
        wanted.sort_unstable();
        assert_eq!(found, wanted, "{new}");
    }
    for new in ["{vers|ion: 1.32.0}", "{|}"] {
        let (_, all) = completed("web.yaml", &marked(BRACKETS, "{version: 1.32.0}", new));
        let found = labels(&all);
        assert!(found.contains(&"version"), "{new}: {found:?}");
        assert!(!found.contains(&"region"), "{new}: {found:?}");
    }
    let (_, all) = completed("web.yaml", &marked(BRACKETS, "minimum: 1}", "|}"));
    let found = labels(&all);
    assert!(found.contains(&"minimum"), "{found:?}");
    assert!(!found.contains(&"machine"), "{found:?}");
    for (old, new, wanted) in [
        ("disk: [fast]", "disk: [|]", &["fast", "slow"][..]),
        ("disk: [fast]", "disk: [fast, |]", &["slow"]),
        ("architecture: [arm64]", "architecture:\n      - arm64\n      - |", &["amd64"]),
        ("      disk: [fast]", "      disk: {|}", &[]),
    ] {
        let (_, all) = completed("profile.yaml", &marked(PROFILE, old, new));
        assert_eq!(labels(&all), wanted, "{new}");
    }
}

/// Applies the completion with the given label.
fn chosen(name: &str, marked: &str, label: &str) -> String {
    let (text, all) = completed(name, marked);
    let item = all.iter().find(|entry| entry["label"] == label);
    let item = item.unwrap_or_else(|| panic!("no {label}: {:?}", labels(&all)));
    apply_text_edits(&text, &json!([item["textEdit"]]))
}

#[test]
fn completions_replace_whole_words() {
    for (text, old, new, label, result) in [
        (SHOOT, "type: small", "type: sm|all", "large", "type: large"),
        (SHOOT, "type: small", "type: |small", "large", "type: large"),
        (SHOOT, "type: small", "type: \"sm|all\"", "large", "type: \"large\""),
        (SHOOT, "type: small", "type: sm|all # why", "large", "type: large # why"),
        (SHOOT, "minimum: 1", "mini|mum: 1", "maxSurge", "maxSurge: 1"),
        (SHOOT, "minimum: 1", "|minimum: 1", "minimum", "minimum: 1"),
        (BRACKETS, "type: small,", "type: s|mall,", "large", "type: large,"),
        (BRACKETS, "minimum: 1}", "min|imum: 1}", "maxSurge", "maxSurge: 1}"),
        (BRACKETS, "minimum: 1}", "m|}", "maximum", "maximum: }"),
        (BRACKETS, "[eu-a]", "[e|u-b]", "eu-a", "[eu-a]"),
    ] {
        let after = chosen("web.yaml", &marked(text, old, new), label);
        assert_eq!(after, marked(text, old, result), "{new}");
    }
    let json = r#"{"apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot", "metadata": {"name": "w"}, "spec": {
  "cloudProfile": {"kind": "CloudProfile", "name": "shop"},
  "kubernetes": {"version":"1.3|1.1"}, "regio|n": "x"}}"#;
    let one = json.replace("regio|n", "region");
    let after = chosen("web.json", &one, "1.32.0");
    assert_eq!(after, one.replace("1.3|1.1", "1.32.0"));
    let one = json.replace("1.3|1.1", "1.31.1");
    let after = chosen("web.json", &one, "purpose");
    assert_eq!(after, one.replace("regio|n", "purpose"));
}

#[test]
fn pool_and_network_configs_are_completed_without_a_header() {
    let shoot =
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {name: web}\nspec:\n";
    let pool = "  provider:\n    type: aws\n    workers:\n    - name: pool\n      providerConfig:\n        ";
    let network = "  networking:\n    type: calico\n    providerConfig:\n      ";
    for (section, typed, expected) in [
        (pool, "kind: |", &["WorkerConfig"][..]),
        (pool, "volume:\n          |", &["iops", "throughput"]),
        (pool, "instanceMetadataOptions:\n          httpTokens: |", &["optional", "required"]),
        (network, "apiVersion: |", &["calico.networking.extensions.gardener.cloud/v1alpha1"]),
        (network, "ipam:\n        |", &["cidr", "type"]),
        (network, "backend: |", &["bird", "none", "vxlan"]),
        ("  networking:\n    ", "type: |", &["calico", "cilium"]),
    ] {
        let (_, items) = completed("web.yaml", &format!("{shoot}{section}{typed}\n"));
        let mut found = labels(&items);
        found.sort_unstable();
        assert_eq!(found, expected, "{typed}");
    }
}

#[test]
fn addon_configs_are_completed_by_their_type() {
    let shoot = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {name: web}\n\
                 spec:\n  resources: [{name: login}]\n  extensions:\n  - type: other\n  - type: ";
    for (addon, typed, expected) in [
        ("acl", "|", &["rule"][..]),
        ("acl", "rule:\n        action: |", &["ALLOW", "DENY"]),
        ("registry-cache", "|", &["apiVersion", "caches", "kind"]),
        ("registry-cache", "kind: |", &["RegistryConfig"]),
        ("registry-cache", "caches:\n      - secretReferenceName: |", &["login"]),
        ("registry-mirror", "apiVersion: |", &["mirror.extensions.gardener.cloud/v1alpha1"]),
    ] {
        let text = format!("{shoot}{addon}\n    providerConfig:\n      {typed}\n");
        let (_, items) = completed("web.yaml", &text);
        let mut found = labels(&items);
        found.sort_unstable();
        assert_eq!(found, expected, "{addon}: {typed}");
    }
    let (_, items) = completed("web.yaml", &format!("{shoot}|\n"));
    assert!(labels(&items).contains(&"shoot-dns-service"));
}

#[test]
fn provider_sections_are_completed_without_a_header() {
    let shoot = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {name: web}\n\
                 spec:\n  provider:\n    type: gcp\n    infrastructureConfig:\n      ";
    for (typed, expected) in [
        ("|", &["apiVersion", "kind", "networks"][..]),
        ("kind: |", &["InfrastructureConfig"]),
        ("apiVersion: |", &["gcp.provider.extensions.gardener.cloud/v1alpha1"]),
    ] {
        let (_, items) = completed("web.yaml", &format!("{shoot}{typed}\n"));
        let mut found = labels(&items);
        found.sort_unstable();
        assert_eq!(found, expected, "{typed}");
    }
}

#[test]
fn a_version_that_does_not_boot_is_offered_last_with_the_reason() {
    let profile = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: shop}
spec:
  type: azure
  kubernetes: {versions: [{version: 1.32.0}]}
  regions: [{name: eu, zones: [{name: eu-a}]}]
  machineTypes: [{name: Standard_D2s_v6, cpu: '2', gpu: '0', memory: 8Gi}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}, {version: 1.0.0-gen2}]}]
";
    let text = BRACKETS.replace("local", "azure").replace("small", "Standard_D2s_v6");
    let dir = Dir::with(&[("profile.yaml", profile), ("web.yaml", &text)]);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("web.yaml"), &text);
    let position = after_in(&text, "linux, version: ", false);
    let params = json!({"textDocument": {"uri": uri}, "position": position});
    let answer = client.call("textDocument/completion", &params);
    let all = answer["result"].as_array().unwrap();
    assert_eq!(labels(all), ["1.0.0-gen2", "1.0.0"]);
    assert_eq!(all[0]["detail"], "supported");
    assert!(all[1]["detail"].as_str().unwrap().starts_with("supported; does not boot"), "{all:?}");
}
