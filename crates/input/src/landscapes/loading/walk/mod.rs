//! Renders deployment units, and follows the deployer objects in their output.

mod encrypted_variables;
mod references;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::HelmRelease;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::Place;
use cpcap_base::source::units::{ApplyUnit, UnitMember};
use serde_json::Value;

use crate::landscapes::deployers::{
    Definition, Deployer, DeployerKind, DeploymentUnit, ObjectReference, ObjectStore, PartContent,
    SourceContext, SourceRevision, UnitContext, UnitPart, list_implied_objects,
};
use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{contains_gardener_objects, parse_documents, string_at};
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::loading::loaded::{LoadedSources, LoadedUnit};
use crate::landscapes::loading::loader::cache::trail::{TrailRecorder, WalkTrail};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::naming::landscape_name;
use crate::landscapes::loading::unit_loading::{
    UnitOutput, list_secret_gaps, load_parts, render_unit,
};
use crate::landscapes::loading::walk::encrypted_variables::mark_encrypted_variables;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::variables::Variables;
use crate::landscapes::scanning::inventory::SourceInventory;

const MAX_DEPLOYER_OBJECTS: usize = 10_000;

/// What the deployers deploy, by [`DeploymentUnit::landscape`].
#[derive(Default)]
pub(crate) struct WalkResult(pub BTreeMap<Option<String>, LoadedSources>);

impl WalkResult {
    pub(crate) fn merge(self) -> LoadedSources {
        let mut merged = LoadedSources::default();
        self.0.values().for_each(|part| merged.extend(part));
        merged
    }
}

/// A deployer's object as the cluster receives it.
struct PendingObject {
    object: Value,
    definition: Definition,
    place: Place,
    landscape: Option<String>,
    /// The files with the encrypted variables in its values.
    encrypted_files: Vec<String>,
}

#[derive(PartialEq, Eq, Hash)]
struct PendingId {
    kind: DeployerKind,
    namespace: String,
    name: String,
    targets: Vec<String>,
    landscape: Option<String>,
}

impl PendingObject {
    fn id(&self) -> PendingId {
        PendingId {
            kind: self.definition.kind,
            namespace: string_at(&self.object, "/metadata/namespace").to_owned(),
            name: self.definition.name.clone(),
            targets: self.definition.targets.clone(),
            landscape: self.landscape.clone(),
        }
    }
}

/// What one unit, or one entry, has applied.
#[derive(Default)]
struct Batch {
    manifests: Vec<InputFile>,
    children: Vec<Value>,
}

pub(crate) struct DeployerWalk<'w, 'a> {
    loader: &'w mut ManifestLoader<'a>,
    revision: Revision<'w>,
    inventory: &'w SourceInventory,
    /// The landscape's `variables`.
    configured: Option<&'w [(String, String)]>,
    pending: Vec<PendingObject>,
    seen: HashSet<PendingId>,
    objects: ObjectStore,
    /// The objects with a destination that were followed.
    followed: ObjectStore,
    /// The landscape of the unit that is being loaded.
    landscape: Option<String>,
    result: WalkResult,
}

impl<'w, 'a> DeployerWalk<'w, 'a> {
    /// Loads everything that is deployed from `entries`, the directories or files at which
    /// `deployer` starts.
    pub(crate) fn load(
        loader: &mut ManifestLoader<'a>,
        revision: Revision<'_>,
        deployer: &'static dyn Deployer,
        entries: &[String],
        configured: Option<&[(String, String)]>,
    ) -> WalkResult {
        let inventory = loader.inventory(revision, "");
        if loader.is_original(revision) {
            loader.cache.trail = Some(TrailRecorder::new(WalkTrail {
                deployer,
                entries: entries.to_vec(),
                variables: configured.map(<[_]>::to_vec),
                follow: Self::follow_trail,
                cache: Box::new(loader.cache.with_inventories()),
                parents: Default::default(),
            }));
        }
        let mut walk = DeployerWalk {
            loader,
            revision,
            inventory: &inventory,
            configured,
            pending: Vec::new(),
            seen: HashSet::new(),
            objects: ObjectStore::default(),
            followed: ObjectStore::default(),
            landscape: None,
            result: WalkResult::default(),
        };
        let mode = deployer.apply_mode().unwrap_or_default();
        entries.iter().for_each(|entry| walk.enter(entry, mode));
        while !walk.pending.is_empty() {
            for pending in walk.take_ready() {
                walk.deploy(&pending);
            }
            if walk.seen.len() > MAX_DEPLOYER_OBJECTS {
                let error = RenderError::TooManyDeployerObjects(deployer.name());
                walk.loader.add_failure(revision, &entries[0], error);
                break;
            }
        }
        for loaded in walk.result.0.values() {
            let paths = &loaded.deployer_paths;
            walk.loader.cache.deployer_paths.extend(paths.iter().cloned());
        }
        if let Some(recorder) = walk.loader.cache.trail.take() {
            recorder.finish();
        }
        walk.loader.reject_damaged_deployers(revision, entries, &inventory);
        walk.result
    }

