//! Reads the variables of a Kustomization and the values of a HelmRelease.
//!
//! `substituteFrom` and `valuesFrom` look for a ConfigMap among the objects that Flux deploys, then
//! in a file beside the Flux object, and then elsewhere in the repository if only one file defines
//! it.

use cpcap_base::model::version::Version;
use cpcap_base::source::rendering::TextSelector;
use cpcap_base::yaml;
use cpcap_base::yaml::merge_json;
use serde_json::{Value, json};

use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::field_gaps::list_field_gaps;
use crate::landscapes::deployers::flux::target_path::Assignment;
use crate::landscapes::deployers::interface::{SourceContext, UnitContext};
use crate::landscapes::deployers::objects::{ObjectReference, ObjectStore};
use crate::landscapes::deployers::schema::CORE_SCHEMAS;
use crate::landscapes::deployers::unit::{DeploymentUnit, GapScope, UnitGap};
use crate::landscapes::files::ciphertext::{ValueType, has_ciphertext, remove_sops_metadata};
use crate::landscapes::files::content::{list_at, string_at};
use crate::landscapes::rendering::expressions::is_variable_name;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::variables::{SecretVariable, UndefinedVariable, Variables};

/// Returns the items of `substituteFrom` and `valuesFrom`, each with the object that it names.
pub(super) fn list_references(object: &Value) -> impl Iterator<Item = (ObjectReference, &Value)> {
    list_at(object, "/spec/postBuild/substituteFrom")
        .iter()
        .chain(list_at(object, "/spec/valuesFrom"))
        .map(|item| (ObjectReference::read(item, object), item))
}

/// Returns the gaps for the ConfigMaps and Secrets of `object` that the API server rejects.
pub(super) fn decode_references(
    object: &Value,
    definition: &Definition,
    context: &SourceContext<'_>,
) -> Vec<UnitGap> {
    let mut gaps = Vec::new();
    for (reference, _) in list_references(object) {
        if let Some(found) = context.objects.find(&reference) {
            let file = found.files.first().unwrap_or(&definition.file);
            gaps.extend(list_field_gaps(&found.object, CORE_SCHEMAS, file, context.tree));
        }
    }
    gaps
}

/// Lists the keys of ConfigMaps and Secrets that a HelmRelease parses as values.
pub(super) fn list_texts(release: &Value) -> Vec<TextSelector> {
    let mut texts = Vec::new();
    for (reference, item) in
        list_references(release).filter(|(_, item)| item["targetPath"].is_null())
    {
        for field in ["data", "stringData"] {
            let mut selector = TextSelector::for_values(&reference.kind, &reference.name, field);
            selector.path.push(read_values_key(item).to_owned());
            texts.push(selector);
        }
    }
    texts
}

fn read_values_key(item: &Value) -> &str {
    item["valuesKey"].as_str().unwrap_or("values.yaml")
}

fn list_keys(object: &Value) -> impl Iterator<Item = &String> {
    ["data", "stringData"]
        .into_iter()
        .filter_map(|field| object[field].as_object())
        .flat_map(|data| data.keys())
}

/// Reads a key of a ConfigMap or Secret. The text may be ciphertext.
fn read_key(object: &Value, key: &str) -> Option<String> {
    let data = object["data"][key].as_str();
    match object["stringData"][key].as_str() {
        Some(text) => Some(text.to_owned()),
        None if object["kind"] == "Secret" && !data.is_some_and(has_ciphertext) => {
            let encoded = data?.bytes().filter(|byte| !byte.is_ascii_whitespace());
            String::from_utf8(yaml::base64(encoded)?).ok()
        }
        None => data.map(str::to_owned),
    }
}

/// Returns the Namespace in which Flux is installed. Its labels tell the version.
pub(super) fn installation() -> ObjectReference {
    ObjectReference {
        kind: "Namespace".to_owned(),
        namespace: String::new(),
        name: "flux-system".to_owned(),
    }
}

/// Flux 2.9 made undefined variables an error. An unknown version counts as the newest.
fn is_strict(objects: &ObjectStore) -> bool {
    let version = objects.find(&installation()).and_then(|namespace| {
        Version::parse(
            namespace.object["metadata"]["labels"]["app.kubernetes.io/version"].as_str()?,
        )
    });
    version.is_none_or(|version| (version.major, version.minor) >= (2, 9))
}

