//! Compares two revisions of a manifest, and lists the changed entries and list items.

use std::collections::BTreeMap;

use cpcap_analysis::source_map::find_identity;
use cpcap_base::pairing::{PairedMember, Pairing, number_repeats, pair_by_key};
use cpcap_base::yaml::{self, NodeId, NodeValue, Tree, YamlDocument};

use crate::layout::SourceLayout;

/// The name of a list item, and the number of earlier items with the same name.
pub(super) type Identity<'t> = (&'t str, usize);

/// How a collection is reached from its parent.
#[derive(Clone, Copy)]
pub(super) enum Step<'t> {
    Root,
    Key(&'t str),
    Item(Identity<'t>),
    Index(usize),
}

/// Node IDs refer to the intended tree unless stated otherwise.
pub(super) enum Operation<'t> {
    /// Sets an entry of `map`.
    Set {
        map: NodeId,
        key: &'t str,
    },
    Remove(&'t str),
    Rename {
        from: &'t str,
        to: &'t str,
    },
    /// Inserts the item at `index` of `list`.
    Insert {
        list: NodeId,
        index: usize,
    },
    Delete(Identity<'t>),
    /// The documents have nothing in common.
    Replace,
}

pub(super) struct Change<'t> {
    pub current: &'t Tree<'t>,
    pub intended: SourceLayout<'t>,
    /// The collections of the current tree from its root to the changed one.
    pub ancestors: Vec<(Step<'t>, NodeId)>,
    pub operation: Operation<'t>,
    /// The path of the changed entry or item. It identifies the change between rounds.
    pub path: String,
    /// The last part of `path`.
    pub member: String,
    /// The path of the outermost list around the change, or else of its map.
    pub section: String,
}

impl<'t> Change<'t> {
    /// The key of the changed entry, unless the change is about a list item.
    pub(super) fn field(&self) -> Option<&'t str> {
        match self.operation {
            Operation::Set { key, .. }
            | Operation::Remove(key)
            | Operation::Rename { from: key, .. } => Some(key),
            Operation::Insert { .. } | Operation::Delete(_) | Operation::Replace => None,
        }
    }

    /// Whether it removes the only entry of a map, which has to get its new entries first.
    pub(super) fn empties_map(&self) -> bool {
        matches!(self.operation, Operation::Remove(_))
            && self.ancestors.last().is_some_and(|(_, map)| self.current.entries(*map).count() == 1)
    }

    pub(super) fn adds_field(&self) -> bool {
        let Operation::Set { key, .. } = self.operation else {
            return false;
        };
        self.ancestors.last().is_some_and(|(_, map)| self.current.get(*map, key).is_none())
    }
}

/// Returns the scalar that names a list item.
pub(super) fn identity_node(tree: &Tree<'_>, item: NodeId) -> Option<NodeId> {
    let node = find_identity(tree, item).unwrap_or(item);
    (!tree.is_collection(node) && !tree.key(node).is_empty()).then_some(node)
}

/// Returns the identity of each item that has one, with its index.
pub(super) fn identify_items<'t>(tree: &'t Tree<'t>, list: NodeId) -> Vec<(Identity<'t>, usize)> {
    let named_items = tree
        .items(list)
        .iter()
        .enumerate()
        .filter_map(|(index, item)| Some((tree.key(identity_node(tree, *item)?), index)));
    number_repeats(named_items)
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

/// A manifest as it is rendered, and as it should be.
pub(super) struct ManifestPair<'t> {
    current: Vec<YamlDocument<'t>>,
    intended: Vec<YamlDocument<'t>>,
    intended_text: &'t str,
}

impl<'t> ManifestPair<'t> {
    pub(super) fn parse(current: &'t str, intended: &'t str) -> Self {
        Self {
            current: yaml::read(current),
            intended: yaml::read(intended),
            intended_text: intended,
        }
    }

    pub(super) fn list_changes(&self) -> Vec<Change<'_>> {
        let mut changes = Vec::new();
        for (index, (old, new)) in self.current.iter().zip(&self.intended).enumerate() {
            let mut comparison = Comparison {
                current: &old.tree,
                intended: SourceLayout::for_document(self.intended_text, new),
                ancestors: Vec::new(),
                prefix: match self.current.len() {
                    1 => String::new(),
                    _ => format!("document {}: ", index + 1),
                },
                changes: &mut changes,
            };
            let is_comparable = self.current.len() == self.intended.len()
                && match (old.tree.root(), new.tree.root()) {
                    (Some(old), Some(new)) => comparison.compare(Step::Root, old, new),
                    (old, new) => old == new,
                };
            if !is_comparable {
                comparison.push(Step::Key("the document"), Operation::Replace);
            }
        }
        changes
    }
}

