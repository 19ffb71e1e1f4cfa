//! cpcap against the answers that Gardener itself gave (`testdata/conformance/README.md`). Prints
//! one line an area.

use std::collections::{BTreeMap, BTreeSet};

use cpcap::analysis::landscape::{InputFile, Landscape, ObjectSpec, parse_files};
use cpcap::base::config::Operation;
use cpcap::base::finding::{Finding, Origin};
use cpcap::base::model::cloudprofile::CloudProfile;
use cpcap::base::source::{Source, Sources};
use cpcap::check::lint::lint;
use cpcap::gardener::effective;
use cpcap::gardener::merge::DroppedVersions;
use serde_json::{Value, json};

use crate::common::errors::{compare, server_errors, settings};
use crate::common::{
    apply, bastion, maintenance, namespaced, nodes, provider, reading, recorded, references,
    selection, shoot, shoot_validation, values, versions,
};

type Agrees = fn(&Value) -> Result<(), String>;

/// The areas, their files, and what compares them.
const AREAS: &[(&str, &str, Agrees)] = &[
    ("values", "values", values::agrees),
    ("versions", "versions", versions::agrees),
    ("cloudprofile", "cloudprofile", cloudprofile),
    (
        "cloudprofile-update",
        "cloudprofile-update",
        cloudprofile_update,
    ),
    ("namespaced", "namespaced", namespaced::agrees),
    ("selection", "selection", selection::agrees),
    ("maintenance", "maintenance", maintenance::agrees),
    ("shoot", "shoot", shoot::agrees),
    ("shoot-whole", "shoot-whole", shoot_validation::agrees),
    (
        "shoot-whole-update",
        "shoot-whole",
        shoot_validation::agrees,
    ),
    ("provider-shoot", "provider-shoot", shoot_validation::agrees),
    (
        "provider-shoot",
        "extension-configs",
        shoot_validation::agrees,
    ),
    ("references", "references", references::agrees),
    ("bastion", "bastion", bastion::agrees),
    ("documents", "real", documents),
    ("nodes", "nodes", nodes::agrees),
    ("reading", "reading", reading::agrees),
    ("apply", "apply", apply::agrees),
    (
        "apply-webhooks",
        "apply-webhooks",
        apply::agrees_with_export,
    ),
];

/// The areas, beside those of providers, that have inputs which were changed at random
/// (`mutated/`).
const MUTATED: &[&str] = &[
    "values",
    "cloudprofile",
    "cloudprofile-update",
    "namespaced",
    "shoot",
    "references",
    "reading",
];

/// The areas of each provider, with what compares them.
const PROVIDER_AREAS: &[(&str, Agrees)] = &[
    ("provider-cloudprofile", provider::cloudprofile),
    ("provider-validator", provider::validator),
    ("provider-image", provider::image),
    ("provider-namespaced", provider::namespaced),
    (
        "provider-namespaced-validator",
        provider::namespaced_validator,
    ),
];

/// The providers with many answers in every area. Of the others there are those that somebody added
/// by hand.
const PROVIDERS: &[&str] = &["local", "aws", "azure", "gcp", "openstack", "alicloud"];

/// One area: what is printed, the file, the area of its cases, and the comparison.
type Area = (String, String, &'static str, Agrees);

/// The provider of a file whose answers were only added by hand, and may be few.
fn added_by_hand(file: &str) -> bool {
    file.rsplit("provider-").next() != Some(file)
        && file != "provider-shoot"
        && PROVIDERS
            .iter()
            .all(|provider| !file.ends_with(&format!("provider-{provider}")))
}

/// All areas of inputs that were written or generated.
fn areas() -> Vec<Area> {
    let core = AREAS.iter().map(|(area, file, agrees)| {
        // Two files hold cases of this area.
        let name = if *area == "provider-shoot" {
            file
        } else {
            area
        };
        ((*name).to_owned(), (*file).to_owned(), *area, *agrees)
    });
    let item = |provider: &'static str| {
        let area = move |(area, agrees): &(&'static str, Agrees)| {
            let file = format!("provider-{provider}");
            (format!("{area} {provider}"), file, *area, *agrees)
        };
        PROVIDER_AREAS.iter().map(area)
    };
    core.chain(
        cpcap::gardener::provider::ALL
            .iter()
            .flat_map(|provider| item(provider.name)),
    )
    .collect()
}

/// All areas of inputs that were changed at random.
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

