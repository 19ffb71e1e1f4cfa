//! Finds the overlays, releases and deployers that read a file, but that no landscape renders.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt;
use std::path::Path;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{Source, Sources};
use serde_json::Value;

use crate::landscapes::deployers::Definition;
use crate::landscapes::files::content::{ObjectIdentity, object_identities, parse_documents};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::roots::list_target_inputs;
use crate::landscapes::preview::{FileUsers, LandscapePreview};
use crate::landscapes::reloader::Reloaded;
use crate::landscapes::rendering::helm::ChartFiles;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::{SourceInventory, values_files};
use crate::landscapes::scanning::values_files::ValuesFile;
use crate::repository::{FileTree, is_hidden, is_within, join_path, split_path};

/// Something that reads a file, and whose output is unknown.
#[derive(Clone)]
pub enum UnrenderedUser {
    /// The name of a kustomization, chart, values file, deployer file or link.
    File(String),
    /// The error of a landscape.
    Failed(String),
}

impl fmt::Display for UnrenderedUser {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(name) => write!(f, "the objects of {name}, which was not rendered"),
            Self::Failed(error) => write!(f, "other objects: {error}"),
        }
    }
}

impl FileUsers {
    pub(super) fn add_unrendered(
        &mut self,
        tree: &FileTree,
        paths: impl IntoIterator<Item = impl AsRef<str>>,
        user: &UnrenderedUser,
    ) {
        for path in paths {
            let path = tree.real_path(path.as_ref()).to_owned();
            self.unrendered.entry(path).or_insert_with(|| user.clone());
        }
    }
}

impl LandscapePreview<'_> {
    pub(super) fn add_unrendered_users(
        &self,
        users: &mut FileUsers,
        inventory: &SourceInventory,
        loaded: &[&Source],
    ) {
        let tree = &self.snapshot.head;
        let mut sources = Sources::default();
        let loader = self.snapshot.open(tree, &mut sources, LoaderCache::default());
        let landscapes: Vec<_> =
            users.landscapes.iter().map(|(_, landscape)| &landscape.loaded).collect();
        let jobs: Vec<_> = landscapes.iter().flat_map(|landscape| &landscape.jobs).collect();
        let mut search = UserSearch {
            tree,
            loader: &loader,
            inventory,
            plain_paths: loaded
                .iter()
                .filter_map(|source| tree.relative_path(Path::new(source.path())))
                .chain(landscapes.iter().flat_map(|landscape| landscape.plain_paths.clone()))
                .collect(),
            job_inputs: jobs.iter().flat_map(|job| &job.inputs).map(|input| &*input.path).collect(),
            landscapes,
            jobs,
            found: Vec::new(),
        };
        search.find_overlays();
        search.find_deployed_bases(loaded);
        for chart in &inventory.charts {
            search.find_releases(chart);
        }
        search.find_deployers();
        search.find_links();
        for (file, inputs) in search.found {
            let user = UnrenderedUser::File(loader.display_name(&file));
            users.add_unrendered(tree, inputs, &user);
        }
    }
}

struct UserSearch<'a> {
    tree: &'a FileTree,
    loader: &'a ManifestLoader<'a>,
    inventory: &'a SourceInventory,
    landscapes: Vec<&'a Reloaded>,
    jobs: Vec<&'a RenderJob>,
    job_inputs: HashSet<&'a str>,
    plain_paths: HashSet<String>,
    /// The file of each user, with the paths that it reads.
    found: Vec<(String, Vec<String>)>,
}

