//! Finds the sources in a tree, and which of them lead to Gardener objects.
//!
//! Manifests are parsed, and charts and kustomizations are rendered by the `survey`. Everything else
//! is relevant if it includes or deploys something that is.
//!
//! A source with a changed input is rendered in both revisions. An unchanged one is skipped unless
//! one of its files, archives or values has an API group of Shoots, profiles or bindings or, for a
//! chart, of Flux or Argo CD.
//!
//! A source that cannot be rendered is unrelated if it has no such API group, or only with a
//! literal kind that deploys nothing, such as an Argo Rollout. Otherwise an edit to it is not
//! checked, or fails if the source also spells out the API version and the kind of a Shoot or
//! profile. Those two also make a chart relevant if they are in a branch that no values take.

mod scan;
mod suppliers;
mod survey;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use serde_json::json;

use crate::landscapes::deployers::{Definition, DeployerKind, ObjectStore, SourceContext};
use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{
    contains_gardener_objects, has_gardener_name, has_gardener_values, is_component,
    parse_documents, refers_to_gardener_kind,
};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::scanning::charts::{Chart, ChartIndex};
use crate::landscapes::scanning::summary::{FileSummary, WrittenObject};
use crate::landscapes::scanning::values_files::ValuesFile;
use crate::repository::{FileTree, is_manifest_name, is_within, list_parents, split_path};

pub(crate) use scan::Scanner;
pub(crate) use suppliers::{FollowedReferences, ReferencedNames, Suppliers, list_referenced_names};
use survey::{DeployerCharts, Producers, UnrenderedSource};

/// The extensions of files in which another tool replaces text to get a manifest.
const TEMPLATE_EXTENSIONS: [&str; 8] =
    ["envsubst", "gotmpl", "j2", "jinja", "template", "tftpl", "tmpl", "tpl"];
/// The extensions of programs that compute manifests. Their code can happen to be valid YAML.
const PROGRAM_EXTENSIONS: [&str; 4] = ["cue", "jsonnet", "libsonnet", "tf"];

pub(crate) fn is_text_template(path: &str) -> bool {
    TEMPLATE_EXTENSIONS.contains(&path.rsplit('.').next().unwrap_or_default())
}

#[derive(Default)]
pub(crate) struct SourceInventory {
    /// All kustomizations, by directory.
    pub kustomizations: BTreeMap<String, Kustomization>,
    /// The directories of the kustomizations that no other includes.
    roots: Vec<String>,
    pub all_charts: ChartIndex,
    /// The charts that may produce Gardener objects and that no other such chart includes.
    pub charts: Vec<Arc<Chart>>,
    /// The directories of all charts that are not packaged.
    pub chart_directories: BTreeSet<String>,
    pub deployer_charts: DeployerCharts,
    producers: Producers,
    pub unrendered: Vec<UnrenderedSource>,
    /// The directory names of the charts with Gardener objects.
    gardener_chart_names: HashSet<String>,
    /// The manifests that mention an API group of Gardener.
    mentioning_files: HashSet<String>,
    /// The files that can be values, and that mention one of Gardener or of a deployer.
    mentioning_values: Vec<String>,
    /// Files that are not manifests on their own: kustomizations, patches and the files of charts.
    pub fragments: HashSet<String>,
    /// The manifests outside charts that contain Gardener objects.
    pub object_files: BTreeSet<String>,
    /// The templates of other tools that contain Gardener objects.
    pub foreign_templates: Vec<String>,
    /// The deployers that may lead to Gardener objects.
    pub deployers: Vec<Definition>,
    /// All other deployers.
    pub other_deployers: Vec<Definition>,
    /// The files with an object of a deployer that does not parse, each with a path that it names.
    pub damaged_deployers: Vec<(String, String)>,
    /// The objects outside charts that a Shoot can refer to.
    pub neighbors: Vec<WrittenObject>,
    /// Those that the survey has seen a chart render, each with the file of the chart.
    rendered_neighbors: Vec<WrittenObject>,
    pub suppliers: Suppliers,
    /// The positions in `deployers` by kind and name.
    deployer_positions: HashMap<(DeployerKind, String), Vec<usize>>,
    /// The paths that deployers name but that do not exist, by the deployer's kind, name and file.
    pub missing_targets: HashMap<(DeployerKind, String, String), String>,
    /// The deployers with a [`Definition::obstacle`], whether or not they seem relevant.
    pub obstructed: Vec<Definition>,
    /// The paths that deployers read from other repositories, each with the name of one of them.
    pub foreign_targets: BTreeMap<String, String>,
    /// The values files that other deployers read.
    pub unrelated_values: HashSet<String>,
    /// The files that supply each ConfigMap and Secret, by name.
    value_objects: HashMap<String, Vec<String>>,
    /// The objects that tell deployers where their files are, as they are written.
    pub sources: ObjectStore,
    /// The manifests, charts, kustomizations and deployers that may lead to Gardener objects.
    relevant: BTreeSet<String>,
    /// Those files, and the files that lead to their variables, their values, a Garden or an object
    /// that a Shoot refers to.
    needed: BTreeSet<String>,
}

