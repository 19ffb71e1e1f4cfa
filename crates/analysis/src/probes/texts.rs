//! Finds the YAML that a renderer parses in a file of the user: the whole file, a field of an
//! object, or a string. Later steps need not know which it is.

use std::cell::OnceCell;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::rendering::{DataExtent, DataFile, TextSelector};
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml::{NodeId, NodeKind, Tree, YamlDocument};

use crate::embedded::string_field;
use crate::landscape::kustomize::is_kustomization;

/// The fields of a kustomization that have inline patches.
const INLINE_PATCHES: [&[&str]; 3] = [
    &["patches", "*", "patch"],
    &["patchesJson6902", "*", "patch"],
    &["patchesStrategicMerge", "*"],
];

/// Values, a patch or a base. Its spans are those of the file.
#[derive(Clone, Copy)]
pub struct DataText<'t> {
    pub data: &'t DataFile,
    pub document: &'t YamlDocument<'t>,
    pub root: NodeId,
    /// Whether Helm reads it, and not Kustomize.
    pub is_values: bool,
    /// Whether it is in a string.
    pub is_embedded: bool,
}

impl DataText<'_> {
    /// Whether a probe may edit it. The other inputs of Kustomize can name files and URLs, which were
    /// checked as they are written.
    pub(super) fn is_editable(&self) -> bool {
        let tree = &self.document.tree;
        let is_operation =
            |item: &NodeId| tree.get(*item, "op").is_some() && tree.get(*item, "kind").is_none();
        let items = tree.items(self.root);
        self.document.readable()
            && (self.is_values
                || !items.is_empty() && items.iter().all(is_operation)
                || is_object_at(tree, self.root))
    }

    pub(super) fn is_merge_patch(&self) -> bool {
        !self.is_values && self.document.tree.items(self.root).is_empty()
    }
}

/// A file, and the strings in it, parsed as YAML.
pub struct ParsedData<'s> {
    pub data: &'s DataFile,
    /// Which renderer gets the file.
    is_helm: bool,
    source: &'s Source,
    documents: Vec<YamlDocument<'s>>,
    blocks: OnceCell<Vec<YamlDocument<'s>>>,
}

pub fn parse_data<'s>(
    files: &'s [DataFile],
    is_helm: bool,
    sources: &'s Sources,
) -> Vec<ParsedData<'s>> {
    let parse = |data: &'s DataFile| {
        let source = sources.get(data.file);
        let documents = source.read_documents();
        ParsedData { data, is_helm, source, documents, blocks: OnceCell::new() }
    };
    files.iter().map(parse).collect()
}

