//! Renders deployment units, and follows the deployer objects in their output.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;
use std::rc::Rc;

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::base::config::file::HelmRelease;
use crate::base::deployment::ApplyMode;
use crate::base::source::Place;
use crate::base::source::units::{ApplyUnit, UnitMember};
use crate::sources::landscapes::content::{contains_gardener_objects, parse_documents, string_at};
use crate::sources::landscapes::deployers::{
    Definition, Deployer, DeployerKind, DeploymentUnit, ObjectReference, ObjectStore, PartContent,
    SourceContext, SourceRevision, UnitContext, UnitPart, is_source_object,
};
use crate::sources::landscapes::error::RenderError;
use crate::sources::landscapes::inventory::SourceInventory;
use crate::sources::landscapes::loaded::{LoadedSources, LoadedUnit};
use crate::sources::landscapes::loader::{ManifestLoader, Revision};
use crate::sources::landscapes::naming::landscape_name;
use crate::sources::landscapes::outline::DocumentOutline;
use crate::sources::landscapes::render::RenderJob;
use crate::sources::landscapes::unit_loading::{UnitOutput, list_secret_gaps};
use crate::sources::landscapes::variables::Variables;
use crate::sources::repository::{is_within, split_path};

const MAX_DEPLOYER_OBJECTS: usize = 10_000;

/// What the deployers deploy, by [`DeploymentUnit::landscape`].
#[derive(Default)]
pub(super) struct WalkResult(pub BTreeMap<Option<String>, LoadedSources>);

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