    fn follow_trail(loader: &mut ManifestLoader<'_>, trail: &WalkTrail) {
        let revision = loader.head_revision();
        DeployerWalk::load(
            loader,
            revision,
            trail.deployer,
            &trail.entries,
            trail.variables.as_deref(),
        );
    }

    fn loaded(&mut self) -> &mut LoadedSources {
        self.result.0.entry(self.landscape.clone()).or_default()
    }

    fn enter(&mut self, entry: &str, mode: ApplyMode) {
        let tree = self.revision.tree;
        let inventory = self.inventory;
        let mut variables =
            Variables { follows_build: mode == ApplyMode::Flux, ..Variables::default() };
        variables.extend(self.configured.unwrap_or_default());
        let is_chart = inventory.chart_directories.contains(entry)
            && !inventory.kustomizations.contains_key(entry);
        let (files, directories) = match inventory.kustomizations.contains_key(entry) {
            _ if tree.contains(entry) => (vec![entry], BTreeSet::new()),
            false if is_chart => (Vec::new(), BTreeSet::new()),
            true => (Vec::new(), BTreeSet::from([entry])),
            false => inventory.generated_resources(tree, entry),
        };
        let mut parts = vec![PartContent::Files(files.into_iter().map(str::to_owned).collect())];
        for directory in directories.into_iter().filter(|path| inventory.is_needed(path)) {
            let job = RenderJob::kustomize_offline(
                tree,
                directory,
                BTreeMap::new(),
                &self.loader.options,
            );
            parts.push(PartContent::Job(Box::new(job)));
        }
        if is_chart {
            let release = HelmRelease { chart: entry.to_owned(), ..HelmRelease::default() };
            let mut job = RenderJob::helm(tree, "", &release);
            job.validate_values(tree);
            parts.push(PartContent::Job(Box::new(job)));
        }
        let parts = parts
            .into_iter()
            .map(|content| UnitPart { revision: SourceRevision::Current, content });
        let revision = self.revision;
        let loaded = self.result.0.entry(None).or_default();
        let UnitOutput { mut manifests, inputs, .. } =
            load_parts(self.loader, revision, parts.collect(), &[], loaded);
        let inputs: Vec<&str> = inputs.iter().map(String::as_str).collect();
        if self.configured.is_some() {
            for manifest in &mut manifests {
                *manifest = self.loader.substitute(*manifest, &variables);
            }
        }
        let loaded = self.loaded();
        let count = loaded.manifests.len();
        let units = loaded.units.len();
        let start = self.pending.len();
        let manifests = self.collect(manifests, &inputs).manifests;
        let mut apply = ApplyUnit::for_directory(entry, mode);
        for manifest in &manifests {
            let documents = self.loader.outline(*manifest);
            let keys = documents.iter().filter_map(DocumentOutline::gardener_key);
            apply.members.extend(keys.map(UnitMember::new));
            apply.neighbors.extend(
                documents.iter().filter_map(DocumentOutline::neighbor_key).map(UnitMember::new),
            );
        }
        let unit = LoadedUnit::without_output(apply, entry.to_owned());
        self.loaded().units.push(Arc::new(unit));
        // The Kustomization of `flux bootstrap` applies the directory itself, with its own patches.
        let is_bootstrap = |pending: &PendingObject| {
            pending.definition.targets.iter().any(|target| target == entry)
        };
        if self.pending[start..].iter().any(is_bootstrap) {
            for pending in self.pending.split_off(start) {
                if is_bootstrap(&pending) {
                    self.pending.push(pending);
                } else {
                    self.seen.remove(&pending.id());
                }
            }
            let loaded = self.loaded();
            loaded.manifests.truncate(count);
            loaded.units.truncate(units);
        }
    }

