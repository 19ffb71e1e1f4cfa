//! Capabilities inferred from version suffixes and machine types. They are suggested, and applied
//! only on request.

use std::fs;

use serde_json::{Value, json};

use super::{NOW, PROVIDERS, artifacts, code, errors_of, legacy_profile, text_of};
use crate::common::Dir;

const GEN2: [&str; 3] = ["--suggested=generation", "--set", "generation=gen1:small"];

fn example_profile(provider: &str) -> Value {
    let yaml = legacy_profile(provider);
    let documents = cpcap_base::yaml::read(&yaml);
    let tree = &documents[0].tree;
    tree.to_json(tree.root().unwrap())
}

/// Copies version 1.0.0 in `spec.machineImages` and `providerConfig`, with distinct provider
/// images.
fn with_version(profile: &mut Value, version: &str) {
    fn renamed(value: &Value, version: &str) -> Value {
        match value {
            Value::Object(map) => map
                .iter()
                .map(|(name, value)| {
                    let value = match value {
                        Value::String(_) if name == "version" => json!(version),
                        Value::String(text)
                            if ["ami", "id", "image", "urn"].contains(&name.as_str()) =>
                        {
                            json!(format!("{text}-{version}"))
                        }
                        other => renamed(other, version),
                    };
                    (name.clone(), value)
                })
                .collect(),
            Value::Array(items) => items.iter().map(|item| renamed(item, version)).collect(),
            other => other.clone(),
        }
    }
    for at in ["/spec/machineImages/0/versions", "/spec/providerConfig/machineImages/0/versions"] {
        let versions = profile.pointer_mut(at).unwrap().as_array_mut().unwrap();
        let plain = versions.iter().filter(|entry| entry["version"] == "1.0.0");
        let more: Vec<Value> = plain.map(|entry| renamed(entry, version)).collect();
        versions.extend(more);
    }
}

fn yaml(profile: &Value) -> String {
    cpcap_base::yaml::write(profile).unwrap()
}

fn find_artifact(
    all: &std::collections::BTreeMap<[String; 5], Option<String>>,
    machine: &str,
    version: &str,
) -> Option<String> {
    let found =
        all.iter().find(|(key, _)| key[1] == machine && key[3] == version && key[4] == "eu");
    found.and_then(|(_, artifact)| artifact.clone())
}

fn report(dir: &Dir, args: &[&str]) -> (i32, Value, String) {
    let ran = dir.run(&[&["migrate", "--now", NOW, "-f", "json"], args].concat());
    let report = serde_json::from_str(&ran.stdout).unwrap_or_default();
    (code(&ran), report, ran.stderr)
}

/// After the versions are merged, each machine type gets the image from the variant intended for
/// it.
#[test]
fn suffixed_versions_become_flavors() {
    for provider in PROVIDERS {
        let mut profile = example_profile(provider);
        with_version(&mut profile, "1.0.0-gen2");
        let has_arm = profile["spec"]["machineTypes"].as_array().unwrap().len() > 1;
        for text in [yaml(&profile), profile.to_string()] {
            let dir = Dir::with(&[("p.yaml", &*text)]);
            let was = artifacts(&text);
            // By default, the suggestion is reported but not applied.
            let (status, findings, _) = report(&dir, &["p.yaml"]);
            assert_eq!(status, 0, "{provider}: {findings}");
            let suggestion = &findings["profiles"][0]["suggestions"][0];
            assert_eq!(suggestion["name"], "generation", "{provider}: {findings}");
            assert_eq!(suggestion["taken"], false);
            assert_eq!(suggestion["united"][0]["members"][1]["value"], "gen2");
            let ran = dir.run(&["migrate", "--now", NOW, "p.yaml"]);
            assert_eq!(artifacts(&ran.stdout), was);
            // Now accept the suggestion.
            let mut args = vec!["migrate", "--now", NOW, "p.yaml"];
            args.extend(GEN2);
            args.extend(has_arm.then_some(["--set", "generation=gen2:arm"]).into_iter().flatten());
            let ran = dir.run(&args);
            assert_eq!(code(&ran), 0, "{provider}: {}", ran.stderr);
            let is = artifacts(&ran.stdout);
            assert!(is.keys().all(|key| key[3] == "1.0.0"), "{}", ran.stdout);
            assert_eq!(
                find_artifact(&is, "small", "1.0.0"),
                find_artifact(&was, "small", "1.0.0"),
                "{provider}"
            );
            assert!(find_artifact(&is, "small", "1.0.0").is_some(), "{provider}");
            assert_eq!(
                find_artifact(&is, "arm", "1.0.0"),
                find_artifact(&was, "arm", "1.0.0"),
                "{provider}"
            );
            assert_eq!(find_artifact(&is, "arm", "1.0.0").is_some(), has_arm, "{provider}");
            // Every Arm image is gen2, so the second one is redundant.
            let dropped = ran.stderr.matches("dropped: a provider image of").count();
            assert_eq!(dropped, usize::from(has_arm), "{}", ran.stderr);
            dir.write("new.yaml", &ran.stdout);
            let update = errors_of(&dir, &["--old", "p.yaml", "new.yaml"]);
            assert_eq!(update["summary"]["errors"], 0, "{update}");
            // Repeating the command succeeds and changes nothing.
            args[3] = "new.yaml";
            let again = dir.run(&args);
            assert_eq!((code(&again), &again.stdout), (0, &ran.stdout), "{}", again.stderr);
        }
    }
}

