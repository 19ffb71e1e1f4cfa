//! End-to-end tests of `cpcap match --bastion` and the bastion lint rules.

use crate::common::{Dir, Ran, golden};
use cpcap::cli::Exit;
use serde_json::{Value, json};

/// The base profile. The smaller machine type is arm64, and the image is amd64.
const AWS: &str = include_str!("../../../testdata/fixtures/match/bastion.yaml");
const CHILD: &str = include_str!("../../../testdata/fixtures/match/bastion-child.yaml");
const NOW: &str = "2026-11-27T00:00:00Z";

/// The profile with the given replacements applied.
#[track_caller]
fn with(changes: &[(&str, &str)]) -> String {
    changes.iter().fold(AWS.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    })
}

fn code(ran: &Ran) -> i32 {
    match ran.exit {
        Exit::Success => 0,
        Exit::Findings => 1,
        Exit::Failure => 2,
    }
}

fn match_bastion(profile: &str, more: &[&str]) -> (Value, i32) {
    let dir = Dir::with(&[("profile.yaml", profile)]);
    let ran = dir.run(
        &[&["match", "--bastion", "-p", "profile.yaml", "--now", NOW, "-f", "json"], more].concat(),
    );
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(report["fits"] == true, code(&ran) == 0, "{report}");
    (report["profiles"][0]["bastion"].clone(), code(&ran))
}

/// The findings about bastions, as severity, rule and field.
fn bastion_findings(files: &[(&str, &str)]) -> Vec<(String, String, String)> {
    let dir = Dir::with(files);
    let mut args = vec!["lint", "--level=note", "--now", NOW, "-f", "json"];
    // The bastion rule does not repeat what this one reports.
    args.push("--ignore=provider/no-artifact");
    args.extend(files.iter().map(|(name, _)| *name));
    let report: Value = serde_json::from_str(&dir.run(&args).stdout).unwrap();
    let text =
        |finding: &Value, field: &str| finding[field].as_str().unwrap_or_default().to_owned();
    let item = |finding: &Value| {
        (text(finding, "severity"), text(finding, "rule"), text(finding, "field"))
    };
    let all = report["findings"].as_array().unwrap().iter().map(item);
    all.filter(|(_, rule, _)| rule.contains("bastion")).collect()
}

fn warning(rule: &str, field: &str) -> (String, String, String) {
    ("warning".to_owned(), rule.to_owned(), field.to_owned())
}

const NAMED: &str = "  bastion:\n    machineType:\n      name: m5.large\n  providerConfig:";
const PROVIDER: &str = "  providerConfig:";

#[test]
fn each_selection_includes_its_reason() {
    let (bastion, code) = match_bastion(AWS, &[]);
    assert_eq!(
        (&bastion["machineType"], code),
        (&json!({"name": "m5.large", "by": "fewestCpus"}), 0)
    );
    assert_eq!(bastion["image"], json!({"name": "gardenlinux", "by": "firstFitting"}));
    assert_eq!(bastion["version"], json!({"name": "1877.2.0", "by": "highest"}));
    assert_eq!(
        (&bastion["architecture"], &bastion["wantedArchitectures"]),
        (&json!("amd64"), &json!(["amd64"]))
    );
    assert_eq!(bastion["artifacts"][0]["artifact"], json!({"ami": "ami-01"}));
    let (bastion, _) = match_bastion(&with(&[(PROVIDER, NAMED)]), &[]);
    assert_eq!(bastion["machineType"]["by"], "name");
    assert_eq!(bastion_findings(&[("profile.yaml", AWS)]), []);
}

