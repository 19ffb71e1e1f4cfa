//! Recognizes Gardener objects in the text of a file.
//!
//! A remote chart or base cannot be read. It counts as relevant if its name or the keys of its
//! values suggest Gardener objects, if a local chart with Gardener objects has the same name, or if
//! a patch targets a Gardener kind.

use cpcap_analysis::embedded::{extract_manifests, string_field};
use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::baseline::is_baseline;
use cpcap_base::model::object::{DocumentContent, GROUP, ObjectKind, classify_document};
use cpcap_base::source::{Source, Sources};
use cpcap_base::text::Substitution;
use cpcap_base::yaml::{self, YamlDocument};
use jsonc_parser::{JsonValue, ParseOptions};
use serde_json::Value;

use crate::landscapes::files::hunks::first_word;
use crate::landscapes::files::mentions::{Mentions, has_gardener_kind_name, is_gardener_kind};
use crate::repository::split_path;

/// How many levels of YAML inside strings are parsed.
pub(crate) const MAX_NESTING: usize = 3;

/// The kind, namespace and name of a Gardener object.
pub(crate) type ObjectIdentity = (ObjectKind, String, String);

/// Parses the valid documents of a file, and the items of those that are lists.
pub(crate) fn parse_documents(text: &str) -> Vec<Value> {
    let mut values = Vec::new();
    for document in yaml::read(text).iter().filter(|document| document.readable()) {
        let Some(root) = document.tree.root() else {
            continue;
        };
        let mut value = document.tree.to_json(root);
        let is_list = value["kind"] == "List";
        match value.get_mut("items") {
            Some(Value::Array(items)) if is_list => values.append(items),
            _ => values.push(value),
        }
    }
    values
}

/// Returns the string at a JSON pointer, or an empty string.
pub(crate) fn string_at<'v>(value: &'v Value, pointer: &str) -> &'v str {
    value.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// Returns the list at a JSON pointer, or an empty list.
pub(crate) fn list_at<'v>(value: &'v Value, pointer: &str) -> &'v [Value] {
    value.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Returns all strings in `value`, at any depth.
pub(crate) fn strings_in(value: &Value) -> Vec<&str> {
    match value {
        Value::String(text) => vec![text],
        Value::Array(items) => items.iter().flat_map(strings_in).collect(),
        Value::Object(entries) => entries.values().flat_map(strings_in).collect(),
        _ => Vec::new(),
    }
}

/// Lists the Shoots and profiles in a manifest.
pub(crate) fn object_identities(text: &str) -> Vec<ObjectIdentity> {
    let mut identities = Vec::new();
    if !text.contains(GROUP) {
        return identities;
    }
    for document in yaml::read(text) {
        let tree = &document.tree;
        for content in classify_document(tree, text) {
            if let DocumentContent::Object(object) = content
                && let Some(metadata) = tree.get(object.node, "metadata")
            {
                let field = |key| string_field(tree, metadata.value, key).unwrap_or_default();
                // Kustomize gives a CloudProfile the namespace of its overlay, which the API server ignores.
                let namespace = if object.kind.namespaced() { field("namespace") } else { "" };
                identities.push((object.kind, namespace.into(), field("name").into()));
            }
        }
    }
    identities
}

/// Returns whether any document of a manifest is, embeds or is meant to be a Gardener object.
pub(crate) fn contains_gardener_objects(text: &str) -> bool {
    // This only saves parsing a large profile.
    let is_kind_line = |line: &str| {
        line.strip_prefix("kind: ").is_some_and(|kind| ObjectKind::from_name(kind).is_some())
    };
    let has_group = text.contains(GROUP);
    if has_group && text.lines().any(is_kind_line) {
        return true;
    }
    let names_kind = names_gardener_kind(text);
    if (has_group || names_kind) && !is_baseline(text) {
        let is_object = |content: &DocumentContent<'_>| {
            matches!(content, DocumentContent::Object(_)) || content.may_be_ours()
        };
        let has_object = |document: &YamlDocument<'_>| {
            if document.readable() {
                classify_document(&document.tree, text).iter().any(is_object)
            } else {
                names_kind
            }
        };
        if yaml::read(text).iter().any(has_object) {
            return true;
        }
    }
    let mut sources = Sources::default();
    let file = sources.add(Source::new("", text));
    !extract_manifests(InputFile { file, fault: None }, &mut sources).is_empty()
}

/// Returns whether a valid document of any kind of file is a Gardener object, or a list of them.
pub(crate) fn has_object_document(text: &str) -> bool {
    let is_object = |document: &YamlDocument<'_>| is_object_document(document, text);
    text.contains(GROUP) && yaml::read(text).iter().any(is_object)
}

