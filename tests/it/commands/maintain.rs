//! `cpcap maintain`: golden files, JSON schema, exit codes and commonly misunderstood maintenance
//! rules.

use crate::common::{Dir, Ran, formats_but, golden, run_at, run_in, samples};
use serde_json::Value;

const NOW: &str = "2026-11-27T00:00:00Z";
const LATER: &str = "2028-01-01T00:00:00Z";

fn maintain(args: &[&str]) -> Ran {
    run_in(&samples(), &[&["maintain"], args].concat(), "", &[])
}

#[test]
fn golden_files() {
    let shoots: &[&str] = &["testdata/fixtures/maintain"];
    let profile = &["--profile", "testdata/fixtures/maintain/profile.yaml"][..];
    for (name, input, args) in [
        ("next.txt", shoots, &[][..]),
        ("explain.txt", shoots, &["--explain"]),
        ("timeline.txt", shoots, &["--per-date", "--until", LATER]),
        ("settle.txt", shoots, &["--settle"]),
        ("settle-timeline.txt", shoots, &["--until", LATER]),
        ("next.md", shoots, &["--format", "markdown"]),
        ("timeline.csv", shoots, &["--format", "csv", "--until", LATER]),
        ("next.json", shoots, &["--format", "json"]),
        ("profile.txt", profile, &[]),
        (
            "profile-range.txt",
            profile,
            &["--from", "2027-01-01T00:00:00Z", "--until", "2027-03-01T00:00:00Z"],
        ),
        ("profile.md", profile, &["--format", "markdown"]),
        ("profile.csv", profile, &["--format", "csv"]),
        ("profile.json", profile, &["--format", "json"]),
    ] {
        let ran = maintain(&[input, args].concat());
        let coverage = "cpcap: read 2 Shoots in manifests, and no export of the live Shoots\n";
        assert_eq!(ran.exit.code(), 1, "{name}");
        assert!(["", coverage].contains(&ran.stderr.as_str()), "{name}: {}", ran.stderr);
        golden(format!("testdata/golden/maintain/{name}"), &ran.stdout);
    }
    let narrow = run_at(&samples(), &["maintain", "testdata/fixtures/maintain"], "", &[], Some(72));
    assert!(narrow.stdout.lines().all(|line| line.chars().count() <= 72), "{}", narrow.stdout);
    golden("testdata/golden/maintain/narrow.txt", &narrow.stdout);
}

#[test]
fn json_keeps_its_contract() {
    let json = |args: &[&str]| {
        serde_json::from_str::<Value>(&run_in(&samples(), args, "", &[]).stdout).unwrap()
    };
    let validator = jsonschema::validator_for(&json(&["schema", "maintain"])).unwrap();
    for args in [
        &["testdata/fixtures/maintain"][..],
        &["testdata/fixtures/maintain", "--settle", "--until", LATER],
        &["testdata/fixtures/uses"],
        &["--profile", "testdata/fixtures/maintain/profile.yaml"],
        &["--profile", "testdata/fixtures/uses"],
    ] {
        let printed = json(&[&["maintain", "-f", "json"], args].concat());
        let errors: Vec<String> = validator
            .iter_errors(&printed)
            .map(|error| format!("{}: {error}", error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{errors:?}");
    }
    assert!(
        !validator.is_valid(&serde_json::json!({"schemaVersion": 1, "shoots": [{}]})),
        "the schema accepts an invalid document"
    );
}

/// A time before the tests' reference time.
const EARLIER: &str = "2026-01-01T00:00:00Z";

#[test]
fn exit_codes_show_whether_windows_succeed() {
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", &image_versions(&["1592.1.0"]))),
        ("shoot.yaml", &shoot("1592.1.0", true)),
    ]);
    let code = |args: &[&str]| dir.run(&[&["maintain"], args].concat()).exit.code();
    assert_eq!(code(&[]), 0);
    assert_eq!(code(&["--profile", "profile.yaml"]), 0);
    assert_eq!(code(&["shoot.yaml", "--profile", "profile.yaml"]), 0);
    assert_eq!(code(&["shoot.yaml"]), 2, "there is no profile");
    assert_eq!(code(&["profile.yaml"]), 0, "a profile is checked on its own");
    assert_eq!(code(&["profile.yaml", "--summary"]), 2, "there is no Shoot");
    assert_eq!(code(&["--profile", "shoot.yaml"]), 2, "there is no profile");
    assert_eq!(code(&["--from", LATER, "--until", NOW]), 2, "time does not run backwards");
    assert_eq!(code(&["--until", EARLIER]), 2, "not even from now on");
    assert_eq!(code(&["--at", LATER, "--until", NOW]), 2, "nor from any other now");
    assert_eq!(code(&["--from", EARLIER, "--until", EARLIER]), 0, "the past can be asked about");
    assert_eq!(code(&["nothing.yaml"]), 2);
    dir.write("shoot.yaml", shoot("1592.2.0", true));
    assert_eq!(code(&[]), 1, "an unlisted version has no upgrade path");
}

