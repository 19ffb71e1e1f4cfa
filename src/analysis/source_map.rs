//! Traces a value in rendered output back to the base, patch or values file that it came from.
//!
//! Helm and Kustomize do not record this. A value is therefore traced only if exactly one scalar in
//! the renderer's inputs can be its origin.

use std::collections::{HashMap, HashSet};

use crate::analysis::embedded::{MANAGED_PROFILE, string_field};
use crate::base::finding::{Finding, Label};
use crate::base::source::{Embedding, FileId, Place, Sources, Span};
use crate::base::yaml::{self, NodeId, NodeValue, Tree, TreeStep, YamlDocument};

/// A value that occurs more often than this is not traced, which keeps the search linear.
const MAX_CANDIDATES: usize = 256;
/// Shorter values are too common to be recognized under a different key.
const MIN_DISTINCTIVE_LENGTH: usize = 6;

pub(crate) struct SourceMap<'s> {
    sources: &'s Sources,
    /// The most recently parsed rendered file. Findings are ordered by file.
    rendered: Option<(FileId, Vec<YamlDocument<'s>>)>,
    /// One index for each input list and kind of object. The list can be long and is shared between
    /// sources, so its address serves as the cache key.
    indexes: HashMap<(usize, String), ScalarIndex<'s>>,
    /// The parsed files that contain inline manifests.
    wrappers: HashMap<FileId, Vec<YamlDocument<'s>>>,
}

impl<'s> SourceMap<'s> {
    pub(crate) fn new(sources: &'s Sources) -> Self {
        Self {
            sources,
            rendered: None,
            indexes: HashMap::new(),
            wrappers: HashMap::new(),
        }
    }

    /// Moves a finding in rendered text to its origin, or else adds the source as a related location.
    pub(crate) fn relocate(&mut self, finding: &mut Finding) {
        for label in &mut finding.related {
            label.place = self.trace(label.place).unwrap_or(label.place);
        }
        if let Some(cause) = &mut finding.cause {
            cause.place = self.trace(cause.place).unwrap_or(cause.place);
        }
        let Some(inputs) = self.sources.get(finding.place.file).rendered_from() else {
            return;
        };
        finding.fix = None;
        match self.trace(finding.place) {
            Some(origin) => finding.place = origin,
            None => finding.related.extend(inputs.first().map(|file| Label {
                place: Place {
                    file: *file,
                    span: Span::at(0),
                },
                text: "rendered from this file".to_owned(),
            })),
        }
    }

    /// Returns the origin of a rendered key or value, if it is certain.
    pub(crate) fn trace(&mut self, place: Place) -> Option<Place> {
        let source = self.sources.get(place.file);
        let inputs = source.rendered_from().filter(|inputs| !inputs.is_empty())?;
        self.rendered.take_if(|(file, _)| *file != place.file);
        let (_, documents) = self
            .rendered
            .get_or_insert_with(|| (place.file, yaml::read(source.text())));
        let tree = &documents
            .iter()
            .rfind(|document| document.span.start <= place.span.start)?
            .tree;
        match source.embedding {
            Some(Embedding::Text) => return None,
            Some(Embedding::Inline(Place { file, span })) => {
                let text = self.sources.get(file).text();
                let wrapper = self
                    .wrappers
                    .entry(file)
                    .or_insert_with(|| yaml::read(text));
                let origin = Place {
                    file,
                    span: locate_in_wrapper(tree, place.span, wrapper, span)?,
                };
                return self.trace(origin).or(Some(origin));
            }
            None => {}
        }
        let (kind, name) = object_identity(tree)?;
        let scalar = ScalarContext::at(tree, place.span.start)?;
        let index = self
            .indexes
            .entry((inputs.as_ptr().addr(), kind.to_owned()));
        index
            .or_insert_with(|| ScalarIndex::new(self.sources, inputs, kind))
            .find_origin(name, &scalar)
    }
}

/// Maps a span in an extracted manifest to the same field of the object at `object` in its wrapper.
/// A field that the wrapper lacks maps to the nearest enclosing key.
fn locate_in_wrapper(
    extracted: &Tree<'_>,
    span: Span,
    wrapper: &[YamlDocument<'_>],
    object: Span,
) -> Option<Span> {
    let following = wrapper.partition_point(|document| document.span.start <= object.start);
    let tree = &wrapper.get(following.checked_sub(1)?)?.tree;
    let mut node = tree.root()?;
    for step in tree.way_to(object.start) {
        if tree.span(node) == object {
            break;
        }
        node = match step {
            TreeStep::Key(key) => tree.get(node, tree.key(key))?.value,
            TreeStep::Item(_, item) => item,
        };
    }
    let is_managed = string_field(tree, node, "kind") == Some(MANAGED_PROFILE);
    let mut nearest_key = tree.span(tree.get(node, "kind")?.key);
    for (depth, step) in extracted.way_to(span.start).into_iter().enumerate() {
        let next = match step {
            TreeStep::Item(index, _) => tree.items(node).get(index).copied(),
            TreeStep::Key(key) => {
                let mut entry = tree.get(node, extracted.key(key));
                if is_managed && depth == 0 && extracted.key(key) == "spec" {
                    entry = tree.get(entry?.value, "cloudProfile");
                }
                nearest_key = entry.map_or(nearest_key, |entry| tree.span(entry.key));
                entry
                    .map(|entry| entry.value)
                    .filter(|_| extracted.span(key).start != span.start)
            }
        };
        let Some(next) = next else {
            return Some(nearest_key);
        };
        node = next;
    }
    Some(tree.span(node))
}

fn object_identity<'t>(tree: &'t Tree<'_>) -> Option<(&'t str, &'t str)> {
    let root = tree.root()?;
    let name = tree.get(tree.get(root, "metadata")?.value, "name")?;
    Some((
        tree.key(tree.get(root, "kind")?.value),
        tree.key(name.value),
    ))
}

