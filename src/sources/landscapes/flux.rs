//! Follows Flux Kustomizations and HelmReleases from the directory that a cluster synchronizes.

use std::collections::{BTreeSet, HashSet};

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::base::deployment::ApplyMode;
use crate::sources::landscapes::content::{contains_gardener_objects, parse_documents, string_at};
use crate::sources::landscapes::deployers::{Deployer, DeployerKind};
use crate::sources::landscapes::error::RenderError;
use crate::sources::landscapes::flux_jobs::{helm_job, kustomize_job};
use crate::sources::landscapes::flux_values::{ValueObject, ValueObjects, list_value_references};
use crate::sources::landscapes::inventory::SourceInventory;
use crate::sources::landscapes::loader::{ManifestLoader, Revision};
use crate::sources::landscapes::overlaps::ReleaseOutput;
use crate::sources::landscapes::render::{ReleaseId, RenderJob};
use crate::sources::landscapes::variables::Variables;
use crate::sources::repository::{is_within, split_path};

const MAX_FLUX_OBJECTS: usize = 10_000;

/// The manifests of one or more sources in one revision.
#[derive(Default)]
pub(super) struct LoadedSources {
    pub manifests: Vec<InputFile>,
    /// The files that Flux reads.
    pub flux_paths: BTreeSet<String>,
    pub releases: Vec<ReleaseOutput>,
    /// For each set of objects that Flux applies together, whether it has profiles and Shoots.
    units: BTreeSet<[bool; 2]>,
}

impl LoadedSources {
    pub(crate) fn extend(&mut self, other: &Self) {
        self.manifests.extend_from_slice(&other.manifests);
        self.flux_paths.extend(other.flux_paths.iter().cloned());
        self.releases.extend_from_slice(&other.releases);
        self.units.extend(&other.units);
    }

    /// Records which release rendered `manifests`, if any.
    pub(crate) fn add_release(&mut self, id: Option<ReleaseId>, manifests: &[InputFile]) {
        self.releases.extend(id.map(|id| ReleaseOutput {
            id,
            manifests: manifests.to_vec(),
        }));
    }

    /// Flux rejects a Kustomization as a whole. Separate ones retry until their order fits.
    pub(crate) fn apply_mode(&self) -> Option<ApplyMode> {
        let has = |kinds| self.units.contains(&kinds);
        let is_split = has([true, false]) && has([false, true]) && !has([true, true]);
        (!self.flux_paths.is_empty()).then_some(match is_split {
            true => ApplyMode::ServerForce,
            false => ApplyMode::Flux,
        })
    }
}

/// A Kustomization or HelmRelease as the cluster receives it.
struct FluxObject {
    object: Value,
    deployer: Deployer,
}

/// The kind, namespace, name and targets of a [`FluxObject`].
type FluxObjectId = (DeployerKind, String, String, Vec<String>);

impl FluxObject {
    fn id(&self) -> FluxObjectId {
        let namespace = string_at(&self.object, "/metadata/namespace").to_owned();
        let (name, targets) = (self.deployer.name.clone(), self.deployer.targets.clone());
        (self.deployer.kind, namespace, name, targets)
    }
}

pub(super) struct FluxWalk<'w, 'a> {
    loader: &'w mut ManifestLoader<'a>,
    revision: Revision<'w>,
    inventory: &'w SourceInventory,
    /// The landscape's `variables`, which stand in for those that are not in the repository.
    configured: Option<&'w [(String, String)]>,
    pending: Vec<FluxObject>,
    seen: HashSet<FluxObjectId>,
    value_objects: ValueObjects,
    result: LoadedSources,
}

