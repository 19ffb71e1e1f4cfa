//! Makes a change in a source collection, in the style of that file.

use cpcap_base::finding::Edit;
use cpcap_base::yaml::{NodeId, NodeValue, Tree, TreeStep};

use super::changes::{
    Change, Identity, Operation, Step, identify_items, identity_node, index_members,
};
use super::documents::SourceDocument;
use super::origins::follow_step;
use crate::copies::ItemCopy;
use crate::fragment::{Fragment, FragmentEntry, FragmentItem};
use crate::layout::SourceLayout;
use crate::scalar::quote_like;

/// Returns the edit that makes `change` in the collection `origin`, if it has a suitable shape.
pub(super) fn build_edit(
    change: &Change<'_>,
    document: &SourceDocument<'_>,
    origin: NodeId,
    models: &[SourceDocument<'_>],
) -> Option<Edit> {
    let layout = document.layout();
    let edit = match change.operation {
        Operation::Set { map, key } => set_entry(layout, origin, (change.intended, map), key)?,
        Operation::Remove(key) => remove_entry(layout, origin, key)?,
        Operation::Rename { from, to } => {
            layout.replace_string(layout.own_entry(origin, from)?.0, to)
        }
        Operation::Insert { list, index } => {
            insert_item(layout, origin, change, (list, index), models)?
        }
        Operation::Delete(name) => match layout.tree.value(origin) {
            NodeValue::Mapping => remove_entry(layout, origin, name.0)?,
            _ => {
                let (_, item) = *index_members(layout.tree, origin).get(&name)?;
                Edit::deletion(layout.item_removal_span(origin, item)?)
            }
        },
        Operation::Replace => return None,
    };
    // Overwriting an expression with its result would disconnect it from its variable.
    let replaced = layout.text.get(edit.span.range())?;
    let is_literal = !replaced.contains("{{") && !replaced.contains("${");
    (is_literal || matches!(change.operation, Operation::Delete(_))).then_some(edit)
}

fn remove_entry(layout: SourceLayout<'_>, map: NodeId, key: &str) -> Option<Edit> {
    let (key, _) = layout.own_entry(map, key)?;
    layout.entry_removal_span(map, key).map(Edit::deletion)
}

/// Gives `map` the entry `key` of the intended map, after the same neighbour.
fn set_entry(
    layout: SourceLayout<'_>,
    map: NodeId,
    (intended, intended_map): (SourceLayout<'_>, NodeId),
    key: &str,
) -> Option<Edit> {
    let tree = layout.tree;
    let new_tree = intended.tree;
    let value = new_tree.get(intended_map, key)?.value;
    if let (Some((_, old)), NodeValue::String(text)) =
        (layout.own_entry(map, key), new_tree.value(value))
        && matches!(tree.value(old), NodeValue::String(_))
        && tree.raw(old, layout.text).lines().count() == 1
    {
        return Some(layout.replace_string(old, text));
    }
    let mut builder = FragmentBuilder::new(layout, intended);
    for &(name, old) in layout.pairs(map) {
        if tree.key(name) == key || new_tree.get(intended_map, tree.key(name)).is_none() {
            builder.moved_entries.push((name, old));
            collect_maps(tree, old, &mut builder.moved_maps);
        }
    }
    if let (Some(list), Some(new_list)) =
        (enclosing_list(tree, map), enclosing_list(new_tree, intended_map))
    {
        let remaining = index_members(new_tree, new_list);
        for (name, index) in identify_items(tree, list) {
            if !remaining.contains_key(&name) {
                let item = tree.items(list)[index];
                builder.moved_entries.extend(layout.pairs(item));
                collect_maps(tree, item, &mut builder.moved_maps);
            }
        }
    }
    let keys = new_tree.entries(intended_map).map(|entry| new_tree.key(entry.key));
    let earlier = keys.take_while(|name| *name != key);
    let previous = earlier.filter(|name| layout.own_entry(map, name).is_some()).last();
    // A renderer writes every list in block style, so a list of words takes that of the source.
    let own = layout.own_entry(map, key).map(|(_, old)| old);
    let mut models = own.into_iter().chain(layout.pairs(map).iter().map(|(_, old)| *old));
    let is_flow = is_list_of_scalars(new_tree, value)
        && models.find(|old| is_list_of_scalars(tree, *old)).is_some_and(|old| layout.is_flow(old));
    let fragment = builder.build_item(value).value.flow_if(is_flow);
    layout.set_entry(map, key, fragment, (previous.unwrap_or_default(), false))
}

fn is_list_of_scalars(tree: &Tree<'_>, node: NodeId) -> bool {
    let items = tree.items(node);
    !items.is_empty() && items.iter().all(|item| !tree.is_collection(*item))
}

/// Returns the list that `item` is written in.
fn enclosing_list(tree: &Tree<'_>, item: NodeId) -> Option<NodeId> {
    let mut collections = tree.locate(tree.span(item).start)?.collections.into_iter();
    collections.find(|list| tree.items(*list).contains(&item))
}

fn collect_maps(tree: &Tree<'_>, node: NodeId, maps: &mut Vec<NodeId>) {
    if tree.target(node) != node {
        return;
    }
    if tree.value(node) == NodeValue::Mapping {
        maps.push(node);
    }
    let values = tree.entries(node).map(|entry| entry.value);
    for child in values.chain(tree.items(node).iter().copied()) {
        collect_maps(tree, child, maps);
    }
}

/// Builds a new value. Parts that only move, as in a migration, keep their text and comments.
struct FragmentBuilder<'a> {
    source: SourceLayout<'a>,
    intended: SourceLayout<'a>,
    /// The source entries that the change replaces or removes, also in neighbouring items.
    moved_entries: Vec<(NodeId, NodeId)>,
    /// The maps inside those entries.
    moved_maps: Vec<NodeId>,
}

impl<'a> FragmentBuilder<'a> {
    fn new(source: SourceLayout<'a>, intended: SourceLayout<'a>) -> Self {
        Self { source, intended, moved_entries: Vec::new(), moved_maps: Vec::new() }
    }

    fn build_item(&self, node: NodeId) -> FragmentItem {
        let tree = self.intended.tree;
        if !tree.is_collection(node) {
            let value = Fragment::Flow(tree.to_json(node));
            return FragmentItem { comment_source: None, value };
        }
        if tree.value(node) == NodeValue::Sequence {
            let items = tree.items(node).iter().map(|item| self.build_item(*item));
            let value = Fragment::List(items.collect()).flow_if(self.intended.is_flow(node));
            return FragmentItem { comment_source: None, value };
        }
        if let Some(item) = self.moved_maps.iter().find_map(|map| self.reuse_map(*map, node)) {
            return item;
        }
        let is_flow = self.intended.is_flow(node);
        let entries = tree.entries(node).map(|entry| {
            let name = tree.key(entry.key);
            if !is_flow
                && let Some((key, value)) = self.moved_entries.iter().find(|pair| {
                    self.source.tree.key(pair.0) == name && self.is_part_of(**pair, node)
                })
            {
                FragmentEntry::Kept(*key, *value)
            } else {
                FragmentEntry::new(name, self.build_item(entry.value).value)
            }
        });
        let value = Fragment::Map(entries.collect()).flow_if(is_flow);
        FragmentItem { comment_source: None, value }
    }

    /// Reuses a source map that has all entries of the intended one.
    fn reuse_map(&self, source: NodeId, intended: NodeId) -> Option<FragmentItem> {
        let pairs = self.source.pairs(source).iter().copied();
        let kept: Vec<_> = pairs
            .filter(|pair| self.is_part_of(*pair, intended))
            .map(|(key, value)| FragmentEntry::Kept(key, value))
            .collect();
        (kept.len() == self.intended.tree.entries(intended).count()).then(|| FragmentItem {
            comment_source: Some(source),
            value: Fragment::Map(kept).flow_if(self.source.is_flow(source)),
        })
    }

    /// Whether the intended map has a source entry.
    fn is_part_of(&self, (key, value): (NodeId, NodeId), map: NodeId) -> bool {
        let source = self.source.tree;
        let intended = self.intended.tree;
        intended
            .get(map, source.key(key))
            .is_some_and(|entry| intended.to_json(entry.value) == source.to_json(value))
    }
}

/// Copies the item `name` of the collection that one of the `models` has in the place of `origin`.
fn copy_model(
    layout: SourceLayout<'_>,
    origin: NodeId,
    name: &str,
    models: &[SourceDocument<'_>],
) -> Option<Fragment> {
    let tree = layout.tree;
    models.iter().find_map(|model| {
        let mut own = tree.root()?;
        let mut other = model.tree().root()?;
        for step in tree.way_to(tree.span(origin).start) {
            if own == origin {
                break;
            }
            let step = match step {
                TreeStep::Key(key, _) => Step::Key(tree.key(key)),
                TreeStep::Item(index, item) => identity_node(tree, item)
                    .map_or(Step::Index(index), |name| Step::Item((tree.key(name), 0))),
            };
            own = follow_step(tree, own, step)?;
            other = follow_step(model.tree(), other, step)?;
        }
        let item = follow_step(model.tree(), other, Step::Item((name, 0)))?;
        Some(FragmentBuilder::new(layout, model.layout()).build_item(item).value)
    })
}

/// Inserts the item of a model, or else a renamed copy of the source item that is rendered most like the new one.
fn insert_item(
    layout: SourceLayout<'_>,
    origin: NodeId,
    change: &Change<'_>,
    (list, index): (NodeId, usize),
    models: &[SourceDocument<'_>],
) -> Option<Edit> {
    let tree = layout.tree;
    let intended = change.intended.tree;
    let new_names = identify_items(intended, list);
    let new_item = intended.items(list)[index];
    let (name, _) = new_names[index].0;
    let source = index_members(tree, origin);
    let rendered = index_members(change.current, change.ancestors.last()?.1);
    let scored = new_names.iter().filter_map(|(sibling, position)| {
        let counterpart = (change.current, rendered.get(sibling)?.1);
        let score = compute_similarity((intended, new_item), counterpart);
        Some((score, position.abs_diff(index), *source.get(sibling)?))
    });
    let (.., (template_index, template)) =
        scored.max_by(|left, right| left.0.total_cmp(&right.0).then(right.1.cmp(&left.1)))?;
    let source_index = |(name, _): &(Identity<'_>, usize)| source.get(name).map(|member| member.0);
    let before: Vec<usize> = new_names[..index].iter().filter_map(source_index).collect();
    let after: Vec<usize> = new_names[index + 1..].iter().filter_map(source_index).collect();
    // A chart may render the items in the opposite order.
    let is_reversed = before.first().or(after.first()) > after.last().or(before.last());
    let position = match (before.last(), after.first()) {
        (Some(previous), _) => previous + usize::from(!is_reversed),
        (None, next) => next? + usize::from(is_reversed),
    };
    let model = copy_model(layout, origin, name, models);
    if tree.value(origin) == NodeValue::Mapping {
        let pairs = layout.pairs(origin);
        let raw_key = tree.raw(pairs.get(template_index)?.0, layout.text);
        let value = if let Some(model) = model {
            model
        } else if layout.is_flow(template) && tree.anchor(template).is_none() {
            Fragment::Node(template)
        } else {
            layout.expand(template, &tree.to_json(template))
        };
        let entry = [FragmentEntry::Raw(quote_like(raw_key, layout.json, name), value)];
        return Some(match position.checked_sub(1) {
            Some(previous) => layout.insert_after(origin, *pairs.get(previous)?, &entry),
            None => layout.insert_above(origin, pairs.first()?.0, &entry),
        });
    }
    if let Some(model) = model {
        let items = tree.items(origin);
        if layout.is_flow(origin) {
            return layout.insert_flow_items(items, position, &[layout.render_flow(&model)]);
        }
        let lead = layout.slice(layout.line_start(layout.start(template)), layout.start(template));
        let text = format!("{lead}{}\n", layout.render_block(&model, lead.len()));
        return layout.insert_block_items(items, position, text);
    }
    let old_name = identity_node(tree, template)?;
    let mut expected = tree.to_json(template);
    match tree.entries(template).find(|entry| entry.value == old_name) {
        Some(entry) => *expected.get_mut(tree.key(entry.key))? = name.into(),
        None => expected = name.into(),
    }
    let copy =
        ItemCopy { item: template, edits: vec![layout.replace_string(old_name, name)], expected };
    layout.copy_items(origin, position, &[copy])
}

/// Returns the share of a node's content that `other` has in the same place, from 0 to 1.
fn compute_similarity(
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
