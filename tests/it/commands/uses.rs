//! `cpcap uses`: golden files, the schema of its JSON, exit codes.

use crate::common::{Dir, Ran, formats, golden, root, run_at, run_in, run_to, samples};

fn uses(args: &[&str]) -> Ran {
    run_in(&samples(), &[&["uses"], args].concat(), "", &[])
}

#[test]
fn golden_files() {
    let all = ["testdata/fixtures/uses"];
    for (name, args) in [
        ("all.txt", &[][..]),
        ("used.txt", &["--used"]),
        ("unused.txt", &["--unused"]),
        ("expand.txt", &["--expand"]),
        ("all.md", &["--format", "markdown"]),
        ("all.csv", &["--format", "csv"]),
        ("all.json", &["--format", "json"]),
    ] {
        let ran = uses(&[&all[..], args].concat());
        let coverage = "cpcap: read 6 Shoots in manifests, and no export of the live Shoots\n";
        assert_eq!(ran.exit.code(), 0, "{name}");
        assert!(["", coverage].contains(&ran.stderr.as_str()), "{name}: {}", ran.stderr);
        golden(format!("testdata/golden/uses/{name}"), &ran.stdout);
    }
    let narrow = run_at(&samples(), &["uses", "testdata/fixtures/uses"], "", &[], Some(60));
    golden("testdata/golden/uses/narrow.txt", &narrow.stdout);
}

#[test]
fn json_keeps_its_contract() {
    let json = |args: &[&str]| {
        serde_json::from_str::<serde_json::Value>(&run_in(&samples(), args, "", &[]).stdout)
            .unwrap()
    };
    let validator = jsonschema::validator_for(&json(&["schema", "uses"])).unwrap();
    for args in [&[][..], &["--used"], &["--unused"]] {
        let printed = json(
            &[&["uses", "-f", "json", "testdata/fixtures/uses", "testdata/fixtures/small"], args]
                .concat(),
        );
        let errors: Vec<String> = validator
            .iter_errors(&printed)
            .map(|error| format!("{}: {error}", error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{errors:?}");
    }
    assert!(
        !validator.is_valid(&serde_json::json!({"schemaVersion": 1})),
        "the schema accepts an invalid document"
    );
    let printed = json(&["uses", "-f", "json", "testdata/fixtures/uses"]);
    let entry = |profile: usize, what: &str, name: &str| {
        let entries = printed["profiles"][profile]["entries"].as_array().unwrap();
        entries
            .iter()
            .find(|entry| entry["what"] == what && entry["name"] == name)
            .cloned()
            .unwrap_or_default()
    };
    // A child's Shoot uses the parent's version and the child's machine type, but not the shadowed
    // machine type.
    assert_eq!(entry(0, "imageVersion", "1443.5.0")["users"][1]["throughChild"], true);
    assert_eq!(entry(0, "machineType", "m5.xlarge")["users"].as_array().unwrap().len(), 1);
    assert_eq!(entry(1, "machineType", "m5.xlarge")["users"][0]["workerPool"], "shadow");
    assert!(entry(0, "machineType", "x1.large").is_null());
    assert_eq!(entry(0, "machineType", "m5.huge")["presence"], "missing");
    // A version prefix counts as the version that the API server resolves it to.
    assert!(entry(0, "kubernetesVersion", "1.34").is_null());
    assert_eq!(entry(0, "kubernetesVersion", "1.34.1")["users"][0]["written"], "1.34");
    assert_eq!(printed["dangling"][0]["name"], "lost");
}

#[test]
fn shoots_use_the_nearest_profile() {
    let profile =
        std::fs::read_to_string(root().join("testdata/fixtures/uses/profile.yaml")).unwrap();
    let shoot = |name: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: {name}, \
             namespace: garden-x}}\nspec:\n  cloudProfileName: example\n  kubernetes: {{version: \
             1.34.1}}\n"
        )
    };
    let dir = Dir::with(&[
        ("a/profile.yaml", &profile),
        ("a/x/shoot.yaml", &shoot("one")),
        ("b/profile.yaml", &profile),
        ("b/x/shoot.yaml", &shoot("two")),
    ]);
    let json: serde_json::Value =
        serde_json::from_str(&dir.run(&["uses", "-f", "json"]).stdout).unwrap();
    let shoots = |at: usize| {
        json["profiles"][at]["shoots"]
            .as_array()
            .unwrap()
            .iter()
            .map(|shoot| shoot["name"].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!((shoots(0), shoots(1)), (vec!["one".into()], vec!["two".into()]));
}

/// A missing NamespacedCloudProfile may override any version, and its Shoots may use the parent's
/// types. A Shoot with a missing CloudProfile uses nothing of a different one.
#[test]
fn a_missing_child_makes_usage_unknown() {
    let profile = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}, {version: 1.33.1}]}
  machineImages: [{name: linux, versions: [{version: 1.0.1}, {version: 1.0.0}]}]
  machineTypes: [{name: m1}, {name: m2}]
  volumeTypes: [{name: fast}, {name: slow}]
