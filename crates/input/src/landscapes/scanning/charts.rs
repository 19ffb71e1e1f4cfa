//! Reads a chart with its dependencies, packaged or not.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;
use std::sync::OnceLock;

use cpcap_base::config::file::HelmRelease;
use serde_json::Value;

use crate::landscapes::files::content::{
    has_gardener_name, has_gardener_values, is_documentation, list_at, parse_documents,
};
use crate::landscapes::files::hunks::contains_word;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::archives::{ChartFile, is_archive, unpack};
use crate::landscapes::rendering::helm::ChartFiles;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::repository::{FileTree, join_path, split_path};

/// Charts by [`Chart::directory`].
pub(crate) type ChartIndex = BTreeMap<String, Arc<Chart>>;

pub(crate) struct Chart {
    /// The directory, or the archive of a packaged chart.
    pub directory: String,
    /// `Chart.yaml`, or that archive.
    pub file: String,
    pub inputs: Vec<String>,
    pub mentions: Mentions,
    /// Whether the files of a dependency are unknown.
    pub is_incomplete: bool,
    /// All files except documentation.
    pub files: Vec<ChartFile>,
    keys: OnceLock<HashSet<String>>,
    defaults: OnceLock<Value>,
}

impl Chart {
    /// `other` has the charts of another revision, which are reused if they did not change.
    pub(crate) fn read(
        tree: &FileTree,
        directory: &str,
        other: Option<(&FileTree, &ChartIndex)>,
    ) -> Arc<Self> {
        let collected = ChartFiles::collect(tree, directory);
        let inputs: Vec<String> = collected.inputs.iter().map(|input| input.path.clone()).collect();
        if let Some((other_tree, charts)) = other
            && let Some(chart) = charts.get(directory)
            && chart.inputs == inputs
            && inputs.iter().all(|path| tree.is_unchanged(other_tree, path))
        {
            return Arc::clone(chart);
        }
        let mut files = Vec::new();
        let mut unread = collected.missing_dependencies;
        let mut has_unread_archive = false;
        for input in collected.inputs.iter().filter(|input| !is_documentation(&input.path)) {
            let path = &input.destination;
            if !is_archive(path) {
                files.push(ChartFile { path: path.clone(), text: tree.read_lossy(&input.path) });
            } else if let Some(unpacked) = unpack(tree, &input.path, path) {
                files.extend(unpacked.into_iter().filter(|file| !is_documentation(&file.path)));
            } else {
                has_unread_archive = true;
                unread.push(split_path(path).1.to_owned());
            }
        }
        let mut mentions: Mentions = files.iter().map(|file| read_mentions(file, directory)).sum();
        mentions.may_have_gardener_group |= has_unread_archive;
        if !unread.is_empty() {
            add_assumed_objects(&mut mentions, &unread, &files);
        }
        let file = if tree.contains(directory) { None } else { join_path(directory, CHART_FILE) };
        Arc::new(Self {
            directory: directory.to_owned(),
            file: file.unwrap_or_else(|| directory.to_owned()),
            inputs,
            mentions,
            is_incomplete: !unread.is_empty(),
            files,
            keys: OnceLock::new(),
            defaults: OnceLock::new(),
        })
    }

    /// Returns the job that renders the chart with `values`, as a release of its own.
    pub(crate) fn create_job(&self, tree: &FileTree, values: Vec<String>) -> RenderJob {
        let release =
            HelmRelease { chart: self.directory.clone(), values, ..HelmRelease::default() };
        RenderJob::helm(tree, "", &release)
    }

    pub(crate) fn has_word(&self, word: &str) -> bool {
        self.files.iter().any(|file| contains_word(&file.text, word))
    }

    /// Whether a template may read other files of the chart.
    pub(crate) fn may_read_files(&self) -> bool {
        self.has_word("Files")
    }

    /// Returns the chart's own `values.yaml`.
    pub(crate) fn defaults(&self) -> &Value {
        self.defaults.get_or_init(|| {
            let path = join_path(&self.directory, "values.yaml");
            let file = self.files.iter().find(|file| Some(&file.path) == path.as_ref());
            file.and_then(|file| parse_documents(&file.text).pop()).unwrap_or_default()
        })
    }

    /// Whether the chart has a default or a dependency called `key`, or has it in an expression.
    pub(crate) fn names_key(&self, key: &str) -> bool {
        self.keys.get_or_init(|| self.files.iter().flat_map(list_keys).collect()).contains(key)
    }
}

/// Helm does not render definitions and tests, so the output cannot account for what they name.
fn read_mentions(file: &ChartFile, directory: &str) -> Mentions {
    let relative = file.path.trim_prefix(directory);
    if relative.split('/').any(|part| matches!(part, "crds" | "tests" | CHART_FILE)) {
        Mentions::read_groups(&file.text)
    } else {
        Mentions::read(&file.text)
    }
}

/// Only the names of the `unread` dependencies, and the values for them, show what they make.
fn add_assumed_objects(mentions: &mut Mentions, unread: &[String], files: &[ChartFile]) {
    let values = files.iter().filter(|file| split_path(&file.path).1.contains("values"));
    let values: Vec<&str> = values.map(|file| file.text.as_str()).collect();
    let has_name = |dependency: &String| dependency.split(' ').any(has_gardener_name);
    if unread.iter().any(has_name) || values.iter().any(|text| has_gardener_values(text)) {
        mentions.assume_gardener_object();
    }
    if values.iter().any(|text| contains_word(text, "repoURL")) {
        mentions.assume_application();
    }
}

fn list_keys(file: &ChartFile) -> Vec<String> {
    let parse = || parse_documents(&file.text).pop().unwrap_or_default();
    match split_path(&file.path).1 {
        "values.yaml" => {
            let values = parse();
            let maps = [&values, &values["global"]].into_iter().filter_map(Value::as_object);
            maps.flat_map(|entries| entries.keys().cloned()).collect()
        }
        CHART_FILE | "requirements.yaml" => {
            let metadata = parse();
            let charts = list_at(&metadata, "/dependencies").iter().chain([&metadata]);
            let names = charts.flat_map(|chart| [&chart["name"], &chart["alias"]]);
            names.filter_map(Value::as_str).map(str::to_owned).collect()
        }
        _ => {
            let is_separator = |next: char| !next.is_alphanumeric() && !"_-".contains(next);
            let actions = file.text.split("{{").skip(1);
            let actions = actions.filter_map(|rest| rest.split("}}").next());
            let operands = actions.flat_map(|action| action.split(['.', '"', '`']).skip(1));
            operands.filter_map(|rest| rest.split(is_separator).next()).map(str::to_owned).collect()
        }
    }
}
