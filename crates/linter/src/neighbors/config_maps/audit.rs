//! The rules for an audit `Policy` of Kubernetes.

use super::field::FieldType::{Any, Bool, List, Object, Text};
use super::field::{ConfigField, ConfigProblem, FieldType, has_error};

const LEVELS: [&str; 4] = ["None", "Metadata", "Request", "RequestResponse"];
const STAGES: [&str; 4] = ["RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"];

const RESOURCES: FieldType =
    Object(&[("group", Text), ("resources", List(&Text)), ("resourceNames", List(&Text))]);
const RULE: FieldType = Object(&[
    ("level", Text),
    ("users", List(&Text)),
    ("userGroups", List(&Text)),
    ("verbs", List(&Text)),
    ("resources", List(&RESOURCES)),
    ("namespaces", List(&Text)),
    ("nonResourceURLs", List(&Text)),
    ("omitStages", List(&Text)),
    ("omitManagedFields", Bool),
]);
const POLICY: FieldType = Object(&[
    ("apiVersion", Text),
    ("kind", Text),
    ("metadata", Any),
    ("rules", List(&RULE)),
    ("omitStages", List(&Text)),
    ("omitManagedFields", Bool),
]);

pub(super) fn validate_policy(policy: &ConfigField<'_>, out: &mut Vec<ConfigProblem>) {
    policy.get("kind").require_one_of(&["Policy"], out);
    if !has_error(out) {
        let version = policy.get("apiVersion");
        version.require_one_of(&["audit.k8s.io/v1"], out);
    }
    if !has_error(out) {
        policy.check_type(&POLICY, out);
    }
    if has_error(out) {
        return;
    }
    validate_stages(policy, out);
    for rule in policy.get("rules").items() {
        validate_rule(&rule, out);
    }
}

fn validate_stages(parent: &ConfigField<'_>, out: &mut Vec<ConfigProblem>) {
    for stage in parent.get("omitStages").items() {
        stage.require_one_of(&STAGES, out);
    }
}

fn validate_rule(rule: &ConfigField<'_>, out: &mut Vec<ConfigProblem>) {
    rule.get("level").require_one_of(&LEVELS, out);
    validate_stages(rule, out);
    let urls = rule.get("nonResourceURLs");
    let resources = rule.get("resources").items();
    for url in urls.items().iter().filter(|url| url.text() != "*") {
        let path = url.text();
        if !path.starts_with('/') {
            url.reject("must start with `/`", out);
        } else if path.trim_suffix('*').contains('*') {
            url.reject("can have `*` only at its end", out);
        }
    }
    let selects_objects = !resources.is_empty() || !rule.get("namespaces").items().is_empty();
    if selects_objects && !urls.items().is_empty() {
        urls.reject("cannot be combined with `resources` or `namespaces`", out);
    }
    for entry in resources {
        let group = entry.get("group");
        let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
        if group.text() != "*" && !group.text().bytes().all(is_allowed) {
            group.reject("must be an API group without a version, such as `apps`", out);
        }
        let names = entry.get("resourceNames");
        let kinds = entry.get("resources");
        if !names.items().is_empty() && kinds.items().is_empty() {
            kinds.reject("is required together with `resourceNames`", out);
        }
    }
}