impl SourceInventory {
    fn add_file(&mut self, file: &str, summary: &FileSummary) {
        if summary.is_spiff_template && is_manifest_name(file) {
            self.foreign_templates.push(file.to_owned());
            self.relevant.insert(file.to_owned());
        } else if summary.has_objects && is_manifest_name(file) {
            self.object_files.insert(file.to_owned());
            self.relevant.insert(file.to_owned());
        } else if summary.has_objects {
            self.foreign_templates.push(file.to_owned());
        } else if summary.has_garden {
            self.needed.insert(file.to_owned());
        }
        self.neighbors.extend_from_slice(&summary.neighbors);
        let targets = summary.damaged_targets.iter();
        self.damaged_deployers.extend(targets.map(|target| (file.to_owned(), target.clone())));
        for (name, file) in &summary.value_objects {
            self.value_objects.entry(name.clone()).or_default().push(file.clone());
        }
    }

    fn link_kustomizations(&mut self, tree: &FileTree, directory: &str) {
        let mut included = HashSet::new();
        let mut seeds = Vec::new();
        for kustomization in self.kustomizations.values() {
            self.fragments.extend(kustomization.fragments().cloned());
            // The members of a cycle remain roots, so that the build reports the cycle.
            if !kustomization.is_circular {
                included
                    .extend(kustomization.fragments().filter(|path| **path != kustomization.file));
            }
            let is_object_file_elsewhere = |path: &String| {
                (!is_within(path, directory)
                    || !is_manifest_name(path)
                    || self.find_chart(path).is_some())
                    && contains_gardener_objects(&tree.read_lossy(path))
            };
            if self.suggests_gardener_objects(tree, kustomization)
                || kustomization.resources.iter().any(is_object_file_elsewhere)
            {
                seeds.push(kustomization.file.clone());
            }
        }
        for (directory, root) in &self.kustomizations {
            if !included.contains(&root.file) && !is_component(&tree.read_lossy(&root.file)) {
                self.roots.push(directory.clone());
            }
        }
        self.relevant.extend(seeds);
    }

    /// Looks for Gardener objects behind the references that could not be followed.
    fn suggests_gardener_objects(&self, tree: &FileTree, kustomization: &Kustomization) -> bool {
        let is_suggestive = |problem: &RenderError| match problem {
            RenderError::Remote(reference) | RenderError::Missing(reference) => {
                has_gardener_name(reference)
            }
            RenderError::InvalidYaml(_) => has_file_in(&self.relevant, kustomization.directory()),
            _ => false,
        };
        let is_incomplete = !kustomization.problems.is_empty();
        kustomization.problems.iter().any(is_suggestive)
            || kustomization.fragments().any(|path| {
                let text = tree.read_lossy(path);
                refers_to_gardener_kind(&text) || is_incomplete && has_gardener_values(&text)
            })
    }

