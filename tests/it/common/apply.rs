//! Compares the store, and `cpcap diff`, with revisions that were applied to a running API server.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_apply::{ApplyRequest, ApplyStatus, SimulatedObject, Store, is_rejection};
use cpcap_base::config::{ProviderRules, Settings};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use serde_json::{Value, json};

use super::{Dir, recorded};

fn apply_mode(case: &Value) -> ApplyMode {
    match case["input"]["mode"].as_str().unwrap() {
        "force" => ApplyMode::ServerForce,
        name => ApplyMode::from_name(name).unwrap(),
    }
}

/// Checks a recorded sequence. One without earlier history is also checked from the command line.
pub fn agrees(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let mut expected = case["expect"].clone();
    for key in ["firstPass", "refused"] {
        for errors in expected[key].as_object_mut().unwrap().values_mut() {
            let describe = |error: &Value| {
                format!("{} {}", error["type"].as_str().unwrap(), error["field"].as_str().unwrap())
            };
            *errors =
                json!(errors.as_array().unwrap().iter().map(describe).collect::<BTreeSet<_>>());
        }
    }
    let actual = replay(case)?;
    for key in ["before", "firstPass", "refused", "outcome", "after"] {
        if actual[key] != expected[key] {
            return Err(format!("{key}: expected {}, got {}", expected[key], actual[key]));
        }
    }
    if input["earlier"] == json!([]) && input["maintenanceAfter"].is_null() {
        compare_verdict(case)?;
    }
    Ok(())
}

fn replay(case: &Value) -> Result<Value, String> {
    let input = &case["input"];
    let mut sources = Sources::default();
    sources.deployment_mut().apply_mode = apply_mode(case);
    let texts = input["earlier"].as_array().unwrap().iter().chain([&input["old"], &input["new"]]);
    let inputs: Vec<_> = texts
        .map(|text| InputFile {
            file: sources.add(Source::new("landscape.yaml", text.as_str().unwrap())),
            fault: None,
        })
        .collect();
    let files = parse_files(&sources, &inputs);
    let landscapes: Vec<_> = files.chunks(1).map(Landscape::new).collect();
    let objects = landscapes.iter().flat_map(|landscape| &landscape.items);
    let names: BTreeSet<&str> = objects.map(|item| *item.object.meta.name).collect();
    let mut revisions = Vec::new();
    for landscape in &landscapes {
        let mut requests: Vec<_> = landscape
            .items
            .iter()
            .map(|manifest| ApplyRequest {
                id: names.iter().position(|name| *name == *manifest.object.meta.name).unwrap(),
                manifest,
            })
            .collect();
        requests.sort_by_key(|request| request.manifest.object.kind);
        revisions.push(requests);
    }
    let settings = Settings {
        provider_rules: ProviderRules::Off,
        ..Settings::at(Time::parse(case["now"].as_str().unwrap()).unwrap())
    };

    let mut store = Store::new(&sources, &settings);
    let (new, history) = revisions.split_last().unwrap();
    for (index, revision) in history.iter().enumerate() {
        let rejected = rejected_objects(&store.simulate_revision(revision));
        if rejected != json!({}) {
            return Err(format!("revision {index} was rejected: {rejected}"));
        }
        if input["maintenanceAfter"] == index {
            store.run_maintenance();
        }
    }
    let before = stored_shoots(&store, &names);
    let mut one_at_a_time = store.clone();
    let mut first_pass = json!({});
    for request in new {
        let response = one_at_a_time.send(&[*request]).remove(0);
        if response.status == ApplyStatus::Rejected {
            first_pass[*request.manifest.object.meta.name] = field_errors(&response.findings);
        }
    }
    let results = store.simulate_revision(new);
    let outcome = if results.iter().any(SimulatedObject::is_rejected) {
        "refused"
    } else if results.iter().any(|result| result.pass > 1) {
        "retry"
    } else {
        "accepted"
    };
    Ok(json!({
        "before": before,
        "firstPass": first_pass,
        "refused": rejected_objects(&results),
        "outcome": outcome,
        "after": stored_shoots(&store, &names),
    }))
}

