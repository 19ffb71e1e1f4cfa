//! Proposes a `landscapes` section from the charts, overlays and manifests in a directory.

use std::collections::HashSet;
use std::path::Path;

use crate::cli::landscapes::inventory::{GardenerChart, SourceInventory, names_gardener_kind};
use crate::cli::repository::{FileTree, is_within, join_path, split_path};

const MAX_FILE_SIZE: u64 = 64 << 20;
const DEFAULT_NAME: &str = "default";

/// Returns the section as YAML, or `None` if nothing in `directory` has to be rendered.
pub(in crate::cli) fn propose_landscapes(directory: &Path) -> Option<String> {
    let tree = FileTree::from_directory(directory, MAX_FILE_SIZE);
    let inventory = SourceInventory::scan(&tree, "", &|_| false);
    let mut sources = Vec::new();
    for chart in &inventory.charts {
        sources.extend(helm_sources(&tree, chart, &str::to_owned));
    }
    for kustomization in &inventory.kustomizations {
        let directory = kustomization.directory();
        sources.push((
            landscape_name(split_path(directory).1),
            format!("kustomize: {}", quote(directory)),
        ));
    }
    let mut seen = HashSet::new();
    let names: Vec<String> = sources
        .iter()
        .map(|(name, _)| name.clone())
        .filter(|name| seen.insert(name.clone()))
        .collect();
    if names.is_empty() {
        return None;
    }
    let plain = plain_sources(&tree, &inventory);
    let mut section = "landscapes:\n".to_owned();
    for name in &names {
        section += &format!("- name: {name}\n  sources:\n");
        for (_, source) in sources.iter().filter(|(owner, _)| owner == name) {
            section += &format!("  - {source}\n");
        }
        let mut proposed: Vec<&str> = Vec::new();
        for path in &plain {
            // A path that names no landscape is shared by all of them.
            let owner = path.split('/').find(|part| seen.contains(*part));
            if owner.is_none_or(|owner| owner == name)
                && !proposed.iter().any(|parent| is_within(path, parent))
            {
                section += &format!("  - path: {}\n", quote(path));
                proposed.push(path);
            }
        }
    }
    Some(section)
}

/// Returns the directories of plain manifests, or single files where a directory holds more.
fn plain_sources<'t>(tree: &'t FileTree, inventory: &SourceInventory) -> Vec<&'t str> {
    let is_rendered = |path: &str| {
        inventory.fragments.contains(path)
            || inventory
                .kustomizations
                .iter()
                .any(|root| root.inputs.contains(path))
    };
    let mut files = tree.manifests_in("");
    let mixed: HashSet<&str> = files
        .iter()
        .copied()
        .filter(|path| is_rendered(path))
        .flat_map(|path| path.match_indices('/').map(move |(end, _)| &path[..end]))
        .collect();
    files.retain(|path| !is_rendered(path) && names_gardener_kind(&tree.read_lossy(path)));
    for path in &mut files {
        let directory = split_path(path).0;
        if !directory.is_empty() && !mixed.contains(directory) {
            *path = directory;
        }
    }
    files.sort_unstable();
    files.dedup();
    files
}

/// Returns a landscape name and a `helm` source for each values file of `chart`.
pub(super) fn helm_sources(
    tree: &FileTree,
    chart: &GardenerChart,
    display: &dyn Fn(&str) -> String,
) -> Vec<(String, String)> {
    let directory = quote(&display(chart.directory()));
    let defaults = join_path(chart.directory(), "values.yaml");
    let mut sources = Vec::new();
    for path in tree.manifests_in("") {
        let (parent, file) = split_path(path);
        let is_chart_content = defaults.as_deref() == Some(path)
            || is_within(path, chart.directory()) && !path.contains("values");
        if !is_chart_content && chart.reads_values(path, &tree.read_lossy(path)) {
            let stem = file
                .rsplit_once('.')
                .map_or(file, |(stem, _)| stem)
                .replace("values", "");
            let name = landscape_name(if stem.is_empty() {
                split_path(parent).1
            } else {
                &stem
            });
            sources.push((
                name,
                format!(
                    "helm: {{chart: {directory}, values: [{}]}}",
                    quote(&display(path))
                ),
            ));
        }
    }
    if sources.is_empty() {
        sources.push((
            DEFAULT_NAME.to_owned(),
            format!("helm: {{chart: {directory}}}"),
        ));
    }
    sources
}

fn landscape_name(text: &str) -> String {
    let name = text.replace(
        |character: char| !character.is_ascii_alphanumeric() && character != '_',
        "-",
    );
    match name.trim_matches(['-', '_']) {
        "" => DEFAULT_NAME.to_owned(),
        name => name.to_owned(),
    }
}

fn quote(path: &str) -> String {
    match path {
        "" => ".".to_owned(),
        _ if path
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte)) =>
        {
            path.to_owned()
        }
        _ => serde_json::Value::from(path).to_string(),
    }
}
