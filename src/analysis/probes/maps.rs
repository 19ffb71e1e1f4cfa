//! Lists the maps of a values file or patch, each with the key that says what it describes.

use super::output::is_object;
use super::vocabulary::{is_gardener_field, list_gardener_fields};
use crate::base::source::FileId;
use crate::base::source::rendering::Rendering;
use crate::base::yaml::{NodeId, NodeKind, Tree, YamlDocument};

#[derive(Clone, Copy)]
pub(super) struct Map<'t> {
    pub file: FileId,
    pub tree: &'t Tree<'t>,
    pub node: NodeId,
    /// The key of the map, or of its list. It is empty at the top level.
    pub key: &'t str,
    /// Equal for the maps that describe the same kind of thing. Usually it is the key.
    pub owner: &'t str,
    /// The position of the enclosing map.
    pub parent: Option<usize>,
    pub is_list_item: bool,
    /// Whether it is in the `values.yaml` of a chart.
    pub is_default: bool,
}

impl<'t> Map<'t> {
    pub(super) fn pairs(&self) -> &'t [(NodeId, NodeId)] {
        self.tree.written_pairs(self.node)
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.tree.get(self.node, key).is_some()
    }

    /// Whether a chart has given the `spec` a key of its own, such as `profile`.
    fn resembles_spec(&self, key: &str, node: NodeId) -> bool {
        let sections = self
            .tree
            .written_pairs(node)
            .iter()
            .filter(|(_, value)| self.tree.is_collection(*value));
        let mut known =
            sections.filter(|(name, _)| is_gardener_field("spec", self.tree.key(*name)));
        !self.is_list_item && known.nth(1).is_some() && list_gardener_fields(key).next().is_none()
    }

    /// Appends this node, if it is a map, and the maps inside it. Below `versions`, a key such as
    /// `1.35.2` is the name of an entry, and `is_field` tells those apart.
    pub(super) fn collect(self, is_field: &dyn Fn(&str) -> bool, maps: &mut Vec<Self>) {
        match self.tree.node(self.node).kind {
            NodeKind::Sequence(items) => {
                for &node in items {
                    Self { node, is_list_item: true, ..self }.collect(is_field, maps);
                }
            }
            NodeKind::Mapping(pairs) => {
                let parent = Some(maps.len());
                maps.push(self);
                for &(key, node) in
                    pairs.iter().filter(|(_, value)| self.tree.is_collection(*value))
                {
                    let key = self.tree.key(key);
                    let is_name = self.parent.is_some() && !self.is_list_item && !is_field(key);
                    let owner = if self.resembles_spec(key, node) {
                        "spec"
                    } else if is_name {
                        self.owner
                    } else {
                        key
                    };
                    Self { node, key, owner, parent, is_list_item: false, ..self }
                        .collect(is_field, maps);
                }
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => {}
        }
    }
}

/// Returns the root of a document that a probe may edit. The other inputs of Kustomize can name
/// files and URLs, which were checked as they are written.
pub(super) fn find_editable_root(
    document: &YamlDocument<'_>,
    rendering: &Rendering,
) -> Option<NodeId> {
    let tree = &document.tree;
    let root = tree.root()?;
    let is_operation =
        |item: &NodeId| tree.get(*item, "op").is_some() && tree.get(*item, "kind").is_none();
    let is_json_patch = !tree.items(root).is_empty() && tree.items(root).iter().all(is_operation);
    (document.readable() && (rendering.is_helm || is_json_patch || is_object(tree))).then_some(root)
}