fn is_object_document(document: &YamlDocument<'_>, text: &str) -> bool {
    let is_object = |content: &DocumentContent<'_>| matches!(content, DocumentContent::Object(_));
    document.readable() && classify_document(&document.tree, text).iter().any(is_object)
}

/// Returns whether a document that is no Kubernetes object holds a Gardener object, as the maps
/// that Jsonnet writes do.
pub(crate) fn has_nested_object(text: &str) -> bool {
    let hides_object = |document: &YamlDocument<'_>| {
        let tree = &document.tree;
        tree.root().is_some_and(|root| {
            document.readable()
                && tree.get(root, "kind").is_none()
                && !is_object_document(document, text)
                && has_object_value(&tree.to_json(root))
        })
    };
    text.contains(GROUP) && yaml::read(text).iter().any(hides_object)
}

fn has_object_value(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(has_object_value),
        Value::Object(entries) => {
            let is_object = string_at(value, "/apiVersion").starts_with(GROUP)
                && ObjectKind::from_name(string_at(value, "/kind")).is_some()
                && entries.contains_key("spec");
            is_object || entries.values().any(has_object_value)
        }
        _ => false,
    }
}

/// Returns whether a patch or values have a Gardener object, or select one by its kind.
pub(crate) fn refers_to_gardener_kind(text: &str) -> bool {
    has_gardener_kind_name(text)
        && (Mentions::read(text).gardener.suggest_object()
            || parse_documents(text).iter().any(|document| has_gardener_kind(document, 0)))
}

/// `depth` is the number of strings that enclose `value`.
fn has_gardener_kind(value: &Value, depth: usize) -> bool {
    match value {
        Value::Array(items) => items.iter().any(|item| has_gardener_kind(item, depth)),
        Value::Object(entries) => {
            is_gardener_kind(string_at(value, "/kind"))
                || entries.values().any(|item| has_gardener_kind(item, depth))
        }
        Value::String(text) if depth < MAX_NESTING && has_gardener_kind_name(text) => {
            parse_documents(text).iter().any(|document| has_gardener_kind(document, depth + 1))
        }
        _ => false,
    }
}

/// Returns whether a kustomization file is a component, which cannot be built on its own.
pub(crate) fn is_component(text: &str) -> bool {
    text.contains("Component")
        && parse_documents(text).iter().any(|document| document["kind"] == "Component")
}

/// Returns whether a script or the template of another tool, which cannot be parsed or rendered, has
/// a `kind` that cpcap validates, or computes one for Gardener's API group. Comments do not count.
pub(crate) fn names_gardener_kind(text: &str) -> bool {
    let has_group = text.contains("core.gardener.cloud/v");
    kinds_in(text).any(|kind| is_gardener_kind(kind) || has_group && kind.is_empty())
}

/// Returns the values of all keys named `kind`, without parsing the text. A computed one is empty.
pub(crate) fn kinds_in(text: &str) -> impl Iterator<Item = &str> {
    const PADDING: [char; 4] = ['"', '\'', ' ', '\\'];
    code_lines(text)
        .flat_map(|line| line.split("kind").skip(1))
        .filter_map(|rest| rest.trim_start_matches(PADDING).strip_prefix([':', '=']))
        .map(|value| value.trim_start_matches(PADDING))
        .filter(|value| !value.is_empty())
        .map(first_word)
}

fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .filter(|line| !line.trim_start().starts_with('#'))
        .map(|line| line.split_once(" # ").map_or(line, |(code, _)| code))
}

/// Returns whether values for a chart that cannot be inspected look like a profile or a Shoot.
pub(crate) fn has_gardener_values(text: &str) -> bool {
    const KEYS: [&str; 8] = [
        "machineImages",
        "machineTypes",
        "cloudprofiles",
        "cloudProfiles",
        "cloudProfile",
        "cloudProfileName",
        "credentialsBindingName",
        "secretBindingName",
    ];
    let has_key = |line: &str| {
        KEYS.iter()
            .flat_map(|key| line.split(key).skip(1))
            .any(|rest| rest.trim_start_matches('"').starts_with(':'))
    };
    code_lines(text).any(has_key)
}

/// Returns whether the name of a remote chart or base, which cannot be inspected, suggests Gardener
/// objects. `gardener-extension-shoot-dns-service` does not.
pub(crate) fn has_gardener_name(reference: &str) -> bool {
    let reference = reference.to_lowercase();
    reference.split(['/', '?', ':', '.', '@']).any(|part| {
        let last_word = part.rsplit(['-', '_']).next().unwrap_or(part);
        matches!(last_word, "shoot" | "shoots")
            || part.replace(['-', '_'], "").contains("cloudprofile")
    })
}

