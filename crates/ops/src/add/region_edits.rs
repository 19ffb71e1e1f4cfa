//! The differences between the regions of a new version and those of the copied version.

use std::collections::BTreeSet;

use cpcap_base::model::path::FieldPath;
use cpcap_edit::ObjectEditor;
use serde_json::json;

/// A region that a copied flavor lacks.
pub(super) struct AddedRegion {
    /// Another mapping of the flavor, whose other fields it gets.
    pub model: FieldPath,
    pub region: String,
    pub field: &'static str,
    pub value: String,
}

#[derive(Default)]
pub(super) struct RegionEdits {
    /// The mappings to leave out, in file order.
    pub omitted: Vec<FieldPath>,
    pub added: Vec<AddedRegion>,
    /// The offered regions that some flavor loses.
    pub lost: BTreeSet<String>,
    /// The offered regions that some flavor gains.
    pub gained: BTreeSet<String>,
}

impl RegionEdits {
    /// Returns `false` if the flavor has already gained the region.
    pub(super) fn add(&mut self, new: AddedRegion) -> bool {
        let is_new =
            self.added.iter().all(|added| added.model != new.model || added.region != new.region);
        self.added.extend(is_new.then_some(new));
        is_new
    }

    /// Edits the expected value of the version at `path`.
    pub(super) fn apply(&self, editor: &mut ObjectEditor<'_>, path: &FieldPath) -> Option<()> {
        for added in self.added.iter().filter(|added| added.model.below(path).is_some()) {
            let mut mapping = editor.expected_at(&added.model)?.clone();
            mapping["name"] = json!(added.region);
            mapping[added.field] = json!(added.value);
            editor.expected_at(&added.model.parent()?)?.as_array_mut()?.push(mapping);
        }
        for mapping in self.omitted.iter().rev().filter(|mapping| mapping.below(path).is_some()) {
            let index = mapping.steps().last()?.position()?;
            let list = editor.expected_at(&mapping.parent()?)?.as_array_mut()?;
            (index < list.len()).then(|| list.remove(index))?;
        }
        Some(())
    }
}