impl<'w, 'a> FluxWalk<'w, 'a> {
    /// Loads everything that Flux deploys from `entries`, which are directories or files.
    pub(crate) fn load(
        loader: &mut ManifestLoader<'a>,
        revision: Revision<'_>,
        entries: &[String],
        configured: Option<&[(String, String)]>,
    ) -> LoadedSources {
        let inventory = loader.inventory(revision, "");
        let mut walk = FluxWalk {
            loader,
            revision,
            inventory: &inventory,
            configured,
            pending: Vec::new(),
            seen: HashSet::new(),
            value_objects: ValueObjects::default(),
            result: LoadedSources::default(),
        };
        entries.iter().for_each(|entry| walk.enter(entry));
        while !walk.pending.is_empty() {
            // One Kustomization may create the ConfigMap that another reads.
            let (mut ready, mut waiting): (Vec<_>, Vec<_>) = std::mem::take(&mut walk.pending)
                .into_iter()
                .partition(|flux| walk.value_objects.find_missing(&flux.object).is_empty());
            if ready.is_empty() {
                let supplies_values = |flux: &FluxObject| walk.supplies_values(flux, &waiting);
                let next = waiting.iter().position(supplies_values);
                ready = next.map_or_else(Vec::new, |index| vec![waiting.remove(index)]);
            }
            if ready.is_empty() {
                ready = std::mem::take(&mut waiting);
                ready
                    .iter()
                    .for_each(|flux| walk.read_undeployed_values(flux));
            }
            walk.pending = waiting;
            for flux in ready {
                match flux.deployer.kind {
                    DeployerKind::FluxKustomization => walk.apply_kustomization(&flux),
                    _ => walk.install_release(&flux),
                }
            }
            if walk.seen.len() > MAX_FLUX_OBJECTS {
                walk.loader
                    .add_failure(revision, &entries[0], RenderError::TooManyFluxObjects);
                break;
            }
        }
        walk.loader
            .cache
            .flux_paths
            .extend(walk.result.flux_paths.iter().cloned());
        walk.result
    }

    /// Returns whether a Kustomization contains a ConfigMap or Secret that is still missing.
    fn supplies_values(&self, flux: &FluxObject, waiting: &[FluxObject]) -> bool {
        let inputs = self
            .inventory
            .list_inputs(self.revision.tree, &flux.deployer.targets[0]);
        let mut files = waiting
            .iter()
            .flat_map(|other| self.inventory.value_object_files(&other.deployer));
        files.any(|file| !self.result.flux_paths.contains(file) && inputs.contains(&file.as_str()))
    }

    /// Looks for the ConfigMaps and Secrets that no Kustomization creates: beside the Flux object,
    /// or else in the only file that defines them, unless that belongs to another cluster.
    fn read_undeployed_values(&mut self, flux: &FluxObject) {
        let (inventory, directory) = (self.inventory, split_path(&flux.deployer.file).0);
        for name in self.value_objects.find_missing(&flux.object) {
            let mut files: Vec<&str> = inventory
                .files_defining(name)
                .iter()
                .map(String::as_str)
                .collect();
            let is_unique = files.len() == 1;
            files.retain(|file| {
                let is_beside = |other: &Deployer| split_path(&other.file).0 == split_path(file).0;
                !inventory.fragments.contains(*file)
                    && (is_within(file, directory)
                        || is_unique && !inventory.deployers.iter().any(is_beside))
            });
            if let [file] = files[..] {
                self.result.flux_paths.insert(file.to_owned());
                for object in parse_documents(&self.revision.tree.read_lossy(file)) {
                    self.value_objects.insert(object, vec![file.to_owned()]);
                }
            }
        }
        let missing = self.value_objects.find_missing(&flux.object).into_iter();
        self.loader
            .cache
            .missing_value_objects
            .extend(missing.map(str::to_owned));
    }

    fn enter(&mut self, entry: &str) {
        let mut variables = Variables::default();
        variables.extend(self.configured.unwrap_or_default());
        let variables = self.configured.map(|_| &variables);
        let (count, pending, units) = (
            self.result.manifests.len(),
            self.pending.len(),
            self.result.units.clone(),
        );
        if self.revision.tree.contains(entry) {
            let manifests = self.read_files(&[entry]);
            self.collect(manifests, variables, &[entry]);
            return;
        }
        let manifests = self.build_directory(entry, &[]);
        self.collect(
            manifests,
            variables,
            &self.inventory.list_inputs(self.revision.tree, entry),
        );
        // The Kustomization of `flux bootstrap` applies the directory, with its own patches.
        let is_bootstrap = |flux: &FluxObject| {
            flux.deployer.kind == DeployerKind::FluxKustomization
                && flux.deployer.targets[0] == entry
        };
        if self.pending[pending..].iter().any(is_bootstrap) {
            for flux in self.pending.split_off(pending) {
                match is_bootstrap(&flux) {
                    true => self.pending.push(flux),
                    false => drop(self.seen.remove(&flux.id())),
                }
            }
            self.result.manifests.truncate(count);
            self.result.units = units;
        }
    }

    fn read_files(&mut self, files: &[&str]) -> Vec<InputFile> {
        let mut manifests = Vec::new();
        for file in files {
            if !self.loader.is_excluded(file) {
                self.result.flux_paths.insert((*file).to_owned());
                manifests.extend(self.loader.read_or_skip(self.revision, file));
            }
        }
        manifests
    }