pub(super) struct DeployerWalk<'w, 'a> {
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
        deployer: &dyn Deployer,
        entries: &[String],
        configured: Option<&[(String, String)]>,
    ) -> WalkResult {
        let inventory = loader.inventory(revision, "");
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
            walk.loader
                .cache
                .deployer_paths
                .extend(paths.iter().cloned());
        }
        walk.result
    }

    fn loaded(&mut self) -> &mut LoadedSources {
        self.result.0.entry(self.landscape.clone()).or_default()
    }

    fn find_missing(&self, pending: &PendingObject) -> Vec<ObjectReference> {
        let deployer = pending.definition.kind.deployer();
        let mut references = deployer.list_references(&pending.object, &self.objects);
        references.retain(|reference| {
            // A source that is written nowhere is created by other means.
            self.objects.find(reference).is_none()
                && (reference.is_value_object() || self.inventory.sources.find(reference).is_some())
        });
        references
    }

    /// Takes the objects to deploy next. One unit may create the ConfigMap that another reads.
    fn take_ready(&mut self) -> Vec<PendingObject> {
        let pending = std::mem::take(&mut self.pending).into_iter();
        let (mut ready, mut waiting): (Vec<_>, Vec<_>) =
            pending.partition(|pending| self.find_missing(pending).is_empty());
        if ready.is_empty() {
            let next = self.find_supplier(&waiting);
            ready.extend(next.map(|index| waiting.remove(index)));
        }
        if ready.is_empty() {
            let has_values = |pending: &mut PendingObject| {
                !self
                    .find_missing(pending)
                    .iter()
                    .any(ObjectReference::is_value_object)
            };
            ready.extend(waiting.extract_if(.., has_values));
        }
        if ready.is_empty() {
            ready = std::mem::take(&mut waiting);
            ready
                .iter()
                .for_each(|pending| self.read_undeployed_values(pending));
        }
        ready
            .iter()
            .for_each(|pending| self.read_undeployed_sources(pending));
        self.pending = waiting;
        ready
    }

    /// Finds the object whose target has the file of something that is still missing.
    fn find_supplier(&self, waiting: &[PendingObject]) -> Option<usize> {
        let files = waiting.iter().flat_map(|pending| {
            let values = self.inventory.value_object_files(&pending.definition);
            values.chain(&pending.definition.source_files)
        });
        let is_read = |file: &String| {
            self.result
                .0
                .values()
                .any(|part| part.deployer_paths.contains(file))
        };
        let unread: HashSet<&str> = files
            .filter(|file| !is_read(file))
            .map(String::as_str)
            .collect();
        waiting.iter().position(|pending| {
            pending.definition.targets.first().is_some_and(|target| {
                let inputs = self.inventory.list_inputs(self.revision.tree, target);
                inputs.iter().any(|file| unread.contains(file))
            })
        })
    }

    /// Takes the source objects that no unit creates from the closest file that defines them.
    fn read_undeployed_sources(&mut self, pending: &PendingObject) {
        let (sources, file) = (&self.inventory.sources, &pending.definition.file);
        // Each one can refer to others.
        while let Some(source) = self
            .find_missing(pending)
            .iter()
            .find_map(|reference| sources.find_near(reference, file))
        {
            self.objects
                .insert(source.object.clone(), source.files.clone());
        }
    }

    /// Looks for the ConfigMaps and Secrets that no unit creates: beside the deployer's object, or
    /// else in the only file that defines them, unless that belongs to another cluster.
    fn read_undeployed_values(&mut self, pending: &PendingObject) {
        let (inventory, directory) = (self.inventory, split_path(&pending.definition.file).0);
        let list_missing = |walk: &Self| {
            let missing = walk.find_missing(pending).into_iter();
            missing
                .filter(ObjectReference::is_value_object)
                .map(|reference| reference.name)
        };
        self.landscape.clone_from(&pending.landscape);
        for name in list_missing(self) {
            let mut files: Vec<&String> = inventory.files_defining(&name).iter().collect();
            let is_unique = files.len() == 1;
            files.retain(|file| {
                let is_beside =
                    |other: &Definition| split_path(&other.file).0 == split_path(file).0;
                !inventory.fragments.contains(*file)
                    && (is_within(file, directory)
                        || is_unique && !inventory.deployers.iter().any(is_beside))
            });
            if let [file] = files[..] {
                self.loaded().deployer_paths.insert(file.clone());
                for object in parse_documents(&self.revision.tree.read_lossy(file)) {
                    self.objects.insert(object, vec![file.clone()]);
                }
            }
        }
        let missing = list_missing(self);
        self.loader.cache.missing_value_objects.extend(missing);
    }

    fn enter(&mut self, entry: &str, mode: ApplyMode) {
        let (tree, inventory) = (self.revision.tree, self.inventory);
        let mut variables = Variables::default();
        variables.extend(self.configured.unwrap_or_default());
        let is_chart = inventory.chart_directories.contains(entry)
            && !inventory.kustomizations.contains_key(entry);
        let (files, directories) = match inventory.kustomizations.contains_key(entry) {
            _ if tree.contains(entry) => (vec![entry], BTreeSet::new()),
            false if is_chart => (Vec::new(), BTreeSet::new()),
            true => (Vec::new(), BTreeSet::from([entry])),
            false => inventory.generated_resources(tree, entry),
        };
        let mut parts = vec![PartContent::Files(
            files.into_iter().map(str::to_owned).collect(),
        )];
        for directory in directories
            .into_iter()
            .filter(|path| inventory.is_needed(path))
        {
            let job = RenderJob::kustomize_offline(
                tree,
                directory,
                BTreeMap::new(),
                &self.loader.options,
            );
            parts.push(PartContent::Job(Box::new(job)));
        }
        if is_chart {
            let release = HelmRelease {
                chart: entry.to_owned(),
                ..HelmRelease::default()
            };
            parts.push(PartContent::Job(Box::new(RenderJob::helm(
                tree, "", &release,
            ))));
        }
        let parts = parts.into_iter().map(|content| UnitPart {
            revision: SourceRevision::Current,
            content,
        });
        let (revision, loaded) = (self.revision, self.result.0.entry(None).or_default());
        let UnitOutput {
            mut manifests,
            inputs,
            ..
        } = self
            .loader
            .load_parts(revision, parts.collect(), &[], loaded);
        let inputs: Vec<&str> = inputs.iter().map(String::as_str).collect();
        if self.configured.is_some() {
            for manifest in &mut manifests {
                *manifest = self.loader.substitute(*manifest, &variables);
            }
        }
        let loaded = self.loaded();
        let (count, units) = (loaded.manifests.len(), loaded.units.len());
        let start = self.pending.len();
        let manifests = self.collect(manifests, &inputs).manifests;
        let mut apply = ApplyUnit::for_directory(entry, mode);
        for manifest in &manifests {
            let documents = self.loader.outline(*manifest);
            let keys = documents.iter().filter_map(DocumentOutline::gardener_key);
            apply.members.extend(keys.map(UnitMember::new));
        }
        self.loaded().units.push(Rc::new(LoadedUnit {
            apply,
            file: entry.to_owned(),
            gaps: Vec::new(),
            manifests: Vec::new(),
            children: Vec::new(),
        }));
        // The Kustomization of `flux bootstrap` applies the directory itself, with its own patches.
        let is_bootstrap = |pending: &PendingObject| {
            pending
                .definition
                .targets
                .iter()
                .any(|target| target == entry)
        };
        if self.pending[start..].iter().any(is_bootstrap) {
            for pending in self.pending.split_off(start) {
                match is_bootstrap(&pending) {
                    true => self.pending.push(pending),
                    false => drop(self.seen.remove(&pending.id())),
                }
            }
            let loaded = self.loaded();
            loaded.manifests.truncate(count);
            loaded.units.truncate(units);
        }
    }

    fn deploy(&mut self, pending: &PendingObject) {
        let (loader, inventory, tree) = (&*self.loader, self.inventory, self.revision.tree);
        let context = UnitContext {
            source: SourceContext {
                tree: self.revision.tree,
                origin: loader.origin(),
                objects: &self.objects,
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
        let (root, origins) = (loader.cache.landscape.clone(), self.list_origins(pending));
        for mut unit in units {
            self.landscape = unit.landscape.clone().or_else(|| pending.landscape.clone());
            if let Some(name) = self
                .landscape
                .as_ref()
                .filter(|_| self.loader.cache.is_discovering)
            {
                self.loader.cache.landscape = landscape_name(name);
            }
            unit.definitions.extend_from_slice(&origins);
            self.load_unit(unit, pending);
            self.loader.cache.landscape.clone_from(&root);
        }
    }

    /// Lists the values files and patches that a rendered object with a destination comes from.
    fn list_origins(&self, pending: &PendingObject) -> Vec<String> {
        let (sources, head) = (&self.loader.sources, self.loader.head);
        let files = sources.get(pending.place.file).rendered_from();
        let files = files.filter(|_| pending.definition.kind.deployer().has_destinations());
        let paths = files
            .into_iter()
            .flatten()
            .map(|file| sources.get(*file).path());
        let mut paths: Vec<String> = paths
            .filter_map(|path| head.relative_path(Path::new(path)))
            .collect();
        paths.retain(|path| {
            self.inventory.fragments.contains(path) || self.loader.cache.values_paths.contains(path)
        });
        paths
    }

    /// Of two objects with one name, the cluster keeps whichever was applied last.
    fn report_namesake(&mut self, pending: &PendingObject) {
        let (definition, reference) = (&pending.definition, ObjectReference::to(&pending.object));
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
            let (name, is_changed) = (
                self.loader.display_name(other),
                self.loader.has_changed_data(file),
            );
            let problem = format!(
                "has {}, which {name} defines differently",
                definition.describe()
            );
            self.loader
                .add_gap(file, &problem, "rename one of them", is_changed);
        }
    }

    fn load_unit(&mut self, mut unit: DeploymentUnit, pending: &PendingObject) {
        let (revision, definition) = (self.revision, &pending.definition);
        let loaded = self.result.0.entry(self.landscape.clone()).or_default();
        let output = self
            .loader
            .render_unit(revision, &mut unit, definition, loaded);
        let inputs: Vec<&str> = match output.is_chart {
            true => vec![&definition.file],
            false => output.inputs.iter().map(String::as_str).collect(),
        };
        let Batch {
            manifests,
            children,
        } = self.collect(output.manifests, &inputs);
        let mut outlines = manifests
            .iter()
            .map(|manifest| self.loader.outline(*manifest));
        unit.apply.prunes &=
            unit.policy.prunes_everything() || outlines.any(|found| !found.is_empty());
        for manifest in &manifests {
            let text = self.loader.sources.get(manifest.file).text();
            let secrets = output.withheld.get(&manifest.file).filter(|_| {
                contains_gardener_objects(text)
                    || !children.is_empty()
                        && parse_documents(text)
                            .iter()
                            .any(|object| children.contains(object))
            });
            if let Some((names, variables)) = secrets.zip(unit.variables.as_ref()) {
                unit.gaps.extend(list_secret_gaps(names, variables));
            }
            for document in self.loader.outline(*manifest).iter() {
                if let Some(key) = document.gardener_key() {
                    let mut member = UnitMember::new(key);
                    unit.policy.describe_member(&document.object, &mut member);
                    let gap = unit.policy.find_member_gap(&document.object, &member.key);
                    unit.gaps.extend(gap);
                    unit.apply.members.push(member);
                }
            }
        }
        self.loaded().units.push(Rc::new(LoadedUnit {
            apply: ApplyUnit {
                definition: Some(pending.place),
                ..unit.apply
            },
            file: definition.file.clone(),
            gaps: unit.gaps,
            manifests,
            children,
        }));
    }

    /// Records the manifests that are applied from `inputs`, and the objects to follow in them.
    fn collect(&mut self, manifests: Vec<InputFile>, inputs: &[&str]) -> Batch {
        let mut children = Vec::new();
        let inputs: HashSet<&str> = inputs.iter().copied().collect();
        for manifest in &manifests {
            let (mut has_objects, mut has_release) = (false, false);
            for document in self.loader.outline(*manifest).iter() {
                let place = Place {
                    file: manifest.file,
                    span: document.name_span,
                };
                if document.gardener_key().is_some() {
                    has_objects = true;
                } else if let Some(is_release) = self.follow(&document.object, place, &inputs) {
                    has_release |= is_release;
                    children.push(document.object.clone());
                }
            }
            // Objects in the values of a release would otherwise count twice.
            if has_objects || !has_release {
                self.loaded().manifests.push(*manifest);
            } else if let Some(probe) = &mut self.loader.cache.probe {
                probe.releases.push(*manifest);
            }
        }
        Batch {
            manifests,
            children,
        }
    }

    fn store(&mut self, object: &Value, inputs: &HashSet<&str>) {
        let reference = ObjectReference::to(object);
        let mut files = Vec::new();
        if reference.is_value_object() {
            // Generators append a hash to the name.
            let stem = reference.name.rsplit_once('-').map_or("", |(stem, _)| stem);
            let found = [&reference.name, stem].map(|name| self.inventory.files_defining(name));
            files.extend_from_slice(
                found
                    .into_iter()
                    .find(|files| !files.is_empty())
                    .unwrap_or_default(),
            );
        } else if is_source_object(object) {
            let written = self.inventory.sources.list(&reference).into_iter();
            files.extend(written.flat_map(|source| source.files.clone()));
        } else {
            return;
        }
        files.retain(|file| inputs.contains(file.as_str()));
        // What a chart renders is attributed to its release.
        if files.is_empty() && inputs.len() == 1 {
            files.extend(inputs.iter().next().map(|file| (*file).to_owned()));
        }
        self.objects.insert(object.clone(), files);
    }

    /// Queues a deployer's object that may lead to Gardener objects, and returns whether it installs
    /// a chart. Stores the objects that those refer to.
    fn follow(&mut self, object: &Value, place: Place, inputs: &HashSet<&str>) -> Option<bool> {
        let (tree, inventory) = (self.revision.tree, self.inventory);
        self.store(object, inputs);
        let mut definition =
            Definition::from_object("", object).filter(|found| found.kind.is_rendered())?;
        let written = inventory.deployers_named(definition.kind, &definition.name);
        let files = written.map(|written| written.file.as_str());
        let file = files.filter(|file| inputs.contains(file)).last();
        file.or(inputs.iter().copied().min())?
            .clone_into(&mut definition.file);
        let origin = self.loader.origin();
        definition.resolve(&SourceContext {
            tree,
            origin,
            objects: &inventory.sources,
        });
        let targets = &definition.targets;
        let has_destinations = definition.kind.deployer().has_destinations();
        // The search for gaps covers a remote source only if a file has its definition.
        if targets.is_empty() && (file.is_some() || !has_destinations)
            || !targets.iter().any(|target| inventory.is_needed(target))
                && !inventory.is_relevant_deployer(tree, &definition)
        {
            let apply = definition.kind.deployer().translate_unrelated(object)?;
            self.loaded().units.push(Rc::new(LoadedUnit {
                apply: ApplyUnit {
                    definition: Some(place),
                    ..apply
                },
                file: definition.file,
                gaps: Vec::new(),
                manifests: Vec::new(),
                children: Vec::new(),
            }));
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
