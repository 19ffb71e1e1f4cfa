//! Per-region `providerConfig` settings, such as Azure fault domains and OpenStack floating pools.
//! See `region_mapping` for images.

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::FieldPath;

use crate::rules::ProviderConfigView;

#[derive(Debug)]
pub(super) struct RegionalSettings<'t> {
    pub(super) name: &'t str,
    pub(super) path: FieldPath,
    /// The index and region of each entry that has one.
    pub(super) entries: Vec<(usize, Spanned<&'t str>)>,
}

/// Returns the per-region lists in `providerConfig` and its `constraints`.
pub(super) fn find_lists<'t>(view: &ProviderConfigView<'t>) -> Vec<RegionalSettings<'t>> {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let config =
        Cursor::new(tree, text, view.item.object.node).field("spec").field("providerConfig");
    let mut lists = Vec::new();
    for (path, map) in [
        ("spec.providerConfig", config),
        ("spec.providerConfig.constraints", config.field("constraints")),
    ] {
        for entry in map.node().into_iter().flat_map(|node| tree.entries(node)) {
            let name = tree.key(entry.key);
            let regions =
                Cursor::new(tree, text, entry.value).list(|entry| entry.field("region").string());
            let entries: Vec<_> = regions
                .iter()
                .copied()
                .enumerate()
                .filter(|(_, region)| !region.is_empty())
                .collect();
            if !entries.is_empty() {
                lists.push(RegionalSettings {
                    name,
                    path: FieldPath::from(path).field(name),
                    entries,
                });
            }
        }
    }
    lists
}