    fn run(&mut self, mut job: RenderJob, definitions: &[String]) -> Vec<InputFile> {
        job.definitions.extend_from_slice(definitions);
        let paths = job
            .inputs
            .iter()
            .map(|input| &input.path)
            .chain(&job.definitions);
        self.result.flux_paths.extend(paths.cloned());
        let release = job.release_id();
        let manifests = self.loader.render(self.revision, job);
        self.result.add_release(release, &manifests);
        manifests
    }

    fn run_kustomize(
        &mut self,
        directory: &str,
        transforms: &Value,
        definitions: &[String],
    ) -> Vec<InputFile> {
        let tree = self.revision.tree;
        let job = kustomize_job(self.loader, tree, self.inventory, directory, transforms);
        self.run(job, definitions)
    }

    /// Loads a directory that Flux does not modify. Plain files keep their locations and comments.
    fn build_directory(&mut self, directory: &str, definitions: &[String]) -> Vec<InputFile> {
        let (files, directories) = match self.inventory.kustomizations.contains_key(directory) {
            true => (Vec::new(), BTreeSet::from([directory])),
            false => self
                .inventory
                .generated_resources(self.revision.tree, directory),
        };
        let mut manifests = self.read_files(&files);
        for directory in directories
            .into_iter()
            .filter(|path| self.inventory.is_needed(path))
        {
            manifests.extend(self.run_kustomize(directory, &Value::Null, definitions));
        }
        manifests
    }

    fn apply_kustomization(&mut self, flux: &FluxObject) {
        let (spec, directory) = (&flux.object["spec"], &flux.deployer.targets[0]);
        let (variables, files) = self.value_objects.variables(&flux.object, self.configured);
        let definitions = [vec![flux.deployer.file.clone()], files].concat();
        self.result.flux_paths.extend(definitions.iter().cloned());
        let mut transforms = flux.deployer.overrides.clone();
        if let Some(metadata) = spec.get("commonMetadata") {
            transforms["commonMetadata"] = metadata.clone();
        }
        let manifests = if transforms.is_null() {
            self.build_directory(directory, &definitions)
        } else {
            self.run_kustomize(directory, &transforms, &definitions)
        };
        let targets = flux.deployer.targets.iter();
        let inputs: Vec<&str> = targets
            .flat_map(|target| self.inventory.list_inputs(self.revision.tree, target))
            .collect();
        let withheld = self.collect(manifests, variables.as_ref(), &inputs);
        let mut secrets = Vec::new();
        for values in list_value_references(&flux.object)
            .filter_map(|item| self.value_objects.find(&flux.object, item))
        {
            if let Some(name) = values.keys().find(|key| withheld.contains(*key)) {
                secrets.extend(values.files.iter().map(|file| (file.clone(), name.clone())));
            }
        }
        for (file, name) in secrets {
            if self.loader.base.is_some() && self.loader.is_changed(&file) {
                let problem = format!(
                    "sets the variable `{name}` of a Gardener object, but values from Secrets are not substituted"
                );
                let help =
                    "move the variable to a ConfigMap, or set it in the landscape's `variables`";
                self.loader.add_gap(&file, &problem, help, true);
            }
        }
    }

    fn install_release(&mut self, flux: &FluxObject) {
        let mut job = helm_job(self.revision.tree, &flux.object, &flux.deployer);
        let (mut definitions, mut gaps) = (vec![flux.deployer.file.clone()], Vec::new());
        for reference in list_value_references(&flux.object) {
            let values = self.value_objects.find(&flux.object, reference);
            let files = values.map_or(&[][..], |values| &values.files);
            definitions.extend_from_slice(files);
            let key = reference["valuesKey"].as_str().unwrap_or("values.yaml");
            match (
                values.and_then(|values| values.value(key)),
                reference["targetPath"].as_str(),
            ) {
                (Some(value), Some(path)) => job.set_value(path, &value),
                (Some(text), None) => job.add_values(text),
                (None, _) if values.is_none() && reference["optional"] == true => {}
                (None, _) => gaps.push((files.first().cloned(), reference)),
            }
            job.has_secret_values |= values.is_some_and(ValueObject::is_secret);
        }
        if let Some(values) = flux.object["spec"].get("values") {
            job.add_values(values.to_string());
        }
        for (file, reference) in gaps {
            let is_changed = file
                .as_ref()
                .is_some_and(|file| self.loader.is_changed(file));
            let problem = format!(
                "was used without the values that HelmRelease `{}` reads from {} `{}`, which are encrypted or not in the repository",
                flux.deployer.name,
                string_at(reference, "/kind"),
                string_at(reference, "/name")
            );
            let help = "keep the values of Gardener objects in the HelmRelease or in a ConfigMap";
            let file = file.as_ref().unwrap_or(&flux.deployer.file);
            self.loader.add_gap(file, &problem, help, is_changed);
        }
        let manifests = self.run(job, &definitions);
        self.collect(manifests, None, &[&flux.deployer.file]);
    }

