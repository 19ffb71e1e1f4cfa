//! A key or value in a manifest, with what distinguishes it from equal ones.

use std::hash::{DefaultHasher, Hash, Hasher};

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{Place, Span};
use cpcap_base::yaml::{NodeId, Tree, TreeStep};

use super::overlays::OutputName;

pub(super) const QUOTES: [char; 2] = ['"', '\''];

/// A name with more parts than this is only recognized as a whole.
const MAX_NAME_PARTS: usize = 8;

/// The hash of a scalar's text, which keeps an index small and independent of the parsed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Word(u64);

impl Word {
    pub(super) fn new(text: &str) -> Self {
        let mut hasher = DefaultHasher::new();
        text.hash(&mut hasher);
        Self(hasher.finish())
    }
}

#[derive(Clone)]
pub struct RenderedValue<'t> {
    pub(super) text: &'t str,
    pub(super) span: Span,
    pub(super) is_key: bool,
    /// The key of a value, or a key itself.
    pub(super) key: &'t str,
    pub(super) kind: Word,
    pub(super) object_name: Word,
    /// Set if the object is a Shoot.
    pub(super) shoot: Option<OutputName<'t>>,
    /// The keys on the way to the value.
    pub(super) keys: Vec<Word>,
    /// The namespace, the provider, and the names or versions of the enclosing maps.
    pub(super) names: Vec<Word>,
    /// The object's name without possible prefixes and suffixes.
    pub(super) name_parts: Vec<Word>,
}

impl<'t> RenderedValue<'t> {
    /// Returns a scalar, or the first scalar of a collection.
    pub fn for_node(tree: &'t Tree<'_>, node: NodeId) -> Option<Self> {
        Self::list_path(tree, tree.span(node).start).pop()
    }

    /// Returns the scalar at `offset`, preceded by the keys and names that enclose it.
    pub(super) fn list_path(tree: &'t Tree<'_>, offset: u32) -> Vec<Self> {
        let Some(mut node) = tree.root() else {
            return Vec::new();
        };
        let mut value = Self::for_object(tree, node);
        let mut path = Vec::new();
        for step in tree.way_to(offset) {
            node = step.node();
            if let Some(key) = step.key() {
                value.key = tree.key(key);
                path.push(value.with_scalar(tree, key, true));
                if offset < tree.span(key).end {
                    return path;
                }
                value.keys.push(Word::new(value.key));
                let name = tree.get(node, "name");
                value.names.extend(name.map(|name| Word::new(tree.key(name.value))));
            } else if let Some(identity) = find_identity(tree, node) {
                value.names.push(Word::new(tree.key(identity)));
                let key = tree.get(node, "name").map_or("version", |_| "name");
                path.push(Self { key, ..value.with_scalar(tree, identity, false) });
            }
        }
        if !tree.is_collection(node) {
            path.push(value.with_scalar(tree, node, false));
        }
        path
    }

    fn for_object(tree: &'t Tree<'_>, root: NodeId) -> Self {
        let field = |path: &[&str]| tree.follow(root, path).map(|node| tree.key(node));
        let name = field(&["metadata", "name"]).unwrap_or_default();
        let names = [
            field(&["metadata", "namespace"]),
            field(&["spec", "type"]),
            field(&["spec", "provider", "type"]),
        ];
        Self {
            text: "",
            span: tree.span(root),
            is_key: false,
            key: "",
            kind: Word::new(field(&["kind"]).unwrap_or_default()),
            object_name: Word::new(name),
            shoot: (field(&["kind"]) == Some(ObjectKind::Shoot.as_str()))
                .then(|| OutputName { name, namespace: field(&["metadata", "namespace"]) }),
            keys: Vec::new(),
            names: names.into_iter().flatten().map(Word::new).collect(),
            name_parts: split_name(name),
        }
    }

    fn with_scalar(&self, tree: &'t Tree<'_>, node: NodeId, is_key: bool) -> Self {
        Self { text: tree.key(node), span: tree.span(node), is_key, ..self.clone() }
    }

    /// The words that can name an enclosing map in a source file.
    pub(super) fn labels(&self) -> impl Iterator<Item = Word> {
        let names = self.names.iter().chain(&self.name_parts).copied();
        names.chain([self.object_name])
    }
}

fn split_name(name: &str) -> Vec<Word> {
    let parts: Vec<&str> = name.split('-').collect();
    if parts.len() > MAX_NAME_PARTS {
        return Vec::new();
    }
    let runs = (1..parts.len()).flat_map(|length| parts.windows(length));
    runs.map(|run| Word::new(&run.join("-"))).collect()
}

/// A part of a manifest that a location can stand for.
pub(super) struct Enclosure {
    pub span: Span,
    pub is_item: bool,
    /// Whether the location is its key, its name or its start.
    pub is_named: bool,
}

/// Lists the map entries and list items around `offset`, innermost first.
pub(super) fn list_enclosures(tree: &Tree<'_>, offset: u32) -> Vec<Enclosure> {
    let describe = |step: TreeStep| match step {
        TreeStep::Key(key, value) => Enclosure {
            span: tree.span(key).to(tree.span(value)),
            is_item: false,
            is_named: offset <= tree.span(value).start,
        },
        TreeStep::Item(_, item) => {
            let first_key = tree.entries(item).next().map(|entry| entry.key);
            let mut names = [Some(item), first_key, find_identity(tree, item)].into_iter();
            let is_named =
                names.any(|name| name.is_some_and(|name| tree.span(name).start == offset));
            Enclosure { span: tree.span(item), is_item: true, is_named }
        }
    };
    tree.way_to(offset).into_iter().rev().map(describe).collect()
}

/// Returns the value of the key at `place`, if that is a scalar.
pub(super) fn find_scalar_value(tree: &Tree<'_>, place: Place) -> Option<Place> {
    let value = tree.locate(place.span.start)?.value?;
    let span = tree.span(value);
    (!tree.is_collection(value) && !span.is_empty()).then_some(Place { span, ..place })
}

/// Returns the name or version of a list item.
pub fn find_identity(tree: &Tree<'_>, item: NodeId) -> Option<NodeId> {
    let entry = tree.get(item, "name").or_else(|| tree.get(item, "version"))?;
    let is_scalar = !tree.is_collection(entry.value) && !tree.span(entry.value).is_empty();
    is_scalar.then_some(entry.value)
}