#[test]
fn regional_availability_depends_on_provider_images_and_zones() {
    let lacking = with(&[("          - {name: us-1, ami: ami-02}\n", "")]);
    let unavailable = with(&[(
        "    - name: us-1a\n",
        "    - name: us-1a\n      unavailableMachineTypes: [m5.large]\n",
    )]);
    for profile in [&lacking, &unavailable] {
        for (region, code) in [("eu-1", 0), ("us-1", 1)] {
            assert_eq!(match_bastion(profile, &["--region", region]).1, code, "{region}");
        }
        assert_eq!(match_bastion(profile, &[]).1, 0, "one region is enough");
    }
    assert_eq!(match_bastion(&unavailable, &[]).0["unavailableIn"], json!(["us-1"]));
    assert_eq!(match_bastion(&unavailable, &["--region", "eu-1"]).0["unavailableIn"], json!([]));
    let rule = "selection/unavailable-bastion-machine-type";
    assert_eq!(
        bastion_findings(&[("p.yaml", &unavailable)]),
        [],
        "a profile without `spec.bastion` may not use bastions"
    );
    let named = unavailable.replace(PROVIDER, NAMED);
    assert_eq!(
        bastion_findings(&[("p.yaml", &named)]),
        [warning(rule, "spec.bastion.machineType.name")]
    );
    // One zone is enough.
    let some = named.replace("    - name: us-1a\n", "    - name: us-1b\n    - name: us-1a\n");
    assert_eq!(bastion_findings(&[("p.yaml", &some)]), []);
    assert_eq!(
        bastion_findings(&[("p.yaml", &lacking)]),
        [warning("provider/no-bastion-artifact", "spec.machineImages[0].versions[0]")]
    );
}

#[test]
fn keeps_the_first_machine_type_if_no_smaller_one_is_compatible() {
    let larger = with(&[("cpu: \"2\"", "cpu: \"8\"")]);
    let (bastion, code) = match_bastion(&larger, &["--explain"]);
    assert_eq!(
        (&bastion["reason"], &bastion["machineType"], code),
        (&json!("noImage"), &json!({"name": "m6g.xlarge", "by": "firstUsable"}), 1)
    );
    let reasons: Vec<&Value> = bastion["candidates"]["machineTypes"]
        .as_array()
        .unwrap()
        .iter()
        .map(|machine| &machine["reason"])
        .collect();
    assert_eq!(reasons, [&Value::Null, &json!("notWanted"), &json!("notSmaller")]);
    assert_eq!(bastion["candidates"]["versions"][0]["reason"], "incompatible");
    assert_eq!(
        bastion_findings(&[("p.yaml", &larger)]),
        [warning("selection/bastion-fails", "spec.machineTypes[0]")]
    );
}

#[test]
fn without_a_supported_version_there_is_no_bastion() {
    for classification in ["preview", "deprecated"] {
        let none =
            with(&[("classification: supported", &format!("classification: {classification}"))]);
        assert_eq!(
            (match_bastion(&none, &[]).0["reason"].clone(), match_bastion(&none, &[]).1),
            (json!("noImage"), 1)
        );
        assert_eq!(
            bastion_findings(&[("p.yaml", &none)]),
            [warning("selection/bastion-fails", "spec.machineTypes[1]")]
        );
    }
    // Unclassified counts as supported, though no architecture is wanted for it.
    let unclassified = with(&[("      classification: supported\n", "")]);
    let (bastion, _) = match_bastion(&unclassified, &[]);
    assert_eq!(
        (&bastion["wantedArchitectures"], &bastion["reason"]),
        (&json!([]), &json!("noImage"))
    );
}

#[test]
fn an_unusable_machine_type_is_chosen_only_by_name() {
    let unusable = with(&[("    cpu: \"2\"", "    usable: false\n    cpu: \"2\"")]);
    assert_eq!(match_bastion(&unusable, &[]).0["reason"], "noImage");
    let named = unusable.replace(PROVIDER, NAMED);
    assert_eq!(
        (match_bastion(&named, &[]).0["works"].clone(), match_bastion(&named, &[]).1),
        (json!(true), 0)
    );
    let note = (
        "note".to_owned(),
        "selection/unavailable-bastion-machine-type".to_owned(),
        "spec.bastion.machineType.name".to_owned(),
    );
    assert_eq!(bastion_findings(&[("p.yaml", &named)]), [note]);
    let none = with(&[("    gpu: \"0\"", "    usable: false\n    gpu: \"0\"")]);
    assert_eq!(match_bastion(&none, &[]).0["reason"], "noMachineType");
    assert_eq!(
        bastion_findings(&[("p.yaml", &none)]),
        [warning("selection/bastion-fails", "spec.machineTypes")]
    );
}

