//! Finds the kustomizations, charts and values files in a tree.

use std::collections::HashSet;

use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::base::model::object::ObjectKind;
use crate::cli::landscapes::error::RenderError;
use crate::cli::landscapes::helm::{CHART_FILE, chart_inputs};
use crate::cli::landscapes::kustomize::Kustomization;
use crate::cli::repository::{FileTree, is_manifest_name, is_within, split_path};

/// A chart that may produce Gardener objects.
pub(super) struct GardenerChart {
    pub file: String,
    pub inputs: Vec<String>,
    /// The top-level values that its Gardener templates and helpers read.
    value_keys: HashSet<String>,
}

impl GardenerChart {
    fn scan(tree: &FileTree, file: &str) -> Option<Self> {
        let directory = split_path(file).0;
        let inputs: Vec<String> = match chart_inputs(tree, directory) {
            Ok(inputs) => inputs.into_iter().map(|input| input.path).collect(),
            Err(_) => tree
                .files_in(directory)
                .into_iter()
                .map(str::to_owned)
                .collect(),
        };
        let (mut is_relevant, mut value_keys) = (false, HashSet::new());
        for path in inputs.iter().filter(|path| !path.ends_with(".md")) {
            let text = tree.read_lossy(path);
            let has_objects = names_gardener_kind(&text) || has_profile_values(&text);
            is_relevant |= has_objects;
            if has_objects || path.ends_with(".tpl") {
                value_keys.extend(
                    text.split(".Values.")
                        .skip(1)
                        .map(|rest| first_word(rest).to_owned()),
                );
            }
        }
        is_relevant.then(|| Self {
            file: file.to_owned(),
            inputs,
            value_keys,
        })
    }

    pub fn directory(&self) -> &str {
        split_path(&self.file).0
    }

    /// Returns whether `text` looks like a values file for this chart.
    pub fn reads_values(&self, path: &str, text: &str) -> bool {
        // Workflows and the settings of other tools have these keys too.
        let is_common = |key: &str| {
            matches!(key, "name" | "version" | "env" | "image") && !path.contains("values")
        };
        let is_read =
            |key: &str| !key.is_empty() && !is_common(key) && self.value_keys.contains(key);
        top_level_value(text, "apiVersion").is_none() && text.lines().map(first_word).any(is_read)
    }
}

#[derive(Default)]
pub(super) struct SourceInventory {
    /// The kustomizations that no other includes and that may produce Gardener objects.
    pub kustomizations: Vec<Kustomization>,
    /// Kustomizations without Gardener objects of their own, but with a remote or missing base.
    pub incomplete_kustomizations: Vec<Kustomization>,
    pub charts: Vec<GardenerChart>,
    /// Files that are not manifests on their own: kustomizations, patches and the files of charts.
    pub fragments: HashSet<String>,
}

impl SourceInventory {
    pub fn scan(tree: &FileTree, directory: &str, is_excluded: &dyn Fn(&str) -> bool) -> Self {
        let mut inventory = Self::default();
        let (mut kustomizations, mut charts) = (Vec::new(), Vec::new());
        for file in tree.files_in(directory) {
            let (parent, name) = split_path(file);
            if KUSTOMIZATION_FILE_NAMES.contains(&name) && !is_excluded(file) {
                kustomizations.push(Kustomization::scan(tree, file));
            } else if name == CHART_FILE && !is_excluded(file) {
                inventory
                    .fragments
                    .extend(tree.files_in(parent).into_iter().map(str::to_owned));
                charts.extend(GardenerChart::scan(tree, file));
            }
        }
        let mut included = HashSet::new();
        for chart in &charts {
            included.extend(
                chart
                    .inputs
                    .iter()
                    .filter(|path| **path != chart.file)
                    .cloned(),
            );
        }
        charts.retain(|chart| !included.contains(&chart.file));
        inventory.charts = charts;
        for kustomization in &kustomizations {
            inventory
                .fragments
                .extend(kustomization.fragments().cloned());
            // The members of a cycle remain roots, so that the build reports the cycle.
            if !kustomization.is_circular {
                included.extend(
                    kustomization
                        .fragments()
                        .filter(|path| **path != kustomization.file)
                        .cloned(),
                );
            }
        }
        for root in kustomizations {
            if included.contains(&root.file)
                || top_level_value(&tree.read_lossy(&root.file), "kind") == Some("Component")
            {
                continue;
            }
            if may_produce_gardener_objects(tree, &root) {
                inventory.kustomizations.push(root);
            } else if root.problems.iter().any(may_hide_manifests) {
                inventory.incomplete_kustomizations.push(root);
            }
        }
        inventory
    }

    pub fn is_in_chart(&self, path: &str) -> bool {
        self.charts
            .iter()
            .any(|chart| is_within(path, chart.directory()))
    }
}

/// A missing generator input, such as an ignored `.env` file, cannot hide a manifest.
fn may_hide_manifests(problem: &RenderError) -> bool {
    !matches!(problem, RenderError::Missing(path) if split_path(path).1.contains('.') && !is_manifest_name(path))
}

fn may_produce_gardener_objects(tree: &FileTree, kustomization: &Kustomization) -> bool {
    kustomization
        .problems
        .iter()
        .any(|problem| matches!(problem, RenderError::InvalidYaml(_)))
        || kustomization.inputs.iter().any(|path| {
            let text = tree.read_lossy(path);
            names_gardener_kind(&text) || has_profile_values(&text)
        })
}

fn first_word(text: &str) -> &str {
    text.split(|character: char| !character.is_alphanumeric() && character != '_')
        .next()
        .unwrap_or_default()
}

/// Returns whether a manifest, template or patch target has a `kind` that cpcap validates.
pub(super) fn names_gardener_kind(text: &str) -> bool {
    let is_gardener_kind = |rest: &str| {
        let value = rest
            .trim_start_matches(['"', '\'', ' '])
            .strip_prefix(':')
            .unwrap_or_default();
        let value = value.trim_start_matches(['"', '\'', ' ']);
        let kind = first_word(value);
        kind == "ManagedCloudProfile" || ObjectKind::from_name(kind).is_some()
    };
    text.split("kind").skip(1).any(is_gardener_kind)
        || text.contains("core.gardener.cloud/v") && text.contains("kind: {{")
}

/// Returns whether `text` has keys that are characteristic of a CloudProfile.
pub(super) fn has_profile_values(text: &str) -> bool {
    [
        "machineImages:",
        "machineTypes:",
        "cloudprofiles:",
        "cloudProfiles:",
    ]
    .iter()
    .any(|key| text.contains(key))
        && !text.contains("kind: CustomResourceDefinition")
}

/// Returns the value of the first line that starts with `key`, without parsing the text.
pub(super) fn top_level_value<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let value = text
        .lines()
        .find_map(|line| line.strip_prefix(key)?.strip_prefix(':'))?;
    Some(value.trim().trim_matches(['"', '\'']))
}