/// A finding that the server reports after an earlier fault is gone appears with that fault,
/// marked.
#[test]
#[ignore = "slow sweep"]
fn findings_after_a_refusal_match_the_recorded_ones() {
    type Behind = fn(&Value) -> Option<Result<(), String>>;
    let provider_parts: Vec<String> = PROVIDERS
        .iter()
        .map(|provider| format!("provider-{provider}"))
        .collect();
    let core = |file: &str| vec![file.to_owned()];
    for (what, files, behind) in [
        ("shoot", core("shoot"), shoot::behind as Behind),
        (
            "shoot, machine type",
            core("shoot"),
            shoot::behind_machine_type,
        ),
        ("namespaced", core("namespaced"), namespaced::behind),
        (
            "profile, provider",
            provider_parts.clone(),
            provider::behind_profile,
        ),
        (
            "namespaced, provider",
            provider_parts.clone(),
            provider::behind_child,
        ),
        (
            "admission, provider",
            provider_parts,
            provider::behind_admission,
        ),
    ] {
        let cases: Vec<Value> = files
            .iter()
            .flat_map(|file| recorded::cases(file))
            .collect();
        let answers: Vec<(&Value, Result<(), String>)> = cases
            .iter()
            .filter_map(|case| Some((&case["id"], behind(case)?)))
            .collect();
        let wrong: Vec<_> = answers
            .iter()
            .filter_map(|(id, answer)| Some((id, answer.as_ref().err()?)))
            .collect();
        println!(
            "{what}: {} of {}",
            answers.len() - wrong.len(),
            answers.len()
        );
        assert!(wrong.is_empty(), "{what}: {wrong:#?}");
        assert!(answers.len() >= 5, "{what}: only {} cases", answers.len());
    }
}