#[test]
fn each_api_server_error_is_reported_once() {
    for (named, reason) in [
        ("machineType: {name: m9}", "unknownMachineType"),
        ("machineImage: {name: ubuntu}", "unknownImage"),
        ("machineImage: {name: gardenlinux, version: 1.2.3}", "unknownVersion"),
    ] {
        let profile = with(&[(PROVIDER, &format!("  bastion:\n    {named}\n{PROVIDER}"))]);
        assert_eq!(match_bastion(&profile, &[]).0["reason"], reason);
        let findings = bastion_findings(&[("p.yaml", &profile)]);
        assert!(findings.len() == 1 && findings[0].0 == "error", "{named}: {findings:?}");
    }
    let deprecated = with(&[("classification: supported", "classification: deprecated")]);
    let deprecated = deprecated.replace(
        PROVIDER,
        &format!("  bastion:\n    machineImage: {{name: gardenlinux}}\n{PROVIDER}"),
    );
    let findings = bastion_findings(&[("p.yaml", &deprecated)]);
    assert!(findings.len() == 1 && findings[0].0 == "error", "{findings:?}");
}

#[test]
fn follow_on_errors_are_not_reported() {
    // Use a different provider so that no webhook replaces the flavors.
    let larger = with(&[("cpu: \"2\"", "cpu: \"8\""), ("type: aws", "type: example")]);
    for (from, to) in [
        (
            "    capabilities:\n      architecture: [arm64]\n",
            "    capabilities:\n      architecture: [ARM]\n",
        ),
        ("      - architecture: [amd64]\n", "      - architecture: [arm-64]\n"),
        ("classification: supported\n      capa", "classification: suported\n      capa"),
    ] {
        let profile = larger.replacen(from, to, 1);
        assert!(profile != larger, "{from}");
        let fails: Vec<_> = bastion_findings(&[("p.yaml", &profile)])
            .into_iter()
            .filter(|(_, rule, _)| rule == "selection/bastion-fails")
            .collect();
        assert_eq!(fails, [], "{to}");
    }
    // The selected machine type is incompatible only because of an undefined capability value.
    let smallest = "architecture: [amd64]\n      machineHostType: [virtual]\n  regions";
    let misspelt =
        with(&[(smallest, "architecture: [amd64]\n      machineHostType: [virtuall]\n  regions")]);
    let ran = Dir::with(&[("p.yaml", &misspelt)]).run(&["match", "--bastion", "p.yaml"]);
    assert!(code(&ran) == 2 && ran.stderr.contains("virtuall"), "{}", ran.stderr);
    assert_eq!(bastion_findings(&[("p.yaml", &misspelt)]), []);
}

#[test]
fn an_explicit_version_may_be_incompatible() {
    let named = "  bastion:\n    machineType: {name: m6g.large}\n    machineImage: \
        {name: gardenlinux, version: 1877.2.0}\n  providerConfig:";
    let profile = with(&[(PROVIDER, named)]);
    let (bastion, code) = match_bastion(&profile, &[]);
    assert_eq!(
        (&bastion["fits"], &bastion["artifacts"][0]["reason"], code),
        (&json!(false), &json!("incompatible"), 1)
    );
    assert!(
        bastion_findings(&[("p.yaml", &profile)])
            .contains(&warning("selection/bastion-fails", "spec.bastion.machineImage.version"))
    );
}

