//! Writes new list items in the style of existing ones: with their key order, quotes and brackets.

use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{NodeId, NodeKind};
use serde_json::{Map, Value as Json};

use super::fragment::{Fragment, FragmentEntry, FragmentItem, block_list};
use super::layout::SourceLayout;
use super::object::ObjectEditor;
use super::scalar::quote_like;

impl ObjectEditor<'_> {
    /// Inserts items before those at their positions in the non-empty list at `path`. Each has the
    /// style of the item at its `model`.
    pub fn insert_imitations(
        &mut self,
        path: &FieldPath,
        list: NodeId,
        items: &[ImitatedItem],
    ) -> Option<()> {
        let layout = self.layout;
        let list = layout.tree.target(list);
        let existing = layout.tree.items(list);
        let mut items = Vec::from_iter(items);
        items.stable_sort_by_key(|item| item.position);
        // From the end, so that the positions stay valid in the expected value.
        for group in items.chunk_by(|a, b| a.position == b.position).rev() {
            let position = group[0].position;
            let mut parts = Vec::new();
            for item in group {
                let model = *existing.get(item.model)?;
                let fragment = layout.imitate(model, &item.value);
                parts.push(if layout.is_flow(list) {
                    layout.render_flow(&fragment)
                } else {
                    let (_, lead) = layout.find_item_lead(model)?;
                    format!("{lead}{}\n", layout.render_block(&fragment, lead.len()))
                });
            }
            self.push(if layout.is_flow(list) {
                layout.insert_flow_items(existing, position, &parts)?
            } else {
                layout.insert_block_items(existing, position, parts.concat())?
            });
            let values = group.iter().map(|item| item.value.clone());
            self.expected_at(path)?.as_array_mut()?.splice(position..position, values);
        }
        Some(())
    }
}

/// A new list item. Positions are those before the edit.
pub struct ImitatedItem {
    pub position: usize,
    pub model: usize,
    pub value: Json,
}

impl SourceLayout<'_> {
    /// Builds a fragment for `value` in the style of `model`. Keys that the model lacks come last.
    fn imitate(&self, model: NodeId, value: &Json) -> Fragment {
        let model = self.tree.target(model);
        let is_flow = self.is_flow(model);
        match (self.tree.node(model).kind, value) {
            (NodeKind::Mapping(_), Json::Object(map)) => {
                let mut pairs = Vec::new();
                self.collect_entries(model, &mut pairs);
                let mut entries = Vec::new();
                for (name, node) in &pairs {
                    let fragment = map.get(*name).map(|value| self.imitate(*node, value));
                    entries.extend(fragment.map(|fragment| FragmentEntry::new(name, fragment)));
                }
                let is_new = |name: &str| pairs.iter().all(|(known, _)| *known != name);
                for (name, value) in map.iter().filter(|(name, _)| is_new(name)) {
                    let sibling = pairs.iter().map(|(_, node)| *node).find(|node| {
                        value.is_array() && !self.tree.items(self.tree.target(*node)).is_empty()
                    });
                    let fragment = sibling
                        .map_or_else(|| build_plain(value), |node| self.imitate(node, value));
                    entries.push(FragmentEntry::new(name, fragment));
                }
                Fragment::Map(entries).flow_if(is_flow)
            }
            (NodeKind::Sequence([first, ..]), Json::Array(values)) => {
                let build = |value| FragmentItem {
                    comment_source: None,
                    value: self.imitate(*first, value),
                };
                Fragment::List(values.iter().map(build).collect()).flow_if(is_flow)
            }
            (NodeKind::Scalar { .. }, Json::String(text)) => {
                Fragment::Raw(quote_like(self.tree.raw(model, self.text), self.json, text))
            }
            _ => build_plain(value),
        }
    }
}

/// The keys that Gardener's own manifests put first, in that order.
const LEADING_KEYS: [&str; 11] = [
    "apiVersion",
    "kind",
    "name",
    "version",
    "classification",
    "updateStrategy",
    "cpu",
    "gpu",
    "memory",
    "usable",
    "architecture",
];

pub(super) fn order_keys(map: &Map<String, Json>) -> Vec<(&String, &Json)> {
    let mut entries = Vec::from_iter(map);
    entries.stable_sort_by_key(|(name, _)| {
        LEADING_KEYS.iter().position(|key| key == name).unwrap_or(LEADING_KEYS.len())
    });
    entries
}

/// Writes maps and lists of maps as blocks, and other lists in brackets.
pub fn build_plain(value: &Json) -> Fragment {
    match value {
        Json::Object(map) => {
            let build =
                |(name, value): (&String, &Json)| FragmentEntry::new(name, build_plain(value));
            Fragment::Map(order_keys(map).into_iter().map(build).collect())
        }
        Json::Array(items) if items.iter().any(Json::is_object) => {
            block_list(items.iter().map(build_plain))
        }
        _ => Fragment::Flow(value.clone()),
    }
}
