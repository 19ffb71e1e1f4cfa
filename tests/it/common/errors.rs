//! Compares findings with recorded API server errors.

use cpcap_base::config::{Gates, Operation, ProviderRules, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use serde_json::Value;

pub fn settings(case: &Value, operation: Operation) -> Settings {
    let mut gates = Gates::default();
    for (name, on) in case["gates"].as_object().into_iter().flatten() {
        gates.set(name, on.as_bool().unwrap());
    }
    Settings {
        gates,
        operation,
        provider_rules: ProviderRules::Off,
        ..Settings::at(Time::parse(case["now"].as_str().unwrap()).unwrap())
    }
}

/// The findings that correspond to API server field errors.
pub fn server_errors(findings: &[Finding]) -> Vec<&Finding> {
    findings
        .iter()
        .filter(|finding| finding.error_type.is_some() && !finding.afterwards)
        // The recordings skipped the step that adds this label.
        .filter(|finding| finding.rule != "cloudprofile/invalid-type-label")
        .collect()
}

/// The API server copies `creationTimestamp` from the stored object before validation
/// (`docs/gardener/changes.md#cloudprofile-updates`). The recordings skipped that step.
fn is_replaced(error: &Value) -> bool {
    error["field"] == "metadata.creationTimestamp"
}

/// A running API server clears the namespace of a CloudProfile before validation can forbid it.
fn is_cleared_namespace(error: &Value) -> bool {
    error["field"] == "metadata.namespace" && error["type"] == "FieldValueForbidden"
}

/// Compares errors as multisets of type and field. Every supported value that an error lists must
/// appear in the message or the help.
pub fn compare(expected: &Value, found: &[&Finding], any_index: bool) -> Result<(), String> {
    let normalise = |field: &str| {
        if any_index { mask_architecture_index(field) } else { field.to_owned() }
    };
    let mut wanted: Vec<(String, String)> = Vec::new();
    for error in expected
        .as_array()
        .ok_or_else(|| format!("the recorded errors are {expected}, which is not a list"))?
        .iter()
        .filter(|error| !is_replaced(error) && !is_cleared_namespace(error))
    {
        wanted.push((
            error["type"].as_str().unwrap().to_owned(),
            normalise(error["field"].as_str().unwrap()),
        ));
        for value in error["supported"].as_array().into_iter().flatten() {
            let value = value.as_str().unwrap();
            let named = found.iter().any(|finding| {
                finding.error_type.unwrap().as_str() == error["type"]
                    && normalise(&finding.field.to_string())
                        == normalise(error["field"].as_str().unwrap())
                    && contains_word(
                        &format!(
                            "{} {}",
                            finding.message,
                            finding.help.as_deref().unwrap_or_default()
                        ),
                        value,
                    )
            });
            if !named {
                return Err(format!(
                    "{}: the supported value {value:?} is not named",
                    error["field"]
                ));
            }
        }
    }
    let mut got: Vec<(String, String)> = found
        .iter()
        .map(|finding| {
            (finding.error_type.unwrap().as_str().to_owned(), normalise(&finding.field.to_string()))
        })
        .collect();
    wanted.sort();
    got.sort();
    if wanted == got {
        return Ok(());
    }
    let minus = |a: &[(String, String)], b: &[(String, String)]| {
        let mut left = b.to_vec();
        a.iter()
            .filter(|item| {
                left.iter()
                    .position(|other| other == *item)
                    .map(|at| left.swap_remove(at))
                    .is_none()
            })
            .map(|(kind, field)| format!("{kind} {field}"))
            .collect::<Vec<_>>()
    };
    Err(format!("missing {:?}, too many {:?}", minus(&wanted, &got), minus(&got, &wanted)))
}

/// Whether `text` contains `value` as a whole word: `1.33.10` does not match `1.33.1`.
fn contains_word(text: &str, value: &str) -> bool {
    let part = |letter: char| letter.is_alphanumeric() || "-_".contains(letter);
    text.match_indices(value).any(|(at, _)| {
        let before = &text[..at];
        let after = &text[at + value.len()..];
        !before.ends_with(part) && !after.starts_with(part)
    })
}

pub fn mask_architecture_index(field: &str) -> String {
    match field.split_once("architectures[") {
        Some((before, after)) => format!(
            "{before}architectures[*]{}",
            after.split_once(']').map_or("", |(_, rest)| rest)
        ),
        None => field.to_owned(),
    }
}
