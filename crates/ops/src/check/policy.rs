//! Describes changes to the files that configure the check.

use std::collections::BTreeMap;
use std::path::Path;

use cpcap_analysis::messages::values::format_flow;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ManifestValue;
use cpcap_base::yaml;
use cpcap_compare::changed_files::PolicyChange;
use serde_json::Value;

/// What a change does to the files that configure the check.
pub struct PolicyEdits<'a> {
    pub config_name: &'a str,
    /// The text of the configuration file, if the revisions are compared.
    pub config: Option<Revisions<&'a str>>,
    /// The baseline file, if it changed.
    pub baseline: Option<&'a Path>,
    /// The names of the machine catalogs that changed.
    pub catalogs: Vec<&'a str>,
    pub exports: Vec<PolicyChange>,
}

pub fn list_policy_changes(edits: PolicyEdits<'_>) -> Vec<PolicyChange> {
    let settings = edits.config.into_iter().flat_map(describe_config_changes);
    let settings = settings
        .map(|description| PolicyChange { file: edits.config_name.to_owned(), description });
    let baseline = edits.baseline.map(|path| PolicyChange {
        file: path.to_string_lossy().into_owned(),
        description: "the baseline of accepted findings changed".to_owned(),
    });
    let catalogs = edits.catalogs.into_iter().map(|name| PolicyChange {
        file: name.to_owned(),
        description: "the machine catalog changed".to_owned(),
    });
    settings.chain(baseline).chain(catalogs).chain(edits.exports).collect()
}

/// Describes how two revisions of the configuration file differ. Every setting can weaken the check.
fn describe_config_changes(texts: Revisions<&str>) -> Vec<String> {
    let settings = texts.map(|text| {
        let root = yaml::read(text).first().and_then(yaml::YamlDocument::to_json);
        ManifestValue::from_document(root.unwrap_or_default())
    });
    let mut changes = Vec::new();
    compare_settings("", &settings, &mut changes);
    changes
}

fn compare_settings(path: &str, values: &Revisions<ManifestValue>, changes: &mut Vec<String>) {
    if !values.as_ref().map(ManifestValue::fingerprint).is_changed() {
        return;
    }
    let Revisions { old, new } = values.as_ref().map(ManifestValue::mask);
    match (&old, &new) {
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let added = list_keys(&new).filter(|key| old.get(key).is_none());
            for key in list_keys(&old).chain(added) {
                let fields = values.as_ref().map(|value| value.field(key));
                compare_settings(format!("{path}.{key}").trim_start_matches('.'), &fields, changes);
            }
        }
        (Value::Array(_), Value::Array(_)) => {
            let items = values.as_ref().map(ManifestValue::items);
            if path == "landscapes" {
                compare_landscapes(items, changes);
            } else {
                compare_items(path, &items, changes);
            }
        }
        // An unquoted 1.140 is a number, which would be printed as 1.14.
        _ if path.ends_with("gardener-version") && (old.is_number() || new.is_number()) => {
            let versions = Revisions::new(old, new).map(|value| {
                let text = value.as_f64().map(|number| format!("{number:.3}").into());
                ManifestValue::from_document(text.unwrap_or(value))
            });
            compare_settings(path, &versions, changes);
        }
        (Value::Null, _) => changes.push(format!("`{path}`: set to {}", format_flow(&new))),
        (_, Value::Null) => changes.push(format!("`{path}`: removed (was {})", format_flow(&old))),
        _ => {
            let Revisions { old, new } = Revisions::new(&old, &new).map(format_flow);
            changes.push(format!("`{path}`: changed from {old} to {new}"));
        }
    }
}

fn list_keys(map: &Value) -> impl Iterator<Item = &String> {
    map.as_object().into_iter().flat_map(serde_json::Map::keys)
}

/// Pairs the landscapes by name.
fn compare_landscapes(landscapes: Revisions<Vec<ManifestValue>>, changes: &mut Vec<String>) {
    let by_name: Revisions<BTreeMap<String, ManifestValue>> = landscapes.map(|landscapes| {
        landscapes
            .into_iter()
            .map(|landscape| (landscape.field("name").to_string().replace('"', ""), landscape))
            .collect()
    });
    let missing = ManifestValue::from_document(Value::Null);
    let added = by_name.new.keys().filter(|name| !by_name.old.contains_key(*name));
    for name in by_name.old.keys().chain(added) {
        let pair = by_name.as_ref().map(|named| named.get(name).unwrap_or(&missing).clone());
        compare_settings(&format!("landscapes.{name}"), &pair, changes);
    }
}

fn compare_items(path: &str, lists: &Revisions<Vec<ManifestValue>>, changes: &mut Vec<String>) {
    let Revisions { old, new } = lists;
    let count = changes.len();
    for (verb, items, others) in [("removed", old, new), ("added", new, old)] {
        changes.extend(
            items
                .iter()
                .filter(|item| !others.contains(item))
                .map(|item| format!("`{path}`: {verb} {}", format_flow(&item.mask()))),
        );
    }
    if changes.len() == count {
        changes.push(format!("`{path}`: reordered"));
    }
}
