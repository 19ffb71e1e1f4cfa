//! Finds the objects that Shoots depend on besides their profile: bindings, ConfigMaps, Projects,
//! ControllerRegistrations and other Shoots.
//!
//! Nothing is decoded, so that indexing a large export costs little.

pub mod bindings;
pub mod object;
pub mod references;

use std::collections::{HashMap, HashSet};

use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;

use crate::landscape::ParsedFile;

use bindings::{UnreadableBinding, list_unreadable_bindings};
use object::{
    CONFIG_MAP, InputObject, SECRET, SHOOT, generates_secret, has_placeholder, list_objects,
    literal,
};
use references::{ReferenceTarget, ShootReference, list_targets};

/// Objects, sorted by kind, name and namespace.
#[derive(Debug, Default)]
pub struct ObjectIndex<'a> {
    objects: Vec<InputObject<'a>>,
    /// Those from which a controller creates a Secret.
    generators: Vec<InputObject<'a>>,
    pub unreadable_bindings: Vec<UnreadableBinding<'a>>,
    /// The objects that have namesakes, by their file.
    by_path: HashMap<SortKey<'a>, HashMap<&'a str, Vec<InputObject<'a>>>>,
}

impl<'a> ObjectIndex<'a> {
    fn new(files: impl Iterator<Item = &'a ParsedFile<'a>>) -> Self {
        let mut objects = Vec::new();
        let mut unreadable_bindings = Vec::new();
        for file in files {
            objects.extend(list_objects(file).filter(|object| object.is_neighbor));
            unreadable_bindings.extend(list_unreadable_bindings(file));
        }
        objects.stable_sort_by(|a, b| sort_key(a).cmp(&sort_key(b)));
        let generators =
            objects.iter().copied().filter(|object| generates_secret(object.kind)).collect();
        let mut by_path: HashMap<_, HashMap<_, Vec<_>>> = HashMap::new();
        let groups = objects.chunk_by(|a, b| sort_key(a) == sort_key(b));
        for object in groups.filter(|group| group.len() > 1).flatten() {
            let files = by_path.entry(sort_key(object)).or_default();
            files.entry(object.source.path()).or_default().push(*object);
        }
        Self { objects, generators, unreadable_bindings, by_path }
    }

    pub fn all(&self) -> &[InputObject<'a>] {
        &self.objects
    }

    pub fn of_kind(&self, kind: &str) -> &[InputObject<'a>] {
        let rest = &self.objects[self.objects.partition_point(|object| object.kind < kind)..];
        &rest[..rest.partition_point(|object| object.kind == kind)]
    }

    /// The definitions of an object, in input order.
    pub fn find(&self, kind: &str, namespace: &str, name: &str) -> &[InputObject<'a>] {
        let key = (kind, name, namespace);
        let rest = &self.objects[self.objects.partition_point(|object| sort_key(object) < key)..];
        &rest[..rest.partition_point(|object| sort_key(object) == key)]
    }

    pub fn namesakes(&self, object: InputObject<'_>) -> &[InputObject<'a>] {
        self.find(object.kind, object.namespace, object.name)
    }

    /// The definition of an object that is nearest to another one.
    pub fn counterpart(&self, object: InputObject<'_>) -> Option<InputObject<'a>> {
        let namesakes = self.namesakes(object);
        let by_path = self.by_path.get(&sort_key(namesakes.first()?));
        let in_same_file = by_path.and_then(|by_path| by_path.get(object.source.path()));
        let candidates = in_same_file.map_or(namesakes, Vec::as_slice);
        candidates.iter().copied().max_by_key(|other| other.source.nearness(object.source))
    }

    /// Lists the definitions that a Shoot may refer to. A manifest without a namespace gets that of
    /// the Shoots that it is deployed with.
    pub fn candidates(&self, target: ReferenceTarget<'_>) -> Vec<InputObject<'a>> {
        let ReferenceTarget { owner, kind, namespace, name, .. } = target;
        let mut found = self.find(kind, namespace, name).to_vec();
        if !namespace.is_empty() {
            let unplaced = self.find(kind, "", name).iter();
            found.extend(unplaced.clone().filter(|object| object.is_deployed_with(owner)));
            // A wrong guess would blame a valid binding, but an invalid ConfigMap is invalid anywhere.
            if found.is_empty() && kind == CONFIG_MAP && !owner.source.is_stored() {
                found.extend(unplaced.filter(|object| object.shares_directory(owner)));
            }
        }
        found
    }

    /// Returns the nearest definition that a Shoot refers to, unless a different one is as near.
    pub fn resolve(&self, target: ReferenceTarget<'_>) -> Option<InputObject<'a>> {
        let candidates = self.candidates(target);
        if let [] | [_] = candidates[..] {
            return candidates.first().copied();
        }
        let rank = |object: &InputObject<'a>| {
            let nearness = object.source.nearness(target.owner.source);
            (object.is_deployed_with(target.owner), nearness)
        };
        let nearest = candidates.iter().copied().max_by_key(rank)?;
        let is_competitor = |other: &InputObject<'a>| {
            other.file != nearest.file
                && rank(other) == rank(&nearest)
                && !other.has_same_content(nearest)
        };
        (!candidates.iter().any(is_competitor)).then_some(nearest)
    }

    /// Finds an object from which a controller may create the Secret that `target` names.
    pub fn find_generator(&self, target: ReferenceTarget<'_>) -> Option<InputObject<'a>> {
        if target.kind != SECRET {
            return None;
        }
        self.generators.iter().copied().find(|object| {
            ["", target.namespace].contains(&object.namespace)
                && literal(object.get("spec.target.name")).unwrap_or(object.name) == target.name
        })
    }

    /// Whether a placeholder hides the identity of an object of this kind.
    pub fn hides_names(&self, kind: &str) -> bool {
        self.of_kind(kind).iter().any(|object| {
            let is_hidden = |text| has_placeholder(object.cursor(), text);
            object.name.is_empty() || is_hidden(object.name) || is_hidden(object.namespace)
        })
    }
}

/// The kind, name and namespace.
type SortKey<'a> = (&'a str, &'a str, &'a str);

fn sort_key<'a>(object: &InputObject<'a>) -> SortKey<'a> {
    (object.kind, object.name, object.namespace)
}

