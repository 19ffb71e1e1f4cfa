use std::collections::HashSet;

use cpcap_analysis::landscape::{OtherDocument, OtherKind, ParsedFile};
use cpcap_analysis::neighbors::object::{list_objects, literal};
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::object::{API_VERSION, GROUP, ObjectKind, group_of};
use cpcap_base::model::spelling::near;
use cpcap_edit::replace_scalar;

use crate::rules::{FindingBuilder, Reporter, messages};

use super::retired_group;

rule! {
    name: "schema/unknown-group",
    summary: "A CloudProfile, NamespacedCloudProfile or Shoot has a missing or misspelled API group.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Other(check),
    scope: Part,
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    let OtherKind::Foreign(foreign) = &other.what else {
        return;
    };
    let (Some(version), Some(kind)) = (*foreign.api_version, foreign.kind) else {
        return;
    };
    // Unrelated groups may have kinds with the same name, so only typos are reported.
    if !ObjectKind::is_meant_by(kind) || retired_group::is_retired(version) {
        return;
    }
    // The Kubernetes core group has none of these kinds.
    let problem = match group_of(version).unwrap_or_default() {
        "" => format!("{} has no API group", messages::quoted(version)),
        group if near(group, [GROUP]).is_some() => {
            format!("there is no API group {}", messages::quoted(group))
        }
        _ => return,
    };
    let written = Spanned::new(version, foreign.api_version.span);
    let message =
        format!("{problem}: the API server rejects this {kind}, and cpcap did not check it");
    let report = FindingBuilder::new(written.span, "apiVersion", message)
        .value(version)
        .help(format!("did you mean `{API_VERSION}`?"));
    let edit = replace_scalar(other.text, written, API_VERSION);
    reporter.report(report.maybe_unsafe_fix(format!("write `{API_VERSION}`"), edit));
}

/// The kinds that define other kinds, each with the paths of the group and the kind that it defines.
const DEFINITIONS: [[&str; 3]; 4] = [
    ["CustomResourceDefinition", "spec.group", "spec.names.kind"],
    ["CompositeResourceDefinition", "spec.group", "spec.names.kind"],
    ["CompositeResourceDefinition", "spec.group", "spec.claimNames.kind"],
    ["ResourceGraphDefinition", "spec.schema.group", "spec.schema.kind"],
];

/// Removes the findings about a group and kind that one of `files` defines.
pub(crate) fn remove_defined_kinds<'a>(
    findings: &mut Vec<Finding>,
    files: impl Iterator<Item = &'a ParsedFile<'a>>,
) {
    if findings.iter().all(|finding| finding.rule != RULE.name) {
        return;
    }
    let mut defined = HashSet::new();
    for object in files.flat_map(list_objects) {
        for [_, group, kind] in DEFINITIONS.iter().filter(|[kind, ..]| *kind == object.kind) {
            defined.extend(literal(object.get(group)).zip(literal(object.get(kind))));
        }
    }
    findings.retain(|finding| {
        let group = finding.value.as_deref().and_then(group_of).unwrap_or_default();
        finding.rule != RULE.name || !defined.contains(&(group, finding.subject.kind()))
    });
}
