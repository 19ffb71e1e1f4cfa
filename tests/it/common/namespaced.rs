//! Conformance area `namespaced`: static validation, admission against the parent and the merged
//! result.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::resolution::parents::{ParentIndex, ParentProfile, as_namespaced};
use cpcap_base::config::Operation;
use cpcap_base::finding::Finding;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::effective;
use cpcap_gardener::merge;
use cpcap_gardener::merge::RawObject;
use cpcap_linter::lint::lint;
use cpcap_linter::lint::namespaced::{ChildAdmissionStep, ValidationMode, validate_in_stages};
use cpcap_linter::rules;
use cpcap_linter::rules::namespaced::view::{NamespacedView, StoredNamespaced};
use cpcap_linter::rules::{ObjectView, ProfileView, RuleCheck, ValidatedPart};
use serde_json::Value;

use super::errors::{compare, mask_architecture_index, server_errors, settings};

pub fn agrees(case: &Value) -> Result<(), String> {
    let mut sources = Sources::default();
    sources.set_release(super::recorded::RELEASE);
    let mut input = |name: &str| {
        let text = case["input"][name].as_str()?;
        Some(InputFile {
            file: sources.add(Source::new(format!("{name}.yaml"), text)),
            fault: None,
        })
    };
    let inputs =
        ["parent", "object", "old"].map(|name| input(name).into_iter().collect::<Vec<_>>());
    let files = inputs.each_ref().map(|inputs| parse_files(&sources, inputs));
    let [context, landscape, stored] = files.each_ref().map(|files| Landscape::new(files));
    let item = &landscape.items[0];
    let old = stored.items.first();
    let settings =
        settings(case, if old.is_some() { Operation::Update } else { Operation::Create });
    let expect = &case["expect"];

    let by_itself = lint(&sources, &inputs[1], &inputs[2], &settings);
    compare(&expect["static"], &server_errors(&without_parent_lookup(by_itself.findings)), true)
        .map_err(|error| format!("static: {error}"))?;
    let own_errors = parent_errors(&context.items[0], &settings);
    compare(&expect["parentErrors"], &server_errors(&own_errors), true)
        .map_err(|error| format!("parent: {error}"))?;

    let parents = ParentIndex::new(&landscape, &context, &settings.provider_rules);
    let child = as_namespaced(item).unwrap();
    let validated = validate_in_stages(
        item,
        child,
        None,
        old,
        (parents.find(item, child, &sources), &parents),
        &settings,
        ValidationMode::default(),
    );
    let stored = old.map(|item| StoredNamespaced { item, child: as_namespaced(item).unwrap() });
    let view = NamespacedView::new(item, child, child.spec.clone(), stored, &settings);
    compare_admission(&expect["admission"], validated.stage, &validated.admission, &view)?;
    match expect.get("merged") {
        Some(wanted) => {
            compare_merged(wanted, &ParentProfile::new(&context.items[0]).unwrap(), &view)
        }
        None => Ok(()),
    }
}

