//! Rewrites a list item whose structure changes, in the style of the original.

use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::{NodeId, NodeKind};
use serde_json::Value as Json;

use super::fragment::{Fragment, FragmentEntry, block_list};
use super::layout::SourceLayout;
use super::object::ObjectEditor;

impl ObjectEditor<'_> {
    /// Replaces all edits with one that writes the expected value of the list item at `path`.
    pub fn rewrite_item(&mut self, path: &FieldPath, item: NodeId) -> Option<()> {
        let layout = self.layout;
        let fragment = layout.style_like(item, self.expected_at(path)?);
        self.edits.clear();
        self.replace_item(item, &fragment);
        Some(())
    }
}

impl SourceLayout<'_> {
    /// Builds a fragment in the style of `model`. Additional list items follow the last one's style.
    fn style_like(&self, model: NodeId, value: &Json) -> Fragment {
        let tree = self.tree;
        let model = tree.target(model);
        match (tree.node(model).kind, value) {
            (NodeKind::Mapping(_), Json::Object(map)) => {
                let existing = tree.entries(model).filter_map(|entry| {
                    let name = tree.key(entry.key);
                    Some(FragmentEntry::new(name, self.style_like(entry.value, map.get(name)?)))
                });
                let added = map
                    .iter()
                    .filter(|(name, _)| tree.get(model, name).is_none())
                    .map(|(name, value)| FragmentEntry::new(name, Fragment::Flow(value.clone())));
                Fragment::Map(existing.chain(added).collect()).flow_if(self.is_flow(model))
            }
            (NodeKind::Sequence(items @ [.., last]), Json::Array(values)) => {
                let models = items.iter().chain(std::iter::repeat(last));
                block_list(models.zip(values).map(|(item, value)| self.style_like(*item, value)))
                    .flow_if(self.is_flow(model))
            }
            _ => self.expand(model, value),
        }
    }
}