impl UserSearch<'_> {
    fn add(&mut self, user: &str, inputs: impl IntoIterator<Item = impl Into<String>>) {
        self.found.push((user.to_owned(), inputs.into_iter().map(Into::into).collect()));
    }

    fn is_job_target(&self, directory: &str) -> bool {
        self.jobs.iter().any(|job| job.target == directory)
    }

    fn is_values_file(&self, path: &str) -> bool {
        self.jobs.iter().flat_map(|job| &job.values_files).any(|file| file == path)
    }

    fn is_followed(&self, path: &str) -> bool {
        self.landscapes.iter().any(|landscape| landscape.followed_paths.contains(path))
    }

    fn find_overlays(&mut self) {
        for root in self.inventory.root_kustomizations() {
            if self.job_inputs.contains(root.file.as_str()) || self.is_followed(&root.file) {
                continue;
            }
            let mut inputs: Vec<&String> = root.inputs.iter().collect();
            // Such a kustomization deploys the manifests in its directory as they were read.
            if self.only_lists_resources(root) {
                inputs.retain(|path| {
                    !(is_within(path, root.directory()) && self.plain_paths.contains(*path))
                });
            }
            self.add(&root.file, inputs);
        }
    }

    fn only_lists_resources(&self, kustomization: &Kustomization) -> bool {
        kustomization.problems.is_empty()
            && kustomization
                .fragments()
                .flat_map(|path| self.list_keys(path))
                .all(|key| matches!(key.as_str(), "apiVersion" | "kind" | "resources"))
    }

    /// A base is deployed on its own if it builds a stored Shoot that has no other manifest.
    fn find_deployed_bases(&mut self, loaded: &[&Source]) {
        let mut bases: Vec<_> = self.inventory.kustomizations.values().collect();
        bases.retain(|base| {
            self.job_inputs.contains(base.file.as_str())
                && !self.is_job_target(base.directory())
                && self.inventory.builds_gardener_objects(self.tree, base)
        });
        if bases.is_empty() {
            return;
        }
        let unmatched = list_shoots_without_manifest(loaded);
        if unmatched.is_empty() {
            return;
        }
        let options = &self.loader.options;
        for base in bases {
            let mut job =
                RenderJob::kustomize(self.tree, base.directory(), BTreeMap::new(), options);
            // What does not build on its own cannot be deployed on its own.
            let output = job.run(self.tree, options).unwrap_or_default();
            if object_identities(&output).iter().any(|object| unmatched.contains(object)) {
                self.add(&base.file, &base.inputs);
            }
        }
    }

    /// A script can pass any file to Helm, so each unused file that shares a key with the values of
    /// `chart` counts as a release. It may build on all files but the last of each known release.
    fn find_releases(&mut self, chart: &Chart) {
        if !self.job_inputs.contains(chart.file.as_str()) && !self.is_followed(&chart.file) {
            self.add(&chart.file, &chart.inputs);
            return;
        }
        let defaults = join_path(&chart.directory, "values.yaml").unwrap_or_default();
        let mut keys: HashSet<String> = self.list_keys(&defaults).into_iter().collect();
        let mut shared = self.list_chart_files(&chart.directory);
        let has_chart = |job: &&&RenderJob| job.inputs.iter().any(|input| input.path == chart.file);
        for job in self.jobs.iter().filter(has_chart) {
            keys.extend(job.values_files.iter().flat_map(|path| self.list_keys(path)));
            shared.extend(job.values_files.iter().rev().skip(1).cloned());
        }
        let is_release = |path: &&str| {
            if self.loader.is_excluded(path)
                || !self.inventory.may_be_values(chart, path)
                || self.is_values_file(path)
                || self.is_followed(path) && !self.job_inputs.contains(path)
            {
                return false;
            }
            let own_keys = self.list_keys(path);
            let shares_key = !is_hidden(path)
                && own_keys.iter().all(|key| key != "apiVersion")
                && own_keys.iter().any(|key| keys.contains(key));
            ValuesFile::parse(path, &self.tree.read_lossy(path)).is_some_and(|file| {
                (shares_key || file.shares_key(chart))
                    && self.inventory.find_namesake_chart(&file).is_none()
            })
        };
        if let Some(path) = self.tree.manifests_in("").into_iter().find(is_release) {
            self.add(path, shared);
        }
    }

    /// Lists the files that every release of a chart reads.
    fn list_chart_files(&self, directory: &str) -> Vec<String> {
        let defaults = join_path(directory, "values.yaml");
        ChartFiles::collect(self.tree, directory)
            .inputs
            .into_iter()
            .map(|input| input.path)
            .filter(|path| Some(path) == defaults.as_ref() || !self.is_values_file(path))
            .collect()
    }

    fn find_deployers(&mut self) {
        let inventory = self.inventory;
        let mut counts: HashMap<&str, usize> = HashMap::new();
        for deployer in &inventory.deployers {
            for target in &deployer.targets {
                for path in list_target_inputs(self.tree, inventory, deployer, target) {
                    *counts.entry(path).or_default() += 1;
                }
            }
        }
        let mut listed_targets = HashSet::new();
        for deployer in &inventory.deployers {
            if deployer.kind.is_rendered()
                && !deployer.targets.is_empty()
                && self.is_followed(&deployer.file)
                || self.is_listed_release(deployer)
            {
                continue;
            }
            self.add(&deployer.file, values_files(self.tree, deployer));
            self.add(&deployer.file, inventory.value_object_files(deployer));
            for target in &deployer.targets {
                if inventory.chart_directories.contains(target) {
                    self.add(&deployer.file, self.list_chart_files(target));
                    continue;
                }
                let mut inputs = list_target_inputs(self.tree, inventory, deployer, target);
                // A source that was loaded directly stands for one deployer that does not modify it.
                if deployer.overrides.is_null() {
                    let is_listed = self.is_job_target(target)
                        && !self.is_followed(&Kustomization::entry_file(self.tree, target));
                    if is_listed && listed_targets.insert(target) {
                        continue;
                    }
                    inputs.retain(|path| counts[path] > 1 || !self.plain_paths.contains(*path));
                }
                self.add(&deployer.file, inputs);
            }
        }
    }

    /// Whether `helm` sources render the charts of a deployer with its values.
    fn is_listed_release(&self, deployer: &Definition) -> bool {
        let files = values_files(self.tree, deployer);
        let is_rendered = |chart: &String| {
            self.inventory.chart_directories.contains(chart)
                && self.jobs.iter().any(|job| {
                    job.target == *chart
                        && job.values_files.iter().all(|file| files.contains(&file.as_str()))
                        && job.inputs.iter().any(|input| !self.is_followed(&input.path))
                })
        };
        deployer.overrides.is_null()
            && deployer.value_objects.is_empty()
            && deployer.targets.iter().all(is_rendered)
            && files.iter().all(|file| self.is_values_file(file))
    }

    fn find_links(&mut self) {
        for path in self.tree.files_in("") {
            let target = self.tree.real_path(path);
            if split_path(target).0 != split_path(path).0
                && !self.job_inputs.contains(path)
                && !self.plain_paths.contains(path)
                && !self.loader.is_excluded(path)
            {
                self.add(path, [target]);
            }
        }
    }

    /// Lists the top-level keys of a YAML file.
    fn list_keys(&self, path: &str) -> Vec<String> {
        parse_documents(&self.tree.read_lossy(path))
            .iter()
            .filter_map(Value::as_object)
            .flat_map(|entries| entries.keys().cloned())
            .collect()
    }
}

fn list_shoots_without_manifest(loaded: &[&Source]) -> HashSet<ObjectIdentity> {
    let list = |is_stored: bool| {
        loaded
            .iter()
            .filter(move |source| source.is_stored() == is_stored)
            .flat_map(|source| object_identities(source.text()))
            .filter(|(kind, ..)| *kind == ObjectKind::Shoot)
    };
    let defined: HashSet<_> = list(false).collect();
    list(true).filter(|shoot| !defined.contains(shoot)).collect()
}
