//! Describes changes to the files that configure the check.

use std::path::Path;

use serde_json::{Map, Value};

use crate::base::revisions::Revisions;
use crate::base::yaml;
use crate::compare::changed_files::PolicyChange;

/// What a change does to the files that configure the check.
pub(crate) struct PolicyEdits<'a> {
    pub config_name: &'a str,
    /// The text of the configuration file, if the revisions are compared.
    pub config: Option<Revisions<&'a str>>,
    /// The baseline file, if it changed.
    pub baseline: Option<&'a Path>,
    /// The names of the machine catalogs that changed.
    pub catalogs: Vec<&'a str>,
    pub exports: Vec<PolicyChange>,
}

pub(crate) fn list_policy_changes(edits: PolicyEdits<'_>) -> Vec<PolicyChange> {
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
fn describe_config_changes(Revisions { old, new }: Revisions<&str>) -> Vec<String> {
    let parse = |text| {
        let documents = yaml::read(text);
        documents
            .first()
            .and_then(|document| Some(document.tree.to_json(document.tree.root()?)))
            .unwrap_or_default()
    };
    let mut changes = Vec::new();
    compare_settings("", &parse(old), &parse(new), &mut changes);
    changes
}

fn compare_settings(path: &str, old: &Value, new: &Value, changes: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let [old_keys, new_keys] =
                [old, new].map(|value| value.as_object().into_iter().flat_map(Map::keys));
            for key in old_keys.chain(new_keys.filter(|key| old.get(key).is_none())) {
                compare_settings(
                    format!("{path}.{key}").trim_start_matches('.'),
                    &old[key],
                    &new[key],
                    changes,
                );
            }
        }
        (Value::Array(old), Value::Array(new)) if path == "landscapes" => {
            let [old, new] = [old, new].map(|landscapes| {
                let by_name = |landscape: &Value| {
                    (landscape["name"].to_string().replace('"', ""), landscape.clone())
                };
                Value::Object(landscapes.iter().map(by_name).collect())
            });
            compare_settings(path, &old, &new, changes);
        }
        (Value::Array(old), Value::Array(new)) => {
            let count = changes.len();
            for (verb, items, others) in [("removed", old, new), ("added", new, old)] {
                changes.extend(
                    items
                        .iter()
                        .filter(|item| !others.contains(item))
                        .map(|item| format!("`{path}`: {verb} {item}")),
                );
            }
            if changes.len() == count {
                changes.push(format!("`{path}`: reordered"));
            }
        }
        // An unquoted 1.140 is a number, which would be printed as 1.14.
        _ if path.ends_with("gardener-version") && (old.is_number() || new.is_number()) => {
            let [old, new] = [old, new].map(|value| {
                value.as_f64().map_or_else(|| value.clone(), |number| format!("{number:.3}").into())
            });
            compare_settings(path, &old, &new, changes);
        }
        (Value::Null, _) => changes.push(format!("`{path}`: set to {new}")),
        (_, Value::Null) => changes.push(format!("`{path}`: removed (was {old})")),
        _ => changes.push(format!("`{path}`: changed from {old} to {new}")),
    }
}
