//! Hover text for flavors, in `spec.machineImages` or `providerConfig`.

use super::DocumentAnalysis;
use super::blocks::{LOOK, block};
use super::fields::EnclosingNode;
use crate::analysis::landscape::DecodedObject;
use crate::base::model::cloudprofile::capabilities;
use crate::base::model::cursor::Cursor;
use crate::base::yaml::{NodeId, NodeValue};
use crate::gardener::matching::Matcher;
use crate::output::views::match_ as table;

/// Maximum number of flavors described at once.
const SHOWN: usize = 4;

/// Shows which machine types select the flavor under the cursor, or each flavor if it is on the
/// list's key.
pub(super) fn describe_flavors<'v>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    levels: &[EnclosingNode],
) -> Option<String> {
    let tree = &item.document.tree;
    let named = |level: &EnclosingNode, name: &str| {
        level.field.is_some_and(|known| known.field.name == name)
    };
    let list = levels
        .iter()
        .rposition(|level| named(level, "capabilityFlavors"))?;
    let map_in = |name: &str| {
        let at = levels[..list]
            .iter()
            .rposition(|level| named(level, name))?;
        Some(levels.get(at + 1)?.node)
    };
    let text = |map: NodeId, name: &str| match tree.value(tree.get(map, name)?.value) {
        NodeValue::String(text) => Some(text),
        _ => None,
    };
    let image = text(map_in("machineImages")?, "name")?;
    let version = text(map_in("versions")?, "version")?;
    let in_config = levels[..list]
        .iter()
        .any(|level| named(level, "providerConfig"));
    let flavors = tree.items(levels[list].node);
    let only = levels.get(list + 1).map(|level| level.node);
    view.with_profile(item, |profile| {
        let matcher = Matcher::new(&profile.profile);
        let at = matcher
            .versions()
            .iter()
            .position(|entry| *entry.image.name == image && *entry.version.version() == version)?;
        let entry = &matcher.versions()[at];
        let requested = flavors
            .iter()
            .enumerate()
            .filter(|(_, node)| only.is_none_or(|only| only == **node));
        let descriptions: Vec<String> = requested
            .filter_map(|(near, node)| {
                let own = Cursor::new(tree, item.text, *node);
                let own = if in_config {
                    own.field("capabilities")
                } else {
                    own
                };
                let row = matcher.layout().row(&capabilities(own));
                let flavor = matcher.flavor_with(entry, &row, near)?;
                Some(block(&table::flavor(&matcher, at, flavor, LOOK)))
            })
            .take(SHOWN)
            .collect();
        (!descriptions.is_empty()).then(|| descriptions.join("\n\n"))
    })?
}