impl<'s> ParsedData<'s> {
    pub(super) fn list_documents(&self) -> impl Iterator<Item = DataText<'_>> {
        self.documents.iter().filter_map(|document| self.read_whole(document))
    }

    fn read_whole<'t>(&'t self, document: &'t YamlDocument<'t>) -> Option<DataText<'t>> {
        let root = document.tree.root()?;
        Some(DataText { data: self.data, document, root, is_values: false, is_embedded: false })
    }

    /// Whether Kustomize reads it as a kustomization.
    fn is_built(&self) -> bool {
        !self.is_helm && is_kustomization(self.source.path())
    }

    pub fn list_texts(&self) -> Vec<DataText<'_>> {
        let mut texts = Vec::new();
        for whole in self.list_documents() {
            if self.data.extent != DataExtent::Parts {
                texts.push(DataText { is_values: self.is_helm, ..whole });
            }
            for path in INLINE_PATCHES.into_iter().filter(|_| self.is_built()) {
                self.collect(whole, path, &mut texts);
            }
            self.collect_selected(whole, &mut texts);
        }
        // An inline patch can set the values of a release.
        if !self.data.selectors.is_empty() {
            for block in self.read_blocks().iter().filter_map(|block| self.read_whole(block)) {
                self.collect_selected(DataText { is_embedded: true, ..block }, &mut texts);
            }
        }
        texts
    }

    /// Lists the kustomizations and deployer objects that the parser has found a problem in. They
    /// configure the render, and are no data themselves.
    pub(super) fn list_faulty_settings(&self) -> impl Iterator<Item = DataText<'_>> {
        self.list_documents().filter(|text| {
            !text.document.problems.is_empty()
                && text.document.readable()
                && (is_kustomization(self.source.path()) || list_selected(*text).next().is_some())
        })
    }

    /// Lists the maps that have a patch and its target, in a deployer's object or in a kustomization.
    pub(super) fn list_patch_entries(&self) -> Vec<DataText<'_>> {
        let mut entries = Vec::new();
        for object in self.list_documents() {
            let mut paths: Vec<Vec<&str>> =
                list_selected(object).filter(|selector| selector.is_patch).map(list_keys).collect();
            if self.is_built() && self.data.extent == DataExtent::Input {
                paths.extend(INLINE_PATCHES.map(Vec::from));
            }
            for path in paths {
                if let Some(entry) = path.strip_suffix(&["patch"]) {
                    self.collect(object, entry, &mut entries);
                }
            }
        }
        entries
    }

    fn collect_selected<'t>(&'t self, object: DataText<'t>, texts: &mut Vec<DataText<'t>>) {
        for selector in list_selected(object) {
            let path = list_keys(selector);
            self.collect(DataText { is_values: !selector.is_patch, ..object }, &path, texts);
        }
    }

    /// Follows a path from the root of `text`.
    fn collect<'t>(&'t self, text: DataText<'t>, path: &[&str], texts: &mut Vec<DataText<'t>>) {
        let tree = &text.document.tree;
        match path {
            ["*", rest @ ..] => {
                for &root in tree.items(text.root) {
                    self.collect(DataText { root, ..text }, rest, texts);
                }
            }
            [key, rest @ ..] => {
                if let Some(entry) = tree.get(text.root, key) {
                    self.collect(DataText { root: entry.value, ..text }, rest, texts);
                }
            }
            [] if matches!(tree.node(text.root).kind, NodeKind::Alias(_)) => {}
            [] if tree.is_collection(text.root) => texts.push(text),
            [] if text.is_embedded || tree.find_block(text.root).is_none() => {}
            [] => {
                let span = tree.span(text.root);
                let blocks = self.read_blocks();
                let next = blocks.partition_point(|block| block.span.end <= span.start);
                if let Some(document) = blocks.get(next)
                    && let Some(root) = document.tree.root()
                    && span.range().contains(&document.tree.span(root).range().start)
                {
                    texts.push(DataText { document, root, is_embedded: true, ..text });
                }
            }
        }
    }

    fn read_blocks(&self) -> &[YamlDocument<'s>] {
        self.blocks.get_or_init(|| self.source.blocks().read_documents())
    }
}

/// Lists the selectors of a file that apply to one of its objects.
fn list_selected(object: DataText<'_>) -> impl Iterator<Item = &TextSelector> {
    let tree = &object.document.tree;
    object.data.selectors.iter().filter(move |selector| {
        let name = tree.follow(object.root, &["metadata", "name"]).map(|name| tree.key(name));
        string_field(tree, object.root, "kind") == Some(&selector.kind)
            && name.is_none_or(|name| selector.name.contains(name))
    })
}

fn list_keys(selector: &TextSelector) -> Vec<&str> {
    selector.path.iter().map(String::as_str).collect()
}

/// Whether a document is a profile or a Shoot, a patch of one, or a `List`.
pub(super) fn is_object(tree: &Tree<'_>) -> bool {
    tree.root().is_some_and(|root| is_object_at(tree, root))
}

fn is_object_at(tree: &Tree<'_>, node: NodeId) -> bool {
    let has_kind =
        |node| string_field(tree, node, "kind").and_then(ObjectKind::from_name).is_some();
    match tree.get(node, "items") {
        Some(items) => tree.items(items.value).iter().copied().all(has_kind),
        None => has_kind(node),
    }
}
