//! Selects the changed files that feed a Gardener object through a renderer or a deployer.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::revisions::Revisions;
use cpcap_base::yaml;
use serde_json::Value;

use crate::landscapes::files::content::{
    MAX_NESTING, contains_gardener_objects, is_documentation, parse_documents,
    refers_to_gardener_kind,
};
use crate::landscapes::files::data_tree::DataNode;
use crate::landscapes::files::hunks::{TextChange, contains_word, is_control_line};
use crate::landscapes::files::key_edits::DataChange;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::archives::{Member, is_archive, list_members};
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, is_manifest_name, join_path, split_path};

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
const TEMPLATES: &str = "templates/";
/// Limits the pairs of an added and a deleted file whose contents are compared.
const MAX_RENAME_CANDIDATES: usize = 10_000;

/// A changed input of the newer revision.
pub(crate) struct EditedInput {
    pub path: String,
    /// The edited file in that archive.
    pub member: Option<String>,
    pub change: InputChange,
}

pub(crate) enum InputChange {
    Template(TextChange),
    Data(Box<DataChange>),
}

impl InputChange {
    /// `name` is the path of the file in its chart, if it has one.
    fn new(name: Option<&str>, old: &str, new: &str) -> Self {
        // A template can pass any file of its chart to `tpl`.
        let has_actions = || new.contains("{{") && DataNode::parse(new).is_none();
        if name.is_some_and(|name| name.starts_with(TEMPLATES) || has_actions()) {
            Self::Template(TextChange::new(old, new))
        } else {
            Self::Data(Box::new(DataChange::new(old, new)))
        }
    }

    fn is_empty(&self) -> bool {
        match self {
            Self::Template(change) => change.hunks.is_empty(),
            Self::Data(change) => change.edits.is_empty(),
        }
    }
}

/// Returns whether a renderer or a deployer makes a Gardener object from a file, in either revision.
pub(crate) fn is_object_input(
    loader: &ManifestLoader<'_>,
    path: &str,
    inventory: &SourceInventory,
) -> bool {
    let cache = &loader.cache;
    let texts = || {
        let old = loader.base.map(|base| base.read_lossy(path)).unwrap_or_default();
        Revisions::new(old, loader.head.read_lossy(path))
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
        let is_relevant = |text: &String| is_about_gardener(text) || has_config_map(text);
        return cache.values_paths.contains(path)
            || inventory.fragments.contains(path)
            || texts().iter().any(is_relevant);
    };
    cache.values_paths.contains(path)
        || is_chart_input(name_in_chart(path, chart), &texts(), || may_read_files(path, inventory))
}

fn is_about_gardener(text: &str) -> bool {
    Mentions::read_groups(text).may_have_gardener_group
        || refers_to_gardener_kind(text)
        || contains_gardener_objects(text)
}

fn name_in_chart<'p>(path: &'p str, chart: &str) -> &'p str {
    path[chart.len()..].trim_start_matches('/')
}

/// Whether a chart that includes `path` may read any of its files.
fn may_read_files(path: &str, inventory: &SourceInventory) -> bool {
    let mut charts = inventory.all_charts.values();
    charts.any(|chart| chart.inputs.iter().any(|input| input == path) && chart.may_read_files())
}

/// Returns whether the file `name` of a chart with Gardener objects may feed them. `texts` are its
/// revisions.
fn is_chart_input(
    name: &str,
    texts: &Revisions<String>,
    may_read_files: impl Fn() -> bool,
) -> bool {
    if name == "values.yaml" {
        true
    } else if is_documentation(name) && !name.starts_with("files/") {
        false
    } else if let Some(name) = name.strip_prefix(TEMPLATES) {
        let may_feed = |text: &String| is_about_gardener(text) || !has_only_literal_types(text);
        !name.starts_with("tests/") && texts.iter().any(may_feed)
    } else {
        is_chart_metadata(name)
            || !name.starts_with("ci/") && may_read_files()
            || texts.iter().any(|text| contains_gardener_objects(text))
    }
}

fn has_config_map(text: &str) -> bool {
    parse_documents(text).iter().any(|object| object["kind"] == "ConfigMap")
}