/// Each stage is a valid update of the previous one, and the last equals the full migration.
#[test]
fn stages_apply_suggestions() {
    for provider in PROVIDERS {
        let mut profile = example_profile(provider);
        with_version(&mut profile, "1.0.0-gen2");
        let text = yaml(&profile);
        let dir = Dir::with(&[("before.yaml", &*text), ("p.yaml", &*text)]);
        for stage in ["vocabulary", "machine-types", "images", "provider", "finish"] {
            let args = ["migrate", "--now", NOW, "--write", "--stage", stage, "p.yaml"];
            let ran = dir.run(&[&args[..], &GEN2].concat());
            assert_eq!(code(&ran), 0, "{provider} {stage}: {}", ran.stderr);
            let update = errors_of(&dir, &["--old", "before.yaml", "p.yaml"]);
            assert_eq!(update["summary"]["errors"], 0, "{provider} {stage}: {update}");
            dir.write("before.yaml", text_of(&dir, "p.yaml"));
        }
        let is = artifacts(&text_of(&dir, "p.yaml"));
        assert!(is.keys().all(|key| key[3] == "1.0.0"), "{provider}");
        assert_eq!(
            find_artifact(&is, "small", "1.0.0"),
            find_artifact(&artifacts(&text), "small", "1.0.0")
        );
    }
}

/// A suffix with two words yields two suggestions, and both can be applied.
#[test]
fn each_word_of_a_suffix_suggests_a_capability() {
    let mut profile = example_profile("gcp");
    for version in ["1.0.0-gen2", "1.0.0-metal", "1.0.0-metal-gen2"] {
        with_version(&mut profile, version);
    }
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text)]);
    let was = artifacts(&text);
    for (args, left, owner) in [
        (&["--suggested=generation"][..], vec!["1.0.0", "1.0.0-metal"], "1.0.0"),
        (&["--suggested=machineHostType"], vec!["1.0.0", "1.0.0-gen2"], "1.0.0"),
        (&["--suggested"], vec!["1.0.0"], "1.0.0"),
        (&["--suggested", "--set", "machineHostType=metal:small"], vec!["1.0.0"], "1.0.0-metal"),
    ] {
        let all = [&["migrate", "p.yaml", "--set", "generation=gen1:small"], args].concat();
        let all: Vec<&str> = match args[0] {
            "--suggested=machineHostType" => [&["migrate", "p.yaml"], args].concat(),
            _ => all,
        };
        let ran = dir.run(&all);
        assert_eq!(code(&ran), 0, "{args:?}: {}", ran.stderr);
        let is = artifacts(&ran.stdout);
        let versions: std::collections::BTreeSet<&str> =
            is.keys().map(|key| key[3].as_str()).collect();
        assert_eq!(versions.into_iter().collect::<Vec<_>>(), left, "{}", ran.stdout);
        assert_eq!(
            find_artifact(&is, "small", "1.0.0"),
            find_artifact(&was, "small", owner),
            "{args:?}"
        );
    }
    // User-defined values are also recognised within longer suffixes.
    let mut profile = example_profile("gcp");
    let versions = ["2.0.0-metal-pxe-amd64-2b8d", "2.0.0-metal-usi-amd64-2b8d"];
    for version in versions {
        with_version(&mut profile, version);
    }
    let dir = Dir::with(&[("p.yaml", &*yaml(&profile))]);
    let (_, findings, _) = report(&dir, &["p.yaml"]);
    assert_eq!(findings["profiles"][0]["suggestions"], json!([]), "{findings}");
    let own = ["--capability", "delivery=usi,pxe", "--suggested"];
    let ran = dir.run(&[&["migrate", "p.yaml"][..], &own].concat());
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert!(artifacts(&ran.stdout).keys().any(|key| key[3] == "2.0.0-metal-amd64-2b8d"));
}