fn rejected_objects(results: &[SimulatedObject<'_>]) -> Value {
    let rejected = results.iter().filter(|result| result.is_rejected());
    rejected
        .map(|result| (*result.request.manifest.object.meta.name, field_errors(&result.findings)))
        .collect()
}

fn field_errors(findings: &[Finding]) -> Value {
    let reported = findings.iter().filter(|finding| is_rejection(finding) && !finding.afterwards);
    let errors = reported.filter_map(|finding| match finding.rule {
        "change/field-conflict" => {
            Some(format!("FieldManagerConflict {}", finding.value.as_ref()?))
        }
        _ => Some(format!("{} {}", finding.error_type?.as_str(), finding.field)),
    });
    json!(errors.collect::<BTreeSet<_>>())
}

fn stored_shoots(store: &Store<'_>, names: &BTreeSet<&str>) -> Value {
    let describe_pool = |worker: &Value| {
        let mut pool = worker["machine"].clone();
        pool["name"] = worker["name"].clone();
        pool
    };
    let shoots = names.iter().enumerate().filter_map(|(id, name)| {
        let shoot = store.to_json(id).filter(|object| object["kind"] == "Shoot")?;
        let workers = shoot["spec"]["provider"]["workers"].as_array().into_iter().flatten();
        let workers: Value = workers.map(describe_pool).collect();
        Some((
            *name,
            json!({"kubernetes": shoot["spec"]["kubernetes"]["version"], "workers": workers}),
        ))
    });
    shoots.collect()
}

/// Runs `cpcap diff` on the two revisions of a case.
fn diff_report(case: &Value, mode: ApplyMode, flags: &[&str]) -> Value {
    let [old, new, export] =
        ["old", "new", "export"].map(|key| case["input"][key].as_str().unwrap_or_default());
    let now = case["now"].as_str().unwrap();
    let command = ["diff", "old", "new", "-f", "json", "--now", now, "--apply-mode", mode.as_str()];
    let files = [("old/all.yaml", old), ("new/all.yaml", new), ("live.json", export)];
    let ran = Dir::with(&files).run(&[&command, flags].concat());
    serde_json::from_str(&ran.stdout).expect(&ran.stderr)
}

fn compare_verdict(case: &Value) -> Result<(), String> {
    let report = diff_report(case, apply_mode(case), &["--provider-rules", "off"]);
    // `diff` also fails a change that is stored, but blocks all later updates of a Shoot.
    let blocks_updates = case["expect"]["frozen"].get(0).is_some();
    let expected = if case["expect"]["outcome"] == "refused" || blocks_updates {
        "refused"
    } else {
        "accepted"
    };
    // Without an export, `diff` cannot know that maintenance has not yet installed a removed version.
    let asks_for_export = expected == "accepted"
        && report["verdict"] == "notKnown"
        && report["notKnown"].as_array().is_some_and(|questions| {
            matches!(&questions[..], [question] if question["reason"] == "unnamedVersions")
        });
    if report["verdict"] == expected || asks_for_export {
        Ok(())
    } else {
        Err(format!("diff: expected {expected}, got {}", report["verdict"]))
    }
}

/// A step that is stored, but blocks later updates of a Shoot, may have either verdict.
fn compare_outcome(case: &Value, outcome: &Value, verdict: &Value) -> Result<(), String> {
    let agrees = match verdict.as_str() {
        Some("accepted") => outcome != "refused",
        Some("refused") => outcome == "refused" || case["expect"]["frozen"].get(0).is_some(),
        _ => false,
    };
    agrees
        .then_some(())
        .ok_or_else(|| format!("the outcome was {outcome}, but the verdict is {verdict}"))
}

/// Checks a step with provider webhooks. With the export, no verdict may be unknown.
pub fn agrees_with_export(case: &Value) -> Result<(), String> {
    let report = diff_report(case, apply_mode(case), &["--stored", "live.json"]);
    compare_outcome(case, &case["expect"]["outcome"], &report["verdict"])
}

/// Whether a step leaves a rotation for the maintenance window in the manifest. No window ran
/// between the recorded steps, but after one the server rejects the request, so it must not pass.
fn repeats_window_rotation(case: &Value) -> bool {
    ["old", "new"].into_iter().all(|revision| {
        let text = case["input"][revision].as_str().unwrap_or_default();
        text.contains("maintenance.gardener.cloud/operation: rotate-credentials-start")
    })
}

/// Checks the steps with provider webhooks from their manifests. No verdict may be false, and few
/// may be unknown.
pub fn assert_manifest_verdicts(is_flux: bool) {
    let key = if is_flux { "dryRunFirst" } else { "outcome" };
    let mut cases = recorded::cases("apply-webhooks");
    cases.retain(|case| case["expect"][key].is_string());
    let mut unknown = Vec::new();
    let mut wrong = Vec::new();
    for case in recorded::sample(&cases) {
        let mode = if is_flux { ApplyMode::Flux } else { apply_mode(case) };
        let verdict = &diff_report(case, mode, &[])["verdict"];
        if repeats_window_rotation(case) {
            assert_ne!(verdict, "accepted", "{}", case["id"]);
        } else if verdict == "notKnown" {
            unknown.push(&case["id"]);
        } else if let Err(error) = compare_outcome(case, &case["expect"][key], verdict) {
            wrong.push(format!("{}: {error}", case["id"]));
        }
    }
    assert!(cases.len() > 300, "only {} cases", cases.len());
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(unknown.len() * 100 <= cases.len() * 3, "more than 3 % are unknown: {unknown:#?}");
}
