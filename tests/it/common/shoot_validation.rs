//! Compares `cpcap lint --format json` with the recorded responses for whole Shoots.

use std::cell::RefCell;
use std::collections::{BTreeSet, HashMap};

use serde_json::{Value, json};

use super::Dir;

thread_local! {
    /// Parsing a command line takes longer than linting a Shoot, and few of them differ.
    static COMMANDS: RefCell<HashMap<String, cpcap::cli::Cli>> = RefCell::default();
}

fn text<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_default()
}

fn lint(case: &Value) -> Result<Vec<Value>, String> {
    let dir = Dir::new();
    for (name, manifest) in case["input"].as_object().unwrap() {
        // Some recordings send `{{ pool }}` as a literal name with forbidden braces. cpcap treats
        // that as an unrendered template and skips the value, so test with single braces instead.
        let manifest = manifest.as_str().unwrap();
        let manifest = manifest.replace("'{{ ", "'{ ").replace(" }}'", " }'");
        dir.write(&format!("{name}.yaml"), manifest);
    }
    let mut command =
        format!("lint object.yaml --with=profile.yaml --format=json --now={}", text(case, "now"));
    let is_core = case["area"] != "provider-shoot";
    if is_core {
        command +=
            &format!(" --provider-rules=off --gardener-version={}", super::recorded::RELEASE);
    }
    command += match case["input"].get("old") {
        None => " --operation=create",
        // The recordings retain only the server-populated fields, not every persisted default.
        Some(_) => " --old=old.yaml --apply-mode=replace",
    };
    for (name, enabled) in case["gates"].as_object().into_iter().flatten() {
        command += &format!(" --feature-gate={name}={enabled}");
    }
    let ran = COMMANDS.with_borrow_mut(|commands| {
        let parse = |command: &String| super::parse_args(&command.split(' ').collect::<Vec<_>>());
        dir.run_parsed(commands.entry(command).or_insert_with_key(parse))
    });
    let report: Value = serde_json::from_str(&ran.stdout).map_err(|_| ran.stderr.clone())?;
    Ok(report["findings"].as_array().unwrap().clone())
}

/// The type and field of an error. A rejection without a field error is identified by its field.
fn error_key(error: &Value) -> String {
    let field = match text(error, "code") {
        "" => text(error, "field"),
        "seed-name-removed" | "seed-name-changed" => "spec.seedName",
        "spec-changed-while-rescheduled" | "spec-changed-during-migration" => "spec",
        "hibernation-not-possible" => "spec.hibernation.enabled",
        "managed-issuer-removed" => "metadata.annotations",
        "managed-issuer-conflict" => "spec.kubernetes.kubeAPIServer.serviceAccountConfig.issuer",
        "finalizer-removed" => "metadata.finalizers",
        other => other,
    };
    format!("{} {field}", text(error, "type"))
}

/// The field of the finding that corresponds to a recorded warning.
fn warning_field(warning: &str) -> String {
    const ROTATION: &str = "status.credentials.rotation";
    match warning.split_once('/') {
        Some(("rotation-due", "all")) => ROTATION.to_owned(),
        Some(("rotation-due", entry)) => format!("{ROTATION}.{entry}"),
        Some(("rotation-incomplete", entry)) => {
            format!("{ROTATION}.{entry}.lastInitiationFinishedTime")
        }
        _ => warning.to_owned(),
    }
}

/// The server also warns about a DNS `secretName` that it filled in itself. cpcap does not.
fn is_about_defaulted_secret(case: &Value, warning: &str) -> bool {
    let index = warning
        .strip_prefix("spec.dns.providers[")
        .and_then(|rest| rest.strip_suffix("].secretName"));
    index.is_some_and(|index| {
        let documents = cpcap_base::yaml::read(text(&case["input"], "object"));
        let tree = &documents[0].tree;
        tree.to_json(tree.root().unwrap())
            .pointer(&format!("/spec/dns/providers/{index}/secretName"))
            .is_none()
    })
}

