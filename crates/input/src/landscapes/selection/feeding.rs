//! Decides which objects of a release or build one of its inputs feeds.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_base::source::rendering::{DataExtent, Rendering};
use cpcap_base::source::{FileId, Source, Sources};
use serde_json::{Value, json};

use super::kustomizations::is_replacement_source;
use crate::landscapes::files::content::parse_documents;

/// A field that no object has.
const PROBE_FIELD: &str = "cpcapProbe";

/// Keeps those of the `manifests` that the inputs at `paths` feed. If that is unknown, they feed all.
pub(crate) fn narrow_to_fed(manifests: &mut Vec<FileId>, paths: &HashSet<&str>, sources: &Sources) {
    if let Some(path) = paths.iter().next().filter(|_| paths.len() == 1) {
        for directory in Path::new(path).ancestors().skip(1) {
            narrow_to_subchart(manifests, directory, sources);
        }
    }
    for rendering in sources.renderings.iter().filter(|rendering| rendering.output.len() > 1) {
        let is_own =
            |manifest: &FileId| sources.get(*manifest).rendered_from() == Some(&rendering.inputs);
        let mut inputs = rendering.inputs.to_vec();
        inputs.retain(|file| paths.contains(sources.get(*file).path()));
        if inputs.is_empty() || !manifests.iter().any(is_own) {
            continue;
        }
        let fed = list_fed(rendering, &inputs, sources);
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

/// A chart is rendered as a whole. If `path` is one of its subcharts, drops the manifests of the others.
pub(super) fn narrow_to_subchart(files: &mut Vec<FileId>, path: &Path, sources: &Sources) {
    let is_own = |file: &FileId| {
        let origin = sources.find_helm_origin(sources.get(*file))?;
        let (subchart, _) = origin.strip_prefix("/charts/")?.split_once('/')?;
        Some(path.ends_with(Path::new("charts").join(subchart)))
    };
    let is_subchart =
        path.ancestors().nth(2).is_some_and(|chart| chart.join("Chart.yaml").exists());
    if is_subchart && files.iter().any(|file| is_own(file) == Some(true)) {
        files.retain(|file| is_own(file) != Some(false));
    }
}

/// Returns nothing if it is unknown which documents of a job one of its `inputs` feeds.
fn list_fed(rendering: &Rendering, inputs: &[FileId], sources: &Sources) -> HashSet<FileId> {
    let data = rendering.data.iter().filter(|data| data.extent == DataExtent::Input);
    let data: HashSet<FileId> = data.map(|data| data.file).collect();
    let mut fed = HashSet::new();
    if !rendering.is_helm {
        if inputs.iter().all(|input| data.contains(input)) {
            fed = list_targeted(rendering, inputs, sources).unwrap_or_default();
        }
        return fed;
    }
    for input in inputs {
        let documents = if data.contains(input) {
            list_configured(rendering, *input, sources)
        } else {
            list_templated(rendering, sources.get(*input).path(), sources)
        };
        if documents.is_empty() {
            return documents;
        }
        fed.extend(documents);
    }
    fed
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

/// Lists the documents that resources become, or that patches apply to. Kustomize passes a further
/// field of an input on to them.
fn list_targeted(
    rendering: &Rendering,
    inputs: &[FileId],
    sources: &Sources,
) -> Option<HashSet<FileId>> {
    let mut kustomizations: Vec<&Source> =
        rendering.inputs.iter().map(|file| sources.get(*file)).collect();
    // The search in the text only saves parsing each of them for each input.
    kustomizations
        .retain(|other| is_kustomization(other.path()) && other.text().contains("replacements"));
    let mut edited = BTreeMap::new();
    for input in inputs {
        let source = sources.get(*input);
        if is_kustomization(source.path())
            || kustomizations.iter().any(|other| is_replacement_source(source, other.text()))
        {
            return None;
        }
        edited.insert(*input, add_probe_field(source)?);
    }
    let probed = rendering.renderer.render(sources, &edited, false).ok()?;
    if probed.len() != rendering.output.len() {
        return None;
    }
    let has_field = |text: &str| {
        parse_documents(text).first().is_some_and(|object| object.get(PROBE_FIELD).is_some())
    };
    let outputs = rendering.output.iter().zip(&probed);
    Some(outputs.filter(|(_, text)| has_field(text)).map(|(file, _)| *file).collect())
}

fn add_probe_field(source: &Source) -> Option<String> {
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
            _ => return None,
        }
        // Kustomize reads a JSON patch that starts with `[` as JSON, which has no separators.
        if !text.is_empty() {
            text.push_str("\n---\n");
        }
        text.push_str(&document.to_string());
    }
    Some(text)
}