/// Returns whether a file is only read by people, whatever objects it quotes.
pub(crate) fn is_documentation(path: &str) -> bool {
    const EXTENSIONS: [&str; 9] =
        ["adoc", "asciidoc", "jpg", "markdown", "md", "mdx", "png", "rst", "svg"];
    let name = split_path(path).1.to_lowercase();
    let name = name.trim_suffix(".txt");
    match name.rsplit_once('.') {
        Some((_, extension)) => EXTENSIONS.contains(&extension),
        None => ["changelog", "license", "notes", "readme"].contains(&name),
    }
}

/// Returns the line of the first syntax error that is not due to a placeholder.
pub(crate) fn find_syntax_error(text: &str) -> Option<usize> {
    let documents = yaml::read_with_placeholders(text, Substitution::Expressions, &|_| true);
    let broken = documents.iter().find(|document| !document.readable())?;
    let span = broken.problems.last().map_or(broken.span, |problem| problem.span);
    Some(Source::new("", text).position(span.start).line as usize)
}

/// Returns whether a text is JSON with comments, as editors read it, and has no Kubernetes object.
pub(crate) fn is_tool_settings(text: &str) -> bool {
    let options = ParseOptions {
        allow_loose_object_property_names: false,
        allow_missing_commas: false,
        allow_single_quoted_strings: false,
        ..ParseOptions::default()
    };
    let text = text.trim_start_matches('\u{feff}');
    jsonc_parser::parse_to_value(text, &options)
        .is_ok_and(|value| value.is_some_and(|value| !has_type_header(&value)))
}

fn has_type_header(value: &JsonValue<'_>) -> bool {
    match value {
        JsonValue::Array(items) => items.iter().any(has_type_header),
        JsonValue::Object(entries) => {
            entries.get("apiVersion").is_some() || entries.get("kind").is_some()
        }
        _ => false,
    }
}

/// Returns whether a manifest merges the result of a spiff expression, as in `<<: (( defaults ))`.
pub(crate) fn is_spiff_template(text: &str) -> bool {
    text.contains("((")
        && yaml::read(text).iter().flat_map(|document| &document.problems).any(|problem| {
            problem.kind == yaml::ProblemKind::MergeValue
                && text.get(problem.span.range()).is_some_and(|value| value.starts_with("(("))
        })
}

/// Returns whether a text parses as one or more Kubernetes objects, and nothing else.
pub(crate) fn has_only_kubernetes_objects(text: &str) -> bool {
    let mut documents = parse_documents(text);
    documents.retain(|document| !document.is_null());
    let is_object = |document: &Value| {
        document["apiVersion"].is_string()
            && document["kind"].is_string()
            && document["metadata"].is_object()
    };
    !documents.is_empty()
        && documents.iter().all(is_object)
        && yaml::read(text).iter().all(YamlDocument::readable)
}

/// Returns the value of the first line that starts with `key`, without parsing the text.
pub(crate) fn top_level_value<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let value = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(':'))?;
    Some(value.trim().trim_matches(['"', '\'']))
}

/// Returns whether a Gardener object lacks a field that every complete object of its kind has.
pub(crate) fn is_partial_object(object: &Value) -> bool {
    let required = match ObjectKind::from_name(string_at(object, "/kind")) {
        Some(ObjectKind::Shoot) => "/spec/provider/type",
        Some(ObjectKind::CloudProfile) => "/spec/type",
        Some(ObjectKind::NamespacedCloudProfile) => "/spec/parent",
        None => return false,
    };
    object.pointer(required).is_none()
}

/// Whether every document is a Kubernetes object, and one of them is validated.
pub(crate) fn has_only_objects(text: &str) -> bool {
    let documents = read_documents(text);
    let contents = documents.iter().flat_map(|document| classify_document(&document.tree, text));
    let contents: Vec<_> = contents.collect();
    let is_gardener = |content: &DocumentContent<'_>| matches!(content, DocumentContent::Object(_));
    let is_other = |content: &DocumentContent<'_>| matches!(content, DocumentContent::Foreign(foreign) if foreign.kind.is_some() && !foreign.may_be_ours());
    documents.iter().all(YamlDocument::readable)
        && contents.iter().any(is_gardener)
        && contents.iter().all(|content| is_gardener(content) || is_other(content))
}

pub(crate) fn read_documents(text: &str) -> Vec<YamlDocument<'_>> {
    yaml::read_with_placeholders(text, Substitution::AmbiguousMarkers, &|_| true)
}
