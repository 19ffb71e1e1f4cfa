//! Follows the file references of a kustomization, without building it.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::source::Source;
use cpcap_base::yaml::{self, NodeId, NodeValue, Tree};
use serde_json::Value;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{list_at, parse_documents};
use crate::repository::{FileTree, is_within, join_path, split_path};

/// How Kustomize uses a referenced file.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum FileRole {
    Kustomization,
    Resource,
    /// The configuration of a built-in generator or transformer, which can refer to more files.
    Plugin,
    Patch,
    Data,
    /// The data of a generated Secret.
    Secret,
}

/// The fields of a kustomization or plugin configuration that refer to files.
const REFERENCE_FIELDS: &[(&[&str], FileRole)] = &[
    (&["resources"], FileRole::Resource),
    (&["bases"], FileRole::Resource),
    (&["components"], FileRole::Resource),
    (&["generators"], FileRole::Plugin),
    (&["transformers"], FileRole::Plugin),
    (&["validators"], FileRole::Plugin),
    (&["patches"], FileRole::Patch),
    (&["patches", "path"], FileRole::Patch),
    (&["patchesjson6902", "path"], FileRole::Patch),
    (&["patchesstrategicmerge"], FileRole::Patch),
    (&["replacements", "path"], FileRole::Patch),
    (&["path"], FileRole::Patch),
    (&["paths"], FileRole::Patch),
    (&["crds"], FileRole::Data),
    (&["configurations"], FileRole::Data),
    (&["openapi", "path"], FileRole::Data),
    (&["configmapgenerator", "files"], FileRole::Data),
    (&["configmapgenerator", "envs"], FileRole::Data),
    (&["configmapgenerator", "env"], FileRole::Data),
    (&["secretgenerator", "files"], FileRole::Secret),
    (&["secretgenerator", "envs"], FileRole::Secret),
    (&["secretgenerator", "env"], FileRole::Secret),
    (&["files"], FileRole::Data),
    (&["envs"], FileRole::Data),
    (&["env"], FileRole::Data),
    (&["targetfilepath"], FileRole::Data),
];

/// A kustomization and everything that it includes.
#[derive(Default)]
pub(crate) struct Kustomization {
    /// The path of the kustomization file.
    pub file: String,
    /// All files that a build reads, including `file`.
    pub inputs: BTreeSet<String>,
    /// The inputs that are complete manifests.
    pub resources: BTreeSet<String>,
    /// For each input, whether it is only read into generated Secrets.
    is_secret: BTreeMap<String, bool>,
    /// Whether a replacement or a variable may copy the data of a Secret into another object.
    pub(super) may_copy_secrets: bool,
    /// Whether the kustomization includes itself.
    pub is_circular: bool,
    /// Whether a kustomization lists a file above its own directory.
    reads_outer_files: bool,
    /// Whether Kustomize could take an inline patch or plugin for a path outside its directory.
    has_ambiguous_reference: bool,
    /// References that could not be followed.
    pub problems: Vec<RenderError>,
}

/// The fields of a kustomization that leave its resources as they are.
const LISTING_FIELDS: [&str; 5] = ["apiVersion", "kind", "metadata", "resources", "bases"];

pub(crate) fn changes_objects(kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    let mut fields = documents.iter().filter_map(Value::as_object).flat_map(|map| map.keys());
    fields.any(|field| !LISTING_FIELDS.contains(&field.as_str()))
}

/// Whether a kustomization only lists files in and below its own directory.
pub(crate) fn is_plain_list(kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    let lists = documents
        .iter()
        .flat_map(|document| ["/resources", "/bases"].map(|list| list_at(document, list)));
    let mut paths = lists.flatten().filter_map(Value::as_str);
    !changes_objects(kustomization) && !paths.any(|path| path.split('/').any(|part| part == ".."))
}

/// Whether the kustomization at the root of a tree refers to a file outside it.
pub fn is_overlay(tree: &FileTree) -> bool {
    Kustomization::find(tree, "").is_some_and(|file| {
        let problems = Kustomization::scan(tree, &file, &BTreeMap::new()).problems;
        problems.iter().any(|problem| matches!(problem, RenderError::OutsideRepository(_)))
    })
}