/// Two suffixed versions without an unsuffixed one.
#[test]
fn the_merged_version_has_no_suffix() {
    let mut profile = example_profile("gcp");
    with_version(&mut profile, "1.0.0-gen1");
    with_version(&mut profile, "1.0.0-gen2");
    for at in ["/spec/machineImages/0/versions", "/spec/providerConfig/machineImages/0/versions"] {
        let versions = profile.pointer_mut(at).unwrap().as_array_mut().unwrap();
        versions.retain(|version| version["version"] != "1.0.0");
    }
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text)]);
    let ran = dir.run(&[&["migrate", "p.yaml"], &GEN2[..]].concat());
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    let was = artifacts(&text);
    let is = artifacts(&ran.stdout);
    assert_eq!(find_artifact(&is, "small", "1.0.0"), find_artifact(&was, "small", "1.0.0-gen1"));
    assert!(find_artifact(&is, "small", "1.0.0").is_some(), "{}", ran.stdout);
}

/// Merging architecture suffixes does not affect workers.
#[test]
fn an_architecture_in_the_suffix_is_a_flavor() {
    let mut profile = example_profile("ironcore-metal");
    with_version(&mut profile, "1.0.0-arm64");
    for at in ["/spec/machineImages/0/versions", "/spec/providerConfig/machineImages/0/versions"] {
        let versions = profile.pointer_mut(at).unwrap().as_array_mut().unwrap();
        for version in versions.iter_mut() {
            if !version["architectures"].is_null() {
                let item = if version["version"] == "1.0.0" { "amd64" } else { "arm64" };
                version["architectures"] = json!([item]);
            }
        }
        versions.retain(|item| {
            (item["version"] == "1.0.0") == item["architecture"].is_null()
                || at.contains("/spec/machineImages")
        });
    }
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text)]);
    let ran = dir.run(&["migrate", "p.yaml", "--suggested=architecture"]);
    assert_eq!(code(&ran), 0, "{}\n{text}", ran.stderr);
    let was = artifacts(&text);
    let is = artifacts(&ran.stdout);
    assert_eq!(find_artifact(&is, "small", "1.0.0"), find_artifact(&was, "small", "1.0.0"));
    assert_eq!(find_artifact(&is, "arm", "1.0.0"), find_artifact(&was, "arm", "1.0.0-arm64"));
    assert!(find_artifact(&is, "arm", "1.0.0").is_some(), "{}", ran.stdout);
}

fn shoot(version: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: s, namespace: \
         garden-a}}\nspec:\n  cloudProfile: {{name: gcp}}\n  region: eu\n  kubernetes: {{version: \
         1.31.4}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n    nodes: 10.250.0.0/16\n  \
         provider:\n    type: gcp\n    workers:\n    - {{name: pool, minimum: 1, \
         maximum: 2, machine: {{type: small, image: {{name: linux, version: {version}}}}}}}\n"
    )
}

const CHILD: &str = "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
    {name: c, namespace: garden-a}\nspec:\n  parent: {kind: CloudProfile, name: gcp}\n  \
    machineImages:\n  - name: linux\n    versions: [{version: 1.0.0-gen2, expirationDate: \
    '2028-01-01T00:00:00Z'}]\n";

