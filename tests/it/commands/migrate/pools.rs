//! Migration with Shoots as context, and with several profiles in one file.

use super::{NOW, PROVIDERS, ProfileGenerator, code, text_of};
use crate::common::Dir;

fn shoot(profile: &str, pools: &[(&str, &str)]) -> String {
    let pools: String = pools
        .iter()
        .map(|(name, machine)| {
            format!(
                "    - {{name: {name}, minimum: 1, maximum: 2, machine: {{type: {machine}, \
        image: {{name: \
                 linux, version: 1.0.0}}}}}}\n"
            )
        })
        .collect();
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: s, namespace: \
         garden-a}}\nspec:\n  cloudProfile: {profile}\n  region: eu\n  kubernetes: {{version: \
         1.31.4}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n  \
         provider:\n    type: ironcore-metal\n    workers:\n{pools}"
    )
}

/// Has one legacy entry per architecture. The provider drops one of them when it merges a child's
/// lists.
const PARENT: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: p}
spec:
  type: ironcore-metal
  regions: [{name: eu}]
  kubernetes: {versions: [{version: 1.31.4}]}
  machineTypes:
  - {name: m, cpu: '2', gpu: '0', memory: 8Gi}
  - {name: a, cpu: '2', gpu: '0', memory: 8Gi, architecture: arm64}
  machineImages:
  - name: linux
    versions: [{version: 1.0.0, architectures: [amd64, arm64]}]
  providerConfig:
    apiVersion: ironcore-metal.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.0.0, image: for-amd64}
      - {version: 1.0.0, image: for-arm64, architecture: arm64}
";
const CHILD: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: c, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: p}
  machineImages:
  - name: linux
    versions: [{version: 2.0.0, architectures: [amd64], cri: [{name: containerd}]}]
  providerConfig:
    apiVersion: ironcore-metal.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions: [{version: 2.0.0, image: newer}]
";

fn report(dir: &Dir, args: &[&str]) -> (i32, serde_json::Value, String) {
    let ran = dir.run(&[&["migrate", "--now", NOW, "-f", "json"], args].concat());
    let report = serde_json::from_str(&ran.stdout).unwrap_or_default();
    (code(&ran), report, ran.stderr)
}

/// Unchanged pools are only counted.
#[test]
fn pools_of_shoots_are_compared() {
    let parent_part = shoot("{name: p}", &[("one", "m"), ("two", "a")]);
    let child_part =
        shoot("{kind: NamespacedCloudProfile, name: c}", &[("one", "m"), ("two", "a")])
            .replace("name: s,", "name: t,");
    let dir = Dir::with(&[("p.yaml", PARENT), ("shoots/s.yaml", &*parent_part)]);
    let (code, item, stderr) = report(&dir, &["p.yaml", "--with", "shoots"]);
    assert_eq!(code, 0, "{stderr}");
    let pools = &item["pools"];
    assert_eq!(
        (&pools["shoots"], &pools["pools"], &pools["changes"]),
        (&1.into(), &2.into(), &serde_json::json!([])),
        "{item}"
    );
    assert!(stderr.contains("compared 2 worker pools in 1 Shoot; all unchanged"), "{stderr}");
    assert!(!stderr.contains("garden-a/s"), "{stderr}");
    // Only the pool whose provider image was lost in the merge changes.
    dir.write("c.yaml", CHILD);
    dir.write("shoots/t.yaml", &child_part);
    let (code, item, stderr) = report(&dir, &["p.yaml", "c.yaml", "--with", "shoots"]);
    assert_eq!(code, 0, "{stderr}");
    let changes = item["pools"]["changes"].as_array().unwrap();
    assert_eq!(changes.len(), 1, "{item}");
    let change = &changes[0];
    assert_eq!(change["shoot"], "t", "{change}");
    assert_eq!(change["before"]["artifact"], serde_json::Value::Null, "{change}");
    assert!(change["after"]["artifact"].as_str().unwrap().contains("for-"), "{change}");
    assert!(stderr.contains("of Shoot garden-a/t (shoots/t.yaml)"), "{stderr}");
    // A pool that omits its image version is also unchanged.
    let bare = parent_part.replace(", version: 1.0.0", "");
    dir.write("shoots/s.yaml", bare);
    let (code, item, stderr) = report(&dir, &["p.yaml", "--with", "shoots/s.yaml"]);
    assert_eq!((code, &item["pools"]["changes"]), (0, &serde_json::json!([])), "{stderr}");
    // Pools are not mentioned if there are no Shoots or no changes.
    let (_, item, stderr) = report(&dir, &["p.yaml"]);
    assert!(item["pools"].is_null() && !stderr.contains("worker pool"), "{stderr}");
    let ran = dir.run(&["migrate", "--write", "p.yaml"]);
    assert_eq!(super::code(&ran), 0, "{}", ran.stderr);
    let (_, item, _) = report(&dir, &["p.yaml", "--with", "shoots/s.yaml"]);
    assert!(item["pools"].is_null(), "{item}");
}

