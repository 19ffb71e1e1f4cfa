//! Writes the capabilities of machine types and image versions, with their comments.

use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeId;
use cpcap_edit::{Fragment, FragmentItem, ObjectEditor, SourceLayout};
use cpcap_gardener::capability::ARCHITECTURE;
use serde_json::{Value as Json, json};

use super::images::{self, DeclaredCapabilities};

/// Sets the `declared` capabilities in `map`, which belongs to the machine type `node` at `path`.
pub(super) fn update_capabilities(
    editor: &mut ObjectEditor<'_>,
    path: &FieldPath,
    (node, map): (NodeId, NodeId),
    declared: &DeclaredCapabilities,
) -> Option<()> {
    let layout = editor.layout;
    let is_own = (layout.start(node)..layout.end(node)).contains(&layout.start(map));
    if is_own && !layout.is_shared(map) {
        let path = path.clone().field("capabilities");
        return declared.iter().try_for_each(|(name, values)| {
            editor.set(&path, map, name, Fragment::Flow(json!(values)), ("", false))
        });
    }
    // Other entries share the map, so this one gets a copy.
    let is_unchanged = |key: &str| declared.iter().all(|(name, _)| name != key);
    let mut entries = images::keep_entries(layout.tree, map, is_unchanged);
    entries.extend(images::capability_entries(declared));
    let value = Fragment::Map(entries).flow_if(layout.is_flow(map));
    editor.keep_comments(layout.tree.target(node), |editor| {
        editor.set(path, node, "capabilities", value, (ARCHITECTURE, false))
    })
}

/// Builds the flavors of the version `node`. If they `replace` a block list of architectures, the
/// comments of each one move to its first flavor.
pub(super) fn build_flavors(
    layout: SourceLayout<'_>,
    node: NodeId,
    flavors: &[DeclaredCapabilities],
    replace: bool,
) -> Fragment {
    let tree = layout.tree;
    let list = tree.get(node, "architectures").map(|entry| entry.value);
    let list = list.filter(|list| replace && !layout.is_flow(*list) && tree.target(*list) == *list);
    let mut remaining = list.map_or(Vec::new(), |list| tree.items(list).to_vec());
    let build = |flavor: &DeclaredCapabilities| {
        let is_declared = |item: &NodeId| {
            flavor.iter().any(|(name, values)| name == ARCHITECTURE && *values == [tree.key(*item)])
        };
        let comment_source =
            remaining.iter().position(is_declared).map(|index| remaining.remove(index));
        FragmentItem { comment_source, value: build_capability_map(layout, node, flavor) }
    };
    Fragment::List(flavors.iter().map(build).collect())
}

/// Builds a capability map in the style of `node`.
pub(super) fn build_capability_map(
    layout: SourceLayout<'_>,
    node: NodeId,
    declared: &DeclaredCapabilities,
) -> Fragment {
    if layout.is_flow(node) {
        let entries = declared.iter().map(|(name, values)| (name.clone(), json!(values)));
        Fragment::Flow(Json::Object(entries.collect()))
    } else {
        Fragment::Map(images::capability_entries(declared))
    }
}