/// The API server rejects removing a version in use, and no pool may change its image silently.
#[test]
fn suffixed_versions_remain_while_they_are_in_use() {
    let mut profile = example_profile("gcp");
    with_version(&mut profile, "1.0.0-gen2");
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text), ("users/c.yaml", CHILD)]);
    dir.write("users/s.yaml", shoot("1.0.0-gen2"));
    let migrate = |more: &[&str]| {
        let args = ["migrate", "--now", NOW, "--write", "p.yaml", "--with", "users"];
        dir.run(&[&args[..], &["--suggested=generation"], more].concat())
    };
    let ran = migrate(&[]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    for user in
        ["in use: NamespacedCloudProfile `garden-a/c`", "worker pool `pool` of Shoot `garden-a/s`"]
    {
        assert!(ran.stderr.contains(user), "{user}: {}", ran.stderr);
    }
    let kept = text_of(&dir, "p.yaml");
    assert!(kept.contains("generation: [gen2]"), "{kept}");
    assert_eq!(artifacts(&kept), artifacts(&text));
    // Nothing changes until the last user has left.
    assert_eq!(code(&migrate(&[])), 0);
    assert_eq!(text_of(&dir, "p.yaml"), kept);
    fs::remove_file(dir.path().join("users/c.yaml")).unwrap();
    dir.write("users/s.yaml", shoot("1.0.0"));
    assert_eq!(code(&migrate(&[])), 0);
    let finished = text_of(&dir, "p.yaml");
    dir.write("p.yaml", &text);
    assert_eq!(code(&migrate(&[])), 0);
    assert_eq!(finished, text_of(&dir, "p.yaml"));
    // Preferring gen2 switches the pool on the unsuffixed version, which needs `--force`.
    dir.write("p.yaml", &text);
    let ran = migrate(&["--capability", "generation=gen2,gen1"]);
    assert_eq!(code(&ran), 1, "{}", ran.stderr);
    assert!(ran.stderr.contains("Shoot; 1 changed"), "{}", ran.stderr);
    assert_eq!(text_of(&dir, "p.yaml"), text);
    let ran = migrate(&["--capability", "generation=gen2,gen1", "--force"]);
    assert_eq!(code(&ran), 1, "{}", ran.stderr);
    assert_ne!(text_of(&dir, "p.yaml"), text);
}

/// Sizes and series in names say nothing about a capability, and neither does a missing keyword.
#[test]
fn machine_type_names_are_not_overinterpreted() {
    for (name, capability, expected) in [
        ("Standard_G2", "generation=gen1,gen2", json!([])),
        ("Standard_F4s_v2", "hypervisor=V1,V2", json!([])),
        (
            "large-gen2",
            "generation=gen1,gen2",
            json!([[{"value": "gen2", "names": ["large-gen2"]}]]),
        ),
    ] {
        let mut profile = example_profile("aws");
        profile["spec"]["machineTypes"][0]["name"] = json!(name);
        let dir = Dir::with(&[("p.yaml", &*yaml(&profile))]);
        let (_, report, _) = report(&dir, &["p.yaml", "--capability", capability]);
        let suggestions = report["profiles"][0]["suggestions"].as_array().unwrap();
        let assigned = suggestions.iter().map(|item| item["machineTypes"].clone());
        assert_eq!(assigned.collect::<Value>(), expected, "{name}");
    }
}

type Change = fn(&mut Value);

