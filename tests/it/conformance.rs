//! Compares cpcap with recorded Gardener responses (`testdata/conformance/README.md`). Prints one
//! line per area.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::{InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_base::config::Operation;
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::effective;
use cpcap_gardener::merge::DroppedVersions;
use cpcap_linter::lint::lint;
use serde_json::{Value, json};

use crate::common::errors::{compare, server_errors, settings};
use crate::common::{
    apply, bastion, maintenance, namespaced, nodes, provider, reading, recorded, references,
    selection, shoot, shoot_validation, values, versions,
};

type Comparison = fn(&Value) -> Result<(), String>;

/// Each area with its file and its comparison function.
const AREAS: &[(&str, &str, Comparison)] = &[
    ("values", "values", values::agrees),
    ("versions", "versions", versions::agrees),
    ("cloudprofile", "cloudprofile", compare_cloudprofile),
    ("cloudprofile-update", "cloudprofile-update", compare_cloudprofile_update),
    ("namespaced", "namespaced", namespaced::agrees),
    ("selection", "selection", selection::agrees),
    ("maintenance", "maintenance", maintenance::agrees),
    ("shoot", "shoot", shoot::agrees),
    ("shoot-whole", "shoot-whole", shoot_validation::agrees),
    ("shoot-whole-update", "shoot-whole", shoot_validation::agrees),
    ("provider-shoot", "provider-shoot", shoot_validation::agrees),
    ("provider-shoot", "extension-configs", shoot_validation::agrees),
    ("provider-shoot", "addon-configs", shoot_validation::agrees_on_addon),
    ("references", "references", references::agrees),
    ("bastion", "bastion", bastion::agrees),
    ("documents", "real", compare_documents),
    ("nodes", "nodes", nodes::agrees),
    ("reading", "reading", reading::agrees),
    ("apply", "apply", apply::agrees),
    ("apply-webhooks", "apply-webhooks", apply::agrees_with_export),
];

/// The core areas that also have randomly mutated inputs (`mutated/`).
const MUTATED: &[&str] = &[
    "values",
    "cloudprofile",
    "cloudprofile-update",
    "namespaced",
    "shoot",
    "references",
    "reading",
];

/// The areas of each provider, with their comparison functions.
const PROVIDER_AREAS: &[(&str, Comparison)] = &[
    ("provider-cloudprofile", provider::cloudprofile),
    ("provider-validator", provider::validator),
    ("provider-image", provider::image),
    ("provider-namespaced", provider::namespaced),
    ("provider-namespaced-validator", provider::namespaced_validator),
];

/// The providers that have many recordings in every area. Recordings for the others are optional.
const PROVIDERS: &[&str] = &["local", "aws", "azure", "gcp", "openstack", "alicloud"];

/// An area's label, file, name and comparison function.
type Area = (String, String, &'static str, Comparison);

/// Whether the file belongs to a provider whose recordings are optional, and may be few.
fn has_optional_recordings(file: &str) -> bool {
    file.rsplit("provider-").next() != Some(file)
        && file != "provider-shoot"
        && PROVIDERS.iter().all(|provider| !file.ends_with(&format!("provider-{provider}")))
}

/// All areas with written or generated inputs.
fn areas() -> Vec<Area> {
    let core = AREAS.iter().map(|(area, file, agrees)| {
        // Several files hold cases of this area.
        let name = if *area == "provider-shoot" { file } else { area };
        ((*name).to_owned(), (*file).to_owned(), *area, *agrees)
    });
    let item = |provider: &'static str| {
        let area = move |(area, agrees): &(&'static str, Comparison)| {
            let file = format!("provider-{provider}");
            (format!("{area} {provider}"), file, *area, *agrees)
        };
        PROVIDER_AREAS.iter().map(area)
    };
    core.chain(cpcap_gardener::provider::ALL.iter().flat_map(|provider| item(provider.name)))
        .collect()
}

