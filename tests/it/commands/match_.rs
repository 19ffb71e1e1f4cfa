//! End-to-end tests of the output and exit codes of `cpcap match`.

use crate::common::{Dir, Ran, golden, root, run_at, run_in, samples};
use serde_json::Value;

const VALID: &str = include_str!("../../../testdata/examples/valid.yaml");
const TIE_BREAK: &str = include_str!("../../../testdata/fixtures/match/tie-break.yaml");
const LIFECYCLE: &str = include_str!("../../../testdata/fixtures/match/lifecycle.yaml");

fn matched(args: &[&str], width: Option<usize>) -> Ran {
    run_at(&samples(), &[&["match"], args].concat(), "", &[], width)
}

/// Compares the output at 80 columns with a file.
#[track_caller]
fn assert_golden(name: &str, args: &[&str]) -> String {
    let ran = matched(args, Some(80));
    for line in ran.stdout.lines() {
        assert!(line.chars().count() <= 80 && line.trim_end() == line, "{name}: {line:?}");
    }
    let quoted: Vec<String> = args
        .iter()
        .map(|arg| if arg.contains('*') { format!("'{arg}'") } else { (*arg).to_owned() })
        .collect();
    golden(
        format!("testdata/golden/match/{name}.txt"),
        &format!("$ cpcap match {}\n{}{}", quoted.join(" "), ran.stdout, ran.stderr),
    );
    ran.stdout
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// See "How this is interpreted" in Gardener's operator guide.
#[test]
fn the_complete_example_of_the_guide() {
    for (machine_type, flavor) in [
        ("general-medium", "amd64 virtual"),
        ("metal-medium", "amd64 metal"),
        ("arm-medium", "arm64"),
    ] {
        let args = ["-m", machine_type, "-i", "local", "-p", "testdata/examples/valid.yaml"];
        let text = assert_golden(machine_type, &args);
        assert!(text.contains(&format!("{flavor} is the only compatible flavor.")), "{text}");
    }
    assert_golden(
        "guide-explained",
        &["-m", "*", "-i", "*", "--explain", "-p", "testdata/examples/valid.yaml"],
    );
}

#[test]
fn the_tie_breaking_example_of_the_guide() {
    let text = assert_golden(
        "tie-break",
        &[
            "-m",
            "general-medium",
            "-i",
            "ubuntu",
            "--explain",
            "-p",
            "testdata/fixtures/match/tie-break.yaml",
        ],
    );
    assert!(text.contains("storageAccess: amd64 NVMe lists NVMe; amd64 SCSI does not"), "{text}");
    assert!(text.contains("Gardener selects amd64 NVMe."), "{text}");
}

#[test]
fn selection_where_the_operator_guide_differs() {
    let rules = "testdata/fixtures/match/rules.yaml";
    let text = assert_golden("breadth", &["-m", "any", "-i", "breadth", "--explain", "-p", rules]);
    assert!(text.contains("amd64 slow also lists SCSI"), "{text}");
    assert!(
        text.contains("According to the operator guide, amd64 fast would be selected"),
        "{text}"
    );
    assert_golden(
        "foreign-preference",
        &["-m", "scsi-only", "-i", "foreign-preference", "-p", rules],
    );
    assert_golden("ambiguous", &["-m", "any", "-i", "ambiguous", "-p", rules]);
    assert_golden("all-pairs", &["-m", "*", "-i", "*n*", "-p", rules]);
}

#[test]
fn queries_with_only_machine_types_or_only_images() {
    let rules = "testdata/fixtures/match/rules.yaml";
    assert_golden("machine-types-alone", &["-m", "*", "-p", rules]);
    assert_golden("images-alone", &["-i", "*", "-p", rules]);
    assert_golden(
        "lifecycle-machine-type",
        &["-m", "m5.large", "-p", "testdata/fixtures/match/lifecycle.yaml"],
    );
    assert_golden(
        "lifecycle-image",
        &["-i", "gardenlinux", "-p", "testdata/fixtures/match/lifecycle.yaml"],
    );
}

#[test]
fn legacy_profiles_match_by_architecture() {
    assert_golden(
        "legacy",
        &["-m", "*", "-i", "gardenlinux", "-p", "testdata/fixtures/match/legacy.yaml"],
    );
    assert_golden("legacy-image", &["-i", "*", "-p", "testdata/fixtures/match/legacy.yaml"]);
    // In a newly converted profile, values derived from legacy architectures are marked.
    let text = assert_golden(
        "converted",
        &["-m", "arm-medium", "-i", "*", "-p", "testdata/fixtures/match/converted.yaml"],
    );
    assert!(text.contains("arm64†"), "{text}");
}

#[test]
fn versions_are_collapsed_unless_expanded() {
    let args =
        ["-m", "m5.large", "-i", "gardenlinux", "-p", "testdata/fixtures/match/lifecycle.yaml"];
    let folded = assert_golden("lifecycle", &args);
    assert!(folded.contains("4 deprecated") && !folded.contains("1443.3.0"), "{folded}");
    let expanded = assert_golden("lifecycle-expanded", &[&args[..], &["--expand"]].concat());
    assert!(!expanded.contains('…') && expanded.contains("1443.3.0"), "{expanded}");
    let then =
        matched(&[&args[..], &["--now", "2027-01-01T00:00:01Z", "--expand"]].concat(), None).stdout;
    assert!(then.contains("deprecated since 2027-01-01, expires 2027-06-01"), "{then}");
}

#[test]
fn quiet_output_for_scripts() {
    let quiet = |args: &[&str]| {
        let ran = matched(&[args, &["--quiet"]].concat(), None);
        assert_only_profile_errors(&ran.stderr);
        (ran.exit.code(), ran.stdout)
    };
    let lifecycle = ["-p", "testdata/fixtures/match/lifecycle.yaml"];
    let with = |args: &[&str]| quiet(&[args, &lifecycle].concat());
    assert_eq!(
        with(&["-m", "m6g.large", "-i", "gardenlinux", "--version", "1*.9.0"]),
        (0, "gardenlinux 1592.9.0\n".to_owned())
    );
    assert_eq!(
        with(&["-m", "m5.large", "--version", "?.?.0"]),
        (0, "preview-only 2.0.0\ndeprecated-only 3.1.0\ndeprecated-only 3.0.0\n".to_owned())
    );
    assert_eq!(with(&["-i", "gardenlinux", "--version", "1592.8.0"]), (0, "m5.large\n".to_owned()));
    assert_eq!(
        with(&["-m", "m*", "-i", "gardenlinux", "--version", "1592"]),
        (
            0,
            "m5.large gardenlinux 1592.9.0\nm5.large gardenlinux 1592.8.0\nm6g.large gardenlinux \
            1592.9.0\n"
                .to_owned()
        )
    );
    assert_eq!(with(&["-i", "expired-only"]), (1, String::new()));
    let retired = ["-m", "retired", "-p", "testdata/fixtures/match/rules.yaml"];
    assert_eq!(quiet(&[&retired[..], &["-i", "breadth"]].concat()), (1, String::new()));
    assert_eq!(quiet(&retired), (2, String::new()), "one of the images is invalid");
    let ran = run_in(
        &samples(),
        &[
            "match",
            "-q",
            "-m",
            "m*.large",
            "-i",
            "gardenlinux",
            "--version",
            "1592.8.0",
            "-p",
            "testdata/fixtures/match/l*.yaml",
        ],
        "",
        &[],
    );
    assert_eq!(
        ran.stdout, "lifecycle m5.large gardenlinux 1592.8.0\n",
        "several profiles: each line names its own"
    );
}

#[test]
fn profile_selection() {
    let query = ["match", "-m", "general-medium", "-q"];
    let dir = Dir::with(&[("only.yaml", VALID), ("other.txt", "")]);
    assert_eq!(dir.run(&query).stdout, "local 1.0.0\n");
    dir.write("sub/second.yaml", TIE_BREAK);
    let several = dir.run(&query);
    assert_eq!((several.exit.code(), several.stdout.as_str()), (2, ""));
    for wanted in [
        "2 profiles match",
        "\n  example (only.yaml)\n",
        "\n  tie-break (sub/second.yaml)\n",
        "CPCAP_PROFILE",
    ] {
        assert!(several.stderr.contains(wanted), "{}", several.stderr);
    }
    let env = |value: &str| dir.run_with(&query, "", &[("CPCAP_PROFILE", value)]).stdout;
    assert_eq!(env("sub/second.yaml"), "ubuntu 1.0.0\n");
    let both =
        std::env::join_paths(["only.yaml", "sub/second.yaml"]).unwrap().into_string().unwrap();
    assert_eq!(env(&both), "example local 1.0.0\ntie-break ubuntu 1.0.0\n");
    let flag = dir.run_with(
        &[&query[..], &["-p", "only.yaml"]].concat(),
        "",
        &[("CPCAP_PROFILE", "sub/second.yaml")],
    );
    assert_eq!(flag.stdout, "local 1.0.0\n", "the flag goes first");
    assert_eq!(
        dir.run_with(&[&query[..], &["-p", "-"]].concat(), VALID, &[]).stdout,
        "local 1.0.0\n"
    );
    // A name that only one of several profiles has is looked up in that one.
    let metal = dir.run(&["match", "-m", "metal-medium", "-q", "-p", "."]);
    assert_eq!((metal.stdout.as_str(), metal.exit.code()), ("example local 1.0.0\n", 0));
    let empty = Dir::with(&[("a.yaml", "apiVersion: v1\nkind: ConfigMap\n")]).run(&query);
    assert_eq!(empty.exit.code(), 2);
    assert!(
        empty.stderr.contains("no CloudProfile found below the current directory"),
        "{}",
        empty.stderr
    );
    let missing = dir.run(&[&query[..], &["-p", "nowhere.yaml"]].concat());
    assert_eq!(missing.exit.code(), 2);
    assert!(
        missing.stderr.contains("cannot read nowhere.yaml: no such file or directory"),
        "{}",
        missing.stderr
    );
}

#[test]
fn a_broken_profile_is_matched_on_its_readable_parts() {
    let broken = VALID.replace("  regions:\n", "  regions: [\n");
    let dir = Dir::with(&[("broken.yaml", &broken), ("hopeless.yaml", "a: b: c\n")]);
    let ran = dir.run(&["match", "-m", "general-medium", "-q", "-p", "broken.yaml"]);
    assert!(ran.stderr.starts_with("cpcap: broken.yaml:"), "{}", ran.stderr);
    assert!(ran.stderr.contains("run `cpcap lint broken.yaml` for details"), "{}", ran.stderr);
    assert_eq!((ran.stdout.as_str(), ran.exit.code()), ("local 1.0.0\n", 0));
    let ran = dir.run(&["match", "-m", "general-medium", "-p", "hopeless.yaml"]);
    assert_eq!((ran.stdout.as_str(), ran.exit.code()), ("", 2));
    assert!(ran.stderr.contains("hopeless.yaml:1:"), "{}", ran.stderr);
    assert!(ran.stderr.contains("no CloudProfile found in hopeless.yaml"), "{}", ran.stderr);
    // Flavors written in `providerConfig` syntax lose their capabilities, so there is no result.
    dir.write(
        "wrapped.yaml",
        VALID.replace(
            "      - architecture: [amd64]\n",
            "      - capabilities:\n          architecture: [amd64]\n",
        ),
    );
    let ran = dir.run(&["match", "-m", "general-medium", "-p", "wrapped.yaml"]);
    assert!(ran.stderr.contains("wrapped.yaml:"), "{}", ran.stderr);
    assert!(ran.stdout.contains("? no result for local 1.0.0"), "{}", ran.stdout);
    assert_eq!(ran.exit.code(), 2);
}

#[test]
fn json_keeps_its_contract() {
    let dir = Dir::with(&[("lifecycle.yaml", LIFECYCLE), ("valid.yaml", VALID)]);
    for name in ["rules", "legacy", "tie-break"] {
        dir.write(
            &format!("{name}.yaml"),
            std::fs::read(root().join(format!("testdata/fixtures/match/{name}.yaml"))).unwrap(),
        );
    }
    let validator =
        jsonschema::validator_for(&json(&dir.run(&["schema", "match"]).stdout)).unwrap();
    for args in [
        &["-m", "*"][..],
        &["-i", "*"],
        &["-m", "*", "-i", "*", "--explain"],
        &["-m", "any", "-i", "*"],
        &["-m", "m*", "--version", "1592"],
    ] {
        let printed = json(&dir.run(&[&["match", "-f", "json", "-p", "."], args].concat()).stdout);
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
    let breadth = json(
        &dir.run(&[
            "match",
            "-f",
            "json",
            "--explain",
            "-p",
            "rules.yaml",
            "-m",
            "any",
            "-i",
            "breadth",
        ])
        .stdout,
    );
    let answer = &breadth["profiles"][0]["answers"][0];
    assert_eq!(
        (&answer["selection"]["selected"], &answer["documented"]["selected"]),
        (&1.into(), &0.into())
    );
    assert_eq!(answer["selection"]["steps"][0]["rule"], "breadth");
    assert_eq!(answer["rows"]["flavors"], serde_json::json!(["11010", "11101"]));
    assert_eq!(answer["machineType"][1]["origin"], "defaulted");
    let ambiguous = json(
        &dir.run(&["match", "-f", "json", "-p", "rules.yaml", "-m", "any", "-i", "ambiguous"])
            .stdout,
    );
    assert_eq!(
        ambiguous["profiles"][0]["answers"][0]["selection"]["ambiguous"],
        serde_json::json!([0, 1])
    );
}

#[test]
fn colour_follows_flags_and_environment() {
    let args = ["match", "-m", "metal-medium", "-i", "local", "-p", "testdata/examples/valid.yaml"];
    let plain = run_in(&samples(), &args, "", &[]).stdout;
    let escapes = |more: &[&str], env: &[(&str, &str)]| {
        run_in(&samples(), &[&args[..], more].concat(), "", env).stdout.contains('\u{1b}')
    };
    assert!(!plain.contains('\u{1b}'));
    assert!(escapes(&["--color", "always"], &[("NO_COLOR", "1")]));
    assert!(escapes(&[], &[("CLICOLOR_FORCE", "1")]));
    assert!(!escapes(&[], &[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")]));
    assert!(
        !escapes(&["-q"], &[("CLICOLOR_FORCE", "1")])
            && !escapes(&["-f", "json"], &[("CLICOLOR_FORCE", "1")])
    );
    // Colours change nothing else.
    let coloured =
        run_in(&samples(), &[&args[..], &["--color", "always"]].concat(), "", &[]).stdout;
    let mut stripped = String::new();
    let mut rest = coloured.as_str();
    while let Some((before, after)) = rest.split_once('\u{1b}') {
        stripped += before;
        rest = after.split_once('m').unwrap().1;
    }
    stripped += rest;
    let trimmed =
        |text: &str| text.lines().map(|line| line.trim_end().to_owned()).collect::<Vec<_>>();
    assert_eq!(trimmed(&stripped), trimmed(&plain));
}

#[test]
fn output_fits_any_terminal_width() {
    for width in [40, 60, 80, 120, 200] {
        for profile in [
            "testdata/fixtures/match/rules.yaml",
            "testdata/fixtures/match/legacy.yaml",
            "testdata/fixtures/small/capability.yaml",
        ] {
            for more in [&[][..], &["--explain"], &["--expand"]] {
                let ran =
                    matched(&[&["-m", "*", "-i", "*", "-p", profile], more].concat(), Some(width));
                let widest = ran.stdout.lines().map(|line| line.chars().count()).max().unwrap();
                assert!(widest <= width.max(60), "{profile} at {width}: {widest}");
            }
        }
    }
}

#[test]
fn a_child_is_merged_with_its_parent() {
    let child = "testdata/fixtures/uses/projects/child.yaml";
    let parent = "testdata/fixtures/uses/profile.yaml";
    let query = |args: &[&str]| {
        run_in(
            &samples(),
            &[&["match", "-m", "x1.large", "-i", "gardenlinux"], args].concat(),
            "",
            &[],
        )
    };
    let ran = query(&["-p", child, "--with", parent]);
    assert_eq!((ran.exit.code(), ran.stderr.as_str()), (0, ""));
    assert!(
        ran.stdout.starts_with(
            "NamespacedCloudProfile garden-x/mine (parent example) \
            (testdata/fixtures/uses/projects/child.yaml)"
        ),
        "{}",
        ran.stdout
    );
    assert!(ran.stdout.contains("2000.1.0") && ran.stdout.contains("1592.9.0"), "{}", ran.stdout);
    let printed = json(&query(&["-p", child, "--with", parent, "-f", "json"]).stdout);
    let profile = &printed["profiles"][0];
    assert_eq!(
        (&profile["kind"], &profile["namespace"], &profile["parent"]),
        (&"NamespacedCloudProfile".into(), &"garden-x".into(), &"example".into())
    );
    assert_eq!(
        profile["answers"][0]["versions"][0]["field"],
        "status.cloudProfileSpec.machineImages[0].versions[3]"
    );
    // The answer marks values that the parent or the child leaves out.
    assert_eq!(profile["answers"][0]["machineType"][0]["origin"], "defaulted");
    assert_eq!(profile["answers"][0]["flavors"][0]["capabilities"][0]["origin"], "written");
    // Names that both files have are looked up in both.
    let both = run_in(
        &samples(),
        &["match", "-q", "-m", "m5.large", "-i", "ubuntu", "-p", child, "-p", parent],
        "",
        &[],
    );
    assert_eq!(both.stdout, "example ubuntu 22.4.1\ngarden-x/mine ubuntu 22.4.1\n");
    let alone = query(&["-p", child]);
    assert_eq!((alone.exit.code(), alone.stdout.as_str()), (2, ""));
    assert!(
        alone.stderr.contains(
            "its parent CloudProfile `example` is not in the input; add its file with --with"
        ),
        "{}",
        alone.stderr
    );
}

const AWS: &str = "testdata/fixtures/regions/aws.yaml";

#[test]
fn provider_images_per_region() {
    let text = assert_golden("regions", &["-m", "m7i.large", "-i", "gardenlinux", "-p", AWS]);
    assert!(
        text.contains("available in 5 regions, such as ami-30n1 in eu-west-1; use --region"),
        "{text}"
    );
    assert!(text.contains("1.0.0 (deprecated): no provider image"), "{text}");
    let expanded = assert_golden(
        "regions-expanded",
        &["-m", "m7i.large", "-i", "gardenlinux", "--version", "3.0.0", "--expand", "-p", AWS],
    );
    // The preferred flavor where the region has it, the other elsewhere.
    assert!(
        expanded.contains("3.0.0 in eu-central-1: ami-30n2")
            && expanded.contains("3.0.0 in us-east-1: ami-30a3"),
        "{expanded}"
    );
    let one = assert_golden(
        "region",
        &[
            "-m",
            "m7g.large",
            "-i",
            "gardenlinux",
            "--version",
            "2.1.0",
            "--region",
            "eu-west-1",
            "-p",
            AWS,
        ],
    );
    assert!(one.contains("2.1.0 in eu-west-1: ami-21g1") && !one.contains("eu-central-1"), "{one}");
    let global = assert_golden(
        "region-global",
        &[
            "-m",
            "g.large",
            "-i",
            "gardenlinux",
            "--version",
            "1.1.0",
            "-p",
            "testdata/fixtures/regions/openstack.yaml",
        ],
    );
    assert!(
        global.contains("1.1.0 in north: id id-11n")
            && global.contains("1.1.0 in south, west: image gardenlinux-1.1.0"),
        "{global}"
    );
}

#[test]
fn a_version_is_unavailable_in_regions_without_a_provider_image() {
    let query = |version: &str, regions: &[&str]| {
        let mut args =
            vec!["-q", "-m", "m7g.large", "-i", "gardenlinux", "--version", version, "-p", AWS];
        for region in regions {
            args.extend(["-r", region]);
        }
        let ran = matched(&args, None);
        assert_only_profile_errors(&ran.stderr);
        (ran.exit.code(), ran.stdout)
    };
    assert_eq!(query("2.1.0", &["eu-west-1"]), (0, "gardenlinux 2.1.0\n".to_owned()));
    assert_eq!(query("2.1.0", &["us-east-1"]), (1, String::new()));
    assert_eq!(query("2.1.0", &["us-east-1", "eu-west-1"]).0, 0, "one of the regions is enough");
    // Without a region, only capabilities determine compatibility.
    assert_eq!(query("1.0.0", &[]).0, 1, "the version does not support the architecture");
    assert_eq!(query("3.1.0", &[]).0, 0);
    assert_eq!(query("3.1.0", &["eu-west-1"]).0, 1);
    // The text output agrees with the exit code.
    let findings = matched(
        &[
            "-m",
            "m7g.large",
            "-i",
            "gardenlinux",
            "--version",
            "2.1.0",
            "-p",
            AWS,
            "-r",
            "us-east-1",
        ],
        None,
    )
    .stdout;
    assert!(
        findings
            .contains("m7g.large × gardenlinux: ✗ unavailable in us-east-1: no provider image\n"),
        "{findings}"
    );
    let findings =
        matched(&["-m", "m7g.large", "-i", "gardenlinux", "-p", AWS, "-r", "eu-west-1"], None)
            .stdout;
    assert!(!findings.contains("✗ unavailable in"), "{findings}");
    // Text and JSON output agree on each version.
    for region in ["eu-west-1", "us-east-1"] {
        let args = ["-m", "m7g.large", "-p", AWS, "-r", region];
        let listed = matched(&args, None).stdout;
        let json: Value =
            serde_json::from_str(&matched(&[&args[..], &["-f", "json"]].concat(), None).stdout)
                .unwrap();
        let answers = json["profiles"][0]["answers"].as_array().unwrap();
        assert_eq!(json["fits"], answers.iter().any(|answer| answer["fits"] == true), "{json:#}");
        let available: Vec<&str> =
            listed.lines().filter(|line| line.starts_with("    ✓")).collect();
        for version in ["2.1.0", "3.1.0"] {
            let compatible = query(version, &[region]).0 == 0;
            assert_eq!(
                available.iter().any(|line| line.contains(version)),
                compatible,
                "{version} in {region}: {listed}"
            );
        }
    }
    let rejected = |region: &str, wanted: &str| {
        let ran = matched(&["-m", "m7g.large", "-i", "gardenlinux", "-r", region, "-p", AWS], None);
        assert_eq!((ran.exit.code(), ran.stdout.as_str()), (2, ""));
        assert!(ran.stderr.contains(wanted), "{}", ran.stderr);
    };
    rejected("eu-wset-1", "unknown region `eu-wset-1`; did you mean `eu-west-1`?");
    rejected("cn-north-1", "unknown region `cn-north-1` (available: ");
}

#[test]
fn provider_images_in_json() {
    let query = |args: &[&str]| {
        let ran = matched(
            &[&["-f", "json", "-m", "m7g.large", "-i", "gardenlinux", "-p", AWS], args].concat(),
            None,
        );
        json(&ran.stdout)
    };
    let validator =
        jsonschema::validator_for(&json(&run_in(&samples(), &["schema", "match"], "", &[]).stdout))
            .unwrap();
    let all = query(&["--version", "2.1.0"]);
    assert!(validator.is_valid(&all));
    let artifacts = &all["profiles"][0]["answers"][0]["versions"][0]["artifacts"];
    assert_eq!(
        artifacts[0],
        serde_json::json!({"regions": ["eu-west-1"], "artifact": {"ami": "ami-21g1"}})
    );
    assert_eq!(
        artifacts[1]["regions"],
        serde_json::json!(["eu-central-1", "us-east-1", "us-west-2"])
    );
    assert_eq!(
        (&artifacts[1]["reason"], artifacts[1].get("artifact")),
        (&"incompatible".into(), None)
    );
    assert_eq!(
        (&artifacts[2]["regions"], &artifacts[2]["reason"]),
        (&serde_json::json!(["ap-south-1"]), &"notInRegion".into())
    );
    let one = query(&["--version", "3.0.0", "-r", "eu-west-1"]);
    assert!(validator.is_valid(&one));
    let artifacts = &one["profiles"][0]["answers"][0]["versions"][0]["artifacts"];
    assert_eq!(
        *artifacts,
        serde_json::json!([{"regions": ["eu-west-1"], "artifact": {"ami": "ami-30g1"}, "flavor": 2}])
    );
    let unknown = json(
        &matched(
            &[
                "-f",
                "json",
                "-m",
                "m5.large",
                "-i",
                "gardenlinux",
                "-p",
                "testdata/fixtures/match/lifecycle.yaml",
            ],
            None,
        )
        .stdout,
    );
    assert!(
        unknown["profiles"][0]["answers"][0]["versions"][0].get("artifacts").is_none(),
        "nothing is known of this provider"
    );
}

#[test]
fn a_child_has_its_own_and_inherited_provider_images() {
    let query = |version: &str, region: &str| {
        let args = [
            "-m",
            "m7i.large",
            "-i",
            "gardenlinux",
            "--version",
            version,
            "-r",
            region,
            "-p",
            "testdata/fixtures/regions/child.yaml",
            "--with",
            AWS,
        ];
        let ran = matched(&args, Some(80));
        assert_only_profile_errors(&ran.stderr);
        (ran.exit.code(), ran.stdout)
    };
    let (code, own) = query("4.0.0", "us-east-1");
    assert!(code == 0 && own.contains("4.0.0 in us-east-1: ami-40a3"), "{own}");
    let (code, parent_part) = query("2.1.0", "us-east-1");
    assert!(code == 0 && parent_part.contains("2.1.0 in us-east-1: ami-21a3"), "{parent_part}");
    assert_eq!(query("4.0.0", "eu-central-1").0, 1);
}

/// Some fixtures have errors, such as a missing provider image or an image without versions.
pub(super) fn assert_only_profile_errors(stderr: &str) {
    let starts = ["cpcap: CloudProfile `", "cpcap: no result for image no-versions"];
    assert!(
        stderr.lines().all(|line| starts.iter().any(|start| line.starts_with(start))),
        "{stderr}"
    );
}