/// A NamespacedCloudProfile can extend expiration dates, so its Shoots use the merged profile.
#[test]
fn a_namespaced_cloud_profile_is_merged_into_its_parent() {
    let versions = "    - version: 1592.1.0\n      expirationDate: \"2026-01-01T00:00:00Z\"\n    \
        - version: 1592.2.0\n";
    let child = "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
        {name: mine, namespace: garden-x}\nspec:\n  parent: \
        {kind: CloudProfile, name: example}\n  machineImages:\n  - name: gardenlinux\n    \
        versions:\n    - version: 1592.1.0\n      expirationDate: \"2027-01-01T00:00:00Z\"\n";
    let child_part = shoot("1592.1.0", false)
        .replace("{name: example}", "{kind: NamespacedCloudProfile, name: mine}");
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", versions)),
        ("child.yaml", child),
        ("shoot.yaml", &child_part),
    ]);
    let update = image(&dir, &["shoot.yaml", "--with", "child.yaml", "--with", "profile.yaml"]);
    assert_eq!(update["outcome"], "stays", "{update}");
    let update = image(&dir, &["--at", "2027-06-01T00:00:00Z"]);
    assert_eq!(
        (&update["outcome"], &update["after"]["version"]),
        (&"forced".into(), &"1592.2.0".into())
    );
}

/// Maintenance can select a version with no provider image in the Shoot's region. Admission accepts
/// it, but no machine starts.
#[test]
fn reports_a_target_without_a_regional_image() {
    let ran = maintain(&["testdata/fixtures/artifacts", "-f", "json"]);
    let json: Value = serde_json::from_str(&ran.stdout).unwrap();
    let image = &json["shoots"][0]["windows"][0]["versions"][1];
    assert_eq!(image["before"]["artifact"], "ami ami-1");
    assert_eq!((&image["after"], &image["fault"]), (&Value::Null, &"updateRejected".into()));
    let reason = image["reason"].as_str().unwrap();
    assert!(
        reason.ends_with("`providerConfig` lists the version only for other regions"),
        "{reason}"
    );
    let ran = maintain(&["testdata/fixtures/artifacts"]);
    assert_eq!(ran.exit.code(), 1, "the webhook rejects the window");
    let without_provider = maintain(&["testdata/fixtures/artifacts", "--provider-rules", "off"]);
    assert!(
        !without_provider.stdout.contains("ami") && without_provider.exit.code() == 0,
        "{}",
        without_provider.stdout
    );
}

/// The server fills in omitted fields before maintenance.
#[test]
fn defaults_shoots_before_simulating() {
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", &image_versions(&["1592.2.0", "1592.1.0"]))),
        (
            "shoot.yaml",
            &shoot("1592.1.0", true)
                .replace(", version: 1592.1.0", "")
                .replace("version: 1.33.1", "version: \"1.33\""),
        ),
    ]);
    let ran = dir.run(&["maintain", "shoot.yaml", "-p", "profile.yaml", "-f", "json"]);
    let json: Value = serde_json::from_str(&ran.stdout).unwrap();
    let versions = &json["shoots"][0]["windows"][0]["versions"];
    assert_eq!(
        (&versions[0]["before"]["version"], &versions[1]["before"]["version"]),
        (&"1.33.1".into(), &"1592.2.0".into())
    );
}