/// A case of an area without comparison would look like one that agrees, and two cases with one
/// name could not be told apart.
#[test]
fn every_recorded_answer_has_an_area_and_a_name_of_its_own() {
    let known: BTreeSet<&str> = AREAS
        .iter()
        .map(|(area, ..)| *area)
        .chain(PROVIDER_AREAS.iter().map(|(area, _)| *area))
        .collect();
    let compared: BTreeSet<String> = areas()
        .into_iter()
        .chain(mutated_areas())
        .map(|(_, file, ..)| file)
        .collect();
    let mut ids = BTreeSet::new();
    for name in recorded::names()
        .into_iter()
        .chain(recorded::mutated_names())
    {
        assert!(compared.contains(&name), "{name} is compared by nothing");
        for case in recorded::cases(&name) {
            let id = case["id"].as_str().unwrap().to_owned();
            let area = case["area"].as_str().unwrap();
            assert!(known.contains(area), "{name}: {id} is of no area: {area}");
            assert!(ids.insert(id.clone()), "{name}: {id} is there twice");
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn recorded_answers_for_mutated_input_agree() {
    let skipped = compare_areas(mutated_areas(), |_| true);
    if !recorded::are_elsewhere() {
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

/// Returns the number of cases that were skipped.
fn compare_areas(areas: Vec<Area>, is_selected: fn(&str) -> bool) -> usize {
    let mut skipped = 0;
    let shows_all = recorded::all_cases();
    let mut failed = Vec::new();
    for (name, file, area, agrees) in areas {
        if !is_selected(area) || area == "documents" && recorded::real_files().is_none() {
            continue;
        }
        let by_hand = added_by_hand(&file);
        if by_hand && !recorded::exists(&file) {
            continue;
        }
        if recorded::are_elsewhere() && !recorded::exists(&file) {
            println!("{name}: not compared, CPCAP_CONFORMANCE has no {file}.jsonl");
            continue;
        }
        let mut cases: Vec<Value> = recorded::cases(&file);
        cases.retain(|case| case["area"] == area);
        if by_hand && cases.is_empty() {
            continue;
        }
        let all_cases = cases.len();
        if name.starts_with("mutated provider-") {
            cases.retain(|case| !provider::repeats_a_name(case));
        }
        let disagreements: Vec<(&Value, String)> = cases
            .iter()
            .filter_map(|case| Some((&case["id"], agrees(case).err()?)))
            .collect();
        let least = match name.contains("provider-") {
            true if by_hand => 1,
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
        let agreed = cases.len() - disagreements.len();
        println!("{name}: {agreed}/{}{left_out}", cases.len());
        for (id, error) in disagreements
            .iter()
            .take(if shows_all { usize::MAX } else { 20 })
        {
            println!("  {id}: {error}");
        }
        if agreed < cases.len() {
            failed.push(format!("{name} agrees on {agreed} of {}", cases.len()));
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("; "));
    skipped
}

/// Whoever adds an answer learns from these messages what a line lacks.
#[test]
fn lines_that_lack_something_are_named() {
    let page = crate::common::root().join("testdata/conformance/README.md");
    let page = std::fs::read_to_string(page).unwrap();
    let block = page.split("```json\n").nth(1).unwrap();
    let line = block.lines().next().unwrap();
    let case = recorded::case(line).unwrap();
    cloudprofile(&case).unwrap();
    let without = |keys: &[&str]| {
        let mut case = case.clone();
        let (last, parents) = keys.split_last().unwrap();
        let parent = parents.iter().fold(&mut case, |at, key| &mut at[*key]);
        parent.as_object_mut().unwrap().remove(*last).unwrap();
        recorded::case(&case.to_string()).unwrap_err()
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
        recorded::case(r#"{"id": "a"#).unwrap_err(),
        "column 9: EOF while parsing a string"
    );
}

struct Texts {
    sources: Sources,
    judged: Vec<InputFile>,
    old: Vec<InputFile>,
}

fn texts(object: &str, old: Option<&str>) -> Texts {
    let mut sources = Sources::default();
    let validated = vec![InputFile {
        file: sources.add(Source::new("object.yaml", object)),
        fault: None,
    }];
    let old = old
        .map(|old| InputFile {
            file: sources.add(Source::new("old.yaml", old)),
            fault: None,
        })
        .into_iter()
        .collect();
    Texts {
        sources,
        judged: validated,
        old,
    }
}

fn cloudprofile(case: &Value) -> Result<(), String> {
    let expect = &case["expect"];
    let texts = texts(case["input"]["object"].as_str().unwrap(), None);
    let outcome = lint(
        &texts.sources,
        &texts.judged,
        &[],
        &settings(case, Operation::Update),
    );
    if let Some(decode) = expect.get("decode") {
        return compare_decode(decode, &outcome.findings);
    }
    decodes(&outcome.findings)?;
    compare(&expect["errors"], &server_errors(&outcome.findings), false)?;

    let create = &expect["create"];
    let settings = settings(case, Operation::Create);
    let outcome = lint(&texts.sources, &texts.judged, &[], &settings);
    compare(&create["errors"], &server_errors(&outcome.findings), false)
        .map_err(|error| format!("create: {error}"))?;
    let files = parse_files(&texts.sources, &texts.judged);
    let landscape = Landscape::new(&files);
    let mut profile = the_profile(&landscape).clone();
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
        same(wanted, &canonical(&profile))?;
    }
    Ok(())
}

fn cloudprofile_update(case: &Value) -> Result<(), String> {
    let expect = &case["expect"];
    let texts = texts(
        case["input"]["object"].as_str().unwrap(),
        case["input"]["old"].as_str(),
    );
    let outcome = lint(
        &texts.sources,
        &texts.judged,
        &texts.old,
        &settings(case, Operation::Update),
    );
    if let Some(decode) = expect.get("decode") {
        return compare_decode(decode, &outcome.findings);
    }
    decodes(&outcome.findings)?;
    // A running API server clears the namespace, so it cannot change either.
    let errors = expect["errors"].as_array().unwrap().iter();
    let errors = errors
        .filter(|error| error["field"] != "metadata.namespace")
        .cloned()
        .collect();
    compare(&errors, &server_errors(&outcome.findings), true)?;
    if let Some(wanted) = expect.get("canonical") {
        let files = parse_files(&texts.sources, &texts.judged);
        let landscape = Landscape::new(&files);
        let mut profile = the_profile(&landscape).clone();
        let old_files = parse_files(&texts.sources, &texts.old);
        let old_landscape = Landscape::new(&old_files);
        let old = the_profile(&old_landscape);
        effective::default(&mut profile);
        effective::canonicalise(&mut profile, !old.machine_capabilities.is_empty());
        effective::canonicalise(&mut profile, false);
        same(wanted, &canonical(&profile))?;
    }
    Ok(())
}

fn the_profile<'a>(landscape: &'a Landscape<'a>) -> &'a CloudProfile<'a> {
    match &landscape.items[0].body {
        ObjectSpec::CloudProfile(profile) => profile,
        ObjectSpec::NamespacedCloudProfile(_) | ObjectSpec::Shoot(_) => {
            panic!("not a CloudProfile")
        }
    }
}

fn canonical(profile: &CloudProfile<'_>) -> Value {
    let map = |capabilities: &cpcap::base::model::cloudprofile::Capabilities<'_>| {
        let entry = |capability: &cpcap::base::model::cloudprofile::Capability<'_>| {
            (
                (*capability.name).to_owned(),
                capability
                    .values
                    .iter()
                    .map(|value| json!(value.value))
                    .collect(),
            )
        };
        Value::Object(capabilities.iter().map(entry).collect())
    };
    let images = profile.machine_images.iter().map(|image| {
        let versions = image.versions.iter().map(|version| {
            let mut architectures: Vec<&str> = version.architectures.iter().map(|value| value.value).collect();
            architectures.sort_unstable();
            let flavors: Vec<Value> = version.capability_flavors.iter().map(|flavor| map(&flavor.capabilities)).collect();
            json!({"version": *version.version(), "architectures": architectures, "capabilityFlavors": flavors})
        });
        json!({"name": *image.name, "versions": versions.collect::<Vec<_>>()})
    });
    let types = profile.machine_types.iter().map(|machine_type| {
        let capabilities = if machine_type.capabilities.is_empty() { Value::Null } else { map(&machine_type.capabilities) };
        json!({"name": *machine_type.name, "architecture": *machine_type.architecture, "capabilities": capabilities})
    });
    json!({"machineImages": images.collect::<Vec<_>>(), "machineTypes": types.collect::<Vec<_>>()})
}

/// Null and empty lists and maps are the same to the server.
fn same(wanted: &Value, got: &Value) -> Result<(), String> {
    fn normal(value: &Value) -> Value {
        match value {
            Value::Array(items) if items.is_empty() => Value::Null,
            Value::Array(items) => Value::Array(items.iter().map(normal).collect()),
            Value::Object(map) if map.is_empty() => Value::Null,
            Value::Object(map) => Value::Object(
                map.iter()
                    .map(|(key, value)| (key.clone(), normal(value)))
                    .collect(),
            ),
            other => other.clone(),
        }
    }
    let (wanted, got) = (normal(wanted), normal(got));
    if wanted == got {
        Ok(())
    } else {
        Err(format!("canonical: expected {wanted}, got {got}"))
    }
}

/// Whether a finding means that the server could not decode the object.
fn is_decode(finding: &Finding) -> bool {
    finding.origin == Origin::Decode
}

fn is_unknown_field(finding: &Finding) -> bool {
    is_decode(finding)
        && finding.message.contains("field")
        && cpcap::check::rules::find(finding.rule).is_some_and(|rule| rule.name.ends_with("-field"))
}

fn decodes(findings: &[Finding]) -> Result<(), String> {
    match findings.iter().find(|finding| is_decode(finding)) {
        None => Ok(()),
        Some(finding) => Err(format!(
            "it decodes on the server, but {}: {}",
            finding.rule, finding.message
        )),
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
        return Err(format!(
            "unknown fields: expected {wanted:?}, got {unknown:?}"
        ));
    }
    if (other > 0) == others.is_empty() {
        return Err(format!(
            "expected {other} other decode errors, got {:?}",
            others
                .iter()
                .map(|finding| &finding.message)
                .collect::<Vec<_>>()
        ));
    }
    Ok(())
}

fn documents(case: &Value) -> Result<(), String> {
    let file = case["input"]["file"].as_str().unwrap();
    let path = recorded::real_files()
        .unwrap()
        .join(file.strip_prefix("real/").unwrap());
    let text =
        std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut sources = Sources::default();
    let input = [InputFile {
        file: sources.add(Source::new("file.yaml", text)),
        fault: None,
    }];
    let outcome = lint(&sources, &input, &[], &settings(case, Operation::Update));
    let mut by_document: BTreeMap<usize, Vec<Finding>> = BTreeMap::new();
    for finding in outcome.findings {
        by_document
            .entry(finding.subject.document)
            .or_default()
            .push(finding);
    }
    let files = parse_files(&sources, &input);
    let documents = &files[0].documents;
    let wanted = case["expect"]["documents"].as_array().unwrap();
    for (index, wanted) in wanted.iter().enumerate() {
        let document = documents
            .get(index)
            .ok_or(format!("document {index} is missing"))?;
        if wanted.get("error").is_some() {
            if document.readable() {
                return Err(format!(
                    "document {index} is no YAML for kubectl, but was read"
                ));
            }
            return Ok(());
        }
        if !document.readable() {
            return Err(format!(
                "document {index} was not read: {:?}",
                document.problems
            ));
        }
        let object = document.tree.to_json(document.tree.root().unwrap());
        let text = |name: &str| {
            object
                .get(name)
                .and_then(Value::as_str)
                .unwrap_or_default()
                .to_owned()
        };
        let expected = |name: &str| {
            wanted
                .get(name)
                .and_then(Value::as_str)
                .unwrap_or_default()
                .to_owned()
        };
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
            None if wanted.get("errors").is_some() => decodes(&findings)?,
            None => {}
        }
        if let Some(errors) = wanted.get("errors") {
            // Answers of validation stand beside those of decoding, which puts them off.
            compare(errors, &server_errors(&findings), false)
                .map_err(|error| format!("document {index}: {error}"))?;
        }
    }
    if documents.len() != wanted.len() {
        return Err(format!(
            "{} documents, not {}",
            documents.len(),
            wanted.len()
        ));
    }
    Ok(())
}

/// One command line answers as the library does.
#[test]
fn the_command_line_answers_the_same() {
    for case in recorded::part("cloudprofile").iter().step_by(5) {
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
