//! Selects the changed files that feed a Gardener object through a renderer or a deployer.

use std::collections::HashSet;

use serde_json::Value;

use crate::base::model::object::GROUP;
use crate::base::yaml::{self, YamlDocument};
use crate::input::landscapes::files::content::{
    contains_gardener_objects, is_documentation, names_gardener_kind, parse_documents,
    top_level_value,
};
use crate::input::landscapes::files::hunks::TextChange;
use crate::input::landscapes::loading::loader::ManifestLoader;
use crate::input::landscapes::rendering::helm::CHART_FILE;
use crate::input::landscapes::scanning::inventory::SourceInventory;
use crate::input::repository::{FileTree, is_manifest_name, join_path, split_path};

/// The files that describe a chart. Raising its version is routine, and changes no object.
const CHART_METADATA: [&str; 7] = [
    CHART_FILE,
    "Chart.lock",
    "requirements.yaml",
    "requirements.lock",
    "values.schema.json",
    ".helmignore",
    ".gitignore",
];
/// Limits the pairs of an added and a deleted file whose lines are compared.
const MAX_RENAME_CANDIDATES: usize = 10_000;
/// How many levels of YAML inside strings are parsed.
const MAX_NESTING: usize = 3;

/// A changed input of the newer revision.
pub(crate) struct EditedInput {
    pub path: String,
    pub change: TextChange,
    pub is_template: bool,
}

/// Returns whether a renderer or a deployer makes a Gardener object from a file, in either revision.
pub(crate) fn is_object_input(
    loader: &ManifestLoader<'_>,
    path: &str,
    inventory: &SourceInventory,
) -> bool {
    let cache = &loader.cache;
    let texts = || {
        let trees = std::iter::once(loader.head).chain(loader.base);
        trees.map(|tree| tree.read_lossy(path)).collect::<Vec<_>>()
    };
    let is_about_gardener = |text: &String| {
        text.contains(GROUP) || names_gardener_kind(text) || contains_gardener_objects(text)
    };
    let is_deployer_input = inventory.deployers.iter().any(|deployer| {
        deployer.file == path
            || deployer.source_files.iter().any(|file| file == path)
            || inventory.value_object_files(deployer).any(|file| file == path)
    });
    if is_deployer_input && cache.deployer_paths.contains(path) {
        return true;
    }
    if !cache.object_inputs.contains_key(path) {
        let has_variables = |text: &String| text.contains("${") && is_about_gardener(text);
        return cache.substituted_paths.contains(path) && texts().iter().any(has_variables);
    }
    let Some(chart) = inventory.find_chart(path) else {
        // A replacement can copy the data of a ConfigMap into any object.
        let is_relevant =
            |text: &String| is_about_gardener(text) || text.contains("kind: ConfigMap");
        return cache.values_paths.contains(path)
            || inventory.fragments.contains(path)
            || texts().iter().any(is_relevant);
    };
    let relative = path[chart.len()..].trim_start_matches('/');
    if cache.values_paths.contains(path) || relative == "values.yaml" {
        true
    } else if is_documentation(path) && !relative.starts_with("files/") {
        false
    } else if let Some(name) = relative.strip_prefix("templates/") {
        let may_feed = |text: &String| {
            is_about_gardener(text)
                || text.contains("define ")
                || !text.is_empty() && top_level_value(text, "kind").is_none()
        };
        !name.starts_with("tests/") && texts().iter().any(may_feed)
    } else {
        is_chart_metadata(path)
            || !relative.starts_with("ci/")
                && inventory.charts.iter().any(|chart| {
                    chart.reads_files && chart.inputs.iter().any(|input| input == path)
                })
            || texts().iter().any(|text| contains_gardener_objects(text))
    }
}