/// Adds a Kubernetes version that the parent lacks to a recorded object. The recorded errors for
/// images and the merged result must still be reported.
pub fn compare_deferred(case: &Value) -> Option<Result<(), String>> {
    let wanted = &case["expect"]["admission"];
    let stage = wanted["stage"].as_str().filter(|stage| ["overrides", "merged"].contains(stage))?;
    let text = case["input"]["object"].as_str()?;
    let (head, rest) =
        text.split_once("\nspec:\n").filter(|(_, rest)| !rest.contains("kubernetes"))?;
    let broken = format!(
        "{head}\nspec:\n  kubernetes: {{versions: [{{version: 0.0.1, expirationDate: \
         \"2099-01-01T00:00:00Z\"}}]}}\n{rest}"
    );
    let mut sources = Sources::default();
    sources.set_release(super::recorded::RELEASE);
    let mut input = |name: &str, text: Option<&str>| {
        let file = text.map(|text| InputFile {
            file: sources.add(Source::new(format!("{name}.yaml"), text)),
            fault: None,
        });
        file.into_iter().collect::<Vec<_>>()
    };
    let inputs = [
        input("parent", case["input"]["parent"].as_str()),
        input("object", Some(&broken)),
        input("old", case["input"]["old"].as_str()),
    ];
    let files = inputs.each_ref().map(|inputs| parse_files(&sources, inputs));
    let [context, landscape, stored] = files.each_ref().map(|files| Landscape::new(files));
    let item = &landscape.items[0];
    let old = stored.items.first();
    let settings =
        settings(case, if old.is_some() { Operation::Update } else { Operation::Create });
    let parents = ParentIndex::new(&landscape, &context, &settings.provider_rules);
    let child = as_namespaced(item).unwrap();
    let validated = validate_in_stages(
        item,
        child,
        None,
        old,
        (parents.find(item, child, &sources), &parents),
        &settings,
        ValidationMode::default(),
    );
    if validated.stage != Some(ChildAdmissionStep::Kubernetes) {
        return Some(Err(format!("the server ends at {:?}", validated.stage)));
    }
    let got: BTreeSet<(String, String)> = validated
        .afterwards
        .iter()
        .filter_map(|finding| {
            Some((
                finding.error_type?.as_str().to_owned(),
                mask_architecture_index(&finding.field.to_string()),
            ))
        })
        .collect();
    let wanted: BTreeSet<(String, String)> = wanted["errors"]
        .as_array()?
        .iter()
        .map(|error| {
            (
                error["type"].as_str().unwrap().to_owned(),
                mask_architecture_index(error["field"].as_str().unwrap()),
            )
        })
        .collect();
    // The injected error changes how the Kubernetes versions merge.
    let untouched = |errors: BTreeSet<(String, String)>| -> BTreeSet<(String, String)> {
        errors
            .into_iter()
            .filter(|(_, field)| !field.contains("cloudProfileSpec.kubernetes"))
            .collect()
    };
    let wanted = untouched(wanted);
    let got = untouched(got);
    let agrees = if stage == "merged" { got == wanted } else { got.is_superset(&wanted) };
    Some(if agrees { Ok(()) } else { Err(format!("afterwards: expected {wanted:?}, got {got:?}")) })
}

/// The validation errors of the stored parent.
fn parent_errors(
    item: &DecodedObject<'_>,
    settings: &cpcap_base::config::Settings,
) -> Vec<Finding> {
    let ObjectSpec::CloudProfile(written) = &item.body else { panic!("not a CloudProfile") };
    let profile = effective::stored(written);
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    let view = ProfileView {
        item,
        profile: &profile,
        written,
        lacking_flavors: 0,
        refused: &item.refused,
        vocabulary: &vocabulary,
        matcher: None,
        old: None,
        part: ValidatedPart::CloudProfile,
        settings,
    };
    let mut found = Vec::new();
    for rule in rules::all() {
        let mut reporter = rule.reporter_of(item, &mut found);
        match rule.check {
            RuleCheck::CloudProfile(check) | RuleCheck::Spec(check) => check(&view, &mut reporter),
            RuleCheck::Object(check) => check(
                &ObjectView {
                    item,
                    old: None,
                    part: None,
                    apply_mode: cpcap_base::deployment::ApplyMode::default(),
                    settings,
                },
                &mut reporter,
            ),
            _ => {}
        }
    }
    found
}