/// The error suggests a remedy, and nothing is written.
#[test]
fn ambiguous_suffixes_are_rejected() {
    let cases: [(&str, Change, &[&str], &str); 9] = [
        (
            "1.0.0-gen2",
            |_| {},
            &["--suggested=nosuch"],
            "unknown suggestion `nosuch` (available: `generation`)",
        ),
        (
            "1.0.0-gen2",
            |profile| with_version(profile, "1.0.0-g2"),
            &["--suggested=generation"],
            "would both have the value `gen2`",
        ),
        (
            "1.0.0-gen1",
            |profile| with_version(profile, "1.0.0-g1"),
            &["--suggested"],
            "would both have the value `gen1` of `generation`: remove or rename",
        ),
        (
            "1.0.0-gen2-metal",
            |_| {},
            &["--suggested"],
            "differs from `1.0.0` in several capabilities: `gen2` and `metal`",
        ),
        (
            "1.0.0-fips",
            |_| {},
            &["--suggested"],
            "define the capability with --capability NAME=OTHER,fips",
        ),
        (
            "1.0.0-gen2",
            |profile| {
                let versions = profile.pointer_mut("/spec/machineImages/0/versions").unwrap();
                versions[1]["kubeletVersionConstraint"] = json!(">= 1.30");
            },
            &["--suggested"],
            "differ in `kubeletVersionConstraint`; set the same value in both first",
        ),
        (
            "1.0.0-fast",
            |_| {},
            &["--suggested", "--capability", "a=fast,slow", "--capability", "b=fast,other"],
            "is a value of the capabilities `a` and `b`",
        ),
        (
            "1.0.0-fast",
            |_| {},
            &["--suggested", "--capability", "a=fast,slow,medium"],
            "has more than two values",
        ),
        (
            "1.0.0-gen2",
            |profile| profile["spec"]["machineTypes"][0]["name"] = json!("a-gen1-gen2"),
            &["--suggested"],
            "machine type `a-gen1-gen2` implies several values of `generation`",
        ),
    ];
    for (version, change, args, output) in cases {
        let mut profile = example_profile("gcp");
        with_version(&mut profile, version);
        change(&mut profile);
        let text = yaml(&profile);
        let dir = Dir::with(&[("p.yaml", &*text)]);
        let ran = dir.run(&[&["migrate", "--now", NOW, "--write", "p.yaml"], args].concat());
        assert_eq!(code(&ran), 2, "{output}: {}", ran.stderr);
        assert!(super::unwrap_lines(&ran.stderr).contains(output), "{output}: {}", ran.stderr);
        assert_eq!(text_of(&dir, "p.yaml"), text);
    }
    // A user-defined capability resolves the ambiguity.
    let mut profile = example_profile("gcp");
    with_version(&mut profile, "1.0.0-fips");
    let dir = Dir::with(&[("p.yaml", &*yaml(&profile))]);
    let own = ["--capability", "crypto=standard,fips", "--suggested=crypto"];
    let ran = dir.run(&[&["migrate", "--now", NOW, "p.yaml"][..], &own].concat());
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert!(!ran.stdout.contains("version: 1.0.0-fips"), "{}", ran.stdout);
    // A pre-release suffix is not a capability.
    let mut profile = example_profile("gcp");
    with_version(&mut profile, "1.0.0-beta");
    let dir = Dir::with(&[("p.yaml", &*yaml(&profile))]);
    let (_, findings, _) = report(&dir, &["p.yaml"]);
    assert_eq!(findings["profiles"][0]["suggestions"], json!([]), "{findings}");
}

/// Values are inferred from machine type names and from Azure's machine type settings.
#[test]
fn suggests_values_from_machine_type_names() {
    let mut profile = example_profile("aws");
    profile["spec"]["machineTypes"][0]["name"] = json!("m5.metal");
    profile["spec"]["machineTypes"][1]["name"] = json!("m6g.large");
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text)]);
    let (_, findings, _) = report(&dir, &["p.yaml"]);
    let suggestion = &findings["profiles"][0]["suggestions"][0];
    assert_eq!(suggestion["name"], "machineHostType", "{findings}");
    assert_eq!(suggestion["machineTypes"][0], json!({"value": "metal", "names": ["m5.metal"]}));
    let ran = dir.run(&["migrate", "--now", NOW, "--suggested", "p.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert!(ran.stdout.contains("machineHostType: [metal]"), "{}", ran.stdout);
    assert!(ran.stdout.contains("machineHostType: [virtual]"), "{}", ran.stdout);
    assert_eq!(artifacts(&ran.stdout), artifacts(&text));

    let mut profile = example_profile("azure");
    for version in profile
        .pointer_mut("/spec/providerConfig/machineImages/0/versions")
        .unwrap()
        .as_array_mut()
        .unwrap()
    {
        version.as_object_mut().unwrap().remove("acceleratedNetworking");
    }
    let text = yaml(&profile);
    let dir = Dir::with(&[("p.yaml", &*text)]);
    let ran = dir.run(&["migrate", "--now", NOW, "p.yaml"]);
    assert!(!ran.stdout.contains("azure-networking"), "{}", ran.stdout);
    let output = "apply it with --suggested=azure-networking";
    assert!(super::unwrap_lines(&ran.stderr).contains(output), "{}", ran.stderr);
    let ran = dir.run(&["migrate", "--now", NOW, "p.yaml", "--suggested=azure-networking"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert!(ran.stdout.contains("azure-networking: [accelerated, basic]"), "{}", ran.stdout);
    assert_eq!(artifacts(&ran.stdout), artifacts(&text));
}