/// Lists the inputs in which more than comments, formatting or the path changed.
pub(crate) fn list_edited_inputs(
    loader: &ManifestLoader<'_>,
    base: &FileTree,
    inventory: &SourceInventory,
) -> Vec<EditedInput> {
    let head = loader.head;
    let cache = &loader.cache;
    let changed = head.changed_files(base);
    let mut deleted: Vec<DeletedFile<'_>> = changed
        .iter()
        .filter(|path| !head.contains(path))
        .filter(|path| {
            cache.rendered_paths.contains(**path) || cache.deployer_paths.contains(**path)
        })
        .map(|path| DeletedFile { path, text: base.read_lossy(path), is_moved: false })
        .collect();
    let mut inputs = Vec::new();
    let mut add = |path: &str, old: &str, new: &str| {
        let is_template =
            path.split('/').any(|part| part == "templates") && inventory.find_chart(path).is_some();
        if is_template || !has_same_data(path, old, new) {
            inputs.push(EditedInput {
                path: path.to_owned(),
                change: TextChange::new(old, new),
                is_template,
            });
        }
    };
    let is_candidate = |path: &str| {
        head.real_path(path) == path
            && !cache.unchecked.contains_key(path)
            && !is_chart_metadata(path)
            && is_object_input(loader, path, inventory)
    };
    let compares_lines = deleted.len() * changed.len() <= MAX_RENAME_CANDIDATES;
    for path in changed.iter().filter(|path| head.contains(path)) {
        // The objects of a file that only the base uses are compared like any others.
        if cache.object_inputs.get(*path) == Some(&false) || !is_candidate(path) {
            continue;
        }
        let new = head.read_lossy(path);
        if base.contains(path) {
            add(path, &base.read_lossy(path), &new);
        } else if let Some(origin) = find_origin(path, &new, &mut deleted, compares_lines) {
            origin.is_moved = true;
            add(path, &origin.text, &new);
        } else {
            add(path, "", &new);
        }
    }
    // Helm reads a template without any reference to it, whose removal would show the edit.
    for file in deleted.iter().filter(|file| !file.is_moved) {
        let chart = inventory.find_chart(file.path);
        let is_rendered = chart.and_then(|chart| join_path(chart, CHART_FILE));
        if is_rendered.is_some_and(|chart| cache.object_inputs.get(&chart) == Some(&true))
            && file.path.split('/').any(|part| part == "templates")
            && is_candidate(file.path)
        {
            add(file.path, &file.text, "");
        }
    }
    inputs.retain(|input| !input.change.hunks.is_empty());
    inputs
}

struct DeletedFile<'t> {
    path: &'t str,
    text: String,
    is_moved: bool,
}

/// Returns the deleted file that has the same text as an added one, or most of its lines.
fn find_origin<'d, 't>(
    path: &str,
    text: &str,
    deleted: &'d mut [DeletedFile<'t>],
    compares_lines: bool,
) -> Option<&'d mut DeletedFile<'t>> {
    if let Some(index) = deleted.iter().position(|file| file.text == text) {
        return deleted.get_mut(index);
    }
    let lines: HashSet<&str> = text.lines().collect();
    let score = |file: &DeletedFile<'_>| {
        let others: HashSet<&str> = file.text.lines().collect();
        let percent = 200 * lines.intersection(&others).count() / (lines.len() + others.len());
        (percent, split_path(file.path).1 == split_path(path).1)
    };
    let candidates = deleted.iter_mut().filter(|_| compares_lines);
    let scored = candidates.map(|file| (score(file), file));
    let ((percent, _), origin) = scored.max_by_key(|(score, _)| *score)?;
    (percent >= 50).then_some(origin)
}

fn is_chart_metadata(path: &str) -> bool {
    CHART_METADATA.contains(&split_path(path).1) || path.ends_with(".tgz")
}

/// Returns whether two revisions of a YAML file differ only in formatting, even inside inline
/// patches and values.
pub(crate) fn has_same_data(path: &str, old: &str, new: &str) -> bool {
    (is_manifest_name(path) || split_path(path).1 == "Kustomization")
        && parse_data(old, 0).is_some_and(|old| Some(old) == parse_data(new, 0))
}

/// Returns whether two YAML texts are equal if the last of each repeated key wins. Restoring a key
/// that was only moved repeats it.
pub(crate) fn has_same_entries(path: &str, old: &str, new: &str) -> bool {
    is_manifest_name(path)
        && yaml::read(old).iter().all(YamlDocument::readable)
        && parse_documents(old) == parse_documents(new)
}

fn parse_data(text: &str, depth: usize) -> Option<Vec<Value>> {
    let is_valid =
        |document: &YamlDocument<'_>| document.readable() && document.problems.is_empty();
    if !yaml::read(text).iter().all(is_valid) {
        return None;
    }
    let mut documents = parse_documents(text);
    documents.retain(|document| !document.is_null());
    for document in &mut documents {
        parse_nested_data(document, depth);
    }
    Some(documents)
}

fn parse_nested_data(value: &mut Value, depth: usize) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| parse_nested_data(item, depth)),
        Value::Object(entries) => {
            entries.values_mut().for_each(|item| parse_nested_data(item, depth));
        }
        Value::String(text) if depth < MAX_NESTING && text.contains(':') => {
            if let Some(documents) = parse_data(text, depth + 1)
                && documents.iter().any(|item| item.is_object() || item.is_array())
            {
                *value = documents.into();
            }
        }
        _ => {}
    }
}