impl Kustomization {
    /// Returns the kustomization file in `directory`.
    pub(crate) fn find(tree: &FileTree, directory: &str) -> Option<String> {
        KUSTOMIZATION_FILE_NAMES
            .iter()
            .filter_map(|name| join_path(directory, name))
            .find(|path| tree.contains(path))
    }

    /// Returns the kustomization file in `directory`, or the name that a new one would have.
    pub(crate) fn entry_file(tree: &FileTree, directory: &str) -> String {
        Self::find(tree, directory)
            .or_else(|| join_path(directory, "kustomization.yaml"))
            .unwrap_or_default()
    }

    /// `generated` has the contents of files that replace or add to those of the tree.
    pub(crate) fn scan(tree: &FileTree, file: &str, generated: &BTreeMap<String, String>) -> Self {
        let mut scanner = ReferenceScanner {
            tree,
            generated,
            result: Self { file: file.to_owned(), ..Self::default() },
            visited: HashSet::new(),
            pending: Vec::new(),
        };
        scanner.add_file(file.to_owned(), "", FileRole::Kustomization);
        while let Some((source, directory)) = scanner.pending.pop() {
            scanner.scan_source(&source, &directory);
        }
        scanner.result
    }

    /// Returns whether the build needs Kustomize's load restrictions lifted, and every file that it
    /// could then read is known to be in the repository.
    pub(crate) fn may_lift_restrictions(&self) -> bool {
        self.reads_outer_files && !self.has_ambiguous_reference && self.problems.is_empty()
    }

    /// Returns the inputs of generated Secrets, if their data may be copied into another object.
    pub(super) fn copied_secret_inputs(&self) -> impl Iterator<Item = &String> {
        let inputs = self.is_secret.iter();
        inputs.filter(|(_, is_secret)| **is_secret && self.may_copy_secrets).map(|(path, _)| path)
    }

    /// Returns the inputs whose contents reach nothing but generated Secrets.
    pub(super) fn secret_inputs(&self) -> impl Iterator<Item = &String> {
        let inputs = self.is_secret.iter();
        inputs.filter(|(_, is_secret)| **is_secret && !self.may_copy_secrets).map(|(path, _)| path)
    }

    pub(crate) fn has_remote_reference(&self) -> bool {
        self.problems.iter().any(|problem| matches!(problem, RenderError::Remote(_)))
    }

    /// Returns the inputs that are not manifests on their own.
    pub(crate) fn fragments(&self) -> impl Iterator<Item = &String> {
        self.inputs.difference(&self.resources)
    }

    pub(crate) fn directory(&self) -> &str {
        split_path(&self.file).0
    }
}

struct ReferenceScanner<'t> {
    tree: &'t FileTree,
    generated: &'t BTreeMap<String, String>,
    result: Kustomization,
    visited: HashSet<(String, String)>,
    /// Texts to scan, each with the directory that its references are relative to.
    pending: Vec<(Source, String)>,
}

