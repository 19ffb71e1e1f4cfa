//! Compares `cpcap lint` and `cpcap render` with Gardener's responses to whole requests.

use std::collections::{BTreeSet, HashMap};

use cpcap::cli::Cli;
use serde_json::{Map, Value};

use super::differences::KnownDifferences;
use super::{assert_none, items, recordings, sampling_step, text};
use crate::common::errors::mask_architecture_index;
use crate::common::{Dir, parse_args, recorded};

#[test]
fn responses_agree() {
    let mut differences = Vec::new();
    let mut commands = Commands::default();
    let known = KnownDifferences::load();
    for directory in recordings() {
        for name in ["tables", "generated", "answers"] {
            let cases = recorded::read_lines(&directory, name);
            assert!(name == "answers" || !cases.is_empty(), "{} lacks {name}", directory.display());
            let step = sampling_step();
            let mut agreed = 0;
            let mut total = 0;
            for (index, case) in cases.iter().enumerate() {
                if index % step != 0 && known.find(case).is_none() {
                    continue;
                }
                let difference = compare(case, &mut commands).err();
                if let Err(error) = known.check(case, difference.as_deref()) {
                    differences.push(format!(
                        "{} {}: {error}",
                        text(case, "gardener"),
                        text(case, "id")
                    ));
                }
                agreed += usize::from(difference.is_none());
                total += 1;
            }
            println!("{} {name}: {agreed}/{total}", directory.file_name().unwrap().display());
        }
    }
    assert_none(&differences);
}

/// Parsing a command line takes longer than running it, and few of them differ.
#[derive(Default)]
struct Commands(HashMap<String, Cli>);

impl Commands {
    fn run(&mut self, dir: &Dir, command: &str, case: &Value) -> Result<Value, String> {
        let mut line = format!(
            "{command} --format=json --now={} --gardener-version={}",
            text(case, "now"),
            text(case, "gardener")
        );
        if case["input"]["stored"].is_array() {
            line += " --with=stored.yaml";
        }
        line += if case["input"]["old"].is_string() {
            " --old=old.yaml"
        } else {
            " --operation=create"
        };
        if case["webhooks"] != true {
            line += " --provider-rules=off";
        }
        for (name, enabled) in case["gates"].as_object().unwrap() {
            line += &format!(" --feature-gate={name}={enabled}");
        }
        let parse = |line: &String| parse_args(&line.split(' ').collect::<Vec<_>>());
        let ran = dir.run_parsed(self.0.entry(line).or_insert_with_key(parse));
        serde_json::from_str(&ran.stdout).map_err(|_| ran.stderr.clone())
    }
}

fn compare(case: &Value, commands: &mut Commands) -> Result<(), String> {
    let input = &case["input"];
    let expect = &case["expect"];
    let stored: Vec<&str> = items(&input["stored"]).filter_map(Value::as_str).collect();
    // Some inputs send `{{ pool }}` literally, which cpcap would skip as a template expression.
    let object = text(input, "object").replace("'{{ ", "'{ ").replace(" }}'", " }'");
    let dir = Dir::with(&[
        ("object.yaml", &object),
        ("old.yaml", text(input, "old")),
        ("stored.yaml", &stored.join("\n---\n")),
    ]);
    let report = commands.run(&dir, "lint object.yaml --apply-mode=replace", case)?;
    compare_errors(expect, &report["findings"])?;
    for field in items(&expect["warnings"]) {
        if items(&report["findings"]).all(|finding| finding["field"] != *field) {
            return Err(format!("missing a warning about {field}"));
        }
    }
    if let Some(expected) = expect["versions"].as_object() {
        let rendered = commands.run(&dir, "render object.yaml", case)?;
        let found = list_versions(&rendered["status"]["cloudProfileSpec"]);
        if let Some(name) =
            expected.keys().chain(found.keys()).find(|name| expected.get(*name) != found.get(*name))
        {
            return Err(format!(
                "{name} is merged as {:?}, not {:?}",
                found.get(name),
                expected.get(name)
            ));
        }
    }
    Ok(())
}

fn compare_errors(expect: &Value, findings: &Value) -> Result<(), String> {
    let stage = text(expect, "stage");
    let identify = |error: &Value| {
        format!("{} {}", text(error, "type"), mask_architecture_index(text(error, "field")))
    };
    let is_rejection = |finding: &&Value| {
        finding["severity"] == "error"
            && finding["afterwards"] != true
            && match text(finding, "origin") {
                "decode" => true,
                "static" | "admission" | "provider" => stage != "decode",
                _ => false,
            }
    };
    let found: BTreeSet<String> = items(findings).filter(is_rejection).map(identify).collect();
    let expected: BTreeSet<String> = items(&expect["errors"]).map(identify).collect();
    if !stage.is_empty() && expected.is_empty() {
        // The reason is only in the message, which is not recorded.
        return if found.is_empty() {
            Err(format!("missing a rejection at the stage {stage}"))
        } else {
            Ok(())
        };
    }
    if expected == found {
        return Ok(());
    }
    Err(format!(
        "stage {stage:?}: missing {:?}, unexpected {:?}",
        &expected - &found,
        &found - &expected
    ))
}

/// The lifecycle fields of each version of a profile, by the recorder's name for it.
fn list_versions(spec: &Value) -> Map<String, Value> {
    let mut versions = Map::new();
    let mut add = |prefix: &str, list: &Value| {
        for version in items(list) {
            let mut fields = version.as_object().unwrap().clone();
            fields.retain(|name, _| {
                matches!(
                    name.as_str(),
                    "version" | "classification" | "expirationDate" | "lifecycle"
                )
            });
            versions.insert(format!("{prefix}{}", text(version, "version")), fields.into());
        }
    };
    add("", &spec["kubernetes"]["versions"]);
    for image in items(&spec["machineImages"]) {
        add(&format!("{}@", text(image, "name")), &image["versions"]);
    }
    versions
}