/// All areas with randomly mutated inputs.
fn mutated_areas() -> Vec<Area> {
    let has_mutated = |area: &str| {
        PROVIDER_AREAS.iter().any(|(name, _)| *name == area) || MUTATED.contains(&area)
    };
    areas()
        .into_iter()
        .filter(|(_, _, area, _)| has_mutated(area))
        .map(|(name, file, area, agrees)| {
            let file = format!("mutated/{file}");
            (format!("mutated {name}"), file, area, agrees)
        })
        .collect()
}

/// An error that the API server reports only once an earlier error is fixed is reported together
/// with that error, and marked as deferred.
#[test]
#[ignore = "slow sweep"]
fn deferred_findings_match_the_recorded_ones() {
    type CompareDeferred = fn(&Value) -> Option<Result<(), String>>;
    let provider_parts: Vec<String> =
        PROVIDERS.iter().map(|provider| format!("provider-{provider}")).collect();
    let core = |file: &str| vec![file.to_owned()];
    for (label, files, compare_deferred) in [
        ("shoot", core("shoot"), shoot::compare_deferred as CompareDeferred),
        ("shoot, machine type", core("shoot"), shoot::compare_deferred_on_machine_type),
        ("namespaced", core("namespaced"), namespaced::compare_deferred),
        ("profile, provider", provider_parts.clone(), provider::compare_deferred_on_profile),
        ("namespaced, provider", provider_parts.clone(), provider::compare_deferred_on_child),
        ("admission, provider", provider_parts, provider::compare_deferred_on_admission),
    ] {
        let cases: Vec<Value> = files.iter().flat_map(|file| recorded::cases(file)).collect();
        let answers: Vec<(&Value, Result<(), String>)> =
            cases.iter().filter_map(|case| Some((&case["id"], compare_deferred(case)?))).collect();
        let wrong: Vec<_> =
            answers.iter().filter_map(|(id, answer)| Some((id, answer.as_ref().err()?))).collect();
        println!("{label}: {} of {}", answers.len() - wrong.len(), answers.len());
        assert!(wrong.is_empty(), "{label}: {wrong:#?}");
        assert!(answers.len() >= 5, "{label}: only {} cases", answers.len());
    }
}