impl ReferenceScanner<'_> {
    fn add_file(&mut self, path: String, directory: &str, role: FileRole) {
        match role {
            FileRole::Kustomization | FileRole::Plugin => {
                let directory =
                    if role == FileRole::Plugin { directory } else { split_path(&path).0 };
                if self.visited.insert((path.clone(), directory.to_owned())) {
                    let generated = self.generated.get(&path).cloned();
                    let text = generated.unwrap_or_else(|| self.tree.read_lossy(&path));
                    self.pending.push((Source::new(&path, text), directory.to_owned()));
                    let names = KUSTOMIZATION_FILE_NAMES
                        .iter()
                        .filter_map(|name| join_path(directory, name));
                    let files: Vec<String> =
                        names.filter(|file| self.tree.contains(file)).collect();
                    if files.len() > 1 {
                        self.result.problems.push(RenderError::SeveralKustomizations(path.clone()));
                        self.result.inputs.extend(files);
                    }
                }
            }
            FileRole::Resource => {
                self.result.resources.insert(path.clone());
            }
            FileRole::Patch | FileRole::Data | FileRole::Secret => {}
        }
        *self.result.is_secret.entry(path.clone()).or_insert(true) &= role == FileRole::Secret;
        self.result.inputs.insert(path);
    }

    fn scan_source(&mut self, source: &Source, directory: &str) {
        for document in yaml::read(source.text()) {
            if let Some(problem) = document.problems.iter().find(|problem| problem.kind.rejects()) {
                self.result
                    .problems
                    .push(RenderError::InvalidYaml(source.place_of(problem.span.start)));
                continue;
            }
            let tree = &document.tree;
            let mut objects: Vec<NodeId> = tree.root().into_iter().collect();
            while let Some(object) = objects.pop() {
                objects.extend(select_nodes(tree, object, &["items"]));
                self.result.may_copy_secrets |= may_copy_secret(tree, object);
                for (field, role) in REFERENCE_FIELDS {
                    for node in select_nodes(tree, object, field) {
                        if let NodeValue::String(text) = tree.value(node) {
                            // Generators accept `key=path`.
                            let path = match text.split_once('=') {
                                Some((_, path)) if field.ends_with(&["files"]) => path,
                                _ => text,
                            };
                            self.follow(path, source, directory, *role);
                        }
                    }
                }
            }
        }
    }

    fn follow(&mut self, reference: &str, source: &Source, directory: &str, role: FileRole) {
        let is_inline = reference.trim().contains('\n') || reference.starts_with('{');
        self.result.has_ambiguous_reference |=
            is_inline && (reference.starts_with('/') || reference.contains("/.."));
        if is_inline && role == FileRole::Plugin {
            self.pending.push((Source::new(source.name(), reference), directory.to_owned()));
        } else if !(reference.is_empty() || is_inline && role == FileRole::Patch)
            && let Err(problem) = self.follow_path(reference, directory, role)
        {
            self.result.problems.push(problem);
        }
    }

    fn follow_path(
        &mut self,
        reference: &str,
        directory: &str,
        role: FileRole,
    ) -> Result<(), RenderError> {
        let outside = || RenderError::OutsideRepository(reference.to_owned());
        let lowercase = reference.to_lowercase();
        if lowercase.contains("file://") {
            return Err(outside());
        }
        let is_data = matches!(role, FileRole::Data | FileRole::Secret);
        if lowercase.contains(':') || !is_data && is_remote_reference(reference) {
            return Err(RenderError::Remote(reference.to_owned()));
        }
        let path = join_path(directory, reference).ok_or_else(outside)?;
        if self.tree.contains(&path) || self.generated.contains_key(&path) {
            self.result.reads_outer_files |= !is_within(&path, directory);
            self.add_file(path, directory, role);
            return Ok(());
        }
        let Some(file) = Kustomization::find(self.tree, &path) else {
            return Err(RenderError::Missing(path));
        };
        self.result.is_circular |= file == self.result.file;
        self.add_file(file, directory, FileRole::Kustomization);
        match role {
            FileRole::Plugin => Err(RenderError::GeneratedPlugin(path)),
            _ => Ok(()),
        }
    }
}

/// Returns whether `object` has a replacement or a variable whose source may be a Secret.
fn may_copy_secret(tree: &Tree<'_>, object: NodeId) -> bool {
    let names_other_kind = |kind: &NodeId| matches!(tree.value(*kind), NodeValue::String(name) if !["", "Secret"].contains(&name));
    [("replacements", "source"), ("vars", "objref")].into_iter().any(|(list, source)| {
        let mut entries = select_nodes(tree, object, &[list]).into_iter();
        entries
            .any(|entry| !select_nodes(tree, entry, &[source, "kind"]).iter().any(names_other_kind))
    })
}

/// Returns whether Kustomize takes a resource for a URL or a git address.
pub(crate) fn is_remote_reference(reference: &str) -> bool {
    let host = reference.split('/').next().unwrap_or_default();
    reference.contains(':') || host.contains('@') || host.to_lowercase().starts_with("github.com")
}

/// Returns the nodes at `field`, flattening lists. Like Kustomize, it ignores the case of keys.
fn select_nodes(tree: &Tree<'_>, node: NodeId, field: &[&str]) -> Vec<NodeId> {
    if tree.value(node) == NodeValue::Sequence {
        return tree.items(node).iter().flat_map(|item| select_nodes(tree, *item, field)).collect();
    }
    let Some((key, rest)) = field.split_first() else {
        return vec![node];
    };
    let entries = tree.entries(node).chain(tree.replaced(node));
    entries
        .filter(|entry| tree.key(entry.key).to_uppercase().to_lowercase() == *key)
        .flat_map(|entry| select_nodes(tree, entry.value, rest))
        .collect()
}