    fn deploy(&mut self, pending: &PendingObject) {
        if self.loader.cache.focus.as_ref().is_some_and(|focus| focus.found.is_some()) {
            return;
        }
        let loader = &*self.loader;
        let inventory = self.inventory;
        let tree = self.revision.tree;
        let context = UnitContext {
            source: SourceContext {
                tree: self.revision.tree,
                origin: loader.origin(),
                objects: &self.objects,
                renderer: loader.renderer(),
            },
            base: loader.base,
            options: &loader.options,
            variables: self.configured,
            is_needed: &|path| inventory.is_needed(path),
            is_relevant: &|definition| inventory.is_relevant_deployer(tree, definition),
            is_excluded: &|path| loader.is_excluded(path),
        };
        let deployer = pending.definition.kind.deployer();
        let units = deployer.translate(&pending.object, &pending.definition, &context);
        let root = loader.cache.landscape.clone();
        let origins = self.list_origins(pending);
        if deployer.has_destinations() && units.iter().any(|unit| !unit.parts.is_empty()) {
            self.loader.cache.values_paths.extend(pending.definition.source_files.iter().cloned());
        }
        if let Some(recorder) = &mut self.loader.cache.trail {
            recorder.selectors = deployer.list_texts(&pending.object).into();
            let upstream = self.loader.sources.get(pending.place.file).rendered_from();
            recorder.upstream = upstream.unwrap_or_default().to_vec();
        }
        for mut unit in units {
            self.landscape = unit.landscape.clone().or_else(|| pending.landscape.clone());
            if let Some(name) = &self.landscape
                && self.loader.cache.is_discovering
            {
                self.loader.cache.landscape = landscape_name(name);
            }
            unit.definitions.extend_from_slice(&origins);
            unit.definitions.extend_from_slice(&pending.encrypted_files);
            self.load_unit(unit, pending);
            self.loader.cache.landscape.clone_from(&root);
        }
    }

    /// Lists the values files and patches that a rendered object with a destination comes from.
    fn list_origins(&self, pending: &PendingObject) -> Vec<String> {
        let sources = &self.loader.sources;
        let head = self.loader.head;
        let Some(files) = sources.get(pending.place.file).rendered_from() else {
            return Vec::new();
        };
        if !pending.definition.kind.deployer().has_destinations() {
            return Vec::new();
        }
        let paths = files.iter().map(|file| sources.get(*file).path());
        let mut paths: Vec<String> =
            paths.filter_map(|path| head.relative_path(Path::new(path))).collect();
        paths.retain(|path| {
            self.inventory.fragments.contains(path) || self.loader.cache.values_paths.contains(path)
        });
        paths
    }

    /// Of two objects with one name, the cluster keeps whichever was applied last.
    fn report_namesake(&mut self, pending: &PendingObject) {
        let definition = &pending.definition;
        let reference = ObjectReference::to(&pending.object);
        let Some(first) = self.followed.find(&reference) else {
            let files = vec![definition.file.clone()];
            return self.followed.insert(pending.object.clone(), files);
        };
        let mut files = [&definition.file, &first.files[0]];
        if !self.loader.has_changed_data(files[0]) {
            files.reverse();
        }
        let [file, other] = files;
        if self.revision.is_head && file != other && first.object["spec"] != pending.object["spec"]
        {
            let name = self.loader.display_name(other);
            let is_changed = self.loader.has_changed_data(file);
            let problem =
                format!("has {}, which {name} defines differently", definition.describe());
            self.loader.add_gap(file, &problem, "rename one of them", is_changed);
        }
    }

    fn load_unit(&mut self, mut unit: DeploymentUnit, pending: &PendingObject) {
        let revision = self.revision;
        let definition = &pending.definition;
        let loaded = self.result.0.entry(self.landscape.clone()).or_default();
        let output = render_unit(self.loader, revision, &mut unit, definition, loaded);
        let inputs: Vec<&str> = if output.is_chart {
            vec![&definition.file]
        } else {
            output.inputs.iter().map(String::as_str).collect()
        };
        let start = self.pending.len();
        let Batch { manifests, children } = self.collect(output.manifests, &inputs);
        if let Some(variables) = &unit.variables {
            for child in &mut self.pending[start..] {
                if let Some(values) = child.object.pointer_mut("/spec/values") {
                    mark_encrypted_variables(values, variables, &mut child.encrypted_files);
                }
            }
        }
        let mut outlines = manifests.iter().map(|manifest| self.loader.outline(*manifest));
        unit.apply.prunes &=
            unit.policy.prunes_everything() || outlines.any(|outline| !outline.is_empty());
        for manifest in &manifests {
            let text = self.loader.sources.get(manifest.file).text();
            if let Some(names) = output.withheld.get(&manifest.file)
                && let Some(variables) = &unit.variables
                && (contains_gardener_objects(text)
                    || !children.is_empty()
                        && parse_documents(text).iter().any(|object| children.contains(object)))
            {
                unit.gaps.extend(list_secret_gaps(names, variables));
            }
            for document in self.loader.outline(*manifest).iter() {
                if let Some(key) = document.gardener_key() {
                    let mut member = UnitMember::new(key);
                    unit.policy.describe_member(&document.object, &mut member);
                    let gap = unit.policy.find_member_gap(&document.object, &member.key);
                    unit.gaps.extend(gap);
                    unit.apply.members.push(member);
                } else if let Some(key) = document.neighbor_key() {
                    let mut member = UnitMember::new(key);
                    unit.policy.describe_member(&document.object, &mut member);
                    unit.apply.neighbors.push(member);
                }
            }
        }
        self.loaded().units.push(Arc::new(LoadedUnit {
            apply: ApplyUnit { definition: Some(pending.place), ..unit.apply },
            file: definition.file.clone(),
            gaps: unit.gaps,
            manifests,
            children,
        }));
    }

