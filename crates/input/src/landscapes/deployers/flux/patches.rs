//! The patches, selectors and metadata that Flux passes to Kustomize.

use cpcap_base::model::object::ObjectKind;
use serde_json::{Value, json};

use crate::landscapes::deployers::fields::{append, insert_entries};
use crate::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::landscapes::files::mentions::is_gardener_kind;
use crate::landscapes::rendering::variables::SUBSTITUTE_KEY;

/// `patches`, and the older fields that it replaces.
pub(super) const PATCH_FIELDS: [&str; 3] = ["patches", "patchesStrategicMerge", "patchesJson6902"];

pub(super) fn list_patches(spec: &Value) -> impl Iterator<Item = &Value> {
    PATCH_FIELDS.iter().flat_map(|field| list_at(&spec[field], ""))
}

/// Converts an item of one of the [`PATCH_FIELDS`] to one of a kustomization's `patches`.
pub(super) fn inline_patch(patch: &Value) -> Value {
    let mut converted = json!({"patch": match &patch["patch"] {
        Value::String(text) => text.clone(),
        Value::Null => patch.to_string(),
        operations => operations.to_string(),
    }});
    if let Some(target) = patch.get("target") {
        converted["target"] = target.clone();
    }
    converted
}

/// Returns whether a patch can apply to a Gardener object, or to something that configures one.
pub(super) fn may_patch_gardener(patch: &Value) -> bool {
    const CONFIGURING_KINDS: [&str; 9] = [
        "",
        "Application",
        "ApplicationSet",
        "ConfigMap",
        "FluxInstance",
        "GitRepository",
        "HelmChart",
        "HelmRelease",
        "Kustomization",
    ];
    let inline = parse_documents(string_at(patch, "/patch"));
    let target = patch.get("target").or(inline.first()).unwrap_or(patch);
    let kind = string_at(target, "/kind");
    // A target's kind is a regular expression.
    !kind.bytes().all(|byte| byte.is_ascii_alphanumeric())
        || CONFIGURING_KINDS.contains(&kind)
        || is_gardener_kind(kind)
        // A misspelled target matches nothing, which only a build shows.
        || ObjectKind::ALL
            .iter()
            .any(|known| strsim::osa_distance(known.as_str(), kind) <= 1)
}

/// Makes a kustomization add `commonMetadata`. Flux does that after the substitution, which it
/// therefore cannot turn off.
pub(super) fn add_common_metadata(kustomization: &mut Value, metadata: &Value) {
    let read = |field: &str| {
        let mut entries = metadata[field].as_object()?.clone();
        entries.remove(SUBSTITUTE_KEY);
        Some(entries).filter(|entries| !entries.is_empty())
    };
    let labels = read("labels").map(|pairs| json!({"pairs": pairs}));
    append(kustomization, "labels", labels.into_iter());
    if let Some(annotations) = read("annotations") {
        insert_entries(kustomization, "commonAnnotations", annotations);
    }
}

/// Returns whether a Kustomize selector selects an object, or `None` if it is too complex to tell.
pub(super) fn selects(selector: &Value, object: &Value) -> Option<bool> {
    let api_version = string_at(object, "/apiVersion");
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
    let mut is_selected = true;
    for (key, text) in selector.as_object().into_iter().flatten() {
        let text = text.as_str()?;
        is_selected &= match key.as_str() {
            "group" => matches_pattern(text, group),
            "version" => matches_pattern(text, version),
            "kind" => matches_pattern(text, string_at(object, "/kind")),
            "name" | "namespace" => matches_pattern(text, string_at(&object["metadata"][key], "")),
            "labelSelector" => matches_labels(text, &object["metadata"]["labels"]),
            "annotationSelector" => matches_labels(text, &object["metadata"]["annotations"]),
            _ => None,
        }?;
    }
    Some(is_selected)
}

/// Supports the regular expressions that consist of alternatives, `.` and `.*`.
fn matches_pattern(pattern: &str, text: &str) -> Option<bool> {
    let inner = pattern.trim_start_matches('^').trim_end_matches('$');
    let group = inner.strip_circumfix('(', ')');
    let mut is_match = pattern.is_empty();
    for alternative in group.unwrap_or(inner).split('|') {
        let is_supported = |c: char| c.is_alphanumeric() || "-_.".contains(c);
        if !alternative.replace(".*", "").chars().all(is_supported) {
            return None;
        }
        let glob = alternative.replace(".*", "*").replace('.', "?");
        is_match |= glob::Pattern::new(&glob).ok()?.matches(text);
    }
    Some(is_match)
}

/// Supports the requirements `KEY`, `!KEY`, `KEY=VALUE` and `KEY!=VALUE`.
fn matches_labels(selector: &str, labels: &Value) -> Option<bool> {
    let requirements = selector.split(',').map(str::trim);
    let mut requirements = requirements.filter(|requirement| !requirement.is_empty());
    let is_met = |requirement: &str| match requirement.split_once('=') {
        Some((key, value)) => {
            let actual = &labels[key.trim_end_matches('!').trim()];
            (actual == value.trim_start_matches('=').trim()) != key.ends_with('!')
        }
        None => {
            labels[requirement.trim_start_matches('!')].is_null() == requirement.starts_with('!')
        }
    };
    (!selector.contains(['(', '<', '>'])).then(|| requirements.all(is_met))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::selects;

    #[test]
    fn selectors_match_exactly_or_are_declined() {
        let shoot = json!({
            "apiVersion": "core.gardener.cloud/v1beta1",
            "kind": "Shoot",
            "metadata": {"name": "web-1", "labels": {"tier": "live"}},
        });
        for (selector, expected) in [
            (json!(null), Some(true)),
            (json!({"group": "core.gardener.cloud", "kind": "(Seed|Shoot)"}), Some(true)),
            (json!({"name": "web"}), Some(false)),
            (json!({"name": "web-.*", "labelSelector": "tier=live,!canary"}), Some(true)),
            (json!({"labelSelector": "tier!=live"}), Some(false)),
            (json!({"name": "web-[0-9]"}), None),
            (json!({"labelSelector": "tier in (live)"}), None),
        ] {
            assert_eq!(selects(&selector, &shoot), expected, "{selector}");
        }
    }
}