#[test]
fn versions_are_looked_up_in_their_canonical_form() {
    for short in ["18.4", "18", "v18.4.0"] {
        let profile = with(&[("1877.2.0", &format!("\"{short}\""))]);
        let (bastion, code) = match_bastion(&profile, &[]);
        let canonical = if short == "18" { "18.0.0" } else { "18.4.0" };
        assert_eq!(
            (&bastion["version"]["name"], &bastion["canonicalVersion"], code),
            (&json!(short), &json!(canonical), 1)
        );
        assert_eq!(
            bastion_findings(&[("p.yaml", &profile)]),
            [warning("provider/no-bastion-artifact", "spec.machineImages[0].versions[0]")],
            "{short}"
        );
    }
}

#[test]
fn a_child_is_merged_and_reports_only_the_problems_it_causes() {
    let dir = Dir::with(&[("parent.yaml", AWS), ("child.yaml", CHILD)]);
    let args = [
        "match",
        "--bastion",
        "--now",
        NOW,
        "-p",
        "child.yaml",
        "--with",
        "parent.yaml",
        "--quiet",
    ];
    assert_eq!(dir.run(&args).stdout, "m5.small gardenlinux 1877.2.0\n");
    let files = |child: &str| bastion_findings(&[("parent.yaml", AWS), ("child.yaml", child)]);
    assert_eq!(files(CHILD), []);
    // The parent has a valid bastion, but the child's smaller machine type makes selection fail.
    let other = CHILD.replace("machineHostType: [virtual]", "machineHostType: [metal]");
    assert_eq!(files(&other), [warning("selection/bastion-fails", "spec.machineTypes[0]")]);
    // Problems caused by the parent are reported only there.
    let lacking = with(&[("          - {name: us-1, ami: ami-02}\n", "")]);
    let findings = bastion_findings(&[
        ("parent.yaml", &lacking),
        ("child.yaml", &CHILD.replace("cpu: \"1\"", "cpu: \"64\"")),
    ]);
    assert_eq!(findings.len(), 1, "{findings:?}");
}

#[test]
fn unreadable_values_cause_no_bastion_findings() {
    for (from, to) in [
        ("  machineImages:\n", "  machineImages: 7\n  x:\n"),
        ("  machineTypes:\n", "  machineTypes: *nowhere\n  x:\n"),
        ("cpu: \"2\"", "cpu: two"),
        ("classification: supported", "classification: [supported]"),
    ] {
        let profile = with(&[(from, to)]);
        assert_eq!(bastion_findings(&[("p.yaml", &profile)]), [], "{to}");
    }
}

#[test]
fn human_and_json_output_agree() {
    let unavailable = with(&[
        ("    - name: us-1a\n", "    - name: us-1a\n      unavailableMachineTypes: [m5.large]\n"),
        ("1877.2.0", "\"18.4\""),
    ]);
    let larger = with(&[("cpu: \"2\"", "cpu: \"8\"")]);
    let dir = Dir::with(&[
        ("bastion.yaml", AWS),
        ("unavailable.yaml", &unavailable),
        ("larger.yaml", &larger),
    ]);
    let mut text = String::new();
    for (file, explain) in
        [("bastion.yaml", true), ("unavailable.yaml", false), ("larger.yaml", true)]
    {
        let args = ["match", "--bastion", "-p", file, "--now", NOW];
        let args = if explain { [&args[..], &["--explain"]].concat() } else { args.to_vec() };
        text += &format!("$ cpcap {}\n{}\n", args.join(" "), dir.run(&args).stdout);
    }
    golden("testdata/golden/match/bastion.txt", &text);
    let args =
        ["match", "--bastion", "-p", "bastion.yaml", "-p", "larger.yaml", "--now", NOW, "--quiet"];
    assert_eq!(dir.run(&args).stdout, "example:bastion.yaml m5.large gardenlinux 1877.2.0\n");
    assert_eq!(
        code(&dir.run_invalid(&["match", "--bastion", "-m", "m5.large", "-p", "bastion.yaml"])),
        2
    );
}
