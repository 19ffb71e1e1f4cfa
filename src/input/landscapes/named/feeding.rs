//! Decides which objects of a release or build one of its inputs feeds.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use serde_json::{Value, json};

use super::kustomizations::is_replacement_source;
use crate::analysis::landscape::kustomize::is_kustomization;
use crate::base::source::rendering::{DataExtent, Rendering};
use crate::base::source::{FileId, Source, Sources};
use crate::input::landscapes::files::content::parse_documents;
use crate::input::landscapes::selection::narrow_to_subchart;

/// A field that no object has.
const PROBE_FIELD: &str = "cpcapProbe";

/// Keeps those of the `manifests` that the input at `path` feeds. If that is unknown, it feeds all.
pub(super) fn narrow_to_fed(manifests: &mut Vec<FileId>, path: &str, sources: &Sources) {
    for directory in Path::new(path).ancestors().skip(1) {
        narrow_to_subchart(manifests, directory, sources);
    }
    for rendering in sources.renderings.iter().filter(|rendering| rendering.output.len() > 1) {
        let is_own =
            |manifest: &FileId| sources.get(*manifest).rendered_from() == Some(&rendering.inputs);
        let input = rendering.inputs.iter().find(|file| sources.get(**file).path() == path);
        let Some(&input) = input.filter(|_| manifests.iter().any(is_own)) else { continue };
        let is_data = rendering
            .data
            .iter()
            .any(|data| data.file == input && data.extent == DataExtent::Input);
        let fed = if rendering.is_helm && is_data {
            list_configured(rendering, input, sources)
        } else if rendering.is_helm {
            list_templated(rendering, path, sources)
        } else if is_data {
            list_targeted(rendering, input, sources)
        } else {
            continue;
        };
        if fed.is_empty() {
            continue;
        }
        let others = rendering.output.iter().filter(|file| !fed.contains(file));
        let others: HashSet<&str> = others.map(|file| sources.get(*file).path()).collect();
        manifests.retain(|manifest| {
            !is_own(manifest) || !others.contains(find_output_path(sources.get(*manifest)))
        });
    }
}

/// Returns the path of the rendered document, which for an embedded manifest is its wrapper.
fn find_output_path(manifest: &Source) -> &str {
    match manifest.path().rsplit_once('#') {
        Some((wrapper, _)) if manifest.embedding.is_some() => wrapper,
        _ => manifest.path(),
    }
}

/// Lists the documents that differ without a values file.
fn list_configured(rendering: &Rendering, values: FileId, sources: &Sources) -> HashSet<FileId> {
    let edited = BTreeMap::from([(values, String::new())]);
    let Ok(without) = rendering.renderer.render(sources, &edited, false) else {
        return HashSet::new();
    };
    let without: HashSet<String> = without.into_iter().collect();
    rendering
        .output
        .iter()
        .copied()
        .filter(|file| !without.contains(sources.get(*file).text()))
        .collect()
}

/// Lists the documents that Helm attributes to a template.
fn list_templated(rendering: &Rendering, template: &str, sources: &Sources) -> HashSet<FileId> {
    let is_from_template = |file: &FileId| {
        let origin = sources.find_helm_origin(sources.get(*file)).unwrap_or_default();
        origin.find("/templates/").is_some_and(|start| template.ends_with(&origin[start..]))
    };
    rendering.output.iter().copied().filter(is_from_template).collect()
}

/// Lists the documents that a resource becomes, or that a patch applies to. Kustomize passes a
/// further field of the input on to them.
fn list_targeted(rendering: &Rendering, input: FileId, sources: &Sources) -> HashSet<FileId> {
    let source = sources.get(input);
    let mut inputs = rendering.inputs.iter().map(|file| sources.get(*file));
    if is_kustomization(source.path())
        || inputs.any(|other| {
            is_kustomization(other.path()) && is_replacement_source(source, other.text())
        })
    {
        return HashSet::new();
    }
    let mut text = String::new();
    for mut document in parse_documents(source.text()) {
        // The configuration of a plugin can name files, and must stay as it was checked.
        let is_plugin = document["apiVersion"] == "builtin";
        match &mut document {
            Value::Null => continue,
            Value::Array(operations) if operations.iter().all(|item| item["op"].is_string()) => {
                operations
                    .push(json!({"op": "add", "path": format!("/{PROBE_FIELD}"), "value": ""}));
            }
            Value::Object(object)
                if !is_plugin && object.contains_key("kind") && !object.contains_key("items") =>
            {
                object.insert(PROBE_FIELD.to_owned(), Value::from(""));
            }
            _ => return HashSet::new(),
        }
        // Kustomize reads a JSON patch that starts with `[` as JSON, which has no separators.
        if !text.is_empty() {
            text.push_str("\n---\n");
        }
        text.push_str(&document.to_string());
    }
    let edited = BTreeMap::from([(input, text)]);
    let probed = rendering.renderer.render(sources, &edited, false).unwrap_or_default();
    if probed.len() != rendering.output.len() {
        return HashSet::new();
    }
    let has_field = |text: &str| {
        parse_documents(text).first().is_some_and(|object| object.get(PROBE_FIELD).is_some())
    };
    let outputs = rendering.output.iter().zip(&probed);
    outputs.filter(|(_, text)| has_field(text)).map(|(file, _)| *file).collect()
}