    /// Records the manifests that are applied from `inputs`, and the objects to follow in them.
    fn collect(&mut self, manifests: Vec<InputFile>, inputs: &[&str]) -> Batch {
        let mut children = Vec::new();
        let first_input = inputs.iter().copied().min();
        let inputs: HashSet<&str> = inputs.iter().copied().collect();
        for manifest in &manifests {
            let mut has_objects = false;
            let mut has_release = false;
            for document in self.loader.outline(*manifest).iter() {
                let place = Place { file: manifest.file, span: document.name_span };
                if document.gardener_key().is_some() {
                    has_objects = true;
                    continue;
                }
                let implied = list_implied_objects(&document.object).unwrap_or_default();
                for object in std::iter::once(&document.object).chain(&implied) {
                    if let Some(is_release) = self.follow(object, place, &inputs, first_input) {
                        has_release |= is_release;
                        children.push(object.clone());
                    }
                }
            }
            // Objects in the values of a release would otherwise count twice.
            if has_objects || !has_release {
                self.loaded().manifests.push(*manifest);
            } else if let Some(probe) = &mut self.loader.cache.probe {
                probe.releases.push(manifest.file);
            }
        }
        Batch { manifests, children }
    }

    /// Queues a deployer's object that may lead to Gardener objects, and returns whether it installs
    /// a chart. Stores the objects that those refer to.
    fn follow(
        &mut self,
        object: &Value,
        place: Place,
        inputs: &HashSet<&str>,
        first_input: Option<&str>,
    ) -> Option<bool> {
        let tree = self.revision.tree;
        let inventory = self.inventory;
        self.store(object, inputs);
        let mut definition = Definition::from_object("", object)
            .filter(|definition| definition.kind.is_rendered())?;
        let suppliers =
            inventory.suppliers.deployers.iter().filter(|written| {
                written.kind == definition.kind && written.name == definition.name
            });
        let written = suppliers
            .chain(inventory.deployers_named(definition.kind, &definition.name))
            .filter(|written| inputs.contains(written.file.as_str()))
            .last();
        let file = written.map(|written| written.file.as_str());
        file.or(first_input)?.clone_into(&mut definition.file);
        let origin = self.loader.origin();
        definition.resolve(&SourceContext {
            tree,
            origin,
            objects: &inventory.sources,
            renderer: self.loader.renderer(),
        });
        let targets = &definition.targets;
        let has_destinations = definition.kind.deployer().has_destinations();
        // The search for gaps covers a remote source only if a file has its definition.
        if targets.is_empty()
            && (written.is_some_and(|written| !written.is_from_chart) || !has_destinations)
            || !targets.iter().any(|target| inventory.is_needed(target))
                && !inventory.is_relevant_deployer(tree, &definition)
        {
            let mut apply = definition.kind.deployer().translate_unrelated(object)?;
            apply.definition = Some(place);
            let unit = LoadedUnit::without_output(apply, definition.file);
            self.loaded().units.push(Arc::new(unit));
            return None;
        }
        let is_chart =
            |target: &String| inventory.chart_directories.contains(target) || tree.contains(target);
        let is_release = targets.iter().any(is_chart);
        let landscape = self.landscape.clone();
        let pending = PendingObject {
            object: object.clone(),
            definition,
            place,
            landscape,
            encrypted_files: Vec::new(),
        };
        if has_destinations {
            self.report_namesake(&pending);
        }
        if self.seen.insert(pending.id()) {
            self.pending.push(pending);
        }
        Some(is_release)
    }
}
