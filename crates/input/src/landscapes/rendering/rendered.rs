//! Splits the output of a renderer into objects, and pairs their revisions.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::neighbors::references::find_referenced_kind;
use cpcap_base::model::object::{DocumentContent, classify_document};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_base::yaml;
use serde_json::Value;

use crate::landscapes::files::content::top_level_value;

pub(crate) fn split_documents(output: &str) -> impl Iterator<Item = String> {
    output
        .strip_prefix("---\n")
        .unwrap_or(output)
        .split("\n---\n")
        .filter(|text| !text.trim().is_empty())
        .map(|text| format!("{}\n", text.trim_suffix('\n')))
}

/// Records which generated texts are revisions of each other.
pub(crate) fn link_rendered_revisions(old: &[InputFile], new: &[InputFile], sources: &mut Sources) {
    let changed_by_path = |inputs: &[InputFile], others: &[InputFile]| {
        let shared: HashSet<FileId> = others.iter().map(|input| input.file).collect();
        let files = inputs.iter().map(|input| input.file);
        files
            .filter(|file| !shared.contains(file) && sources.get(*file).rendered_from().is_some())
            .map(|file| (sources.get(file).path().to_owned(), file))
            .collect::<BTreeMap<_, _>>()
    };
    let mut before = changed_by_path(old, new);
    let after = changed_by_path(new, old);
    sources.mark_as_revisions();
    for (path, file) in after {
        sources.record_change(before.remove(&path), Some(file));
    }
    for file in before.into_values() {
        sources.record_change(Some(file), None);
    }
}

/// Gives `namespace` to the Gardener objects that have none, and to those that a Shoot can refer to,
/// as `helm install` does.
pub(crate) fn with_default_namespace(text: &str, namespace: &str) -> String {
    let mut insertions = Vec::new();
    for document in yaml::read(text).iter().filter(|document| document.readable()) {
        let tree = &document.tree;
        for content in classify_document(tree, text) {
            let node = match content {
                DocumentContent::Object(object) if object.kind.namespaced() => Some(object.node),
                DocumentContent::Foreign(other)
                    if other.kind.and_then(find_referenced_kind).is_some() =>
                {
                    tree.root().and_then(|root| other.prefix.find_node(tree, root))
                }
                _ => None,
            };
            let metadata = node
                .and_then(|node| tree.get(node, "metadata"))
                .map(|entry| tree.target(entry.value));
            let Some(metadata) = metadata else {
                continue;
            };
            let entry = format!("\"namespace\": {}", Value::from(namespace));
            let plain = entry.replacen("\"namespace\"", "namespace", 1);
            if let Some(existing) = tree.get(metadata, "namespace") {
                let key = tree.span(existing.key).range();
                let value = tree.span(existing.value).range();
                if matches!(tree.to_json(existing.value).as_str(), None | Some("")) {
                    let end = if value.is_empty() { key.end + 1 } else { value.end };
                    insertions.push((key.start..end, entry));
                }
            } else if let Some(first) = tree.entries(metadata).next() {
                let start = tree.span(first.key).range().start;
                let indentation = text[..start].rsplit('\n').next().unwrap_or_default();
                insertions.push((
                    start..start,
                    if tree.raw(metadata, text).starts_with('{') {
                        format!("{entry}, ")
                    } else {
                        format!("{plain}\n{}", " ".repeat(indentation.len()))
                    },
                ));
            }
        }
    }
    insertions.stable_sort_by_key(|(range, _)| range.start);
    insertions.dedup();
    let mut result = text.to_owned();
    for (range, entry) in insertions.into_iter().rev() {
        if result.get(range.clone()).is_some() {
            result.replace_range(range, &entry);
        }
    }
    result
}

/// Returns `Kind/namespace/name` for a rendered document, as far as its text shows them.
pub(crate) fn object_label(document: &str) -> String {
    let metadata = document.split_once("\nmetadata:").map_or("", |(_, rest)| rest);
    let block =
        metadata.lines().skip(1).take_while(|line| line.is_empty() || line.starts_with(' '));
    let flow = metadata.lines().take(1).flat_map(|line| line.split(['{', ',', '}'])).map(str::trim);
    let fields: Vec<&str> = block.filter_map(|line| line.strip_prefix("  ")).chain(flow).collect();
    let field = |key: &str| {
        fields.iter().find_map(|line| {
            top_level_value(line, key).or_else(|| top_level_value(line, &format!("\"{key}\"")))
        })
    };
    let parts: Vec<&str> = [top_level_value(document, "kind"), field("namespace"), field("name")]
        .into_iter()
        .flatten()
        .collect();
    parts
        .join("/")
        .replace(|character: char| !character.is_alphanumeric() && !"/.-".contains(character), "_")
}

/// Names a manifest for a message. The name of its source, which baselines record, has the label
/// from before variables were substituted.
pub fn name_manifest(source: &Source) -> String {
    match source.name().rsplit_once('#') {
        Some((job, _))
            if source.embedding.is_none()
                && source.rendered_from().is_some_and(|files| !files.is_empty()) =>
        {
            format!("{job}#{}", object_label(source.text()))
        }
        _ => source.name().to_owned(),
    }
}