    /// Marks what the survey has found so far as relevant, and everything that leads to it.
    fn find_relevant(&mut self, tree: &FileTree, deployers: &[Definition]) {
        let mut relevant = std::mem::take(&mut self.relevant);
        let find_charts = |directories: &BTreeSet<String>| -> Vec<Arc<Chart>> {
            directories.iter().filter_map(|path| self.all_charts.get(path)).cloned().collect()
        };
        let mut charts = find_charts(&self.producers.charts);
        let mut whole = find_charts(&self.producers.whole_charts);
        let included: HashSet<String> = charts
            .iter()
            .flat_map(|chart| chart.inputs.iter().filter(|path| **path != chart.file).cloned())
            .collect();
        let dependencies = self.all_charts.values().filter(|chart| included.contains(&chart.file));
        whole
            .extend(dependencies.filter(|chart| chart.mentions.gardener.suggest_object()).cloned());
        let undetermined = find_charts(&self.deployer_charts.undetermined);
        relevant.extend(whole.iter().chain(&undetermined).map(|chart| chart.file.clone()));
        relevant.extend(self.producers.builds.iter().filter(|file| tree.contains(file)).cloned());
        self.gardener_chart_names =
            whole.iter().map(|chart| split_path(&chart.directory).1.to_owned()).collect();
        charts.retain(|chart| !included.contains(&chart.file));
        self.charts = charts;
        let seeds =
            deployers.iter().filter(|deployer| self.supplies_gardener_objects(tree, deployer));
        relevant.extend(seeds.map(|deployer| deployer.file.clone()));
        self.propagate(&mut relevant, deployers);
        self.relevant = relevant;
    }

    fn classify_deployers(&mut self, tree: &FileTree, deployers: &[Definition]) {
        let mut needed = std::mem::take(&mut self.needed);
        needed.extend(self.relevant.iter().cloned());
        for deployer in deployers {
            if self.is_relevant_deployer(tree, deployer) {
                needed.extend(self.value_object_files(deployer).cloned());
                needed.extend(deployer.source_files.iter().cloned());
                let positions =
                    self.deployer_positions.entry((deployer.kind, deployer.name.clone()));
                positions.or_default().push(self.deployers.len());
                self.deployers.push(deployer.clone());
            } else {
                let files = values_files(tree, deployer).into_iter().map(str::to_owned);
                self.unrelated_values.extend(files);
                self.unrelated_values.extend(deployer.source_files.iter().cloned());
                self.other_deployers.push(deployer.clone());
            }
        }
        self.propagate(&mut needed, deployers);
        self.needed = needed;
    }

    pub(crate) fn is_relevant_deployer(&self, tree: &FileTree, deployer: &Definition) -> bool {
        deployer.targets.iter().any(|target| self.is_relevant(target))
            || self.supplies_gardener_objects(tree, deployer)
    }

    /// Returns whether a deployer installs a chart that makes Gardener objects with its values, or
    /// whether its values or patches suggest some in a source that the survey cannot render.
    fn supplies_gardener_objects(&self, tree: &FileTree, deployer: &Definition) -> bool {
        if self.producers.has_release(deployer) {
            return true;
        }
        let is_surveyed = !deployer.targets.is_empty()
            && deployer.remotes.is_empty()
            && deployer.targets.iter().all(|target| self.all_charts.contains_key(target));
        let value_objects = self.value_object_files(deployer).map(String::as_str);
        if is_surveyed {
            // Each cluster can have its own version of a ConfigMap, but the survey tries only one.
            let mut texts = value_objects.map(|path| tree.read_lossy(path));
            return texts.any(|text| Mentions::read(&text).gardener.suggest_object());
        }
        let is_opaque = deployer.targets.iter().all(|target| tree.contains(target));
        let is_suggestive = |path: &str| {
            let text = tree.read_lossy(path);
            refers_to_gardener_kind(&text) || is_opaque && has_gardener_values(&text)
        };
        // A chart of this repository may be deployed from the registry that it is published to.
        let is_published_here =
            |remote: &String| self.gardener_chart_names.contains(split_path(remote).1);
        is_opaque
            && (deployer.suggests_gardener_objects()
                || deployer.remotes.iter().any(is_published_here))
            || deployer.refers_to_gardener_kind()
            || values_files(tree, deployer).into_iter().any(is_suggestive)
            || value_objects.into_iter().any(is_suggestive)
    }

