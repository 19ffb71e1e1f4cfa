//! Ranks the collections in source files by how much they resemble one in the rendered output.

use std::cell::OnceCell;
use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use crate::analysis::source_map::{RenderedValue, SourceIndex};
use crate::base::sort::StableSort as _;
use crate::base::source::{FileId, Span};
use crate::base::yaml::{self, NodeId, NodeKind, NodeValue, Style, Tree, YamlDocument};
use crate::edit::layout::SourceLayout;
use crate::edit::transfer::changes::{
    Change, Identity, Operation, Step, identify_items, identity_node,
};

/// How many origins of a collection are kept for ranking its members.
const MAX_ORIGINS: usize = 32;
/// The share of its parent's score that a collection inherits.
const PARENT_WEIGHT: f64 = 0.5;
/// The weight of the enclosing keys and names, which mostly decide between similar contents.
const CONTEXT_WEIGHT: f64 = 0.025;

/// A document of a source file, or of a block scalar in it, such as an inline Kustomize patch.
pub(super) struct SourceDocument<'t> {
    pub file: FileId,
    /// The offset of the parsed text in the file.
    pub offset: u32,
    text: &'t str,
    document: YamlDocument<'t>,
    file_text: &'t str,
    /// The index of `file_text`, which all its documents share.
    index: Rc<OnceCell<SourceIndex>>,
}

impl<'t> SourceDocument<'t> {
    /// `masked` is the result of [`yaml::mask_expressions`] for `text`.
    pub(crate) fn parse_all(file: FileId, text: &'t str, masked: &'t str) -> Vec<Self> {
        let file_text = text;
        let index = &Rc::new(OnceCell::new());
        let parse = |text: &'t str, masked: &'t str, offset: u32| {
            let documents = yaml::read(masked).into_iter().filter(YamlDocument::readable);
            documents.map(move |document| Self {
                file,
                offset,
                text,
                document,
                file_text,
                index: Rc::clone(index),
            })
        };
        let mut documents: Vec<Self> = parse(text, masked, 0).collect();
        let mut blocks = Vec::new();
        for source in &documents {
            let layout = source.layout();
            for node in layout.tree.ids() {
                if let NodeKind::Scalar { style: Style::Literal, .. } = layout.tree.node(node).kind
                {
                    blocks.push(layout.block_scalar_content(node));
                }
            }
        }
        for block in blocks {
            documents.extend(parse(
                text.get(block.range()).unwrap_or_default(),
                masked.get(block.range()).unwrap_or_default(),
                block.start,
            ));
        }
        documents
    }

    /// Converts a span of this document, which may be inside a block scalar, to one of its file.
    pub(crate) fn to_file_span(&self, span: Span) -> Span {
        Span { start: span.start + self.offset, end: span.end + self.offset }
    }

    /// Rates how well the keys and names around `node` fit those around a rendered value.
    pub(crate) fn rate_context(&self, node: NodeId, rendered: Option<&RenderedValue<'_>>) -> i32 {
        let index = self.index.get_or_init(|| SourceIndex::without_changes(self.file_text));
        let span = self.to_file_span(self.tree().span(node));
        rendered.map_or(0, |rendered| index.rate_value_at(span, rendered))
    }

    /// Whether the lines of a node have a template expression.
    pub(crate) fn has_expression(&self, node: NodeId) -> bool {
        let span = self.tree().span(node).range();
        let rest = self.text.get(span.end..).unwrap_or_default().lines().next();
        self.text.get(span).into_iter().chain(rest).any(|text| text.contains("{{"))
    }

    pub(crate) fn layout(&self) -> SourceLayout<'_> {
        SourceLayout::for_document(self.text, &self.document)
    }

    pub(crate) fn tree(&self) -> &Tree<'_> {
        &self.document.tree
    }
}

/// A collection in a source file that may be the origin of a rendered one.
#[derive(Clone, Copy)]
pub(super) struct Origin {
    pub document: usize,
    pub node: NodeId,
    pub score: f64,
}

/// Returns the source's counterparts of list items, with their indices. Helm values may hold a list
/// as a map from names to items.
pub(super) fn index_members<'t>(
    tree: &'t Tree<'t>,
    collection: NodeId,
) -> BTreeMap<Identity<'t>, (usize, NodeId)> {
    let items = tree.items(collection);
    let listed = identify_items(tree, collection).into_iter();
    let keyed = tree.entries(collection).enumerate();
    listed
        .map(|(name, index)| (name, (index, items[index])))
        .chain(keyed.map(|(index, entry)| ((tree.key(entry.key), 0), (index, entry.value))))
        .collect()
}