/// Returns the paths of the selected changes between two manifests.
pub(super) fn list_paths(
    current: &str,
    intended: &str,
    select: fn(&Change<'_>) -> bool,
) -> Vec<String> {
    if current == intended {
        return Vec::new();
    }
    let manifests = ManifestPair::parse(current, intended);
    manifests.list_changes().into_iter().filter(select).map(|change| change.path).collect()
}

struct Comparison<'t, 'c> {
    current: &'t Tree<'t>,
    intended: SourceLayout<'t>,
    ancestors: Vec<(Step<'t>, NodeId)>,
    prefix: String,
    changes: &'c mut Vec<Change<'t>>,
}

fn format_steps<'t>(steps: impl Iterator<Item = Step<'t>>) -> String {
    let parts = steps.map(|step| match step {
        Step::Root => String::new(),
        Step::Key(key) => format!(".{key}"),
        Step::Item((name, 0)) => format!("[{name}]"),
        Step::Item((name, earlier)) => format!("[{name}#{}]", earlier + 1),
        Step::Index(index) => format!("[{index}]"),
    });
    parts.collect::<String>().trim_start_matches('.').to_owned()
}

fn sort_items(tree: &Tree<'_>, list: NodeId) -> Vec<String> {
    let mut items =
        Vec::from_iter(tree.items(list).iter().map(|item| tree.to_json(*item).to_string()));
    items.sort_unstable();
    items
}

impl<'t> Comparison<'t, '_> {
    fn push(&mut self, member: Step<'t>, operation: Operation<'t>) {
        let steps = || self.ancestors.iter().map(|(step, _)| *step);
        let outside_lists = steps().take_while(|step| matches!(step, Step::Root | Step::Key(_)));
        let change = Change {
            current: self.current,
            intended: self.intended,
            ancestors: self.ancestors.clone(),
            operation,
            path: self.prefix.clone() + &format_steps(steps().chain([member])),
            member: format_steps([member].into_iter()),
            section: self.prefix.clone() + &format_steps(outside_lists),
        };
        self.changes.push(change);
    }

    /// Records the changes within a node. Returns `false` if it has to be replaced as a whole.
    fn compare(&mut self, step: Step<'t>, old: NodeId, new: NodeId) -> bool {
        let current = self.current;
        let intended = self.intended.tree;
        let change_count = self.changes.len();
        self.ancestors.push((step, old));
        let is_comparable = match (current.value(old), intended.value(new)) {
            (NodeValue::Mapping, NodeValue::Mapping) => {
                self.compare_maps(old, new);
                true
            }
            (NodeValue::Sequence, NodeValue::Sequence) => self.compare_lists(
                old,
                new,
                matches!(step, Step::Key("versions" | "capabilityFlavors")),
            ),
            // A template renders an unquoted empty string as null.
            (NodeValue::Null, NodeValue::String("")) => true,
            _ => current.to_json(old) == intended.to_json(new),
        };
        self.ancestors.pop();
        if !is_comparable {
            self.changes.truncate(change_count);
        }
        is_comparable
    }

    fn compare_maps(&mut self, old: NodeId, new: NodeId) {
        let current = self.current;
        let intended = self.intended.tree;
        let Pairing { members, mut removed } =
            pair_by_key(&current.named_entries(old), &intended.named_entries(new));
        // A template renders a missing value as null, which the API server treats as unset.
        removed.retain(|(_, entry)| current.value(entry.value) != NodeValue::Null);
        for PairedMember { key, old: previous, new: entry } in members {
            let set = Operation::Set { map: new, key };
            if let Some(previous) = previous {
                if !self.compare(Step::Key(key), previous.value, entry.value) {
                    self.push(Step::Key(key), set);
                }
            } else if let Some(index) = removed.iter().position(|(_, other)| {
                current.to_json(other.value) == intended.to_json(entry.value)
            }) {
                let (from, _) = removed.remove(index);
                self.push(Step::Key(key), Operation::Rename { from, to: key });
            } else if intended.value(entry.value) != NodeValue::Null {
                self.push(Step::Key(key), set);
            }
        }
        for (key, _) in removed {
            self.push(Step::Key(key), Operation::Remove(key));
        }
    }

    fn compare_lists(&mut self, old: NodeId, new: NodeId, is_unordered: bool) -> bool {
        let current = self.current;
        let intended = self.intended.tree;
        let old_items = current.items(old);
        let new_items = intended.items(new);
        let old_names = identify_items(current, old);
        let new_names = identify_items(intended, new);
        if (old_names.len(), new_names.len()) != (old_items.len(), new_items.len()) {
            let mut pairs = old_items.iter().zip(new_items).enumerate();
            return is_unordered && sort_items(current, old) == sort_items(intended, new)
                || old_items.len() == new_items.len()
                    && pairs
                        .all(|(index, (old, new))| self.compare(Step::Index(index), *old, *new));
        }
        let Pairing { mut members, mut removed } = pair_by_key(&old_names, &new_names);
        // A map that takes the place of another has only been renamed.
        removed.retain(|&(_, index)| {
            let is_renamed = old_items.len() == new_items.len()
                && members[index].old.is_none()
                && intended.is_collection(new_items[index]);
            if is_renamed {
                members[index].old = Some(index);
            }
            !is_renamed
        });
        let kept: Vec<usize> = members.iter().filter_map(|member| member.old).collect();
        if kept.is_empty() || (!is_unordered && !kept.is_sorted()) {
            return old_items.is_empty() && new_items.is_empty();
        }
        for PairedMember { key: name, old: matched, new: index } in members {
            let Some(matched) = matched else {
                self.push(Step::Item(name), Operation::Insert { list: new, index });
                continue;
            };
            let step = Step::Item(old_names[matched].0);
            if !self.compare(step, old_items[matched], new_items[index]) {
                return false;
            }
        }
        for (name, _) in removed {
            self.push(Step::Item(name), Operation::Delete(name));
        }
        true
    }
}