    /// Lists the renders of `chart` that a deployer asks for, if they are known.
    fn list_chart_jobs(
        &self,
        deployer: &Definition,
        chart: &Chart,
        context: &SourceContext<'_>,
    ) -> Option<Vec<RenderJob>> {
        let mut values = ObjectStore::default();
        for name in &deployer.value_objects {
            for file in self.files_defining(name) {
                let text = context.tree.read_lossy(file);
                let mut objects = parse_documents(&text);
                objects.retain(|object| object["metadata"]["name"] == *name);
                // A generator makes the file one key of the object.
                if objects.is_empty() {
                    let data = json!({split_path(file).1: text, "values.yaml": text});
                    objects.extend(["ConfigMap", "Secret"].map(|kind| {
                        json!({"kind": kind, "metadata": {"name": name}, "stringData": data})
                    }));
                }
                objects.into_iter().for_each(|object| values.insert(object, vec![file.clone()]));
            }
        }
        deployer.kind.deployer().list_chart_jobs(deployer, &chart.directory, &values, context)
    }

    /// Adds the kustomizations and deployers that lead to one of `files`.
    fn propagate(&self, files: &mut BTreeSet<String>, deployers: &[Definition]) {
        loop {
            let count = files.len();
            for kustomization in self.kustomizations.values() {
                if kustomization.inputs.iter().any(|path| files.contains(path)) {
                    files.insert(kustomization.file.clone());
                }
            }
            for deployer in deployers {
                if deployer.targets.iter().any(|target| self.leads_to(files, target)) {
                    files.insert(deployer.file.clone());
                }
            }
            if files.len() == count {
                return;
            }
        }
    }

    fn leads_to(&self, files: &BTreeSet<String>, path: &str) -> bool {
        match self.kustomizations.get(path) {
            Some(kustomization) => files.contains(&kustomization.file),
            None => has_file_in(files, path),
        }
    }

    /// Returns whether deploying a file or directory may produce Gardener objects.
    pub(crate) fn is_relevant(&self, path: &str) -> bool {
        self.leads_to(&self.relevant, path)
    }

    /// Returns whether a file or directory has to be rendered in order to follow a deployer.
    pub(crate) fn is_needed(&self, path: &str) -> bool {
        self.leads_to(&self.needed, path)
    }

    /// Returns the kustomizations that no other includes.
    pub(crate) fn root_kustomizations(&self) -> impl Iterator<Item = &Kustomization> {
        self.roots.iter().filter_map(|root| self.kustomizations.get(root))
    }

    /// Returns whether a kustomization has Gardener objects or patches, and not only deployers.
    pub(crate) fn builds_gardener_objects(
        &self,
        tree: &FileTree,
        kustomization: &Kustomization,
    ) -> bool {
        let has_objects = |path: &String| contains_gardener_objects(&tree.read_lossy(path));
        self.relevant.contains(&kustomization.file)
            && (self.producers.builds.contains(&kustomization.file)
                || kustomization.inputs.iter().any(|path| self.object_files.contains(path))
                || self.suggests_gardener_objects(tree, kustomization)
                || kustomization.resources.iter().any(has_objects))
    }

    /// Returns the files that deploying a directory reads.
    pub(crate) fn list_inputs<'t>(&'t self, tree: &'t FileTree, directory: &str) -> Vec<&'t str> {
        let inputs =
            |kustomization: &'t Kustomization| kustomization.inputs.iter().map(String::as_str);
        if let Some(kustomization) = self.kustomizations.get(directory) {
            return inputs(kustomization).collect();
        }
        let (mut files, directories) = self.generated_resources(tree, directory);
        let included = directories.iter().filter_map(|path| self.kustomizations.get(*path));
        files.extend(included.flat_map(inputs));
        files
    }

