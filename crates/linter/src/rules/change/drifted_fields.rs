//! The findings of `change/version-drift` about fields other than versions.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_analysis::messages::values::format_flow;
use cpcap_base::finding::{Edit, Finding};
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeId;
use cpcap_edit::{find_owner, remove_among, replace_field};
use cpcap_gardener::apply::controller_edits::ControllerEdit;
use serde_json::Value as Json;

use super::version_drift::RULE;
use crate::rules::FindingBuilder;

/// Reports a field that Gardener has changed. Returns the help, which also holds for its rejections.
/// `removed` has all the fields that Gardener has removed from the Shoot.
pub fn report(
    shoot: &DecodedObject<'_>,
    edit: &ControllerEdit,
    removed: &[&FieldPath],
    out: &mut Vec<Finding>,
) -> Option<String> {
    let tree = &shoot.document.tree;
    let node = edit.path.find_node(tree, shoot.object.node)?;
    let listed = tree.get(node, "name").filter(|_| edit.path.is_element());
    let name = quoted(listed.map_or(edit.path.last_name(), |entry| tree.key(entry.value)));
    let (message, action) = match &edit.successor {
        None => (
            format!("maintenance has removed {name} from the live Shoot"),
            format!("remove {name}"),
        ),
        Some((path, value)) => {
            let value = value.as_str().map_or_else(|| format_flow(value), str::to_owned);
            let entry = quoted(&format!("{}: {value}", path.last_name()));
            let action = if *path == edit.path {
                format!("set {entry}")
            } else {
                format!("replace {name} with {entry}")
            };
            let message = if edit.is_seed() {
                format!("the live Shoot is on the Seed {}", quoted(&value))
            } else {
                format!("the live Shoot has {entry} in place of this {name}")
            };
            (message, action)
        }
    };
    // Only for the Seed can the same difference come from an edit of the manifest.
    let help = if edit.is_seed() {
        format!(
            "an update cannot move a Shoot, and this one may have been moved; {action} in the manifest"
        )
    } else {
        format!("Gardener has changed the live Shoot; {action} in the manifest")
    };
    let marked = find_key(edit, shoot).filter(|_| tree.is_collection(node)).unwrap_or(node);
    let report = FindingBuilder::new(tree.span(marked), edit.path.clone(), message)
        .help(&help)
        .maybe_safe_fix(action, build_fix(edit, removed, shoot));
    RULE.object_reporter(shoot, out).report(report);
    Some(help)
}

fn find_key(edit: &ControllerEdit, shoot: &DecodedObject<'_>) -> Option<NodeId> {
    let tree = &shoot.document.tree;
    let map = edit.path.parent()?.find_node(tree, shoot.object.node)?;
    Some(tree.get(map, edit.path.last_name())?.key)
}

fn build_fix(
    edit: &ControllerEdit,
    removed: &[&FieldPath],
    shoot: &DecodedObject<'_>,
) -> Option<Edit> {
    let tree = &shoot.document.tree;
    let path = &edit.path;
    let is_redundant = |(field, value): &&(_, Json)| {
        let written = FieldPath::find_node(field, tree, shoot.object.node);
        written.is_some_and(|node| tree.to_json(node) == *value)
    };
    let Some((field, value)) = edit.successor.as_ref().filter(|successor| !is_redundant(successor))
    else {
        return remove_among(path, removed, shoot);
    };
    // If the manifest has both fields, which of them is meant is not known.
    if field != path && field.find_node(tree, shoot.object.node).is_some() {
        return None;
    }
    let entry = (field.last_name(), value.clone());
    replace_field(tree, shoot.text, find_owner(path, shoot)?, path.last_name(), entry)
}