fn compare_admission(
    wanted: &Value,
    stage: Option<ChildAdmissionStep>,
    findings: &[Finding],
    view: &NamespacedView<'_>,
) -> Result<(), String> {
    let name = stage.map(|stage| match stage {
        ChildAdmissionStep::Parent => "parent",
        ChildAdmissionStep::Kubernetes => "kubernetes",
        ChildAdmissionStep::Overrides => "overrides",
        ChildAdmissionStep::Merged => "merged",
    });
    let errors = server_errors(findings);
    if wanted.get("stage").and_then(Value::as_str) != name {
        let errors: Vec<String> = errors
            .iter()
            .map(|finding| format!("{:?} {}", finding.error_type, finding.field))
            .collect();
        return Err(format!("admission: expected {wanted}, got {name:?} {errors:?}"));
    }
    if let Some(errors_wanted) = wanted.get("errors") {
        return compare(errors_wanted, &errors, true)
            .map_err(|error| format!("admission, {name:?}: {error}"));
    }
    if !errors.is_empty() {
        return Err(format!("admission: errors at {name:?}"));
    }
    let Some(problem) = wanted.get("fault").and_then(Value::as_str) else {
        return Ok(());
    };
    let rule = match problem {
        "unknown-version" => "namespaced/unknown-kubernetes-version",
        "no-expiration-date" => "namespaced/missing-expiration-date",
        "expired" => "namespaced/expired-override",
        other => panic!("unknown fault {other}"),
    };
    let found = findings
        .iter()
        .find(|finding| finding.rule == rule)
        .ok_or(format!("admission: expected {wanted}"))?;
    let index = found
        .field
        .after(["spec", "kubernetes", "versions"])
        .and_then(|below| below.first()?.position())
        .unwrap();
    let version = *view.prepared.profile.kubernetes_versions[index].version;
    if wanted["version"] == version {
        Ok(())
    } else {
        Err(format!("admission: expected {wanted}, got version {version}"))
    }
}

fn compare_merged(
    wanted: &Value,
    parent: &ParentProfile<'_>,
    view: &NamespacedView<'_>,
) -> Result<(), String> {
    let together = view.prepared.merge(parent);
    let raw = |item: &DecodedObject<'_>| item.object.node;
    let got = merge::render(
        &together.merged,
        RawObject { tree: &parent.item.document.tree, node: raw(parent.item) },
        RawObject { tree: &view.item.document.tree, node: raw(view.item) },
    );
    let mut got = Value::Object(got);
    for version in got["machineImages"]
        .as_array_mut()
        .into_iter()
        .flatten()
        .flat_map(|image| image["versions"].as_array_mut())
        .flatten()
    {
        if let Some(Value::Array(values)) = version.get_mut("architectures") {
            values.sort_by(|a, b| a.as_str().cmp(&b.as_str()));
        }
    }
    if *wanted == got {
        Ok(())
    } else {
        Err(format!("merged: {}", describe_difference("", wanted, &got)))
    }
}

fn describe_difference(path: &str, wanted: &Value, got: &Value) -> String {
    match (wanted, got) {
        (Value::Object(a), Value::Object(b)) => {
            for (key, value) in a {
                match b.get(key) {
                    Some(other) if value == other => {}
                    Some(other) => {
                        return describe_difference(&format!("{path}.{key}"), value, other);
                    }
                    None => return format!("{path}.{key} is missing: {value}"),
                }
            }
            let more = b.keys().find(|key| !a.contains_key(*key));
            format!("{path}.{} is too much", more.map_or("", |key| key.as_str()))
        }
        (Value::Array(a), Value::Array(b)) if a.len() == b.len() => {
            let at = a.iter().zip(b).position(|(a, b)| a != b).unwrap_or_default();
            describe_difference(&format!("{path}[{at}]"), &a[at], &b[at])
        }
        _ => format!("{path}: expected {wanted}, got {got}"),
    }
}

/// A running API server looks up the parent first, and fails without a field error. The recordings
/// skipped that step, so this converts findings to what validation alone reports.
fn without_parent_lookup(mut findings: Vec<Finding>) -> Vec<Finding> {
    use cpcap_base::finding::{ErrorType, Stage};
    let lookup_fails = findings.iter().any(|finding| finding.stage == Some(Stage::Mutation));
    for finding in findings.iter_mut().filter(|_| lookup_fails) {
        match finding.rule {
            "namespaced/unsupported-parent-kind" => {
                finding.error_type = Some(ErrorType::NotSupported);
            }
            "namespaced/missing-parent-name" => finding.error_type = Some(ErrorType::Required),
            _ => finding.afterwards &= finding.stage != Some(Stage::Validation),
        }
    }
    findings
}
