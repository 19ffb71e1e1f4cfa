//! Tells which inputs of a Kustomize build belong to one Shoot, if it combines several overlays.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_base::model::cursor::Cursor;
use cpcap_base::source::{FileId, Sources};

use crate::landscape::kustomize::{find_directory, join_paths, normalize_path};

/// Kustomizations that are nested more deeply are not searched.
const MAX_DEPTH: usize = 32;

struct Kustomization {
    prefix: String,
    suffix: String,
    namespace: String,
    /// The kustomizations among its resources.
    bases: Vec<FileId>,
    /// Its manifests, patches and components.
    parts: Vec<FileId>,
}

/// The kustomizations among the inputs of a build.
#[derive(Default)]
pub(super) struct OverlayGraph {
    kustomizations: HashMap<FileId, Kustomization>,
    roots: Vec<FileId>,
    /// The files that a kustomization refers to.
    listed: HashSet<FileId>,
}

/// The name of an object in the output of a kustomization.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct OutputName<'n> {
    pub name: &'n str,
    /// `None` if an enclosing kustomization replaces it.
    pub namespace: Option<&'n str>,
}

impl OverlayGraph {
    pub(super) fn new(sources: &Sources, inputs: &[FileId]) -> Self {
        let mut by_path = HashMap::new();
        for &file in inputs {
            let path = sources.get(file).path();
            by_path.insert(normalize_path(find_directory(path).unwrap_or(path)), file);
        }
        let mut graph = Self::default();
        for &file in inputs {
            if let Some(kustomization) = read_kustomization(sources, file, &by_path) {
                graph.listed.extend(kustomization.bases.iter().chain(&kustomization.parts));
                graph.kustomizations.insert(file, kustomization);
                graph.roots.push(file);
            }
        }
        graph.roots.retain(|file| !graph.listed.contains(file));
        graph
    }

    pub(super) fn is_listed(&self, file: FileId) -> bool {
        self.listed.contains(&file)
    }

    /// Returns the files of the overlays that can produce an object, or none if that is not known.
    /// `mentions` says whether a file has a name.
    pub(super) fn list_own_files(
        &self,
        object: OutputName<'_>,
        mentions: &dyn Fn(FileId, &str) -> bool,
    ) -> BTreeSet<FileId> {
        let mut search =
            OverlaySearch { graph: self, mentions, visited: HashMap::new(), own: BTreeSet::new() };
        if self.kustomizations.len() > 1 {
            for &root in &self.roots {
                search.visit(root, object, 0);
            }
        }
        search.own
    }

    /// Returns `files` with everything that they refer to.
    fn list_reachable(&self, files: &[FileId]) -> BTreeSet<FileId> {
        let mut reached = BTreeSet::new();
        let mut pending = files.to_vec();
        while let Some(file) = pending.pop() {
            if reached.insert(file)
                && let Some(kustomization) = self.kustomizations.get(&file)
            {
                pending.extend(kustomization.bases.iter().chain(&kustomization.parts));
            }
        }
        reached
    }
}

struct OverlaySearch<'g, 'n> {
    graph: &'g OverlayGraph,
    mentions: &'g dyn Fn(FileId, &str) -> bool,
    visited: HashMap<(FileId, OutputName<'n>), bool>,
    own: BTreeSet<FileId>,
}

impl<'n> OverlaySearch<'_, 'n> {
    /// Returns whether a kustomization can produce `object`, and if so adds its files.
    fn visit(&mut self, file: FileId, object: OutputName<'n>, depth: usize) -> bool {
        let graph = self.graph;
        let Some(kustomization) = graph.kustomizations.get(&file) else { return false };
        if depth >= MAX_DEPTH {
            return false;
        }
        let Some(inner) = kustomization.undo_renaming(object) else {
            return false;
        };
        if let Some(produces) = self.visited.get(&(file, object)) {
            return *produces;
        }
        let mut produces = false;
        for &base in &kustomization.bases {
            produces |= self.visit(base, inner, depth + 1);
        }
        let mut parts = graph.list_reachable(&kustomization.parts);
        parts.insert(file);
        if !produces && parts.iter().any(|part| (self.mentions)(*part, inner.name)) {
            // It defines the object, or renames one of a base with a patch.
            parts.extend(graph.list_reachable(&kustomization.bases));
            produces = true;
        }
        if produces {
            self.own.extend(parts);
        }
        self.visited.insert((file, object), produces);
        produces
    }
}

impl Kustomization {
    /// Returns `None` if no object of its output can have that name.
    fn undo_renaming<'n>(&self, object: OutputName<'n>) -> Option<OutputName<'n>> {
        let name = object.name.strip_circumfix(&self.prefix, &self.suffix)?;
        if self.namespace.is_empty() {
            return Some(OutputName { name, ..object });
        }
        let fits = object.namespace.is_none_or(|namespace| namespace == self.namespace);
        fits.then_some(OutputName { name, namespace: None })
    }
}

fn read_kustomization(
    sources: &Sources,
    file: FileId,
    by_path: &HashMap<String, FileId>,
) -> Option<Kustomization> {
    let source = sources.get(file);
    let directory = find_directory(source.path())?;
    let documents = source.read_documents();
    let tree = &documents.first()?.tree;
    let root = Cursor::new(tree, source.text(), tree.root()?);
    let list_files = |fields: &[&str]| -> Vec<FileId> {
        fields
            .iter()
            .flat_map(|field| root.field(field).list(|entry| entry).value)
            .filter_map(|entry| entry.field("path").optional_string().or(*entry.optional_string()))
            .filter_map(|path| by_path.get(&join_paths(directory, path)).copied())
            .collect()
    };
    let (bases, mut parts): (Vec<_>, Vec<_>) = list_files(&["resources", "bases"])
        .into_iter()
        .partition(|resource| find_directory(sources.get(*resource).path()).is_some());
    parts.extend(list_files(&[
        "components",
        "patches",
        "patchesJson6902",
        "patchesStrategicMerge",
    ]));
    let read = |field| root.field(field).string().value.to_owned();
    Some(Kustomization {
        prefix: read("namePrefix"),
        suffix: read("nameSuffix"),
        namespace: read("namespace"),
        bases,
        parts,
    })
}