/// A key or scalar value, with what distinguishes it from equal ones.
struct ScalarContext<'t> {
    text: &'t str,
    is_key: bool,
    /// The nearest enclosing key.
    parent_key: &'t str,
    /// The names or versions of the enclosing list items.
    items: Vec<&'t str>,
}

impl<'t> ScalarContext<'t> {
    fn at(tree: &'t Tree<'_>, offset: u32) -> Option<Self> {
        let mut context = Self {
            text: "",
            is_key: false,
            parent_key: "",
            items: Vec::new(),
        };
        let mut node = tree.root()?;
        for step in tree.way_to(offset) {
            match step {
                TreeStep::Key(key) if offset < tree.span(key).end => {
                    (node, context.is_key) = (key, true);
                }
                TreeStep::Key(key) => {
                    context.parent_key = tree.key(key);
                    node = tree.get(node, context.parent_key)?.value;
                }
                TreeStep::Item(_, item) => {
                    node = item;
                    let identity = tree.get(item, "name").or_else(|| tree.get(item, "version"));
                    context
                        .items
                        .extend(identity.map(|entry| tree.key(entry.value)));
                }
            }
        }
        context.text = scalar_text(tree, node)?;
        Some(context)
    }
}

fn scalar_text<'t>(tree: &'t Tree<'_>, node: NodeId) -> Option<&'t str> {
    match tree.value(node) {
        NodeValue::String(text) if tree.target(node) == node => Some(text),
        _ => None,
    }
}

/// The strings in a renderer's inputs that can end up in objects of one kind.
#[derive(Default)]
struct ScalarIndex<'s> {
    documents: Vec<(FileId, YamlDocument<'s>)>,
    /// Document numbers and spans by object name and text. The name is empty outside manifests.
    occurrences: HashMap<(String, String), Vec<(usize, Span)>>,
    /// The words in templates and inline patches, whose structure is unknown.
    opaque_words: HashSet<String>,
}

impl<'s> ScalarIndex<'s> {
    fn new(sources: &'s Sources, inputs: &[FileId], kind: &str) -> Self {
        let mut index = Self::default();
        for file in inputs {
            let text = sources.get(*file).text();
            let mut kinds = text
                .lines()
                .filter_map(|line| line.strip_prefix("kind: "))
                .peekable();
            if kind != "Shoot" && kinds.peek().is_some() && kinds.all(|kind| kind == "Shoot") {
                continue;
            }
            if text.contains("{{") {
                index.add_opaque(text);
            } else {
                for document in yaml::read(text) {
                    index.add_document(*file, document, kind);
                }
            }
        }
        index
    }

    fn add_opaque(&mut self, text: &str) {
        let words = text
            .split(|character: char| character.is_whitespace() || "\"',[]{}".contains(character));
        self.opaque_words
            .extend(words.map(|word| word.trim_end_matches(':').to_owned()));
    }

    fn add_document(&mut self, file: FileId, document: YamlDocument<'s>, kind: &str) {
        let tree = &document.tree;
        // The values and variables of a Flux object can end up in any object.
        let identity = object_identity(tree)
            .filter(|(kind, _)| !matches!(*kind, "HelmRelease" | "Kustomization"));
        let (own_kind, name) = identity.unwrap_or((kind, ""));
        for node in tree.ids() {
            match scalar_text(tree, node) {
                Some(text) if text.contains('\n') => self.add_opaque(text),
                Some(text) if own_kind == kind => {
                    let occurrences = self.occurrences.entry((name.to_owned(), text.to_owned()));
                    occurrences
                        .or_default()
                        .push((self.documents.len(), tree.span(node)));
                }
                _ => {}
            }
        }
        self.documents.push((file, document));
    }

    fn find_origin(&self, name: &str, rendered: &ScalarContext<'_>) -> Option<Place> {
        let lists = [name, ""].map(|name| {
            self.occurrences
                .get(&(name.to_owned(), rendered.text.to_owned()))
                .map_or(&[][..], Vec::as_slice)
        });
        let count = lists[0].len() + lists[1].len();
        if count > MAX_CANDIDATES || self.opaque_words.contains(rendered.text) {
            return None;
        }
        let is_distinctive =
            count == 1 && !rendered.is_key && rendered.text.len() >= MIN_DISTINCTIVE_LENGTH;
        let mut origins = lists.into_iter().flatten().filter_map(|&(number, span)| {
            let (file, document) = &self.documents[number];
            let candidate = ScalarContext::at(&document.tree, span.start)?;
            // A JSON patch has its payload under `value`.
            let has_same_key =
                candidate.parent_key == rendered.parent_key || candidate.parent_key == "value";
            let is_possible = candidate.is_key == rendered.is_key
                && (has_same_key || is_distinctive)
                && candidate
                    .items
                    .iter()
                    .all(|item| rendered.items.contains(item));
            is_possible.then_some(Place { file: *file, span })
        });
        origins.next().filter(|_| origins.next().is_none())
    }
}
