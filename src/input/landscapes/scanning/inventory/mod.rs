//! Finds the sources in a tree, and which of them lead to Gardener objects.
//!
//! Only manifests and templates are recognized by their contents. Everything else is relevant if it
//! includes or deploys something that is.

mod suppliers;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::rc::Rc;

use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::input::landscapes::deployers::{Definition, DeployerKind, ObjectStore, SourceContext};
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::content::{
    contains_gardener_objects, has_gardener_name, has_gardener_values, kinds_in,
    names_gardener_kind, top_level_value,
};
use crate::input::landscapes::rendering::helm::{CHART_FILE, GardenerChart};
use crate::input::landscapes::rendering::helm_queries::HelmQueries;
use crate::input::landscapes::rendering::kustomize::Kustomization;
use crate::input::landscapes::scanning::application_charts::ApplicationCharts;
use crate::input::landscapes::scanning::summary::{FileSummary, SummaryCache, WrittenObject};
use crate::input::repository::{
    FileTree, Origin, is_manifest_name, is_within, join_path, list_parents, split_path,
};

pub(crate) use suppliers::{FollowedReferences, Suppliers, list_referenced_names};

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
    /// The charts that may produce Gardener objects and that no other such chart includes.
    pub charts: Vec<GardenerChart>,
    /// The directories of all charts.
    pub chart_directories: BTreeSet<String>,
    pub application_charts: ApplicationCharts,
    /// The directory names of the charts with Gardener objects, and of the others.
    gardener_chart_names: HashSet<String>,
    unrelated_chart_names: HashSet<String>,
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
    /// The objects outside charts that a Shoot can refer to.
    pub neighbors: Vec<WrittenObject>,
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
    pub(crate) fn scan(
        tree: &FileTree,
        origin: &Origin,
        directory: &str,
        is_excluded: &dyn Fn(&str) -> bool,
        cache: &mut SummaryCache,
        helm: Option<HelmQueries<'_>>,
    ) -> Self {
        let mut inventory = Self::default();
        let mut files = tree.files_in(directory);
        files.retain(|file| !is_excluded(file));
        inventory.add_charts(tree, &files);
        let mut deployers = Vec::new();
        let mut sources = Vec::new();
        for &file in &files {
            let extension = file.rsplit('.').next().unwrap_or_default();
            let (parent, name) = split_path(file);
            let is_kustomization = KUSTOMIZATION_FILE_NAMES.contains(&name);
            if is_kustomization && !inventory.kustomizations.contains_key(parent) {
                let kustomization = Kustomization::scan(tree, file, &BTreeMap::new());
                inventory.kustomizations.insert(parent.to_owned(), kustomization);
            }
            if !(is_kustomization
                || is_manifest_name(file)
                || is_text_template(file)
                || PROGRAM_EXTENSIONS.contains(&extension))
            {
                continue;
            }
            let read = || Rc::new(FileSummary::read(tree, file));
            let summary = match tree.object_id(file) {
                Some(id) => Rc::clone(cache.entry((file.into(), id.into())).or_insert_with(read)),
                None => read(),
            };
            deployers.extend(summary.deployers.iter().cloned());
            sources.extend(summary.sources.iter().map(|source| (file, source.clone())));
            if inventory.find_chart(file).is_none() {
                inventory.add_file(file, &summary);
            }
        }
        inventory.link_kustomizations(tree, directory);
        for (file, source) in sources {
            if !inventory.fragments.contains(file) {
                inventory.sources.insert(source, vec![file.to_owned()]);
            }
        }
        let context = SourceContext { tree, origin, objects: &inventory.sources, helm };
        let charts = ApplicationCharts::render(
            &inventory.chart_directories,
            &files,
            &mut deployers,
            &context,
        );
        inventory
            .relevant
            .extend(charts.undetermined.iter().filter_map(|chart| join_path(chart, CHART_FILE)));
        inventory.application_charts = charts;
        inventory.link_deployers(tree, origin, helm, deployers);
        inventory
    }

    fn add_charts(&mut self, tree: &FileTree, files: &[&str]) {
        for file in files.iter().filter(|file| split_path(file).1 == CHART_FILE) {
            let directory = split_path(file).0;
            self.chart_directories.insert(directory.to_owned());
            self.fragments.extend(tree.files_in(directory).into_iter().map(str::to_owned));
            match GardenerChart::scan(tree, file) {
                Some(chart) => self.charts.push(chart),
                None => drop(self.unrelated_chart_names.insert(split_path(directory).1.to_owned())),
            }
        }
        let mut included = HashSet::new();
        for chart in &self.charts {
            self.relevant.insert(chart.file.clone());
            let name = split_path(chart.directory()).1;
            self.unrelated_chart_names.remove(name);
            self.gardener_chart_names.insert(name.to_owned());
            included.extend(chart.inputs.iter().filter(|path| **path != chart.file).cloned());
        }
        self.charts.retain(|chart| !included.contains(&chart.file));
    }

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
            if !included.contains(&root.file)
                && top_level_value(&tree.read_lossy(&root.file), "kind") != Some("Component")
            {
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
                names_gardener_kind(&text) || is_incomplete && has_gardener_values(&text)
            })
    }

    fn link_deployers(
        &mut self,
        tree: &FileTree,
        origin: &Origin,
        helm: Option<HelmQueries<'_>>,
        mut deployers: Vec<Definition>,
    ) {
        let mut complete: HashMap<_, (Vec<String>, Vec<String>)> = HashMap::new();
        let mut targets_by_file: HashMap<_, Vec<String>> = HashMap::new();
        for deployer in &mut deployers {
            let is_missing = deployer.targets.iter().all(|path| !tree.has_files_in(path));
            let missing = deployer.targets.first().filter(|_| is_missing).cloned();
            deployer.resolve(&SourceContext { tree, origin, objects: &self.sources, helm });
            if deployer.obstacle.is_some() {
                self.obstructed.push(deployer.clone());
            }
            for target in &deployer.foreign_targets {
                self.foreign_targets.insert(target.clone(), deployer.describe());
            }
            if let Some(target) = missing.filter(|_| deployer.targets.is_empty()) {
                let key = (deployer.kind, deployer.name.clone(), deployer.file.clone());
                self.missing_targets.insert(key, target);
            }
            let (targets, remotes) =
                complete.entry((deployer.kind, deployer.name.clone())).or_default();
            targets.extend_from_slice(&deployer.targets);
            remotes.extend_from_slice(&deployer.remotes);
            if !deployer.is_partial() {
                targets_by_file
                    .entry((deployer.kind, deployer.file.clone()))
                    .or_default()
                    .extend_from_slice(&deployer.targets);
            }
        }
        for deployer in deployers.iter_mut().filter(|deployer| deployer.is_partial()) {
            (deployer.targets, deployer.remotes) =
                complete[&(deployer.kind, deployer.name.clone())].clone();
            let kustomization = self.kustomizations.get(split_path(&deployer.file).0);
            for file in kustomization
                .filter(|_| deployer.name.is_empty())
                .iter()
                .flat_map(|root| &root.resources)
            {
                let targets = targets_by_file.get(&(deployer.kind, file.clone()));
                deployer.targets.extend(targets.into_iter().flatten().cloned());
            }
        }
        let mut relevant = std::mem::take(&mut self.relevant);
        let seeds =
            deployers.iter().filter(|deployer| self.supplies_gardener_objects(tree, deployer));
        let seeds: Vec<&Definition> = seeds.collect();
        relevant.extend(seeds.iter().map(|deployer| deployer.file.clone()));
        self.propagate(&mut relevant, &deployers);
        self.relevant = relevant;
        self.add_value_charts(tree, &deployers);
        let mut needed = std::mem::take(&mut self.needed);
        needed.extend(self.relevant.iter().cloned());
        for deployer in &deployers {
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
        self.propagate(&mut needed, &deployers);
        self.needed = needed;
    }

    /// Makes the charts relevant that may render a ConfigMap or Secret which a relevant deployer reads.
    fn add_value_charts(&mut self, tree: &FileTree, deployers: &[Definition]) {
        loop {
            let readers = deployers.iter().filter(|reader| {
                !reader.value_objects.is_empty() && self.is_relevant_deployer(tree, reader)
            });
            let names = readers.flat_map(|reader| &reader.value_objects);
            let missing: BTreeSet<&String> =
                names.filter(|name| self.files_defining(name).is_empty()).collect();
            let mut charts = Vec::new();
            for release in deployers.iter().filter(|_| !missing.is_empty()) {
                for chart in &release.targets {
                    if self.chart_directories.contains(chart)
                        && !self.is_relevant(chart)
                        && missing.iter().any(|name| may_render_values(tree, chart, release, name))
                    {
                        charts.extend(join_path(chart, CHART_FILE));
                    }
                }
            }
            let mut relevant = std::mem::take(&mut self.relevant);
            let count = relevant.len();
            relevant.extend(charts);
            let is_done = relevant.len() == count;
            if !is_done {
                self.propagate(&mut relevant, deployers);
            }
            self.relevant = relevant;
            if is_done {
                return;
            }
        }
    }

    pub(crate) fn is_relevant_deployer(&self, tree: &FileTree, deployer: &Definition) -> bool {
        deployer.targets.iter().any(|target| self.is_relevant(target))
            || self.supplies_gardener_objects(tree, deployer)
    }

    /// Returns whether the values or patches of a deployer suggest Gardener objects on their own.
    fn supplies_gardener_objects(&self, tree: &FileTree, deployer: &Definition) -> bool {
        let is_opaque = deployer.targets.iter().all(|target| tree.contains(target));
        let mut files = values_files(tree, deployer);
        files.extend(self.value_object_files(deployer).map(String::as_str));
        let is_suggestive = |path: &&str| {
            let text = tree.read_lossy(path);
            names_gardener_kind(&text) || is_opaque && has_gardener_values(&text)
        };
        // A chart of this repository may be deployed from the registry that it is published to.
        let is_published_here =
            |remote: &String| self.gardener_chart_names.contains(split_path(remote).1);
        is_opaque
            && (deployer.suggests_gardener_objects()
                || deployer.remotes.iter().any(is_published_here))
            || deployer.names_gardener_kind()
            || files.iter().any(is_suggestive)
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
            && (kustomization.inputs.iter().any(|path| self.object_files.contains(path))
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

    /// Returns whether `path` could be passed to `chart` as values. The files of other charts,
    /// kustomizations and releases cannot, and neither can a file that is named after another chart.
    pub(crate) fn may_be_values(&self, chart: &GardenerChart, path: &str) -> bool {
        let Some(owner) = self.find_chart(path) else {
            let mut words = path
                .split(['/', '.'])
                .map(|word| word.trim_end_matches("-values").trim_start_matches("values-"));
            let names_other_chart = |word: &str| self.unrelated_chart_names.contains(word);
            return !self.fragments.contains(path)
                && !self.unrelated_values.contains(path)
                && !words.any(names_other_chart);
        };
        let relative = path[owner.len()..].trim_start_matches('/');
        owner == chart.directory()
            && !["values.yaml", CHART_FILE, "values.schema.json"].contains(&relative)
            && !["templates/", "charts/", "crds/"]
                .iter()
                .any(|directory| relative.starts_with(directory))
            && (relative.contains("values") || !chart.reads_files)
    }

    pub(crate) fn is_in_gardener_chart(&self, path: &str) -> bool {
        self.find_chart(path).is_some_and(|chart| self.is_relevant(chart))
    }
}

/// Returns whether a release of `chart` may have a ConfigMap or Secret called `name`.
fn may_render_values(tree: &FileTree, chart: &str, release: &Definition, name: &str) -> bool {
    let read = |path: &str| tree.read_lossy(&join_path(chart, path).unwrap_or_default());
    let is_derived = || {
        !release.name.is_empty() && name.contains(&release.name)
            || release.overrides["values"].to_string().contains(name)
            || read("values.yaml").contains(name)
    };
    let templates = tree.files_in(&join_path(chart, "templates").unwrap_or_default());
    templates.into_iter().any(|file| {
        let text = tree.read_lossy(file);
        kinds_in(&text).any(|kind| matches!(kind, "ConfigMap" | "Secret"))
            && (text.contains(name) || text.contains("{{") && is_derived())
    })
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