";
    let named = "machine: {type: m1, image: {name: linux, version: 1.0.1}}, volume: {type: slow}";
    let begun = "machine: {type: m2, image: {name: linux}}";
    let child = "kind: NamespacedCloudProfile, name: mine";
    let other = "name: other";
    let for_named = ["1.34.2", "1.34.0", "1.33.1", "linux", "1.0.1", "1.0.0", "m1", "slow"];
    for (reference, version, worker, expected) in [
        (child, "1.34.0", named, &for_named[..]),
        (
            child,
            "\"1.34\"",
            begun,
            &["1.34.2", "1.34.0", "1.33.1", "linux", "1.0.1", "1.0.0", "m2"],
        ),
        (other, "1.34.0", named, &[]),
    ] {
        let shoot = format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: a, namespace: \
             garden-a}}\nspec:\n  cloudProfile: {{{reference}}}\n  kubernetes: {{version: \
             {version}}}\n  provider: {{type: gcp, workers: [{{name: w, {worker}}}]}}\n"
        );
        let dir = Dir::with(&[("p.yaml", profile), ("s.yaml", &shoot)]);
        let json: serde_json::Value =
            serde_json::from_str(&dir.run(&["uses", "-f", "json"]).stdout).unwrap();
        let entries = json["profiles"][0]["entries"].as_array().unwrap();
        assert!(entries.iter().all(|item| item["users"] == serde_json::json!([])));
        let open = entries.iter().filter(|item| item["mayBeUsed"] == true);
        let open: Vec<&str> = open.map(|item| item["name"].as_str().unwrap()).collect();
        assert_eq!(open, expected, "{shoot}");
        let remark = "may be used by Shoots whose NamespacedCloudProfile is not in the input";
        for format in formats("uses") {
            let output = dir.run(&["uses", "-f", &format, "--unused"]).stdout;
            let (mark, lines) = match format.as_str() {
                "json" => ("\"mayBeUsed\": true", expected.len()),
                "csv" => (",true,", expected.len()),
                "markdown" => (remark, expected.len()),
                _ => ("  Usage unknown: may be used by Shoots", usize::from(!expected.is_empty())),
            };
            assert_eq!(output.matches(mark).count(), lines, "{format}: {output}");
            if matches!(format.as_str(), "table" | "markdown") {
                let whole = output.contains("usage cannot be determined");
                assert_eq!(whole, !expected.is_empty(), "{output}");
            }
        }
    }
}

#[test]
fn a_closed_pipe_is_success() {
    struct Closed;
    impl std::io::Write for Closed {
        fn write(&mut self, _: &[u8]) -> std::io::Result<usize> {
            Err(std::io::ErrorKind::BrokenPipe.into())
        }
        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }
    for format in formats("uses") {
        let args = ["uses", "testdata/fixtures/uses", "--format", &format];
        let now = cpcap_base::model::time::Time::from_unix(0);
        let (exit, stderr) = run_to(&samples(), &args, &mut Closed, now);
        let (_, usual_stderr) = run_to(&samples(), &args, &mut Vec::new(), now);
        assert_eq!((exit.code(), stderr), (0, usual_stderr), "{format}");
    }
}
