//! Describes an edit of `capabilityFlavors` as a sentence.

use serde_json::Value;

use crate::analysis::messages::{join_with_and, name_flavor};
use crate::base::revisions::Revisions;
use crate::compare::plan::FieldEdit;

/// Returns `added flavor amd64/gen2`, or `None` if the edit is of another field or is malformed.
pub(super) fn describe_flavor_edit(field: &FieldEdit) -> Option<String> {
    if !field.path.ends_with("].capabilityFlavors") || field.is_unknown_field {
        return None;
    }
    let is_mapping = field.path.starts_with("spec.providerConfig.");
    let flavors = field.values.as_ref().map(|list| read_flavors(list.as_ref(), is_mapping));
    let Revisions { old, new } = flavors.transpose()?;
    let has_name = |list: &[(String, &Value)], name: &str| list.iter().any(|(own, _)| own == name);
    let added: Vec<_> = new.iter().filter(|(name, _)| !has_name(&old, name)).collect();
    let removed: Vec<_> = old.iter().filter(|(name, _)| !has_name(&new, name)).collect();
    let edited: Vec<_> =
        new.iter().filter(|flavor| has_name(&old, &flavor.0) && !old.contains(flavor)).collect();
    let mut clauses = Vec::new();
    for (verb, flavors) in [("added", added), ("removed", removed), ("edited", edited)] {
        let names: Vec<String> = flavors.iter().map(|(name, _)| name.clone()).collect();
        match &names[..] {
            [] => {}
            [name] => clauses.push(format!("{verb} flavor {name}")),
            _ => clauses.push(format!("{verb} flavors {}", join_with_and(&names))),
        }
    }
    if clauses.is_empty() {
        clauses.push(String::from(match old.len().cmp(&new.len()) {
            std::cmp::Ordering::Less => "added a duplicate flavor",
            std::cmp::Ordering::Equal => "reordered the flavors",
            std::cmp::Ordering::Greater => "removed a duplicate flavor",
        }));
    }
    let section = if is_mapping { " in `providerConfig`" } else { "" };
    Some(clauses.join(", ") + section)
}

/// Returns `gardenlinux 1877.8.0` for a path below that version.
pub(super) fn name_edited_version(path: &str) -> Option<String> {
    let (_, rest) = path.split_once("machineImages[")?;
    let (image, rest) = rest.split_once("].versions[")?;
    let (version, _) = rest.split_once(']')?;
    Some(format!("{image} {version}"))
}

/// Returns each flavor with its name. In `providerConfig`, the capabilities have a field of their own.
fn read_flavors(list: Option<&Value>, is_mapping: bool) -> Option<Vec<(String, &Value)>> {
    let Some(list) = list else {
        return Some(Vec::new());
    };
    let mut flavors = Vec::new();
    for flavor in list.as_array()? {
        let fields = if is_mapping { &flavor["capabilities"] } else { flavor };
        let mut capabilities = Vec::new();
        for (name, values) in fields.as_object().into_iter().flatten() {
            let values: Option<Vec<_>> = values.as_array()?.iter().map(Value::as_str).collect();
            capabilities.push((name.as_str(), values?));
        }
        flavors.push((name_flavor(&capabilities), flavor));
    }
    Some(flavors)
}
