//! Lists the maps of a values file or patch, each with the key that says what it describes.

use cpcap_base::source::FileId;
use cpcap_base::yaml::{NodeId, NodeKind, Tree};

use super::texts::DataText;
use super::vocabulary::{is_gardener_field, list_gardener_fields};

#[derive(Clone, Copy)]
pub(crate) struct Map<'t> {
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
    pub(super) fn at_root(text: &DataText<'t>) -> Self {
        let defaults_of = text.data.defaults_of.as_deref();
        Self {
            file: text.data.file,
            tree: &text.document.tree,
            node: text.root,
            key: "",
            owner: defaults_of.unwrap_or_default(),
            parent: None,
            is_list_item: false,
            is_default: defaults_of.is_some(),
        }
    }

    /// Returns the index of the first entry that is written with a key.
    pub(super) fn position(&self, key: &str) -> Option<usize> {
        self.pairs().iter().position(|(written, _)| self.tree.key(*written) == key)
    }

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
