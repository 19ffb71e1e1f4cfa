//! Reads the variables of a Kustomization and the values of a HelmRelease.

use serde_json::{Value, json};

use crate::base::yaml;
use crate::sources::landscapes::content::{list_at, string_at};
use crate::sources::landscapes::deployers::definition::Definition;
use crate::sources::landscapes::deployers::interface::UnitContext;
use crate::sources::landscapes::deployers::objects::ObjectReference;
use crate::sources::landscapes::deployers::unit::{DeploymentUnit, GapScope, UnitGap};
use crate::sources::landscapes::render::RenderJob;
use crate::sources::landscapes::variables::{UndefinedVariable, Variables};

/// Returns the items of `substituteFrom` and `valuesFrom`, each with the object that it names.
pub(super) fn list_references(object: &Value) -> impl Iterator<Item = (ObjectReference, &Value)> {
    list_at(object, "/spec/postBuild/substituteFrom")
        .iter()
        .chain(list_at(object, "/spec/valuesFrom"))
        .map(|item| (ObjectReference::read(item, object), item))
}

fn list_keys(object: &Value) -> impl Iterator<Item = &String> {
    let fields = ["data", "stringData"].into_iter();
    fields
        .filter_map(|field| object[field].as_object())
        .flat_map(|data| data.keys())
}

/// Reads a key of a ConfigMap or Secret. Returns `None` if it is missing or encrypted.
fn read_key(object: &Value, key: &str) -> Option<String> {
    let data = object["data"][key].as_str();
    match object["stringData"][key].as_str() {
        _ if object["sops"].is_object() => None,
        Some(text) => Some(text.to_owned()),
        None if object["kind"] == "Secret" => {
            let encoded = data?.bytes().filter(|byte| !byte.is_ascii_whitespace());
            String::from_utf8(yaml::base64(encoded)?).ok()
        }
        None => data.map(str::to_owned),
    }
}

/// Sets the variables of `postBuild`, unless Flux substitutes nothing.
pub(super) fn add_variables(object: &Value, context: &UnitContext<'_>, unit: &mut DeploymentUnit) {
    let mut variables = Variables::default();
    variables.undefined = UndefinedVariable::Empty;
    for (reference, item) in list_references(object) {
        let Some(found) = context.source.objects.find(&reference) else {
            if item["optional"] != true {
                variables.undefined = UndefinedVariable::Unknown;
            }
            continue;
        };
        unit.definitions.extend_from_slice(&found.files);
        for key in list_keys(&found.object) {
            let value = read_key(&found.object, key).filter(|_| reference.kind != "Secret");
            if value.is_none() {
                variables
                    .secret_files
                    .insert(key.clone(), found.files.clone());
            }
            let value = value.map(|value| value.replace('\n', ""));
            variables.values.insert(key.clone(), value);
        }
    }
    let post_build = &object["spec"]["postBuild"];
    for (name, value) in post_build["substitute"].as_object().into_iter().flatten() {
        let text = value
            .as_str()
            .map_or_else(|| value.to_string(), |text| text.replace('\n', ""));
        variables.values.insert(name.clone(), Some(text));
    }
    let is_unknown = variables.undefined == UndefinedVariable::Unknown;
    let is_enabled =
        !variables.values.is_empty() || is_unknown || post_build["substituteStrategy"] == "Always";
    if context.variables.is_some() && (!is_enabled || is_unknown) {
        variables.undefined = UndefinedVariable::DefaultOnly;
    }
    for (name, value) in context.variables.unwrap_or_default() {
        let known = variables.values.entry(name.clone()).or_default();
        known.get_or_insert_with(|| value.clone());
    }
    unit.variables = (is_enabled || context.variables.is_some()).then_some(variables);
}

/// Passes `valuesFrom` and `values` to Helm.
pub(super) fn add_values(
    object: &Value,
    definition: &Definition,
    context: &UnitContext<'_>,
    job: &mut RenderJob,
    unit: &mut DeploymentUnit,
) {
    for (reference, item) in list_references(object) {
        let found = context.source.objects.find(&reference);
        let files = found.map_or(&[][..], |found| &found.files);
        unit.definitions.extend_from_slice(files);
        job.has_secret_values |= found.is_some() && reference.kind == "Secret";
        let key = item["valuesKey"].as_str().unwrap_or("values.yaml");
        let text = found.and_then(|found| read_key(&found.object, key));
        match (text, string_at(item, "/targetPath")) {
            (Some(text), "") => job.add_values(text),
            (Some(text), path) => job.set_value(path, &text),
            (None, _) if found.is_none() && item["optional"] == true => {}
            (None, _) => unit.gaps.push(UnitGap {
                file: files.first().unwrap_or(&definition.file).clone(),
                problem: format!(
                    "was used without the values that HelmRelease `{}` reads from {} `{}`, which are encrypted or not in the repository",
                    definition.name, reference.kind, reference.name
                ),
                help: "keep the values of Gardener objects in the HelmRelease or in a ConfigMap"
                    .to_owned(),
                cause: json!(["valuesFrom", item]),
                scope: GapScope::Unrendered(files.to_vec()),
            }),
        }
    }
    if let Some(values) = object["spec"].get("values") {
        job.add_values(values.to_string());
    }
}
