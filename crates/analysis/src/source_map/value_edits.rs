//! The values that differ between two revisions of a file of manifests.
//!
//! A line diff cannot tell which list item an added line belongs to, so this compares the trees.

use cpcap_base::pairing::{PairedMember, number_repeats, pair_by_key};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_base::yaml::{MappingEntry, NodeId, NodeValue, Tree, YamlDocument};

use super::rendered_value::find_identity;

/// An added, removed or replaced value.
pub(super) struct EditedValue {
    /// The nearest key.
    pub key: String,
    pub old: Option<Extent>,
    pub new: Option<Extent>,
    /// The collection in the new revision that has or had the value. `None` for a document.
    pub parent: Option<Span>,
}

impl EditedValue {
    /// Whether `span` has the value in the new revision, or has lost it.
    pub(super) fn is_in(&self, span: Span) -> bool {
        self.new.map(|new| new.whole).or(self.parent).is_some_and(|own| span.contains(own))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Extent {
    /// The value with its key.
    pub whole: Span,
    /// The scalar that stands for the value, such as the name of a list item.
    pub focus: Span,
}

impl Extent {
    fn of_node(tree: &Tree<'_>, node: NodeId) -> Self {
        Self { whole: tree.span(node), focus: tree.span(find_focus(tree, node)) }
    }

    fn of_entry(tree: &Tree<'_>, entry: MappingEntry) -> Self {
        let key = tree.span(entry.key);
        let value = Self::of_node(tree, entry.value);
        Self {
            whole: key.to(value.whole),
            focus: if value.focus.is_empty() { key } else { value.focus },
        }
    }
}

fn find_focus(tree: &Tree<'_>, node: NodeId) -> NodeId {
    if tree.target(node) != node {
        return node;
    }
    let first_value = || tree.entries(node).next().map(|entry| entry.value);
    let child = find_identity(tree, node).or_else(first_value);
    let child = child.or_else(|| tree.items(node).first().copied());
    child.map_or(node, |child| find_focus(tree, child))
}

pub(super) fn find_edited_values(
    old: &[YamlDocument<'_>],
    new: &[YamlDocument<'_>],
) -> Vec<EditedValue> {
    let mut before = identify_objects(old);
    let after = identify_objects(new);
    // The only object of a file is the same object, even if it is renamed.
    if let ([(old_name, _)], [(new_name, _)]) = (before.as_mut_slice(), after.as_slice()) {
        *old_name = *new_name;
    }
    let pairing = pair_by_key(&before, &after);
    let mut edits = Vec::new();
    let document = |old, new| EditedValue { key: String::new(), old, new, parent: None };
    for member in pairing.members {
        let (new, new_root) = member.new;
        match member.old {
            Some((old, old_root)) => {
                TreeComparer { old, new, edits: &mut edits }.compare(old_root, new_root, "", None);
            }
            None => edits.push(document(None, Some(Extent::of_node(new, new_root)))),
        }
    }
    for (_, (old, root)) in pairing.removed {
        edits.push(document(Some(Extent::of_node(old, root)), None));
    }
    edits
}

/// A name, with the number of earlier items that have the same one.
type Identity<'t> = ([&'t str; 3], usize);

/// Returns the root of each readable document, sorted by identity.
fn identify_objects<'t>(
    documents: &'t [YamlDocument<'t>],
) -> Vec<(Identity<'t>, (&'t Tree<'t>, NodeId))> {
    let named_roots = documents
        .iter()
        .filter(|document| document.readable())
        .filter_map(|document| Some((&document.tree, document.tree.root()?)))
        .map(|(tree, root)| (name_item(tree, root), (tree, root)));
    let mut objects = number_repeats(named_roots);
    objects.stable_sort_by_key(|(identity, _)| *identity);
    objects
}

fn identify_items<'t>(tree: &'t Tree<'t>, items: &[NodeId]) -> Vec<(Identity<'t>, usize)> {
    number_repeats(items.iter().map(|item| name_item(tree, *item)).zip(0..))
}

fn name_item<'t>(tree: &'t Tree<'t>, item: NodeId) -> [&'t str; 3] {
    let field = |keys: &[&str]| tree.follow(item, keys).map_or("", |node| tree.key(node));
    let name = field(&["metadata", "name"]);
    if !name.is_empty() {
        return [field(&["kind"]), field(&["metadata", "namespace"]), name];
    }
    // Provider images are listed once for each architecture.
    let name = tree.key(find_identity(tree, item).unwrap_or(item));
    [name, field(&["architecture"]), field(&["key"])]
}

struct TreeComparer<'t, 'e> {
    old: &'t Tree<'t>,
    new: &'t Tree<'t>,
    edits: &'e mut Vec<EditedValue>,
}

impl TreeComparer<'_, '_> {
    fn add(&mut self, key: &str, old: Option<Extent>, new: Option<Extent>, parent: Option<Span>) {
        self.edits.push(EditedValue { key: key.to_owned(), old, new, parent });
    }

    fn compare(&mut self, old: NodeId, new: NodeId, key: &str, parent: Option<Span>) {
        if self.old.has_same_text(old, self.new, new) {
            return;
        }
        let was = self.old.value(old);
        let is = self.new.value(new);
        if was != is {
            let old = Extent::of_node(self.old, old);
            let new = Extent::of_node(self.new, new);
            self.add(key, Some(old), Some(new), parent);
        } else if is == NodeValue::Mapping {
            self.compare_maps(old, new);
        } else if self.new.is_collection(new) {
            self.compare_lists(old, new, key);
        }
    }

    fn compare_maps(&mut self, old_map: NodeId, new_map: NodeId) {
        let old = self.old;
        let new = self.new;
        let parent = Some(new.span(new_map));
        let mut pairing = pair_by_key(&old.named_entries(old_map), &new.named_entries(new_map));
        for PairedMember { key, old: previous, new: entry } in pairing.members {
            match previous {
                Some(previous) => self.compare(previous.value, entry.value, key, parent),
                None => self.add(key, None, Some(Extent::of_entry(new, entry)), parent),
            }
        }
        pairing.removed.stable_sort_by_key(|(key, _)| *key);
        for (key, entry) in pairing.removed {
            self.add(key, Some(Extent::of_entry(old, entry)), None, parent);
        }
    }

    fn compare_lists(&mut self, old_list: NodeId, new_list: NodeId, key: &str) {
        let old = self.old;
        let new = self.new;
        let old_items = old.items(old_list);
        let new_items = new.items(new_list);
        let parent = Some(new.span(new_list));
        let known = self.edits.len();
        let mut pairing =
            pair_by_key(&identify_items(old, old_items), &identify_items(new, new_items));
        let mut first_moved = None;
        for member in pairing.members {
            let item = new_items[member.new];
            match member.old {
                Some(index) => {
                    first_moved = first_moved.or((index != member.new).then_some(item));
                    self.compare(old_items[index], item, key, parent);
                }
                None => self.add(key, None, Some(Extent::of_node(new, item)), parent),
            }
        }
        pairing.removed.stable_sort_by_key(|(identity, _)| *identity);
        for (_, index) in pairing.removed {
            self.add(key, Some(Extent::of_node(old, old_items[index])), None, parent);
        }
        if let Some(item) = first_moved
            && self.edits.len() == known
        {
            let focus = new.span(find_focus(new, item));
            self.add(key, None, Some(Extent { whole: focus, focus }), parent);
        }
    }
}
