//! Finds files that could affect a Gardener object but were not rendered or read.

mod unlisted_patches;

use std::collections::HashSet;

use crate::base::config::file::NAME;
use crate::base::model::object::ObjectKind;
use crate::sources::inputs;
use crate::sources::landscapes::files::content::{
    contains_gardener_objects, has_gardener_values, names_gardener_kind, object_identities,
    parse_documents, top_level_value,
};
use crate::sources::landscapes::loading::loader::{ManifestLoader, Revision, UNRENDERED};
use crate::sources::landscapes::rendering::helm::GardenerChart;
use crate::sources::landscapes::rendering::kustomize::Kustomization;
use crate::sources::landscapes::scanning::inventory::{SourceInventory, values_files};
use crate::sources::repository::{FileTree, is_manifest_name, is_within, split_path};
use crate::sources::settings::relative_path;

pub(crate) const NOT_RENDERED: &str = "can affect Gardener objects, but was not rendered";
const CONFIGURE_HELM: &str = "add the chart and its values files to the `landscapes` setting";

/// How the manifests were loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LoadMode {
    /// As plain files, without running a renderer.
    Plain,
    /// By rendering the sources that were found.
    Discovered,
    /// From the `landscapes` section.
    Configured,
    /// From one of several configured landscapes.
    Selected,
}

/// The part of a tree to search for gaps.
#[derive(Clone, Copy)]
pub(crate) struct GapSearch<'a> {
    pub mode: LoadMode,
    pub directory: &'a str,
    /// The directory that suggested paths are relative to.
    pub config_directory: &'a str,
    /// The paths that the user asked about. Empty means all.
    pub selected: &'a [String],
}

impl GapSearch<'_> {
    pub(crate) fn selects(&self, path: &str) -> bool {
        self.selected.is_empty() || self.selected.iter().any(|selected| is_within(path, selected))
    }

    /// Spells `path` as the configuration file would.
    pub(crate) fn config_path(&self, tree: &FileTree, path: &str) -> String {
        inputs::format_path(&relative_path(
            &tree.root.join(self.config_directory),
            &tree.root.join(path),
        ))
    }
}