/// Sets the variables of `postBuild`, unless Flux substitutes nothing.
pub(super) fn add_variables(
    object: &Value,
    definition: &Definition,
    context: &UnitContext<'_>,
    unit: &mut DeploymentUnit,
) {
    let mut variables = Variables { follows_build: true, ..Variables::default() };
    let objects = context.source.objects;
    unit.gaps.extend(decode_references(object, definition, &context.source));
    let mut is_unknown = false;
    let mut is_complete = true;
    for (reference, item) in list_references(object) {
        let Some(found) = objects.find(&reference) else {
            is_complete = false;
            if item["optional"] != true {
                is_unknown = true;
                unit.gaps.push(UnitGap {
                    file: definition.file.clone(),
                    line: None,
                    problem: format!(
                        "has {}, which needs the {} `{}`, but that is not in the repository",
                        definition.describe(),
                        reference.kind,
                        reference.name
                    ),
                    help: "add it, or correct the name".to_owned(),
                    cause: json!(["substituteFrom", reference.kind, reference.name]),
                    scope: GapScope::Addition,
                });
            }
            continue;
        };
        unit.definitions.extend_from_slice(&found.files);
        for key in list_keys(&found.object) {
            let value =
                if reference.kind == "Secret" { None } else { read_key(&found.object, key) };
            let value = value.filter(|value| !has_ciphertext(value));
            if value.is_none() {
                let secret = SecretVariable {
                    file: found.files.first().unwrap_or(&definition.file).clone(),
                    written: json!([found.object["data"][key], found.object["stringData"][key]]),
                };
                variables.secrets.insert(key.clone(), secret);
            }
            let value = value.map(|value| value.replace('\n', ""));
            variables.values.insert(key.clone(), value);
        }
    }
    let post_build = &object["spec"]["postBuild"];
    for (name, value) in post_build["substitute"].as_object().into_iter().flatten() {
        if !value.is_null() {
            let text = value.as_str().map(|text| text.replace('\n', ""));
            variables.values.insert(name.clone(), text);
        }
    }
    let invalid = variables.values.keys().filter(|name| !is_variable_name(name));
    unit.defects.extend(invalid.map(|name| format!("`{name}` is not a valid variable name")));
    let is_enabled =
        !variables.values.is_empty() || is_unknown || post_build["substituteStrategy"] == "Always";
    variables.undefined = if context.variables.is_some() && (!is_enabled || is_unknown) {
        UndefinedVariable::DefaultOnly
    } else if is_unknown {
        UndefinedVariable::Unknown
    } else if is_complete && is_strict(objects) {
        UndefinedVariable::Rejected
    } else {
        UndefinedVariable::Empty
    };
    for (name, value) in context.variables.unwrap_or_default() {
        let known = variables.values.entry(name.clone()).or_default();
        known.get_or_insert_with(|| value.clone());
    }
    unit.variables = (is_enabled || context.variables.is_some()).then_some(variables);
}