    /// Records what Flux applies from `inputs`. Returns the secret variables that Gardener objects
    /// depend on.
    fn collect(
        &mut self,
        manifests: Vec<InputFile>,
        variables: Option<&Variables>,
        inputs: &[&str],
    ) -> BTreeSet<String> {
        let (mut kinds, mut withheld) = ([false; 2], BTreeSet::new());
        let inputs: HashSet<&str> = inputs.iter().copied().collect();
        for mut manifest in manifests {
            if let Some(variables) = variables {
                manifest = self.loader.substitute(manifest, variables);
            }
            let text = self.loader.sources.get(manifest.file).text();
            let mut has_objects = false;
            for kind in text.lines().filter_map(|line| line.strip_prefix("kind: ")) {
                kinds[0] |= kind.ends_with("CloudProfile");
                kinds[1] |= kind == "Shoot";
                has_objects |= kind == "Shoot" || kind.ends_with("CloudProfile");
            }
            let secrets = variables
                .map(|variables| variables.withheld.take())
                .unwrap_or_default();
            let mut is_relevant = !secrets.is_empty() && contains_gardener_objects(text);
            let mut is_release = false;
            if ["fluxcd.io/", "ConfigMap", "Secret"]
                .iter()
                .any(|word| text.contains(word))
            {
                for object in parse_documents(text) {
                    let kind = self.add_object(object, &inputs);
                    is_relevant |= kind.is_some();
                    is_release |= kind == Some(DeployerKind::FluxHelmRelease);
                }
            }
            withheld.extend(secrets.into_iter().filter(|_| is_relevant));
            // Objects in the values of a release would otherwise count twice.
            if has_objects || !is_release {
                self.result.manifests.push(manifest);
            } else if let Some(probe) = &mut self.loader.cache.probe {
                probe.releases.push(manifest);
            }
        }
        self.result.units.insert(kinds);
        withheld
    }

    /// Returns the kind of a Flux object that has to be followed.
    fn add_object(&mut self, object: Value, inputs: &HashSet<&str>) -> Option<DeployerKind> {
        let [kind, name] =
            ["/kind", "/metadata/name"].map(|key| string_at(&object, key).to_owned());
        if matches!(kind.as_str(), "ConfigMap" | "Secret") {
            // Generators append a hash to the name.
            let names = [
                name.as_str(),
                name.rsplit_once('-').map_or("", |(stem, _)| stem),
            ];
            let files = names.map(|name| self.inventory.files_defining(name));
            let mut files = files
                .into_iter()
                .find(|files| !files.is_empty())
                .unwrap_or_default()
                .to_vec();
            files.retain(|file| inputs.contains(file.as_str()));
            self.value_objects.insert(object, files);
            return None;
        }
        let mut deployer =
            Deployer::from_object("", &object).filter(|deployer| deployer.kind.is_flux())?;
        self.inventory
            .separate_remotes(self.revision.tree, &mut deployer);
        let is_needed = deployer
            .targets
            .iter()
            .any(|target| self.inventory.is_needed(target));
        if deployer.targets.is_empty()
            || !(is_needed
                || self
                    .inventory
                    .is_relevant_deployer(self.revision.tree, &deployer))
        {
            return None;
        }
        let definitions = self
            .inventory
            .deployers_named(deployer.kind, &name)
            .map(|definition| definition.file.as_str());
        let definition = definitions.filter(|file| inputs.contains(file)).last();
        definition
            .or(inputs.iter().copied().min())?
            .clone_into(&mut deployer.file);
        let paths = ["/spec/path", "/spec/chart/spec/chart"].map(|key| string_at(&object, key));
        if paths.iter().any(|path| path.contains("${")) {
            let problem = format!(
                "has {}, whose path depends on an unknown variable",
                deployer.describe()
            );
            let is_changed = self.loader.has_changed_data(&deployer.file);
            let help = "set it in the landscape's `variables`";
            self.loader
                .add_gap(&deployer.file, &problem, help, is_changed);
            return None;
        }
        let flux = FluxObject { object, deployer };
        let kind = flux.deployer.kind;
        if self.seen.insert(flux.id()) {
            self.pending.push(flux);
        }
        Some(kind)
    }
}
