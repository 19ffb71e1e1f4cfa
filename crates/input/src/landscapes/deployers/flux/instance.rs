//! The source and the root Kustomization that the Flux Operator creates for a FluxInstance.

use serde_json::{Value, json};

use crate::landscapes::deployers::flux::patches::selects;
use crate::landscapes::files::content::{list_at, parse_documents, string_at};

pub(super) const OPERATOR_GROUP: &str = "fluxcd.controlplane.io";

/// Returns `None` unless `instance` is a FluxInstance.
pub(super) fn list_sync_objects(instance: &Value) -> Option<Vec<Value>> {
    let (group, _) = string_at(instance, "/apiVersion").split_once('/')?;
    if group != OPERATOR_GROUP || instance["kind"] != "FluxInstance" {
        return None;
    }
    let sync = &instance["spec"]["sync"];
    if !sync.is_object() {
        return Some(Vec::new());
    }
    let namespace = instance["metadata"]["namespace"].as_str().unwrap_or("flux-system");
    let name = sync["name"].as_str().unwrap_or(namespace);
    let metadata = json!({"name": name, "namespace": namespace});
    let kind = sync["kind"].as_str().unwrap_or("GitRepository");
    let mut objects = vec![
        json!({
            "apiVersion": "source.toolkit.fluxcd.io/v1",
            "kind": kind,
            "metadata": metadata,
            "spec": {"url": sync["url"], "ref": {"name": sync["ref"]}},
        }),
        json!({
            "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
            "kind": "Kustomization",
            "metadata": metadata,
            "spec": {"path": sync["path"], "prune": true, "sourceRef": {"kind": kind, "name": name}},
        }),
    ];
    for patch in list_at(instance, "/spec/kustomize/patches") {
        let content = parse_documents(string_at(patch, "/patch")).pop().unwrap_or_default();
        for object in &mut objects {
            let is_selected = match patch.get("target") {
                Some(target) if names_other_kind(target, object) => Some(false),
                Some(target) => selects(target, object),
                None => Some(content["kind"] == object["kind"]),
            };
            match (is_selected, read_assignments(&content, &object["spec"])) {
                (Some(false), _) => {}
                (Some(true), Some(fields)) => {
                    for (name, value) in fields {
                        object["spec"][name] = value.clone();
                    }
                }
                // This field is not modeled, which makes it a gap.
                _ => object["spec"]["kustomize"] = instance["spec"]["kustomize"].clone(),
            }
        }
    }
    Some(objects)
}

fn names_other_kind(target: &Value, object: &Value) -> bool {
    let kind = string_at(target, "/kind");
    let mut names = kind.trim_matches(['(', ')']).split('|');
    !kind.is_empty()
        && names.all(|name| name.chars().all(char::is_alphanumeric) && object["kind"] != name)
}

/// Returns the fields of `spec` that a patch sets as a whole, if it does nothing else to `spec`.
fn read_assignments<'p>(patch: &'p Value, spec: &Value) -> Option<Vec<(&'p str, &'p Value)>> {
    let Some(operations) = patch.as_array() else {
        let fields = patch["spec"].as_object().into_iter().flatten();
        let read = |(name, value): (&'p String, _)| {
            (!spec[name].is_object()).then_some((name.as_str(), value))
        };
        return fields.map(read).collect();
    };
    let read = |operation: &'p Value| {
        let name = string_at(operation, "/path").strip_prefix("/spec/")?;
        let is_assignment = matches!(string_at(operation, "/op"), "add" | "replace");
        (is_assignment && !name.contains('/')).then_some((name, &operation["value"]))
    };
    let edits_spec = |operation: &&Value| string_at(operation, "/path").starts_with("/spec");
    operations.iter().filter(edits_spec).map(read).collect()
}