/// A case in an unknown area would pass without being compared, and duplicate IDs would make
/// failures ambiguous.
#[test]
fn every_recorded_case_has_a_known_area_and_a_unique_id() {
    let known: BTreeSet<&str> = AREAS
        .iter()
        .map(|(area, ..)| *area)
        .chain(PROVIDER_AREAS.iter().map(|(area, _)| *area))
        .collect();
    let compared: BTreeSet<String> =
        areas().into_iter().chain(mutated_areas()).map(|(_, file, ..)| file).collect();
    let mut ids = BTreeSet::new();
    for name in recorded::names().into_iter().chain(recorded::mutated_names()) {
        assert!(compared.contains(&name), "{name} is never compared");
        for case in recorded::cases(&name) {
            let id = case["id"].as_str().unwrap().to_owned();
            let area = case["area"].as_str().unwrap();
            assert!(known.contains(area), "{name}: {id} has an unknown area: {area}");
            assert!(ids.insert(id.clone()), "{name}: {id} is a duplicate");
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn recorded_answers_for_mutated_input_agree() {
    let skipped = compare_areas(mutated_areas(), |_| true);
    if !recorded::is_overridden() {
        assert_eq!(skipped, 12, "the number in testdata/conformance/README.md");
    }
}

#[test]
fn recorded_profile_answers_agree() {
    compare_areas(areas(), |area| {
        !area.contains("shoot") && area != "apply-webhooks" && area != "nodes"
    });
}

#[test]
fn recorded_node_plans_agree() {
    compare_areas(areas(), |area| area == "nodes");
}

#[test]
fn recorded_webhook_steps_agree_with_an_export() {
    compare_areas(areas(), |area| area == "apply-webhooks");
}

#[test]
fn recorded_webhook_steps_agree_without_an_export() {
    apply::assert_manifest_verdicts(false);
}

#[test]
fn recorded_webhook_steps_agree_after_a_dry_run() {
    apply::assert_manifest_verdicts(true);
}

#[test]
fn recorded_shoot_admission_agrees() {
    compare_areas(areas(), |area| area == "shoot");
}

#[test]
fn recorded_shoot_validation_agrees() {
    compare_areas(areas(), |area| area.contains("shoot") && area != "shoot");
}

/// Most rules of the add-ons have only one case, which a sample would miss.
#[test]
fn all_recorded_addon_answers_agree() {
    if recorded::is_overridden() {
        return;
    }
    let cases = recorded::cases("addon-configs");
    let disagreements: Vec<_> = cases
        .iter()
        .filter_map(|case| {
            let error = shoot_validation::agrees_on_addon(case).err()?;
            Some(format!("{}: {error}", case["id"]))
        })
        .collect();
    assert!(cases.len() >= 300, "only {} cases", cases.len());
    assert!(disagreements.is_empty(), "{disagreements:#?}");
}

/// Returns the number of cases that were skipped.
fn compare_areas(areas: Vec<Area>, is_selected: fn(&str) -> bool) -> usize {
    let mut skipped = 0;
    let mut failed = Vec::new();
    for (name, file, area, agrees) in areas {
        if !is_selected(area) || area == "documents" && recorded::real_files().is_none() {
            continue;
        }
        let is_optional = has_optional_recordings(&file);
        if is_optional && !recorded::exists(&file) {
            continue;
        }
        if recorded::is_overridden() && !recorded::exists(&file) {
            println!("{name}: not compared, CPCAP_CONFORMANCE has no {file}.jsonl");
            continue;
        }
        let mut cases: Vec<Value> = recorded::cases(&file);
        cases.retain(|case| case["area"] == area);
        if is_optional && cases.is_empty() {
            continue;
        }
        let all_cases = cases.len();
        if name.starts_with("mutated provider-") {
            cases.retain(|case| !provider::repeats_a_name(case));
        }
        let sample = recorded::sample(&cases);
        let disagreements: Vec<(&Value, String)> =
            sample.iter().filter_map(|case| Some((&case["id"], agrees(case).err()?))).collect();
        let least = match name.contains("provider-") {
            true if is_optional => 1,
            true => 10,
            false => 50,
        };
        if cases.len() < least {
            failed.push(format!("{name} has {} cases only", cases.len()));
        }
        skipped += all_cases - cases.len();
        let left_out = match all_cases - cases.len() {
            0 => String::new(),
            count => format!(" ({count} left out, since the core part lists a name twice)"),
        };
        let agreed = sample.len() - disagreements.len();
        println!("{name}: {agreed}/{}{left_out}", sample.len());
        for (id, error) in &disagreements {
            println!("  {id}: {error}");
        }
        if agreed < sample.len() {
            failed.push(format!("{name} agrees on {agreed} of {}", sample.len()));
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("; "));
    skipped
}

/// The error for an incomplete recording names the missing key.
#[test]
fn incomplete_recordings_name_the_missing_key() {
    let page = crate::common::root().join("testdata/conformance/README.md");
    let page = std::fs::read_to_string(page).unwrap();
    let block = page.split("```json\n").nth(1).unwrap();
    let line = block.lines().next().unwrap();
    let case = recorded::parse_case(line).unwrap();
    compare_cloudprofile(&case).unwrap();
    let without = |keys: &[&str]| {
        let mut case = case.clone();
        let (last, parents) = keys.split_last().unwrap();
        let parent = parents.iter().fold(&mut case, |at, key| &mut at[*key]);
        parent.as_object_mut().unwrap().remove(*last).unwrap();
        recorded::parse_case(&case.to_string()).unwrap_err()
    };
    let id = &case["id"];
    for (keys, missing) in [
        (&["now"][..], "now"),
        (&["input", "object"], "input.object"),
        (&["expect"], "expect"),
        (&["expect", "create"], "expect.create"),
        (&["expect", "create", "dropped"], "expect.create.dropped"),
    ] {
        assert_eq!(without(keys), format!("{id}: {missing} is missing"));
    }
    assert_eq!(
        recorded::parse_case(r#"{"id": "a"#).unwrap_err(),
        "column 9: EOF while parsing a string"
    );
}

struct CaseFiles {
    sources: Sources,
    inputs: Vec<InputFile>,
    old: Vec<InputFile>,
}

fn load_case_files(object: &str, old: Option<&str>) -> CaseFiles {
    let mut sources = Sources::default();
    sources.set_release(recorded::RELEASE);
    let validated =
        vec![InputFile { file: sources.add(Source::new("object.yaml", object)), fault: None }];
    let old = old
        .map(|old| InputFile { file: sources.add(Source::new("old.yaml", old)), fault: None })
        .into_iter()
        .collect();
    CaseFiles { sources, inputs: validated, old }
}

fn compare_cloudprofile(case: &Value) -> Result<(), String> {
    let expect = &case["expect"];
    let texts = load_case_files(case["input"]["object"].as_str().unwrap(), None);
    let outcome = lint(&texts.sources, &texts.inputs, &[], &settings(case, Operation::Update));
    if let Some(decode) = expect.get("decode") {
        return compare_decode(decode, &outcome.findings);
    }
    ensure_decoded(&outcome.findings)?;
    compare(&expect["errors"], &server_errors(&outcome.findings), false)?;

    let create = &expect["create"];
    let settings = settings(case, Operation::Create);
    let outcome = lint(&texts.sources, &texts.inputs, &[], &settings);
    compare(&create["errors"], &server_errors(&outcome.findings), false)
        .map_err(|error| format!("create: {error}"))?;
    let files = parse_files(&texts.sources, &texts.inputs);
    let landscape = Landscape::new(&files);
    let mut profile = first_profile(&landscape).clone();
    let for_create = DroppedVersions::on_create(&profile, settings.now);
    let dropped: Vec<String> = for_create
        .versions_of(&profile)
        .map(|dropped| {
            let image = dropped.image.map_or("kubernetes", |(_, name)| name);
            format!("{image} {}", *dropped.version.version)
        })
        .collect();
    let wanted: Vec<String> = create["dropped"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|name| name.as_str().unwrap().to_owned())
        .collect();
    if dropped != wanted {
        return Err(format!("create drops {wanted:?}, not {dropped:?}"));
    }
    if let Some(wanted) = create.get("canonical") {
        effective::default(&mut profile);
        for_create.take_from(&mut profile);
        effective::canonicalise(&mut profile, false);
        compare_canonical(wanted, &canonical_json(&profile))?;
    }
    Ok(())
}

fn compare_cloudprofile_update(case: &Value) -> Result<(), String> {
    let expect = &case["expect"];
    let texts =
        load_case_files(case["input"]["object"].as_str().unwrap(), case["input"]["old"].as_str());
    let outcome =
        lint(&texts.sources, &texts.inputs, &texts.old, &settings(case, Operation::Update));
    if let Some(decode) = expect.get("decode") {
        return compare_decode(decode, &outcome.findings);
    }
    ensure_decoded(&outcome.findings)?;
    // A running API server clears the namespace, so it cannot change either.
    let errors = expect["errors"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|error| error["field"] != "metadata.namespace")
        .cloned()
        .collect();
    compare(&errors, &server_errors(&outcome.findings), true)?;
    if let Some(wanted) = expect.get("canonical") {
        let files = parse_files(&texts.sources, &texts.inputs);
        let landscape = Landscape::new(&files);
        let mut profile = first_profile(&landscape).clone();
        let old_files = parse_files(&texts.sources, &texts.old);
        let old_landscape = Landscape::new(&old_files);
        let old = first_profile(&old_landscape);
        effective::default(&mut profile);
        effective::canonicalise(&mut profile, !old.machine_capabilities.is_empty());
        effective::canonicalise(&mut profile, false);
        compare_canonical(wanted, &canonical_json(&profile))?;
    }
    Ok(())
}

fn first_profile<'a>(landscape: &'a Landscape<'a>) -> &'a CloudProfile<'a> {
    match &landscape.items[0].body {
        ObjectSpec::CloudProfile(profile) => profile,
        ObjectSpec::NamespacedCloudProfile(_) | ObjectSpec::Shoot(_) => {
            panic!("not a CloudProfile")
        }
    }
}

fn canonical_json(profile: &CloudProfile<'_>) -> Value {
    let map = |capabilities: &cpcap_base::model::cloudprofile::Capabilities<'_>| {
        let entry = |capability: &cpcap_base::model::cloudprofile::Capability<'_>| {
            (
                (*capability.name).to_owned(),
                capability.values.iter().map(|value| json!(value.value)).collect(),
            )
        };
        Value::Object(capabilities.iter().map(entry).collect())
    };
    let images = profile.machine_images.iter().map(|image| {
        let versions = image.versions.iter().map(|version| {
            let mut architectures: Vec<&str> =
                version.architectures.iter().map(|value| value.value).collect();
            architectures.sort_unstable();
            let flavors: Vec<Value> =
                version.capability_flavors.iter().map(|flavor| map(&flavor.capabilities)).collect();
            json!({
                "version": *version.version(),
                "architectures": architectures,
                "capabilityFlavors": flavors,
            })
        });
        json!({"name": *image.name, "versions": versions.collect::<Vec<_>>()})
    });
    let types = profile.machine_types.iter().map(|machine_type| {
        let capabilities = if machine_type.capabilities.is_empty() {
            Value::Null
        } else {
            map(&machine_type.capabilities)
        };
        json!({
            "name": *machine_type.name,
            "architecture": *machine_type.architecture,
            "capabilities": capabilities,
        })
    });
    json!({"machineImages": images.collect::<Vec<_>>(), "machineTypes": types.collect::<Vec<_>>()})
}

/// Null and empty lists and maps are the same to the server.
fn compare_canonical(wanted: &Value, got: &Value) -> Result<(), String> {
    fn normal(value: &Value) -> Value {
        match value {
            Value::Array(items) if items.is_empty() => Value::Null,
            Value::Array(items) => Value::Array(items.iter().map(normal).collect()),
            Value::Object(map) if map.is_empty() => Value::Null,
            Value::Object(map) => {
                Value::Object(map.iter().map(|(key, value)| (key.clone(), normal(value))).collect())
            }
            other => other.clone(),
        }
    }
    let wanted = normal(wanted);
    let got = normal(got);
    if wanted == got { Ok(()) } else { Err(format!("canonical: expected {wanted}, got {got}")) }
}

/// Whether a finding means that the server could not decode the object.
fn is_decode(finding: &Finding) -> bool {
    finding.origin == Origin::Decode
}

fn is_unknown_field(finding: &Finding) -> bool {
    is_decode(finding)
        && finding.message.contains("field")
        && cpcap_linter::rules::find(finding.rule).is_some_and(|rule| rule.name.ends_with("-field"))
}

fn ensure_decoded(findings: &[Finding]) -> Result<(), String> {
    match findings.iter().find(|finding| is_decode(finding)) {
        None => Ok(()),
        Some(finding) => {
            Err(format!("it decodes on the server, but {}: {}", finding.rule, finding.message))
        }
    }
}

fn compare_decode(decode: &Value, findings: &[Finding]) -> Result<(), String> {
    let mut unknown: Vec<String> = findings
        .iter()
        .filter(|finding| is_unknown_field(finding))
        .map(|finding| finding.field.to_string())
        .collect();
    unknown.sort_unstable();
    let mut wanted: Vec<&str> = decode["unknown"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|field| field.as_str().unwrap())
        .collect();
    wanted.sort_unstable();
    let others: Vec<&Finding> = findings
        .iter()
        .filter(|finding| is_decode(finding) && !is_unknown_field(finding))
        .collect();
    let other = decode["other"].as_u64().unwrap();
    // The server stops at the first other error, and then names no unknown field.
    if other == 0 && unknown != wanted {
        return Err(format!("unknown fields: expected {wanted:?}, got {unknown:?}"));
    }
    if (other > 0) == others.is_empty() {
        return Err(format!(
            "expected {other} other decode errors, got {:?}",
            others.iter().map(|finding| &finding.message).collect::<Vec<_>>()
        ));
    }
    Ok(())
}

fn compare_documents(case: &Value) -> Result<(), String> {
    let file = case["input"]["file"].as_str().unwrap();
    let path = recorded::real_files().unwrap().join(file.strip_prefix("real/").unwrap());
    let text =
        std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut sources = Sources::default();
    let input = [InputFile { file: sources.add(Source::new("file.yaml", text)), fault: None }];
    let outcome = lint(&sources, &input, &[], &settings(case, Operation::Update));
    let mut by_document: BTreeMap<usize, Vec<Finding>> = BTreeMap::new();
    for finding in outcome.findings {
        by_document.entry(finding.subject.document).or_default().push(finding);
    }
    let files = parse_files(&sources, &input);
    let documents = &files[0].documents;
    let wanted = case["expect"]["documents"].as_array().unwrap();
    for (index, wanted) in wanted.iter().enumerate() {
        let document = documents.get(index).ok_or(format!("document {index} is missing"))?;
        if wanted.get("error").is_some() {
            // A template is read with its placeholders, and a finding says so.
            let mut findings = by_document.get(&index).into_iter().flatten();
            let is_template = findings.any(|finding| finding.rule == "yaml/unrendered-template");
            if document.readable() && !is_template {
                return Err(format!("document {index} is no YAML for kubectl, but was read"));
            }
            return Ok(());
        }
        if !document.readable() {
            return Err(format!("document {index} was not read: {:?}", document.problems));
        }
        let object = document.tree.to_json(document.tree.root().unwrap());
        let text =
            |name: &str| object.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        let expected =
            |name: &str| wanted.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        if (text("apiVersion"), text("kind")) != (expected("apiVersion"), expected("kind")) {
            return Err(format!(
                "document {index} is {} {}, not {} {}",
                text("apiVersion"),
                text("kind"),
                expected("apiVersion"),
                expected("kind")
            ));
        }
        let findings = by_document.remove(&index).unwrap_or_default();
        match wanted.get("decode") {
            Some(decode) => compare_decode(decode, &findings)?,
            None if wanted.get("errors").is_some() => ensure_decoded(&findings)?,
            None => {}
        }
        if let Some(errors) = wanted.get("errors") {
            // Validation errors are recorded even if a decoding error defers them.
            compare(errors, &server_errors(&findings), false)
                .map_err(|error| format!("document {index}: {error}"))?;
        }
    }
    if documents.len() != wanted.len() {
        return Err(format!("{} documents, not {}", documents.len(), wanted.len()));
    }
    Ok(())
}

/// The command line reports the same errors as the library.
#[test]
fn the_command_line_reports_the_recorded_errors() {
    for case in recorded::sample_cases("cloudprofile").iter().step_by(5) {
        let dir =
            crate::common::Dir::with(&[("object.yaml", case["input"]["object"].as_str().unwrap())]);
        let mut args = vec![
            "lint".to_owned(),
            "--format=json".to_owned(),
            format!("--now={}", case["now"].as_str().unwrap()),
        ];
        for (name, on) in case["gates"].as_object().unwrap() {
            args.push(format!("--feature-gate={name}={on}"));
        }
        args.push("object.yaml".to_owned());
        let ran = dir.run(&args.iter().map(String::as_str).collect::<Vec<_>>());
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        let pairs = |list: &Value| {
            let mut pairs: Vec<(String, String)> = list
                .as_array()
                .unwrap()
                .iter()
                .filter(|error| error.get("type").is_some())
                .map(|error| (error["type"].to_string(), error["field"].to_string()))
                .collect();
            pairs.sort();
            pairs
        };
        // A running API server clears the namespace before it validates the object.
        let mut expected = pairs(&case["expect"]["errors"]);
        expected.retain(|(_, field)| field != "\"metadata.namespace\"");
        assert_eq!(pairs(&report["findings"]), expected, "{}", case["id"]);
    }
}