/// Whether a finding gives the recorded reason for a rejection without a field error.
fn explains(finding: &Value, reason: &str) -> bool {
    let field = text(finding, "field");
    let message = text(finding, "message");
    let is_undecodable = finding["rule"] == "shoot/invalid-provider-config";
    let is_header = field.ends_with("Config.apiVersion") || field.ends_with("Config.kind");
    let is_unknown = ["not a known field", "the unknown field", "it belongs at"]
        .iter()
        .any(|words| message.contains(words));
    match reason {
        "kind" | "unknown-field" | "value" | "missing" if message.contains("the previous one") => {
            is_undecodable
        }
        "missing" => finding["rule"] == "shoot/missing-value" && field.ends_with(".providerConfig"),
        "rule" => field.to_lowercase().contains(".providerconfig.rule"),
        "kind" => is_undecodable && is_header,
        "unknown-field" => is_undecodable && is_unknown,
        "value" => {
            is_undecodable && message.contains("cannot be decoded") && !is_unknown
                || field.ends_with(".rateLimit")
        }
        "partition" => field.ends_with(".partitionID") || field.ends_with(".infrastructureConfig"),
        "panic" => [
            "spec.networking.providerConfig.overlay.enabled",
            "spec.provider.infrastructureConfig.networks.workers",
            "spec.provider.controlPlaneConfig",
        ]
        .contains(&field),
        other => panic!("unknown reason {other}"),
    }
}

fn compare(expected: &BTreeSet<String>, found: &BTreeSet<String>) -> Result<(), String> {
    if expected == found {
        return Ok(());
    }
    Err(format!("missing {:?}, unexpected {:?}", expected - found, found - expected))
}

pub fn agrees(case: &Value) -> Result<(), String> {
    compare_response(case, &lint(case)?)
}

/// Also compares the warnings about an accepted Shoot with the answer of the add-on's controller.
pub fn agrees_on_addon(case: &Value) -> Result<(), String> {
    let findings = lint(case)?;
    compare_response(case, &findings)?;
    if case["expect"]["errors"] != json!([]) {
        return Ok(());
    }
    // The ACL's controller accepts `allow`, but then omits the ranges that Gardener needs.
    let mut warnings = findings.iter().filter(|finding| {
        finding["severity"] == "warning"
            && text(finding, "field").starts_with("spec.extensions")
            && !text(finding, "message").contains("only for `ALLOW`")
    });
    let reconcile = &case["reconcile"];
    if let Some(reason) = reconcile["refused"].as_str() {
        return warnings
            .any(|finding| explains(finding, reason))
            .then_some(())
            .ok_or(format!("expected a warning: {reason}"));
    }
    let errors = reconcile["errors"].as_array().into_iter().flatten();
    let relative_field = |error: &Value| {
        let mut parts = text(error, "field").rsplit(".providerConfig.");
        parts.next().unwrap_or_default().to_owned()
    };
    compare(&errors.map(relative_field).collect(), &warnings.map(relative_field).collect())
}

fn compare_response(case: &Value, findings: &[Value]) -> Result<(), String> {
    let expect = &case["expect"];
    let mut rejections = findings.iter().filter(|finding| {
        finding["severity"] == "error"
            && finding["afterwards"] != true
            && matches!(text(finding, "origin"), "decode" | "static" | "admission" | "provider")
    });
    if let Some(reason) = expect.get("refused") {
        let reason = reason.as_str().unwrap();
        let is_rejected = rejections.any(|finding| {
            finding["origin"] == "provider"
                // The cache's own webhook may report what the mirror's misses.
                && (finding.get("type").is_none() || reason == "missing")
                && explains(finding, reason)
        });
        return is_rejected.then_some(()).ok_or(format!("expected a rejection: {reason}"));
    }
    let expected = expect["errors"].as_array().unwrap().iter().map(error_key).collect();
    compare(&expected, &rejections.map(error_key).collect())?;
    let Some(warnings) = expect["warnings"].as_array() else {
        return Ok(());
    };
    let expected = warnings
        .iter()
        .filter_map(Value::as_str)
        .filter(|warning| !is_about_defaulted_secret(case, warning));
    let found = findings.iter().filter(|finding| {
        matches!(text(finding, "rule"), "shoot/deprecated-setting" | "shoot/overdue-rotation")
    });
    compare(
        &expected.map(warning_field).collect(),
        &found.map(|finding| text(finding, "field").to_owned()).collect(),
    )
}