    /// Returns the files and kustomizations in a directory that has no kustomization itself.
    pub(crate) fn generated_resources<'t>(
        &self,
        tree: &'t FileTree,
        directory: &str,
    ) -> (Vec<&'t str>, BTreeSet<&'t str>) {
        let mut files = Vec::new();
        let mut directories = BTreeSet::new();
        for file in tree.files_in(directory) {
            let outermost = list_parents(file)
                .filter(|parent| parent.len() > directory.len())
                .find(|parent| self.kustomizations.contains_key(*parent));
            match outermost {
                Some(parent) => drop(directories.insert(parent)),
                None if self.find_chart(file).is_some() => {}
                None if is_manifest_name(file) && !file.ends_with(".json") => files.push(file),
                None => {}
            }
        }
        (files, directories)
    }

    /// Returns the files that supply the ConfigMaps and Secrets of a deployer.
    pub(crate) fn value_object_files<'i>(
        &'i self,
        deployer: &'i Definition,
    ) -> impl Iterator<Item = &'i String> {
        deployer.value_objects.iter().flat_map(|name| self.files_defining(name))
    }

    /// Returns the files that supply a ConfigMap or Secret.
    pub(crate) fn files_defining(&self, name: &str) -> &[String] {
        self.value_objects.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the directory of the innermost chart that contains `path`.
    pub(crate) fn find_chart<'p>(&self, path: &'p str) -> Option<&'p str> {
        list_parents(path).filter(|parent| self.chart_directories.contains(*parent)).last()
    }

    /// Returns the relevant deployers of a kind and name.
    pub(crate) fn deployers_named(
        &self,
        kind: DeployerKind,
        name: &str,
    ) -> impl Iterator<Item = &Definition> + use<'_> {
        let positions = self.deployer_positions.get(&(kind, name.to_owned()));
        positions.into_iter().flatten().map(|position| &self.deployers[*position])
    }

    /// Lists the charts whose values affect Gardener objects, directly or through deployer objects.
    pub(crate) fn list_configurable_charts(&self) -> Vec<&Chart> {
        let others = self.deployer_charts.all.iter().filter(|chart| self.is_relevant(chart));
        let others = others.filter(|chart| !self.producers.charts.contains(*chart));
        let others = others.filter_map(|chart| self.all_charts.get(chart));
        self.charts.iter().chain(others).map(Arc::as_ref).collect()
    }

    /// Returns an unrelated chart that a file is named after, and that names all of its keys.
    pub(crate) fn find_namesake_chart(&self, file: &ValuesFile) -> Option<&Chart> {
        if self.find_chart(&file.path).is_some() {
            return None;
        }
        let words = file.path.split(['/', '.']);
        let words: Vec<&str> = words
            .map(|word| word.trim_end_matches("-values").trim_start_matches("values-"))
            .collect();
        self.all_charts.values().map(Arc::as_ref).find(|chart| {
            let name = split_path(&chart.directory).1;
            words.contains(&name)
                && !self.gardener_chart_names.contains(name)
                && !self.is_relevant(&chart.directory)
                && !self.producers.charts.contains(&chart.directory)
                && file.shares_all_keys(chart)
        })
    }

    /// Returns whether `path` could be passed to `chart` as values. The files of other charts,
    /// kustomizations and releases cannot.
    pub(crate) fn may_be_values(&self, chart: &Chart, path: &str) -> bool {
        let Some(owner) = self.find_chart(path) else {
            return !self.fragments.contains(path) && !self.unrelated_values.contains(path);
        };
        let relative = path[owner.len()..].trim_start_matches('/');
        owner == chart.directory
            && !["values.yaml", CHART_FILE, "values.schema.json"].contains(&relative)
            && !["templates/", "charts/", "crds/"]
                .iter()
                .any(|directory| relative.starts_with(directory))
            && (relative.contains("values") || !chart.may_read_files())
    }

    pub(crate) fn is_in_gardener_chart(&self, path: &str) -> bool {
        self.find_chart(path).is_some_and(|chart| self.is_relevant(chart))
    }
}

/// Returns whether one of `files` is `path` or is inside it.
pub(crate) fn has_file_in(files: &BTreeSet<String>, path: &str) -> bool {
    let prefix = if path.is_empty() { String::new() } else { format!("{path}/") };
    files.contains(path)
        || files.range(prefix.clone()..).next().is_some_and(|file| file.starts_with(&prefix))
}

/// Returns the values files of a deployer that exist.
pub(crate) fn values_files<'t>(tree: &'t FileTree, deployer: &Definition) -> Vec<&'t str> {
    let mut files = Vec::new();
    for pattern in &deployer.values_files {
        let Some(end) = pattern.find('*') else {
            files.extend(tree.files_in(pattern));
            continue;
        };
        let candidates = tree.files_in(split_path(&pattern[..end]).0).into_iter();
        if let Ok(glob) = glob::Pattern::new(pattern) {
            files.extend(candidates.filter(|file| glob.matches(file)));
        }
    }
    files
}