/// Maintenance treats the current version as missing if a filter (architecture, capability, CRI or
/// kubelet constraint) excludes it.
#[test]
fn a_filter_that_excludes_the_version_in_use_forces_an_update_even_with_auto_update_off() {
    for (broken, filter) in [
        ("architectures: [arm64]", "architecture"),
        ("cri: [{name: other}]", "cri"),
        ("kubeletVersionConstraint: < 1.30", "kubelet"),
    ] {
        let versions =
            format!("    - version: 1592.1.0\n      {broken}\n    - version: 1592.2.0\n");
        let dir = Dir::with(&[
            ("live.txt", &profile("minor", &versions)),
            ("shoot.yaml", &shoot("1592.1.0", false)),
        ]);
        // Only an export can have a version without containerd.
        let update = image(&dir, &["--stored", "live.txt"]);
        assert_eq!(
            (
                &update["outcome"],
                &update["cause"],
                &update["missing"]["filter"]["name"],
                &update["after"]["version"]
            ),
            (&"forced".into(), &"missing".into(), &filter.into(), &"1592.2.0".into()),
            "{update}"
        );
        assert!(
            update["reason"].as_str().unwrap().starts_with("cannot be used by this pool (it "),
            "{update}"
        );
    }
    let capabilities = "    - version: 1592.1.0\n      capabilityFlavors: [{disk: [b]}]\n    - \
        version: 1592.2.0\n      capabilityFlavors: [{disk: [a]}]\n";
    let profile = profile("minor", capabilities)
        .replace(
            "  machineImages:",
            "  machineCapabilities:\n  - {name: architecture, values: [amd64]}\n  - \
             {name: disk, values: [a, b]}\n  machineImages:",
        )
        .replace("architecture: amd64}", "capabilities: {disk: [a]}}");
    let dir = Dir::with(&[("profile.yaml", &profile), ("shoot.yaml", &shoot("1592.1.0", false))]);
    let update = image(&dir, &[]);
    assert_eq!(
        (&update["missing"]["filter"]["name"], &update["after"]["flavor"]),
        (&"capabilities".into(), &0.into()),
        "{update}"
    );
}

#[test]
fn every_strategy_prefers_patch_updates() {
    for strategy in ["patch", "minor", "major"] {
        let versions = image_versions(&["2000.0.0", "1592.9.0", "1592.1.5", "1592.1.0"]);
        let dir = Dir::with(&[
            ("profile.yaml", &profile(strategy, &versions)),
            ("shoot.yaml", &shoot("1592.1.0", true)),
        ]);
        let update = image(&dir, &[]);
        assert_eq!(
            (&update["after"]["version"], &update["chosen"]),
            (&"1592.1.5".into(), &"patch".into()),
            "{strategy}"
        );
    }
}

#[test]
fn minor_stays_within_the_major_until_expired() {
    let expired = "    - version: 1592.1.0\n      expirationDate: \"2027-01-01T00:00:00Z\"\n    - \
        version: 2000.0.0\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", expired)),
        ("shoot.yaml", &shoot("1592.1.0", true)),
    ]);
    let update = image(&dir, &[]);
    assert_eq!((&update["outcome"], &update["stays"]), (&"stays".into(), &"upToDate".into()));
    let update = image(&dir, &["--at", "2027-01-02T00:00:00Z"]);
    assert_eq!(
        (&update["after"]["version"], &update["chosen"]),
        (&"2000.0.0".into(), &"nextMajor".into())
    );
}

#[test]
fn forced_updates_select_the_next_existing_minor_or_major() {
    let versions = |more: &str| {
        format!("    - version: 1592.1.0\n      expirationDate: \"2026-01-01T00:00:00Z\"\n{more}")
    };
    for (strategy, listed, to) in [
        ("patch", &["1592.7.0", "1592.4.3", "1592.4.1", "2000.0.0"][..], "1592.4.3"),
        ("minor", &["3000.0.0", "2000.4.0", "2000.3.9"], "2000.4.0"),
    ] {
        let profile = profile(strategy, &versions(&image_versions(listed)));
        let dir =
            Dir::with(&[("profile.yaml", &profile), ("shoot.yaml", &shoot("1592.1.0", false))]);
        assert_eq!(image(&dir, &[])["after"]["version"], to, "{strategy}");
    }
    // Maintenance selects an expired version only to avoid skipping it.
    let skipped = "    - version: 1592.2.0\n      expirationDate: \"2026-01-01T00:00:00Z\"\n    - \
        version: 1592.7.0\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("patch", &versions(skipped))),
        ("shoot.yaml", &shoot("1592.1.0", false)),
    ]);
    let update = image(&dir, &[]);
    assert_eq!(
        (&update["after"]["version"], &update["after"]["classification"]),
        (&"1592.2.0".into(), &"expired".into())
    );
}