/// Lists `files` and their context, which may have another copy of one of them.
pub fn list_distinct_files<'a>(
    files: &[&'a ParsedFile<'a>],
    context: &[&'a ParsedFile<'a>],
) -> Vec<&'a ParsedFile<'a>> {
    let paths: HashSet<_> = files.iter().map(|file| file.source.path()).collect();
    let others = context.iter().filter(|file| !paths.contains(file.source.path()));
    files.iter().chain(others).copied().collect()
}

/// The objects around the Shoots of a landscape.
#[derive(Debug)]
pub struct Neighbors<'a> {
    pub sources: &'a Sources,
    pub manifests: ObjectIndex<'a>,
    pub stored: ObjectIndex<'a>,
    /// The manifests before the change, if there is one.
    pub base: Option<ObjectIndex<'a>>,
}

impl<'a> Neighbors<'a> {
    /// `base` has all files of the old revision, including those that did not change.
    pub fn new(
        sources: &'a Sources,
        files: &[&'a ParsedFile<'a>],
        base: Option<&[&'a ParsedFile<'a>]>,
    ) -> Self {
        let index = |files: &[&'a ParsedFile<'a>], is_stored: bool| {
            let exports = &sources.deployment().stored_files;
            ObjectIndex::new(files.iter().copied().filter(|file| {
                is_stored == (file.source.is_stored() || exports.contains(&file.file.0))
            }))
        };
        Self {
            sources,
            manifests: index(files, false),
            stored: index(files, true),
            base: base.map(|files| index(files, false)),
        }
    }

    /// Lists each Shoot once: its manifest, or else its stored form unless the change deletes it.
    pub fn shoots(&self) -> impl Iterator<Item = InputObject<'a>> {
        let stored = self.stored.of_kind(SHOOT).iter().filter(|shoot| {
            self.manifests.namesakes(**shoot).is_empty() && !self.is_deleted(**shoot)
        });
        self.manifests.of_kind(SHOOT).iter().chain(stored).copied()
    }

    /// Whether a stored object is being deleted, or loses its manifest.
    pub fn is_deleted(&self, stored: InputObject<'_>) -> bool {
        stored.get("metadata.deletionTimestamp").is_set()
            || self.in_base(stored).is_some() && self.manifests.namesakes(stored).is_empty()
    }

    pub fn in_base(&self, object: InputObject<'_>) -> Option<InputObject<'a>> {
        self.base.as_ref()?.counterpart(object)
    }

    /// The first export that has an object takes precedence.
    pub fn in_store(&self, object: InputObject<'_>) -> Option<InputObject<'a>> {
        self.stored.namesakes(object).first().copied()
    }

    /// The object that a manifest updates.
    pub fn previous(&self, object: InputObject<'_>) -> Option<InputObject<'a>> {
        self.in_store(object).or_else(|| self.in_base(object))
    }

    /// Whether a manifest sets a field to the value that it has in the base or in the garden.
    pub fn keeps(&self, object: InputObject<'_>, path: &str) -> bool {
        let mut forms = self.in_base(object).into_iter().chain(self.in_store(object));
        forms.any(|form| form.get(path).same_as(object.get(path)))
    }

    /// Returns the manifest that a Shoot refers to, or else the stored object.
    pub fn resolve(
        &self,
        shoot: InputObject<'_>,
        reference: ShootReference,
    ) -> Option<InputObject<'a>> {
        self.resolve_target(reference.list_targets(shoot).pop()?)
    }

    /// Lists the objects that a Shoot names, and those that its binding names.
    pub fn list_dependencies(&self, shoot: InputObject<'a>) -> Vec<ReferenceTarget<'a>> {
        let direct: Vec<_> = list_targets(shoot).collect();
        let indirect =
            direct.iter().filter_map(|target| self.resolve_target(*target)).flat_map(list_targets);
        direct.iter().copied().chain(indirect).collect()
    }

    fn resolve_target(&self, target: ReferenceTarget<'_>) -> Option<InputObject<'a>> {
        let object = if self.manifests.candidates(target).is_empty() {
            self.stored.candidates(target).first().copied()
        } else {
            self.manifests.resolve(target)
        };
        object.filter(|object| object.is_readable)
    }
}