/// Returns whether a template spells out the API version of each of its objects, and defines nothing
/// for other templates. What it renders is compared in any case.
fn has_only_literal_types(text: &str) -> bool {
    let has_literal_type = |document: &str| {
        let mut lines = document.lines().filter(|line| line.starts_with("apiVersion:")).peekable();
        lines.peek().is_some() && lines.all(|line| !line.contains("{{"))
    };
    let has_content = |document: &&str| {
        document.lines().any(|line| !is_control_line(line) && !line.trim().is_empty())
    };
    !contains_word(text, "define") && text.split("\n---").filter(has_content).all(has_literal_type)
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
        .map(|path| {
            let text = base.read_lossy(path);
            DeletedFile { path, parts: list_parts(&text), text, is_moved: false }
        })
        .collect();
    let mut inputs = Vec::new();
    let mut add = |path: &str, old: &str, new: &str| {
        let name = inventory.find_chart(path).map(|chart| name_in_chart(path, chart));
        let change = InputChange::new(name, old, new);
        inputs.push(EditedInput { path: path.to_owned(), member: None, change });
    };
    let is_candidate = |path: &str| {
        head.real_path(path) == path
            && !cache.unchecked.contains_key(path)
            && !is_chart_metadata(path)
            && is_object_input(loader, path, inventory)
    };
    let compares_parts = deleted.len() * changed.len() <= MAX_RENAME_CANDIDATES;
    for path in changed.iter().filter(|path| head.contains(path)) {
        // The objects of a file that only the base uses are compared like any others.
        if cache.object_inputs.get(*path) == Some(&false) || !is_candidate(path) {
            continue;
        }
        let new = head.read_lossy(path);
        if base.contains(path) {
            add(path, &base.read_lossy(path), &new);
        } else if let Some(origin) = find_origin(path, &new, &mut deleted, compares_parts) {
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
            && chart.is_some_and(|chart| name_in_chart(file.path, chart).starts_with(TEMPLATES))
            && is_candidate(file.path)
        {
            add(file.path, &file.text, "");
        }
    }
    for path in changed.iter().filter(|path| is_archive(path)) {
        if cache.object_inputs.get(*path) == Some(&true) && !cache.unchecked.contains_key(*path) {
            let mut origins =
                changed.iter().filter(|other| base.contains(other) && is_same_chart(other, path));
            let old = origins.next().map(|origin| list_members(base, origin)).unwrap_or_default();
            inputs.extend(list_edited_members(path, &old, &list_members(head, path), inventory));
        }
    }
    inputs.retain(|input| !input.change.is_empty());
    inputs
}

/// Whether two archives are named like versions of one dependency.
fn is_same_chart(first: &str, second: &str) -> bool {
    fn strip_version(path: &str) -> &str {
        let (directory, name) = split_path(path);
        let mut dashes = name.match_indices('-').map(|(index, _)| index);
        let is_version =
            |index: &usize| name[index + 1..].trim_start_matches('v').starts_with(char::is_numeric);
        &path[..directory.len() + dashes.find(is_version).unwrap_or(name.len())]
    }
    is_archive(first) && strip_version(first) == strip_version(second)
}

/// Compares the files in two revisions of the archive at `path`.
fn list_edited_members(
    path: &str,
    old: &[Member],
    new: &[Member],
    inventory: &SourceInventory,
) -> Vec<EditedInput> {
    let names: BTreeSet<&String> = old.iter().chain(new).map(|member| &member.path).collect();
    let read = |members: &[Member], name: &str| {
        let member = members.iter().find(|member| member.path == name);
        member
            .map(|member| String::from_utf8_lossy(&member.contents).into_owned())
            .unwrap_or_default()
    };
    let mut inputs = Vec::new();
    for member in names {
        let texts = Revisions::new(read(old, member), read(new, member));
        let mut name = member.as_str();
        while let Some((_, inner)) =
            name.strip_prefix("charts/").and_then(|rest| rest.split_once('/'))
        {
            name = inner;
        }
        if texts.is_changed()
            && !is_chart_metadata(name)
            && is_chart_input(name, &texts, || may_read_files(path, inventory))
        {
            let change = InputChange::new(Some(name), &texts.old, &texts.new);
            inputs.push(EditedInput {
                path: path.to_owned(),
                member: Some(member.clone()),
                change,
            });
        }
    }
    inputs
}

struct DeletedFile<'t> {
    path: &'t str,
    text: String,
    parts: HashSet<String>,
    is_moved: bool,
}

/// Returns the deleted file that has the same text as an added one, or most of its values or lines.
fn find_origin<'d, 't>(
    path: &str,
    text: &str,
    deleted: &'d mut [DeletedFile<'t>],
    compares_parts: bool,
) -> Option<&'d mut DeletedFile<'t>> {
    if let Some(index) = deleted.iter().position(|file| file.text == text) {
        return deleted.get_mut(index);
    }
    if !compares_parts {
        return None;
    }
    let parts = list_parts(text);
    let score = |file: &DeletedFile<'_>| {
        let others = &file.parts;
        let percent =
            200 * parts.intersection(others).count() / (parts.len() + others.len()).max(1);
        (percent, split_path(file.path).1 == split_path(path).1)
    };
    let scored = deleted.iter_mut().map(|file| (score(file), file));
    let ((percent, _), origin) = scored.max_by_key(|(score, _)| *score)?;
    (percent >= 50).then_some(origin)
}

/// Returns the keys of a file with their values, or else its lines.
fn list_parts(text: &str) -> HashSet<String> {
    let Some(root) = DataNode::parse(text) else {
        return text.lines().map(str::to_owned).collect();
    };
    let mut parts = HashSet::new();
    root.visit(&mut |node| {
        let key = node.name().unwrap_or_default();
        parts.extend(node.leaf_value().map(|value| format!("{key}: {value}")));
    });
    parts
}

fn is_chart_metadata(path: &str) -> bool {
    CHART_METADATA.contains(&split_path(path).1) || is_archive(path)
}

/// Returns whether two revisions of a YAML file differ only in formatting, even inside inline
/// patches and values.
pub(crate) fn has_same_data(path: &str, old: &str, new: &str) -> bool {
    (is_manifest_name(path) || split_path(path).1 == "Kustomization")
        && parse_data(old).is_some_and(|old| Some(old) == parse_data(new))
}

fn parse_data(text: &str) -> Option<Vec<Value>> {
    let is_valid = yaml::read(text).iter().all(|document| document.problems.is_empty());
    let documents = parse_documents(text).into_iter().filter(|document| !document.is_null());
    is_valid.then(|| documents.map(|document| yaml::parse_strings(document, MAX_NESTING)).collect())
}