/// Returns the share of a node's content that `other` has in the same place, from 0 to 1.
pub(super) fn compute_similarity(
    (tree, node): (&Tree<'_>, NodeId),
    (other_tree, other): (&Tree<'_>, NodeId),
) -> f64 {
    let pairs: Vec<(NodeId, Option<NodeId>)> = match tree.value(node) {
        NodeValue::Mapping => tree
            .entries(node)
            .map(|entry| {
                let counterpart = other_tree.get(other, tree.key(entry.key));
                (entry.value, counterpart.map(|entry| entry.value))
            })
            .collect(),
        NodeValue::Sequence => {
            let items = tree.items(node);
            let named = index_members(other_tree, other);
            let mut counterparts: Vec<_> =
                (0..items.len()).map(|index| other_tree.items(other).get(index).copied()).collect();
            for (name, index) in identify_items(tree, node) {
                counterparts[index] = named.get(&name).map(|(_, item)| *item);
            }
            items.iter().copied().zip(counterparts).collect()
        }
        _ => return f64::from(u8::from(tree.key(node) == other_tree.key(other))),
    };
    let mut sum = 0.0;
    let mut count = 0.0_f64;
    for (child, counterpart) in pairs {
        // A counterpart with different content is better than none.
        sum += counterpart.map_or(0.0, |counterpart| {
            0.25 + 0.75 * compute_similarity((tree, child), (other_tree, counterpart))
        });
        count += 1.0;
    }
    sum / count.max(1.0)
}

/// Collections by document index.
type Occurrences<'t> = HashMap<&'t str, Vec<(usize, NodeId)>>;

pub(super) struct OriginIndex<'t> {
    documents: &'t [SourceDocument<'t>],
    /// The collections that have a key or an item with a given name.
    containers: Occurrences<'t>,
    /// The maps that have a given name, or are stored under it.
    items: Occurrences<'t>,
    /// The ranked origins of rendered collections. All belong to one rendered document.
    ranked: HashMap<NodeId, Vec<Origin>>,
}

impl<'t> OriginIndex<'t> {
    pub(crate) fn new(documents: &'t [SourceDocument<'t>]) -> Self {
        let mut containers = Occurrences::new();
        let mut items = Occurrences::new();
        for (number, document) in documents.iter().enumerate() {
            let tree = document.tree();
            let collections = tree.ids().filter(|node| tree.is_collection(*node));
            for node in collections.filter(|node| tree.target(*node) == *node) {
                for ((name, _), (_, member)) in index_members(tree, node) {
                    containers.entry(name).or_default().push((number, node));
                    if tree.value(member) == NodeValue::Mapping {
                        items.entry(name).or_default().push((number, member));
                    }
                }
                if let Some(name) = identity_node(tree, node) {
                    items.entry(tree.key(name)).or_default().push((number, node));
                }
            }
        }
        Self { documents, containers, items, ranked: HashMap::new() }
    }

    /// Returns the origins of the changed collection, most likely first.
    pub(crate) fn origins(&mut self, change: &Change<'_>) -> Vec<Origin> {
        self.rank(change.current, &change.ancestors)
    }

    /// Returns the most likely position of the changed item, or of the nearest collection around it.
    pub(crate) fn best_location(&mut self, change: &Change<'_>) -> Option<(FileId, u32)> {
        let mut ancestors = change.ancestors.clone();
        if let (Operation::Delete(name), Some((_, list))) = (&change.operation, ancestors.last()) {
            let (_, item) = *index_members(change.current, *list).get(name)?;
            ancestors.push((Step::Item(*name), item));
        }
        let mut depths = (1..=ancestors.len()).rev();
        let origin = depths
            .find_map(|depth| self.rank(change.current, &ancestors[..depth]).first().copied())?;
        let document = &self.documents[origin.document];
        let start = document.tree().span(origin.node).start;
        Some((document.file, document.offset + start))
    }

    fn rank(&mut self, tree: &Tree<'_>, ancestors: &[(Step<'_>, NodeId)]) -> Vec<Origin> {
        let Some((&(step, node), parents)) = ancestors.split_last() else {
            return Vec::new();
        };
        if let Some(ranked) = self.ranked.get(&node) {
            return ranked.clone();
        }
        let mut inherited: BTreeMap<(usize, NodeId), f64> = BTreeMap::new();
        for (document, occurrence) in self.search(tree, step, node) {
            let occurrence = self.documents[document].tree().target(occurrence);
            inherited.insert((document, occurrence), 0.0);
        }
        for parent in self.rank(tree, parents).into_iter().rev() {
            let source = self.documents[parent.document].tree();
            let child = follow_step(source, parent.node, step).map(|child| source.target(child));
            if let Some(child) = child.filter(|child| source.is_collection(*child)) {
                inherited.insert((parent.document, child), parent.score * PARENT_WEIGHT);
            }
        }
        let rendered = RenderedValue::for_node(tree, node);
        let score = |((document, candidate), inherited): ((usize, NodeId), f64)| {
            let source = self.documents[document].tree();
            let own_score = compute_similarity((tree, node), (source, candidate));
            let context = self.documents[document].rate_context(candidate, rendered.as_ref());
            Origin {
                document,
                node: candidate,
                score: own_score + inherited + f64::from(context) * CONTEXT_WEIGHT,
            }
        };
        let mut origins: Vec<Origin> = inherited.into_iter().map(score).collect();
        origins.stable_sort_by(|left, right| right.score.total_cmp(&left.score));
        origins.truncate(MAX_ORIGINS);
        self.ranked.insert(node, origins.clone());
        origins
    }

    /// Finds the collections anywhere in the sources that share a name or a key with `node`.
    fn search(&self, tree: &Tree<'_>, step: Step<'_>, node: NodeId) -> Vec<(usize, NodeId)> {
        let (index, names) = match step {
            Step::Item((name, _)) => (&self.items, vec![name]),
            _ => {
                let names = index_members(tree, node).into_keys().map(|(name, _)| name);
                (&self.containers, names.collect())
            }
        };
        let occurrences = names.into_iter().filter_map(|name| index.get(name));
        occurrences.flatten().copied().collect()
    }
}

fn follow_step(tree: &Tree<'_>, parent: NodeId, step: Step<'_>) -> Option<NodeId> {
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
