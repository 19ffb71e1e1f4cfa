//! Migration with additional capabilities: workers keep their provider images, and invalid options
//! are rejected with a hint.

use super::{NOW, PROVIDERS, ProfileGenerator, artifacts, aws, code, errors_of, text_of};
use crate::common::Dir;

const AXES: [&str; 10] = [
    "--capability",
    "storage=NVMe,SCSI",
    "--capability",
    "host=virtual,metal",
    "--set",
    "storage=SCSI:small",
    "--set",
    "storage=NVMe,SCSI:l*",
    "--set",
    "host=metal:huge",
];

fn with_axes<'a>(before: &[&'a str], after: &[&'a str]) -> Vec<&'a str> {
    [before, &AXES, after].concat()
}

/// A machine type's values for a capability.
fn values_of(text: &str, machine_type: &str, axis: &str) -> Option<Vec<String>> {
    let documents = cpcap_base::yaml::read(text);
    let tree = &documents[0].tree;
    let object = tree.to_json(tree.root().unwrap());
    let types = object["spec"]["machineTypes"].as_array().unwrap();
    let found = types.iter().find(|item| item["name"] == machine_type).unwrap();
    let values = found["capabilities"][axis].as_array()?;
    Some(values.iter().map(|value| value.as_str().unwrap().to_owned()).collect())
}

#[test]
#[ignore = "slow sweep"]
fn workers_keep_their_images_with_additional_capabilities() {
    let mut rng = fastrand::Rng::with_seed(31);
    for round in 0..3 {
        for provider in PROVIDERS {
            let dash = if rng.bool() { 0 } else { 2 };
            let mut generator = ProfileGenerator::new(&mut rng, provider, dash);
            let parent = generator.text();
            let child = generator.child();
            let dir = Dir::with(&[("profile.yaml", &*parent)]);
            let drop: &[&str] = if round == 1 { &["--drop-legacy"] } else { &[] };
            let args = with_axes(&["migrate", "--now", NOW, "profile.yaml"], drop);
            let ran = dir.run(&args);
            assert_eq!(code(&ran), 0, "{}\n{parent}", ran.stderr);
            let new = ran.stdout;
            assert_eq!(artifacts(&parent), artifacts(&new), "{parent}\n{new}");
            let has = |item: &str, axis| values_of(&new, item, axis).map(|values| values.join(","));
            assert_eq!(has("small", "storage").as_deref(), Some("SCSI"), "{new}");
            assert_eq!(has("large", "storage").as_deref(), Some("NVMe,SCSI"));
            assert_eq!(has("huge", "storage"), None);
            assert_eq!(has("huge", "host").as_deref(), Some("metal"));
            assert_eq!(has("small", "host"), None);
            // The migration is idempotent, and migrating without the capabilities first gives the
            // same result.
            dir.write("profile.yaml", &new);
            let again = dir.run(&args);
            assert_eq!((code(&again), &*again.stdout), (0, &*new), "{}", again.stderr);
            dir.write("profile.yaml", &parent);
            let plain = ["migrate", "--now", NOW, "--write", "profile.yaml"];
            assert_eq!(code(&dir.run(&[&plain[..], drop].concat())), 0);
            let later = dir.run(&args);
            assert_eq!(code(&later), 0, "{}", later.stderr);
            assert_eq!(artifacts(&parent), artifacts(&later.stdout));
            let axes = |item: &str| {
                ["small", "large", "huge"].map(|name| {
                    ["storage", "host", "architecture"].map(|axis| values_of(item, name, axis))
                })
            };
            assert_eq!(axes(&later.stdout), axes(&new), "{}", later.stdout);
            // A child inherits its parent's capability definitions.
            dir.write("profile.yaml", format!("{parent}---\n{child}"));
            let mut both = args.clone();
            both.extend(["--set", "storage=NVMe:own"]);
            let ran = dir.run(&both);
            assert_eq!(code(&ran), 0, "{}", ran.stderr);
            let own = ran.stdout.split("name: own").nth(1).unwrap();
            assert!(own.contains("storage: [NVMe]"), "{}", ran.stdout);
            let was = artifacts(&format!("{parent}---\n{child}"));
            let is = artifacts(&ran.stdout);
            for (key, before) in was.iter().filter(|(_, before)| before.is_some()) {
                assert_eq!(is[key], *before, "{key:?}");
            }
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn every_stage_with_additional_capabilities_is_a_valid_update() {
    let mut rng = fastrand::Rng::with_seed(37);
    for provider in PROVIDERS {
        let mut generator = ProfileGenerator::new(&mut rng, provider, 0);
        let text = generator.text();
        let dir = Dir::with(&[("before.yaml", &*text), ("after.yaml", &*text)]);
        let whole =
            dir.run(&with_axes(&["migrate", "--now", NOW, "--drop-legacy", "before.yaml"], &[]));
        for stage in ["vocabulary", "machine-types", "images", "provider", "finish"] {
            let args = ["migrate", "--now", NOW, "--write", "--stage", stage, "after.yaml"];
            let ran = dir.run(&with_axes(&args, &[]));
            assert_eq!(code(&ran), 0, "{provider} {stage}: {}\n{text}", ran.stderr);
            let update = errors_of(&dir, &["--old", "before.yaml", "after.yaml"]);
            assert_eq!(update["summary"]["errors"], 0, "{update}");
            let after = text_of(&dir, "after.yaml");
            assert!(after.contains("name: storage"), "{after}");
            assert_eq!(artifacts(&after), artifacts(&text), "{provider} {stage}");
            dir.write("before.yaml", after);
        }
        let last = text_of(&dir, "after.yaml");
        let for_stages = cpcap_base::yaml::read(&last);
        let at_once = cpcap_base::yaml::read(&whole.stdout);
        let json = |document: &[cpcap_base::yaml::YamlDocument<'_>]| {
            let tree = &document[0].tree;
            tree.to_json(tree.root().unwrap())
        };
        assert_eq!(json(&for_stages), json(&at_once), "{provider}");
    }
}

#[test]
fn rejects_invalid_capability_options() {
    let good = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let cases: [(&[&str], &str); 15] = [
        (&["--capability", "architecture=amd64"], "is reserved"),
        (&["--capability", "gardener-x=a,b"], "use a name such as `x`"),
        (&["--capability", "a b=c"], "is not a valid capability name"),
        (&["--capability", "a"], "expected NAME=VALUE,VALUE"),
        (&["--capability", "a=b,,c"], "a value is empty"),
        (&["--capability", "a=b,c,b"], "duplicate value `b`"),
        (&["--capability", "a=b c"], "is not a valid capability value"),
        (&["--capability", "a=b,c", "--capability", "a=d"], "defines `a` twice"),
        (&["--capability", "a=b,c", "--capability", "A=b"], "differ only in case"),
        (
            &["--capability", "a=b,c", "--set", "a=d:m"],
            "`d` is not a value of capability `a` (available: `b` and `c`)",
        ),
        (&["--capability", "size=b,c", "--set", "sizes=b:m"], "did you mean `size`?"),
        (&["--capability", "a=b,c", "--set", "a=b:q*"], "no machine type matches"),
        (&["--set", "a=b"], "expected NAME=VALUE:GLOB"),
        (&["--capability", "a=b,c", "--set", "a=b:[m"], "not a glob"),
        (&["--set", "architecture=amd64:m"], "`architecture` cannot be set"),
    ];
    let dir = Dir::with(&[("profile.yaml", good.as_str())]);
    for (args, output) in cases {
        let ran = dir.run_unchecked(&[&["migrate", "--write", "profile.yaml"], args].concat());
        assert_eq!(code(&ran), 2, "{args:?}: {}", ran.stderr);
        assert!(super::unwrap_lines(&ran.stderr).contains(output), "{args:?}: {}", ran.stderr);
        assert_eq!(text_of(&dir, "profile.yaml"), good);
    }
    // Options that conflict with existing definitions.
    let migrated = dir.run(&["migrate", "--capability", "a=b,c", "profile.yaml"]);
    dir.write("profile.yaml", &migrated.stdout);
    for (args, output) in [
        (["--capability", "a=c,b"], "with the values `b` and `c`"),
        (["--capability", "A=b,c"], "differs only in case"),
    ] {
        let ran = dir.run(&[&["migrate", "--write", "profile.yaml"][..], &args].concat());
        assert_eq!(code(&ran), 2, "{}", ran.stderr);
        assert!(super::unwrap_lines(&ran.stderr).contains(output), "{}", ran.stderr);
        assert_eq!(text_of(&dir, "profile.yaml"), migrated.stdout);
    }
    // The Azure extension controls its own capability.
    let mut rng = fastrand::Rng::with_seed(2);
    let mut generator = ProfileGenerator::new(&mut rng, "azure", 0);
    let parent = generator.text();
    let child = generator.child();
    dir.write("profile.yaml", &parent);
    let own = ["--capability", "azure-networking=accelerated,basic"];
    let ran = dir.run(&[&["migrate", "--write", "profile.yaml"][..], &own].concat());
    assert_eq!(code(&ran), 2, "{}", ran.stderr);
    assert!(ran.stderr.contains("reserves the capability"), "{}", ran.stderr);
    // A child cannot define capabilities.
    let ran = dir.run(&["migrate", "--write", "profile.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    dir.write("child.yaml", &child);
    let args = ["migrate", "child.yaml", "--with", "profile.yaml"];
    let ran = dir.run(&[&args[..], &["--capability", "a=b,c"]].concat());
    assert_eq!(code(&ran), 2, "{}", ran.stderr);
    assert!(
        super::unwrap_lines(&ran.stderr)
            .contains("its parent CloudProfile `made` does not define the capability `a`"),
        "{}",
        ran.stderr
    );
}

/// The API server accepts them, so cpcap only recommends an alternative.
#[test]
fn advises_against_boolean_capabilities() {
    let good = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let dir = Dir::with(&[("profile.yaml", good.as_str())]);
    let advice = |args: &[&str]| {
        let json = [&["migrate", "-f", "json", "profile.yaml"], args].concat();
        let ran = dir.run(&json);
        assert_eq!(code(&ran), 0, "{}", ran.stderr);
        let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
        let advice = report["profiles"][0]["proof"]["advice"].clone();
        for item in advice.as_array().unwrap() {
            // The text has the help on a line of its own.
            for clause in item.as_str().unwrap().split("; ") {
                assert!(super::unwrap_lines(&ran.stderr).contains(clause), "{}", ran.stderr);
            }
        }
        advice.to_string()
    };
    let given =
        ["--capability=fast=true,false", "--set=fast=true:m", "--set-image=fast=true,false:*"];
    assert!(advice(&given).contains("is a yes/no flag with the values"));
    let given = [
        "--capability=supportsNVMe=a,b",
        "--set=supportsNVMe=a:m",
        "--set-image=supportsNVMe=a,b:*",
    ];
    assert!(advice(&given).contains("looks like a yes/no flag"));
    let given =
        ["--capability=boot=tpm,no-tpm", "--set=boot=tpm:m", "--set-image=boot=tpm,no-tpm:*"];
    assert!(advice(&given).contains("has the negated value `no-tpm`"));
    let given = [
        "--capability=storage=NVMe,SCSI",
        "--set=storage=SCSI:m",
        "--set=storage=NVMe:a",
        "--set-image=storage=NVMe,SCSI:*",
    ];
    assert_eq!(advice(&given), "[]");
    assert_eq!(advice(&[]), "[]");
    let given = ["--capability=storage=NVMe,SCSI"];
    assert!(advice(&given).contains("so it has no effect"));
}

/// Fields that the API server or a webhook defaults, for each provider.
#[test]
fn reports_optional_fields() {
    let mut rng = fastrand::Rng::with_seed(41);
    for provider in PROVIDERS {
        let mut generator = ProfileGenerator::new(&mut rng, provider, 0);
        let text = generator.text();
        let dir = Dir::with(&[("profile.yaml", &*text)]);
        let ran = dir.run(&["migrate", "--now", NOW, "profile.yaml", "--expand"]);
        let findings = ran.stderr.contains("optional: `capabilityFlavors`");
        assert_eq!(findings, provider != "local", "{provider}: {}", ran.stderr);
        // Omitting these flavors results in the same stored object.
        let documents = cpcap_base::yaml::read(&ran.stdout);
        let tree = &documents[0].tree;
        let mut object = tree.to_json(tree.root().unwrap());
        for image in object["spec"]["machineImages"].as_array_mut().unwrap() {
            for version in image["versions"].as_array_mut().unwrap() {
                let version = version.as_object_mut().unwrap();
                assert!(version.remove("capabilityFlavors").is_some());
            }
        }
        dir.write("without.yaml", object.to_string());
        let update = errors_of(&dir, &["--old", "profile.yaml", "without.yaml"]);
        let accepted = update["summary"]["errors"] == 0;
        assert!(accepted || !findings, "{provider}: {update}");
    }
}
