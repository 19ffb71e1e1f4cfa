//! `match --region` with a region that a profile lacks, or a machine type that none of its zones
//! offers.

use serde_json::Value;

use crate::common::Dir;
use crate::common::diff::PROFILE;

/// The same profile in another region whose zones have none of the machine types.
fn elsewhere() -> String {
    PROFILE
        .replace("  name: aws\n", "  name: asia\n")
        .replace(
            "  - name: eu\n    zones: [{name: eu-a}]\n",
            "  - name: eu\n    zones: [{name: eu-a, unavailableMachineTypes: \
        [m5.large]}, {name: eu-b, \
             unavailableMachineTypes: [m5.large]}]\n  - name: us\n    zones: [{name: us-a, \
             unavailableMachineTypes: [m4.large]}, {name: us-b}]\n",
        )
        .replace("[{name: eu, ami: ami-2}]", "[{name: eu, ami: ami-2}, {name: us, ami: ami-4}]")
}

/// Runs a query. Returns the exit code, whether the JSON reports a match, and the normal and quiet
/// output.
fn query(dir: &Dir, args: &[&str]) -> (u8, bool, String, String) {
    let run = |more: &[&str]| dir.run(&[&["match"], args, more].concat());
    let human = run(&[]);
    let quiet = run(&["-q"]);
    let json = run(&["-f", "json"]);
    let report: Value = serde_json::from_str(&json.stdout)
        .unwrap_or_else(|_| panic!("{args:?}: {}{}", json.stdout, json.stderr));
    let compatible = report["fits"].as_bool().unwrap();
    let code = human.exit.code();
    assert_eq!((code, code), (quiet.exit.code(), json.exit.code()), "{args:?}");
    assert_eq!(compatible, code == 0, "{args:?}");
    assert_eq!(quiet.stdout.is_empty(), code != 0, "{args:?}: {}", quiet.stdout);
    let human = human.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    (code, compatible, human, quiet.stdout)
}

#[test]
fn a_profile_without_the_region_has_no_matches() {
    let dir = Dir::with(&[("aws.yaml", PROFILE), ("asia.yaml", &elsewhere())]);
    for provider in ["--provider-rules=aws", "--provider-rules=off"] {
        let both = &["-p", "aws.yaml", "-p", "asia.yaml", "-r", "us", provider];
        let (_, _, human, quiet) = query(&dir, &[&["--bastion"][..], both].concat());
        assert!(human.contains("but the profile has none of the requested regions"), "{human}");
        assert!(quiet.lines().all(|line| line.starts_with("asia ")), "{quiet}");
        for names in [
            &["-m", "m5.large", "-i", "gardenlinux"][..],
            &["-m", "m5.large"],
            &["-i", "gardenlinux"],
        ] {
            let (_, _, human, quiet) = query(&dir, &[names, both].concat());
            assert!(
                human.contains("unavailable: the profile has none of the requested regions"),
                "{names:?}: {human}"
            );
            assert!(quiet.lines().all(|line| line.starts_with("asia ")), "{names:?}: {quiet}");
        }
    }
}

#[test]
fn a_machine_type_that_no_zone_offers_does_not_match() {
    let dir = Dir::with(&[("asia.yaml", &elsewhere())]);
    for (machine, regions, code, message) in [
        ("m5.large", &["eu"][..], 1, "in eu: no zone offers the machine type"),
        ("m5.large", &["us"], 0, "✓ gets the flavor"),
        ("m5.large", &["eu", "us"], 0, "The machine type is not available in any zone of eu."),
        ("m4.large", &["us"], 0, "✓ gets the flavor"),
        ("m4.large", &["eu"], 0, "✓ gets the flavor"),
        ("m5.large", &[], 0, "✓ gets the flavor"),
    ] {
        let mut args = vec!["-m", machine, "-i", "gardenlinux", "-p", "asia.yaml"];
        regions.iter().for_each(|region| args.extend(["-r", region]));
        let (found, _, human, _) = query(&dir, &args);
        assert_eq!(found, code, "{args:?}: {human}");
        assert!(human.contains(message), "{args:?}: {human}");
    }
    // Machine types that differ only in their zones are separate.
    let json =
        dir.run(&["match", "-m", "*", "-i", "*", "-p", "asia.yaml", "-r", "eu", "-f", "json"]);
    let report: Value = serde_json::from_str(&json.stdout).unwrap();
    for answer in report["profiles"][0]["answers"].as_array().unwrap() {
        let lacks = answer["unavailableIn"] == serde_json::json!(["eu"]);
        assert_eq!(lacks, answer["machineTypes"] == serde_json::json!(["m5.large"]), "{answer}");
        assert!(!(lacks && answer["fits"] == true), "{answer}");
    }
    let (_, _, _, quiet) = query(&dir, &["-i", "gardenlinux", "-p", "asia.yaml", "-r", "eu"]);
    assert_eq!(quiet, "m4.large\n");
}

/// Without a file argument, the only usable profile is selected.
#[test]
fn templates_and_nameless_profiles_cause_no_ambiguity() {
    let nameless = PROFILE.replace("  name: aws\n", "  labels: {}\n");
    let quoted = PROFILE.replace("  name: aws\n", "  name: '{{ .Values.name }}'\n");
    let types = PROFILE
        .replace("  regions:\n", "  {{- range .Values.regions }}\n  {{- end }}\n  regions:\n");
    let bare = PROFILE.replace("  name: aws\n", "  name: {{ .Values.name }}\n");
    for other in [&nameless, &quoted, &types, &bare] {
        let dir = Dir::with(&[("aws.yaml", PROFILE), ("other.yaml", other)]);
        let ran = dir.run(&["match", "-m", "m5.large", "-q"]);
        assert_eq!(ran.exit.code(), 0, "{other}: {}", ran.stderr);
        assert!(!ran.stdout.is_empty());
        // An explicitly given profile is either queried or reported as unusable.
        let ran = dir.run(&["match", "-m", "m5.large", "-q", "-p", "."]);
        assert!(ran.stderr.contains("other.yaml") || ran.stdout.lines().count() > 3);
    }
    let dir = Dir::with(&[
        ("aws.yaml", PROFILE),
        ("other.yaml", &PROFILE.replace("name: aws", "name: gcp")),
    ]);
    assert!(dir.run(&["match", "-m", "m5.large"]).stderr.contains("2 profiles match"));
}