impl ManifestLoader<'_> {
    pub(crate) fn find_gaps(&mut self, revision: Revision<'_>, search: GapSearch<'_>) {
        let tree = revision.tree;
        let inventory = self.inventory(revision, search.directory);
        for kustomization in inventory.root_kustomizations() {
            if inventory.builds_gardener_objects(tree, kustomization) {
                self.find_kustomize_gaps(tree, kustomization, search);
            } else if revision.is_head {
                self.note_remote_base(kustomization);
            }
        }
        for chart in &inventory.charts {
            self.find_chart_gaps(tree, chart, search);
        }
        self.find_values_gaps(tree, &inventory, search, &|_| true);
        if search.mode == LoadMode::Configured {
            for path in &inventory.object_files {
                let is_changed = self.is_changed(path);
                if self.is_unrendered(path)
                    && !self.cache.loaded_paths.contains(path)
                    && !inventory.fragments.contains(path)
                    && !self.cache.unchecked.contains_key(path)
                    && (is_changed || may_use_profiles(&tree.read_lossy(path)))
                {
                    let problem = "contains Gardener objects, but belongs to no landscape";
                    let help = self
                        .suggest_patching(&inventory, path)
                        .or_else(|| self.suggest_listing(&inventory, path));
                    let help = help.as_deref().unwrap_or("add it to the sources of a landscape");
                    self.add_gap(path, problem, help, is_changed);
                }
            }
        }
        if search.mode != LoadMode::Plain {
            self.find_template_gaps(revision, search.directory);
        }
        for checkout in &tree.nested_checkouts {
            let files = FileTree::from_directory(&tree.root.join(checkout), tree.max_file_size);
            let has_users = |path: &&str| {
                let text = files.read_lossy(path);
                !self.is_excluded(&format!("{checkout}/{path}"))
                    && contains_gardener_objects(&text)
                    && may_use_profiles(&text)
            };
            if is_within(checkout, search.directory) && files.manifests_in("").iter().any(has_users)
            {
                let problem =
                    "contains Gardener objects, but is a separate git repository and was not read";
                self.add_gap(checkout, problem, "pass it with --with", false);
            }
        }
    }

    /// Like `is_changed`, but ignores the comments and formatting of a YAML file.
    pub(crate) fn has_changed_data(&self, path: &str) -> bool {
        let parse = |tree: &FileTree| {
            let text = String::from_utf8(tree.read(path).ok()?).ok()?;
            let is_valid =
                crate::base::yaml::read(&text).iter().all(|document| document.problems.is_empty());
            is_valid.then(|| parse_documents(&text))
        };
        self.is_changed(path)
            && (!is_manifest_name(path)
                || self.base.and_then(parse).is_none_or(|old| Some(old) != parse(self.head)))
    }

    /// Returns the help for a manifest that the rendered kustomization beside it does not list.
    pub(crate) fn suggest_listing(
        &self,
        inventory: &SourceInventory,
        path: &str,
    ) -> Option<String> {
        let (directory, name) = split_path(path);
        let kustomization = inventory.kustomizations.get(directory)?;
        let file = &kustomization.file;
        (self.cache.rendered_paths.contains(file) && !kustomization.inputs.contains(path))
            .then(|| format!("add `{name}` to `resources` in {}", self.display_name(file)))
    }

    pub(crate) fn is_unrendered(&self, path: &str) -> bool {
        !self.cache.rendered_paths.contains(path) && !self.is_excluded(path)
    }

    fn note_remote_base(&mut self, kustomization: &Kustomization) {
        if kustomization.has_remote_reference()
            && self.is_unrendered(&kustomization.file)
            && self.base.is_some()
            && kustomization.fragments().any(|path| self.is_changed(path))
        {
            let message = format!(
                "{} has a remote base and was not built. Nothing in it refers to Gardener objects",
                self.display_name(&kustomization.file)
            );
            self.add_note(&kustomization.file, UNRENDERED, message, "");
        }
    }

    fn find_kustomize_gaps(
        &mut self,
        tree: &FileTree,
        kustomization: &Kustomization,
        search: GapSearch<'_>,
    ) {
        let help = match search.mode {
            LoadMode::Plain => "use --render or `cpcap check`",
            LoadMode::Configured => "add the kustomization to `landscapes` as a `kustomize` source",
            LoadMode::Discovered | LoadMode::Selected => return,
        };
        let is_selected = kustomization.inputs.iter().any(|path| search.selects(path));
        // A new overlay is one omission, however many files it has.
        let is_new = search.mode == LoadMode::Configured
            && self.base.is_some_and(|base| !base.contains(&kustomization.file))
            && self.is_unrendered(&kustomization.file);
        for path in kustomization.inputs.iter().filter(|_| is_new) {
            if self.is_unrendered(path)
                && self.is_changed(path)
                && !self.cache.loaded_paths.contains(path)
            {
                let reason = "is part of a kustomization that no landscape builds";
                self.cache.unchecked.insert(path.clone(), reason.to_owned());
            }
        }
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
            if !is_changed && !targets_gardener {
                continue;
            }
            let root = &self.head.root;
            let reported = if is_new { &kustomization.file } else { path };
            let gap = self.add_gap(reported, NOT_RENDERED, help, is_changed && is_selected);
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

    fn find_chart_gaps(&mut self, tree: &FileTree, chart: &GardenerChart, search: GapSearch<'_>) {
        let mut changed: Vec<&String> = chart.inputs.iter().collect();
        changed.retain(|path| {
            !path.ends_with(".md") && self.is_unrendered(path) && self.is_changed(path)
        });
        if !self.is_unrendered(&chart.file) {
            return;
        }
        if search.mode == LoadMode::Plain {
            if changed.is_empty() {
                self.add_gap(&chart.file, NOT_RENDERED, CONFIGURE_HELM, false);
            }
            for path in changed {
                self.add_gap(path, NOT_RENDERED, CONFIGURE_HELM, search.selects(path));
            }
            return;
        }
        let help = format!(
            "add `- helm: {{chart: {}}}` to the sources of a landscape, with the `values` files that it is deployed with",
            search.config_path(tree, chart.directory())
        );
        let problem =
            "defines a chart that may produce Gardener objects, but no landscape renders it";
        self.add_gap(&chart.file, problem, &help, !changed.is_empty());
        for path in changed.into_iter().filter(|path| **path != chart.file) {
            self.cache
                .unchecked
                .insert(path.clone(), "is part of a chart that no landscape renders".to_owned());
        }
    }

    /// Finds changed files that were values in the base, but are deleted or have lost their keys.
    /// `configured` holds the values files of the base's landscapes.
    pub(crate) fn find_former_values_gaps(
        &mut self,
        base: Revision<'_>,
        search: GapSearch<'_>,
        configured: &HashSet<String>,
    ) {
        let head = self.head;
        let inventory = self.inventory(base, search.directory);
        // The removal of a landscape, a release or a chart is reported on its own.
        let deployed: HashSet<&str> = inventory
            .deployers
            .iter()
            .flat_map(|deployer| values_files(base.tree, deployer))
            .collect();
        let mut removed_charts: Vec<&GardenerChart> = inventory.charts.iter().collect();
        removed_charts.retain(|chart| !head.contains(&chart.file));
        let is_candidate = |path: &str| {
            !configured.contains(path)
                && !deployed.contains(path)
                && !removed_charts.iter().any(|chart| {
                    inventory.may_be_values(chart, path)
                        && chart.reads_values(path, &base.tree.read_lossy(path))
                })
        };
        self.find_values_gaps(base.tree, &inventory, search, &is_candidate);
    }

    /// A script can pass any file to Helm, so files that nothing refers to are matched by their keys.
    fn find_values_gaps(
        &mut self,
        tree: &FileTree,
        inventory: &SourceInventory,
        search: GapSearch<'_>,
        is_candidate: &dyn Fn(&str) -> bool,
    ) {
        for path in tree.manifests_in(search.directory) {
            if !self.is_changed(path)
                || self.is_excluded(path)
                || self.cache.values_paths.contains(path)
                || inventory.object_files.contains(path)
                || self.cache.unchecked.contains_key(path)
                || !is_candidate(path)
            {
                continue;
            }
            let text = tree.read_lossy(path);
            let chart = inventory.charts.iter().find(|chart| {
                // The file of a rendered chart can still reach its templates.
                let is_rendered = self.cache.rendered_paths.contains(path)
                    && (chart.reads_files
                        || self.base.is_none()
                        || split_path(path).0.ends_with("/ci"));
                !is_rendered
                    && inventory.may_be_values(chart, path)
                    && chart.reads_values(path, &text)
            });
            let help = match chart {
                Some(chart)
                    if search.mode == LoadMode::Configured
                        && !self.is_unrendered(&chart.file)
                        && !self.cache.deployer_paths.contains(&chart.file) =>
                {
                    format!(
                        "add `{file}` to `values` of the `helm` source for `{chart}` in {NAME}. \
                     For a separate release, add the source `- helm: {{chart: {chart}, values: [{file}]}}`",
                        chart = search.config_path(tree, chart.directory()),
                        file = search.config_path(tree, path)
                    )
                }
                Some(chart) if search.mode != LoadMode::Plain => format!(
                    "add `- helm: {{chart: {}, values: [{}]}}` to the sources of a landscape in {NAME}",
                    search.config_path(tree, chart.directory()),
                    search.config_path(tree, path)
                ),
                _ => CONFIGURE_HELM.to_owned(),
            };
            let is_unclaimed_values = path.contains("values")
                && self.is_unrendered(path)
                && !inventory.fragments.contains(path)
                && !inventory.unrelated_values.contains(path)
                && top_level_value(&text, "kind").is_none()
                && (has_gardener_values(&text) || names_gardener_kind(&text));
            if (chart.is_some() || is_unclaimed_values) && self.has_changed_data(path) {
                self.add_gap(path, NOT_RENDERED, &help, search.selects(path));
            }
        }
    }
}

/// Returns whether a file with Gardener objects may have more than CloudProfiles.
fn may_use_profiles(text: &str) -> bool {
    let identities = object_identities(text);
    identities.is_empty() || identities.iter().any(|(kind, ..)| *kind != ObjectKind::CloudProfile)
}