/// Passes `valuesFrom` and `values` to Helm in a file, since other users can read a command line.
/// Returns whether all values are known.
pub(super) fn add_values(
    object: &Value,
    definition: &Definition,
    objects: &ObjectStore,
    job: &mut RenderJob,
    unit: &mut DeploymentUnit,
) -> bool {
    let mut values = json!({});
    let mut is_complete = true;
    let mut assigned = Vec::new();
    let inline = object["spec"].get("values").filter(|inline| !inline.is_null());
    let mut inline = inline.cloned().unwrap_or_else(|| json!({}));
    for (reference, item) in list_references(object) {
        let found = objects.find(&reference);
        let files = found.map_or(&[][..], |source| &source.files);
        unit.definitions.extend_from_slice(files);
        let key = read_values_key(item);
        let subject = format!("the key `{key}` of the {} `{}`", reference.kind, reference.name);
        let has_key = found.map(|source| list_keys(&source.object).any(|name| name == key));
        let text = found.and_then(|source| read_key(&source.object, key));
        if found.is_some() && reference.kind == "Secret" {
            job.secret_files.extend(files.iter().cloned());
            job.secret_values.add_data(text.as_deref().unwrap_or_default());
        }
        match (text, string_at(item, "/targetPath")) {
            (Some(text), "") if is_opaque(&text) => {
                is_complete = false;
                unit.gaps.extend(describe_opaque_values(item, &subject, files, definition));
            }
            (Some(text), "") => match parse_values(&text) {
                Some(parsed) => merge_json(&mut values, &parsed),
                // Helm explains what is wrong.
                None => job.add_values(text),
            },
            (Some(text), path) => match parse_assignments(path, &text, item["literal"] == true) {
                Some(mut assignments) => {
                    Assignment::apply_all(&assignments, &mut values, &mut inline);
                    assigned.append(&mut assignments);
                }
                None => unit.defects.push(format!(
                    "{subject} cannot be assigned to `{path}`; to keep commas and braces, set `literal: true`"
                )),
            },
            (None, _) if has_key != Some(true) && item["optional"] == true => {
                is_complete &= found.is_some();
            }
            (None, _) if has_key == Some(false) => unit.defects.push(format!("{subject} does not exist")),
            (None, _) => {
                is_complete = false;
                unit.gaps.push(UnitGap {
                    file: files.first().unwrap_or(&definition.file).clone(), line: None,
                    problem: format!(
                        "was used without the values that HelmRelease `{}` reads from {} `{}`, which is not in the repository",
                        definition.name, reference.kind, reference.name
                    ),
                    help: "keep the values of Gardener objects in the HelmRelease or in a ConfigMap"
                        .to_owned(),
                    cause: json!(["valuesFrom", item]),
                    scope: GapScope::Unrendered(files.to_vec()),
                });
            }
        }
    }
    merge_json(&mut values, &inline);
    let text = values.to_string();
    is_complete &= !text.contains("${");
    if values != json!({}) {
        job.add_values(text);
    }
    // Helm reads every number in a file as a float.
    for (path, number) in assigned.iter().flat_map(|assignment| assignment.list_integers(&values)) {
        job.set_value(&path, &number.to_string());
    }
    is_complete
}

fn parse_assignments(path: &str, text: &str, is_literal: bool) -> Option<Vec<Assignment>> {
    if !has_ciphertext(text) {
        return Assignment::parse(path, text, is_literal);
    }
    let value_type = if is_literal { ValueType::Text } else { ValueType::Any };
    Assignment::parse(path, &value_type.create_placeholder(&text), true)
}

/// Whether SOPS has encrypted a text as a whole, so that not even its keys are known. It stores a
/// file of an unknown format in `data`.
fn is_opaque(text: &str) -> bool {
    if !has_ciphertext(text) {
        return false;
    }
    match parse_values(text) {
        Some(Value::Object(entries)) => {
            entries.len() == 1 && entries.get("data").is_some_and(Value::is_string)
        }
        _ => true,
    }
}

/// Such values can set any field of the release's objects, and add others.
fn describe_opaque_values(
    item: &Value,
    subject: &str,
    files: &[String],
    definition: &Definition,
) -> [UnitGap; 2] {
    let gap = UnitGap {
        file: files.first().unwrap_or(&definition.file).clone(),
        line: None,
        problem: format!(
            "encrypts {subject} as a whole, so the values of {} are unknown",
            definition.describe()
        ),
        help: "encrypt a values file for a `secretGenerator`, or single values with `targetPath`, \
               or render the decrypted files and use `cpcap check --rendered OLD NEW`"
            .to_owned(),
        cause: json!(["valuesFrom", item]),
        scope: GapScope::Objects,
    };
    [UnitGap { scope: GapScope::Unrendered(files.to_vec()), ..gap.clone() }, gap]
}

fn parse_values(text: &str) -> Option<Value> {
    let documents = yaml::read(text);
    let first = documents.first().map_or(Some(Value::Null), |document| {
        let root = document.readable().then(|| document.tree.root())?;
        Some(root.map_or(Value::Null, |root| document.tree.to_json(root)))
    });
    match first? {
        Value::Null => Some(json!({})),
        mut values => {
            remove_sops_metadata(&mut values);
            Some(values).filter(Value::is_object)
        }
    }
}