#[test]
fn the_major_strategy_has_no_forced_update_fallback() {
    let versions = "    - version: 1592.1.0\n      expirationDate: \"2026-01-01T00:00:00Z\"\n    \
        - version: 2000.0.0\n      classification: preview\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("major", versions)),
        ("shoot.yaml", &shoot("1592.1.0", true)),
    ]);
    let update = image(&dir, &[]);
    assert_eq!((&update["outcome"], &update["fault"]), (&"fails".into(), &"cannotForce".into()));
}

#[test]
fn a_missing_upgrade_path_lists_why_each_candidate_was_excluded() {
    let versions = "    - version: 1592.1.0\n      expirationDate: \"2026-01-01T00:00:00Z\"\n    \
        - version: 1592.2.0\n      architectures: [arm64]\n    - version: 1592.3.0\n      \
        kubeletVersionConstraint: < 1.30\n    - version: 1592.4.0\n      classification: \
        preview\n    - version: 1592.0.0\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", versions)),
        ("shoot.yaml", &shoot("1592.1.0", true)),
    ]);
    let update = image(&dir, &[]);
    let removed: Vec<(&str, &str)> = update["candidates"]
        .as_array()
        .unwrap()
        .iter()
        .map(|candidate| {
            (candidate["version"].as_str().unwrap(), candidate["removedBy"].as_str().unwrap())
        })
        .collect();
    let expected = [
        ("1592.1.0", "current"),
        ("1592.2.0", "architecture"),
        ("1592.3.0", "kubelet"),
        ("1592.4.0", "preview"),
        ("1592.0.0", "lower"),
    ];
    assert_eq!(removed, expected);
    let ran = dir.run(&["maintain"]);
    for line in [
        "1592.2.0: does not support amd64, only arm64",
        "1592.3.0: requires kubelet < 1.30, but the pool runs 1.33.1",
        "1592.4.0: is in preview",
        "1592.0.0: is older",
    ] {
        assert!(ran.stdout.contains(line), "{line}: {}", ran.stdout);
    }
}

/// If a deprecated version is higher than every supported one, the second maintenance window
/// updates pools to it.
#[test]
fn repeated_windows_reach_a_withdrawn_version() {
    let versions = "    - version: 1592.3.0\n      classification: deprecated\n    - version: \
        1592.2.0\n    - version: 1592.1.0\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", versions)),
        ("shoot.yaml", &shoot("1592.1.0", true)),
    ]);
    let windows = windows(&dir, &["--settle"]);
    let steps: Vec<Value> =
        windows.iter().map(|window| window["versions"][1]["after"]["version"].clone()).collect();
    assert_eq!(steps, [Value::from("1592.2.0"), "1592.3.0".into(), Value::Null]);
    let reason = windows[1]["versions"][1]["reason"].as_str().unwrap();
    assert!(
        reason.contains("No supported version qualifies, so the target is deprecated; replaces "),
        "{reason}"
    );
}

/// New pools can use a version without `minVersionForUpdate`, but no pool can update to it in
/// place.
#[test]
fn no_pool_is_updated_in_place_to_a_version_without_a_minimum() {
    let versions = "    - version: 1592.1.0\n      inPlaceUpdates: {supported: true}\n    - \
        version: 1592.2.0\n      inPlaceUpdates: {supported: true}\n";
    let shoot = shoot("1592.1.0", true)
        .replace("minimum: 1", "updateStrategy: AutoInPlaceUpdate, minimum: 1");
    let dir = Dir::with(&[("profile.yaml", &profile("minor", versions)), ("shoot.yaml", &shoot)]);
    let update = image(&dir, &[]);
    assert_eq!(
        (&update["stays"], &update["candidates"][1]["removedBy"]),
        (&"upToDate".into(), &"inPlace".into()),
        "{update}"
    );
}