#[test]
fn reports_unverified_shoots() {
    let dir = Dir::with(&[
        ("p.yaml", PARENT),
        ("s.yaml", &*shoot("{name: p}", &[("one", "m")]).replace("type: m,", "type: [m],")),
    ]);
    let (_, item, stderr) = report(&dir, &["p.yaml", "--with", "s.yaml"]);
    assert_eq!(item["pools"]["unjudged"].as_array().map(Vec::len), Some(1), "{item}");
    assert!(stderr.contains("1 Shoot could not be verified"), "{stderr}");
    assert!(!stderr.contains("worker pool"), "{stderr}");
    let ran = dir.run(&["migrate", "-q", "p.yaml", "--with", "s.yaml", "--diff"]);
    let unverified = "\n  1 Shoot could not be verified: Shoot `garden-a/s`\n";
    assert!(ran.stderr.contains(unverified), "{}", ran.stderr);
    let start = "! Passed, but after the migration of CloudProfile `p`, `cpcap check` would fail: ";
    assert!(ran.stderr.starts_with(start), "{}", ran.stderr);
}

/// This applies even if the pool was previously rejected in new Shoots.
#[test]
fn a_different_image_is_not_a_repair() {
    use cpcap_ops::migrate::{PoolChange, PoolImageResult};
    let got = |artifact: Result<&str, &str>, is_rejected| PoolImageResult {
        image: "linux".to_owned(),
        version: "1.0.0".to_owned(),
        artifact: Some(artifact.map(str::to_owned).map_err(str::to_owned)),
        is_refused: is_rejected,
    };
    let fixes = |before, after| {
        PoolChange {
            file: String::new(),
            document: 0,
            namespace: String::new(),
            shoot: String::new(),
            pool: String::new(),
            before,
            after,
        }
        .fixes()
    };
    assert!(!fixes(got(Ok("a"), true), got(Ok("b"), false)));
    assert!(fixes(got(Err("none"), true), got(Ok("b"), false)));
}

/// The result is the same as for separate files, with any document separator.
#[test]
#[ignore = "slow sweep"]
fn profiles_in_one_file_are_migrated_independently() {
    let mut rng = fastrand::Rng::with_seed(43);
    for provider in PROVIDERS {
        let mut generator = ProfileGenerator::new(&mut rng, provider, 0);
        let parent = generator.text();
        let children: Vec<String> = (0..3)
            .map(|at| generator.child().replace("name: child", &format!("name: child{at}")))
            .collect();
        let dir = Dir::with(&[("a.yaml", &*parent)]);
        for (at, child) in children.iter().enumerate() {
            dir.write(&format!("c{at}.yaml"), child);
        }
        let ran = dir.run(&["migrate", "--now", NOW, "--write", "."]);
        assert_eq!(code(&ran), 0, "{}", ran.stderr);
        let mut names = vec!["a.yaml".to_owned()];
        names.extend((0..3).map(|at| format!("c{at}.yaml")));
        let alone: Vec<String> = names.iter().map(|name| text_of(&dir, name)).collect();
        let all = [&[parent], &children[..]].concat();
        for (between, eol) in [
            ("---\n", "\n"),
            ("--- # next\n# a remark\n", "\n"),
            ("...\n---\n\n", "\n"),
            ("---\n---\n", "\n"),
            ("---\n", "\r\n"),
        ] {
            let text = |parts: &[String]| {
                format!("# first\n---\n{}{between}", parts.join(between)).replace('\n', eol)
            };
            let one = Dir::with(&[("all.yaml", &*text(&all))]);
            let ran = one.run(&["migrate", "--now", NOW, "all.yaml"]);
            assert_eq!(code(&ran), 0, "{between:?}: {}", ran.stderr);
            assert_eq!(ran.stdout, text(&alone), "{between:?}");
        }
    }
}

#[test]
fn a_file_is_migrated_completely_or_not_at_all() {
    let wrong = PARENT.replace("{name: p}", "{name: q}").replace("version: 1.31.4", "version: x");
    let other = PARENT.replace("{name: p}", "{name: r}");
    let text = format!("{PARENT}---\n{wrong}---\n{other}");
    let dir = Dir::with(&[("all.yaml", &*text), ("c.yaml", CHILD)]);
    let ran = dir.run(&["migrate", "--now", NOW, "--write", "."]);
    assert_eq!(code(&ran), 2, "{}", ran.stderr);
    assert!(ran.stderr.contains("because CloudProfile `p` was not migrated"), "{}", ran.stderr);
    assert_eq!((text_of(&dir, "all.yaml"), text_of(&dir, "c.yaml")), (text, CHILD.to_owned()));
}
