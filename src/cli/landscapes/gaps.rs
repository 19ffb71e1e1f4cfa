//! Finds files that could affect a Gardener object but were not rendered or read.

use crate::base::config::file::NAME;
use crate::base::yaml;
use crate::cli::inputs;
use crate::cli::landscapes::inventory::{
    SourceInventory, has_profile_values, names_gardener_kind, top_level_value,
};
use crate::cli::landscapes::kustomize::Kustomization;
use crate::cli::landscapes::loader::{ManifestLoader, UNRENDERED};
use crate::cli::landscapes::proposal::helm_sources;
use crate::cli::repository::{FileTree, is_manifest_name, is_within};
use crate::cli::settings::relative_path;

const NOT_RENDERED: &str = "can affect Gardener objects, but was not rendered";
const CONFIGURE_HELM: &str = "add the chart and its values files to the `landscapes` setting";

/// How the manifests were loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LoadMode {
    /// As plain files, without running a renderer.
    Plain,
    /// By building the kustomizations that were found.
    Discovered,
    /// From the `landscapes` section.
    Configured,
}

/// The part of a tree to search for gaps.
#[derive(Clone, Copy)]
pub(super) struct GapSearch<'a> {
    pub mode: LoadMode,
    pub directory: &'a str,
    /// The directory that suggested paths are relative to.
    pub config_directory: &'a str,
    /// The paths that the user asked about. Empty means all.
    pub selected: &'a [String],
}

impl GapSearch<'_> {
    fn selects(&self, path: &str) -> bool {
        self.selected.is_empty()
            || self
                .selected
                .iter()
                .any(|selected| is_within(path, selected))
    }
}

impl ManifestLoader<'_> {
    pub fn find_gaps(&mut self, tree: &FileTree, search: GapSearch<'_>) {
        let inventory = self.inventory(tree, search.directory);
        for kustomization in inventory
            .kustomizations
            .iter()
            .chain(&inventory.incomplete_kustomizations)
        {
            self.find_kustomize_gaps(tree, kustomization, search);
        }
        self.find_chart_gaps(tree, &inventory, search);
        for path in tree.manifests_in(search.directory) {
            if !self.is_unrendered(path)
                || !self.is_changed(path)
                || inventory.fragments.contains(path) && !inventory.is_in_chart(path)
            {
                continue;
            }
            let text = tree.read_lossy(path);
            let may_hold_values = match top_level_value(&text, "kind") {
                Some(kind) => matches!(
                    kind,
                    "HelmRelease" | "Application" | "ApplicationSet" | "Kustomization"
                ),
                None => path.contains("values"),
            };
            if may_hold_values && (has_profile_values(&text) || names_gardener_kind(&text))
                || inventory
                    .charts
                    .iter()
                    .any(|chart| chart.reads_values(path, &text))
            {
                self.add_gap(path, UNRENDERED, NOT_RENDERED, CONFIGURE_HELM)
                    .block_if(search.selects(path));
            } else if search.mode == LoadMode::Configured
                && !self.cache.loaded_paths.contains(path)
                && names_gardener_kind(&text)
            {
                let problem = "contains Gardener objects, but belongs to no landscape";
                self.add_gap(
                    path,
                    UNRENDERED,
                    problem,
                    "add it to the sources of a landscape",
                )
                .block_if(search.selects(path));
            }
        }
    }

    /// Like `is_changed`, but ignores the comments and formatting of a YAML file.
    fn has_changed_data(&self, path: &str) -> bool {
        let parse = |tree: &FileTree| -> Option<Vec<serde_json::Value>> {
            let text = String::from_utf8(tree.read(path).ok()?).ok()?;
            let documents = yaml::read(&text);
            documents
                .iter()
                .map(|document| {
                    Some(
                        document.tree.to_json(
                            document
                                .tree
                                .root()
                                .filter(|_| document.problems.is_empty())?,
                        ),
                    )
                })
                .collect()
        };
        self.is_changed(path)
            && (!is_manifest_name(path)
                || self
                    .base
                    .and_then(parse)
                    .is_none_or(|old| Some(old) != parse(self.head)))
    }

    fn is_unrendered(&self, path: &str) -> bool {
        !self.cache.rendered_paths.contains(path) && !self.is_excluded(path)
    }

    fn find_kustomize_gaps(
        &mut self,
        tree: &FileTree,
        kustomization: &Kustomization,
        search: GapSearch<'_>,
    ) {
        let help = match search.mode {
            LoadMode::Plain => "use --render or `cpcap check`",
            LoadMode::Configured => "add the kustomization to `landscapes`",
            LoadMode::Discovered => return,
        };
        let is_selected = kustomization.inputs.iter().any(|path| search.selects(path));
        for path in kustomization.fragments() {
            if !self.is_unrendered(path) {
                continue;
            }
            let text = tree.read_lossy(path);
            let targets_gardener = names_gardener_kind(&text);
            let targets_other_kind = !targets_gardener
                && top_level_value(&text, "apiVersion").is_some_and(|version| {
                    version != "builtin" && !version.starts_with("kustomize.")
                });
            let is_changed = !targets_other_kind && self.has_changed_data(path);
            if !(is_changed || targets_gardener && search.mode == LoadMode::Plain) {
                continue;
            }
            let root = &self.head.root;
            let gap = self.add_gap(path, UNRENDERED, NOT_RENDERED, help);
            gap.block_if(is_changed && is_selected);
            if is_changed && text.contains("CloudProfile") {
                gap.unreliable_paths.extend(
                    kustomization
                        .resources
                        .iter()
                        .map(|path| inputs::absolute_name(&root.join(path))),
                );
            }
        }
    }

    fn find_chart_gaps(
        &mut self,
        tree: &FileTree,
        inventory: &SourceInventory,
        search: GapSearch<'_>,
    ) {
        for chart in &inventory.charts {
            if !self.is_unrendered(&chart.file) {
                continue;
            }
            if search.mode != LoadMode::Plain {
                let config_directory = tree.root.join(search.config_directory);
                let sources = helm_sources(tree, chart, &|path| {
                    inputs::name(&relative_path(&config_directory, &tree.root.join(path)))
                });
                let landscapes: Vec<String> = sources
                    .iter()
                    .map(|(name, source)| format!("{{name: {name}, sources: [{{{source}}}]}}"))
                    .collect();
                let help = format!(
                    "add `landscapes: [{}]` to {NAME} (`cpcap init` proposes a complete section)",
                    landscapes.join(", ")
                );
                let problem =
                    "defines a chart that produces Gardener objects, but no landscape renders it";
                self.add_gap(&chart.file, UNRENDERED, problem, &help)
                    .block_if(true);
                continue;
            }
            let changed: Vec<&String> = chart
                .inputs
                .iter()
                .filter(|path| {
                    !path.ends_with(".md") && self.is_unrendered(path) && self.is_changed(path)
                })
                .collect();
            if changed.is_empty() {
                self.add_gap(&chart.file, UNRENDERED, NOT_RENDERED, CONFIGURE_HELM);
            }
            for path in changed {
                self.add_gap(path, UNRENDERED, NOT_RENDERED, CONFIGURE_HELM)
                    .block_if(search.selects(path));
            }
        }
    }
}
