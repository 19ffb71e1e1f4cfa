//! Gives a NamespacedCloudProfile a copy of an image version that it inherits. The copy is first made
//! in the text of the parent, which is discarded, and its entries are then moved to the child.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, InputFile, parse_files};
use cpcap_analysis::uses::EntryKey;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Sources;
use cpcap_base::yaml::{NodeId, NodeKind};
use cpcap_edit::{Fragment, FragmentEntry, FragmentItem, ObjectEditor, SourceLayout, block_list};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use serde_json::json;

use super::find_added;

const IMAGES: &str = "machineImages";
const PROVIDER_CONFIG: &str = "providerConfig";

/// Returns the child's file with the version `entry`, which the parent has in `parent_text`.
pub(super) fn move_to_child(
    parent: &DecodedObject<'_>,
    parent_text: &str,
    child: &DecodedObject<'_>,
    entry: EntryKey<'_>,
) -> Option<String> {
    let mut sources = Sources::default();
    let file = sources.add(parent.source.with_text(parent_text));
    let files = parse_files(&sources, &[InputFile { file, fault: None }]);
    let manifests = Manifests::new(&files, &[]);
    let (edited, _) = find_added(&manifests.input.items, parent, entry)?;
    let origin = ObjectEditor::new(edited)?.layout;
    let is_legacy = edited.body.profile()?.machine_capabilities.is_empty();
    let list_versions = |section: &'static str| {
        let images = edited.find_node(&FieldPath::from(section).field(IMAGES));
        let images = images.map_or(&[][..], |list| origin.tree.items(list)).iter();
        let versions = images
            .filter(|image| has_value(origin, **image, "name", entry.image))
            .filter_map(|image| origin.tree.get(*image, "versions"))
            .flat_map(|list| origin.tree.items(list.value));
        versions.copied().filter(|node| has_value(origin, *node, "version", entry.name))
    };

    let mut editor = ObjectEditor::new(child)?;
    let spec = FieldPath::from("spec");
    let version = complete_version(origin, list_versions("spec").next()?, is_legacy);
    add_versions(&mut editor, child, &spec, entry.image, vec![version])?;
    let mappings: Vec<_> =
        list_versions("spec.providerConfig").map(|node| detach(origin, node)).collect();
    let config = spec.clone().field(PROVIDER_CONFIG);
    let has_config = child.cursor().field("spec").field(PROVIDER_CONFIG).is_set();
    if has_config && !mappings.is_empty() {
        add_versions(&mut editor, child, &config, entry.image, mappings)?;
    } else if !mappings.is_empty() {
        let inherited = edited.find_node(&config)?;
        let header = ["apiVersion", "kind"].into_iter().filter_map(|key| {
            Some(FragmentEntry::new(key, detach(origin, origin.tree.get(inherited, key)?.value)))
        });
        let images = FragmentEntry::new(IMAGES, block_list([build_image(entry.image, mappings)]));
        let value = Fragment::Map(header.chain([images]).collect());
        editor.set(&spec, child.find_node(&spec)?, PROVIDER_CONFIG, value, ("", false))?;
    }
    editor.finish()
}

fn has_value(layout: SourceLayout<'_>, map: NodeId, key: &str, value: &str) -> bool {
    layout.tree.get(map, key).is_some_and(|entry| layout.tree.to_json(entry.value) == value)
}

/// Copies a node for another document. It keeps its order and style, and loses its comments.
fn detach(layout: SourceLayout<'_>, node: NodeId) -> Fragment {
    let tree = layout.tree;
    let node = tree.target(node);
    let fragment = match tree.node(node).kind {
        NodeKind::Mapping(_) => Fragment::Map(detach_entries(layout, node)),
        NodeKind::Sequence(_) => {
            block_list(tree.items(node).iter().map(|item| detach(layout, *item)))
        }
        NodeKind::Scalar { .. } | NodeKind::Alias(_) => return Fragment::Flow(tree.to_json(node)),
    };
    fragment.flow_if(layout.is_flow(node))
}

fn detach_entries(layout: SourceLayout<'_>, map: NodeId) -> Vec<FragmentEntry> {
    let entries = layout
        .tree
        .entries(map)
        .map(|entry| FragmentEntry::new(layout.tree.key(entry.key), detach(layout, entry.value)));
    entries.collect()
}

/// Adds the fields that the API server defaults in a CloudProfile, but requires in a child.
fn complete_version(layout: SourceLayout<'_>, node: NodeId, is_legacy: bool) -> Fragment {
    let node = layout.tree.target(node);
    let lacks = |key| layout.tree.get(node, key).is_none();
    let mut entries = detach_entries(layout, node);
    if lacks("cri") {
        entries.push(FragmentEntry::new("cri", Fragment::Flow(json!([{"name": "containerd"}]))));
    }
    if is_legacy && lacks("architectures") {
        let architectures = Fragment::Flow(json!([DEFAULT_ARCHITECTURE]));
        entries.push(FragmentEntry::new("architectures", architectures));
    }
    Fragment::Map(entries).flow_if(layout.is_flow(node))
}

fn build_image(name: &str, versions: Vec<Fragment>) -> Fragment {
    Fragment::Map(vec![
        FragmentEntry::new("name", Fragment::Flow(json!(name))),
        FragmentEntry::new("versions", block_list(versions)),
    ])
}

/// Appends `versions` to an image in the `machineImages` of `section`, and creates what is missing.
fn add_versions(
    editor: &mut ObjectEditor<'_>,
    child: &DecodedObject<'_>,
    section: &FieldPath,
    image: &str,
    versions: Vec<Fragment>,
) -> Option<()> {
    let layout = editor.layout;
    let path = section.clone().field(IMAGES);
    let images = child.find_node(&path).map_or(&[][..], |list| layout.tree.items(list));
    match images.iter().position(|node| has_value(layout, *node, "name", image)) {
        Some(index) => append_items(editor, child, &path.index(index), "versions", versions),
        None => append_items(editor, child, section, IMAGES, vec![build_image(image, versions)]),
    }
}

fn append_items(
    editor: &mut ObjectEditor<'_>,
    child: &DecodedObject<'_>,
    path: &FieldPath,
    key: &'static str,
    added: Vec<Fragment>,
) -> Option<()> {
    let layout = editor.layout;
    let map = child.find_node(path)?;
    let list = layout.tree.get(map, key).map(|entry| entry.value);
    let known = list.map_or(&[][..], |list| layout.tree.items(list));
    let is_flow = !known.is_empty() && list.is_some_and(|list| layout.is_flow(list));
    let kept = known
        .iter()
        .map(|node| FragmentItem { comment_source: Some(*node), value: Fragment::Node(*node) });
    let added = added.into_iter().map(|value| FragmentItem { comment_source: None, value });
    let value = Fragment::List(kept.chain(added).collect()).flow_if(is_flow);
    editor.keep_comments(layout.tree.target(map), |editor| {
        editor.set_before(path, map, key, value, &[PROVIDER_CONFIG])
    })
}
