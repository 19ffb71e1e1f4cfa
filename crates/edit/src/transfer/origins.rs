//! Finds the collections in source files that a rendered one may come from, by the guesses for its
//! keys and values.

use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap, VecDeque};

use cpcap_analysis::source_map::{EditedInputs, Guess, RenderedValue};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::FileId;
use cpcap_base::yaml::{Location, NodeId, Tree};

use super::changes::{Change, Operation, Step, identity_node, index_members};
use super::documents::SourceDocument;

/// How many origins of a collection are kept for finding those of its members.
const MAX_ORIGINS: usize = 32;
/// How many keys and values of a collection are looked up, from the outside in.
const MAX_SAMPLES: usize = 32;

/// A node of a source document that may be the origin of a rendered one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Origin {
    pub document: usize,
    pub node: NodeId,
}

/// A source file, with its current text, and that text without template expressions.
pub(super) type MaskedFile<'t> = (FileId, &'t str, String);

pub(super) struct OriginFinder<'t> {
    pub documents: Vec<SourceDocument<'t>>,
    inputs: EditedInputs,
    /// The origins of rendered collections. All belong to one rendered document.
    collections: RefCell<HashMap<NodeId, Vec<Origin>>>,
}

impl<'t> OriginFinder<'t> {
    pub(super) fn new(files: &'t [MaskedFile<'t>]) -> Self {
        let parse = |(file, text, masked): &'t MaskedFile<'t>| {
            SourceDocument::parse_all(*file, text, masked)
        };
        let inputs = EditedInputs::new(files.iter().map(|(file, text, _)| (*file, *text)));
        Self {
            documents: files.iter().flat_map(parse).collect(),
            inputs,
            collections: RefCell::default(),
        }
    }

    /// Returns the origins of the changed collection, most likely first.
    pub(super) fn list_origins(&self, change: &Change<'_>) -> Vec<Origin> {
        self.list_collections(change.current, &change.ancestors)
    }

    /// Returns the origins of a rendered scalar, most likely first.
    pub(super) fn list_scalars(&self, tree: &Tree<'_>, node: NodeId) -> Vec<Origin> {
        let scalars = self.look_up(tree, node).into_iter();
        scalars.map(|(_, document, scalar)| Origin { document, node: scalar.node }).collect()
    }

    /// Returns the most likely position of the changed key or item, or of the nearest collection around it.
    pub(super) fn best_location(&self, change: &Change<'_>) -> Option<(FileId, u32)> {
        let mut ancestors = change.ancestors.clone();
        if let (Operation::Delete(name), Some((_, list))) = (&change.operation, ancestors.last()) {
            let (_, item) = *index_members(change.current, *list).get(name)?;
            ancestors.push((Step::Item(*name), item));
        }
        let mut depths = (1..=ancestors.len()).rev();
        let (depth, origin) = depths.find_map(|depth| {
            Some((depth, *self.list_collections(change.current, &ancestors[..depth]).first()?))
        })?;
        let document = &self.documents[origin.document];
        let field = change.field().filter(|_| depth == ancestors.len());
        let entry = field.and_then(|key| document.tree().get(origin.node, key));
        let start = document.tree().span(entry.map_or(origin.node, |entry| entry.key)).start;
        Some((document.file, document.offset + start))
    }

    /// Returns each guess with the position of its document.
    fn look_up(&self, tree: &Tree<'_>, node: NodeId) -> Vec<(Guess, usize, Location)> {
        let Some(value) = RenderedValue::for_node(tree, node) else { return Vec::new() };
        let locate = |guess: Guess| {
            let mut documents = self.documents.iter().enumerate();
            documents
                .find_map(|(index, document)| Some((guess, index, document.locate(guess.place)?)))
        };
        self.inputs.list_guesses(&value).into_iter().filter_map(locate).collect()
    }

    /// The more of the rendered keys and values a candidate has, the earlier it comes.
    fn list_collections(&self, tree: &Tree<'_>, ancestors: &[(Step<'_>, NodeId)]) -> Vec<Origin> {
        let Some((&(step, node), parents)) = ancestors.split_last() else {
            return Vec::new();
        };
        if let Some(known) = self.collections.borrow().get(&node) {
            return known.clone();
        }
        let mut origins = Vec::new();
        for parent in self.list_collections(tree, parents) {
            let source = self.documents[parent.document].tree();
            let child = follow_step(source, parent.node, step).map(|child| source.target(child));
            // A deployer may substitute the name of an item.
            let computed = source.items(parent.node).iter().copied().filter(|item| {
                identity_node(source, *item).is_some_and(|name| source.key(name).contains("${"))
            });
            origins.extend(child.into_iter().chain(computed).map(|node| Origin { node, ..parent }));
        }
        origins.extend(self.list_by_names(tree, step, node));
        let mut counts = HashMap::new();
        origins.retain(|origin| {
            self.documents[origin.document].tree().is_collection(origin.node)
                && counts.insert(*origin, 0).is_none()
        });
        for sample in list_samples(tree, node) {
            for origin in self.list_holders(tree, sample) {
                counts.entry(origin).and_modify(|count| *count += 1);
            }
        }
        origins.stable_sort_by_key(|origin| Reverse(counts[origin]));
        origins.truncate(MAX_ORIGINS);
        self.collections.borrow_mut().insert(node, origins.clone());
        origins
    }

    /// Lists the source items that have the name of a rendered item, or else the collections that
    /// have one of its members.
    fn list_by_names(&self, tree: &Tree<'_>, step: Step<'_>, node: NodeId) -> Vec<Origin> {
        let is_item = matches!(step, Step::Item(_));
        let names: Vec<NodeId> = if is_item {
            Vec::from_iter(identity_node(tree, node))
        } else {
            let items = tree.items(node).iter().filter_map(|item| identity_node(tree, *item));
            tree.entries(node).map(|entry| entry.key).chain(items).take(MAX_SAMPLES).collect()
        };
        let mut found: Vec<_> =
            names.into_iter().flat_map(|name| self.look_up(tree, name)).collect();
        found.stable_sort_by_key(|(guess, ..)| Reverse(guess.rank(false)));
        let mut origins = Vec::new();
        for (_, document, scalar) in found {
            let source = self.documents[document].tree();
            // A name is a key, a field of its item, or the item itself.
            let mut outwards = scalar.collections.iter().copied().peekable();
            let item = scalar.value.or_else(|| {
                outwards.next_if(|map| identity_node(source, *map) == Some(scalar.node))
            });
            let node = if is_item { item } else { outwards.next() };
            origins.extend(node.map(|node| Origin { document, node: source.target(node) }));
        }
        origins
    }

    /// Lists the source collections that have a plausible origin of a rendered scalar, each once.
    fn list_holders(&self, tree: &Tree<'_>, scalar: NodeId) -> BTreeSet<Origin> {
        let mut holders = BTreeSet::new();
        for (guess, document, Location { collections, .. }) in self.look_up(tree, scalar) {
            if guess.is_plausible() {
                holders.extend(collections.into_iter().map(|node| Origin { document, node }));
            }
        }
        holders
    }
}

