//! Lint rules for `providerConfig`: each webhook error is reported once with its type and path,
//! along with related advice.
#![allow(clippy::unwrap_used)]

mod merging;
mod shape;
mod shared;
mod shoots;
mod webhooks;
mod words;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_linter::lint::lint_with_context;

fn settings(operation: Operation) -> Settings {
    Settings { operation, ..Settings::at(Time::parse("2026-08-21T00:00:00Z").unwrap()) }
}

/// The findings for an object, excluding notes about core fields.
fn lint_object(text: &str) -> (Vec<String>, Vec<Finding>) {
    let mut sources = Sources::default();
    let inputs = [InputFile { file: sources.add(Source::new("object", text)), fault: None }];
    let mut outcome = lint_with_context(&sources, &inputs, &[], &[], &settings(Operation::Create));
    outcome.findings.retain(|finding| {
        finding.severity > Severity::Note || finding.rule.starts_with("provider/")
    });
    (outcome.findings.iter().map(|finding| finding.rule.to_owned()).collect(), outcome.findings)
}

const HEADER: &str = "    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1\n    \
    kind: CloudProfileConfig\n";

/// A profile with the given provider type and `providerConfig`, and one image version with these
/// flavors.
fn profile(with_type: &str, flavors: &str, part: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         p}}\nspec:\n  type: {with_type}\n  kubernetes: {{versions: [{{version: 1.33.1}}]}}\n  \
         machineCapabilities: [{{name: architecture, values: [amd64, arm64]}}, {{name: disk, \
         values: [fast, slow]}}]\n  machineImages: [{{name: gl, versions: [{{version: 1.0.0, \
         capabilityFlavors: [{flavors}]}}]}}]\n  machineTypes:\n  - {{name: a, cpu: '1', gpu: \
         '0', memory: 1Gi, capabilities: {{architecture: [amd64], disk: [fast]}}}}\n  - {{name: \
         b, cpu: '1', gpu: '0', memory: 1Gi, capabilities: {{architecture: [amd64], disk: \
         [slow]}}}}\n  regions: [{{name: eu}}]\n  providerConfig:\n{part}"
    )
}

const BOTH: &str = "{architecture: [amd64], disk: [fast]}, {architecture: [amd64], disk: [slow]}";

const MAPPED: &str = "    machineImages: \
    [{name: gl, versions: [{version: 1.0.0, capabilityFlavors: [{image: f, capabilities: {architecture: [amd64], disk: [fast]}}, {image: s, capabilities: {architecture: [amd64], disk: [slow]}}]}]}]\n";

/// The errors of an object with its parent and its stored version, each as rule, type and field.
fn errors(text: &str, parent: Option<&str>, old: Option<&str>) -> Vec<String> {
    let mut sources = Sources::default();
    let mut input = |name: &str, text: &str| InputFile {
        file: sources.add(Source::new(name, text)),
        fault: None,
    };
    let object = input("object", text);
    let parent = parent.map(|text| input("parent", text));
    let old = old.map(|text| input("old", text));
    let operation = if old.is_some() { Operation::Update } else { Operation::Create };
    let outcome = lint_with_context(
        &sources,
        &[object],
        parent.as_slice(),
        old.as_slice(),
        &settings(operation),
    );
    let errors = outcome.findings.iter().filter(|finding| finding.severity == Severity::Error);
    errors
        .map(|finding| {
            format!(
                "{} {} {}",
                finding.rule,
                finding.error_type.map_or("-", |of| of.as_str()),
                finding.field
            )
        })
        .collect()
}

fn child(meta: &str, spec: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: {{name: \
         c, namespace: garden-x{meta}}}\nspec:\n  parent: {{kind: CloudProfile, name: p}}\n{spec}"
    )
}

const OWN: &str = "  machineImages: \
    [{name: own, updateStrategy: major, versions: [{version: 1.0.0, cri: [{name: containerd}], \
    architectures: [amd64]}]}]\n";

/// The messages of a rule about a profile.
fn messages(text: &str, rule: &str) -> Vec<String> {
    let found = lint_object(text).1.into_iter().filter(|finding| finding.rule == rule);
    found
        .map(|finding| format!("{} | {}", finding.message, finding.help.unwrap_or_default()))
        .collect()
}

/// A profile of this type whose `providerConfig` has these versions of its image.
fn versions(with_type: &str, flavors: &str, versions: &str) -> String {
    let header = HEADER.replace("local", with_type);
    profile(
        with_type,
        flavors,
        &format!("{header}    machineImages: [{{name: gl, versions: [{versions}]}}]\n"),
    )
}