/// Maintenance fails once the latest version of an image expires.
#[test]
fn profile_report_lists_missing_upgrade_paths() {
    let versions = "    - version: 1592.1.0\n      expirationDate: \"2027-01-01T00:00:00Z\"\n";
    let dir = Dir::with(&[("profile.yaml", &profile("minor", versions))]);
    let ran = dir.run(&["maintain", "--profile", "profile.yaml", "-f", "json"]);
    let json: Value = serde_json::from_str(&ran.stdout).unwrap();
    let profile = &json["profiles"][0];
    assert_eq!(profile["transitions"][0]["date"], "2027-01-01T00:00:00Z");
    let dead_ends = &profile["stuck"][0];
    assert_eq!(
        (
            &dead_ends["version"],
            &dead_ends["date"],
            &dead_ends["fault"],
            &dead_ends["machineTypes"][0]
        ),
        (
            &"1592.1.0".into(),
            &"2027-01-01T00:00:00Z".into(),
            &"noHigherMajor".into(),
            &"small".into()
        )
    );
    assert_eq!(ran.exit.code(), 1);
    assert_eq!(
        dir.run(&["maintain", "--profile", "profile.yaml", "--until", "2026-12-31T00:00:00Z"])
            .exit
            .code(),
        0,
        "not before"
    );
}

#[test]
fn profile_report_shows_its_time_range() {
    let dir = Dir::with(&[("profile.yaml", &profile("minor", &image_versions(&["1592.1.0"])))]);
    for (args, range) in [
        (&[][..], format!(", as of {NOW}.")),
        (&["--from", EARLIER], format!(" from {EARLIER}.")),
        (&["--until", LATER], format!(" from {NOW} to {LATER}.")),
    ] {
        for format in formats_but("maintain", &["csv", "json"]) {
            let ran = dir.run(
                &[&["maintain", "--profile", "profile.yaml", "--format", &format], args].concat(),
            );
            assert!(
                ran.stdout.contains(&format!("lassification changes{range}")),
                "{}",
                ran.stdout
            );
        }
    }
}

/// The result changes just after an expiration date. The timeline shows the date itself.
#[test]
fn a_timeline_names_the_date_in_the_profile() {
    let versions = "    - version: 1592.1.0\n      expirationDate: \"2027-01-01T00:00:00Z\"\n    \
        - version: 2000.0.0\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile("minor", versions)),
        ("shoot.yaml", &shoot("1592.1.0", false)),
    ]);
    let windows = windows(&dir, &["--until", LATER]);
    assert_eq!(windows.len(), 2);
    assert_eq!(
        (&windows[1]["date"], &windows[1]["at"]),
        (&"2027-01-01T00:00:00Z".into(), &"2027-01-01T00:00:01Z".into())
    );
    assert_eq!(windows[1]["versions"][1]["outcome"], "forced");
}

/// A legacy profile with one machine type and one image.
fn profile(strategy: &str, versions: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         example}}\nspec:\n  type: example\n  kubernetes:\n    versions:\n    - version: \
         1.33.1\n  machineImages:\n  - name: gardenlinux\n    updateStrategy: {strategy}\n    \
         versions:\n{versions}  machineTypes:\n  - {{name: small, cpu: \"2\", gpu: \"0\", memory: \
         8Gi, architecture: amd64}}\n  regions:\n  - name: europe\n"
    )
}

fn image_versions(versions: &[&str]) -> String {
    versions.iter().map(|version| format!("    - version: {version}\n")).collect()
}

/// A Shoot with one worker pool.
fn shoot(version: &str, auto_update: bool) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: a, namespace: \
         garden-x}}\nspec:\n  cloudProfile: {{name: example}}\n  region: europe\n  kubernetes: \
         {{version: 1.33.1}}\n  maintenance: {{autoUpdate: {{kubernetesVersion: true, \
         machineImageVersion: {auto_update}}}}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n  \
         provider:\n    type: example\n    \
         workers:\n    - {{name: pool, minimum: 1, maximum: 2, machine: {{type: small, image: \
         {{name: gardenlinux, version: {version}}}}}}}\n"
    )
}

fn windows(dir: &Dir, args: &[&str]) -> Vec<Value> {
    let ran = dir.run(&[&["maintain", "-f", "json"], args].concat());
    let json: Value =
        serde_json::from_str(&ran.stdout).unwrap_or_else(|error| panic!("{error}: {}", ran.stderr));
    json["shoots"][0]["windows"].as_array().unwrap().clone()
}

/// The plan for the image of the pool.
fn image(dir: &Dir, args: &[&str]) -> Value {
    windows(dir, args)[0]["versions"][1].clone()
}