/// Lists the outermost keys and values of a collection.
fn list_samples(tree: &Tree<'_>, collection: NodeId) -> Vec<NodeId> {
    let mut samples = Vec::new();
    let mut pending = VecDeque::from([collection]);
    while samples.len() < MAX_SAMPLES
        && let Some(node) = pending.pop_front()
    {
        if tree.is_collection(node) {
            let entries = tree.entries(node).flat_map(|entry| [entry.key, entry.value]);
            pending.extend(entries.chain(tree.items(node).iter().copied()).take(MAX_SAMPLES));
        } else {
            samples.push(node);
        }
    }
    samples
}

pub(super) fn follow_step(tree: &Tree<'_>, parent: NodeId, step: Step<'_>) -> Option<NodeId> {
    match step {
        Step::Root => None,
        Step::Key(key) => tree.get(parent, key).map(|entry| entry.value),
        Step::Index(index) => tree.items(parent).get(index).copied(),
        Step::Item((name, earlier)) => {
            let is_named = |item: &&NodeId| {
                identity_node(tree, **item).is_some_and(|node| tree.key(node) == name)
            };
            let listed = tree.items(parent).iter().filter(is_named).nth(earlier);
            listed.copied().or_else(|| Some(tree.get(parent, name)?.value))
        }
    }
}
